import NocturneClusterModel
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneSimulation
import NocturneTestScale
import Testing

/// Two nodes that log their inputs, and send in every kind of step.
private enum Chat: System {
  @Canonical @Labelled
  enum Message: Labelled {
    case connected
    case disconnected
    case say(number: UInt8)
  }

  typealias Fact = NoTimerOrRecord

  static func message(for event: ConnectionEvent) -> Message? {
    event == .connected ? .connected : .disconnected
  }

  @Canonical
  struct Talker: Node, Hashable {
    var log: [UInt8] = []

    /// Returns the numbers to send.
    mutating func hear(_ message: Message) -> [UInt8] {
      switch message {
      case .connected:
        log.append(100)
        let first = UInt8(log.count { $0 == 100 } * 10)
        return [first, first + 1]
      case .disconnected:
        log.append(200)
        return [98]
      case .say(let number):
        log.append(number)
        return number == 10 ? [50] : []
      }
    }

    mutating func step(_ input: Input<Chat>, _ context: inout Context<Chat>) {
      let peer = NodeID(1 - Int(context.me.index))
      guard case .received(let message, _) = input else {
        return context.send(.say(number: 99), to: peer)
      }
      for number in hear(message) { context.send(.say(number: number), to: peer) }
      context.send(.connected, to: peer)
    }
  }

  static var cluster: Cluster<Talker> {
    Cluster((0..<2).map { .init(group: "node", index: $0, node: Talker()) })
  }
}

/// The rules of connections, with one value for each connection that has ever existed.
private struct SocketModel: Hashable {
  enum End { case unseen, open, closed }

  struct Connection: Hashable {
    var ends = [End.unseen, .unseen]
    var queues: [[UInt8]] = [[], []]
    var isReset = false
  }

  var nodes: [Chat.Talker?] = [.init(), .init()]
  var connections = [Connection()]
  var resets: Int
  var crashes: Int

  private mutating func reset() {
    let last = connections.count - 1
    connections[last].isReset = true
    connections[last].ends = connections[last].ends.map { $0 == .unseen ? .closed : $0 }
  }

  private mutating func step(_ node: Int, _ message: Chat.Message, on index: Int) {
    let sent = nodes[node]?.hear(message) ?? []
    if !connections[index].isReset { connections[index].queues[1 - node] += sent }
  }

  private var successors: [Self] {
    var all: [Self] = []
    func add(if isEnabled: Bool, _ change: (inout Self) -> Void) {
      var next = self
      if isEnabled { change(&next) }
      all.append(next)
    }
    add(if: resets > 0 && !nodes.contains(nil)) {
      $0.resets -= 1
      $0.reset()
      $0.connections.append(Connection())
    }
    for node in 0..<2 {
      add(if: crashes > 0 && nodes[node] != nil) {
        $0.crashes -= 1
        $0.nodes[node] = nil
        $0.reset()
        for index in connections.indices { $0.connections[index].ends[node] = .closed }
      }
      add(if: nodes[node] == nil) {
        $0.nodes[node] = .init()
        if nodes[1 - node] != nil { $0.connections.append(Connection()) }
      }
      guard let index = connections.firstIndex(where: { $0.ends[node] != .closed }) else {
        continue
      }
      let connection = connections[index]
      let isOpen = connections[index].ends[node] == .open
      add(if: !isOpen || connection.isReset) {
        $0.connections[index].ends[node] = isOpen ? .closed : .open
        $0.step(node, isOpen ? .disconnected : .connected, on: index)
      }
      add(if: isOpen && !connection.queues[node].isEmpty) {
        let number = $0.connections[index].queues[node].removeFirst()
        $0.step(node, .say(number: number), on: index)
      }
    }
    return all
  }

  /// The logs of both nodes, in each state in which both are up.
  var reachableLogs: Set<[String]> {
    var waiting = [self]
    var known = Set([self])
    while let state = waiting.popLast() {
      waiting += state.successors.filter { known.insert($0).inserted }
    }
    return Set(
      known.map { $0.nodes.compactMap { $0.map { "\($0.log)" } } }.filter { $0.count == 2 })
  }
}

@Suite("Connections in both engines, against a plain model of sockets")
struct ConnectionOracleTests {
  @Test(
    "The checker reaches exactly the logs of the model",
    arguments: TestScale.input([[0, 0], [2, 0], [0, 2], [1, 1]], quick: [[1, 0], [0, 1]]))
  func checker(budgets: [Int]) {
    let expected = SocketModel(resets: budgets[0], crashes: budgets[1]).reachableLogs
    for network in [NetworkSemantics.bag, .fifo] {
      #expect(checkedLogs(network, budgets) == expected, "\(network)")
    }
  }

