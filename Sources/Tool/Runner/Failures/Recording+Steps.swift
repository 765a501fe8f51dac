import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

// Chooses the steps of a run that its page shows, and finds where a stall begins.
extension Recording {
  /// The number of each node's last inputs of each type that show what it keeps doing in a stall.
  private static let stepsOfHabit: Int = 6

  /// Chooses the events of a page, and says which they are unless they are all.
  static func keptEvents(
    of journal: RunJournal, _ violation: Violation?, _ stall: Stall?, atMost count: Int
  ) -> (events: [UInt64], omission: String) {
    let end = violation?.step ?? journal.history.count
    let limit = UInt64(count)
    if end <= limit { return (Array(1..<end + 1), "") }
    if let violation, stall == nil {
      let past = CausalPast.eventsToTrace(journal.history, violation, atMost: count)
      let part = past.older > 0 ? "the last \(commas: limit) steps of " : ""
      return (past.events, part + "the violation's causal past")
    }
    let last = min(max(min(stall?.endOfStory ?? end, end) + limit / 8, limit), end)
    let later = journal.steps.filter { $0.event > last && $0.event <= end }
    let habits = Dictionary(grouping: later) { [$0.step.nodeNumber, $0.step.typeNumber] }.values
      .flatMap { $0.suffix(stepsOfHabit) }.map(\.event)
    let timers: [UInt64] = journal.lastTimerEvents.filter { $0 <= end }
    return (
      Set(Array(last - limit + 1...last) + habits + timers).sorted(),
      "the steps \(commas: last - limit + 1) to \(commas: last), and the last ones of each node"
    )
  }
}

extension Cast {
  init(_ scenario: Scenario, _ schema: SystemSchema) {
    self.init()
    servers = scenario.serverNodes.map(scenario.name)
    for node in NodeSet(0..<scenario.nodeCount).subtracting(scenario.serverNodes) {
      clients[Int(node.index)] = scenario.name(of: node)
    }
    byzantine = scenario.faultPlan.byzantine.map(scenario.name)
    quorum = scenario.cluster.fewestVoters
    let weights = scenario.cluster.stake.enumerated().map { (scenario.name(of: NodeID($0)), $1) }
    if !weights.isEmpty {
      stake = (Dictionary(uniqueKeysWithValues: weights), scenario.cluster.quorum)
    }
    messageTypes = schema.messages
    hasPrograms = schema.implements.contains(.roles)
    for fault in scenario.faults {
      guard case .clock(let skew, let drift) = fault.effect else { continue }
      let offset = "\(durationText(Ticks(skew.magnitude))) \(skew < 0 ? "behind" : "ahead")"
      let errors = (skew == 0 ? [] : [offset]) + (drift == 0 ? [] : [drift < 0 ? "slow" : "fast"])
      let start = fault.from == .zero ? "" : " from " + durationText(fault.from)
      conditions += fault.nodes.map {
        (scenario.name(of: $0), "has a clock that is " + errors.joined(separator: " and ") + start)
      }
    }
  }
}

extension RunJournal {
  func nodesDown(after event: UInt64) -> NodeSet {
    steps.prefix { $0.event <= event }.reduce(NodeSet()) { down, entry in
      switch entry.step.action {
      case .crash(let node): down.union([node])
      case .restart(let node): down.subtracting([node])
      default: down
      }
    }
  }
}

extension Stall {
  /// - Parameter deadline: The time of the violation; nil if the wait lasts to the run's end.
  mutating func advance(in run: RunOutcome, until deadline: UInt64?) {
    let steps = run.journal?.steps ?? []
    func time(_ entry: RunJournal.Entry?) -> UInt64 { entry?.step.at?.microseconds ?? 0 }
    let start = time(steps.last { $0.event <= step })
    let delivery = steps.last { if case .deliver = $0.step.action { true } else { false } }
    // If the whole run has led towards the goal, its progress counts until it falls quiet.
    let end = run.record.ending == .quiet && start == 0 ? .max : deadline ?? time(steps.last)
    advance(
      toLastOf: run.lastNewFacts, or: delivery.map { ($0.event, time($0)) }, wait: (start, end))
  }

  /// Divides the run into the story that leads to the stall, and a tail that shows how it goes on.
  mutating func divide(
    _ run: RunOutcome, types labels: [String], stepsAfterProgress: UInt64
  ) {
    let steps = run.journal?.steps ?? []
    func time(_ entry: RunJournal.Entry?) -> UInt64 { entry?.step.at?.microseconds ?? 0 }
    let lastFault = steps.last { entry in
      switch entry.step.action {
      case .heal, .crash, .restart: true
      default: false
      }
    }
    isQuiet = run.record.ending == .quiet
    let last = max(step, lastFault?.event ?? 0)
    let isLong = run.journal?.history.count ?? 0 > last + 2 * stepsAfterProgress
    if isLong { endOfStory = last + stepsAfterProgress }
    let start = time(steps.last { $0.event <= (isLong ? endOfStory : last) })
    let end = time(steps.last)
    if isLong || !isQuiet && start < end { tailStart = end - (end - start) / 2 }
    var lastArrivals: [UInt8: UInt64] = [:]
    for entry in steps {
      if case .deliver(let label, _, _, _) = entry.step.action { lastArrivals[label] = time(entry) }
    }
    types = lastArrivals.keys.sorted().map { labels[Int($0)] }
    lateTypes = lastArrivals.filter { $1 >= tailStart }.keys.sorted().map { labels[Int($0)] }
  }
}
