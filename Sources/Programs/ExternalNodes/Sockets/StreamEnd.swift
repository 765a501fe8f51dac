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
    if outgoing.acknowledge(segment, at: now) {
      isTiming = false
      unanswered = nil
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
    let ofProbes = options.probes.seconds * options.probes.count
    let limit = Ticks.seconds(isOpening ? 127 : outgoing.byteCount == 0 ? ofProbes : 924)
    if canTimeOut, let unanswered, now - unanswered.time >= limit {
      isBroken = true
      return .timedOut
    }
    owed = outgoing.timeOut()
    isTiming = false
    unanswered = unanswered ?? (outgoing.round, now)
    return nil
  }

  mutating func abort() {
    if !isOver, remote != 0 { owed = Packet(kind: .reset) }
    isBroken = true
  }

  /// The crash of a process has cancelled all timers.
  mutating func forgetTimer() { isTiming = false }

  /// Sends what the step has left, and sets the timer.
  mutating func flush(
    _ options: SocketOptions, _ random: inout RandomStream, _ context: inout Context<External>
  ) {
    let isSilent = isBroken && owed?.kind != .reset
    var segments = isSilent ? [] : outgoing.takeSegments(at: context.monotonicNow, &random)
    if owed == nil, !isBroken, incoming.hasMoreRoom(capacity: options.receiveBuffer) {
      owed = Packet(kind: .ack)
    }
    // Every segment acknowledges.
    if let last = owed.take(), last.kind != .ack || segments.isEmpty { segments.append(last) }
    for var segment in segments {
      segment.from = name
      segment.to = remote
      segment.round = outgoing.round
      if segment.kind == .reset { segment.offset = outgoing.nextOffset }
      incoming.report(in: &segment, capacity: options.receiveBuffer)
      context.send(segment.message, to: peer)
    }
    setTimer(options, &context)
  }

  private mutating func setTimer(_ options: SocketOptions, _ context: inout Context<External>) {
    let timer = External.Timer.node(label: UInt8(Hello.current.timers.count - 1), key: UInt64(name))
    let isWaiting = !isBroken && (outgoing.byteCount > 0 || unanswered != nil)
    if isWaiting {
      if !isTiming { context.setTimer(timer, after: outgoing.timeout) }
    } else if options.keepsAlive, !isOver {
      context.setTimer(timer, after: options.idleTime)
    } else {
      context.cancelTimer(timer)
    }
    isTiming = isWaiting
  }
}
