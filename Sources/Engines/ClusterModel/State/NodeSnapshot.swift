import NocturneDeterminism
import NocturneMachine

/// A node's state and stores, without its inbox.
@Canonical
struct NodeSnapshot<N: Node>: Canonical {
  @Canonical
  struct Write: Canonical {
    let record: N.S.Record
    let ticket: WriteTicket
  }

  /// A store's durable records and writes in flight.
  @Canonical
  struct Store: Canonical {
    var durable: [Write] = []
    var pending: [Write] = []
    /// The ticket up to which the node has deleted its records; nil if no write is in flight.
    var deletedUpTo: WriteTicket?

    /// Ends the oldest write in flight.
    mutating func completeOldestWrite(isDurable: Bool) {
      let write = pending.removeFirst()
      if isDurable, deletedUpTo.map({ $0 < write.ticket }) ?? true { durable.append(write) }
      if pending.isEmpty { deletedUpTo = nil }
    }

    mutating func losePendingWrites() {
      pending = []
      deletedUpTo = nil
    }

    mutating func deleteRecords(upTo ticket: WriteTicket) {
      durable.removeAll { $0.ticket <= ticket }
      if !pending.isEmpty { deletedUpTo = max(ticket, deletedUpTo ?? ticket) }
    }
  }

  let nodeIndex: UInt16
  /// The node; nil while it is down.
  var node: N?
  var stores: [Store]
  var nextTicket: UInt32 = 0
  /// The received forgeries that count against `perTypeViewSlot`, sorted.
  var receivedForgeries: [ForgeryKey] = []
  /// The remaining number of firings in each timer budget.
  var timerBudgets: [UInt8]
  /// The number of requests that a client's load still has; nil if it has no end.
  var requestsLeft: UInt64?
  /// Whether the node can start if it is down. If not, the messages to it are lost at once.
  var mayStart = true

  /// The durable records of all stores, in the order of writing.
  var durableRecords: [N.S.Record] {
    stores.flatMap(\.durable).sorted { $0.ticket < $1.ticket }.map(\.record)
  }
}

/// Identifies a forged message by fingerprints, which do not depend on the order of discovery.
@Canonical
struct ForgeryKey: Comparable, Canonical {
  /// Shared by the messages with the same sender, type, view and slot.
  let group: UInt64
  let message: UInt64

  static func < (left: Self, right: Self) -> Bool {
    (left.group, left.message) < (right.group, right.message)
  }
}

/// An inbox entry: a message in flight, or a timer that is set. The encoding sorts messages by
/// sender, and timers last.
@Canonical
enum PendingInput<S: System>: Canonical {
  case message(from: UInt16, S.Message)
  case timer(S.Timer)
}
