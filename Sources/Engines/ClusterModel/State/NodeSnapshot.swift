import Determinism
import Machine

/// A node's state and stores, without its inbox.
struct NodeSnapshot<N: Node>: Sendable {
  @Canonical
  struct Write: Canonical {
    let record: N.S.Record
    @Omissible(.recoveryState) let ticket: WriteTicket

    init(_ record: N.S.Record, _ ticket: WriteTicket) {
      (self.record, self.ticket) = (record, ticket)
    }
  }

  /// A store's durable records and writes in flight.
  struct Store: Canonical {
    var durable: [Write] = []
    var pending: [Write] = []
    /// The ticket (write number) up to which the node has deleted its records.
    var deletedUpTo: WriteTicket?

    init() {}

    func encode(into writer: inout CanonicalWriter) {
      writer.encode(durable)
      writer.encode(pending)
      // `deletedUpTo` affects only writes in flight, so omit it if there are none.
      writer.put(pending.isEmpty ? 0 : (deletedUpTo?.number ?? 0) + (deletedUpTo == nil ? 0 : 1))
    }

    init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
      durable = try reader.decode()
      pending = try reader.decode()
      let number = try reader.take(UInt32.self)
      deletedUpTo = number == 0 ? nil : WriteTicket(number - 1)
    }
  }

  let nodeIndex: UInt16
  /// The node; nil while it is down.
  var node: N?
  var stores: [Store]
  var nextTicket: UInt32 = 0
  /// The sorted indices of received forged messages that count against `maxForgeriesPerSlot`.
  var receivedForgeries: [UInt16] = []
  /// Whether the node has restarted. With a budget of one crash, it then cannot crash again.
  var hasRestarted = false
  /// The remaining number of firings in each timer budget.
  var timerBudgets: [UInt8]

  init(nodeIndex: Int, stores: Int, timerBudgets: [UInt8]) {
    self.nodeIndex = UInt16(nodeIndex)
    self.stores = Array(repeating: Store(), count: stores)
    self.timerBudgets = timerBudgets
  }

  /// Returns the canonical encoding, which includes the node's index.
  ///
  /// - Parameter keepsTimers: Whether to encode the timer budgets regardless of `omissions`.
  func canonicalEncoding(without omissions: OmittedState = [], keepsTimers: Bool = false) -> [UInt8]
  {
    var writer = CanonicalWriter(capacity: 256)
    writer.omissions = omissions
    writer.put(nodeIndex)
    writer.encode(node != nil)
    if let node { writer.encode(node) }
    writer.encode(stores)
    writer.encode(nextTicket, unless: .recoveryState)
    writer.encode(hasRestarted)
    let omitsTimers = omissions.isSuperset(of: [.timeoutState, .recoveryState])
    writer.put(bytes: omitsTimers && !keepsTimers ? [] : timerBudgets)
    writer.encode(receivedForgeries)
    return writer.bytes
  }

  var withoutDurableRecords: Self {
    var snapshot = self
    for store in snapshot.stores.indices { snapshot.stores[store].durable = [] }
    return snapshot
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    nodeIndex = try reader.take()
    node = try reader.decode(Bool.self) ? try reader.decode(N.self) : nil
    stores = try reader.decode()
    nextTicket = try reader.take()
    hasRestarted = try reader.decode()
    timerBudgets = try reader.readLengthPrefixedBytes()
    receivedForgeries = try reader.decode()
  }
}

/// The IDs of a node's snapshot and inbox.
struct LocalState {
  let snapshot: UInt32
  let inbox: UInt32
}

/// The frequently read attributes of a snapshot, cached to avoid copying the node.
struct SnapshotSummary {
  let nodeIndex: Int
  let isUp: Bool
  /// Whether the node may crash, now or later.
  let mayCrash: Bool
  let timerBudgets: [UInt8]
  /// The number of views that the node may still enter.
  let viewsLeft: UInt32
  let receivedForgeries: [UInt16]
  /// The oldest write in flight to each store.
  let pendingWrites: [WriteTicket?]

  /// Whether the node is in the last view, where no timer fires.
  var isInLastView: Bool { viewsLeft == 0 }
}

/// The frequently read attributes of an input, cached to avoid copying the message.
struct InputSummary {
  let isMessage: Bool
  /// The sender's index; `.max` for a timer.
  let sender: UInt16
  /// The timer's label; 0 for a message.
  let timerLabel: UInt8
}

/// An inbox entry: a message in flight, or a timer that is set.
enum PendingInput<S: System>: Sendable {
  case message(S.Message, from: UInt16)
  case timer(S.Timer)

  /// Returns the canonical encoding. It sorts messages by sender, and timers last.
  func canonicalEncoding(without omissions: OmittedState = []) -> [UInt8] {
    var writer = CanonicalWriter(capacity: 128)
    writer.omissions = omissions
    switch self {
    case .message(let message, let sender):
      writer.put(UInt8(0))
      writer.put(sender)
      writer.encode(message)
    case .timer(let timer):
      writer.put(UInt8(1))
      writer.encode(timer)
    }
    return writer.bytes
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    switch try reader.take(UInt8.self) {
    case 0:
      let sender = try reader.take(UInt16.self)
      self = .message(try reader.decode(), from: sender)
    case 1: self = .timer(try reader.decode())
    case let tag: throw .unknownTag(UInt64(tag), at: reader.offset - 1)
    }
  }
}