  private func checkedLogs(_ network: NetworkSemantics, _ budgets: [Int]) -> Set<[String]> {
    var bounds = ClusterBounds(network: network)
    bounds.drops = budgets[0]
    bounds.crashes = budgets[1]
    bounds.restarts = budgets[1]
    bounds.duplicates = 1
    var setting = ClusterSetting(Chat.cluster, CryptoProvider(mode: .ideal, seed: 0), bounds) {
      "\($0.log)"
    }
    setting.connectedNodes = NodeSet(0..<2)
    var system = ClusterSystem(setting)
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    var waiting = [buffer.successorState(0)]
    var known = Set<[UInt32]>()
    var logs = Set<[String]>()
    while let row = waiting.popLast() {
      let nodes = system.describeVariables(of: row.span).filter { $0.name.hasPrefix("node") }
      if nodes.allSatisfy({ $0.value.hasPrefix("[") }) { logs.insert(nodes.map(\.value)) }
      var buffer = SuccessorBuffer(width: system.width)
      system.appendSuccessors(of: row.span, to: &buffer)
      for index in 0..<buffer.count where known.insert(buffer.successorState(index)).inserted {
        waiting.append(buffer.successorState(index))
      }
    }
    return logs
  }

  private func simulate(_ plan: SimulationPlan) throws -> (logs: [String], Simulator) {
    var plan = plan
    plan.connectedNodes = NodeSet(0..<2)
    plan.captured = 1..<1_000
    plan.isJournalled = true
    plan.duration = Ticks(10_000)
    let simulator = Simulator(
      Chat.cluster, cryptographer: CryptoProvider(mode: .ideal, seed: 0), plan: plan, properties: []
    )
    _ = try simulator.runToCompletion()
    return (
      (0..<2).map { "\(simulator.state(of: NodeID($0), as: Chat.Talker.self).log)" }, simulator
    )
  }

  /// Draws one fault of each kind, each in half of the plans.
  private func drawPlan(seed: UInt64) throws -> SimulationPlan {
    var plan = SimulationPlan(seed: seed)
    var random = RandomStream(seed: seed, name: "t", index: 0)
    func draw(_ limit: UInt64) -> Ticks { Ticks(1 + random.randomBelow(limit)) }
    func coin() -> Bool { random.randomBelow(2) == 0 }
    var link = LinkProfile(delay: try .uniform(low: 1, high: 100))
    link.loss = coin() ? Probability(percent: 10) : .never
    link.duplicate = .always
    link.corrupt = .always
    link.bytesPerSecond = coin() ? 50_000 : 0
    plan.profiles = [link]
    let starts = [draw(300), draw(300), draw(300)]
    if coin() {
      let shape: Partition.Shape = coin() ? .symmetric : .oneWay
      plan.faults.partitions = [
        Partition(
          shape, sides: [[NodeID(0)], [NodeID(1)]], from: starts[0], until: starts[0] + draw(200))
      ]
    }
    if coin() {
      plan.faults.crashes = [
        Crash(NodeID(coin() ? 0 : 1), at: starts[1], restart: starts[1] + draw(99))
      ]
    }
    if coin() {
      plan.faults.pauses = [Pause(NodeID(0), at: starts[2], until: starts[2] + draw(300))]
    }
    return plan
  }

  @Test("A simulated run is a run of the model, ends connected, and replays as a schedule")
  func simulator() throws {
    let faults = TestScale.count(2, quick: 1)
    let allowed = SocketModel(resets: faults, crashes: 0).reachableLogs
      .union(SocketModel(resets: faults - 1, crashes: 1).reachableLogs)
    var seen = Set<[String]>()
    for seed in UInt64(1)...TestScale.count(2_000, quick: 100) {
      let (logs, run) = try simulate(drawPlan(seed: seed))
      let steps = run.journal?.steps.map(\.step) ?? []
      // The model is too large for more faults.
      let resets = steps.count { $0.action == .reset(NodeID(0), NodeID(1)) }
      guard
        resets + steps.count(where: { $0.action == .crash($0.action.node ?? NodeID(0)) }) <= faults
      else { continue }
      seen.insert(logs)
      #expect(allowed.contains(logs), "seed \(seed)")
      for node in 0..<2 {
        let log = run.state(of: NodeID(node), as: Chat.Talker.self).log
        #expect(log.reversed().prefix { $0 != 100 }.count { $0 < 50 } == 2, "seed \(seed)")
      }
      var replay = SimulationPlan(seed: 1)
      replay.schedule = Schedule(steps)
      #expect(try simulate(replay).logs == logs, "seed \(seed)")
    }
    #expect(seen.count > TestScale.count(50, quick: 10))
  }

  @Test("A schedule cannot skip, repeat or change a message of a connection")
  func schedules() {
    func deliver(_ message: Chat.Message, to node: Int, nth: Int = 1) -> Schedule.Step {
      .init(.deliver(label: message.label, from: NodeID(1 - node), to: NodeID(node), nth: nth))
    }
    let opening = [0, 1].map { deliver(.connected, to: $0) }
    let say = Chat.Message.say(number: 0)
    let first = deliver(say, to: 1).action
    for steps in [
      [opening[0], deliver(say, to: 1)], opening + [deliver(say, to: 1, nth: 2)],
      opening + [.init(first, keepsCopy: true)], opening + [.init(first, flippedBit: 9)],
      [.init(.crash(NodeID(0))), .init(.reset(NodeID(0), NodeID(1)))],
    ] {
      var plan = SimulationPlan(seed: 1)
      plan.schedule = Schedule(steps)
      #expect(throws: ScheduleError.self) { try simulate(plan).logs }
    }
  }
}
