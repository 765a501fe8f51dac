import NocturneDiagnostics
import NocturneLedger
import NocturneOutcomes
import NocturneRegistration
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("The ledger on slow links")
struct SlowLinkTests {
  /// Runs a scenario, and expects that no property is violated or undecided.
  static func run(_ fields: String) throws -> RunRecord {
    let file = ScenarioFile.load(
      SourceText(name: "slow", text: "name: slow\nsystem: nocturne\n" + fields),
      systems: [SystemEntry.nocturne.schema])
    let record = try ByzantineBehaviourTests.run(try #require(file.cases.first).scenario, seed: 1)
    #expect(
      record.properties.filter { ![.holds, .vacuous].contains($0.result.verdict) }.map(\.name)
        == [])
    return record
  }

  @Test(
    "Links slower than the clock tolerance cost a few views, once",
    arguments: [("2.1 s", "2 s"), ("50 ms", "1 ms")])
  func lateProposals(delay: String, tolerance: String) throws {
    let commands: UInt64 = TestScale.count(40, quick: 16)
    let record = try Self.run(
      """
      links: {default: {delay: \(delay)}}
      parameters: {clockTolerance: \(tolerance)}
      clients: {load: {commands: \(commands)}}
      formulas: {FewViews: "forall r, v: G (view(replica: r, view: v) -> v <= 5)"}
      duration: 1 h
      """)
    #expect(record.load.completed == commands)
  }

  @Test(
    "Retries do not fill the links with copies",
    arguments: TestScale.sample(
      [
        "crashes: [{node: 0, at: 5 s}]",
        "partitions: [{from: 5 s, until: 10 s, sides: [replicas 0..1, replicas 2..3]}]",
      ], quick: 1))
  func retries(fault: String) throws {
    let commands: UInt64 = TestScale.count(60, quick: 24)
    let record = try Self.run(
      """
      links: {default: {delay: 5 ms, bandwidth: 1 Mbit/s}}
      clients: {lanes: 100, payload: 10 kB, load: {rate: 3/s, commands: \(commands)}}
      duration: 30 s
      \(fault)
      """)
    #expect(record.load.completed == commands)
    #expect(record.messages.bytes < commands * 16 * 10_000, "one copy for each link to a replica")
  }

  @Test("A new primary's backlog does not make its view fail", .needsFullScale)
  func slowStart() throws {
    let record = try Self.run(
      """
      links: {default: {delay: 5 ms}}
      bandwidth: {default: {in: 600 kbit/s}}
      clients: {lanes: 100, payload: 10 kB, load: {rate: 3/s, commands: 75}}
      partitions: [{from: 5 s, until: 15 s, sides: [replicas 0..1, replicas 2..3]}]
      duration: 55 s
      """)
    #expect(record.load.completed == 75)
  }

  @Test("The default limit of the timeouts follows delta")
  func longDelta() throws {
    let record = try Self.run(
      """
      links: {default: {delay: 70 s}}
      clients: {load: {commands: 1}}
      gst: 0 s
      delta: 100 s
      duration: 2 h
      """)
    #expect(record.load.completed == 1)
  }
}
