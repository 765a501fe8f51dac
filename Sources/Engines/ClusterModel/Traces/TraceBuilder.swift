import Determinism
import Faults
import Machine
import ModelChecking
public import Outcomes
import TemporalLogic

extension ClusterSystem {
  /// Converts a run to the events that a simulation would report. They include the prefix.
  ///
  /// `steps` is each step's action and successor state. A stuttering step has no action.
  /// `property` is the name of the property whose violation is to be explained.
  /// - Returns: Nil if the run is not a run of this system.
  public mutating func trace(
    from initial: [UInt32], _ steps: [(action: Int?, row: [UInt32])], explaining property: String
  ) -> ClusterTrace? {
    var buffer = SuccessorBuffer(width: width)
    appendInitialStates(to: &buffer)
    guard let start = (0..<buffer.count).first(where: { buffer.successorState($0) == initial })
    else {
      return nil
    }
    let prefix = prefixRuns.isEmpty ? nil : prefixRuns[start]
    var moves = startMoves(of: prefix?.start.index ?? start).enumerated().map {
      TracedMove(step: 0, before: core.unstartedState($0), move: $1)
    }
    moves += prefix?.moves ?? []
    var row = initial
    for (number, step) in zip(UInt64((prefix?.moves.count ?? 0) + 1)..., steps) {
      guard let action = step.action else { continue }
      guard let (move, nodeIndex) = findMove(ofAction: action, from: row.span, to: step.row.span)
      else { return nil }
      moves.append(TracedMove(step: number, before: row[nodeIndex], move: move))
      row = step.row
    }
    return core.buildTrace(moves, explaining: property)
  }

  /// Returns the state before the prefix that leads to `initial`, and the prefix's length; nil
  /// without a prefix.
  public func prefix(before initial: [UInt32]) -> (start: [UInt32], length: Int)? {
    prefixRuns.first { $0.row == initial }.map { ($0.start.row, $0.moves.count) }
  }
}

/// A move of a counterexample, with its step number and the node's local state before it.
struct TracedMove {
  let step: UInt64
  let before: UInt32
  let move: Move
}

extension ClusterCore {
  @_semantics("optimize.sil.specialize.generic.never")
  func buildTrace(_ moves: [TracedMove], explaining property: String) -> ClusterTrace {
    withLock {
      var builder = TraceBuilder(self, property: property)
      for move in moves { builder.append(move) }
      var trace = builder.finish()
      if let mismatch = stepMonitor?.firstMismatch(in: moves) {
        (trace.mismatch, trace.explanation) = (mismatch, mismatch.explanation)
        trace.violatingSteps = [mismatch.step].filter { $0 > 0 }
      }
      return trace
    }
  }
}

/// Repeats the node steps of a counterexample, to recover their facts and log lines.
private struct TraceBuilder<N: Node> {
  /// A message, timer or write that will cause a later event at a node.
  private enum Cause: Equatable {
    case input(UInt32, at: Int)
    case write(WriteTicket?, at: Int)
  }

  private let core: ClusterCore<N>
  private var trace = ClusterTrace()
  private var monitor: (any FormulaSetMonitoring<N.S.Fact>)?
  private var pendingCauses: [(cause: Cause, step: UInt64)] = []

  init(_ core: ClusterCore<N>, property: String) {
    self.core = core
    let index = core.setting.properties.firstIndex { $0.name == property }
    monitor = index.flatMap { FormulaProperty.makeMonitor([core.monitors.properties[$0]]) }
    monitor?.runDidStart(correct: core.correct)
  }

  mutating func append(_ traced: TracedMove) {
    let (move, id) = (traced.move, core.locals[Int(traced.before)].snapshot)
    let nodeIndex = core.snapshotSummaries[Int(id)].nodeIndex
    var event = makeTraceEntry(of: traced, at: nodeIndex)
    let cause: Cause =
      move.kind == .stored || move.kind == .storeFailed
      ? .write(core.snapshotSummaries[Int(id)].pendingWrites[Int(move.store)], at: nodeIndex)
      : .input(move.input, at: nodeIndex)
    if let index = pendingCauses.firstIndex(where: { $0.cause == cause }) {
      let previous = trace.events.last { $0.node == event.node }?.step ?? 0
      event.causes = .init(previous: previous, origin: pendingCauses[index].step)
      if move.kind != .duplicate, core.bounds.network != .set { pendingCauses.remove(at: index) }
    }
    for sent in core.sentMessages[move.sends] {
      pendingCauses.append((.input(sent.input, at: Int(sent.receiver)), traced.step))
    }
    if move.kind != .drop, move.kind != .crash, !core.isAdversary(UInt16(nodeIndex)) {
      replayStepIntoEntry(of: move, at: id, &event)
    }
    trace.events.append(event)
  }

