import NocturneCryptography
import NocturneDiagnostics
import NocturneLedger
import NocturneOutcomes
import NocturneScenarios
import NocturneTestScale
import Testing

@testable import NocturneRegistration

/// I5 as a property of two runs: with and without observers.
@Suite("Observers")
struct ObserverTests {
  /// The events of all nodes but the observers, under costs, loss and a crash.
  static func trace(observers: Int, seed: UInt64, mutant: String = "none") throws -> [TraceEntry] {
    // An observer has no key, so it cannot sign the requests that it changes.
    let mutate = "{kind: mutate, keep: true, chance: 100 %}"
    let text = """
      name: observed
      system: nocturne
      mutant: \(mutant)
      clients: {count: 2, load: {rate: 10/s, commands: 3}}
      links: {default: {delay: {uniform: [1 ms, 20 ms]}, loss: 5 %, duplicate: 5 %}}
      costs: {sign.p: 1 ms, verify.c: 2 ms}
      crashes: [{node: replica 0, at: 150 ms, restart: 1500 ms}]
      parameters:
        {modes: true, tick: 200 ms, summary: 1 s, governors: 1, observers: \(observers)}
      byzantine: [\(observers > 0 ? "{nodes: observer 0, behaviours: [meddle, \(mutate)]}" : "")]
      duration: 2 s
      \(TestScale.input("", quick: "settle: 1"))
      """
    let file = ScenarioFile.load(
      SourceText(name: "observed.yaml", bytes: Array(text.utf8)),
      systems: [SystemEntry.nocturne.schema])
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    let events = try SystemEntry.nocturne.run(
      scenario, RunRequest(seed: seed, crypto: .ideal, captured: 0..<(.max))
    ).captured
    #expect(events.contains { $0.label == "STATUS" } == (observers > 0))
    return events.filter {
      !$0.node.hasPrefix("observer") && $0.from?.hasPrefix("observer") != true
    }
    .map {
      var event = $0
      event.step = 0
      return event
    }
  }

  @Test(
    "With 0, 1 and 10 observers the other nodes' traces are equal",
    arguments: UInt64(1)...TestScale.count(50, quick: 1))
  func equalTraces(seed: UInt64) throws {
    let alone = try Self.trace(observers: 0, seed: seed)
    #expect(alone.count > 100)
    #expect(try Self.trace(observers: 1, seed: seed) == alone)
    #expect(try Self.trace(observers: 10, seed: seed) == alone)
  }

  @Test("They differ if replicas serve observers")
  func disturbed() throws {
    let traces = try [0, 1].map {
      try Self.trace(observers: $0, seed: 1, mutant: "servesObservers")
    }
    #expect(traces[0] != traces[1])
  }
}
