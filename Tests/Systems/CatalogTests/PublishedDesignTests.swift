import NocturneCatalog
import NocturneCryptography
import NocturneDiagnostics
import FoundationEssentials
import NocturneOutcomes
import NocturneRegistration
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturnePublishedLedger

@Suite("The design as published")
struct PublishedDesignTests {
  private static func run(_ lines: String, seed: UInt64 = 1) throws -> RunRecord {
    let file = VariantTests.load(lines)
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    return try Systems.all[0].run(scenario, RunRequest(seed: seed, crypto: .ideal)).record
  }

  @Test("Every formula compiles")
  func formulas() { #expect(Published.propertyFile.diagnostics.map(\.message) == []) }

  /// The reference tests run these cases, and so confirm the expectations.
  @Test(
    "The shipped scenarios expect each property to hold in one case, and to fail in another",
    .needsFullScale)
  func coverage() throws {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let folder = "/\(root)/scenarios/ledger/"
    var held = Set<String>()
    var failed = Set<String>()
    for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
      let text = SourceText(
        name: name, bytes: Array(try Data(contentsOf: URL(filePath: folder + name))))
      guard text.text.contains("variant: published") else { continue }
      let file = ScenarioFile.load(text, systems: Systems.all.schemas)
      for scenario in file.cases.map(\.scenario) where scenario.variant.base == .published {
        for expectation in scenario.expectations {
          guard case .verdict(let verdicts, _) = expectation.content else { continue }
          if verdicts == [.holds] { held.insert(expectation.subject) }
          if verdicts.allSatisfy(MutantScenarioTests.isViolation) {
            failed.insert(expectation.subject)
          }
        }
      }
    }
    let demanded = Published.propertyFile.all.filter { $0.published == nil }.map(\.name)
    #expect(demanded.filter { !held.contains($0) } == [])
    #expect(demanded.filter { !failed.contains($0) } == [])
  }

  @Test(
    "Without faults, the default reading breaks no property",
    arguments: TestScale.input([1, 4, 7], quick: [4]))
  func favourable(gateways: Int) throws {
    let record = try Self.run(
      """
      variant: published
      n: \(gateways)
      clients: {count: 3, load: {pattern: poisson, rate: 2/s, commands: 6}}
      links: {default: {delay: {uniform: [1 ms, 40 ms]}}}
      parameters: {reads: 1, observers: 2}
      duration: 15 s
      """)
    #expect(record.properties.filter { MutantScenarioTests.isViolation($0.result.verdict) }.isEmpty)
    #expect(record.properties.first { $0.name == "L1" }?.result.verdict == .holds)
  }

  @Test("A gateway that never starts does not count as Byzantine")
  func crashedGateway() throws {
    let record = try Self.run(
      """
      variant: published
      crashes: [{node: replica 1, at: 0 s}]
      byzantine: [{nodes: replica 0, behaviours: [falseHalt]}]
      duration: 1 s
      """)
    #expect(record.properties.first { $0.name == "NoFalseHalt" }?.result.verdict == .violated)
  }

  @Test(
    "Corrupt messages and records trap no node",
    arguments: [
      "variant: crdt", "variant: central\nn: 1",
      """
      variant: published
      parameters:
        {reads: 1, modes: true, observers: 1, lock: 5 ms, teleporters: 1, subscribers: 1,
         resurrect: 100 ms, xavier: 200 ms, magneto: 200 ms, utility: reported, retry: 50 ms}
      """,
    ], UInt64(1)...TestScale.count(5, quick: 1))
  func corruption(lines: String, seed: UInt64) throws {
    let record = try Self.run(
      lines + """

        unsafe: true
        clients: {count: 3, load: {rate: 10/s}}
        links: {default: {delay: 2 ms, corrupt: 30 %, duplicate: 10 %}}
        stores: {ledger: {delay: 5 ms, checksums: false, faults: [{kind: bitRot, chance: 30 %}]}}
        crashes: [{node: replica 0, at: 500 ms, restart: 600 ms, every: 500 ms}]
        duration: 3 s
        settle: \(TestScale.count(32, quick: 2))
        """, seed: seed)
    #expect(EnvironmentTests.effective("corrupt", [record]) > 0)
  }
}
