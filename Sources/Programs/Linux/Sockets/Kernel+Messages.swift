/// The data that travels beside a message; see cmsg(3).
struct ControlMessage {
  let level: Int
  let kind: Int
  let data: Bytes
}

extension ControlMessage {
  /// The message that an option asks for.
  init(_ option: SocketOption, _ data: Bytes) {
    self.init(level: option.level, kind: option.rawValue & 0xFF, data: data)
  }
}

// The calls that send and receive on sockets.
extension Kernel {
  private static let maxControlSize: Int = 20_480
  /// A `mmsghdr` has the length of its message after the `msghdr`.
  private static let listedHeaderSize: Int = 64

  // MARK: Sending

  func sysSendto(fd: Int, buffer: Int, size: Int, flags: Int, address: Int, addressSize: Int) throws
    -> Int
  {
    let socket: Socket = try socket(fd)
    let receiver: Bytes = address == 0 ? [] : try socketAddress(at: address, size: addressSize)
    return try send(Buffers(buffer, size), to: socket, Transfer(flags: flags, address: receiver))
  }

  func sysSendmsg(fd: Int, message: Int, flags: Int) throws -> Int {
    let socket: Socket = try socket(fd)
    let header: Msghdr = try memory.load(at: message)
    var transfer: Transfer = Transfer(flags: flags)
    if header.msg_name != 0 {
      transfer.address = try socketAddress(
        at: header.msg_name.bounded, size: Int(header.msg_namelen))
    }
    let buffers: Buffers = try buffers(of: header)
    if attempt.progress == 0 {
      for control in try controls(of: header) { try apply(control, on: socket, to: &transfer) }
    }
    return try send(buffers, to: socket, transfer)
  }

  func sysSendmmsg(fd: Int, list: Int, count: Int, flags: Int) throws -> Int {
    try transferMessages(list, count: count, flags: flags) {
      try sysSendmsg(fd: fd, message: $0, flags: $1)
    }
  }

  private func send(_ buffers: Buffers, to socket: Socket, _ transfer: Transfer) throws -> Int {
    if transfer.flags.has(MSG_OOB) { throw lack("urgent data", .eopnotsupp) }
    if transfer.flags.has(MSG_FASTOPEN) { throw lack("TCP Fast Open", .eopnotsupp) }
    return try write(buffers, to: socket, transfer)
  }

  private func buffers(of header: Msghdr) throws(Errno) -> Buffers {
    guard header.msg_iovlen.bounded <= IOV_MAX else { throw .emsgsize }
    return try Buffers(listAt: header.msg_iov.bounded, count: header.msg_iovlen, memory)
  }

  private func controls(of header: Msghdr) throws(Errno) -> [ControlMessage] {
    guard header.msg_controllen.bounded <= Self.maxControlSize else { throw .enobufs }
    var rest: ArraySlice<UInt8> = try memory.read(
      header.msg_controllen, at: header.msg_control.bounded)[...]
    var all: [ControlMessage] = []
    while rest.count >= Cmsghdr.size {
      let first: Cmsghdr = Cmsghdr(bytes: Bytes(rest.prefix(Cmsghdr.size)))
      guard Cmsghdr.size...rest.count ~= first.cmsg_len else { throw .einval }
      let data: Bytes = Bytes(rest.prefix(first.cmsg_len).dropFirst(Cmsghdr.size))
      all.append(
        ControlMessage(level: Int(first.cmsg_level), kind: Int(first.cmsg_type), data: data))
      rest = rest.dropFirst(first.cmsg_len.roundedUp(to: 8))
    }
    return all
  }

  private func apply(_ control: ControlMessage, on socket: Socket, to transfer: inout Transfer)
    throws(Errno)
  {
    let option: SocketOption? = SocketOption(level: control.level, name: control.kind)
    switch (control.level, control.kind) {
    case (SOL_SOCKET, SCM_RIGHTS) where socket is LocalSocket:
      for offset in stride(from: 0, through: control.data.count - 4, by: 4) {
        transfer.files.append(try anyFile(control.data.int32(at: offset)))
      }
      guard transfer.files.count <= SCM_MAX_FD else { throw .einval }
    case (SOL_SOCKET, SCM_CREDENTIALS) where socket is LocalSocket:
      guard control.data.count == Ucred.size else { throw .einval }
      let claim: Ucred = Ucred(bytes: control.data)
      guard claim.pid == process.id, claim.uid == machine.userID, claim.gid == machine.userID else {
        throw .eperm
      }
    // Linux ignores these too.
    case (SOL_SOCKET, SCM_RIGHTS), (SOL_SOCKET, SCM_CREDENTIALS): break
    case _
    where control.level != SOL_SOCKET
      && !(socket is NetworkSocket && socket.keepsMessageBoundaries):
      break
    case _ where option == .IP_TOS || option == .IP_TTL: break
    // A node has one address for each peer.
    case _ where option == .IP_PKTINFO:
      let source: UInt32 = InPktinfo(bytes: control.data).ipi_spec_dst
      guard source == 0 || Interface.all(of: machine).contains(where: { $0.address.word == source })
      else { throw .enetunreach }
    default:
      throw lack("the control message \(control.kind) of the level \(control.level)", .einval)
    }
  }

  // MARK: Receiving

