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
  var datagrams: ArraySlice<Packet> = []
  /// The ICMP errors that wait for a socket with `IP_RECVERR`.
  var errors: ArraySlice<Packet> = []
  /// Whether a datagram, an error or a connection has come since the last news.
  var hasArrival = false
  /// The address that the program has bound, to which a UDP socket returns when it disconnects.
  var bound = Endpoint()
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
    return (error == nil && errors.isEmpty ? 0 : 0x8) | (isOver ? 0x10 : 0)
  }

  /// The addresses, Linux's number of the state, and the figures of a stream in microseconds.
  var status: JSON {
    let sent = stream?.outgoing
    let numbers = [
      ("state", state), ("unacknowledged", max((sent?.byteCount ?? 0) - (state == 2 ? 1 : 0), 0)),
      ("backoff", sent?.backoff ?? 0), ("timeout", Int(sent?.timeout.microseconds ?? 0)),
      ("roundTrip", Int(sent?.roundTrip?.mean ?? 0)),
      ("deviation", Int(sent?.roundTrip?.deviation ?? 0)),
    ]
    let addresses = [("local", local.json), ("peer", (peer ?? Endpoint()).json)]
    return JSON(object: addresses + numbers.map { ($0, JSON($1)) })
  }

  /// 1 is established, 2 has sent its SYN, 4 and 5 have closed their side, 8 has seen the other
  /// side close, and 9 both. 7 is closed, and 10 listens.
  private var state: Int {
    guard let stream, !stream.isOver else {
      return backlog != nil ? 10 : isDatagram && peer != nil ? 1 : 7
    }
    if stream.isOpening { return 2 }
    guard stream.outgoing.isShutDown else { return stream.incoming.hasEnded ? 8 : 1 }
    return stream.incoming.hasEnded ? 9 : stream.outgoing.isFinished ? 5 : 4
  }

  /// Returns the state for the adapter, if it has changed or if `always`.
  mutating func takeNews(always: Bool, on me: NodeID) -> SocketNews? {
    let now = readiness
    let hasNews = always || hasArrival || stream?.incoming.newBytes.isEmpty == false
    guard let number, hasNews || now != reported else { return nil }
    reported = now
    defer { hasArrival = false }
    // Without room, each write is a call with an answer, and loopback delivers during that.
    return SocketNews(
      socket: number, canRead: now.canRead, canWrite: now.canWrite, hasArrival: hasArrival,
      troubles: troubles, room: now.hasRoom && stream?.peer != me ? room : 0,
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
  let hasArrival: Bool
  /// See ``Socket/troubles``.
  let troubles: Int
  /// The bytes that a stream will surely take.
  let room: Int
  /// The bytes of a stream that have arrived since the last news.
  let bytes: [UInt8]
}
