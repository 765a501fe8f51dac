import NocturneKit

/// A call on a socket that never blocks. "The wire protocol" describes each.
enum SocketCall {
  case open(isDatagram: Bool)
  case bind(Endpoint), listen, connect(Endpoint)
  /// The value is the program's number for the new socket.
  case accept(Int)
  case send([UInt8], to: Endpoint?)
  /// The program has read so many bytes from the adapter's buffer.
  case consume(Int)
  case receive
  case shutDown(reading: Bool, writing: Bool), close
  case localAddress, peerAddress, takeError, poll
  /// The next error of a socket with `IP_RECVERR`.
  case receiveError
  /// Ends the association of a UDP socket.
  case disconnect
  /// The state that `TCP_INFO` and `/proc/net` show.
  case status
  case setOption(SocketOptions.Name, Int)

  private static let forms = CallForms(
    "socket call",
    [
      ["open", "socket", "protocol"], ["bind", "socket", "address"], ["listen", "socket"],
      ["connect", "socket", "address"], ["accept", "socket", "new"],
      ["send", "socket", "bytes", "address?"], ["consume", "socket", "count"], ["recv", "socket"],
      ["shutdown", "socket", "direction"], ["close", "socket"], ["getsockname", "socket"],
      ["getpeername", "socket"], ["error", "socket"], ["setsockopt", "socket", "option", "value"],
      ["poll", "socket"], ["recverr", "socket"], ["disconnect", "socket"], ["status", "socket"],
    ])

  /// Returns a call, and the program's number for its socket.
  static func read(_ json: JSON) throws(WireError) -> (call: Self, socket: Int) {
    let (form, parts) = try forms.read(json)
    func number(_ index: Int) throws(WireError) -> Int {
      Int(try parts[index].integer("the \(form[index])"))
    }
    func choice(_ words: [String]) throws(WireError) -> Int {
      try parts[2].word("the \(form[2])", among: words)
    }
    let call: Self
    switch form[0] {
    case "open": call = try .open(isDatagram: choice(["tcp", "udp"]) == 1)
    case "bind": call = try .bind(Endpoint(parts[2]))
    case "listen": call = .listen
    case "connect": call = try .connect(Endpoint(parts[2]))
    case "accept": call = try .accept(number(2))
    case "send":
      call = try .send(parts[2].hexadecimalBytes(), to: parts.count > 3 ? Endpoint(parts[3]) : nil)
    case "consume": call = try .consume(number(2))
    case "recv": call = .receive
    case "shutdown":
      let direction = try choice(["read", "write", "both"])
      call = .shutDown(reading: direction != 1, writing: direction != 0)
    case "close": call = .close
    case "getsockname": call = .localAddress
    case "getpeername": call = .peerAddress
    case "poll": call = .poll
    case "recverr": call = .receiveError
    case "disconnect": call = .disconnect
    case "status": call = .status
    case "error": call = .takeError
    default:
      let names = SocketOptions.Name.allCases
      call = try .setOption(names[choice(names.map(\.rawValue))], number(3))
    }
    return (call, try number(1))
  }
}

/// The error of a socket call, by its name in `errno.h`.
enum SocketError: String, Error {
  case wouldBlock = "EAGAIN"
  case inProgress = "EINPROGRESS"
  case alreadyConnecting = "EALREADY"
  case alreadyConnected = "EISCONN"
  case notConnected = "ENOTCONN"
  case refused = "ECONNREFUSED"
  case reset = "ECONNRESET"
  case timedOut = "ETIMEDOUT"
  case brokenPipe = "EPIPE"
  case addressInUse = "EADDRINUSE"
  case foreignAddress = "EADDRNOTAVAIL"
  case unreachable = "ENETUNREACH"
  case noDestination = "EDESTADDRREQ"
  case tooLong = "EMSGSIZE"
  case invalid = "EINVAL"
  case unsupported = "EOPNOTSUPP"
  case badSocket = "EBADF"
}

/// The options of a socket that have an effect.
struct SocketOptions {
  enum Name: String, CaseIterable {
    case reuseAddress = "SO_REUSEADDR"
    case reusePort = "SO_REUSEPORT"
    case keepAlive = "SO_KEEPALIVE"
    case keepIdle = "TCP_KEEPIDLE"
    case keepInterval = "TCP_KEEPINTVL"
    case keepCount = "TCP_KEEPCNT"
    case linger = "SO_LINGER"
    case sendBuffer = "SO_SNDBUF"
    case receiveBuffer = "SO_RCVBUF"
    case userTimeout = "TCP_USER_TIMEOUT"
    case handshakeRetries = "TCP_SYNCNT"
    case receiveErrors = "IP_RECVERR"
    case packetInfo = "IP_PKTINFO"
  }

  /// Linux lets its buffers grow to a few MiB.
  private static let bufferSizes = 4_096...(2 << 20)

  var reusesAddress = false
  var reusesPort = false
  var keepsAlive = false
  var resetsAtClose = false
  var idleTime = Ticks.seconds(7_200)
  var probeInterval = Ticks.seconds(75)
  var probeCount: UInt64 = 9
  var userTimeout: Ticks?
  var handshakeRetries: UInt64 = 6
  var queuesErrors = false
  var namesDestination = false
  var sendBuffer = bufferSizes.upperBound
  var receiveBuffer = bufferSizes.upperBound

  mutating func set(_ name: Name, to value: Int) {
    // Linux doubles a size.
    let size = min(max(2 * value, Self.bufferSizes.lowerBound), Self.bufferSizes.upperBound)
    switch name {
    case .reuseAddress: reusesAddress = value != 0
    case .reusePort: reusesPort = value != 0
    case .keepAlive: keepsAlive = value != 0
    case .keepIdle: idleTime = .seconds(UInt64(max(value, 1)))
    case .keepInterval: probeInterval = .seconds(UInt64(min(max(value, 1), 32_767)))
    case .keepCount: probeCount = UInt64(min(max(value, 1), 127))
    case .linger: resetsAtClose = value == 0
    case .sendBuffer: sendBuffer = size
    case .receiveBuffer: receiveBuffer = size
    case .userTimeout: userTimeout = value == 0 ? nil : .milliseconds(UInt64(value))
    case .handshakeRetries: handshakeRetries = UInt64(value)
    case .receiveErrors: queuesErrors = value != 0
    case .packetInfo: namesDestination = value != 0
    }
  }
}
