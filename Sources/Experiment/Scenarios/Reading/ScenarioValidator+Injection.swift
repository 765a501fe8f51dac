import Determinism
import Diagnostics
import Faults

extension ScenarioValidator {
  /// Checks that the system supports injected messages, and that their senders are Byzantine.
  func checkInjectedMessages() {
    let injections = scheduleItems.compactMap { context.resolveReference($0)?["say"] }
    for injection in injections {
      context.reportIfUnsupported(.messageInjection, injection.location, "'say:'")
    }
    let senders = (scenario.schedule?.steps ?? []).compactMap { step -> NodeID? in
      if case .inject(_, let sender, _, _) = step.action { sender } else { nil }
    }
    // Avoid follow-up errors if a step failed to parse.
    guard senders.count == injections.count, !context.diagnostics.hasErrors else { return }
    for (injection, sender) in zip(injections, senders)
    where !scenario.byzantineNodes.contains(sender) {
      let name = context.groups.name(of: sender)
      context.report(
        .conflictingFields,
        injection[InjectedMessageFields.from.name]?.location ?? injection.location,
        "\(name) is not Byzantine, so it cannot forge messages",
        hint: "make it Byzantine: 'byzantine: [{nodes: \(name), behaviours: [silent]}]'")
    }
  }
}
