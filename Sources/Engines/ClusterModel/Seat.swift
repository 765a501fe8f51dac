import Determinism
import Machine

/// What there is of a member at some moment, but for what waits for it.
struct Seat<N: Node>: Sendable {
  /// A record with its ticket.
  @Canonical
  struct Write: Canonical {
    let record: N.S.Record
    @Omissible(.recovery) let ticket: Ticket

    init(_ record: N.S.Record, _ ticket: Ticket) { (self.record, self.ticket) = (record, ticket) }
  }

  /// One store: what it keeps, and what is under way into it.
  struct Store: Canonical {
    var durable: [Write] = []
    var pending: [Write] = []
    /// Records up to this ticket are of no more use to the node.
    var forgotten: Ticket?

    init() {}

    func encode(into writer: inout CanonicalWriter) {
      writer.encode(durable)
      writer.encode(pending)
      // What was forgotten matters to writes in flight only.
      writer.put(pending.isEmpty ? 0 : (forgotten?.number ?? 0) + (forgotten == nil ? 0 : 1))
    }

    init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
      durable = try reader.decode()
      pending = try reader.decode()
      let number = try reader.take(UInt32.self)
      forgotten = number == 0 ? nil : Ticket(number - 1)
    }
  }

  /// Which member it is.
  let place: UInt16
  /// The node; nil while it is down.
  var node: N?
  var stores: [Store]
  /// The number of the next write.
  var nextTicket: UInt32 = 0
  /// What it has heard of the adversary, by position among all that can be constructed, ascending; only of messages of
  /// which there are more than may be said.
  var heard: [UInt16] = []
  /// Whether it has restarted; noted only where that tells what may still happen to it.
  var isBack = false
  /// How often timers may still run out: the counts of ``ClusterBounds/timerCounts``.
  var timers: [UInt8]

  init(place: Int, stores: Int, timers: [UInt8]) {
    self.place = UInt16(place)
    self.stores = Array(repeating: Store(), count: stores)
    self.timers = timers
  }

  /// The canonical bytes, which tell the place too.
  ///
  /// - Parameter keepsTimers: Whether it matters how often timers may still run out, whatever is left out.
  func bytes(without omissions: Omissions = [], keepsTimers: Bool = false) -> [UInt8] {
    var writer = CanonicalWriter(capacity: 256)
    writer.omissions = omissions
    writer.put(place)
    writer.encode(node != nil)
    if let node { writer.encode(node) }
    writer.encode(stores)
    writer.encode(nextTicket, unless: .recovery)
    writer.encode(isBack)
    let isPatient = omissions.isSuperset(of: [.patience, .recovery])
    writer.put(bytes: isPatient && !keepsTimers ? [] : timers)
    writer.encode(heard)
    return writer.bytes
  }

  /// The same where nobody will read what its stores keep.
  var withoutWritten: Self {
    var seat = self
    for store in seat.stores.indices { seat.stores[store].durable = [] }
    return seat
  }

  /// Reads the canonical bytes.
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    place = try reader.take()
    node = try reader.decode(Bool.self) ? try reader.decode(N.self) : nil
    stores = try reader.decode()
    nextTicket = try reader.take()
    isBack = try reader.decode()
    timers = try reader.takeBytes()
    heard = try reader.decode()
  }
}

/// What is asked of a member's state most often.
struct SeatMark {
  let place: Int
  let isUp: Bool
  /// Whether it may crash, now or later.
  let mayCrash: Bool
  let timers: [UInt8]
  /// How many views it may still enter.
  let viewsLeft: UInt32
  /// What it has heard of the adversary, as its seat has it.
  let heard: [UInt16]
  /// The first write that is in flight into each of its stores.
  let pending: [Ticket?]

  /// Whether it is in the last view, where no timer fires.
  var isInLastView: Bool { viewsLeft == 0 }
}

/// What is asked of an input most often.
struct InputMark {
  let isMessage: Bool
  /// The place of who sent it; the greatest number for timers.
  let sender: UInt16
  /// The label of a timer.
  let timer: UInt8
}

/// What waits for a member.
enum Pending<S: System>: Sendable {
  case message(S.Message, from: UInt16)
  case timer(S.Timer)

  /// The canonical bytes: messages stand before timers, those of a sender together.
  func bytes(without omissions: Omissions = []) -> [UInt8] {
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
