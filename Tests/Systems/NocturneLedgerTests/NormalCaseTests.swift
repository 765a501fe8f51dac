import NocturneClients
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
@testable import NocturneLedger
@testable import NocturnePBFT
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("The normal case")
struct NormalCaseTests {
  static func configuration(replicas: Int, commands: UInt64, outstanding: UInt16 = 1)
    -> LedgerConfiguration
  {
    var configuration = LedgerConfiguration()
    configuration.replicas = replicas
    configuration.faults = (replicas - 1) / 3
    configuration.workload.arrivals = .closed(
      outstanding: outstanding, think: .zero, commands: commands)
    return configuration
  }

  @Test("Every command becomes final, and then no timer runs", arguments: [1, 4, 5, 7])
  func completes(replicas: Int) throws {
    let commands = TestScale.count(100, quick: 12)
    let run = try ClusterRun(
      Self.configuration(replicas: replicas, commands: UInt64(commands), outstanding: 8),
      delay: 1...1)
    try run.complete(commands)
    #expect(run.count("shown") == commands)
    #expect(run.count("bound") == commands * replicas)
    #expect(run.count("final") == commands * replicas)
    #expect(run.count("rejected") == 0)
    #expect(run.deliveries("FETCH") + run.deliveries("SLOTS") == 0)
    #expect(run.record.ending == .quiet)
  }

  /// 25 ms to the primary, three exchanges, 100 ms to the ledger, 64 µs to sign, 10 ms fan-out, 25
  /// ms back; the anchors take one exchange more.
  @Test(
    "Visible is 160.064 ms plus three exchanges, final one more",
    arguments: TestScale.sample([1, 4, 7], quick: 2), [0, 1_000, 13_300, 25_000] as [UInt64])
  func latency(replicas: Int, exchange: UInt64) throws {
    let commands = TestScale.count(20, quick: 2)
    var configuration = Self.configuration(replicas: replicas, commands: UInt64(commands))
    configuration.timing.fanOut = .milliseconds(10)
    let run = try ClusterRun(configuration, delay: 25...25, wal: 0, ledger: 100)
    run.plan.costs = try CostModel([("sign.a", CPUTime(Ticks(64)))])
    run.plan.profiles.append(LinkProfile(delay: .constantDelay(Ticks(exchange))))
    run.plan.profile = { max($0.index, $1.index) < replicas ? 1 : 0 }
    try run.complete(commands)
    let hop = replicas == 1 ? 0 : exchange
    let visible: [UInt64] = run.times("offered").map { $0 + 160_064 + 3 * hop }
    #expect(run.times("shown") == visible)
    #expect(run.times("shownFinal") == visible.map { $0 + hop })
  }

  @Test("Batches fill up when the window is closed, and nothing is lost")
  func batching() throws {
    let commands = TestScale.count(150, quick: 24)
    var configuration = Self.configuration(replicas: 4, commands: UInt64(commands), outstanding: 16)
    configuration.clients = 8
    configuration.parameters.window = 4
    configuration.parameters.checkpointInterval = 2
    configuration.parameters.batchLimit = 8
    let run = try ClusterRun(configuration, delay: 1...1, wal: 0, ledger: 100)
    try run.complete(8 * commands)
    #expect(run.count("ordered") / 4 < 8 * commands / 6, "most batches are full")
  }

  @Test(
    "Losses, duplicates and disorder delay commands and break nothing",
    arguments: 0..<TestScale.count(UInt64(4), quick: 1))
  func lossy(seed: UInt64) throws {
    var configuration = ViewChangeTests.configuration(
      replicas: [1, 4, 5, 7][Int(seed % 4)], commands: 60, outstanding: 6, think: .zero)
    configuration.clients = 2
    let run = try ClusterRun(configuration, seed: seed, delay: 0...20, ledger: 50)
    try run.lose(oneIn: 10, until: 20_000)
    try run.complete(120)
  }

  @Test("Three replicas go on without the fourth, two wait, and all catch up", arguments: [3, 2])
  func partition(connected: Int) throws {
    let commands = TestScale.count(150, quick: 30)
    let run = try ClusterRun(
      Self.configuration(replicas: 4, commands: UInt64(commands)), ledger: 100)
    run.isolate(connected..<4, from: 2_000, until: 62_000)
    try run.complete(commands)
    let before = run.count("shownFinal", before: 3_000)
    #expect(before < TestScale.count(50, quick: 25))
    #expect(run.count("shownFinal", before: 62_000) == (connected == 3 ? commands : before))
  }

