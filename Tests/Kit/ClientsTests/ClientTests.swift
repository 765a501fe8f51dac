import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import Testing

@Suite("The generic client, with a round trip of 20 ms")
struct ClientTests {
  private static let askAll = "parameters: {askAll: true}\n"

  /// Every latency in milliseconds, in ascending order.
  private func milliseconds(_ latency: LatencyRecord) -> [UInt64] {
    latency.histogram.flatMap { repeatElement(($0.lowest + 500) / 1_000, count: Int($0.count)) }
  }

  private func received(_ kind: String, in record: RunRecord) -> UInt64 {
    record.measured.counters.filter { $0.name == kind }.reduce(0) { $0 + $1.value }
  }

  @Test("An open loop counts the wait for a lane as latency")
  func openLoop() throws {
    // Due at 0, 5, 10 and 15 ms. One lane completes them at 20, 40, 60 and 80; two at 20, 25, 40,
    // 45.
    let load = "load: {every: 5 ms, commands: 4}"
    let oneLane = try Echo.run(Self.askAll + "clients: {\(load)}").measured
    #expect(milliseconds(oneLane.latencies[0]) == [20, 35, 50, 65])
    #expect(oneLane.clientResources == ["lanes"])
    let twoLanes = try Echo.run(Self.askAll + "clients: {lanes: 2, \(load)}").measured
    #expect(milliseconds(twoLanes.latencies[0]) == [20, 20, 30, 30])
  }

  @Test("A closed loop sends its next request one think time after a reply")
  func closedLoop() throws {
    // Two requests at 0 ms, two at 50 and one at 100.
    let load = "{model: closed, outstanding: 2, think: 30 ms, commands: 5}"
    let measured = try Echo.run(Self.askAll + "clients: {lanes: 2, load: \(load)}").measured
    #expect(milliseconds(measured.latencies[0]) == [20, 20, 20, 20, 20])
    #expect(measured.activeUs == 120_000)
  }

  @Test("Retries back off up to the limit", arguments: [("8 s", 170), ("60 ms", 130)])
  func backoff(limit: String, latency: UInt64) throws {
    // The retry at 50 ms is lost. The next is at 50 + 100 ms, or at 50 + 60 ms.
    let record = try Echo.run(
      """
      parameters: {retry: 50 ms, retryLimit: \(limit)}
      clients: {load: {commands: 1}}
      partitions: [{until: 100 ms, sides: [replicas, clients]}]
      """)
    #expect(milliseconds(record.measured.latencies[0]) == [latency])
    #expect(record.messages.sent == 1 + 4 + 4 + 4)
  }

  @Test("Timeouts at one replica move later requests to the next replica")
  func failover() throws {
    // Both lanes time out at replica 0. Moving on twice would reach replica 2, which is down.
    let record = try Echo.run(
      """
      n: 5
      parameters: {retry: 50 ms}
      clients: {lanes: 2, load: {model: closed, outstanding: 2, commands: 4}}
      crashes: [{node: [replica 0, replica 2], at: 1 ms}]
      """, .crash)
    #expect(milliseconds(record.measured.latencies[0]) == [20, 20, 70, 70])
  }

  @Test("A result needs equal replies from f + 1 different replicas, and is accepted once")
  func matchingReplies() throws {
    var client = Client(
      ClientConfiguration.all(in: try Echo.scenario("n: 4"))[0], workload: EchoWorkload())
    _ = client.effects(of: .timerFired(.due))
    func reply(_ result: Int, from node: Int, id: UInt64 = 1) -> [Effect<Echo>] {
      client.effects(of: .received(.reply(id: id, result: result), from: NodeID(node)))
    }
    #expect(reply(9, from: 0) == [])
    #expect(reply(9, from: 0) == [], "the same replica")
    #expect(reply(9, from: 4) == [], "not a replica")
    #expect(reply(9, from: 1, id: 2) == [], "another request")
    #expect(reply(0, from: 1) == [], "another result")
    #expect(
      reply(0, from: 2) == [
        .cancelTimer(.retry(lane: 0)), .observe(.accepted(request: 1, result: 0), .latch),
      ])
    #expect(reply(0, from: 3) == [], "already accepted")
  }

  @Test("Each group has its own load, mix, payload and latency")
  func groups() throws {
    let fields = { (payload: Int) in
      """
      \(Self.askAll)
      clients:
        groups:
          readers: {count: 2, mix: {read: 1}, load: {model: closed, commands: 2}}
          writers: {mix: {write: 1}, payload: \(payload) B, load: {every: 5 ms, commands: 3}}
      expect: {writers.max: 50 ms}
      """
    }
    let record = try Echo.run(fields(0))
    #expect(record.measured.details.map(\.stage) == ["readers", "writers", "read", "write"])
    let latencies = record.measured.details.map(milliseconds)
    #expect(latencies == [[20, 20, 20, 20], [20, 35, 50], [20, 20, 20, 20], [20, 35, 50]])
    #expect(received("read", in: record) == 4 * 4 && received("write", in: record) == 3 * 4)
    #expect(try Echo.run(fields(100)).messages.bytes == record.messages.bytes + 3 * 4 * 100)
    #expect(try Echo.scenario(fields(0)).loadModelName == "mixed")
  }

  @Test("Request kinds are drawn in proportion to their weights")
  func mix() throws {
    // Binomial with mean 300 and standard deviation 15.
    let record = try Echo.run(
      "n: 1\nclients: {mix: {read: 3, write: 1}, load: {model: closed, commands: 1200}}")
    #expect((255...345).contains(received("write", in: record)))
    #expect(record.load.completed == 1_200)
  }

  @Test("The requests of a Byzantine client are not measured")
  func byzantineClient() throws {
    let record = try Echo.run(
      """
      n: 1
      clients: {count: 2, load: {model: closed, commands: 3}}
      byzantine: [{nodes: client 1, behaviours: [delayTo]}]
      """)
    #expect(milliseconds(record.measured.latencies[0]) == [20, 20, 20])
  }

  @Test("Equivocation replaces a message only by one with the same conflict key")
  func conflictKey() throws {
    // Only requests 1 and 2 have alternative replies, so no request is left without a reply.
    let record = try Echo.run(
      """
      n: 1
      unsafe: true
      clients: {load: {model: closed, commands: 5}}
      byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
      """)
    #expect(milliseconds(record.measured.latencies[0]) == [20, 20, 20, 20, 20])
  }

  @Test(
    "The model checker tries each request kind, and f + 1 forged replies deceive a client",
    arguments: [
      ("{mix: {read: 1}}", "replica 0", Verdict.holds),
      ("{mix: {read: 1}}", "replicas 0..1", .violated),
      ("{mix: {read: 999999, write: 1}}", "replica 0", .violated),
      ("{groups: {a: {mix: {read: 1}}, b: {mix: {write: 1}}}}", "[]", .violated),
    ])
  func check(clients: String, byzantine: String, verdict: Verdict) throws {
    let scenario = try Echo.scenario(
      """
      \(Self.askAll)
      unsafe: true
      clients: \(clients)
      formulas: {OnlyZero: "forall v: G (accepted(result: v) -> v = 0)"}
      check: {commands: 1, timers: 0, byzantine: {nodes: \(byzantine)}}
      """)
    let request = ModelCheckRequest(
      variant: "repaired", bounds: [], properties: ["OnlyZero"],
      walks: RandomWalks(seed: .standard, walks: 1, steps: 1))
    let outcome = try Echo.entry().explore(scenario, #require(scenario.check), request)
    #expect(outcome.record.properties.map(\.verdict) == [verdict])
  }
}
