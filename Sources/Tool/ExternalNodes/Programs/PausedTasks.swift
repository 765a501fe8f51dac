import NocturneKit
import Outcomes

/// The tasks that have really waited in a run. A pause stops none if no task comes to its place.
struct PausedTasks {
  private var tasks: [(node: NodeID, task: Int)] = []

  /// Notes the effects `paused` of a reply.
  mutating func read(_ effects: JSON?, of node: NodeID) {
    for values in (effects?.parts ?? []).lazy.map(\.parts)
    where values.count == 2 && values[0].isString("paused") {
      tasks.append((node, values[1].intValue ?? 0))
    }
  }

  /// Marks the listed pauses that have stopped no task, so that they do not count as checked.
  func correct(_ listed: inout [ListedFault], of scenario: Scenario) {
    for pause in scenario.taskPauses
    where !tasks.contains(where: { pause.nodes.contains($0.node) && $0.task == pause.task }) {
      guard let index = listed.firstIndex(where: { $0.path == pause.path }) else { continue }
      let old = listed[index]
      listed[index] = ListedFault(old.name, kind: old.kind, path: old.path, isInjected: false)
    }
  }
}

extension Scenario {
  /// The items of `pauses` and `triggers` that pause one task.
  var taskPauses: [(path: String, nodes: NodeSet, task: Int)] {
    pauses.enumerated().compactMap { index, pause in
      pause.task.map { ("pauses.\(index)", pause.nodes, $0) }
    }
      + triggers.enumerated().compactMap { index, trigger in
        trigger.task.map { ("triggers.\(index)", trigger.nodes, $0) }
      }
  }

  /// The nodes that can start or restart during the pause of a task. A trigger's time is not known.
  var nodesPausedAtStart: NodeSet {
    let triggered = NodeSet(triggers.filter { $0.fault == .crash }.flatMap(\.nodes))
    func restarting(from start: Ticks, until end: Ticks) -> NodeSet {
      let restarts = crashes.filter { $0.every != .never || start <= $0.until && $0.until <= end }
      return triggered.union(NodeSet(restarts.flatMap(\.nodes)))
    }
    let timed = pauses.filter { $0.task != nil }.flatMap {
      $0.from == .zero
        ? $0.nodes : $0.nodes.intersection(restarting(from: $0.from, until: $0.until))
    }
    let others = NodeSet(triggers.filter { $0.task != nil }.flatMap(\.nodes))
    return others.intersection(restarting(from: .zero, until: .never)).union(NodeSet(timed))
  }
}
