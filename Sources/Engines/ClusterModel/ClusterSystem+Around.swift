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
  public mutating func around(_ script: [Schedule.Step]) throws(ClusterScriptError) -> Self {
    var buffer = SuccessorBuffer(width: width)
    appendInitialStates(to: &buffer)
    let rows = (0..<buffer.count).map { buffer.row($0) }
    var runs = rows.indices.map { start in
      var run = ScriptedRun(row: rows[start], links: DepartedMessages(isSet: network == .set))
      for (place, move) in boots(of: start).enumerated() { depart(move, from: place, &run.links) }
      return run
    }
    for (number, step) in script.enumerated() {
      // Nondeterministic choices can fork the run. Follow at most 1,000 branches.
      runs = Array(runs.flatMap { after(step, $0) }.prefix(1_000))
      if runs.isEmpty { throw ClusterScriptError(step: number) }
    }
    var kinds = LookupTable<Fingerprint128, Bool>()
    for kind in runs.flatMap(\.kinds) { kinds.insert(kind, true) }
    source.restrict(to: kinds)
    var system = self
    system.forget()
    return system
  }

  /// The state reached by a prefix of the script.
  private struct ScriptedRun {
    var row: [UInt32]
    var links: DepartedMessages
    /// The keys of the moves taken so far.
    var kinds: [Fingerprint128] = []
  }

  /// Applies a scripted step. Returns one run for each nondeterministic choice of the node.
  private mutating func after(_ step: Schedule.Step, _ run: ScriptedRun) -> [ScriptedRun] {
    var runs: [ScriptedRun] = []
    for place in 0..<members where routes.identity(place) == step.action.node {
      for number in moves(of: run.row[place]).range {
        let move = known.moves[number]
        if move.cost.mask != 0, run.row[budgetWord] & move.cost.mask == 0 { continue }
        guard isMove(move, step, run.links) else { continue }
        var next = run
        var draft = next.row.mutableSpan
        take(move, at: place, &draft)
        if case .deliver(let label, _, let node, _) = step.action {
          _ = next.links.arrive(move.input, at: node, label, keeps: step.keeps)
        }
        depart(move, from: place, &next.links)
        next.kinds.append(source.kind(of: move, at: place))
        runs.append(next)
      }
    }
    return runs
  }

  /// Whether a move performs the scripted step.
  private func isMove(_ move: Move, _ step: Schedule.Step, _ links: DepartedMessages) -> Bool {
    switch (step.action, move.kind) {
    case (.deliver(let label, let from, let to, let nth), let kind):
      (kind == .duplicate ? step.keeps : kind == .deliver && (!step.keeps || network == .set))
        && move.input == links.input(label, from: from, to: to, nth: nth)
    case (.say(_, _, _, let message), .deliver):
      source.isConstructed(move) && source.message(of: move.input).bytes == message
    case (.timer(let label, _, _), .timer): source.marks(of: move.input).label == label
    case (.stored(_, let store, _), .stored): move.store == store.index
    case (.client, .request), (.crash, .crash), (.restart, .boot): true
    default: false
    }
  }
}
