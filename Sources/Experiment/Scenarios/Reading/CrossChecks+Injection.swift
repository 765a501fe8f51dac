import Determinism
import Diagnostics
import Faults

extension CrossChecks {
  /// Checks that the system supports injected messages, and that their senders are Byzantine.
  func checkInjectedMessages() {
    let reading = reader.reading
    guard let node = reader.node[TopFields.schedule.name].flatMap(reading.resolveReference),
      case .sequence(let items) = node.content
    else { return }
    let injections = items.compactMap { reading.resolveReference($0)?["say"] }
    for injection in injections { reading.require(.saying, injection.place, "'say:'") }
    let senders = (scenario.schedule?.steps ?? []).compactMap { step -> NodeID? in
      if case .say(_, let sender, _, _) = step.action { sender } else { nil }
    }
    // Avoid follow-up errors if a step failed to parse.
    guard senders.count == injections.count, !reading.diagnostics.hasErrors else { return }
    for (injection, sender) in zip(injections, senders) where !scenario.liars.contains(sender) {
      let name = reading.groups.name(of: sender)
      reading.report(
        .conflictingFields, injection[InjectedMessageFields.from.name]?.place ?? injection.place,
        "\(name) is not Byzantine, so it cannot forge messages",
        hint: "make it Byzantine: 'byzantine: [{nodes: \(name), behaviours: [silent]}]'")
    }
  }
}
