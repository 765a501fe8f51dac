import Diagnostics

extension CrossChecks {
  /// Checks that the liveness phase starts exactly once: by `after`, or by a `heal` step.
  func checkLivenessStart() {
    let steps = healingSteps
    let reading = reader.reading
    guard let phase = scenario.liveness else {
      for step in steps {
        reading.report(
          .conflictingFields, step.place, "a 'heal' step needs a liveness phase",
          hint: "add a 'liveness:' section")
      }
      return
    }
    for step in steps.dropFirst() {
      reading.report(
        .conflictingFields, step.place, "an earlier step has already stabilised the core",
        hint: "keep only one 'heal' step")
    }
    if phase.after == nil, steps.isEmpty {
      reading.report(
        .missingField, reader.place(of: TopFields.liveness), "'after' is missing",
        hint: "set the stabilisation time, as in 'after: 60 s', or add a 'heal' step")
    } else if phase.after != nil, !steps.isEmpty {
      let place = reader.node.at([TopFields.liveness.name, LivenessFields.after.name])?.place
      reading.report(
        .conflictingFields, place ?? reader.place(of: TopFields.liveness),
        "both 'after' and a 'heal' step set the stabilisation time",
        hint: "leave 'after' out, or the step")
    }
  }

  /// The schedule's `heal` steps.
  private var healingSteps: [YAMLNode] {
    guard let node = reader.node[TopFields.schedule.name].flatMap(reader.reading.resolveReference),
      case .sequence(let items) = node.content
    else { return [] }
    return items.filter { $0["heal"] != nil }
  }
}
