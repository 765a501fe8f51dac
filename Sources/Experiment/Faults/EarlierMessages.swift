package import Determinism
import Machine

/// The latest different messages that a mutator has sent or received, with an index of their values.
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
    let label: UInt8
    let isReceived: Bool
    /// Whether the mutator has tried to change the message. A resend gets the same `mutation`.
    var isTried = false
    var mutation: Mutation?
    var index = ValueIndex()
  }

  /// Oldest first.
  var entries: [Entry] = []

  private static var limit: Int { 48 }
  /// Reflection is slow, so one search indexes only so many further messages.
  private static var maxNewIndexes: Int { 1 }

  var all: [S.Message] { entries.map(\.message) }
  var received: [S.Message] { entries.filter(\.isReceived).suffix(32).map(\.message) }

  /// Returns the position of the message's entry.
  @discardableResult
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func add(_ message: S.Message, isReceived: Bool) -> Int {
    let label = message.label
    if let known = entries.indices.last(where: {
      entries[$0].label == label && entries[$0].message == message
    }) {
      return known
    }
    if entries.count == Self.limit { entries.removeFirst() }
    entries.append(Entry(message: message, label: label, isReceived: isReceived))
    return entries.count - 1
  }

  /// Returns the encoding of another value for a field, from a random message.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func value(for field: MessageField, in bytes: [UInt8], _ random: inout RandomStream)
    -> [UInt8]?
  {
    var (order, newIndexes) = (Array(entries.indices), 0)
    random.shuffle(&order)
    let (kind, name) = (ObjectIdentifier(type(of: field.value)), field.isNumber ? field.name : nil)
    for position in order {
      if entries[position].index.values.isEmpty {
        if newIndexes == Self.maxNewIndexes { continue }
        newIndexes += 1
        entries[position].index = ValueIndex(of: entries[position].message)
      }
      let values = entries[position].index.values
      let fitting = values.indices.filter {
        values[$0].kind == kind && (name == nil || values[$0].name == name)
      }
      guard let other = random.pick(fitting).map({ values[$0].value.canonicalBytes }) else {
        continue
      }
      if !other.elementsEqual(bytes[field.range]) { return other }
    }
    return nil
  }
}

/// The values inside a message. Of a list, it has only the first and the last item.
struct ValueIndex: Canonical {
  private(set) var values: [(kind: ObjectIdentifier, name: String?, value: any Canonical)] = []

  init() {}

  init(of message: any Canonical) { add(message, named: nil) }

  private mutating func add(_ value: any Canonical, named name: String?) {
    values.append((ObjectIdentifier(type(of: value)), name, value))
    for child in MessageField.children(of: value, onlyEndsOfList: true) {
      add(child.value, named: child.name ?? name)
    }
  }

  // Written by hand, because an index follows from its message.
  static func == (_: Self, _: Self) -> Bool { true }
  func encode(into writer: inout CanonicalWriter) {}
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {}
}

extension RandomStream {
  /// Returns a random element; nil if there is none.
  package mutating func pick<Element>(_ list: [Element]) -> Element? {
    list.isEmpty ? nil : list[Int(randomBelow(UInt64(list.count)))]
  }
}
