import NocturneKit

/// One end of a TCP connection. It uses the scenario's links, and so meets all their faults.
///
/// - Source: RFC 9293, §3.5 (the handshake and resets) and §3.6 (closing).
struct StreamEnd {
  static let timerName = "tcp"

  /// It is random, to keep out the old segments of another stream, also after a restart.
  let name: Int
  let peer: NodeID
  /// The name of the other end; 0 until that has accepted.
  private(set) var remote = 0
  var outgoing: SendQueue
  var incoming = ReceiveQueue()
  /// Whether a reset or a timeout has ended the stream.
  private(set) var isBroken = false
  /// An acknowledgement, a probe or a reset, for the end of the step.
  private var owed: Packet?
  /// The first timeout whose probe has no answer yet.
  private var unanswered: (round: Int, time: Ticks)?
  /// The first timeout since the other end last took bytes.
  private var stalledSince: Ticks?
  private var keepAlive = KeepAlive()
  /// Whether the timer already runs for the oldest segment in flight.
  private var isTiming = false

  init(name: Int, peer: NodeID, handshake: Packet) {
    self.name = name
    self.peer = peer
    outgoing = SendQueue(handshake: handshake)
  }

  var isOpening: Bool { !isBroken && outgoing.acknowledged == 0 }
  /// Whether there is no connection any more.
  var isOver: Bool { isBroken || outgoing.isFinished && incoming.hasEnded }

  func isReceiver(of segment: Packet, from sender: NodeID) -> Bool {
    name == segment.to && peer == sender && !isBroken && (remote == 0 || remote == segment.from)
  }

  /// Returns the error for the program, if the segment ends the stream.
  mutating func receive(_ segment: Packet, at now: Ticks) -> SocketError? {
    if segment.kind == .reset {
      // This reset has overtaken data. A probe gets another one (RFC 5961, §3.2).
      if remote != 0, segment.offset > incoming.nextOffset {
        owed = Packet(kind: .data)
        return nil
      }
      isBroken = true
      // Linux would remember the closed stream for a minute, and acknowledge this end's close.
      if incoming.hasEnded, outgoing.isShutDown, outgoing.byteCount <= 1 { return nil }
      return remote == 0 ? .refused : incoming.hasEnded ? .brokenPipe : .reset
    }
    guard remote != 0 || [.open, .accept].contains(segment.kind) else { return nil }
    remote = segment.from
    keepAlive.noteSegment(at: now)
    if outgoing.acknowledge(segment, at: now) {
      isTiming = false
      unanswered = nil
      stalledSince = nil
    }
    if segment.echo >= unanswered?.round ?? 0 { unanswered = nil }
    incoming.add(segment)
    if segment.kind != .ack { owed = Packet(kind: .ack) }
    return nil
  }

  /// Returns the same. The times are about those of Linux.
  mutating func handleTimer(at now: Ticks, _ options: SocketOptions, canTimeOut: Bool)
    -> SocketError?
  {
    let isIdle = outgoing.byteCount == 0
    if canTimeOut, isIdle ? keepAlive.givesUp(at: now, options) : now >= end(options) {
      isBroken = true
      return .timedOut
    }
    isTiming = false
    if isIdle {
      owed = Packet(kind: .data, offset: outgoing.acknowledged)
      keepAlive.noteProbe(at: now)
    } else {
      owed = outgoing.timeOut()
      unanswered = unanswered ?? (outgoing.round, now)
      stalledSince = stalledSince ?? now
    }
    return nil
  }

  /// The time from which a timeout ends a stream that has bytes to send.
  private func end(_ options: SocketOptions) -> Ticks {
    let (firstTimeout, stall) = (unanswered?.time ?? .never, stalledSince ?? .never)
    guard isOpening else {
      return options.userTimeout.map { stall + $0 } ?? firstTimeout + .seconds(924)
    }
    // The first timeout of a handshake comes after a second. Each further one doubles, up to 120 s.
    let retries = (1...min(max(options.handshakeRetries, 1), 127)).map {
      UInt64($0 < 7 ? 1 << $0 : 120)
    }
    let limit =
      options.userTimeout.map { stall + max($0 - .seconds(1), .milliseconds(1)) } ?? .never
    return min(firstTimeout + .seconds(retries.reduce(0, +)), limit)
  }

  mutating func abort() {
    if !isOver, remote != 0 { owed = Packet(kind: .reset) }
    isBroken = true
  }

  /// The crash of a process has cancelled all timers.
  mutating func forgetTimer() { isTiming = false }

  /// Returns the segments that are due.
  mutating func takeSegments(_ options: SocketOptions, at now: Ticks, _ random: inout RandomStream)
    -> [Packet]
  {
    let isSilent = isBroken && owed?.kind != .reset
    var segments = isSilent ? [] : outgoing.takeSegments(at: now, &random)
    if owed == nil, !isBroken, incoming.hasMoreRoom(capacity: options.receiveBuffer) {
      owed = Packet(kind: .ack)
    }
    // Every segment acknowledges.
    if let last = owed.take(), last.kind != .ack || segments.isEmpty { segments.append(last) }
    for index in segments.indices {
      segments[index].from = name
      segments[index].to = remote
      segments[index].round = outgoing.round
      if segments[index].kind == .reset { segments[index].offset = outgoing.nextOffset }
      incoming.report(in: &segments[index], capacity: options.receiveBuffer)
    }
    return segments
  }

  mutating func setTimer(_ options: SocketOptions, _ context: inout Context<External>) {
    let timer = External.Timer.node(label: UInt8(Hello.current.timers.count - 1), key: UInt64(name))
    let now = context.monotonicNow
    let isWaiting = !isBroken && outgoing.byteCount > 0
    if isWaiting {
      // Only `TCP_USER_TIMEOUT` cuts a timeout short.
      let rest = options.userTimeout == nil || end(options) <= now ? .never : end(options) - now
      if !isTiming { context.setTimer(timer, after: min(outgoing.timeout, rest)) }
    } else if options.keepsAlive, !isOver {
      context.setTimer(timer, after: keepAlive.deadline(options) - now)
    } else {
      context.cancelTimer(timer)
    }
    isTiming = isWaiting
  }
}
