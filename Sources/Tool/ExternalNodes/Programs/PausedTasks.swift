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
  /// The items of `pauses` and `triggers` that pause one task. A trigger's end is not known.
  var taskPauses: [(path: String, nodes: NodeSet, task: Int, end: Ticks)] {
    pauses.enumerated().compactMap { index, pause in
      pause.task.map { ("pauses.\(index)", pause.nodes, $0, pause.until) }
    }
      + triggers.enumerated().compactMap { index, trigger in
        trigger.task.map { ("triggers.\(index)", trigger.nodes, $0, .never) }
      }
  }

  /// A liveness phase ends no fault outside its core. A node with one paused task would be neither
  /// correct nor dead, and could keep a correct system from its deadline.
  var taskPausesInLivenessPhase: [SystemSchema.ValidationError] {
    guard let phase = liveness else { return [] }
    let excused = phase.core.union(byzantineNodes).union(nodesStoppedForGood)
    return taskPauses.filter {
      $0.end >= phase.after ?? .zero && !$0.nodes.subtracting(excused).isEmpty
    }.map {
      .init(
        $0.path, "the liveness phase would not end this pause of a task outside its core",
        hint: "write 'core: replicas' under 'liveness'")
    }
  }
}
