import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics

extension Scenario {
  /// Lets `clients.count` default to the number of clients that the events name.
  static func countClientsOfEvents(in tree: inout YAMLNode, _ context: ParseContext) {
    guard let node = tree["events"], context.system.implements.contains(.events),
      tree["clients"]?["count"] == nil, tree["clients"]?["groups"] == nil,
      let events = context.withoutReporting({ context.parseValue(ClientEvent.list, node) })
    else { return }
    var count = YAMLNode.scalar("\(events.clients.count)")
    count.location = node.location
    try? tree.setValue(count, at: ["clients", "count"], keyLocation: ParseContext.noLocation)
  }

  /// Gives the times of the events to each group of clients that has no timing of its own.
  mutating func assignEventTimes() {
    if events.isEmpty { return }
    var times = events.byClient.map { $0.map(\.time) }[...]
    for (index, group) in clientGroups.enumerated() {
      let own = (0..<group.count).map { _ in times.popFirst() ?? [] }
      guard !group.load.hasOwnTiming else { continue }
      clientGroups[index].load.eventTimes = own
      clientGroups[index].load.commands = own.map(\.count).max() ?? 0
    }
    if check?.statedFields.contains("commands") == false, let count = offeredCommands(.open) {
      check?.commands = min(count, CheckSettings.maxBound)
    }
  }

  /// Returns a scenario in which the ledger orders each of these events at its own time.
  ///
  /// It has the same application and formulas, but no delay and no fault.
  package func submitting(_ events: [ClientEvent]) -> Scenario {
    var plain = defaults
    plain.name = name
    plain.system = system
    plain.mutant = mutant
    plain.writtenFormulas = writtenFormulas
    plain.events = events
    plain.chosenCrypto = .ideal
    for index in plain.stores.indices where ["wal", "ledger"].contains(plain.stores[index].name) {
      plain.stores[index].value.delay = .none
    }
    plain.duration = (events.last?.time ?? .zero) + .seconds(1)
    return plain
  }

  /// The number of events that correct clients submit at the times of their lines.
  package var timedEventCount: Int {
    clientGroups.flatMap { zip($0.nodes, $0.load.eventTimes ?? []) }
      .reduce(0) { $0 + (byzantineNodes.contains($1.0) ? 0 : $1.1.count) }
  }

  /// The number of events that repeating clients have not come to, given each client's answers.
  package func unreachedEventCount(answers: (NodeID) -> Int) -> Int {
    let clients = clientGroups.flatMap { group in group.nodes.map { ($0, group.load.hasOwnTiming) }
    }
    return zip(clients, events.byClient).reduce(0) { sum, next in
      let ((client, repeats), own) = next
      return repeats && !byzantineNodes.contains(client)
        ? sum + max(own.count - answers(client), 0) : sum
    }
  }
}

extension ScenarioValidator {
  /// Reports events that no client would send, and settings that events leave without effect.
  func checkEvents() {
    section.reject([\.events], unless: .events)
    guard !scenario.events.isEmpty, !context.hasErrors else { return }
    func refuse(_ message: String, at field: PartialKeyPath<Scenario> = \.clients, hint: String) {
      section.report(.conflictingFields, at: field, message, hint: hint)
    }
    var counts = scenario.events.byClient.map(\.count)[...]
    guard counts.count <= scenario.clientNodes.count else {
      return refuse(
        "the events have \(counts.count) clients, and the scenario has \(scenario.clientNodes.count)",
        hint: "leave out 'clients.count'")
    }
    let written = scenario.clients.groups.map(\.value) + [scenario.clients]
    for (group, given) in zip(scenario.clientGroups, written) {
      let own = (0..<group.count).map { _ in counts.popFirst() ?? 0 }
      if group.payloadBytes != ClientGroup().payloadBytes {
        refuse("'payload' has no effect with 'events'", hint: "each event has its own payload")
      }
      guard let times = group.load.eventTimes else {
        if let (idle, _) = zip(group.nodes, own).first(where: { $1 == 0 }) {
          refuse(
            "\(scenario.name(of: idle)) has no events to repeat", at: \.events,
            hint: "give each client at least one line; clients are numbered from 0")
        }
        continue
      }
      if given.load.commands != nil || given.load.isInPhase || given.load.pattern != .constant {
        refuse(
          "the events decide how many commands a client sends, and when",
          hint: "add 'rate' to the load, to repeat the events at that rate")
      }
      let end = scenario.duration - (group.load.drainTime ?? .zero)
      if let last = times.joined().max().map({ group.load.start + $0 }), last >= end,
        scenario.schedule == nil
      {
        refuse(
          "an event is due at \(durationText(last)), and the load ends at \(durationText(end))",
          at: \.duration, hint: "raise 'duration'; an event's time counts from the start of the run"
        )
      }
    }
  }
}
