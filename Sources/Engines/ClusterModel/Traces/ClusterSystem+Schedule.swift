import Determinism
public import Faults
import Machine
public import ModelChecking

extension ClusterSystem {
  /// Returns the moves of a path, after those of the nodes' starts and of the prefix.
  mutating func moves(of path: StatePath) -> [TracedMove] {
    var run = initialRuns[path.start]
    for step in path.steps {
      let id = enabledMoves(from: run.row.span).ids[step.ordinal]
      extend(&run, by: cache.moves[id])
    }
    return run.moves
  }

  /// Converts a path to a schedule that the simulator can replay.
  /// - Parameter path: A path from an initial state.
  /// - Parameter stem: The number of the path's steps before its loop, if it has one.
  /// - Returns: The steps, and the index of the loop's first step.
  public mutating func schedule(for path: StatePath, stem: Int? = nil) -> (
    steps: [Schedule.Step], loopStart: Int?
  ) {
    let steps = moves(of: path).enumerated().map { index, traced in
      // A first start needs a step only to answer its choices.
      core.scheduleStep(for: traced, isFirstStart: index < nodeCount)
    }
    let loopStart = stem.map { steps.dropLast(path.steps.count - $0).count { $0 != nil } }
    return (steps.compactMap(\.self), loopStart)
  }
}

extension ClusterCore {
  /// Returns nil for a move that needs no step. A schedule never delivers a lost message.
  @_semantics("optimize.sil.specialize.generic.never")
  func scheduleStep(for traced: TracedMove, isFirstStart: Bool) -> Schedule.Step? {
    withLock {
      let move = traced.move
      if move.result == .max { return nil }
      let (node, choices) = (routes.nodeID(Int(move.node)), results[Int(move.result)].choices)
      var step = Schedule.Step(.crash(node), at: bounds.time(ofTick: traced.tick))
      step.choices = choices
      func identify(_ value: some Labelled) {
        step.inputKey = .init(
          view: value.view, slot: value.slot, payload: Fingerprint.hash64(value.canonicalBytes),
          host: move.node)
      }
      switch (move.kind, move.input == .max ? nil : inputs[move.input]) {
      case (_, .message(let sender, let message)?) where isAdversary(sender):
        step.action = .inject(
          label: message.label, from: NodeID(Int(sender)), to: node, message: message.canonicalBytes
        )
      case (_, .message(let sender, let message)?):
        step.action = .deliver(
          label: message.label, from: routes.nodeID(Int(sender)), to: node, nth: 1)
        step.keepsCopy = move.kind == .duplicate || bounds.network == .set
        identify(message)
      case (_, .timer(let timer, _)?):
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
        (step.choices, step.survivingWrites) = ([], choices)
      default:
        if isFirstStart, choices.isEmpty { return nil }
        step.action = (isFirstStart ? Schedule.Action.start : Schedule.Action.restart)(
          NodeID(Int(move.node)))
      }
      return step
    }
  }
}
