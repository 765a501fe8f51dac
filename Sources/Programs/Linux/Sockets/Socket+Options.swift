extension SocketOption {
  /// What becomes of an option that a program sets.
  enum Effect {
    /// The engine has its rule, and knows it by its name.
    case inEngine
    case inKernel
    /// It is only stored. It tunes the speed, or concerns packets that the network never has.
    case harmless
    case readOnly
  }

  var effect: Effect {
    switch self {
    case .SO_REUSEADDR, .SO_REUSEPORT, .SO_KEEPALIVE, .SO_LINGER, .SO_SNDBUF, .SO_RCVBUF,
      .TCP_KEEPIDLE, .TCP_KEEPINTVL, .TCP_KEEPCNT, .TCP_SYNCNT, .TCP_USER_TIMEOUT, .IP_RECVERR,
      .IP_PKTINFO:
      .inEngine
    case .SO_RCVTIMEO, .SO_SNDTIMEO, .SO_PASSCRED, .SO_RCVLOWAT, .UDP_CORK, .SO_SNDBUFFORCE,
      .SO_RCVBUFFORCE:
      .inKernel
    case .IP_TOS, .IP_TTL, .IP_MTU_DISCOVER, .IP_FREEBIND, .IP_BIND_ADDRESS_NO_PORT,
      .IP_MULTICAST_IF, .IP_MULTICAST_TTL, .IP_MULTICAST_LOOP, .IP_MULTICAST_ALL, .SO_DONTROUTE,
      .SO_BROADCAST, .SO_OOBINLINE, .SO_PRIORITY, .TCP_NODELAY, .TCP_MAXSEG, .TCP_CORK,
      .TCP_LINGER2, .TCP_DEFER_ACCEPT, .TCP_WINDOW_CLAMP, .TCP_QUICKACK, .TCP_CONGESTION,
      .TCP_FASTOPEN, .TCP_NOTSENT_LOWAT, .UDP_GRO, .NETLINK_EXT_ACK, .NETLINK_GET_STRICT_CHK:
      .harmless
    case .SO_TYPE, .SO_ERROR, .SO_PEERCRED, .SO_SNDLOWAT, .SO_ACCEPTCONN, .SO_PROTOCOL, .SO_DOMAIN,
      .TCP_INFO:
      .readOnly
    }
  }

  /// The sentences for the guide.
  static var limits: String {
    func list(_ effects: Effect...) -> String {
      allCases.filter { effects.contains($0.effect) && $0.isAllowed }.map { "`\($0)`" }
        .joined(separator: ", ")
    }
    return "These options have their effect: \(list(.inEngine, .inKernel)). "
      + "These are only stored: \(list(.harmless)). It refuses all others, and a low mark above 1. "
      + "`SO_LINGER` never makes `close` wait."
  }

  /// False if only root may set it.
  fileprivate var isAllowed: Bool { self != .SO_SNDBUFFORCE && self != .SO_RCVBUFFORCE }

  fileprivate var defaultValue: Int {
    switch self {
    case .SO_SNDBUF, .SO_RCVBUF: Socket.bufferSize
    case .IP_TTL: 64
    case .TCP_KEEPIDLE: 7_200
    case .TCP_KEEPINTVL: 75
    case .TCP_KEEPCNT: 9
    case .TCP_SYNCNT: 6
    case .TCP_LINGER2: 60
    case .SO_RCVLOWAT, .SO_SNDLOWAT, .TCP_QUICKACK, .IP_MTU_DISCOVER, .IP_MULTICAST_TTL,
      .IP_MULTICAST_LOOP, .IP_MULTICAST_ALL:
      1
    default: 0
    }
  }

  /// The numbers that Linux accepts.
  fileprivate var range: ClosedRange<Int> {
    switch self {
    case .TCP_KEEPIDLE, .TCP_KEEPINTVL: 1...32_767
    case .TCP_KEEPCNT, .TCP_SYNCNT: 1...127
    case .TCP_USER_TIMEOUT: 0...Int.max
    case .IP_TTL, .IP_MULTICAST_TTL: -1...255
    default: Int.min...Int.max
    }
  }

  /// Whether it is only on or off.
  fileprivate var isSwitch: Bool {
    [
      .SO_REUSEADDR, .SO_REUSEPORT, .SO_KEEPALIVE, .SO_DONTROUTE, .SO_BROADCAST, .SO_OOBINLINE,
      .SO_PASSCRED, .TCP_NODELAY, .TCP_CORK, .IP_RECVERR, .IP_PKTINFO, .IP_FREEBIND, .UDP_CORK,
    ].contains(self)
  }

  /// Nil for a number.
  fileprivate var size: Int? {
    switch self {
    case .SO_LINGER: 8
    case .SO_RCVTIMEO, .SO_SNDTIMEO, .TCP_CONGESTION: 16
    default: nil
    }
  }
}

