import NocturneKit
import NocturneOutcomes
import NocturneSimulation

// The faults that a run really has. Shrinking may have left some that never strike.
extension FailingRun {
  /// The Byzantine nodes that do not behave correctly in this run.
  var misbehavingNodes: NodeSet {
    let plan: FaultPlan = scenario.faultPlan
    var active: NodeSet = NodeSet(plan.twins.map(\.node)).union(scenario.alteredNodes)
    for coalition in scenario.byzantine
    where coalition.behaviours.contains(where: { hasInjected($0.kind) }) {
      active = active.union(coalition.nodes)
    }
    for entry in entries {
      if case .inject(_, let sender, _, _) = entry.step.action { active.insert(sender) }
    }
    for fault in plan.stores where fault.isByzantine && hasInjected(fault.kind.faultKind.name) {
      active = active.union(fault.nodes)
    }
    return active
  }

  /// The kinds of fault that this run certainly lacks.
  var absentFaults: [SavedBug.Need] {
    let listed: [SavedBug.Need] = scenario.kindsOfFault(forProgress: false)
    let steps: [Schedule.Step] = outcome.journal?.steps.map(\.step) ?? entries.map(\.step)
    let crashes: Int = steps.count { if case .crash = $0.action { true } else { false } }
    let restarts: Int = steps.count { if case .restart = $0.action { true } else { false } }
    return SavedBug.Need.allCases.filter { need in
      switch need {
      case .byzantine: misbehavingNodes.isEmpty
      // A node that is cut off for ever is dead too.
      case .death: crashes == restarts && !listed.contains(.death)
      case .restart: crashes == 0 && !listed.contains(.restart)
      case .store: !scenario.faultPlan.stores.contains { hasInjected($0.kind.faultKind.name) }
      case .clock, .request: !listed.contains(need)
      case .duplicate: !steps.contains(where: \.keepsCopy) && !listed.contains(need)
      // A schedule has these as the order of its steps.
      case .loss, .delay, .lossOrDelay: false
      }
    }
  }

  private func hasInjected(_ kind: String) -> Bool {
    outcome.record.faults.contains { $0.kind == kind && $0.injected > 0 }
  }
}
