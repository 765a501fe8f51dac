import NocturneOutcomes
import NocturneKit
import NocturneSimulation

// The scenarios under which a schedule can repeat a run.
extension FailingRun {
  /// Adds a schedule with only the `heal` step and the crashes of clients, which decide how the
  /// system is set up. The real steps are passed to each run separately.
  private func addPlaceholderSchedule(to edited: inout Scenario, isHealed: Bool) {
    var crashing = NodeSet()
    for case .crash(let node) in entries.map(\.step.action) where node.index < scenario.nodeCount {
      crashing.insert(node)
    }
    let actions =
      crashing.subtracting(scenario.serverNodes).map(Schedule.Action.crash)
      + (isHealed ? [.heal] : [])
    if !actions.isEmpty { edited.setSchedule(actions.map { Schedule.Step($0) }) }
    if isHealed { edited.liveness?.after = nil }
    edited.fixCore(without: outcome.record.stoppedNodes)
  }

  /// The scenario with its link delays, but without crashes and link faults.
  ///
  /// - Parameter keepsPartitions: Whether to keep partitions and pauses.
  func scenarioWithoutLinkFaults(keepsPartitions: Bool) -> Scenario {
    var edited = scenario
    edited.chosenGST = nil
    edited.faults.removeAll {
      keepsPartitions ? $0.effect == .crash || $0.trigger != nil : $0.isReplacedBySchedule
    }
    addPlaceholderSchedule(to: &edited, isHealed: true)
    edited.removeLinkFaults()
    return edited
  }

  /// The scenario without the fields that a schedule replaces. Recorded steps lack store faults,
  /// so those may be kept. The leaders of `rounds:` stay, because the nodes read them.
  func scenarioForSchedule(keepsStoreFaults: Bool, isHealed: Bool = false) -> Scenario {
    var edited = scenario
    let defaults = scenario.defaults
    edited.linkRules = []
    edited.bandwidthRules = []
    edited.classes = []
    edited.faults.removeAll(where: \.isReplacedBySchedule)
    edited.costs = defaults.costs
    edited.cores = 1
    edited.warmup = .zero
    edited.chosenGST = nil
    // Only a run that continues after GST needs these.
    if !isHealed {
      edited.liveness = nil
      edited.duration = defaults.duration
    }
    edited.setSchedule(nil)
    addPlaceholderSchedule(to: &edited, isHealed: isHealed)
    // Shrinking may go on from the saved file, and must then keep the order too.
    if scenario.defaultLink.isOrdered == true, !scenario.hasLossyLinks {
      edited.defaultLink.isOrdered = true
    }
    for (index, store) in defaults.stores.enumerated() where outcome.stores.contains(store.name) {
      if !keepsStoreFaults {
        edited.stores[index] = store
        edited.faults.removeAll {
          if case .store(_, StoreID(UInt8(index)), _, _) = $0.effect { true } else { false }
        }
      }
      edited.stores[index].value.delay = .none
    }
    return edited
  }
}

extension Fault {
  /// Whether the steps of a schedule can have the same effect.
  fileprivate var isReplacedBySchedule: Bool {
    switch effect {
    case .crash, .pause, .partition, .link: true
    case .byzantine, .store, .clock: false
    }
  }
}
