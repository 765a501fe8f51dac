import Determinism
import Faults
import Machine

/// Declares and parses the fields of `schedule:`.
enum ScheduleFields {
  private static let start = Field.optional(
    "start", RoundFields.nodeOrTwin, description: "no start",
    "Gives `choices` to a node's first start. It stands before all other steps.")
  private static let deliver = Field.optional(
    "deliver", DeliveryFields.kind, description: "no delivery",
    "Delivers a message that is in flight.")
  private static let timer = Field.optional(
    "timer", TimerFields.kind, description: "no timer", "Fires a timer.")
  private static let stored = Field.optional(
    "stored", StoreAcknowledgementFields.kind, description: "no acknowledgement",
    "Completes a store's oldest pending write.")
  private static let client = Field.optional(
    "client", clientNode, description: "no client", "Lets a client send its next command.")
  private static let crash = Field.optional(
    "crash", RoundFields.nodeOrTwin, description: "no crash", "Crashes a node.")
  private static let restart = Field.optional(
    "restart", RoundFields.nodeOrTwin, description: "no restart", "Restarts a node.")
  private static let heal = Field.optional(
    "heal", FieldType<HealStepKeyword>.enumKeyword("healing"), description: "no healing",
    "Stabilises the core of `liveness:`, once; messages in flight are lost.")
  private static let say = Field.optional(
    "say", InjectedMessageFields.kind, description: "no forged message",
    "A Byzantine node sends a forged message, which arrives at once.")
  private static let at = Field.optional(
    "at", FieldType<Ticks>.duration, description: "at once", "The time of the step.")
  private static let choices = Field.optional(
    "choices", FieldType.list(of: FieldType<Int>.integerInRange(0...1 << 53), maxCount: 100_000),
    description: "the seed decides",
    "The answers to the node's choices in this step, each from 0. Further choices get 0.")
  private static let surviving = Field.optional(
    "surviving", FieldType.list(of: FieldType<Int>.integerInRange(1...1_000_000)),
    description: "none",
    "With `crash`: the pending writes that are durable but never acknowledged; 1 is the oldest.")
  private static let then = Field.optional(
    "then", FieldType<ActionAfterLastStep>.enumKeyword("ending"), description: "stop",
    "As the last item: whether the run stops or continues in time order.")

  /// Whether the run stops or continues after the schedule's last step.
  enum ActionAfterLastStep: String, CaseIterable, Sendable {
    case stop, run
  }

  /// The values of a schedule's `heal:` field.
  private enum HealStepKeyword: String, CaseIterable, Sendable {
    case core
  }

  /// An item of `schedule:`: either a step or the final `then:`.
  struct StepOrEnding: Sendable {
    var step: Schedule.Step?
    var ending: ActionAfterLastStep?
  }

  static let item = FieldType<StepOrEnding>.mappingWithFields(
    "a step",
    [
      start, deliver, timer, stored, client, crash, restart, say, heal, at, choices, surviving,
      then,
    ]
  ) { reader in
    let actions: [Schedule.Action?] = [
      reader[start].map { .start($0) }, reader[timer], reader[client].map { .client(node: $0) },
      reader[crash].map { .crash($0) }, reader[restart].map { .restart($0) },
      reader[say], reader[heal].map { _ in .heal },
    ]
    let steps = [reader[deliver], reader[stored]] + actions.map { $0.map { Schedule.Step($0) } }
    let (ending, time) = (reader[then], reader[at])
    let (answers, writes) = (reader[choices] ?? [], reader[surviving] ?? [])
    let names = [
      "start", "deliver", "timer", "stored", "client", "crash", "restart", "say", "heal", "then",
    ]
    let given = names.filter { reader.node[$0] != nil }.count
    if given != 1 {
      reader.context.report(
        .conflictingFields, reader.node.location, "a step does one thing, not \(given)",
        hint: "one of: \(names.joined(separator: ", "))")
    }
    if reader.hasField(start) { reader.rejectIfSet([at], "on 'start': all nodes start at 0") }
    if !reader.hasField(crash) { reader.rejectIfSet([surviving], "without 'crash'") }
    if reader.hasField(crash) || reader.hasField(heal) || reader.hasField(then) {
      reader.rejectIfSet([choices], "here, because the item is not a step of a node")
    }
    var step = steps.compactMap { $0 }.first
    step?.at = time
    step?.choices = answers
    step?.survivingWrites = writes
    return StepOrEnding(step: step, ending: ending)
  }

  private static let items = FieldType<[StepOrEnding]>.list(of: item, maxCount: 100_000)