  private func makeTraceEntry(of traced: TracedMove, at nodeIndex: Int) -> TraceEntry {
    let (move, names) = (traced.move, core.actionTable.nodeNames)
    var event = TraceEntry(
      step: traced.step, microseconds: 0, action: move.kind.traceAction, node: names[nodeIndex],
      from: nil, label: "", view: 0, slot: 0, length: 0, payload: UInt64(move.input))
    if move.kind == .stored || move.kind == .storeFailed {
      event.label = core.nodes[nodeIndex].stores[Int(move.store)]
    }
    if move.input == .max { return event }
    switch core.inputs[move.input] {
    case .timer(let timer):
      (event.label, event.view, event.slot) = (timer.labelText, timer.view, timer.slot)
    case .message(let message, let sender):
      (event.label, event.view, event.slot) = (message.labelText, message.view, message.slot)
      (event.values, event.namedDigest) = core.valueNamer.describe(message)
      (event.from, event.isFromByzantineNode) = (names[Int(sender)], core.isByzantine(Int(sender)))
    }
    return event
  }

  private mutating func replayStepIntoEntry(of move: Move, at id: UInt32, _ event: inout TraceEntry)
  {
    let before = core.snapshots[id]
    let nodeIndex = Int(before.nodeIndex)
    let input = core.nodeInput(
      of: .init(kind: move.kind, input: move.input, store: move.store), at: id)
    let result = core.runStep(of: input, at: before, isLogged: true)[Int(move.choice)]
    event.log = result.log
    if let old = before.node, let new = result.snapshot.node, old != new {
      event.changes =
        core.diffNodes?(old, new) ?? [
          StateChange("state", before: nil, after: core.describeNode(new))
        ]
    }
    var facts: [(N.S.Fact, FactChange)] = []
    if case .start(let durable) = input, move.cost == .restart {
      facts = N.S.facts(recoveredBy: core.routes.nodeID(nodeIndex), durable).map { ($0, .latch) }
    }
    for effect in result.effects {
      switch effect {
      case .observe(let fact, let change): facts.append((fact, change))
      case .write(_, _, let ticket):
        pendingCauses.append((.write(ticket, at: nodeIndex), event.step))
      case .setTimer(let timer, _):
        // The latest setting of a timer replaces the earlier ones.
        pendingCauses.insert((.input(core.intern(.timer(timer)), at: nodeIndex), event.step), at: 0)
      default: break
      }
    }
    guard core.correct.contains(NodeID(nodeIndex)), !facts.isEmpty else { return }
    // A short report shows only the first fact, so list those that the property uses first.
    for isUsed in [true, false] {
      for (fact, change) in facts where (monitor?.isRelevant(fact) ?? true) == isUsed {
        event.addFact(fact, change)
      }
    }
    for (fact, change) in facts {
      monitor?.observe(
        fact, change, at: RunPosition(step: event.step, microseconds: 0, node: before.nodeIndex))
    }
    monitor?.evaluateStep()
  }

  mutating func finish() -> ClusterTrace {
    let end = RunPosition(step: (trace.events.last?.step ?? 0) + 1, microseconds: 0, node: 0)
    monitor?.advance(to: end)
    monitor?.evaluateStep()
    if var violation = monitor?.popUnreportedViolation()?.violation {
      violation.substituteNodeNames(core.actionTable.nodeNames)
      trace.explanation = violation.headline ?? violation.explanation
      trace.violatingSteps = (violation.against + [violation.step]).filter { $0 > 0 }
    } else {
      // A search has no clock, so the times at the end of the text mean nothing.
      let obligation = monitor?.finalResult(0, end: end).obligation
      trace.explanation = obligation?.split(separator: " at 0.000 ms").first.map(String.init)
    }
    return trace
  }
}

extension ActionTable.Kind {
  /// The value for `TraceEntry.action`.
  fileprivate var traceAction: String {
    switch self {
    case .deliver, .duplicate: "deliver"
    case .request: "client"
    case .storeFailed: "failed"
    case .drop, .timer, .stored, .crash, .start: "\(self)"
    }
  }
}
