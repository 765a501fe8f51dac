import Simulation
import NocturneKit
import Outcomes

/// The nodes that are declared Byzantine but behave correctly in a run.
struct InactiveByzantineNodes {
  let names: [String]

  init(_ run: FailingRun) {
    let scenario = run.scenario
    let plan = scenario.faultPlan
    let injectedKinds = run.outcome.record.faults.filter { $0.injected > 0 }.map(\.kind)
    var active = NodeSet(plan.twins.map(\.node))
    for coalition in scenario.byzantine
    where coalition.behaviours.contains(where: { injectedKinds.contains($0.kind) }) {
      active = active.union(coalition.nodes)
    }
    for entry in run.entries {
      if case .inject(_, let sender, _, _) = entry.step.action { active.insert(sender) }
    }
    for fault in plan.stores
    where fault.isByzantine && injectedKinds.contains(fault.kind.faultKind.name) {
      active = active.union(fault.nodes)
    }
    names = plan.byzantine.subtracting(active).map(scenario.name)
  }

  /// A comment for the shrunk scenario; nil if there are no such nodes.
  var note: String? {
    guard let last = names.last else { return nil }
    if names.count == 1 {
      return "\(last) counts as Byzantine, though it does not misbehave in this run."
    }
    let others = names.dropLast().joined(separator: ", ")
    return "\(others) and \(last) count as Byzantine, though they do not misbehave in this run."
  }
}
