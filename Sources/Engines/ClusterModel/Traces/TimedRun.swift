import NocturneDeterminism
import NocturneMachine
import NocturneModelChecking

extension ClusterSystem {
  /// Whether a counterexample of a frozen clock goes another way if each timer takes its time.
  package mutating func needsFrozenClock(for path: StatePath) -> Bool {
    let moves = moves(of: path)
    return moves.drop { $0.move.kind != .timer }.contains(where: \.move.readsClock)
      && !shared { $0.typed.nodes.repeatsWithTime(moves, isLoop: path.stem != nil) }
  }
}

extension NodeSteps {
  func repeatsWithTime(_ moves: [TracedMove], isLoop: Bool) -> Bool {
    var run = TimedRun(nodes: self)
    var states = [UInt32(0), 0]
    for traced in moves where traced.move.kind.isStep {
      let move = traced.move
      let nodeIndex = Int(traced.move.node)
      var batches = [UInt32](repeating: stepMonitor == nil ? move.factBatch : 0, count: 2)
      if move.kind.runsNode, !rules.isAdversary(move.node) {
        guard let both = run.repeatStep(traced) else { return false }
        batches = both.map { effects in
          var facts: [EmittedFact<N.S.Fact>] = []
          for case .observe(let fact, let change) in effects where !rules.isByzantine(nodeIndex) {
            facts.append(.init(fact: fact, change: change))
          }
          return monitors.intern(
            facts, at: nodeIndex, change: rules.change(by: Event(of: move), at: nodeIndex))
        }
      }
      states = zip(batches, states).map { monitors.stateAfterFactBatch($0, in: $1) }
      if isLoop, states[0] != states[1] { return false }
    }
    let violations = states.map { monitors.summaries[Int($0)].violations }
    return violations[0] & ~violations[1] == 0
  }
}

/// Repeats the steps of a search with a frozen clock, and lets time pass until each timer is due.
///
/// Messages, timers and records may contain times. So each stands for the one that the frozen step
/// has made in the same place.
private struct TimedRun<N: Node> {
  let nodes: NodeSteps<N>
  var now = Ticks.zero
  var states = OrderedMap<UInt16, N>()
  var inputs: [(frozen: UInt32, node: UInt16, timed: Input<N.S>, due: Ticks)] = []
  var records: [(frozen: N.S.Record, node: UInt16, timed: N.S.Record)] = []

  /// Returns the frozen and the timed effects of a step; nil if they are not of the same kinds.
  mutating func repeatStep(_ traced: TracedMove) -> [[Effect<N.S>]]? {
    let move = traced.move
    let snapshot = nodes.locals[traced.before].snapshot
    let id = nodes.rules.routes.nodeID(Int(move.node))
    let frozen = nodes.repeatStep(of: move, from: traced.before, tick: 0)
    let input = takeInput(of: move, at: snapshot)
    let outcomes = nodes.runner.outcomes(
      of: input, on: states[move.node] ?? nodes.runner.initialState(of: id), as: id, at: now,
      nextTicket: nodes.values.snapshots[snapshot].nextTicket, mustStop: nodes.meter.mustStop)
    guard let timed = outcomes.first(where: { $0.choices == frozen.choices }) else { return nil }
    states[move.node] = timed.node
    let effects = nodes.recoveredFacts(Event(of: move), input, of: id) + timed.effects
    guard effects.count == frozen.effects.count,
      zip(frozen.effects, effects).allSatisfy({ pair($0, with: $1, at: move.node) })
    else { return nil }
    return [frozen.effects, effects]
  }

  private mutating func takeInput(of move: Move, at snapshot: UInt32) -> Input<N.S> {
    let input = nodes.values.nodeInput(of: Event(of: move), at: snapshot)
    if case .start(let durable) = input {
      states[move.node] = nil
      return .start(
        durable: durable.map { record in
          records.last { $0.node == move.node && $0.frozen == record }?.timed ?? record
        })
    }
    if case .timerFired(let timer) = input,
      let request = nodes.values.setting.operatorRequests.first(where: {
        N.S.timer(for: $0) == timer
      })
    {
      now = max(now, request.time)
    }
    guard move.input != .max else { return input }
    let summary = nodes.inputs[move.input]
    let known = inputs.last {
      $0.frozen == summary.identity && (summary.isMessage || $0.node == move.node)
    }
    now = max(now, known?.due ?? now)
    return known?.timed ?? input
  }

  private mutating func pair(_ frozen: Effect<N.S>, with timed: Effect<N.S>, at node: UInt16)
    -> Bool
  {
    switch (frozen, timed) {
    case (.setTimer(let old, _), .setTimer(let new, let delay)) where old.label == new.label:
      inputs.append((nodes.values.intern(.timer(old)), node, .timerFired(new), now + delay))
    case (.write(let old, let store, _), .write(let new, let other, _)) where store == other:
      records.append((old, node, new))
    case (.cancelTimer(let old), .cancelTimer(let new)): return old.label == new.label
    case (.send, .send), (.broadcast, .broadcast), (.byzantine, .byzantine):
      guard frozen.sentMessages.map(\.to) == timed.sentMessages.map(\.to) else { return false }
      let sender = nodes.rules.routes.nodeID(Int(node))
      for (old, new) in zip(frozen.sentMessages, timed.sentMessages) {
        let input = nodes.values.intern(.message(from: node, old.message))
        inputs.append((input, node, .received(new.message, from: sender), now))
      }
    case (.observe, .observe), (.deleteRecords, .deleteRecords): break
    default: return false
    }
    return true
  }
}
