import NocturneKit
import NocturneOutcomes

/// The tasks that have really waited in a run. A pause stops none if no task comes to its place.
struct PausedTasks {
  private var tasks: [(node: NodeID, task: Int)] = []
  private var spinPlaces: Set<String> = []
  /// The pauses that have not ended, by the instance of their node.
  private var open: [Int: Set<UInt32>] = [:]
  /// The tasks that seemed to spin, and have waited until the end of the run or of their process.
  private var spinners: [(instance: Int?, place: String)] = []

  /// Says why a busy loop may be hidden; nil if every task that was held back has gone on.
  var hiddenLoop: String? {
    spinners.first.map {
      "a task that seems to spin in \($0.place) was held back to the end; end the pause before "
        + "the run ends or the node crashes"
    }
  }

  mutating func note(_ pause: TaskPause, of instance: Int) {
    if pause.task == nil {
      open[instance]?.remove(pause.id)
      if !isPausing(instance) { spinners.removeAll { $0.instance == instance } }
    } else {
      open[instance, default: []].insert(pause.id)
    }
  }

  func isPausing(_ instance: Int?) -> Bool { instance.flatMap { open[$0] }?.isEmpty == false }

  /// Notes the effects `paused` and `spinning` of a reply.
  mutating func read(_ effects: JSON?, of node: NodeID, instance: Int?) {
    for values in (effects?.parts ?? []).lazy.map(\.parts) where values.count == 2 {
      if values[0].isString("paused") { tasks.append((node, values[1].intValue ?? 0)) }
      if values[0].isString("spinning"), let place = try? values[1].string("") {
        spinPlaces.insert(place)
        spinners.append((instance, place))
      }
    }
  }

  /// Adds the spins. Marks the listed pauses that have stopped no task, so that they do not count
  /// as checked.
  func complete(_ measured: inout RunRecord, of scenario: Scenario) {
    measured.spinPlaces = spinPlaces.sorted()
    for pause in scenario.taskPauses
    where !tasks.contains(where: { pause.nodes.contains($0.node) && $0.task == pause.task }) {
      measured.listedFaults = measured.listedFaults.map {
        $0.path == pause.path
          ? ListedFault($0.name, kind: $0.kind, path: $0.path, isInjected: false) : $0
      }
    }
  }
}

extension Scenario {
  /// The nodes that can start or restart during the pause of a task. A trigger's time is not known.
  var nodesPausedAtStart: NodeSet {
    faults.filter { $0.task != nil }.reduce([]) { paused, pause in
      let (start, end) = pause.times ?? (.zero, .never)
      let restarting = nodes { crash in
        guard crash.times != nil, crash.period == .never else { return crash.restarts }
        return crash.restarts && start <= crash.until && crash.until <= end
      }
      return paused.union(
        pause.times?.from == .zero ? pause.nodes : pause.nodes.intersection(restarting))
    }
  }
}
