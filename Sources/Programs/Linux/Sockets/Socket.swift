/// The first field of a `sockaddr`.
enum AddressFamily: Int {
  case local = 1
  case internet
  case internet6 = 10
  case netlink = 16
}

/// The second argument of `socket`, without its flags.
enum SocketKind: Int {
  case stream = 1
  case datagrams, raw
  case packets = 5

  static let mask: Int = 0xF
}

/// An option of a socket. Its number is its level times 256, plus its name.
enum SocketOption: Int {
  case reusesAddress = 0x102
  case kind, error
  case sendBuffer = 0x107
  case receiveBuffer, keepsAlive
  case linger = 0x10D
  case reusesPort = 0x10F
  case peerCredentials = 0x111
  case receiveTimeout = 0x114
  case sendTimeout
  case isListening = 0x11E
  case family = 0x127
  case keepIdle = 0x604
  case keepInterval, keepCount

  /// Nil unless the engine has the option.
  var wireName: String? {
    switch self {
    case .reusesAddress: "SO_REUSEADDR"
    case .reusesPort: "SO_REUSEPORT"
    case .keepsAlive: "SO_KEEPALIVE"
    case .linger: "SO_LINGER"
    case .sendBuffer: "SO_SNDBUF"
    case .receiveBuffer: "SO_RCVBUF"
    case .keepIdle: "TCP_KEEPIDLE"
    case .keepInterval: "TCP_KEEPINTVL"
    case .keepCount: "TCP_KEEPCNT"
    default: nil
    }
  }
}

/// A socket of any family. Addresses are the bytes of a `sockaddr`.
class Socket: OpenFile {
  /// Linux's default for the buffers.
  static let bufferSize: Int = 212_992

  let family: AddressFamily
  let kind: SocketKind
  var isListening: Bool = false
  /// The options that the program has set, by their numbers.
  var options: [Int: Bytes] = [:]

  init(_ family: AddressFamily, _ kind: SocketKind, flags: Int, _ kernel: Kernel) {
    self.family = family
    self.kind = kind
    super.init(flags: OpenFlag.readWrite | flags & OpenFlag.nonblocking, kernel)
  }

  func bind(to address: Bytes) throws(Errno) {}
  func listen() throws(Errno) { throw .eopnotsupp }
  func connect(to address: Bytes) throws(Errno) { throw .eopnotsupp }
  /// Fails with `EAGAIN` if nobody waits.
  func accept(flags: Int) throws(Errno) -> (socket: Socket, peer: Bytes) { throw .eopnotsupp }
  func address(ofPeer: Bool) throws(Errno) -> Bytes { throw .eopnotsupp }
  func shutDown(reading: Bool, writing: Bool) throws(Errno) { throw .eopnotsupp }
  /// Removes the pending error.
  func takeError() -> Errno? { nil }
  func set(_ option: Int, to value: Bytes) { options[option] = value }

  override var path: String { "socket:[1]" }
  override var keepsBorders: Bool { kind != .stream }
  override func status() -> FileStatus { kernel.status(.socket, permissions: 0o777) }

  override func timeout(isWriting: Bool) -> Int? {
    let option: SocketOption = isWriting ? .sendTimeout : .receiveTimeout
    guard let parts = options[option.rawValue]?.resized(to: 16).words, parts != [0, 0] else {
      return nil
    }
    return min(parts[0].bounded, 1 << 32) * Nanoseconds.second + parts[1].bounded
      * Nanoseconds.microsecond
  }

  /// An option that was never set is zero.
  final func value(of number: Int) -> Bytes {
    let numbers: [Int]
    switch SocketOption(rawValue: number) {
    case .kind: numbers = [kind.rawValue]
    case .family: numbers = [family.rawValue]
    case .error: numbers = [takeError()?.rawValue ?? 0]
    case .isListening: numbers = [isListening ? 1 : 0]
    case .peerCredentials:
      numbers = [kernel.process.id, kernel.machine.userID, kernel.machine.userID]
    // Linux doubles a size.
    case .sendBuffer, .receiveBuffer:
      numbers = [options[number].map { 2 * $0.int32(at: 0) } ?? Self.bufferSize]
    case .linger: return (options[number] ?? []).resized(to: 8)
    case .sendTimeout, .receiveTimeout: return (options[number] ?? []).resized(to: 16)
    default: return options[number] ?? Bytes(zeros: 4)
    }
    return Bytes(numbers, size: 4)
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