extension Socket {
  /// The number that an option has now.
  final subscript(option: SocketOption) -> Int {
    options[option]?.int32(at: 0) ?? option.defaultValue
  }

  final func set(level: Int, name: Int, to given: Bytes) throws(Errno) {
    let option: SocketOption = try option(level: level, name: name, isSetting: true)
    guard option.effect != .readOnly else { throw .enoprotoopt }
    guard option.isAllowed else { throw .eperm }
    // The options of IP may also be one byte.
    let least: Int = option == .TCP_CONGESTION || level == SOL_IP ? 1 : option.size ?? 4
    var number: Int = given.int32(at: 0)
    guard given.count >= least, option.range ~= number else { throw .einval }
    if option == .SO_RCVTIMEO || option == .SO_SNDTIMEO,
      !(0..<1_000_000 ~= Timespec(bytes: given).tv_nsec)
    {
      throw .edom
    }
    if option == .SO_RCVLOWAT, number.asUInt32 > 1 {
      throw kernel.lack("the socket option SO_RCVLOWAT", .enoprotoopt)
    }
    if option.isSwitch { number = number == 0 ? 0 : 1 }
    if option == .SO_RCVLOWAT { number = 1 }
    // Linux doubles a size.
    if option == .SO_SNDBUF { number = max(2 * min(number.asUInt32, Self.maxBufferSize), 4_608) }
    if option == .SO_RCVBUF { number = max(2 * min(number.asUInt32, Self.maxBufferSize), 2_304) }
    options[option] = option.size.map(given.resized) ?? Bytes([number], size: 4)
    apply(option)
  }

  private static let maxBufferSize: Int = 4 << 20

  final func value(level: Int, name: Int) throws(Errno) -> Bytes {
    let option: SocketOption = try option(level: level, name: name, isSetting: false)
    if let value = state(for: option) { return value }
    let number: Int =
      switch option {
      case .SO_TYPE: kind.rawValue
      case .SO_DOMAIN: family.rawValue
      case .SO_PROTOCOL: family != .AF_INET ? 0 : kind == .SOCK_STREAM ? SOL_TCP : SOL_UDP
      case .SO_ERROR: takeError()?.rawValue ?? 0
      case .SO_ACCEPTCONN: isListening ? 1 : 0
      default: self[option]
      }
    if option == .SO_PEERCRED { return Ucred().bytes }
    guard let size = option.size else { return Bytes([number], size: 4) }
    return options[option]
      ?? Bytes(option == .TCP_CONGESTION ? "cubic".utf8 : "".utf8).resized(to: size)
  }

  private func option(level: Int, name: Int, isSetting: Bool) throws(Errno) -> SocketOption {
    let own: [Int] =
      switch family {
      case .AF_INET: [SOL_IP, kind == .SOCK_STREAM ? SOL_TCP : SOL_UDP]
      case .AF_NETLINK: [SOL_NETLINK]
      default: []
      }
    guard level == SOL_SOCKET || own.contains(level) else {
      throw family == .AF_UNIX || family == .AF_INET && !isSetting ? .eopnotsupp : .enoprotoopt
    }
    guard let option = SocketOption(level: level, name: name) else {
      throw kernel.lack("the socket option \(name) of the level \(level)", .enoprotoopt)
    }
    return option
  }
}