  /// Parses the steps. Only the first items may be `start:`, and only the last may be `then:`.
  static let schedule = FieldType<Schedule>(
    shape: items.shape,
    read: { node, context in
      guard let all = items.read(node, context) else { return nil }
      if case .sequence(let nodes) = node.content {
        for child in nodes.dropLast() where child["then"] != nil {
          context.report(
            .conflictingFields, child.location, "'then' is not the last item",
            hint: "move it to the end")
        }
        for child in nodes.drop(while: { $0["start"] != nil }) where child["start"] != nil {
          context.report(
            .conflictingFields, child.location, "'start' follows another kind of step",
            hint: "move it to the beginning; after a crash, write 'restart'")
        }
      }
      return Schedule(
        all.compactMap(\.step), continuesAfterLastStep: all.last?.ending == .run)
    },
    write: { _ in nil })

  /// Accepts `client 0` or `{node: client 0}`.
  private static let clientNode = FieldType<NodeID>(
    shape: .either([
      FieldType<NodeID>.node.shape, .object(name: "a client", fields: [clientField.summary]),
    ]),
    read: { node, context in
      guard case .mapping = node.content else { return FieldType<NodeID>.node.read(node, context) }
      return FieldType<NodeID>.mappingWithFields("a client", [clientField]) { $0[clientField] }
        .read(node, context)
    },
    write: { _ in nil })

  private static let clientField = Field(
    "node", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)), "The client.")
}

/// Declares and parses the fields of `deliver:`.
enum DeliveryFields {
  private static let type = Field(
    "type", FieldType<String>.messageType,
    absent: .required(placeholder: ""), "The type of the message.")
  private static let from = Field(
    "from", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)), "The sender.")
  private static let to = Field(
    "to", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)), "The receiver.")
  private static let nth = Field(
    "nth", FieldType<Int>.integerInRange(1...1_000_000), "1",
    "Selects among the matching messages in flight; 1 is the oldest.")
  private static let keep = Field(
    "keep", FieldType<Bool>.boolean, "false",
    "Whether a copy stays in flight, to be delivered again.")
  private static let flip = Field(
    "flip", FieldType<Int>.integerInRange(0...8_388_607).optional,
    absent: .value(nil, description: "none"),
    "The bit of the message's canonical bytes that flips on the way, from 0.")

  static let kind = FieldType<Schedule.Step>.mappingWithFields(
    "a delivery", [type, from, to, nth, keep, flip]
  ) {
    Schedule.Step(
      .deliver(
        label: $0.context.system.messages.indexOrZero(of: $0[type]), from: $0[from], to: $0[to],
        nth: $0[nth]),
      keepsCopy: $0[keep], flippedBit: $0[flip])
  }
}

/// Declares and parses the fields of `timer:`.
enum TimerFields {
  private static let node = Field(
    "node", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)),
    "The node that set the timer.")
  private static let name = Field(
    "name", FieldType<String>.nameDeclaredBySystem("timer", .unknownTimer) { $0.system.timers },
    absent: .required(placeholder: ""), "The name, as the system declares it.")
  private static let nth = Field(
    "nth", FieldType<Int>.integerInRange(1...1_000_000), "1",
    "Which pending timer of that name; 1 is the first to fire.")

  static let kind = FieldType<Schedule.Action>.mappingWithFields("a timer", [node, name, nth]) {
    .timer(label: $0.context.system.timers.indexOrZero(of: $0[name]), node: $0[node], nth: $0[nth])
  }
}

/// Declares and parses the fields of `stored:`.
enum StoreAcknowledgementFields {
  private static let node = Field(
    "node", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)),
    "The node that owns the store.")
  private static let store = Field(
    "store",
    FieldType<String>.nameDeclaredBySystem("store", .unknownStore) { $0.system.stores.map(\.name) },
    absent: .required(placeholder: ""), "The name, as the system declares it.")
  private static let nth = Field(
    "nth", FieldType<Int>.integerInRange(1...1_000_000), "1",
    "For twins: picks the copy that holds the nth pending write. Its oldest write completes.")
  private static let fails = Field(
    "fails", FieldType<Bool>.boolean, "false", "Whether the write fails.")

  static let kind = FieldType<Schedule.Step>.mappingWithFields(
    "an acknowledgement", [node, store, nth, fails]
  ) {
    let index = $0.context.system.stores.map(\.name).indexOrZero(of: $0[store])
    var step = Schedule.Step(.stored(node: $0[node], store: StoreID(index), nth: $0[nth]))
    step.fails = $0[fails]
    return step
  }
}

extension [String] {
  /// Returns the index of a name, or 0 for an unknown name, which has already been reported.
  func indexOrZero(of name: String) -> UInt8 { UInt8(firstIndex(of: name) ?? 0) }
}
