import NocturneKit

/// One end of a byte stream. It numbers its segments, and sends them until they are acknowledged.
struct StreamEnd {
  static let timerName = "tcp"
  /// Linux's shortest time until a segment is sent again.
  private static let firstResend = Ticks.milliseconds(200)
  /// With at most 1.6 s between them, these take about half a minute.
  private static let maxResends: UInt64 = 20
  /// The idle time after which an end with `keepsAlive` tests its peer, as Go does by default.
  private static let probeDelay = Ticks.seconds(15)

  let name: UInt64
  let peer: NodeID
  /// The port that was dialled.
  let port: UInt64
  /// False on reliable links, where no partition may cost data.
  let canTimeOut: Bool
  /// The name of the other end; 0 until it has accepted.
  var remote: UInt64 = 0
  /// The program's number for the stream; nil until the dialler has confirmed the handshake.
  var handle: UInt64?
  var keepsAlive = false
  /// Whether the program has closed the stream. The end stays until its last bytes have arrived.
  var isClosed = false
  private(set) var hasSentClose = false
  private var (sentCount, receivedCount, resends): (UInt64, UInt64, UInt64) = (0, 0, 0)
  private var unacknowledged: [Segment] = []
  /// The segments that have overtaken an earlier one, by number.
  private var early = OrderedMap<UInt64, Segment>()

  init(name: UInt64, peer: NodeID, port: UInt64, canTimeOut: Bool) {
    (self.name, self.peer, self.port, self.canTimeOut) = (name, peer, port, canTimeOut)
  }

  var isFinished: Bool { isClosed && unacknowledged.isEmpty }

  /// The last of ``Hello/timers``.
  var timer: External.Timer { .node(label: UInt8(Hello.current.timers.count - 1), key: name) }

  mutating func send(
    _ kind: Segment.Kind, _ bytes: [UInt8] = [], _ context: inout Context<External>
  ) {
    let segment = Segment(
      kind: kind, from: name, to: remote, number: sentCount, port: port, bytes: bytes)
    sentCount += 1
    if kind == .close { hasSentClose = true }
    unacknowledged.append(segment)
    context.send(segment.message, to: peer)
    if unacknowledged.count == 1 { setTimer(&context) }
  }

  /// Takes a segment of the other end, and returns those that are now complete and in order.
  mutating func receive(_ segment: Segment, _ context: inout Context<External>) -> [Segment] {
    if segment.kind == .ack {
      acknowledge(before: segment.number, &context)
      return []
    }
    if segment.kind == .accept { acknowledge(before: 1, &context) }
    if segment.number >= receivedCount { early[segment.number] = segment }
    var ready: [Segment] = []
    while let next = early.remove(receivedCount) {
      ready.append(next)
      receivedCount += 1
    }
    // An `accept` acknowledges an `open`.
    if segment.kind != .open {
      let ack = Segment(kind: .ack, from: name, to: remote, number: receivedCount)
      context.send(ack.message, to: peer)
    }
    return ready
  }

  /// Returns false if the end gives up.
  mutating func handleTimer(_ context: inout Context<External>) -> Bool {
    if unacknowledged.isEmpty {
      send(.data, [], &context)
      return true
    }
    resends += 1
    if canTimeOut, resends > Self.maxResends { return false }
    for segment in unacknowledged { context.send(segment.message, to: peer) }
    setTimer(&context)
    return true
  }

  func setTimer(_ context: inout Context<External>) {
    if !unacknowledged.isEmpty {
      context.setTimer(timer, after: Self.firstResend * (1 << min(resends, 3)))
    } else if keepsAlive {
      context.setTimer(timer, after: Self.probeDelay)
    } else {
      context.cancelTimer(timer)
    }
  }

  private mutating func acknowledge(before number: UInt64, _ context: inout Context<External>) {
    guard let oldest = unacknowledged.first, oldest.number < number else { return }
    unacknowledged.removeAll { $0.number < number }
    resends = 0
    setTimer(&context)
  }
}
