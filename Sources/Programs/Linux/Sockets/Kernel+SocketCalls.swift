/// The places of the fields in a `msghdr`, and of the length after it in a `mmsghdr`.
private enum MessageHeader {
  static let nameSize: Int = 8
  static let controlSize: Int = 40
  static let flags: Int = 48
  static let size: Int = 56
  static let sizeInList: Int = 64
}

// The calls on sockets.
extension Kernel {
  private static let maxAddressSize: Int = 128
  private static let maxOptionSize: Int = 256

  func socketCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    func socket() throws(Errno) -> Socket {
      guard let socket = try heldFile(call.int(0)) as? Socket else { throw .enotsock }
      return socket
    }
    var option: Int { call.int(1) << 8 | call.int(2) & 0xFF }
    switch kind {
    case .socket: return try install(makeSocket(call), flags: call.int(1))
    case .socketpair:
      guard let kind = SocketKind(rawValue: call.int(1) & SocketKind.mask), kind != .raw,
        call.int(0) == AddressFamily.local.rawValue
      else { throw .eopnotsupp }
      let pair: [LocalSocket] = LocalSocket.makePair(kind, flags: call.int(1), self)
      try install(pair: pair, flags: call.int(1), at: call[3])
    case .bind: try socket().bind(to: address(at: call[1], size: call.int(2)))
    case .listen: try socket().listen()
    case .connect: try socket().connect(to: address(at: call[1], size: call.int(2)))
    case .accept, .accept4:
      return try accept(on: socket(), call, flags: kind == .accept ? 0 : call.int(3))
    case .getsockname, .getpeername:
      let address: Bytes = try socket().address(ofPeer: kind == .getpeername)
      try memory.store(address, at: max(call[1], 1), sizeAt: call[2])
    case .shutdown:
      guard 0...2 ~= call.int(1) else { throw .einval }
      try socket().shutDown(reading: call.int(1) != 1, writing: call.int(1) != 0)
    case .setsockopt:
      guard 0...Self.maxOptionSize ~= call.int(4) else { throw .einval }
      try socket().set(option, to: memory.read(call.int(4), at: call[3]))
    case .getsockopt:
      let value: Bytes = Bytes(
        try socket().value(of: option).prefix(memory.int32(at: call[4]).bounded))
      try memory.store(value, at: max(call[3], 1), sizeAt: call[4])
    case .sendto:
      let receiver: Bytes = call[4] == 0 ? [] : try address(at: call[4], size: call.int(5))
      return try write(
        Buffers(call[1], call[2]), to: socket(), Transfer(flags: call.int(3), address: receiver))
    case .recvfrom:
      var transfer: Transfer = Transfer(flags: call.int(3))
      let count: Int = try receive(into: Buffers(call[1], call[2]), from: socket(), &transfer)
      try memory.store(transfer.address, at: call[4], sizeAt: call[5])
      return count
    case .sendmsg: return try sendMessage(at: call[1], to: socket(), flags: call.int(2))
    case .recvmsg: return try receiveMessage(at: call[1], from: socket(), flags: call.int(2))
    case .sendmmsg, .recvmmsg: return try transferMessages(call, socket(), sends: kind == .sendmmsg)
    default: return nil
    }
    return 0
  }

  private func makeSocket(_ call: Call) throws(Errno) -> Socket {
    guard let kind = SocketKind(rawValue: call.int(1) & SocketKind.mask) else { throw .einval }
    let tcp: Int = 6
    let udp: Int = 17
    switch (AddressFamily(rawValue: call.int(0)), kind, call.int(2)) {
    case (.internet, .stream, 0), (.internet, .stream, tcp), (.internet, .datagrams, 0),
      (.internet, .datagrams, udp):
      return NetworkSocket(kind, flags: call.int(1), self)
    case (.internet, .raw, _): throw lack("raw sockets", .eperm)
    case (.internet, _, _):
      throw lack("the protocol \(call.int(2))", .eprotonosupport, isListed: false)
    case (.local, _, _):
      return LocalSocket(kind == .raw ? .datagrams : kind, flags: call.int(1), self)
    case (.netlink, _, 0): return NetlinkSocket(flags: call.int(1), self)
    case (.netlink, _, _): throw lack("this kind of netlink", .eprotonosupport)
    case (.internet6, _, _): throw lack("IPv6", .eafnosupport)
    case (nil, _, _): throw lack("the address family \(call.int(0))", .eafnosupport)
    }
  }

  private func address(at address: Int, size: Int) throws(Errno) -> Bytes {
    guard 0...Self.maxAddressSize ~= size else { throw .einval }
    return try memory.read(size, at: address)
  }

  private func accept(on listener: Socket, _ call: Call, flags: Int) throws(Errno) -> Int {
    let accepted: (socket: Socket, peer: Bytes)
    do { accepted = try listener.accept(flags: flags) } catch {
      if error == .eagain { try listener.waitIfBlocking(isWriting: false) }
      throw error
    }
    accepted.socket.retain()
    defer { accepted.socket.release() }
    try memory.store(accepted.peer, at: call[1], sizeAt: call[2])
    return try install(accepted.socket, flags: flags)
  }

  // MARK: Messages

  private func receive(into buffers: Buffers, from socket: Socket, _ transfer: inout Transfer)
    throws(Errno) -> Int
  {
    if transfer.flags.has(MessageFlag.errorQueue) { throw .eagain }
    if transfer.flags.has(MessageFlag.outOfBand) { throw .einval }
    let count: Int = try read(into: buffers, from: socket, &transfer)
    return transfer.flags.has(MessageFlag.truncated) ? transfer.fullLength ?? count : count
  }

  private func sendMessage(at place: Int, to socket: Socket, flags: Int) throws(Errno) -> Int {
    let header: [Int] = try memory.read(MessageHeader.size, at: place).words.map(\.bounded)
    if socket is LocalSocket, header[MessageHeader.controlSize / 8] != 0 {
      throw lack("descriptors in messages", .einval)
    }
    let size: Int = try memory.int32(at: place + MessageHeader.nameSize)
    let receiver: Bytes = header[0] == 0 ? [] : try address(at: header[0], size: size)
    let buffers: Buffers = try Buffers(listAt: header[2], count: header[3], memory)
    return try write(buffers, to: socket, Transfer(flags: flags, address: receiver))
  }

  private func receiveMessage(at place: Int, from socket: Socket, flags: Int) throws(Errno) -> Int {
    let header: [Int] = try memory.read(MessageHeader.size, at: place).words.map(\.bounded)
    var transfer: Transfer = Transfer(flags: flags)
    let buffers: Buffers = try Buffers(listAt: header[2], count: header[3], memory)
    let count: Int = try receive(into: buffers, from: socket, &transfer)
    try memory.store(transfer.address, at: header[0], sizeAt: place + MessageHeader.nameSize)
    try memory.store(words: [0], at: place + MessageHeader.controlSize)
    let result: Int = transfer.fullLength == nil ? 0 : MessageFlag.truncated
    try memory.store(int32: result, at: place + MessageHeader.flags)
    return count
  }

  /// Only the first message may wait.
  private func transferMessages(_ call: Call, _ socket: Socket, sends: Bool) throws(Errno) -> Int {
    let limit: Int = min(call.int(2).bounded, 1_024)
    for index in 0..<limit {
      let place: Int = call[1] + index * MessageHeader.sizeInList
      let flags: Int = call.int(3) | (index > 0 ? MessageFlag.dontWait : 0)
      if index > 0 { attempt.progress = 0 }
      do {
        let count: Int =
          sends
          ? try sendMessage(at: place, to: socket, flags: flags)
          : try receiveMessage(at: place, from: socket, flags: flags)
        try memory.store(int32: count, at: place + MessageHeader.size)
      } catch {
        if index == 0 { throw error }
        return index
      }
    }
    return limit
  }
}
