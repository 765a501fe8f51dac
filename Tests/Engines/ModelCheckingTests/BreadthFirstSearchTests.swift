import NocturneClassics
import NocturneDeterminism
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking

@Suite("Breadth-first search")
struct BreadthFirstSearchTests {
  /// For 3 managers TLA+ Examples and Stateright publish 288; for 5, Stateright publishes 8,832.
  @Test("Visits exactly the published number of states", arguments: [(3, 288, 11), (5, 8_832, 17)])
  func twoPhaseCommit(managers: Int, states: Int, depth: Int) throws {
    let model = TwoPhaseCommit(managers: managers)
    let result = try ModelChecker(model).explore(TwoPhaseCommit.checked)
    #expect(result.counts.distinct == states && result.counts.depth == depth)
    #expect(result.isComplete && result.limit == nil && result.counts.initial == 1)
    #expect(result.properties.map(\.verdict) == [.holds, .holds, .holds])
    #expect(result["AllCommit"]?.path?.steps.count == 3 * managers + 1)
    #expect(result.deadlock == nil && result.counts.deadlocks == 0)
    #expect(result.counts.actions.reduce(0) { $0 + $1.distinct } == states - 1)
    #expect(result.counts.actions.reduce(0) { $0 + $1.taken } == result.counts.generated - 1)
  }

  /// An independent program gave both counts.
  @Test(
    "A bag network has more states than a set",
    arguments: TestScale.sample([(3, 584), (5, 33_824)], quick: 1))
  func bag(managers: Int, states: Int) throws {
    var options = SearchOptions()
    options.checksDeadlock = false
    let result = try ModelChecker(TwoPhaseCommitBag(managers: managers)).explore(
      TwoPhaseCommit.checked, options)
    #expect(result.counts.distinct == states && result.counts.deadlocks > 0)
    #expect(result.properties.map(\.verdict) == [.holds, .holds, .holds])
  }

  /// The mutant commits one vote early. A checker that stays silent here is broken.
  @Test("Finds the shortest inconsistency when one vote is skipped")
  func skippedVoteIsCaught() throws {
    let mutant = TwoPhaseCommit(managers: 2, preparedNeeded: 1)
    let result = try ModelChecker(mutant).explore(TwoPhaseCommit.checked)
    let path = try #require(result["Consistent"]?.path)
    #expect(path.steps.count == 5)
    #expect(mutant.truePropositions(in: path.last.span) & 1 == 0)
    #expect(result["Consistent"]?.verdict == .violated)
    #expect(!result.isComplete && result.limit == nil)
  }

  @Test("Philosophers deadlock only if all are right-handed", arguments: [3, 10])
  func philosophers(seats: Int) throws {
    var model = Philosophers(seats: seats)
    let fine = try ModelChecker(model).explore()
    #expect(fine.deadlock == nil && fine.isComplete)
    if seats == 10 { #expect(fine.counts.distinct == 5_741) }
    model.isLastLeftHanded = false
    let stuck = try ModelChecker(model).explore()
    #expect(stuck.deadlock?.steps.count == seats)
    #expect(stuck.counts.deadlocks == 1)
  }

  @Test("A search that reaches a limit is inconclusive")
  func limits() throws {
    var options = SearchOptions()
    options.limits = SearchLimits(states: 100)
    let few = try ModelChecker(TwoPhaseCommit(managers: 5)).explore(
      TwoPhaseCommit.checked, options)
    #expect(few.limit == .states && !few.isComplete)
    #expect(few["Consistent"]?.verdict == .inconclusive)
    options.limits = SearchLimits(depth: 4)
    let shallow = try ModelChecker(TwoPhaseCommit(managers: 5)).explore([], options)
    #expect(shallow.limit == .depth && shallow.counts.depth == 4)
    options.limits = SearchLimits(shouldStop: { true })
    let stopped = try ModelChecker(TwoPhaseCommit(managers: 5)).explore([], options)
    #expect(stopped.limit == .time)
    options.limits = SearchLimits(bytes: 1)
    let full = try ModelChecker(TwoPhaseCommit(managers: 5)).explore([], options)
    #expect(full.limit == .memory)
  }

  @Test("Replaying a step that does not exist throws")
  func unrepeatable() {
    var model = Philosophers(seats: 3)
    model.isLastLeftHanded = false
    var buffer = SuccessorBuffer(width: 2)
    model.appendInitialStates(to: &buffer)
    #expect(throws: ExplorationError.notRepeatable) {
      _ = try StatePath(replaying: [0, 99], from: 0, on: &model)
    }
  }

  @Test("The collision probability has two significant digits")
  func collisions() {
    func text(_ states: Int, _ bits: Int) -> String {
      CollisionProbability(states: states, bits: bits).description
    }
    #expect(text(0, 64) == "0" && text(1, 64) == "0")
    #expect(text(2, 64) == "5.4e-20")
    #expect(text(10_340_352, 64) == "2.8e-6")
    #expect(text(10_340_352, 128) == "1.5e-25")
    #expect(text(1 << 33, 64) == "1")
  }
}
