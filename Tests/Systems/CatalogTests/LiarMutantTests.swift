import Diagnostics
import FoundationEssentials
import NocturneLedger
import Scenarios
import TemporalLogic
import Testing

@testable import Registration

/// Shipped scenarios in which Byzantine replicas fork the ledger, or just fail to.
@Suite("Mutants that take a liar")
struct LiarMutantTests {
  /// A case of a shipped scenario.
  static func scenario(_ name: String, case wanted: String) throws -> Scenario {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let path = "/\(root)/scenarios/ledger/\(name).yaml"
    let text = String(decoding: try Data(contentsOf: URL(filePath: path)), as: UTF8.self)
    let file = ScenarioFile.load(
      SourceText(name: path, bytes: Array(text.utf8)), systems: [SystemEntry.nocturne.schema])
    #expect(file.diagnostics.map(\.description) == [])
    return try #require(file.cases.first { $0.name == wanted }).scenario
  }

  @Test("A replica that forgets its votes in a crash helps a liar to a fork; its log prevents it")
  func amnesia() throws {
    let forgetful = try Self.scenario("noc-crash-amnesia", case: "skipWAL")
    let repaired = try Self.scenario("noc-crash-amnesia", case: "repaired")
    var forks = 0
    for seed in UInt64(1)...6 {
      let violated = LiarTests.violated(try LiarTests.run(forgetful, seed: seed))
      if violated.contains("Agreement") { forks += 1 }
      #expect(LiarTests.violated(try LiarTests.run(repaired, seed: seed)) == [])
    }
    #expect(forks >= 2)
  }

  @Test(
    "Too many liars, or quorums that meet in one only, fork; as many as are borne do not",
    arguments: [
      ("n4-byzantine1", false), ("n7-byzantine2", false), ("n4-byzantine2", true),
      ("n3-byzantine1", true), ("n5-quorum3-byzantine1", true),
    ])
  func boundary(name: String, forks: Bool) throws {
    let scenario = try Self.scenario("noc-f-ge-third", case: name)
    for seed in UInt64(1)...2 {
      let violated = LiarTests.violated(try LiarTests.run(scenario, seed: seed))
      #expect(violated.contains("Agreement") == forks)
      #expect(forks || violated.isEmpty)
    }
  }
}
