import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneTendermint

@Suite("Tendermint in simulation")
struct TendermintTests {
  private static let faultyNetwork = """
    clients: {count: 2, lanes: 4, load: {rate: 10/s, commands: 10}}
    links: {default: {delay: {uniform: [1 ms, 20 ms]}, loss: 5 %, duplicate: 10 %}}
    parameters: {timeout: 50 ms, timeoutStep: 10 ms, values: 100}
    formulas:
      Reaches20: "F accepted(position: 20)"
      Never21: "G !executed(position: 21)"
      OneOrder: "forall q: G (count p: executed(request: q, position: p) <= 1)"

    """

  private func load(_ fields: String) -> ScenarioFile {
    ScenarioFile.load(
      SourceText(name: "t.yaml", text: "name: t\nsystem: tendermint\n" + fields),
      systems: [SystemEntry.tendermint.schema])
  }

  private func run(_ fields: String, seed: UInt64 = 1) throws -> RunRecord {
    let file = load(fields)
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    return try SystemEntry.tendermint.run(scenario, RunRequest(seed: seed, crypto: .ideal)).record
  }

  private func expectAllHold(_ fields: String) throws {
    for seed in UInt64(1)...TestScale.count(3, quick: 1) {
      let record = try run(Self.faultyNetwork + fields, seed: seed)
      #expect(record.properties.filter { $0.result.verdict != .holds }.map(\.name) == [])
    }
  }

  private func latency(_ fields: String) throws -> UInt64? {
    let common = """
      links: {default: {delay: 10 ms}}
      stores: {wal: {delay: 1 ms}}
      clients: {load: {commands: 1}}

      """
    return try run(common + fields).measured.clientLatency?.all.max
  }

  @Test("A request takes five hops and three writes")
  func goodCase() throws { #expect(try latency("") == 53_000) }

  @Test(
    "A link rule with times applies to the messages that are sent between them",
    arguments: [
      // The request leaves at 0 ms, and the replies at 43 ms.
      ("from: clients, until: 1 ms, delay: 30 ms", 73),
      ("from: clients, since: 1 ms, delay: 1 s", 53),
      ("to: clients, since: 43 ms, until: 44 ms, delay: 30 ms", 73),
      ("to: clients, until: 43 ms, loss: 100 %", 53),
      ("to: clients, since: 40 ms, until: 200 ms, hold: true", 210),
      ("from: clients, until: 100 ms, hold: true", 153),
    ] as [(String, UInt64)])
  func timedLinks(rule: String, milliseconds: UInt64) throws {
    let record = try run(
      """
      links: {default: {delay: 10 ms}, timed: {\(rule)}}
      stores: {wal: {delay: 1 ms}}
      clients: {load: {commands: 1}}
      """)
    #expect(record.measured.clientLatency?.all.max == milliseconds * 1_000)
  }

  @Test("A crashed proposer adds two timeouts, and the two votes for nil")
  func crashedProposer() throws {
    let crash = "crashes: [{node: 0, at: 1 us}]\nparameters: {askAll: true}"
    // 53 ms, 2 * 300 ms and 2 * 11 ms.
    #expect(try latency(crash) == 675_000)
  }

  @Test("Rounds without a quorum are skipped, after four timeouts each")
  func wishes() throws {
    let rounds = "rounds: [{round: 1..2, sides: [[0, 1], [2, 3]]}]\nparameters: {askAll: true}"
    // 53 ms, 4 * 300 ms, 4 * 400 ms, and one hop for the wishes.
    #expect(try latency(rounds) == 2_863_000)
  }

  @Test(
    "Twenty requests get one position each, despite a Byzantine replica",
    arguments: TestScale.sample(
      [
        "silent", "replay", "equivocate", "{kind: mutate, chance: 30 %}",
        "{kind: twins, side: replica 3}",
      ], quick: 3))
  func byzantineReplica(behaviour: String) throws {
    try expectAllHold("byzantine: [{nodes: 0, behaviours: [\(behaviour)]}]")
  }

  @Test(
    "Replicas recover by their logs and by the decisions of others",
    arguments: [
      "crashes: [{node: replicas, at: 500 ms, restart: 1 s}]",
      "crashes: [{node: 3, at: 1 ms, restart: 600 ms}, {node: 1, at: 600 ms}]",
      "pauses: [{node: replicas 1..3, at: 200 ms, until: 9 s}]\ncrashes: [{node: 1, at: 9 s}]",
      "triggers: [{fact: locked, nth: 1..8, fault: crash, for: 20 ms}]",
    ])
  func recovery(faults: String) throws { try expectAllHold(faults) }

  @Test(
    "A returning replica gets each missed decision about once",
    arguments: TestScale.sample(["10 %", "0 %"], quick: 1))
  func catchUp(loss: String) throws {
    let record = try run(
      """
      links: {default: {delay: 5 ms, loss: \(loss)}}
      bandwidth: {default: {in: 1 Mbit/s, out: 1 Mbit/s}}
      clients: {lanes: 100, load: {rate: 20/s, commands: 1200}}
      crashes: [{node: replica 3, at: 1 ms, restart: 40 s}, {node: replica 0, at: 45 s}]
      gst: 44 s
      delta: 1 s
      duration: 120 s
      """)
    let sent = record.messages.byType
    // Each request has 82 bytes, and a decision has at least one and a certificate of 250 bytes.
    #expect(sent.contains { $0.label == "FETCH" } && record.measured.load.completed == 1_200)
    let bytes: UInt64 = sent.first { $0.label == "DECISIONS" }?.bytes ?? .max
    let limit: UInt64 = 2 * 1_200 * (82 + 250)
    #expect(bytes < limit)
  }

  @Test("Without clients, the replicas decide all heights and go quiet")
  func withoutClients() throws {
    let record = try run(
      "clients: {count: 0}\nparameters: {heights: 5}\nlinks: {default: {delay: 10 ms}}")
    #expect(record.ending == .quiet)
    // A height has 3 proposals, 12 prevotes and 12 precommits.
    #expect((record.measured.decisions, record.measured.messages.sent) == (5, 5 * 27))
  }

  @Test("The adversary of 'check' forks replicas that count duplicate votes")
  func adversary() throws {
    let file = load(
      """
      n: 3
      f: 1
      unsafe: true
      mutant: countsDuplicateVotes
      clients: {count: 0}
      parameters: {heights: 1}
      check: {views: 2, timers: 0, byzantine: {nodes: replica 0, closure: {perTypeViewSlot: 1}}}
      """)
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    var request = ModelCheckRequest(
      variant: "main", bounds: [], properties: ["Agreement"],
      walks: RandomWalks(seed: .standard, walks: 2_000, steps: 60))
    request.search = .random
    let outcome = try SystemEntry.tendermint.explore(scenario, #require(scenario.check), request)
    #expect(outcome.record.properties.map(\.verdict) == [.violated])
  }

  @Test(
    "Settings that make no sense are refused",
    arguments: [
      "parameters: {timeout: 0 ms}", "byzantine: [{nodes: client 0, behaviours: [replay]}]",
    ])
  func refusals(fields: String) { #expect(load(fields).cases.isEmpty) }
}
