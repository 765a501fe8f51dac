import NocturneFormatting
import NocturneOutcomes

/// A view and a slot. Both are 0 where a system has none.
package struct Position: Hashable, Comparable {
  package var view: UInt32
  package var slot: UInt64

  package init(view: UInt32 = 0, slot: UInt64 = 0) {
    self.view = view
    self.slot = slot
  }

  /// The number in the names of its hashes.
  package var number: UInt64 { slot > 0 ? slot : UInt64(view) }

  /// Whether it is an earlier view. In some protocols, each slot begins with view 0 again.
  package func isOlder(than other: Self) -> Bool { view < other.view && slot <= other.slot }

  package static func < (left: Self, right: Self) -> Bool {
    (left.view, left.slot) < (right.view, right.slot)
  }
}

/// A message of a trace, sent or delivered.
package struct TracedMessage {
  package let label: String
  package let position: Position
  /// The number in the sender's name.
  package let sender: String
  package let parts: [ValuePart]

  package init(deliveredBy event: TraceEntry) {
    label = event.label
    position = Position(view: event.view, slot: event.slot)
    sender = (event.from ?? "").filter(\.isNumber)
    parts = event.message
  }

  package init(_ sent: TraceEntry.SentMessage, from node: String, isOriginal: Bool = false) {
    label = sent.label
    position = Position(view: sent.view, slot: sent.slot)
    sender = node.filter(\.isNumber)
    parts = isOriginal ? sent.original : sent.message
  }

  /// Its plain fields, without the cases of the enumerations that only name its type.
  package var body: TraceValue {
    var value = TraceValue(parts)?.plain ?? TraceValue(shape: .record, text: "")
    while value.shape == .record, value.parts.count == 1,
      value.parts[0].shape == .record || isType(value.parts[0].key)
    {
      value = value.parts[0]
    }
    value.key = ""
    if value.shape == .record {
      value.parts.removeAll { $0.isScalar && isType($0.text) }
      return value
    }
    let isEmpty = value.isScalar && (["null", "None"].contains(value.text) || isType(value.text))
    return TraceValue(shape: .record, text: "", parts: isEmpty ? [] : [value])
  }

  private func isType(_ word: String) -> Bool {
    word.lowercased() == label.lowercased().filter { $0 != "_" }
  }
}

