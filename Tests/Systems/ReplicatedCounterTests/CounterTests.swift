import NocturneDiagnostics
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneClients
@testable import NocturnePBFT
@testable import NocturneReplicatedCounter

@Suite("The replicated counter")
struct CounterTests {
  private typealias Service = ReplicatedService<Counter>

  private static let faultyNetwork = """
    clients: {count: 2, lanes: 4, mix: {increment: 1}, load: {rate: 10/s, commands: 10}}
    links: {default: {delay: {uniform: [1 ms, 20 ms]}, loss: 5 %, duplicate: 10 %}}
    parameters: {window: 4, checkpoint: 2, retention: 1}
    formulas:
      Reaches20: "F accepted(result: 20)"
      Never21: "G !executed(result: 21)"

    """

  private func load(_ fields: String) -> ScenarioFile {
    ScenarioFile.load(
      SourceText(name: "counter.yaml", text: "name: c\nsystem: replicated-counter\n" + fields),
      systems: [SystemEntry.replicatedCounter.schema])
  }

  private func run(_ fields: String) throws -> RunRecord {
    let file = load(fields)
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    return try SystemEntry.replicatedCounter.run(scenario, RunRequest(seed: 1, crypto: .ideal))
      .record
  }

  private func names(in record: RunRecord, where matches: (Verdict) -> Bool) -> [String] {
    record.properties.filter { matches($0.result.verdict) }.map(\.name)
  }

  @Test("A request takes five hops, three log writes and one ledger write")
  func latency() throws {
    let record = try run("links: {default: {delay: 10 ms}}\nclients: {load: {commands: 1}}")
    #expect(record.measured.latencies[0].histogram.map(\.lowest) == [156_000])
    #expect(record.measured.phases.reduce(0) { $0 + $1.value } == 156_000)
    #expect(record.measured.phases.suffix(2).map(\.value) == [100_000, 10_000])
  }

  @Test(
    "Twenty increments count to exactly 20, despite a Byzantine primary",
    arguments: TestScale.sample(
      [
        "silent", "replay", "badSignature", "{kind: censor, of: client 0}", "wrongDigest",
        "equivocatePrePrepare, doubleCommit, forgeReply", "{kind: twins, side: replica 3}",
      ], quick: 4))
  func byzantinePrimary(behaviours: String) throws {
    let record = try run(
      Self.faultyNetwork + "byzantine: [{nodes: 0, behaviours: [\(behaviours)]}]")
    #expect(names(in: record) { $0 != .holds } == [])
  }

  @Test(
    "Replicas recover by their logs and by state transfer",
    arguments: [
      "{node: replicas, at: 500 ms, restart: 1 s}",
      "{node: 3, at: 1 ms, restart: 900 ms}, {node: 1, at: 900 ms}",
    ])
  func recovery(crashes: String) throws {
    let record = try run(Self.faultyNetwork + "crashes: [\(crashes)]")
    #expect(names(in: record) { $0 != .holds } == [])
  }

  @Test(
    "Each mutant violates its property",
    arguments: zip(ServiceProperties.mutants, ["equivocatePrePrepare, doubleCommit", "silent"]))
  func mutants(mutant: (bug: PBFTMutant, property: String), behaviours: String) throws {
    let record = try run(
      Self.faultyNetwork + "settle: 1\n"
        + "mutant: \(mutant.bug.name)\nbyzantine: [{nodes: 0, behaviours: [\(behaviours)]}]")
    let violated = names(in: record) { $0 == .violated || $0 == .presumablyViolated }
    #expect(violated.contains(mutant.property))
  }

  @Test("Forged requests and replies are rejected, and a duplicate is executed once")
  func authentication() throws {
    let cryptographer = CryptoProvider(mode: .ideal, seed: 1)
    let secret = cryptographer.makeKey(role: "client", index: 0)
    let key = cryptographer.publicKey(of: secret)
    var context = Context<Service>(
      cryptographer: cryptographer, costs: CostModel(), choices: .randomPerNode(seed: 1, nodes: 1))
    context.beginStep(as: NodeID(0), at: .zero, key: secret, nextTicket: 0)
    var application = ServiceApplication(
      keys: ClusterKeys(replicas: [], clients: [key]), batchLimit: 1,
      state: ServiceState(machine: Counter()))
    func batch(id: UInt64, isSigned: Bool = true) -> Batch<Service> {
      let body = Service.Command.Body(
        id: id, lane: LaneKey(client: key, lane: 0), sequence: 1, operation: .increment)
      let signature = isSigned ? context.sign(body, .command) : .zero
      return Batch(slot: 1, time: 0, epoch: 0, commands: [.init(body: body, signature: signature)])
    }
    let batches = [batch(id: 1), batch(id: 1, isSigned: false), batch(id: 1 << 40)]
    let verdicts = batches.map { application.validate($0, isFresh: true, &context) }
    #expect(verdicts == [.accept, .reject, .reject])

    let status = ReplicaStatus(isPrimary: true, relayTarget: nil)
    for _ in 1...2 { _ = application.execute(batches[0], hashes: [.zero], status, &context) }
    #expect(application.state.machine.value == 1)

    let workload = ServiceWorkload<Counter>(key: key, replicaKeys: [key])
    let reply = ClientReply(request: 1, replica: NodeID(0), result: UInt64(1))
    let messages: [Service.Message] = [.signed(reply, &context), .reply(reply, .zero)]
    let replies = messages.map { workload.readReply($0, from: NodeID(0), &context) }
    #expect(replies == [reply, nil])
  }

  @Test("A Byzantine primary can fill one slot per request")
  func slots() throws {
    let file = load(
      """
      n: 2
      mutant: quorumOffByOne  # A proposal alone decides, which keeps the search small.
      parameters: {window: 4, checkpoint: 2}
      unsafe: true
      formulas: {One: "G (count k: decided(slot: k) <= 1)"}
      properties: [One]
      clients: {count: 2, mix: {increment: 1}, load: {model: closed, commands: 1}}
      check: {views: 1, byzantine: {nodes: 0, closure: {types: [PREPREPARE]}}}
      """)
    let scenario = try #require(file.cases.first).scenario
    var request = ModelCheckRequest(
      variant: "repaired", bounds: [], properties: ["One"],
      walks: RandomWalks(seed: .standard, walks: 1, steps: 1))
    request.options.stopsAtViolation = true
    if !TestScale.isFull {
      request.search = .random
      request.walks = RandomWalks(seed: .standard, walks: 200, steps: 30)
    }
    let outcome = try SystemEntry.replicatedCounter.explore(
      scenario, #require(scenario.check), request)
    #expect(outcome.record.properties.map(\.verdict) == [.violated])
  }

  @Test("Traces show the operation and the result")
  func traceText() {
    let provider = CryptoProvider(mode: .ideal, seed: 1)
    let key = provider.publicKey(of: provider.makeKey(role: "client", index: 0))
    let body = Service.Command.Body(
      id: 1, lane: LaneKey(client: key, lane: 0), sequence: 1, operation: .read)
    let messages: [Service.Message] = [
      .request(.init(body: body, signature: .zero)),
      .reply(ClientReply(request: 1, replica: NodeID(0), result: 7), .zero),
    ]
    var namer = MessageFieldFormatter()
    #expect(messages.map { namer.describe($0).text } == [" read", " result 7"])
  }

  @Test("A liveness phase needs no deadline")
  func livenessPhase() throws {
    let record = try run(Self.faultyNetwork + "liveness: {after: 500 ms}")
    #expect(names(in: record) { $0 != .holds } == [])
  }
}
