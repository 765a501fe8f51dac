import Determinism
import Diagnostics
import Faults

extension CrossChecks {
  /// Checks that the system supports injected messages, and that their senders are Byzantine.
  func checkSaying() {
    let reading = reader.reading
    guard let node = reader.node[TopFields.schedule.name].flatMap(reading.resolved),
      case .sequence(let items) = node.content
    else { return }
    let lies = items.compactMap { reading.resolved($0)?["say"] }
    for lie in lies { reading.require(.saying, lie.place, "'say:'") }
    let speakers = (scenario.schedule?.steps ?? []).compactMap { step -> NodeID? in
      if case .say(_, let speaker, _, _) = step.action { speaker } else { nil }
    }
    // Avoid follow-up errors if a step failed to parse.
    guard speakers.count == lies.count, !reading.diagnostics.hasErrors else { return }
    for (lie, speaker) in zip(lies, speakers) where !scenario.liars.contains(speaker) {
      let name = reading.groups.name(of: speaker)
      reading.report(
        .conflictingFields, lie[SayFields.from.name]?.place ?? lie.place,
        "\(name) is not Byzantine, so it cannot forge messages",
        hint: "make it Byzantine: 'byzantine: [{nodes: \(name), behaviours: [silent]}]'")
    }
  }
}
