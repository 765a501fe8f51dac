import Diagnostics

extension ScenarioValidator {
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
      context.report(
        .missingField, reader.location(of: TopLevelFields.liveness), "'after' is missing",
        hint: "set the stabilisation time, as in 'after: 60 s', or add a 'heal' step")
    } else if phase.after != nil, !steps.isEmpty {
      let location = reader.node.descendant([
        TopLevelFields.liveness.name, LivenessFields.after.name,
      ])?.location
      context.report(
        .conflictingFields, location ?? reader.location(of: TopLevelFields.liveness),
        "both 'after' and a 'heal' step set the stabilisation time",
        hint: "leave 'after' out, or the step")
    }
  }

  /// The items of `schedule:`, as written in the file.
  var scheduleItems: [YAMLNode] {
    guard
      let node = reader.node[TopLevelFields.schedule.name].flatMap(context.resolveReference),
      case .sequence(let items) = node.content
    else { return [] }
    return items
  }
}
