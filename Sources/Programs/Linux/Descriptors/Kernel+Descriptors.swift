// The calls that make, copy and control descriptors.
extension Kernel {
  func sysClose(fd: Int) throws(Errno) -> Int {
    _ = try anyFile(fd)
    close(fd, of: process)
    return 0
  }

  func sysCloseRange(first: Int, last: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: CLOSE_RANGE_UNSHARE | CLOSE_RANGE_CLOEXEC)
    guard first.asUInt32 <= last.asUInt32 else { throw .einval }
    if flags.has(CLOSE_RANGE_UNSHARE), process.threads.count > 1 {
      throw lack("a thread with descriptors of its own", .einval)
    }
    closeDescriptors(of: process) { descriptor, _ in
      guard first.asUInt32...last.asUInt32 ~= descriptor else { return false }
      process.descriptors.setClosesOnExec(descriptor, true)
      return !flags.has(CLOSE_RANGE_CLOEXEC)
    }
    return 0
  }

  func sysDup(fd: Int) throws(Errno) -> Int { try process.descriptors.add(anyFile(fd)) }

  func sysDup2(old: Int, new: Int) throws(Errno) -> Int {
    _ = try anyFile(old)
    return old == new ? new : try sysDup3(old: old, new: new, flags: 0)
  }

  func sysDup3(old: Int, new: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: O_CLOEXEC)
    guard old != new else { throw .einval }
    let file: OpenFile = try anyFile(old)
    guard 0..<process.descriptors.limit ~= new else { throw .ebadf }
    close(new, of: process)
    return try process.descriptors.add(file, closesOnExec: flags.has(O_CLOEXEC), from: new)
  }

  func sysPipe(fds: Int) throws(Errno) -> Int { try sysPipe2(fds: fds, flags: 0) }

  func sysPipe2(fds: Int, flags: Int) throws(Errno) -> Int {
    if flags.has(O_DIRECT) { throw lack("pipes of packets", .einval) }
    try require(flags, among: O_CLOEXEC | O_NONBLOCK)
    return try install(pair: PipeEnd.makePair(flags: flags, self), flags: flags, at: fds)
  }

  func sysEventfd(value: Int) throws(Errno) -> Int { try sysEventfd2(value: value, flags: 0) }

  func sysEventfd2(value: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: O_CLOEXEC | O_NONBLOCK | EFD_SEMAPHORE)
    return try install(Counter(value.asUInt32, flags: flags, self), flags: flags)
  }

  func sysMemfdCreate(name: Int, flags: Int) throws(Errno) -> Int {
    if flags.has(~(MFD_CLOEXEC | MFD_ALLOW_SEALING)) {
      throw lack("the flags 0x\(flags.asUInt32.hexadecimal) of memfd_create", .einval)
    }
    let file: UnnamedFile = UnnamedFile(
      try memory.string(at: name), try hardware.makeMemoryFile(), flags: O_RDWR, self)
    return try install(file, flags: flags.has(MFD_CLOEXEC) ? O_CLOEXEC : 0)
  }

  func sysFcntl(fd: Int, command number: Int, argument: Int) throws -> Int {
    let file: OpenFile = try anyFile(fd)
    let value: Int = argument.asInt32
    guard let command = FileCommand(rawValue: number) else {
      throw lack("the command \(number) of fcntl", .einval)
    }
    switch command {
    case .F_DUPFD, .F_DUPFD_CLOEXEC:
      guard 0..<process.descriptors.limit ~= value else { throw Errno.einval }
      return try process.descriptors.add(file, closesOnExec: command != .F_DUPFD, from: value)
    case .F_GETFD: return process.descriptors[fd]?.closesOnExec == true ? FD_CLOEXEC : 0
    case .F_SETFD: process.descriptors.setClosesOnExec(fd, value.has(FD_CLOEXEC))
    case .F_GETFL:
      return file.flags | (file is SeekableFile && !file.flags.has(O_PATH) ? O_LARGEFILE : 0)
    case _ where file.flags.has(O_PATH): throw Errno.ebadf
    case .F_SETFL:
      if value.has(O_DIRECT), !(file is SeekableFile) { throw lack("pipes of packets", .einval) }
      let changeable: Int = O_NONBLOCK | O_DIRECT | O_APPEND | O_ASYNC | O_NOATIME
      file.flags = file.flags & ~changeable | value & changeable
    case .F_GETLK, .F_SETLK, .F_SETLKW, .F_OFD_GETLK, .F_OFD_SETLK, .F_OFD_SETLKW:
      try lockRecord(of: heldFile(fd), command, at: argument.bounded)
    case .F_SETOWN:
      guard value == 0 || processes.contains(where: { isSelected($0, by: value) }) else {
        throw Errno.esrch
      }
      file.signalOwner = value
    case .F_GETOWN: return file.signalOwner
    case .F_GETOWN_EX:
      // The field `type` is 1 for a process, and 2 for a group.
      let owner: [Int] = [file.signalOwner < 0 ? 2 : 1, abs(file.signalOwner)]
      try memory.store(Bytes(owner, size: 4), at: argument.bounded)
    case .F_SETPIPE_SZ, .F_GETPIPE_SZ:
      guard let pipe = (file as? PipeEnd)?.pipe else { throw Errno.ebadf }
      if command == .F_SETPIPE_SZ { try pipe.resize(to: value) }
      return pipe.capacity
    case .F_SET_RW_HINT: break
    }
    return 0
  }

  func sysIoctl(fd: Int, request: Int, argument: Int) throws -> Int {
    let file: OpenFile = try file(fd)
    func setFlag(_ flag: Int) throws(Errno) {
      file.flags = file.flags & ~flag | (try memory.int32(at: argument) != 0 ? flag : 0)
    }
    switch DeviceRequest(rawValue: request) {
    case .FIONBIO: try setFlag(O_NONBLOCK)
    case .FIOASYNC: try setFlag(O_ASYNC)
    case .FIONCLEX: process.descriptors.setClosesOnExec(fd, false)
    case .FIOCLEX: process.descriptors.setClosesOnExec(fd, true)
    case .FIONREAD:
      if (file as? Socket)?.isListening == true { throw Errno.einval }
      guard let count = file.unreadCount else { throw Errno.enotty }
      try memory.store(int32: count, at: argument)
    case .SIOCOUTQ:
      guard let socket = file as? Socket else { throw Errno.enotty }
      try memory.store(int32: socket.unsentCount, at: argument)
    case nil:
      if file is Socket, let request = InterfaceRequest(rawValue: request) {
        return try describeInterface(request, at: argument)
      }
      if let channel = file as? Channel, request == Channel.stallRequest {
        return try channel.awaitStall(flagAt: argument)
      }
      if DeviceRequest.ofTerminals ~= request { throw Errno.enotty }
      // Programs that copy files ask whether these can share their blocks.
      throw lack(
        "the request 0x\(request.asUInt32.hexadecimal) of ioctl", .enotty,
        isRoutine: file is SeekableFile)
    }
    return 0
  }
}
