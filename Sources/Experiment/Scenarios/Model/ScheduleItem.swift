import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// An item of `schedule:`: either a step or the final `then:`.
struct ScheduleItem: Equatable, Sendable {
  /// The input that a step selects. Each kind of step uses some of the properties.
  struct Input: Equatable, Sendable {
    /// The type of the message, the timer or the store.
    var label: UInt8 = 0
    var sender = NodeID(0)
    var node = NodeID(0)
    var nth = 1
    var keepsCopy = false
    var fails = false
    var flippedBit: Int?
    var bytes: [UInt8] = []
  }

  enum Healing: String, CaseIterable, Sendable { case core }
  enum Ending: String, CaseIterable, Sendable { case stop, run }

  var start, crash, restart: NodeID?
  var deliver, timer, stored, client, say: Input?
  var reset: NodeSet?
  var heal: Healing?
  var at: Ticks?
  var choices: [Int] = []
  var surviving: [Int] = []
  var ending: Ending?

  var step: Schedule.Step? {
    let actions: [Schedule.Action?] = [
      deliver.map { .deliver(label: $0.label, from: $0.sender, to: $0.node, nth: $0.nth) },
      stored.map { .stored(node: $0.node, store: StoreID($0.label), nth: $0.nth) },
      timer.map { .timer(label: $0.label, node: $0.node, nth: $0.nth) },
      say.map { .inject(label: $0.label, from: $0.sender, to: $0.node, message: $0.bytes) },
      client.map { .client(node: $0.node) }, start.map { .start($0) }, crash.map { .crash($0) },
      restart.map { .restart($0) }, heal.map { _ in .heal },
      reset.map(Array.init).flatMap { $0.count == 2 ? .reset($0[0], $0[1]) : nil },
    ]
    guard let action = actions.compactMap(\.self).first else { return nil }
    var step = Schedule.Step(
      action, at: at, keepsCopy: deliver?.keepsCopy ?? false, flippedBit: deliver?.flippedBit)
    step.choices = choices
    step.survivingWrites = surviving
    step.fails = stored?.fails ?? false
    return step
  }
}

extension ScheduleItem {
  init(_ step: Schedule.Step) {
    self.init(
      at: step.isFirstStart ? nil : step.at, choices: step.choices, surviving: step.survivingWrites)
    switch step.action {
    case .deliver(let label, let from, let to, let nth):
      deliver = Input(
        label: label, sender: from, node: to, nth: nth, keepsCopy: step.keepsCopy,
        flippedBit: step.flippedBit)
    case .timer(let label, let node, let nth): timer = Input(label: label, node: node, nth: nth)
    case .stored(let node, let store, let nth):
      stored = Input(label: store.index, node: node, nth: nth, fails: step.fails)
    case .inject(let label, let from, let to, let bytes):
      say = Input(label: label, sender: from, node: to, bytes: bytes)
    case .client(let node): client = Input(node: node)
    case .start(let node): start = node
    case .crash(let node): crash = node
    case .restart(let node): restart = node
    case .reset(let one, let other): reset = [one, other]
    case .heal: heal = .core
    }
  }

  /// Accepts the steps. Only the first items may be `start:`, and only the last may be `then:`.
  static let list = FieldType<[Self]>.list(of: type, maxCount: 100_000).checked {
    _, node, context in
    for child in node.items.dropLast() where child["then"] != nil {
      context.report(
        .conflictingFields, child.location, "'then' is not the last item",
        hint: "move it to the end")
    }
    for child in node.items.drop(while: { $0["start"] != nil }) where child["start"] != nil {
      context.report(
        .conflictingFields, child.location, "'start' follows another kind of step",
        hint: "move it to the beginning; after a crash, write 'restart'")
    }
  }

  private static let actions: [Field<Self>] = [
    Field("start", \.start, .nodeOrTwin, ifNil: "no start")
      .about("Gives `choices` to a node's first start. It stands before all other steps."),
    Field("deliver", \.deliver, delivery, ifNil: "no delivery")
      .about("Delivers a message that is in flight."),
    Field("timer", \.timer, timeout, ifNil: "no timer").about("Fires a timer."),
    Field("stored", \.stored, acknowledgement, ifNil: "no acknowledgement")
      .about("Completes a store's oldest pending write."),
    Field("client", \.client, request, ifNil: "no client")
      .about("Lets a client send its next command."),
    Field("crash", \.crash, .nodeOrTwin, ifNil: "no crash").about("Crashes a node."),
    Field("restart", \.restart, .nodeOrTwin, ifNil: "no restart").about(
      "Restarts a node."),
    Field("reset", \.reset, .nodes, ifNil: "no reset")
      .about("Resets the connection between these two servers, in a system with connections."),
    Field("say", \.say, forgery, ifNil: "no forged message")
      .about("A Byzantine node sends a forged message, which arrives at once."),
    Field("heal", \.heal, .enumKeyword("healing"), ifNil: "no healing")
      .about("Stabilises the core of `liveness:`, once; messages in flight are lost."),
  ]

