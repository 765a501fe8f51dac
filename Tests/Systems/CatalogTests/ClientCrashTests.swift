import NocturneDiagnostics
@testable import NocturneLedger
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing
import NocturneOutcomes

@testable import NocturneRegistration

@Suite("Clients that crash")
struct ClientCrashTests {
  private static func scenario(_ fields: String) throws -> Scenario {
    let text = """
      name: clients
      system: nocturne
      n: 4
      f: 1
      clients: {count: 2, lanes: 2, load: {rate: 10/s, commands: 10}}
      links: {default: {delay: {uniform: [1 ms, 20 ms]}, loss: 10 %}}
      stores: {wal: {delay: {uniform: [1 ms, 20 ms]}}, ledger: {delay: 10 ms}}
      parameters: {subscribers: 1, checkpoint: 4, window: 8, retry: 200 ms}
      duration: 30 s
      \(fields)
      """
    let file = ScenarioFile.load(
      SourceText(name: "clients.yaml", bytes: Array(text.utf8)),
      systems: [SystemEntry.nocturne.schema])
    #expect(file.diagnostics.map(\.description) == [])
    return try #require(file.cases.first).scenario
  }

  private static let crashes = """
    crashes:
      - {node: clients, at: 150 ms, restart: 260 ms}
      - {node: client 0, at: 423 ms, restart: 440 ms}
    """

  @Test("Every request of a restarted client gets an outcome, with no sequence number reused")
  func resumes() throws {
    let scenario = try Self.scenario(Self.crashes)
    for seed in UInt64(1)...TestScale.count(20, quick: 2) {
      let record = try ByzantineBehaviourTests.run(scenario, seed: seed)
      let verdicts = record.properties.map { ($0.name, $0.result.verdict) }
      for (name, verdict) in verdicts where verdict != .vacuous {
        #expect(verdict == .holds, "\(name) of seed \(seed)")
      }
      // A reused or skipped sequence number would be rejected.
      #expect(record.load.rejected == 0, "seed \(seed)")
      #expect(record.load.completed >= 14, "seed \(seed)")
    }
  }

  @Test("A client that loses its log leaves requests unfinished, or is rejected")
  func forgets() throws {
    let scenario = try Self.scenario(Self.crashes + "\nmutant: forgetsRequests\nsettle: 2")
    var isOpen = 0
    for seed in UInt64(1)...TestScale.count(20, quick: 2) {
      let record = try ByzantineBehaviourTests.run(scenario, seed: seed)
      let progress = record.properties.first { $0.name == "L1" }?.result.verdict
      #expect(record.load.rejected > 0 || progress != .holds, "seed \(seed)")
      isOpen += progress == .presumablyViolated ? 1 : 0
    }
    #expect(isOpen > 0)
  }

  @Test("Monitors still know an outcome that a client took as final but had not logged")
  func asksAgain() throws {
    _ = try SlowLinkTests.run(
      """
      clients: {count: 2, lanes: 8, load: {rate: 40/s, commands: \(TestScale.count(80, quick: 40))}}
      stores: {wal: {delay: 30 ms}, ledger: {delay: 1 ms}}
      parameters: {retention: 1, checkpoint: 4, window: 8}
      crashes: [{node: client 0, at: 500 ms, restart: 3 s}]
      """)
  }

  private static func hasLog(_ scenario: Scenario) -> Bool {
    LedgerConfiguration(scenario).hasDurableClients
  }

  @Test("Clients keep a log only if the scenario crashes a client")
  func absent() throws {
    let plain = try Self.scenario("")
    let other = try Self.scenario("crashes: [{node: replica 3, at: 150 ms, restart: 260 ms}]")
    #expect(!Self.hasLog(plain) && !Self.hasLog(other))
    #expect(Self.hasLog(try Self.scenario(Self.crashes)))
    #expect(
      Self.hasLog(
        try Self.scenario("schedule: [{client: client 0}, {crash: client 0}, {then: run}]")))
  }
}
