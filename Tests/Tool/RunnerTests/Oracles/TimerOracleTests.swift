import NocturneClusterModel
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneSimulation
import NocturneTestScale
import Testing

/// Two nodes that set random timers, and log their first inputs.
private enum Alarms: System {
  @Canonical @Labelled enum Timer: Labelled { case alarm(number: UInt8) }

  typealias Message = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord

  @Canonical
  struct Sleeper: Node {
    let seed: UInt64
    /// Each delay is a multiple of this, up to two ticks.
    let unit: UInt64
    var works = false
    var log: [UInt8] = []

    mutating func step(_ input: Input<Alarms>, _ context: inout Context<Alarms>) {
      guard log.count < 3 else { return }
      if case .received = input { log.append(9) }
      var dice = Dice(seed, Int(context.me.index), log.count)
      if case .timerFired(.alarm(let number)) = input {
        log.append(number)
        dice = Dice(seed, Int(context.me.index), log.count, 1)
        if dice.chance(50) { context.send(.init(), to: NodeID(1 - Int(context.me.index))) }
      }
      if works, dice.chance(50) { context.work(Ticks(tick)) }
      for number: UInt8 in 0..<2 where log.isEmpty || log.count < 3 && dice.chance(40) {
        let delay = unit * UInt64(1 + dice.below(Int(2 * tick / unit)))
        context.setTimer(.alarm(number: number), after: Ticks(delay))
      }
    }
  }

  static let tick: UInt64 = 1_000_000
}

@Suite("The order of timers in the checker, against the simulator")
struct TimerOracleTests {
  private let cryptographer = CryptoProvider(mode: .ideal, seed: 0)

  private func cluster(_ node: Alarms.Sleeper) -> Cluster<Alarms.Sleeper> {
    Cluster((0..<2).map { .init(group: "node", index: $0, node: node) })
  }

  private func simulate(_ node: Alarms.Sleeper, seed: UInt64, delay: UInt64) throws -> [String] {
    var plan = SimulationPlan(seed: seed)
    var dice = Dice(seed)
    plan.duration = Ticks(100 * Alarms.tick)
    plan.profiles = [LinkProfile(delay: try .uniform(low: 0, high: delay))]
    if delay > 1, dice.chance(50) {
      let start = Ticks(UInt64(dice.below(Int(delay))))
      plan.faults.pauses = [Pause(NodeID(0), at: start, until: start + Ticks(2 * delay))]
    }
    let simulator = Simulator(
      cluster(node), cryptographer: cryptographer, plan: plan, properties: [])
    _ = try simulator.runToCompletion()
    return (0..<2).map { "\(simulator.state(of: NodeID($0), as: Alarms.Sleeper.self).log)" }
  }

  /// Returns the logs of the states without a successor. Follows only logs that lead to `wanted`.
  private func finalLogs(_ system: ClusterSystem, towards wanted: [String]? = nil) -> Set<[String]>
  {
    var system = system
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    var open = [buffer.successorState(0)]
    var known = Set<[UInt32]>()
    var found = Set<[String]>()
    while let row = open.popLast() {
      let logs = system.describeVariables(of: row.span).map(\.value).filter { $0.hasPrefix("[") }
      if logs == wanted { return [logs] }
      guard zip(wanted ?? [], logs).allSatisfy({ $0.hasPrefix($1.dropLast()) }) else { continue }
      var next = SuccessorBuffer(width: system.width)
      system.appendSuccessors(of: row.span, to: &next)
      if next.count == 0 { found.insert(logs) }
      open += (0..<next.count).reversed().map { next.successorState($0) }.filter {
        known.insert($0).inserted
      }
    }
    return found
  }

  @Test("A clock grid hides no order of a run", arguments: [1, Alarms.tick], [false, true])
  func grid(unit: UInt64, works: Bool) throws {
    var bounds = ClusterBounds(network: .bag)
    bounds.clock = SteppedClock(step: Ticks(Alarms.tick), until: Ticks(14 * Alarms.tick))
    for seed in UInt64(1)...TestScale.count(60, quick: 10) {
      let node = Alarms.Sleeper(seed: seed, unit: unit, works: works)
      let system = ClusterSystem(
        ClusterSetting(cluster(node), cryptographer, bounds) { "\($0.log)" })
      for logs in Set(
        try (0..<4).map { try simulate(node, seed: 4 * seed + $0, delay: Alarms.tick) })
      {
        #expect(finalLogs(system, towards: logs) == [logs], "seed \(seed)")
      }
    }
  }

  @Test("After GST, the run is that of the simulator with fast links")
  func afterGST() throws {
    for seed in UInt64(1)...TestScale.count(200, quick: 40) {
      let node = Alarms.Sleeper(seed: seed, unit: 1)
      var setting = ClusterSetting(cluster(node), cryptographer, .init(network: .bag, timers: 0)) {
        "\($0.log)"
      }
      setting.isFair = true
      setting.stabilises = true
      #expect(
        try finalLogs(ClusterSystem(setting)) == [simulate(node, seed: 1, delay: 1)], "seed \(seed)"
      )
    }
  }
}
