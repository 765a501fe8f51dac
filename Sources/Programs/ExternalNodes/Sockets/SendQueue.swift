import NocturneKit

/// The bytes that one end of a stream has written, until the other end acknowledges them.
///
/// A timeout sends only a short probe, because the bytes may still wait for a slow link. The answer
/// echoes the probe's round. Whatever was sent in an earlier round and is still missing, is lost.
///
/// - Source: RFC 8985 (the probe) and RFC 6298 (the timer). There is no congestion control.
struct SendQueue {
  private static let maxSegmentBytes = 1 << 14
  private static let maxProbeBytes = 1_460
  /// Linux's shortest and longest timeout.
  private static let minTimeout = Ticks.milliseconds(200)
  private static let maxTimeout = Ticks.seconds(120)
  /// The timeout before any round trip has been measured.
  private static let firstTimeout = Ticks.seconds(1)

  private var unsent: ArraySlice<UInt8> = []
  /// The segments in flight, in order. One without a time must be sent.
  private var flying: [(segment: Packet, sentAt: Ticks?)]
  private(set) var (acknowledged, nextOffset) = (0, 1)
  /// The position up to which the other end has room.
  private var limit = 0
  private(set) var isShutDown = false
  private var hasSentClose = false
  private(set) var round = 0
  /// The timeouts since the last progress.
  private(set) var backoff = 0
  /// In microseconds.
  private(set) var roundTrip: (mean: UInt64, deviation: UInt64)?

  init(handshake: Packet) { flying = [(handshake, nil)] }

  var byteCount: Int { unsent.count + nextOffset - acknowledged }
  var isFinished: Bool { hasSentClose && flying.isEmpty }

  var timeout: Ticks {
    let measured = roundTrip.map { Ticks($0.mean) + max(Ticks($0.deviation) * 4, Self.minTimeout) }
    let first = measured ?? Self.firstTimeout
    return min(first * (1 << UInt64(min(backoff, 10))), Self.maxTimeout)
  }

  mutating func append(_ bytes: ArraySlice<UInt8>) {
    if unsent.isEmpty { unsent = bytes } else { unsent += bytes }
  }

  mutating func shutDown() { isShutDown = true }

  /// Returns the lost segments, and the new ones that the other end has room for.
  mutating func takeSegments(at now: Ticks, _ random: inout RandomStream) -> [Packet] {
    // After a timeout Linux's window has room only for the probe, so a new write does not help.
    let isOpen = backoff == 0 || flying.isEmpty
    while isOpen, !unsent.isEmpty, nextOffset < limit {
      var count = min(unsent.count, limit - nextOffset, Self.maxSegmentBytes)
      // A reader must not rely on the boundaries of writes.
      if random.randomBelow(8) == 0 { count = 1 + Int(random.randomBelow(UInt64(count))) }
      add(Packet(kind: .data, offset: nextOffset, bytes: Array(unsent.prefix(count))))
      unsent.removeFirst(count)
    }
    if isOpen, isShutDown, unsent.isEmpty, !hasSentClose {
      hasSentClose = true
      add(Packet(kind: .close, offset: nextOffset))
    }
    let due = flying.indices.filter { flying[$0].sentAt == nil }
    for index in due {
      flying[index].sentAt = now
      flying[index].segment.round = round
    }
    return due.map { flying[$0].segment }
  }

  private mutating func add(_ segment: Packet) {
    flying.append((segment, nil))
    nextOffset = segment.end
  }

  /// Begins the next round, and returns its probe.
  mutating func timeOut() -> Packet {
    round += 1
    backoff += 1
    var probe = flying.first?.segment ?? Packet(kind: .data, offset: acknowledged)
    let missing = probe.bytes.dropFirst(acknowledged - probe.offset)
    probe.offset = acknowledged
    probe.bytes = Array(missing.prefix(Self.maxProbeBytes))
    return probe
  }

  /// Reads what a segment says about the other end. Returns true if more bytes have arrived there.
  mutating func acknowledge(_ packet: Packet, at now: Ticks) -> Bool {
    guard (acknowledged...nextOffset).contains(packet.ack) else { return false }
    limit = max(limit, packet.limit)
    let count = flying.prefix { $0.segment.end <= packet.ack }.count
    if count > 0, flying[0].segment.round == packet.echo, let sentAt = flying[0].sentAt {
      measure((now - sentAt).microseconds)
    }
    flying.removeFirst(count)
    for index in flying.indices where flying[index].segment.round < packet.echo {
      if packet.gapEnd > 0, flying[index].segment.offset >= packet.gapEnd { break }
      flying[index].sentAt = nil
    }
    guard packet.ack > acknowledged else { return false }
    acknowledged = packet.ack
    backoff = 0
    return true
  }

  private mutating func measure(_ sample: UInt64) {
    guard let (mean, deviation) = roundTrip else { return roundTrip = (sample, sample / 2) }
    let error = max(mean, sample) - min(mean, sample)
    roundTrip = (mean - mean / 8 + sample / 8, deviation - deviation / 4 + error / 4)
  }
}
