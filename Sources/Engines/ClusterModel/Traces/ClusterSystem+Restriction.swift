import Determinism
public import Faults
import Machine
import ModelChecking

/// A scripted step is impossible within the cluster's bounds.
public struct ClusterScriptError: Error, Hashable, Sendable {
  /// The index of the step, from 0.
  public let step: Int
}

extension ClusterSystem {
  /// Restricts the cluster to the events of a scripted run, which may then occur in any order or
  /// not at all. Messages and timers are matched by type, sender, view and slot.
  ///
  /// - Parameter script: The run, which must be possible within the bounds.
  /// - Throws: An error that names the first impossible step.
  public mutating func restrictedToScript(_ script: [Schedule.Step]) throws(ClusterScriptError)
    -> Self
  {
    var buffer = SuccessorBuffer(width: width)
    appendInitialStates(to: &buffer)
    let rows = (0..<buffer.count).map { buffer.successorState($0) }
    var runs = rows.indices.map { start in
      var run = ScriptedRun(row: rows[start])
      for (nodeIndex, move) in startMoves(of: start).enumerated() {
        recordSentMessages(move, from: nodeIndex, &run.links)
      }
      return run
    }
    for (index, step) in script.enumerated() {
      // Nondeterministic choices can fork the run. Follow at most 1,000 branches.
      runs = Array(runs.flatMap { applyScriptStep(step, $0) }.prefix(1_000))
      if runs.isEmpty { throw ClusterScriptError(step: index) }
    }
    var kinds = LookupTable<Fingerprint128, Bool>()
    for kind in runs.flatMap(\.moveKeys) { kinds.insert(kind, true) }
    core.restrictMoves(to: kinds)
    var system = self
    system.clearCaches()
    return system
  }

  /// The state reached by a prefix of the script.
  private struct ScriptedRun {
    var row: [UInt32]
    var links = InFlightMessages()
    var moveKeys: [Fingerprint128] = []
  }

  /// Applies a scripted step. Returns one run for each nondeterministic choice of the node.
  private mutating func applyScriptStep(_ step: Schedule.Step, _ run: ScriptedRun) -> [ScriptedRun]
  {
    var runs: [ScriptedRun] = []
    for nodeIndex in 0..<nodeCount where routes.nodeID(nodeIndex) == step.action.node {
      for moveID in moves(of: run.row[nodeIndex]).range {
        let move = cache.moves[moveID]
        if move.cost.mask != 0, run.row[budgetWord] & move.cost.mask == 0 { continue }
        guard matchesScriptStep(move, step, run.links) else { continue }
        var next = run
        var draft = next.row.mutableSpan
        applyMove(move, at: nodeIndex, &draft)
        if case .deliver(let label, _, let node, _) = step.action {
          _ = next.links.recordDelivery(move.input, at: node, label, keeps: step.keepsCopy)
        }
        recordSentMessages(move, from: nodeIndex, &next.links)
        next.moveKeys.append(core.moveKeyWithoutPayload(of: move, at: nodeIndex))
        runs.append(next)
      }
    }
    return runs
  }

  private func matchesScriptStep(_ move: Move, _ step: Schedule.Step, _ links: InFlightMessages)
    -> Bool
  {
    switch (step.action, move.kind) {
    case (.deliver(let label, let from, let to, let nth), let kind):
      (kind == .duplicate
        ? step.keepsCopy : kind == .deliver && (!step.keepsCopy || network == .set))
        && move.input == links.findMessageID(label, from: from, to: to, nth: nth)
    case (.inject(_, _, _, let message), .deliver):
      core.deliversForgery(move) && core.encodedMessage(of: move.input).bytes == message
    case (.timer(let label, _, _), .timer): core.inputHeader(of: move.input).label == label
    case (.stored(_, let store, _), .stored): move.store == store.index
    case (.client, .request), (.crash, .crash), (.restart, .start): true
    default: false
    }
  }
}
