// The calls that make, connect and control sockets.
extension Kernel {
  private static let maxAddressSize: Int = 128
  private static let maxOptionSize: Int = 256

  /// The socket of a call that may wait.
  func socket(_ fd: Int) throws(Errno) -> Socket {
    guard let socket = try heldFile(fd) as? Socket else { throw .enotsock }
    return socket
  }

  func socketAddress(at address: Int, size: Int) throws(Errno) -> Bytes {
    guard 0...Self.maxAddressSize ~= size else { throw .einval }
    return try memory.read(size, at: address)
  }

  private func kind(of type: Int) throws(Errno) -> SocketKind {
    try require(type, among: SocketKind.mask | O_NONBLOCK | O_CLOEXEC)
    guard let kind = SocketKind(rawValue: type & SocketKind.mask) else { throw .esocktnosupport }
    return kind
  }

  func sysSocket(domain: Int, type: Int, protocol number: Int) throws(Errno) -> Int {
    try install(makeSocket(domain, kind(of: type), number, flags: type), flags: type)
  }

  private func makeSocket(_ domain: Int, _ kind: SocketKind, _ number: Int, flags: Int)
    throws(Errno) -> Socket
  {
    switch (AddressFamily(rawValue: domain), kind, number) {
    case (.AF_INET, .SOCK_STREAM, 0), (.AF_INET, .SOCK_STREAM, SOL_TCP), (.AF_INET, .SOCK_DGRAM, 0),
      (.AF_INET, .SOCK_DGRAM, SOL_UDP):
      return NetworkSocket(kind, flags: flags, self)
    case (.AF_INET, .SOCK_RAW, _): throw lack("raw sockets", .eperm)
    // Go asks for Multipath TCP whenever it listens.
    case (.AF_INET, _, _): throw lack("the protocol \(number)", .eprotonosupport, isRoutine: true)
    case (.AF_UNIX, _, 0...1):
      return LocalSocket(kind == .SOCK_RAW ? .SOCK_DGRAM : kind, flags: flags, self)
    case (.AF_UNIX, _, _): throw .eprotonosupport
    case (.AF_NETLINK, .SOCK_STREAM, _), (.AF_NETLINK, .SOCK_SEQPACKET, _): throw .esocktnosupport
    case (.AF_NETLINK, _, NETLINK_ROUTE), (.AF_NETLINK, _, NETLINK_SOCK_DIAG):
      return NetlinkSocket(kind, isForRoutes: number == NETLINK_ROUTE, flags: flags, self)
    case (.AF_NETLINK, _, _): throw lack("this kind of netlink", .eprotonosupport)
    case (.AF_INET6, _, _): throw lack("IPv6", .eafnosupport)
    case (.AF_UNSPEC, _, _), (nil, _, _): throw lack("the address family \(domain)", .eafnosupport)
    }
  }

  func sysSocketpair(domain: Int, type: Int, protocol number: Int, fds: Int) throws(Errno) -> Int {
    let kind: SocketKind = try kind(of: type)
    guard domain == AddressFamily.AF_UNIX.rawValue else { throw .eopnotsupp }
    guard 0...1 ~= number else { throw .eprotonosupport }
    let pair: [LocalSocket] = LocalSocket.makePair(
      kind == .SOCK_RAW ? .SOCK_DGRAM : kind, flags: type, self)
    return try install(pair: pair, flags: type, at: fds)
  }

  func sysBind(fd: Int, address: Int, size: Int) throws(Errno) -> Int {
    try socket(fd).bind(to: socketAddress(at: address, size: size))
    return 0
  }

  func sysListen(fd: Int, backlog _: Int) throws(Errno) -> Int {
    try socket(fd).listen()
    return 0
  }

  func sysConnect(fd: Int, address: Int, size: Int) throws -> Int {
    try socket(fd).connect(to: socketAddress(at: address, size: size))
    return 0
  }

  func sysAccept(fd: Int, address: Int, size: Int) throws -> Int {
    try sysAccept4(fd: fd, address: address, size: size, flags: 0)
  }

  func sysAccept4(fd: Int, address: Int, size: Int, flags: Int) throws -> Int {
    try require(flags, among: O_NONBLOCK | O_CLOEXEC)
    let listener: Socket = try socket(fd)
    // Without a free descriptor, the connection stays in the queue.
    try process.descriptors.requireRoom()
    let accepted: (socket: Socket, peer: Bytes)
    do throws(Errno) { accepted = try listener.accept(flags: flags) } catch {
      if error == .eagain { try listener.waitIfBlocking(isWriting: false) }
      throw error
    }
    return try accepted.socket.whileRetained { () throws(Errno) in
      try memory.store(accepted.peer, at: address, sizeAt: size)
      return try install(accepted.socket, flags: flags)
    }
  }

  func sysGetsockname(fd: Int, address: Int, size: Int) throws(Errno) -> Int {
    try memory.store(socket(fd).address(ofPeer: false), at: max(address, 1), sizeAt: size)
  }

  func sysGetpeername(fd: Int, address: Int, size: Int) throws(Errno) -> Int {
    try memory.store(socket(fd).address(ofPeer: true), at: max(address, 1), sizeAt: size)
  }

  func sysShutdown(fd: Int, how: Int) throws(Errno) -> Int {
    let socket: Socket = try socket(fd)
    guard 0...2 ~= how else { throw .einval }
    try socket.shutDown(reading: how != 1, writing: how != 0)
    return 0
  }

  func sysSetsockopt(fd: Int, level: Int, name: Int, value: Int, size: Int) throws(Errno) -> Int {
    let socket: Socket = try socket(fd)
    guard size >= 0 else { throw .einval }
    try socket.set(
      level: level, name: name, to: memory.read(min(size, Self.maxOptionSize), at: value))
    return 0
  }

  func sysGetsockopt(fd: Int, level: Int, name: Int, value: Int, size: Int) throws(Errno) -> Int {
    let whole: Bytes = try socket(fd).value(level: level, name: name)
    let part: Bytes = Bytes(whole.prefix(try memory.int32(at: size).bounded))
    return try memory.store(part, at: max(value, 1), sizeAt: size)
  }
}
