import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes
import NocturnePBFT
import Testing

@testable import NocturneComputeMarket

@Suite("The compute market")
struct MarketTests {
  private func load(_ fields: String) -> ScenarioFile {
    ScenarioFile.load(
      SourceText(name: "market.yaml", text: "name: m\nsystem: compute-market\n" + fields),
      systems: [SystemEntry.computeMarket.schema])
  }

  private func scenario(_ fields: String) throws -> Scenario {
    let file = load(fields)
    return try #require(file.cases.first, "\(file.diagnostics)").scenario
  }

  @Test("Every property compiles")
  func properties() { #expect(Market.propertyFile.diagnostics.isEmpty) }

  @Test(
    "An impossible or idle parameter gets a diagnostic at its line",
    arguments: [
      ("", "heartbeat: 0 ms", "is 0"), ("", "service: 5 s", "a lease ends before"),
      ("", "proofDeadline: 6 s", "next challenge"), ("", "rotation: 3 s", "before it has started"),
      ("", "price: 500k", "above the ceiling"), ("", "floor: 120k", "below the floor"),
      ("", "highestCost: 1", "range of costs"), ("", "funds: 1", "escrow"),
      ("audit: 1 %", "penalty: 11M", "enough stake"),
      ("audit: 1 %", "workers: 2", "an audit needs 3"),
      ("workers: 3", "realms: 1", "0 of the workers for 'code'"),
      ("market: call", "gain: 10", "no effect"), ("relays: 0", "rotation: 9 s", "no effect"),
      ("", "window: 32", "belongs to PBFT"), ("", "penalty: 1k", "no effect"),
    ])
  func diagnostics(context: String, parameter: String, message: String) {
    let diagnostics = load("parameters:\n  \(context)\n  \(parameter)\n").diagnostics
    #expect(diagnostics.map(\.line) == [5])
    #expect(diagnostics.allSatisfy { $0.message.contains(message) && $0.hint != nil })
  }

  @Test("A command's digest, which orders a batch, leaves out the signature")
  func commandDigest() {
    var crypto = CryptoProvider(mode: .ideal, seed: 1)
    let digests = [(1, 1), (1, 2), (2, 1)].map { (number: UInt64, byte: UInt8) in
      SignedCommand(
        body: .init(author: NodeID(0), number: number, request: .heartbeat),
        signature: Signature(bytes: Array(repeating: byte, count: 64))
      ).digest(&crypto)
    }
    #expect(digests[0] == digests[1] && digests[0] != digests[2])
  }

  @Test("Only a replicated router may crash")
  func routerCrash() {
    let crash = "crashes: [{node: router 0, at: 1 s, restart: 2 s}]"
    #expect(load(crash).diagnostics.map(\.line) == [3])
    #expect(load(crash + "\nn: 4").diagnostics.isEmpty)
  }

  @Test("A task takes ten hops and its service time")
  func latency() throws {
    let scenario = try scenario(
      "links: {default: {delay: 10 ms}}\nclients: {load: {commands: 1, start: 1 s}}\nduration: 2 s")
    let record = try SystemEntry.computeMarket.run(scenario, RunRequest(seed: 1, crypto: .ideal))
    #expect(record.record.measured.latencies[0].histogram.map(\.lowest) == [150_000])
  }

  @Test("A worker that has forgotten a task does not run it again when a relay replays it")
  func replay() throws {
    let crypto = CryptoProvider(mode: .ideal, seed: 1)
    let members = try Market.makeCluster(scenario("parameters: {workers: 1, relays: 1}"), crypto)
      .members
    let router = NodeID(0)
    let relay = NodeID(1)
    let worker = NodeID(2)
    let client = NodeID(3)
    var context = Context<Market>(
      cryptographer: crypto, costs: CostModel(), choices: .scripted(answers: [], alternatives: []))
    context.beginStep(as: router, at: .zero, key: members[0].key, nextTicket: 0)
    let keys = members.compactMap(\.key).map(crypto.publicKey)
    let lease = Lease(
      task: 0, epoch: 1, purpose: .first, input: context.hash(UInt64(7), .input), worker: worker,
      workerKey: keys[2], clientKey: keys[3])
    let notice = context.signedNotice(.lease(lease), to: worker)
    context.beginStep(as: client, at: .zero, key: members[3].key, nextTicket: 0)
    let sealed = SealedInput(
      task: 0, epoch: 1, worker: worker, keyOwner: worker, keyTime: Ticks(5), sealer: client,
      input: 7)
    let messages = [notice, .input(sealed, context.sign(sealed, .input))]
    let runs = [Ticks(5), Ticks(9)].map { time in
      var fresh = members[2].node
      return messages.flatMap {
        fresh.effects(
          of: .received($0, from: relay), as: worker, at: time, with: crypto, key: members[2].key)
      }.contains { if case .setTimer(.worker(.computed), _) = $0 { true } else { false } }
    }
    #expect(runs == [true, false])
  }

  @Test("The index of candidates chooses the same worker as a scan of all workers")
  func routing() throws {
    let scenario = try scenario(
      """
      parameters: {workers: 60, realms: 2, lowestCost: 1, highestCost: 9, slo: 100 ms}
      clients: {count: 3}
      regions: {routers: [], relays: [], workers: [us-east-1, eu-west-2, us-west-2], clients: [us-east-1, eu-west-2, us-west-2]}
      """)
    let rules = MarketRules(scenario)
    let registry = Registry(scenario, rules, keys: [], secret: 0)
    var exchange = Exchange(rules, registry)
    var random = SplitMix64(state: 3)
    var found = 0
    for _ in 0..<500 {
      let changed = Int(random.next() % 60)
      let lane = Int(random.next() % 3)
      exchange.workers[changed] = WorkerRecord(
        freshUntil: random.next() % 3 == 0 ? nil : .never, attestedUntil: Ticks(random.next() % 3),
        lanes: random.next() % 3 == 0 ? [0] : [])
      exchange.updateCandidates(changed)
      let realm = Realm.allCases[Int(random.next() % 4)]
      let excluded = Int(random.next() % 10)
      exchange.tasks[lane].realm = realm
      func rank(_ index: Int) -> (Tokens, Ticks, Int) {
        let worker = registry.workers[index]
        return (
          worker.cost, registry.roundTrips[registry.clientRegions[lane]][worker.region], index
        )
      }
      let expected = exchange.workers.enumerated().filter { index, worker in
        worker.freshUntil != nil && worker.attestedUntil > .zero && worker.lanes.isEmpty
          && registry.workers[index].realms.contains(realm) && rank(index).1 <= rules.slo
          && index != excluded
      }.map(\.offset).min { rank($0) < rank($1) }
      #expect(exchange.chooseWorker(for: lane) { $0 != rules.roles.worker(excluded) } == expected)
      if expected != nil { found += 1 }
    }
    #expect(found > 400)
  }

  @Test("A newer command does not restart a backup's wait, and an older one does not end it")
  func pool() {
    let roles = Roles(
      routerCount: 4, relayCount: 0, workerCount: 1, clientCount: 0, lanesPerClient: 1)
    let beats = (0..<4).map {
      SignedCommand(
        body: .init(author: NodeID(4), number: $0, request: .heartbeat), signature: .zero)
    }
    let topic = Topic(beats[0].body, roles)
    var pool = CommandPool()
    var isNew = [pool.insert(beats[2], in: topic)]
    pool.updateAll { $0.isTimed = true }
    isNew += [pool.insert(beats[3], in: topic), pool.insert(beats[1], in: topic)]
    #expect(isNew == [true, true, false])
    var backlogs = [pool.backlog]
    for number: UInt64 in 1...3 {
      pool.didExecute(upTo: number, in: topic)
      backlogs.append(pool.backlog)
    }
    #expect(backlogs == [.timed, .timed, .untimed, .empty])
  }
}
