import NocturneDiagnostics
import FoundationEssentials
import NocturneLedger
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneRegistration

/// Shipped scenarios on both sides of the boundary at which the ledger forks.
@Suite("Forks that need a Byzantine replica")
struct ByzantineForkTests {
  /// A case of a shipped scenario.
  static func scenario(_ name: String, case wanted: String, quick: [String: String] = [:]) throws
    -> Scenario
  {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let path = "/\(root)/scenarios/ledger/\(name).yaml"
    let text = String(decoding: try Data(contentsOf: URL(filePath: path)), as: UTF8.self)
    let fields = TestScale.input(
      [:], quick: quick.merging(["duration": "3 s", "settle": "1"]) { own, _ in own })
    let file = ScenarioFile.load(
      SourceText(name: path, bytes: Array(text.utf8)),
      overrides: fields.map { CommandLineOverride(key: $0, value: $1) },
      only: TestScale.input(nil, quick: wanted), systems: [SystemEntry.nocturne.schema])
    #expect(file.diagnostics.map(\.description) == [])
    return try #require(file.cases.first { $0.name == wanted }).scenario
  }

  @Test("A replica that loses its votes in a crash enables a fork; its log prevents the fork")
  func amnesia() throws {
    let forgetful = try Self.scenario("noc-crash-amnesia", case: "skipWAL")
    let repaired = try Self.scenario("noc-crash-amnesia", case: "repaired")
    var forks = 0
    for seed in UInt64(1)...TestScale.count(6, quick: 3) {
      let violated = ByzantineBehaviourTests.violated(
        try ByzantineBehaviourTests.run(forgetful, seed: seed))
      if violated.contains("Agreement") { forks += 1 }
      #expect(
        ByzantineBehaviourTests.violated(try ByzantineBehaviourTests.run(repaired, seed: seed))
          == [])
    }
    #expect(forks >= TestScale.count(2, quick: 1))
  }

  @Test(
    "The ledger forks only with more than f Byzantine replicas, or too small a quorum",
    arguments: [
      ("n4-byzantine1", false), ("n7-byzantine2", false), ("n4-byzantine2", true),
      ("n3-byzantine1", true), ("n5-quorum3-byzantine1", true),
    ])
  func boundary(name: String, forks: Bool) throws {
    let scenario = try Self.scenario(
      "noc-f-ge-third", case: name, quick: ["clients.load.commands": "3"])
    for seed in UInt64(1)...TestScale.count(2, quick: 1) {
      let violated = ByzantineBehaviourTests.violated(
        try ByzantineBehaviourTests.run(scenario, seed: seed))
      #expect(violated.contains("Agreement") == forks)
      #expect(forks || violated.isEmpty)
    }
  }
}
