import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking

extension ClusterSystem {
  /// Returns the moves of a path, after those of the nodes' starts and of the prefix.
  mutating func moves(of path: StatePath) -> [TracedMove] {
    var run = initialRuns[path.start]
    for ordinal in path.steps.compactMap(\.ordinal) {
      let id = enabledMoves(from: run.row.span).ids[ordinal]
      extend(&run, by: cache.moves[id])
    }
    return run.moves
  }

  /// Converts a path to a schedule that the simulator can replay.
  /// - Parameter path: A path from an initial state.
  /// - Returns: The steps, and the index of the loop's first step; nil unless the loop has a move.
  package mutating func schedule(for path: StatePath) -> (steps: [Schedule.Step], loopStart: Int?) {
    let steps = moves(of: path).enumerated().map { index, traced -> Schedule.Step? in
      if traced.move.isReset {
        let one = NodeID(Int(traced.move.node))
        let other = NodeID(Int(traced.move.store))
        return Schedule.Step(.reset(one, other), at: bounds.time(ofTick: traced.tick))
      }
      if traced.move.result == .max { return nil }
      return shared {
        let choices = $0.steps.results[Int(traced.move.result)].choices
        // A first start needs a step only to answer its choices.
        return $0.typed.values.scheduleStep(
          for: traced, choices: choices, isFirstStart: index < nodeCount)
      }
    }
    let loopLength = path.steps.dropFirst(path.stem ?? .max).count { $0.ordinal != nil }
    let loopStart = loopLength == 0 ? nil : steps.dropLast(loopLength).count { $0 != nil }
    return (steps.compactMap(\.self), loopStart)
  }
}

extension NodeValues {
  func scheduleStep(for traced: TracedMove, choices: [Int], isFirstStart: Bool) -> Schedule.Step? {
    let move = traced.move
    let node = rules.routes.nodeID(Int(move.node))
    var step = Schedule.Step(.crash(node), at: rules.bounds.time(ofTick: traced.tick))
    step.choices = choices
    func identify(_ value: some Labelled) {
      step.inputKey = .init(
        view: value.view, slot: value.slot, payload: Fingerprint.hash64(value.canonicalBytes),
        host: move.node)
    }
    switch (move.kind, move.input == .max ? nil : self[move.input]) {
    case (_, .message(let sender, let message)?) where rules.isAdversary(sender):
      step.action = .inject(
        label: message.label, from: NodeID(Int(sender)), to: node, message: message.canonicalBytes
      )
    case (_, .message(let sender, let message)?):
      step.action = .deliver(
        label: message.label, from: rules.routes.nodeID(Int(sender)), to: node, nth: 1)
      step.keepsCopy = move.kind == .duplicate || rules.bounds.network == .set
      identify(message)
    case (_, .timer(let timer)?):
      step.action = .timer(label: timer.label, node: node, nth: 1)
      identify(timer)
    case (.stored, _), (.storeFailed, _):
      step.action = .stored(node: node, store: StoreID(move.store))
      step.fails = move.kind == .storeFailed
      step.inputKey = .init(view: 0, slot: 0, payload: 0, host: move.node)
    case (.request, _): step.action = .client(node: node)
    // The second copy of a Twins node crashes under an ID of its own.
    case (.crash, _):
      step.action = .crash(NodeID(Int(move.node)))
      step.choices = []
      step.survivingWrites = choices
    default:
      if isFirstStart, choices.isEmpty { return nil }
      step.action = (isFirstStart ? Schedule.Action.start : Schedule.Action.restart)(
        NodeID(Int(move.node)))
    }
    return step
  }
}
