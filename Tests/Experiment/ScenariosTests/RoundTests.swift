import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneScenarios
import Testing

@Suite("Rounds and triggers in scenario files")
struct RoundTests {
  private let head =
    "name: r\nsystem: ledger\nbyzantine: [{nodes: replica 2, behaviours: [silent]}]\n"
  private var twinned: String { head.replacing("silent", with: "twins") }

  @Test("A named twin has its own side, and an unnamed one follows its original")
  func sides() throws {
    let scenario = try DrawTests.drawn(
      twinned + """
        rounds:
          - {round: 1..2, leader: replica 3, sides: [[replica 2], [twin 2, replica 0]]}
          - {round: 3, sides: [[replica 2], [replica 0]]}
        """, by: 1
    ).scenario
    // Four replicas and a client come before the twin.
    #expect(
      scenario.faultPlan.rounds.map { $0.sides.map { $0.map(\.index) } } == [
        [[2], [0, 5]], [[2, 5], [0]],
      ])
    #expect((0...3).map { scenario.leaders[$0]?.index } == [nil, 3, 3, nil])
  }

  @Test("A node without behaviours is Byzantine")
  func withoutBehaviours() throws {
    let scenario = try DrawTests.drawn(head.replacing("silent", with: ""), by: 1).scenario
    #expect(scenario.faultPlan.byzantine == [NodeID(2)])
  }

  @Test("Enumeration takes every combination once, and warns if the seeds are too few")
  func enumeration() throws {
    // Four leaders, and 16 ways to put four nodes beside the first or apart from it.
    let text = twinned + "draw: {rounds: {each: [1..3], enumerate: true}}\n"
    let one = try #require(ScenarioTests.load(text).cases.first)
    let rules = try (1...65).map { try one.samplingRandomFields(seed: $0).drawn[0].value }
    #expect(Set(rules).count == 64 && rules[64] == rules[0])
    #expect(ScenarioTests.load(text + "seeds: 1..63").diagnostics.map(\.code) == ["bad-draw"])
    #expect(ScenarioTests.load(text + "seeds: 1..64").diagnostics.isEmpty)
  }

  @Test(
    "Mistakes are refused",
    arguments: [
      ("rounds: [{round: 1, sides: [[twin 2], [replica 0]]}]", "unknown-node"),
      ("partitions: [{sides: [[twin 2], [replica 0]]}]", "unknown-node"),
      ("rounds: [{round: 1}]", "missing-field"),
      ("rounds: [{round: 1, leader: client 0}]", "unknown-node"),
      ("rounds: [{round: 3..1, leader: replica 0}]", "bad-value"),
      ("rounds: [{round: 1, leader: replica 0, messages: COMMIT}]", "no-effect"),
      ("rounds: [{round: 1..2, leader: 0}, {round: 2, leader: 1}]", "conflicting-fields"),
      ("triggers: [{fault: crash}]", "conflicting-fields"),
      ("triggers: [{write: log, fault: crash}]", "unknown-store"),
      ("triggers: [{write: wal, fault: crash, nth: 0}]", "out-of-range"),
      ("draw: {cores: {each: 1..2}}", "bad-path"),
      ("draw: {rounds: {each: 1..99, enumerate: true}}", "too-large"),
    ])
  func mistakes(field: String, code: String) {
    #expect(ScenarioTests.load(head + field).diagnostics.map(\.code) == [code])
  }
}