/// Writes the messages and facts of one run, without what their row and their sender say already.
package struct MessageWriter {
  package let names: ShortNames
  /// The types of which some message has a view or a slot.
  package private(set) var positionedTypes: Set<String> = []
  /// For each type, the fields that repeat the view, the slot or the sender.
  private var redundant: [String: Set<String>] = [:]
  /// For each type, the fields that have the same value in all messages.
  private var constant: [String: Set<String>] = [:]
  /// The fields that several types share, and that never change, such as `epoch 0`.
  private var common: Set<TraceValue> = []
  /// Whether a message belongs to view 0. If not, that is only the time before the first round.
  package private(set) var hasViewZero = false
  /// The hashes under which nodes keep values, such as blocks.
  private var hashes: [[TraceValue]: String] = [:]

  private let written = Written()

  /// The texts so far. A message is written for its sender, its facts and each receiver.
  private final class Written {
    struct Key: Hashable {
      let position: Position
      let texts: [String]
      let depths: [UInt8]
      let isWhole: Bool

      init(_ message: TracedMessage, isWhole: Bool) {
        position = message.position
        texts = [message.label, message.sender] + message.parts.flatMap { [$0.key, $0.text] }
        depths = message.parts.map(\.depth)
        self.isWhole = isWhole
      }
    }

    var texts: [Key: String] = [:]
  }

  /// The most characters for the fields of a message or a fact, and for those of evidence.
  private let room: Int
  private static let roomForEvidence = 420

  private static let fieldNames = (
    view: ["view", "round", "term"], slot: ["slot", "height", "sequence", "seq"],
    sender: ["sender", "signer", "from", "author", "voter", "node", "replica"]
  )

  /// Learns from these events. Their `names` may come from more.
  package init(_ events: [TraceEntry], names: ShortNames, room: Int = 72) {
    self.room = room
    self.names = names
    var examples: [String: [(message: TracedMessage, body: TraceValue)]] = [:]
    for event in events {
      let delivered = event.from != nil && event.forged == nil && !event.isCorrupted
      let messages =
        event.sends.filter { $0.forged == nil }.map { TracedMessage($0, from: event.node) }
        + (delivered && event.sends.isEmpty ? [TracedMessage(deliveredBy: event)] : [])
      for message in messages {
        if message.position != Position() { positionedTypes.insert(message.label) }
        if examples[message.label]?.count ?? 0 < 200 {
          examples[message.label, default: []].append((message, message.body))
        }
      }
      if event.from != nil, event.view > 0 || event.slot > 0 { positionedTypes.insert(event.label) }
      for change in event.changes { learnHash(from: change) }
    }
    for (label, all) in examples { learnFields(of: label, from: all) }
    hasViewZero = positionedTypes.contains { label in
      examples[label]?.contains { $0.message.position == Position() } ?? false
    }
    let fields = examples.values.flatMap { Set($0.flatMap(\.body.parts)) }
    for (key, all) in Dictionary(grouping: fields, by: \.key)
    where all.count > 2 && Set(all).count == 1 && key.first?.isLetter == true {
      if all[0].isScalar, !names.isHash(all[0].text) { common.insert(all[0]) }
    }
  }

  private mutating func learnHash(from change: StateChange) {
    guard let hash = change.keys.last?.unquoted, names.isHash(hash),
      let value = TraceValue(change.value)?.plain
    else { return }
    for content in [value] + value.parts where content.shape == .record && content.parts.count > 1 {
      hashes[content.parts] = hash
    }
  }

  private mutating func learnFields(
    of label: String, from all: [(message: TracedMessage, body: TraceValue)]
  ) {
    for key in all[0].body.parts.map(\.key) {
      let values = all.map { $0.body[key] }
      let varies = values.contains { $0 != values[0] }
      func repeats(_ names: [String], _ known: (TracedMessage) -> String) -> Bool {
        // A field of another name may equal the view by chance.
        names.contains(key) && all.allSatisfy { $0.body[key]?.text == known($0.message) }
      }
      let hasPosition = positionedTypes.contains(label)
      if hasPosition && repeats(Self.fieldNames.view, { "\($0.position.view)" })
        || hasPosition && repeats(Self.fieldNames.slot, { "\($0.position.slot)" })
        || repeats(Self.fieldNames.sender, \.sender)
      {
        redundant[label, default: []].insert(key)
      }
      if !varies, all.count > 1 { constant[label, default: []].insert(key) }
    }
  }

  /// The fields that the row and the sender do not show. Equal votes have equal fields.
  package func fields(of message: TracedMessage) -> [TraceValue] {
    let known = ["\(message.position.view)", "\(message.position.slot)", message.sender]
    return message.body.parts.filter {
      redundant[message.label]?.contains($0.key) != true || !known.contains($0.text)
    }
  }

  /// Such as `VOTE A3`, `PROPOSE A3(parent A2)` or `PROMISE(ballot 3, accepted none)`.
  ///
  /// - Parameter number: The view or slot for new names, if the message has none.
  package func text(of message: TracedMessage, number: UInt64, isWhole: Bool = false) -> String {
    let key = Written.Key(message, isWhole: isWhole)
    if let known = written.texts[key] { return known }
    let text = newText(of: message, number: number, isWhole: isWhole)
    written.texts[key] = text
    return text
  }

  private func newText(of message: TracedMessage, number: UInt64, isWhole: Bool) -> String {
    let own = message.position.number
    let writer = ValueWriter(names: names, number: own > 0 ? own : number)
    var fields = fields(of: message)
    if !isWhole, !fields.allSatisfy(common.contains) { fields.removeAll(where: common.contains) }
    let body = message.body.parts
    if let block = name(ofBlock: body, writer)
      ?? name(ofBlock: body.filter { !Self.fieldNames.sender.contains($0.key) }, writer)
    {
      if !isWhole { return "\(message.label) \(block)" }
      return
        "\(message.label) \(block.prefix { $0 != "(" })(\(list(fields, of: message.label, writer, room: Self.roomForEvidence)))"
    }
    var head = message.label
    if let index = fields.firstIndex(where: { hashes[$0.parts] != nil }),
      let block = name(ofBlock: fields[index].parts, writer)
    {
      if !isWhole { fields.remove(at: index) }
      head += " " + (isWhole ? String(block.prefix { $0 != "(" }) : block)
    } else if fields.count == 1, names.isHash(fields[0].text) {
      return "\(head) \(writer.short(fields[0].text))"
    }
    let text = list(fields, of: message.label, writer, room: isWhole ? Self.roomForEvidence : room)
    return head + (text.isEmpty ? "" : head == message.label ? "(\(text))" : " with " + text)
  }

  /// The same outside a row, so with its view and its slot.
  package func placedText(of message: TracedMessage, isWhole: Bool = false) -> String {
    let position = message.position
    let view = position.view > 0 ? ["view \(position.view)"] : []
    let place = view + (position.slot > 0 ? ["slot \(position.slot)"] : [])
    return text(of: message, number: 0, isWhole: isWhole)
      + (place.isEmpty ? "" : " of " + place.joined(separator: " "))
  }

  /// Shortens the long fields until all fit, and then leaves out those that never change.
  private func list(_ fields: [TraceValue], of label: String, _ writer: ValueWriter, room: Int)
    -> String
  {
    let varying = fields.filter { constant[label]?.contains($0.key) != true }
    var text = ""
    for (fields, share) in [(fields, room), (fields, room / 2), (varying, room / 2), (varying, 20)]
    where text.isEmpty || text.count > room && !fields.isEmpty {
      text = fields.map { writer.text(ofField: $0, room: share) }.joined(separator: ", ")
    }
    return Text.truncated(text, to: room)
  }

  /// A proposal rarely has its own hash. But a node that keeps it under that hash gives it a name.
  private func name(ofBlock parts: [TraceValue], _ writer: ValueWriter) -> String? {
    guard let hash = hashes[parts] else { return nil }
    let name = writer.short(hash)
    let links = parts.compactMap { part in
      writer.hashes(in: part).flatMap { $0 == name ? nil : "\(part.key) \($0)" }
    }
    return name + (links.isEmpty ? "" : "(\(links.joined(separator: ", ")))")
  }

  /// Such as `certified A3` or `committed(height 2, block A2)`.
  package func text(ofFact fact: String, at node: String, in position: Position) -> String {
    let name = TraceEntry.name(ofFact: fact)
    var list = names.known.namingClients(in: fact).drop { $0 != "(" }.dropFirst().dropLast()
    if list.utf8.contains(UInt8(ascii: "\"")) {
      list = list.replacing(/"(\w{8,})"/) { names.isHash($0.1) ? $0.1 : $0.0 }
    }
    var fields = list.split(separator: ", ").map { field in
      field.split(separator: ":" as Character, maxSplits: 1).joined()[...]
    }
    fields.removeAll { field in
      ["node", "replica"].contains { field == "\($0) \(node.filter(\.isNumber))" }
    }
    let hashes = fields.compactMap { $0.split(separator: " ").last }.filter { names.isHash($0) }
    if !hashes.isEmpty {
      var known = common.map { "\($0.key) \($0.text)" }
      if position.slot > 0 {
        known += Self.fieldNames.slot.map { "\($0) \(position.slot)" }
        known += Self.fieldNames.view.map { "\($0) \(position.view)" }
      }
      fields.removeAll { known.contains(String($0)) }
    }
    let rest = fields.filter { field in
      !Self.fieldNames.view.contains { field.hasPrefix($0 + " ") }
    }
    let number = fields.lazy.filter { !rest.contains($0) }.compactMap {
      $0.split(separator: " ").last.flatMap { UInt64($0) }
    }.first
    let writer = ValueWriter(
      names: names, number: position.slot > 0 ? position.slot : number ?? position.number)
    let verb = (fact.first == "-" ? "no longer " : "") + name
    // The name of a hash has its view.
    if rest.count == 1, hashes.count == 1, case let short = writer.short(String(hashes[0])),
      number == nil || UInt64(short.dropFirst()) ?? 1 == max(number ?? 0, 1)
    {
      return "\(verb) \(short)"
    }
    let text = Text.truncated(writer.short(fields.joined(separator: ", ")), to: room)
    return verb + (fields.isEmpty ? "" : "(\(text))")
  }
}
