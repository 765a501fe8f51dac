import NocturneClassics
import NocturneDeterminism
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking

@Suite("Larger systems")
struct LargeModelTests {
  @Test("Visits exactly the published number of states of twelve philosophers")
  func philosophers() throws {
    let result = try ModelChecker(Philosophers(seats: 12)).explore()
    #expect(result.counts.distinct == 33_461 && result.isComplete)
  }

  /// Quorums of one acceptor do not intersect.
  @Test("Finds that Paxos disagrees when one promise is enough")
  func paxosMutant() throws {
    let ballots = TestScale.count(3, quick: 2)
    let result = try ModelChecker(Paxos(ballots: ballots, promisesNeeded: 1)).explore(Paxos.checked)
    let path = try #require(result["Agreement"]?.path)
    #expect(Paxos(ballots: ballots).truePropositions(in: path.last.span) & 1 == 0)
  }
}

@Suite("Large systems", .slow)
struct LargeModelTestsSlow {
  @Test("Visits exactly the published number of states of Paxos")
  func paxos() throws {
    let result = try ModelChecker(Paxos()).explore(Paxos.checked)
    #expect(result.counts.distinct == 185_369 && result.isComplete)
    #expect(result.properties.map(\.verdict) == [.holds, .holds])
  }

  @Test(
    "Visits exactly the known number of states of two-phase commit",
    arguments: [(7, 296_448), (9, 10_340_352)])
  func twoPhaseCommit(managers: Int, states: Int) throws {
    var options = SearchOptions()
    options.workers = TestPool(count: 2)
    let model = TwoPhaseCommit(managers: managers)
    let result = try ModelChecker(model).explore(TwoPhaseCommit.checked, options)
    #expect(result.counts.distinct == states && result.isComplete)
    #expect(result.counts.depth == 3 * managers + 2)
    #expect(result.properties.allSatisfy { $0.verdict == .holds })
    if managers == 9 {
      #expect(result.counts.tableBytes + result.counts.linkBytes <= 24 * states)
    }
  }

  @Test("Exact comparison and 128-bit fingerprints give the same state count")
  func identities() throws {
    for identity in [SearchOptions.StateComparison.fingerprint128, .exact] {
      var options = SearchOptions()
      options.stateComparison = identity
      let result = try ModelChecker(TwoPhaseCommit(managers: 7)).explore([], options)
      #expect(result.counts.distinct == 296_448)
    }
  }
}
