import NocturneCryptography
import NocturneLedger
import NocturneOutcomes
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneRegistration

@Suite("The ledger's steps against XavierPBFT")
struct ConsensusSpecTests {
  private static let quorum = "Cardinality(replicas) + Cardinality(Byz) >= Q"
  private static let oneVote = "~HasSent(vote[r], view[r], k)"
  private static let highest = #"\E c \in Grounds(plan, v, k)"#
  private static let ordered = #"Enough({}) \/ \E r \in Correct"#

  /// Each mutant, with the action of its first wrong step and the start of the false conjunct.
  static let mutants: [(name: String, action: String, conjunct: String)] = [
    ("skipWAL", "PrePrepare", oneVote),
    ("acceptsTwoDigests", "Prepare", oneVote),
    ("acceptsAnyPrimary", "Prepare", #"<<v, k, d>> \in vote[Primary(v)]"#),
    ("quorumOffByOne", "Commit", quorum),
    ("skipVoteSignature", "Commit", quorum),
    ("commitWithoutPrepared", "Commit", quorum),
    ("votesInOldView", "Commit", "active[r]"),
    ("countEveryCommit", "Decide", ordered),
    ("slotsUncertified", "Decide", ordered),
    ("hidesPrepared", "Timeout", #"r \in Forgetful \/ \A m \in commit[r]"#),
    ("noPreparedCarry", "NewView", highest),
    ("carriesLowestView", "NewView", highest),
    ("preparedUnproved", "NewView", highest),
    ("newViewUnchecked", "FollowNewView", highest),
    ("viewChangeUnsigned", "FollowNewView", highest),
    ("newViewBelowQuorum", "FollowNewView", quorum),
    ("forgetsViewOnRestart", "Forget", #"r \in Forgetful"#),
  ]

  private static func run(_ scenario: Scenario, seed: UInt64 = 1) throws -> (RunRecord, SpecResult)
  {
    let record = try SystemEntry.nocturne.checkingSpecs()
      .run(scenario, RunRequest(seed: seed, crypto: .ideal)).record
    return (record, try #require(record.specs.first { $0.name == "XavierPBFT" }))
  }

  @Test(
    "A mutant is caught at its wrong step, and its setting alone is not",
    arguments: TestScale.sample(mutants, quick: 2))
  func caught(name: String, action: String, conjunct: String) throws {
    func scenario(in cases: [MutantScenarioTests.Case]) throws -> Scenario {
      try #require(cases.first { $0.scenario.name == name }).scenario.scenario
    }
    let (record, spec) = try Self.run(try scenario(in: MutantScenarioTests.cases))
    let mismatch = try #require(spec.firstMismatch)
    #expect(mismatch.nearest?.hasPrefix(action + "(") == true, "\(mismatch.reason)")
    #expect(mismatch.conjunct?.hasPrefix(conjunct) == true, "\(mismatch.reason)")
    // A wrong decision can be the fork itself.
    if let fork = record.properties.first(where: { $0.name == "Agreement" })?.result.violation {
      #expect(action == "Decide" ? mismatch.step <= fork.step : mismatch.step < fork.step)
    }
    let honest = try Self.run(try scenario(in: MutantScenarioTests.honest)).1
    #expect(honest.firstMismatch?.reason == nil && honest.matched > 0)
  }

  @Test("View changes, restarts and amnesia match every action")
  func coverage() throws {
    let scenario = try ByzantineBehaviourTests.scenario(
      nodes: "replica 2", behaviours: ["amnesia"],
      fields: """
        pauses: [{node: replica 0, at: 30 ms, until: 3 s}]
        crashes: [{node: replica 2, at: 2500 ms, restart: 2600 ms}, {node: replica 1, at: 3 s, restart: 3100 ms}]
        """)
    let results = try (1...TestScale.count(3, quick: 1)).map {
      [try Self.run(scenario, seed: $0).1]
    }
    let total = try #require(SpecResult.totals(of: results).first)
    #expect(total.firstMismatch?.reason == nil)
    #expect(total.actions.count == 8 && total.uncoveredActions == [])
  }
}
