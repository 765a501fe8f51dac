import NocturneDiagnostics
import NocturneLedger
import NocturneOutcomes
import NocturneScenarios
import NocturneTemporalLogic
import Testing

@testable import NocturneRegistration

@Suite("A new primary that sends conflicting NEWVIEWs")
struct ByzantineNewViewTests {
  /// Only replica 0 commits slot 1, and then crashes. Replicas 2 and 3 are prepared. The primary of
  /// view 1 sends them a NEWVIEW with an empty batch for that slot.
  private static func scenario(_ fields: String) throws -> Scenario {
    let text = """
      name: new-view-twice
      system: nocturne
      n: 4
      f: 1
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      links: {default: {delay: 10 ms}}
      stores: {wal: {delay: 0 ms}, ledger: {delay: 10 ms}}
      parameters: {retry: 100 ms, requestTimeout: 100 ms, viewTimeout: 500 ms}
      partitions:
        - {kind: one-way, from: 25 ms, until: 60 ms, sides: [replicas 0..1, replicas 2..3]}
      crashes: [{node: replica 0, at: 45 ms, restart: 4 s}]
      byzantine:
        - nodes: replica 1
          behaviours:
            - {kind: equivocateNewView, side: [replicas 2..3]}
            - doublePrepare
            - doubleCommit
      duration: 10 s
      \(fields)
      """
    let file = ScenarioFile.load(
      SourceText(name: "new-view.yaml", bytes: Array(text.utf8)),
      systems: [SystemEntry.nocturne.schema])
    #expect(file.diagnostics.map(\.description) == [])
    return try #require(file.cases.first).scenario
  }

  @Test("Backups fork if they trust the NEWVIEW, but not if they recompute it")
  func fork() throws {
    let mutant = try ByzantineBehaviourTests.run(Self.scenario("mutant: newViewUnchecked"), seed: 1)
    #expect(ByzantineBehaviourTests.violated(mutant).contains("Agreement"))
    for seed in UInt64(1)...4 {
      let record = try ByzantineBehaviourTests.run(Self.scenario(""), seed: seed)
      #expect(ByzantineBehaviourTests.violated(record) == [], "seed \(seed)")
      #expect(ByzantineBehaviourTests.fault("equivocateNewView", record).effective > 0)
      #expect(record.load.completed == 1)
    }
  }

  @Test("A behaviour of replicas is refused at a client")
  func misplaced() {
    let text = """
      name: misplaced
      system: nocturne
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      byzantine: [{nodes: client 0, behaviours: [equivocateNewView, badSignature]}]
      """
    let file = ScenarioFile.load(
      SourceText(name: "misplaced.yaml", bytes: Array(text.utf8)),
      systems: [SystemEntry.nocturne.schema])
    #expect(file.diagnostics.map(\.code) == ["misplaced-behaviour"])
    #expect(file.diagnostics.first?.hint?.contains("badSignature") == true)
    #expect(file.diagnostics.first?.hint?.contains("forgeReceipt") == false)
  }
}
