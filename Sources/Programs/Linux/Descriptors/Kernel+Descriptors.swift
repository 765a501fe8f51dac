/// The commands of `fcntl`.
enum FileCommand: Int {
  case duplicate, getDescriptorFlags, setDescriptorFlags, getFlags, setFlags
  case getLock, setLock, waitForLock, setOwner
  case getOwnLock = 36
  case setOwnLock, waitForOwnLock
  case duplicateClosingOnExec = 1_030
  case setPipeSize, getPipeSize
  case setWriteHint = 1_036
}

/// The requests of `ioctl`, except those about network interfaces.
private enum DeviceRequest: Int {
  case unreadCount = 0x541B
  case setNonblocking = 0x5421
  case keepOnExec = 0x5450
  case closeOnExec, setAsynchronous

  static let ofTerminals: Range<Int> = 0x5400..<0x5500
}

// The calls that make, copy and control descriptors.
extension Kernel {
  func descriptorCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    let descriptor: Int = call.int(0)
    switch kind {
    case .close:
      _ = try file(descriptor)
      close(descriptor, of: process)
    case .closeRange: try closeRange(call)
    case .dup: return try process.descriptors.add(file(descriptor))
    case .dup2, .dup3:
      if kind == .dup3, descriptor == call.int(1) { throw .einval }
      let file: OpenFile = try file(descriptor)
      if descriptor == call.int(1) { return descriptor }
      guard 0..<process.descriptors.limit ~= call.int(1) else { throw .ebadf }
      close(call.int(1), of: process)
      let closesOnExec: Bool = kind == .dup3 && call.int(2).has(OpenFlag.closeOnExec)
      return try process.descriptors.add(file, closesOnExec: closesOnExec, from: call.int(1))
    case .fcntl: return try control(descriptor, call)
    case .ioctl: try controlDevice(descriptor, call)
    case .pipe, .pipe2:
      let flags: Int = kind == .pipe ? 0 : call.int(1)
      try install(pair: PipeEnd.makePair(flags: flags, self), flags: flags, at: call[0])
    case .eventfd, .eventfd2:
      let flags: Int = kind == .eventfd ? 0 : call.int(1)
      return try install(Counter(call.int(0) & 0xFFFF_FFFF, flags: flags, self), flags: flags)
    default: return nil
    }
    return 0
  }

  private func closeRange(_ call: Call) throws(Errno) {
    let first: Int = call.int(0) & 0xFFFF_FFFF
    let last: Int = call.int(1) & 0xFFFF_FFFF
    guard first <= last else { throw .einval }
    let onlyMarks: Bool = call.int(2).has(4)
    closeDescriptors(of: process) { descriptor, _ in
      guard first...last ~= descriptor else { return false }
      process.descriptors.setClosesOnExec(descriptor, true)
      return !onlyMarks
    }
  }

  private func control(_ descriptor: Int, _ call: Call) throws(Errno) -> Int {
    let file: OpenFile = try file(descriptor)
    guard let command = FileCommand(rawValue: call.int(1)) else {
      throw lack("the command \(call.int(1)) of fcntl", .einval, isListed: false)
    }
    switch command {
    case .duplicate, .duplicateClosingOnExec:
      guard 0..<process.descriptors.limit ~= call.int(2) else { throw .einval }
      return try process.descriptors.add(
        file, closesOnExec: command != .duplicate, from: call.int(2))
    case .getDescriptorFlags: return process.descriptors[descriptor]?.closesOnExec == true ? 1 : 0
    case .setDescriptorFlags: process.descriptors.setClosesOnExec(descriptor, call.int(2).has(1))
    case .getFlags: return file.flags
    case .setFlags:
      let changeable: Int = OpenFlag.nonblocking | OpenFlag.direct | OpenFlag.append
      file.flags = file.flags & ~changeable | call.int(2) & changeable
    case .getLock, .setLock, .waitForLock, .getOwnLock, .setOwnLock, .waitForOwnLock:
      try lockRecord(of: file, command, at: call[2])
    case .setPipeSize, .getPipeSize:
      guard file is PipeEnd else { throw .ebadf }
      return PipeEnd.capacity
    case .setOwner, .setWriteHint: break
    }
    return 0
  }

  private func controlDevice(_ descriptor: Int, _ call: Call) throws(Errno) {
    let file: OpenFile = try file(descriptor)
    switch DeviceRequest(rawValue: call.int(1)) {
    case .setNonblocking:
      let isOn: Bool = try memory.int32(at: call[2]) != 0
      file.flags = file.flags & ~OpenFlag.nonblocking | (isOn ? OpenFlag.nonblocking : 0)
    case .keepOnExec: process.descriptors.setClosesOnExec(descriptor, false)
    case .closeOnExec: process.descriptors.setClosesOnExec(descriptor, true)
    case .setAsynchronous: break
    case .unreadCount:
      guard let count = file.unreadCount else { throw .enotty }
      try memory.store(int32: count, at: call[2])
    case nil:
      if file is Socket, try describeInterface(request: call.int(1), at: call[2]) { return }
      if let channel = file as? Channel, call.int(1) == Channel.stallRequest {
        return try channel.awaitStall(flagAt: call[2])
      }
      if DeviceRequest.ofTerminals ~= call.int(1) { throw .enotty }
      throw lack("the request 0x\(call.int(1).hexadecimal) of ioctl", .enotty, isListed: false)
    }
  }
}