  @Test("Crashes, of all replicas too, lose nothing", arguments: 0..<UInt64(2))
  func crashes(seed: UInt64) throws {
    let commands = TestScale.count(150, quick: 40)
    let configuration = ViewChangeTests.configuration(
      replicas: [1, 4, 4, 7][Int(seed % 4)], commands: UInt64(commands), outstanding: 3,
      think: .zero)
    let run = try ClusterRun(configuration, seed: seed, delay: 1...4, ledger: 30)
    var stream = RandomStream(seed: seed, name: "crashes", index: 0)
    for round in 0..<TestScale.count(UInt64(6), quick: 2) {
      for node in 0..<run.replicas where stream.randomBelow(2) == 0 {
        let time = round * 1_000 + 100 + stream.randomBelow(300)
        run.crash(node, at: time, restart: time + 1 + stream.randomBelow(400))
      }
    }
    try run.complete(commands)
  }

  @Test("A replica that restarts emits again all that its ledger holds")
  func foundDurable() throws {
    let run = try ClusterRun(Self.configuration(replicas: 4, commands: 20))
    run.crash(2, at: 10_000, restart: 10_001)
    try run.complete(20)
    let facts = run.facts.filter { $0.at.node == 2 }.map(\.fact).filter {
      switch $0 {
      case .executed, .durable, .bound: true
      default: false
      }
    }
    #expect(facts.count == 120, "20 slots of a command each, twice")
    #expect(facts.prefix(60) == facts.suffix(60))
  }

  @Test("A replica recovers the last anchor that it missed, and the cluster goes quiet")
  func lastAnchor() throws {
    let run = try ClusterRun(Self.configuration(replicas: 4, commands: 20), delay: 1...1, ledger: 0)
    run.admits = { input, _, context in
      guard case .received(.consensus(.anchor), NodeID(1)) = input else { return true }
      return context.me != NodeID(3) || context.now >= .milliseconds(400)
    }
    try run.complete(20)
    #expect(run.record.ending == .quiet)
    #expect(run.deliveries("SLOTS") > 0, "somebody had to help")
  }

  @Test("Old commands take no slots when they are repeated")
  func replayed() throws {
    let run = try ClusterRun(Self.configuration(replicas: 4, commands: 3))
    run.plan.loads = [
      LoadPlan(
        node: NodeID(4), timer: LedgerTimer.due, arrivals: .steady(1, per: .seconds(1)),
        first: .seconds(5),
        count: 1)
    ]
    run.admits = { [unowned run] input, _, context in
      guard case .timerFired(.due) = input else { return true }
      for case .client(.request(let old)) in run.delivered {
        context.send(.client(.request(old)), to: NodeID(0))
      }
      return false
    }
    try run.complete(3)
    #expect(run.deliveries("REQUEST") == 6 && run.deliveries("PREPREPARE") == 9)
  }

  @Test(
    "Clients whose pauses overlap send as many requests as they should",
    arguments: [0, 9] as [UInt64])
  func thinking(jitter: UInt64) throws {
    var configuration = ViewChangeTests.configuration(
      replicas: 1, commands: 50, outstanding: 5, think: .milliseconds(7))
    configuration.workload.lanes = 3
    let run = try ClusterRun(configuration, delay: 0...jitter, wal: 0, ledger: 0)
    try run.complete(50)
    #expect(run.count("offered") == 50)
  }

  @Test("A subscriber takes every event in order, and every node decodes from its bytes")
  func delivery() throws {
    let commands: UInt64 = TestScale.count(50, quick: 12)
    var configuration = Self.configuration(replicas: 4, commands: commands, outstanding: 5)
    configuration.clients = 2
    configuration.subscriptions = [LedgerSubscription(session: Name(known: "main"), client: 1)]
    let run = try ClusterRun(configuration, delay: 0...20)
    run.admits = { _, node, context in
      if context.choose(100) == 0 {
        #expect((try? LedgerNode(canonicalBytes: node.canonicalBytes)) == node)
      }
      return true
    }
    try run.complete(2 * Int(commands))
    let taken = run.facts.compactMap {
      if case .delivered(1, _, let sequence, _, _) = $0.fact { sequence } else { nil }
    }
    #expect(taken == Array(1...2 * commands))
  }

  @Test("Open loop: requests wait for a lane and are counted when due")
  func openLoop() throws {
    var configuration = Self.configuration(replicas: 4, commands: 0)
    configuration.workload.arrivals = .open
    configuration.workload.lanes = 2
    let run = try ClusterRun(configuration)
    run.plan.loads = [
      LoadPlan(
        node: NodeID(4), timer: LedgerTimer.due, arrivals: .bursts(of: 5, 1, per: .seconds(1)),
        count: 5)
    ]
    try run.complete(5)
    #expect(run.count("offered", before: 1) == 5 && run.count("admitted", before: 1) == 2)
  }
}
