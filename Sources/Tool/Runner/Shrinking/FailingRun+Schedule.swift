import NocturneOutcomes
import NocturneKit
import NocturneReporting
import NocturneSimulation

// The scenarios under which a schedule can repeat a run.
extension FailingRun {
  /// The run with the steps of its scenario's schedule, if they decide it or end at GST.
  var withOwnSchedule: FailingRun {
    guard let own = scenario.schedule, own.continuesAfterLastStep == own.startsLivenessPhase,
      !needsUnscriptedTimer
    else { return self }
    var run = self
    var edited = scenario
    run.takePerformedSteps()
    run.addPlaceholderSchedule(to: &edited, isHealed: own.startsLivenessPhase)
    guard let valid = try? edited.reloaded() else { return self }
    run.scenario = valid
    return run
  }

  /// The scenarios for a schedule of the whole run, the simplest first.
  var scenariosForSchedule: [Scenario] {
    [false, true].map { scenarioForSchedule(keepsStoreFaults: $0, isHealed: false) }
      .withoutDuplicates
  }

  /// The same for a schedule that ends at GST. The first have instant links.
  var scenariosForScheduleUntilGST: [Scenario] {
    ([false, true].map { scenarioForSchedule(keepsStoreFaults: $0, isHealed: true) }
      + [false, true].map(scenarioWithoutLinkFaults)).withoutDuplicates
  }

  /// A schedule may drop a message if its fault model allows that. But a lost message can stall a
  /// correct protocol, or break the order of a link. So a run that loses none assumes reliable
  /// links.
  private func assumeOwnLinks(in edited: inout Scenario, isHealed: Bool) {
    let isOrdered =
      scenario.linkRules.allSatisfy { $0.value.isOrdered != false }
      && scenario.defaultLink.isOrdered == true || scenario.faultModel.isFIFO
    let faults = scenario.kindsOfFault(forProgress: true)
    guard scenario.schedule == nil, scenario.faultModel.links != .connections,
      isHealed || isOrdered,
      !faults.contains(.loss), !faults.contains(.duplicate)
    else { return }
    edited.faultModel.links = .reliable
    edited.faultModel.isFIFO = isOrdered
  }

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
    edited.setSchedule(actions.isEmpty ? nil : actions.map { Schedule.Step($0) })
    if isHealed { edited.liveness?.after = nil }
    edited.fixCore(without: outcome.record.stoppedNodes)
    assumeOwnLinks(in: &edited, isHealed: isHealed)
  }

  /// The scenario with its link delays, but without crashes and link faults.
  ///
  /// - Parameter keepsPartitions: Whether to keep partitions and pauses.
  private func scenarioWithoutLinkFaults(keepsPartitions: Bool) -> Scenario {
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
  private func scenarioForSchedule(keepsStoreFaults: Bool, isHealed: Bool) -> Scenario {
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
    addPlaceholderSchedule(to: &edited, isHealed: isHealed)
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