  static let type = FieldType.mapping("a step", Self()) {
    actions
    Field("at", \.at, .duration, ifNil: "at once").about("The time of the step.")
    Field(
      "choices", \.choices, .list(of: .integerInRange(0...1 << 53), maxCount: 100_000),
      .described("the seed decides")
    )
    .about("The answers to the node's choices in this step, each from 0. Further choices get 0.")
    Field("surviving", \.surviving, .list(of: .integerInRange(1...1_000_000)), .described("none"))
      .about(
        "With `crash`: the pending writes that are durable but never acknowledged; 1 is the",
        "oldest.")
    Field("then", \.ending, .enumKeyword("ending"), ifNil: "stop")
      .about("As the last item: whether the run stops or continues in time order.")
  } check: { item, section in
    let given = actions.count(where: section.has) + (section.has(\.ending) ? 1 : 0)
    if given != 1 {
      section.report(
        .conflictingFields, "a step does one thing, not \(given)",
        hint: "one of: \(actions.map(\.name).joined(separator: ", ")), then")
    }
    if section.has(\.start) { section.reject([\.at], "on 'start': all nodes start at 0") }
    if !section.has(\.crash) { section.reject([\.surviving], "without 'crash'") }
    if let ends = item.reset, ends.count != 2 {
      section.report(.outOfRange, at: \.reset, "a connection has two ends, not \(ends.count)")
    }
    if [\Self.crash, \Self.reset, \Self.heal, \Self.ending].contains(where: section.has) {
      section.reject([\.choices], "here, because the item is not a step of a node")
    }
  }

  private static let position = FieldType<Int>.integerInRange(1...1_000_000)
  private static let messageType = Field<Input>("type", \.label, .message, .required).about(
    "The type of the message.")
  private static let receiver = Field<Input>("to", \.node, .node, .required).about("The receiver.")

  private static let delivery = FieldType.mapping("a delivery", Input()) {
    messageType
    Field("from", \.sender, .node, .required).about("The sender.")
    receiver
    Field("nth", \.nth, position)
      .about("Selects among the matching messages in flight; 1 is the oldest.")
    Field("keep", \.keepsCopy, .boolean)
      .about("Whether a copy stays in flight, to be delivered again.")
    Field("flip", \.flippedBit, .integerInRange(0...8_388_607), ifNil: "none")
      .about("The bit of the message's canonical bytes that flips on the way, from 0.")
  }

  private static let timeout = FieldType.mapping("a timer", Input()) {
    Field("node", \.node, .node, .required).about("The node that set the timer.")
    Field("name", \.label, .timer, .required).about("The name, as the system declares it.")
    Field("nth", \.nth, position).about("Which pending timer of that name; 1 is the first to fire.")
  }

  private static let acknowledgement = FieldType.mapping("an acknowledgement", Input()) {
    Field("node", \.node, .node, .required).about("The node that owns the store.")
    Field("store", \.label, .label("store", .unknownStore) { $0.stores.map(\.name) }, .required)
      .about("The name, as the system declares it.")
    Field("nth", \.nth, position)
      .about(
        "For twins: picks the copy that holds the nth pending write. Its oldest write",
        "completes.")
    Field("fails", \.fails, .boolean).about("Whether the write fails.")
  }

  /// Accepts `client 0` or `{node: client 0}`.
  private static let request = FieldType.mapping("a client", Input()) {
    Field("node", \.node, .node, .required).about("The client.")
  }.orShort(.node) { Input(node: $0) }

  private static let forgery = FieldType.mapping("a forged message", Input(label: .max)) {
    messageType
    Field("from", \.sender, .node, .required)
      .about(
        "The sender, a node under `byzantine:`. It signs with its own key, whatever",
        "signature the bytes have.")
    receiver
    Field("message", \.bytes, .hexadecimal, .required).about("The message's canonical bytes.")
  } check: { input, section in
    let system = section.context.system
    if input.bytes.isEmpty || system.isUnknown { return }
    guard let actual = system.messageType(input.bytes) else {
      return section.report(
        .badValue, at: \.bytes, "the bytes are not a message of the system '\(system.name)'",
        hint: "'nocturne check --save' writes the canonical bytes of what Byzantine nodes construct"
      )
    }
    guard let type = system.messages.dropFirst(Int(input.label)).first, type != actual else {
      return
    }
    section.report(
      .conflictingFields, at: \.bytes, "the bytes are a message of type \(actual), not \(type)",
      hint: "write 'type: \(actual)', or other bytes")
  }
}

extension FieldType where Value == [UInt8] {
  /// At least one byte, as pairs of hexadecimal digits.
  static var hexadecimal: FieldType {
    FieldType.scalar(
      "bytes in hexadecimal digits", example: "00ff", pattern: "^([0-9a-fA-F][0-9a-fA-F])+$",
      parse: { (text, _) throws(ScalarParseError) -> [UInt8] in
        let digits = text.utf8.compactMap { UInt8(String(UnicodeScalar($0)), radix: 16) }
        guard digits.count == text.utf8.count, !digits.isEmpty, digits.count % 2 == 0 else {
          throw ScalarParseError(
            .badValue, "expected bytes in hexadecimal digits, found '\(text.prefix(60))'",
            hint: "two digits of 0 to 9 and a to f for each byte, as in '00ff'")
        }
        return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
      }, write: \.hex)
  }
}