  func sysRecvfrom(fd: Int, buffer: Int, size: Int, flags: Int, address: Int, addressSize: Int)
    throws -> Int
  {
    var transfer: Transfer = Transfer(flags: flags)
    defer { for file in transfer.files { file.release() } }
    let count: Int = try receive(into: Buffers(buffer, size), from: socket(fd), &transfer)
    try memory.store(transfer.address, at: address, sizeAt: addressSize)
    return count
  }

  func sysRecvmsg(fd: Int, message: Int, flags: Int) throws -> Int {
    let socket: Socket = try socket(fd)
    var header: Msghdr = try memory.load(at: message)
    guard header.msg_name == 0 || header.msg_namelen >= 0 else { throw Errno.einval }
    var transfer: Transfer = Transfer(flags: flags)
    defer { for file in transfer.files { file.release() } }
    let count: Int = try receive(into: buffers(of: header), from: socket, &transfer)
    if header.msg_name != 0 {
      try memory.store(
        Bytes(transfer.address.prefix(Int(header.msg_namelen))), at: header.msg_name.bounded)
      header.msg_namelen = narrow(transfer.address.count)
    }
    let room: Int = header.msg_control == 0 ? 0 : header.msg_controllen.bounded
    let (control, isCut): (Bytes, Bool) = encodeControls(of: transfer, room: room)
    try memory.store(control, at: header.msg_control.bounded)
    header.msg_controllen = control.count
    header.msg_flags = narrow(
      (transfer.fullLength == nil ? 0 : MSG_TRUNC) | (isCut ? MSG_CTRUNC : 0)
        | flags & (MSG_ERRQUEUE | MSG_CMSG_CLOEXEC))
    try memory.store(header, at: message)
    return count
  }

  func sysRecvmmsg(fd: Int, list: Int, count: Int, flags: Int) throws -> Int {
    try transferMessages(list, count: count, flags: flags) {
      try sysRecvmsg(fd: fd, message: $0, flags: $1)
    }
  }

  private func receive(into buffers: Buffers, from socket: Socket, _ transfer: inout Transfer)
    throws -> Int
  {
    if transfer.flags.has(MSG_OOB), socket.keepsMessageBoundaries, socket is LocalSocket {
      throw Errno.eopnotsupp
    }
    // No urgent byte ever comes.
    if transfer.flags.has(MSG_OOB), !socket.keepsMessageBoundaries { throw Errno.einval }
    if !socket.keepsMessageBoundaries, socket is NetworkSocket {
      if transfer.flags.has(MSG_TRUNC) { throw lack("MSG_TRUNC on a stream", .eopnotsupp) }
      if transfer.peeks, transfer.flags.has(MSG_WAITALL), socket.unreadCount ?? 0 < buffers.size,
        !socket.events.has(POLLRDHUP | POLLHUP | POLLERR)
      {
        try socket.waitIfBlocking(isWriting: false, flags: transfer.flags)
      }
    }
    if transfer.flags.has(MSG_ERRQUEUE), socket is NetworkSocket { transfer.flags |= MSG_DONTWAIT }
    let count: Int = try read(into: buffers, from: socket, updating: &transfer)
    return transfer.flags.has(MSG_TRUNC) ? transfer.fullLength ?? count : count
  }

  /// Gives a descriptor to each file that fits.
  private func encodeControls(of transfer: Transfer, room: Int) -> (bytes: Bytes, isCut: Bool) {
    var bytes: Bytes = []
    var isCut: Bool = false
    func add(_ control: ControlMessage) {
      let size: Int = min(Cmsghdr.size + control.data.count, room - bytes.count)
      if size < Cmsghdr.size + control.data.count { isCut = true }
      guard size >= Cmsghdr.size else { return }
      let header = Cmsghdr(
        cmsg_len: size, cmsg_level: narrow(control.level), cmsg_type: narrow(control.kind))
      bytes += (header.bytes + control.data).resized(
        to: min(size.roundedUp(to: 8), room - bytes.count))
    }
    transfer.controls.forEach(add)
    let flags: Int = transfer.flags.has(MSG_CMSG_CLOEXEC) ? O_CLOEXEC : 0
    let fitting: Int = max(room - bytes.count - Cmsghdr.size, 0) / 4
    let numbers: [Int] = transfer.files.prefix(fitting).compactMap {
      try? install($0, flags: flags)
    }
    if !numbers.isEmpty {
      add(ControlMessage(level: SOL_SOCKET, kind: SCM_RIGHTS, data: Bytes(numbers, size: 4)))
    }
    return (bytes, isCut || numbers.count < transfer.files.count)
  }

  /// Only the first message may wait.
  private func transferMessages(
    _ list: Int, count: Int, flags: Int, _ transfer: (_ header: Int, _ flags: Int) throws -> Int
  ) throws -> Int {
    let limit: Int = min(count.asUInt32, IOV_MAX)
    for index in 0..<limit {
      let place: Int = list + index * Self.listedHeaderSize
      if index > 0 { attempt.progress = 0 }
      do {
        let size: Int = try transfer(place, flags | (index > 0 ? MSG_DONTWAIT : 0))
        try memory.store(int32: size, at: place + Msghdr.size)
      } catch {
        if index == 0 { throw error }
        return index
      }
    }
    return limit
  }
}
