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
    guard senders.count == injections.count, !context.hasErrors else { return }
    for (injection, sender) in zip(injections, senders)
    where !scenario.byzantineNodes.contains(sender) {
      let name = context.groups.name(of: sender)
      context.report(
        .conflictingFields,
        injection["from"]?.location ?? injection.location,
        "\(name) is not Byzantine, so it cannot forge messages",
        hint: "make it Byzantine: 'byzantine: [{nodes: \(name), behaviours: [silent]}]'")
    }
  }

  /// Checks that GST is set exactly once: by `liveness.after`, or by a `heal` step of the schedule.
  func checkGSTIsSetOnce() {
    let steps = scheduleItems.filter { $0["heal"] != nil }
    guard let phase = scenario.liveness else {
      for step in steps {
        context.report(
          .conflictingFields, step.location, "a 'heal' step needs a liveness phase",
          hint: "add a 'liveness:' section")
      }
      return
    }
    for step in steps.dropFirst() {
      context.report(
        .conflictingFields, step.location, "an earlier step has already stabilised the core",
        hint: "keep only one 'heal' step")
    }
    if phase.after == nil, steps.isEmpty {
      section.report(
        .missingField, at: \.liveness, "'after' is missing",
        hint: "set the stabilisation time, as in 'after: 60 s', or add a 'heal' step")
    } else if phase.after != nil, !steps.isEmpty {
      let location = section.node.descendant([
        "liveness", "after",
      ])?.location
      context.report(
        .conflictingFields, location ?? section.location(of: \.liveness),
        "both 'after' and a 'heal' step set the stabilisation time",
        hint: "leave 'after' out, or the step")
    }
  }

  /// The items of `schedule:`, as written in the file.
  var scheduleItems: [YAMLNode] {
    guard
      let node = section.node["schedule"].flatMap(context.resolveReference),
      case .sequence(let items) = node.content
    else { return [] }
    return items
  }
}
