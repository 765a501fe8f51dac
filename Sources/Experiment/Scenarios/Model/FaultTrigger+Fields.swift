import NocturneDeterminism
import NocturneFaults
import NocturneTemporalLogic

extension SystemSchema {
  /// The names that formulas and traces have for an emitted fact.
  package func formulaNames(of label: String) -> [String] {
    guard let facts, facts.propositionIndex(of: label) == nil else { return [label] }
    return renamedFacts.first { $0.name == label }?.value ?? [label + " (internal)"]
  }
}

extension FaultTrigger {
  init(_ fault: Fault) {
    guard let trigger = fault.trigger else { preconditionFailure("no trigger has \(fault)") }
    let action: Action =
      switch fault.effect {
      case .crash: .crash
      case .pause: .pause
      case .partition: .isolate
      case .byzantine, .store, .clock, .link: preconditionFailure("no trigger has \(fault)")
      }
    self.init(action, after: trigger.event, at: fault.nodes, for: trigger.length)
    occurrences = trigger.occurrences
    delay = trigger.delay
    until = trigger.until
    task = fault.task
    peers = fault.separation?.others.first
  }

  var asFault: Fault {
    var trigger = Fault.Trigger(event, nth: occurrences)
    trigger.delay = delay
    trigger.until = until
    let effect: Fault.Effect =
      switch fault {
      case .crash: .crash
      case .pause: .pause(task: task)
      case .isolate: .partition(.init(from: peers.map { [$0] } ?? []))
      }
    return Fault(effect, of: nodes, after: trigger, for: duration)
  }

  private static let noEvent = Event.write("")

  private var fact: UInt8? {
    get { if case .fact(let label) = event { label } else { nil } }
    set { event = newValue.map(Event.fact) ?? (fact == nil ? event : Self.noEvent) }
  }

  private var message: UInt8? {
    get { if case .message(let label) = event { label } else { nil } }
    set { event = newValue.map(Event.message) ?? (message == nil ? event : Self.noEvent) }
  }

  private var store: String? {
    get { if case .write(let name) = event, event != Self.noEvent { name } else { nil } }
    set { event = newValue.map(Event.write) ?? (store == nil ? event : Self.noEvent) }
  }

  static let type = FieldType.mapping(
    "a trigger", Self(.crash, after: noEvent, at: [], for: .never)
  ) {
    Field(
      "fact", \.fact,
      .label("fact", .unknownWord) { $0.facts?.names(after: $0.emittedFacts) ?? $0.emittedFacts },
      ifNil: "none"
    )
    .about("The fault follows a step that emits this fact.")
    Field("message", \.message, .message, ifNil: "none")
      .about("The fault follows a step that sends this type of message.")
    Field(
      "write", \.store,
      .nameDeclaredBySystem("store", .unknownStore) { $0.system.stores.map(\.name) }, ifNil: "none"
    )
    .about("The fault follows a step that begins a write to this store.")
    Field("nodes", \.nodes, .nodes, .described("all but the clients")) {
      NodeSet($0.groups.filter { $0.role != .clients }.flatMap(\.nodes))
    }
    .about("The nodes that are watched. The fault hits the one that took the step.")
    Field("nth", \.occurrences, .numbers(in: 1...UInt64.max))
      .about("Which of these steps cause the fault, counted over all watched nodes.")
    Field("fault", \.fault, .enumKeyword("fault"), .required)
      .about("`crash`, `pause`, or `isolate` from other nodes.")
    Field("from", \.peers, .nodes, ifNil: "all")
      .about(
        "The nodes from which `isolate` separates it. With `replicas`, its clients still reach it.")
    Field("task", \.task, .integerInRange(1...1_000), ifNil: "the whole node")
      .about("The one task that `pause` stops, as under `pauses`.")
    Field("delay", \.delay, .duration)
      .about(
        "The time from the step to the fault. With 0, its messages leave but its writes are",
        "pending.")
    Field("for", \.duration, .durationOrNever, .described("for ever"))
      .about("The time after which the node restarts, resumes or is connected again.")
    Field("until", \.until, .durationOrNever)
      .about("No fault begins from this time on, and each one that has 'for' ends by then.")
  } check: { trigger, section in
    let system = section.context.system
    if [\Self.fact, \Self.message, \Self.store].count(where: section.has) != 1 {
      section.report(
        .conflictingFields, "a trigger has one of 'fact', 'message' and 'write'",
        hint: "write '{message: \(system.messages.first ?? "VOTE"), fault: crash, for: 50 ms}'")
    }
    if trigger.fault != .isolate { section.rejectAndHide([\.peers], "without 'fault: isolate'") }
    if trigger.fault != .pause {
      section.rejectAndHide([\.task], "without 'fault: pause'")
    } else if trigger.task != nil {
      section.checkTaskPause(\.task, of: trigger.nodes, until: trigger.duration)
    }
    if trigger.peers?.isEmpty == true {
      section.report(.outOfRange, at: \.peers, "'from' has no node")
    }
    if trigger.duration == .zero {
      section.report(
        .outOfRange, at: \.duration, "a fault needs some time", hint: "write 'for: 1 ms'")
    }
    if trigger.nodes.isEmpty, !system.isUnknown {
      section.report(.outOfRange, at: \.nodes, "this trigger watches no node")
    }
  }
}
