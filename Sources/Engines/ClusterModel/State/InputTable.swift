import NocturneDeterminism
import NocturneFaults

/// The properties of an input that a search needs, whatever its type.
struct InputSummary {
  let isMessage: Bool
  /// The sender's index; `.max` for a timer.
  let sender: UInt16
  let label: UInt8
  let view: UInt32
  /// The ID of the same input without a due time.
  let identity: UInt32
  /// The position of the message or timer in `NodeValues`.
  let valueIndex: UInt32
  var deadline = Deadline()
  /// Whether this timer brings a request of the operator.
  var isRequest = false
  /// Set for a forgery that counts against `perTypeViewSlot`.
  var forgeryKey: ForgeryKey?
}

/// Gives each message and timer an ID, and keeps lists of them in canonical order.
final class InputTable {
  let rules: ClusterRules
  /// The canonical bytes of each `PendingInput`, followed by its deadline if it has one.
  private(set) var encodings = Interner<[UInt8]>()
  var summaries: [InputSummary] = []

  init(_ rules: ClusterRules) { self.rules = rules }

  subscript(input: UInt32) -> InputSummary { summaries[Int(input)] }

  /// Returns the ID for an encoding. If it is new, the caller must append its summary.
  func intern(_ bytes: [UInt8]) -> (id: UInt32, isNew: Bool) {
    let id = encodings.intern(bytes: bytes) { bytes }
    return (id, Int(id) == summaries.count)
  }

  /// Returns the ID of a timer with another deadline. It has the same place in an inbox.
  func timer(_ input: UInt32, due deadline: Deadline) -> UInt32 {
    var summary = self[input]
    if deadline == Deadline() { return summary.identity }
    precondition(!summary.isMessage, "not a timer")
    summary.deadline = deadline
    let (id, isNew) = intern(encodings[summary.identity] + deadline.canonicalBytes)
    if isNew { summaries.append(summary) }
    return id
  }

  /// Compares two inputs by their canonical bytes, since IDs depend on the order of discovery.
  func precedes(_ input: UInt32, _ other: UInt32) -> Bool {
    encodings[input].lexicographicallyPrecedes(encodings[other])
  }

  /// Inserts a message or timer into an inbox, preserving the canonical order.
  ///
  /// - Parameter receiver: The owner of the inbox; nil if the input is from the node itself.
  func insert(_ input: UInt32, into inbox: inout [UInt32], of receiver: Int? = nil) {
    let isOnConnection = receiver.map { rules.isOnConnection(self[input], to: $0) } ?? false
    let isMessage = self[input].isMessage
    let sender = self[input].sender
    if isMessage, rules.bounds.network == .set, inbox.contains(input) { return }
    let position =
      isMessage && rules.bounds.network == .fifo || isOnConnection
      ? inbox.firstIndex { !self[$0].isMessage || self[$0].sender > sender }
      : inbox.firstIndex { !precedes($0, input) }
    inbox.insert(input, at: position ?? inbox.count)
  }

  /// Returns the ID of an input in an inbox, with its due time; nil if it is not there.
  func find(_ identity: UInt32, in inbox: [UInt32]) -> UInt32? {
    inbox.first { self[$0].identity == identity }
  }

  /// Encodes a list of inputs by their fingerprints, after a tag.
  func encoding(of list: [UInt32], tag: UInt32) -> [UInt8] {
    var writer = CanonicalWriter(capacity: 16 * list.count + 8)
    writer.put(tag)
    for input in list {
      let key = encodings.fingerprintOfValue(input)
      writer.put(key.high)
      writer.put(key.low)
    }
    return writer.bytes
  }
}
