import NocturneDeterminism
import NocturneMachine

/// The latest different messages that a mutator has seen, with an index of their values.
@Canonical
struct EarlierMessages<S: System>: Canonical {
  /// A changed message, with the words for the trace.
  @Canonical
  struct Mutation: Canonical {
    let message: S.Message
    let description: String
  }

  @Canonical
  struct Entry: Canonical {
    let message: S.Message
    /// Nil until the mutator has tried to change the message. A resend gets the same changes.
    var mutations: [Mutation]?
    var index = ValueIndex()
  }

  /// Oldest first.
  var entries: [Entry] = []
  /// The label and the view of each entry. A search in them copies no message.
  private var keys: [UInt64] = []
  private(set) var received: [S.Message] = []

  private static var limit: Int { 48 }

  var all: [S.Message] { entries.map(\.message) }

  private static func key(of message: S.Message) -> UInt64 {
    UInt64(message.label) << 32 | UInt64(message.view)
  }

  /// Returns the messages of the same type from earlier views.
  func messages(before message: S.Message) -> [S.Message] {
    let range = UInt64(message.label) << 32..<Self.key(of: message)
    return keys.indices.filter { range.contains(keys[$0]) }.map { entries[$0].message }
  }

  /// Returns the position of the message's entry.
  @discardableResult
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func add(_ message: S.Message, isReceived: Bool) -> Int {
    let key = Self.key(of: message)
    for position in keys.indices.reversed()
    where keys[position] == key && entries[position].message == message {
      return position
    }
    if entries.count == Self.limit { _ = (entries.removeFirst(), keys.removeFirst()) }
    if isReceived { received.append(message) }
    if received.count > 32 { received.removeFirst() }
    entries.append(Entry(message: message))
    keys.append(key)
    return entries.count - 1
  }

  /// Returns the index of a message, and keeps it for the next call.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func index(of message: S.Message) -> ValueIndex {
    let position = add(message, isReceived: false)
    if entries[position].index.fields.isEmpty { entries[position].index = ValueIndex(of: message) }
    return entries[position].index
  }

  /// Returns the encoding of another value for a field, from a random message.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func value(for field: MessageField, in bytes: [UInt8], _ random: inout RandomStream)
    -> [UInt8]?
  {
    // Reflection is slow, so only some searches index a further message.
    var mayIndex = entries.count < 8 || random.randomBelow(8) == 0
    var order = Array(entries.indices)
    random.shuffle(&order)
    let isNumber = field.isNumber
    for position in order {
      if entries[position].index.fields.isEmpty {
        guard mayIndex else { continue }
        mayIndex = false
        entries[position].index = ValueIndex(of: entries[position].message)
      }
      let other = entries[position].index.value(like: field, isNumber: isNumber, &random)
      if let other, !other.elementsEqual(bytes[field.range]) { return other }
    }
    return nil
  }
}

/// The values inside a message. Of a list, it has only the first and the last item.
///
/// Reflection is slow, so a message gets one index for all attempts to change it.
struct ValueIndex: Canonical {
  private(set) var bytes: [UInt8] = []
  /// The first is the whole message.
  private(set) var fields: [MessageField] = []
  /// The names of the others, each once.
  private var names: [String?] = []

  init() {}

  init(of message: any Canonical) {
    bytes = message.canonicalBytes
    fields = MessageField(message, count: bytes.count).descendants(in: bytes, onlyEnds: true)
    for field in fields.dropFirst() where !names.contains(field.name) { names.append(field.name) }
    names.sort { $0 ?? "" < $1 ?? "" }
  }

  /// Returns a value that has the name with this number, counted in a circle.
  func field(_ number: Int, _ random: inout RandomStream) -> MessageField {
    if names.isEmpty { return fields[0] }
    let name = names[number % names.count]
    return fields[random.pick(fields.indices.dropFirst().filter { fields[$0].name == name }) ?? 0]
  }

  /// Returns the encoding of a value of the same type. A number must have the same name too.
  func value(like field: MessageField, isNumber: Bool, _ random: inout RandomStream) -> [UInt8]? {
    let fitting = fields.indices.filter {
      fields[$0].kind == field.kind
        && (!isNumber || field.name == nil || fields[$0].name == field.name)
    }
    return random.pick(fitting).map { fields[$0].value.canonicalBytes }
  }

  // Written by hand, because an index follows from its message.
  static func == (_: Self, _: Self) -> Bool { true }
  static var untrustedType: Any.Type? { nil }

  func encode(into writer: inout CanonicalWriter) {}
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {}
}

extension RandomStream {
  /// Returns a random element; nil if there is none.
  package mutating func pick<Element>(_ list: [Element]) -> Element? {
    list.isEmpty ? nil : list[Int(randomBelow(UInt64(list.count)))]
  }
}
