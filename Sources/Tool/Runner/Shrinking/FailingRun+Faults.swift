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

  /// Returns those of a bug's needs that this run still has, after shrinking.
  func remaining(of needs: [SavedBug.Need]) -> [String] {
    let listed: [SavedBug.Need] = scenario.kindsOfFault(forProgress: false)
    let all: [Schedule.Step] = outcome.journal?.steps.map(\.step) ?? entries.map(\.step)
    let crashes: Int = all.count { if case .crash = $0.action { true } else { false } }
    let restarts: Int = all.count { if case .restart = $0.action { true } else { false } }
    let kept: [String] = needs.compactMap { need in
      let isThere: Bool =
        switch need {
        case .byzantine: !misbehavingNodes.isEmpty
        // A node that is cut off for ever is dead too.
        case .death: crashes > restarts || listed.contains(.death)
        case .restart: restarts > 0
        case .store: scenario.faultPlan.stores.contains { hasInjected($0.kind.faultKind.name) }
        case .clock, .request: listed.contains(need)
        case .duplicate:
          hasInjected(FaultKind.duplicate.name) || steps?.contains(where: \.keepsCopy) == true
        case .loss, .delay, .lossOrDelay: true
        }
      if need == .loss, outcome.record.measured.messages.dropped == 0 {
        return SavedBug.Need.lossOrDelay.rawValue
      }
      return isThere ? need.rawValue : need == .restart && crashes > 0 ? "a crash" : nil
    }
    // A schedule does without a fault by choosing which messages arrive, and when.
    let isByOrder: Bool = kept.isEmpty && !needs.isEmpty && steps != nil
    return isByOrder ? [SavedBug.Need.lossOrDelay.rawValue] : kept
  }

  private func hasInjected(_ kind: String) -> Bool {
    outcome.record.faults.contains { $0.kind == kind && $0.injected > 0 }
  }
}
