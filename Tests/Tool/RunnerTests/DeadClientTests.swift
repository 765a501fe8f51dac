import NocturneCatalog
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import NocturneTestScale
import Testing

@Suite("Clients that stop for good")
struct DeadClientTests {
  /// Runs a scenario in which no message of client 0 arrives. Returns whether all properties hold.
  private func holds(
    _ system: String, _ fields: String, seconds: Int = TestScale.count(40, quick: 5)
  ) throws -> Bool {
    let path = ".build/dead-client-\(Fingerprint.hash64(Array((system + fields).utf8))).yaml"
    let text = """
      name: dead
      \(system)
      crypto: ideal
      links: {default: {delay: 5 ms}, lossy: {from: client 0, loss: 100 %}}
      clients: {count: 2, load: {commands: 2}}
      duration: \(seconds) s
      settle: 2
      \(fields)
      """
    try AtomicFile.write(Array(text.utf8), to: path)
    defer { try? FileSystem.remove(path) }
    do {
      return try ScenarioRunner(systems: Systems.all).run(path).outcome == .met
    } catch is UnmetExpectations {
      return false
    }
  }

  @Test(
    "A request of a dead client need not complete, but that of a live one must",
    arguments: TestScale.input(
      [
        "system: nocturne", "system: hotstuff", "system: tendermint", "system: replicated-counter",
        "system: compute-market", "system: nocturne\nvariant: published\nproperties: [L1]",
      ], quick: ["system: replicated-counter"]))
  func excused(system: String) throws {
    #expect(try holds(system, "crashes: [{node: client 0, at: 1 s}]"))
    #expect(try holds(system, "pauses: [{node: client 0, at: 1 s, until: never}]"))
    #expect(try holds(system, "crashes: [{node: client 1, at: 1 s}]") == false)
    #expect(try holds(system, "pauses: [{node: client 0, at: 1 s, until: 2 s}]") == false)
  }

  @Test("A client is excused if it stops for good while it is down, or before a liveness phase")
  func otherEnds() throws {
    let twice = "crashes: [{node: client 0, at: 1 s, restart: 3 s}, {node: client 0, at: 2 s}]"
    #expect(try holds("system: nocturne", twice, seconds: 5))
    let early = "crashes: [{node: client 0, at: 1 s}]\nliveness: {after: 2 s}"
    #expect(try holds("system: hotstuff", early, seconds: 5))
  }

  @Test("A hunt demands progress for the other clients", .needsFullScale)
  func hunt() throws {
    var options = HuntOptions(runs: 1_000)
    options.strategies = [.swarm]
    options.failFast = 1
    let report = try #require(throws: UnmetHunt.self) {
      try ScenarioRunner(systems: Systems.all).hunt(
        "tendermint",
        set: [
          "mutant": "neverRepeatsReply", "clients.count": "2",
          "crashes": "[{node: client 0, at: 1 ms}]",
        ], options: options)
    }.report
    #expect(report.violations.map(\.property) == ["Progress"])
  }

  @Test("A deadline that has passed before the crash stays violated")
  func tooLate() throws {
    let fields = TestScale.input(
      "crashes: [{node: client 0, at: 35 s}]",
      quick:
        "crashes: [{node: client 0, at: 4500 ms}]\n"
        + "parameters: {deadline: 4 s, lease: 1 s, flight: 500 ms, service: 200 ms}"
    )
    #expect(try holds("system: compute-market", fields) == false)
  }
}
