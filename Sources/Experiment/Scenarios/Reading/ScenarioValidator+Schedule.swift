import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults

extension ScenarioValidator {
  /// Checks that the system supports injected messages, and that their senders are Byzantine.
  func checkInjectedMessages() {
    // After an error, the list of Byzantine nodes may be incomplete.
    let hadErrors = context.hasErrors
    for (item, node) in scheduleItems {
      guard let sender = item.say?.sender else { continue }
      let injection = node["say"] ?? node
      context.reportIfUnsupported(.messageInjection, injection.location, "'say:'")
      if hadErrors || scenario.byzantineNodes.contains(sender) { continue }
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
    // A step that could not be read may be the 'heal' step.
    guard scheduleItems.count >= writtenSteps.count else { return }
    let steps = scheduleItems.filter { $0.item.heal != nil }.map(\.node)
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
      section.report(
        .conflictingFields, at: \.liveness, part: "after",
        "both 'after' and a 'heal' step set the stabilisation time",
        hint: "leave 'after' out, or the step")
    }
  }

  /// The items of `schedule:`, each with its source. Those of an edited scenario have none.
  private var scheduleItems: [(item: ScheduleItem, node: YAMLNode)] {
    let items = scenario.script ?? []
    let nodes = writtenSteps
    return items.enumerated().map { ($1, nodes.count == items.count ? nodes[$0] : section.node) }
  }

  private var writtenSteps: [YAMLNode] {
    guard let node = section.node["schedule"].flatMap(context.resolveReference),
      case .sequence(let items) = node.content
    else { return [] }
    return items.map { context.resolveReference($0) ?? $0 }
  }
}
