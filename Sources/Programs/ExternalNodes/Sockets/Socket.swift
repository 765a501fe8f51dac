import NocturneKit

/// A TCP or UDP socket. Its results and errors are those of Linux.
struct Socket {
  /// The calls that would not block.
  private struct Readiness: Equatable {
    var canRead = true
    var canWrite = true
    /// Whether a write would succeed too.
    var hasRoom = false
  }

  let isDatagram: Bool
  /// The program's number; nil before `accept`, and after `close`.
  var number: Int?
  /// Until `accept`, the number of the listener.
  var listener: Int?
  /// The port is 0 until the socket is bound.
  var local = Endpoint()
  var peer: Endpoint?
  var options = SocketOptions()
  var stream: StreamEnd?
  /// The names of the streams that wait for `accept`; nil unless the socket listens.
  var backlog: [Int]?
  var datagrams: ArraySlice<(sender: Endpoint, bytes: [UInt8])> = []
  /// The next call reports this, once.
  var error: SocketError?
  /// Whether the socket may have changed in this step.
  var isTouched = true
  private var hasStoppedReading = false
  private var reported = Readiness()

  init(isDatagram: Bool, number: Int?) {
    self.isDatagram = isDatagram
    self.number = number
  }

  var isClosed: Bool { number == nil && listener == nil }

  /// A closed socket stays until its last bytes have arrived.
  var isGone: Bool { isClosed && stream.map { $0.isBroken || $0.outgoing.isFinished } ?? true }

  /// The bytes that a write can take now.
  private var room: Int {
    guard let stream, !stream.isOpening, !stream.isBroken, !stream.outgoing.isShutDown else {
      return 0
    }
    return max(options.sendBuffer - stream.outgoing.byteCount, 0)
  }

  private var readiness: Readiness {
    if let backlog { return Readiness(canRead: !backlog.isEmpty, canWrite: false) }
    if isDatagram { return Readiness(canRead: !datagrams.isEmpty || error != nil) }
    guard let stream, !stream.isBroken else { return Readiness() }
    // Linux wakes a writer when a third of the buffer is free.
    let hasRoom = room >= options.sendBuffer / 3
    return Readiness(
      canRead: stream.incoming.hasEnded || hasStoppedReading,
      canWrite: hasRoom || stream.outgoing.isShutDown, hasRoom: hasRoom)
  }

  /// The bits `POLLERR` and `POLLHUP`.
  var troubles: Int {
    let isOver: Bool =
      stream.map {
        $0.isBroken || $0.outgoing.isShutDown && ($0.incoming.hasEnded || hasStoppedReading)
      }
      ?? (!isDatagram && backlog == nil)
    return (error == nil ? 0 : 0x8) | (isOver ? 0x10 : 0)
  }

  /// Returns the state for the adapter, if it has changed or if `always`.
  mutating func takeNews(always: Bool) -> SocketNews? {
    let now = readiness
    guard let number, always || now != reported || stream?.incoming.newBytes.isEmpty == false else {
      return nil
    }
    reported = now
    return SocketNews(
      socket: number, canRead: now.canRead, canWrite: now.canWrite, room: now.hasRoom ? room : 0,
      bytes: stream?.incoming.takeNewBytes() ?? [])
  }

  /// Whether another socket keeps this one from its address.
  func conflicts(with other: Socket, at endpoint: Endpoint) -> Bool {
    guard other.isDatagram == isDatagram, !other.isClosed,
      other.local.covers(endpoint) || endpoint.covers(other.local)
    else { return false }
    if options.reusesPort, other.options.reusesPort { return false }
    return !(options.reusesAddress && other.options.reusesAddress && other.backlog == nil)
  }

  mutating func receive(_ segment: Packet, at now: Ticks) {
    let hasNewBytes = !segment.bytes.isEmpty && segment.end > stream?.incoming.nextOffset ?? 0
    if hasNewBytes, hasStoppedReading, stream?.outgoing.isShutDown == true {
      stream?.abort()
      error = .reset
    } else {
      error = stream?.receive(segment, at: now)
    }
  }

  mutating func reportError() throws(SocketError) {
    if let error = error.take() { throw error }
  }

  /// Reads from a stream of which the adapter has no bytes. It returns only at the stream's end.
  mutating func readEnd() throws(SocketError) {
    guard let stream else { throw .notConnected }
    if stream.incoming.hasEnded { return }
    try reportError()
    guard stream.isBroken || hasStoppedReading else { throw .wouldBlock }
  }

  /// Writes to a stream, and returns the number of bytes that fit.
  mutating func write(_ bytes: [UInt8]) throws(SocketError) -> Int {
    try reportError()
    guard stream?.isBroken == false, stream?.outgoing.isShutDown == false else { throw .brokenPipe }
    guard room > 0 else { throw .wouldBlock }
    let part = bytes.prefix(room)
    stream?.outgoing.append(part)
    return part.count
  }

  func peerAddress() throws(SocketError) -> Endpoint {
    guard let peer, stream?.isOpening != true, stream?.isOver != true else { throw .notConnected }
    return peer
  }

  mutating func shutDown(reading: Bool, writing: Bool) throws(SocketError) {
    _ = try peerAddress()
    if reading { hasStoppedReading = true }
    if writing { stream?.outgoing.shutDown() }
  }

  mutating func close() {
    let losesBytes = stream.map { $0.isOpening || $0.incoming.unreadCount > 0 } ?? false
    if losesBytes || listener != nil || options.resetsAtClose {
      stream?.abort()
    } else {
      stream?.outgoing.shutDown()
    }
    number = nil
    listener = nil
    backlog = nil
    hasStoppedReading = true
    options.keepsAlive = false
    isTouched = true
  }
}

/// The state of a socket, for its adapter. With it, most reads and writes need no answer.
struct SocketNews {
  let socket: Int
  let canRead: Bool
  let canWrite: Bool
  /// The bytes that a stream will surely take.
  let room: Int
  /// The bytes of a stream that have arrived since the last news.
  let bytes: [UInt8]
}
