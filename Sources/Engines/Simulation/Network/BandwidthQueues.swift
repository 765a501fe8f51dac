import NocturneDeterminism
import NocturneFaults

/// A copy of a message on a path with limited bandwidth.
struct MessageTransfer: Sendable {
  /// Picoseconds, so that the rounding of sending times does not add up.
  typealias Time = UInt128

  /// The message's index in the `MessageSlab`, and its length in bytes.
  var message: UInt32, length: UInt32
  /// The indices of the sending and the receiving host.
  var sender: Int, receiver: Int
  /// The link's bandwidth in bytes per second; 0 for no limit.
  var linkRate: UInt64
  var isOrdered: Bool
  /// Whether the link loses the message. It still uses the sender's bandwidth.
  var isLost = false
  /// The propagation delay.
  var delay: Time = 0
  /// The latest arrival that partial synchrony allows.
  var latestArrival = Time(Ticks.never)
  /// The interval reserved for transmitting the message in each queue.
  var uplink: Range<Time>?, link: Range<Time>?, downlink: Range<Time>?
  /// The times at which the first and the last byte reach the receiver's queue.
  var firstByte: Time = 0, lastByte: Time = 0
  /// The first partition or crash on the path. The message is lost unless fully sent by then.
  var interruption: (time: Time, isCrash: Bool)?
}

extension MessageTransfer.Time {
  init(_ time: Ticks) { self = Self(time.microseconds) * 1_000_000 }

  /// The time in microseconds, rounded up.
  var microseconds: UInt64 { UInt64(clamping: (self + 999_999) / 1_000_000) }
}

/// The FIFO queues on a message's path: sender's uplink, link, and receiver's downlink.
///
/// A message streams through them as packets do, so on an idle path only the slowest queue counts.
struct BandwidthQueues {
  typealias Time = MessageTransfer.Time

  /// Identifies a queue by its hosts. An uplink has only a sender, and a downlink only a receiver.
  struct Queue {
    var sender: Int?, receiver: Int?
    var key: UInt64 { UInt64(sender ?? 0xFFFF) << 16 | UInt64(receiver ?? 0xFFFF) }
  }

  /// Each host's bandwidth in bytes per second, 0 if unlimited. Empty if there are no limits.
  private var rates: [(incoming: UInt64, outgoing: UInt64)] = []
  /// The end of each queue's last reservation, and its total reserved time.
  private var usage: [(queue: Queue, freeAt: Time, busy: Time)] = []
  /// The position of each queue in `usage`.
  private var positions = LookupTable<UInt64, Int>()
  /// The arrival times of the latest transfer on each FIFO link.
  private var latest = LookupTable<UInt64, (firstByte: Time, lastByte: Time)>()
  /// The transfers in flight, by event sequence number. Delivered transfers are removed lazily.
  var transfers = LookupTable<UInt64, MessageTransfer>()

  /// - Parameter hosts: The ID of the node on each host.
  init(_ rules: [NodeBandwidth], hosts: @autoclosure () -> [NodeID]) {
    if rules.isEmpty { return }
    rates = hosts().map { node in
      let own = rules.filter { $0.nodes.contains(node) }
      return (own.compactMap(\.incoming).last ?? 0, own.compactMap(\.outgoing).last ?? 0)
    }
  }

  /// The bandwidth of the sender's uplink and the receiver's downlink. Loopback is unlimited (0).
  func uplinkAndDownlinkRates(from sender: Int, to receiver: Int) -> (
    uplink: UInt64, downlink: UInt64
  ) {
    rates.isEmpty || sender == receiver
      ? (0, 0) : (rates[sender].outgoing, rates[receiver].incoming)
  }

  /// Reserves transmission time on the sender's uplink and on the link.
  mutating func reserveUplinkAndLink(_ transfer: inout MessageTransfer, now: Time) {
    let sender = transfer.sender
    let receiver = transfer.receiver
    let path = Queue(sender: sender, receiver: receiver)
    let uplink =
      transfer.uplink
      ?? nextFreeInterval(
        Queue(sender: sender), transfer, uplinkAndDownlinkRates(from: sender, to: receiver).uplink,
        from: now)
    let link =
      transfer.link
      ?? nextFreeInterval(path, transfer, transfer.linkRate, from: max(now, uplink.lowerBound))
    transfer.uplink = uplink
    transfer.link = link
    reserveInterval(uplink, in: Queue(sender: sender))
    reserveInterval(link, in: path)
    var first = min(link.lowerBound + transfer.delay, transfer.latestArrival)
    var last = min(max(uplink.upperBound, link.upperBound) + transfer.delay, transfer.latestArrival)
    if transfer.isOrdered {
      if let before = latest[path.key] {
        first = max(first, before.firstByte)
        last = max(last, before.lastByte)
      }
      latest.insert(path.key, (first, last))
    }
    transfer.firstByte = first
    transfer.lastByte = last
  }

  /// Reserves transmission time on the receiver's downlink.
  ///
  /// - Returns: The arrival time; nil if a crash or partition interrupts the transfer.
  mutating func reserveDownlink(_ transfer: inout MessageTransfer, from ready: Time) -> Time? {
    let queue = Queue(receiver: transfer.receiver)
    let rate = uplinkAndDownlinkRates(from: transfer.sender, to: transfer.receiver).downlink
    let turn = transfer.downlink ?? nextFreeInterval(queue, transfer, rate, from: ready)
    // Backpressure: the last byte leaves the sender one propagation delay before it is received.
    if let interruption = transfer.interruption, rate > 0,
      turn.upperBound > interruption.time + transfer.delay
    {
      return nil
    }
    transfer.downlink = turn
    reserveInterval(turn, in: queue)
    return max(transfer.lastByte, min(turn.upperBound, transfer.latestArrival))
  }

  /// Empties all queues.
  mutating func reset(at now: Time) {
    latest = .init()
    transfers = .init()
    for index in usage.indices where usage[index].freeAt > now {
      usage[index].busy -= min(usage[index].busy, usage[index].freeAt - now)
      usage[index].freeAt = now
    }
  }

  /// The busy time of each queue in microseconds, without what is reserved for later.
  func busyTimes(at now: Time) -> [UInt64] {
    usage.map { ($0.busy - min($0.busy, max($0.freeAt, now) - now)).microseconds }
  }

  /// Takes an index into ``busyTimes(at:)``.
  func name(ofQueue index: Int, _ nameOfHost: (Int) -> String) -> String {
    let queue = usage[index].queue
    let ends = [queue.sender, queue.receiver].compactMap { $0.map(nameOfHost) }
    let side = queue.sender == nil ? "inbound" : "outbound"
    let kind = ends.count == 2 ? "" : "the \(side) bandwidth of "
    return kind + ends.joined(separator: " → ")
  }

  private func nextFreeInterval(
    _ queue: Queue, _ transfer: MessageTransfer, _ rate: UInt64, from ready: Time
  ) -> Range<Time> {
    if rate == 0 { return ready..<ready }
    let start = max(ready, positions[queue.key].map { usage[$0].freeAt } ?? 0)
    return start..<start + max(1, Time(transfer.length) * 1_000_000_000_000 / Time(rate))
  }

  private mutating func reserveInterval(_ turn: Range<Time>, in queue: Queue) {
    if turn.isEmpty { return }
    let index = positions.getOrInsert(queue.key, usage.count)
    if index == usage.count { usage.append((queue, 0, 0)) }
    guard turn.upperBound > usage[index].freeAt else { return }
    usage[index].busy += turn.upperBound - max(turn.lowerBound, usage[index].freeAt)
    usage[index].freeAt = turn.upperBound
  }
}
