/// A socket of any family. Addresses are the bytes of a `sockaddr`.
class Socket: OpenFile {
  /// Linux's default for the buffers.
  static let bufferSize: Int = 212_992

  let family: AddressFamily
  let kind: SocketKind
  var isListening: Bool = false
  /// The options that the program has set.
  var options: [SocketOption: Bytes] = [:]

  init(_ family: AddressFamily, _ kind: SocketKind, flags: Int, _ kernel: Kernel) {
    self.family = family
    self.kind = kind
    super.init(flags: O_RDWR | flags & O_NONBLOCK, kernel)
  }

  func bind(to address: Bytes) throws(Errno) { throw .eopnotsupp }
  func listen() throws(Errno) { throw .eopnotsupp }
  func connect(to address: Bytes) throws { throw Errno.eopnotsupp }
  /// Fails with `EAGAIN` if nobody waits.
  func accept(flags: Int) throws(Errno) -> (socket: Socket, peer: Bytes) { throw .eopnotsupp }
  func address(ofPeer: Bool) throws(Errno) -> Bytes { throw .eopnotsupp }
  func shutDown(reading: Bool, writing: Bool) throws(Errno) { throw .eopnotsupp }
  /// Removes the pending error.
  func takeError() -> Errno? { nil }
  /// Gives an option its effect. ``options`` has the new value.
  func apply(_ option: SocketOption) {}
  /// The value of an option that follows from the socket's state; nil for any other.
  func state(for option: SocketOption) -> Bytes? { nil }
  /// The result of `SIOCOUTQ`.
  var unsentCount: Int { 0 }

  override var path: String { "socket:[\(inode)]" }
  override var keepsMessageBoundaries: Bool { kind != .SOCK_STREAM }
  override func status() -> FileStatus { status(.socket, permissions: 0o777) }

  override func timeout(isWriting: Bool) -> Int? {
    let time: Timespec = Timespec(bytes: options[isWriting ? .SO_SNDTIMEO : .SO_RCVTIMEO] ?? [])
    if time.tv_sec < 0 { return 0 }
    let duration: Int? = try? time.duration(unit: Nanoseconds.microsecond)
    return duration == 0 ? nil : duration
  }

  /// Takes at most `count` bytes of a message, and notes what the caller needs of the rest.
  final func deliver(_ message: Bytes, from sender: Bytes, _ count: Int, _ transfer: inout Transfer)
    -> Bytes
  {
    transfer.address = sender
    if message.count > count { transfer.fullLength = message.count }
    return Bytes(message.prefix(count))
  }
}
