// All forms of read and write.
extension Kernel {
  private static let standardError: Int = 2
  /// Longer transfers go in pieces. It is also the most that the engine reads at once.
  static let maxTransfer: Int = 1 << 20

  func sysRead(fd: Int, buffer: Int, count: Int) throws -> Int {
    let file: OpenFile = try heldFile(fd)
    // Unlike `recv`, it then takes no message and no error.
    if count == 0, file is Socket { return 0 }
    return try read(into: Buffers(buffer, count), from: file, Transfer())
  }

  func sysWrite(fd: Int, buffer: Int, count: Int) throws -> Int {
    try write(Buffers(buffer, count), to: heldFile(fd), Transfer())
  }

  func sysPread(fd: Int, buffer: Int, count: Int, offset: Int) throws -> Int {
    try read(into: Buffers(buffer, count), from: heldFile(fd), transfer(on: fd, at: offset))
  }

  func sysPwrite(fd: Int, buffer: Int, count: Int, offset: Int) throws -> Int {
    try write(Buffers(buffer, count), to: heldFile(fd), transfer(on: fd, at: offset))
  }

  func sysReadv(fd: Int, list: Int, count: Int) throws -> Int {
    try sysPreadv2(fd: fd, list: list, count: count, offset: -1, 0, flags: 0)
  }

  func sysWritev(fd: Int, list: Int, count: Int) throws -> Int {
    try sysPwritev2(fd: fd, list: list, count: count, offset: -1, 0, flags: 0)
  }

  func sysPreadv(fd: Int, list: Int, count: Int, offset: Int) throws -> Int {
    guard offset >= 0 else { throw Errno.einval }
    return try sysPreadv2(fd: fd, list: list, count: count, offset: offset, 0, flags: 0)
  }

  func sysPwritev(fd: Int, list: Int, count: Int, offset: Int) throws -> Int {
    guard offset >= 0 else { throw Errno.einval }
    return try sysPwritev2(fd: fd, list: list, count: count, offset: offset, 0, flags: 0)
  }

  /// The fifth argument is the upper half of an offset, which only 32-bit machines need.
  func sysPreadv2(fd: Int, list: Int, count: Int, offset: Int, _: Int, flags: Int) throws -> Int {
    let transfer: Transfer = try transfer(on: fd, at: offset == -1 ? nil : offset, flags: flags)
    return try read(into: Buffers(listAt: list, count: count, memory), from: heldFile(fd), transfer)
  }

  func sysPwritev2(fd: Int, list: Int, count: Int, offset: Int, _: Int, flags: Int) throws -> Int {
    let transfer: Transfer = try transfer(on: fd, at: offset == -1 ? nil : offset, flags: flags)
    return try write(Buffers(listAt: list, count: count, memory), to: heldFile(fd), transfer)
  }

  func transfer(on fd: Int, at offset: Int?, flags: Int = 0) throws(Errno) -> Transfer {
    guard offset ?? 0 >= 0 else { throw .einval }
    let file: OpenFile = try heldFile(fd)
    guard offset == nil || file is SeekableFile || file is Device else { throw .espipe }
    if flags.has(~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_APPEND)) {
      throw lack("the flags 0x\(flags.asUInt32.hexadecimal) of a read or a write", .eopnotsupp)
    }
    return Transfer(offset: offset?.bounded, writeFlags: flags)
  }

  func read(into buffers: Buffers, from file: OpenFile, _ given: Transfer) throws -> Int {
    var transfer: Transfer = given
    // Only `recvmsg` takes the files of a message.
    defer { for file in transfer.files { file.release() } }
    return try read(into: buffers, from: file, updating: &transfer)
  }

  func read(into buffers: Buffers, from file: OpenFile, updating transfer: inout Transfer) throws
    -> Int
  {
    guard file.isReadable else { throw Errno.ebadf }
    if file.flags.has(O_DIRECT) { try (file as? DiskFile)?.requireAlignment(buffers, transfer) }
    let offset: Int? = transfer.offset
    while true {
      let done: Int = attempt.progress
      let wanted: Int = min(buffers.size - done, Self.maxTransfer)
      let room: Int = buffers.reach(after: done, count: wanted, PROT_WRITE, memory)
      transfer.offset = offset.map { $0 + done }
      let bytes: Bytes
      do throws(Errno) {
        if room == 0, wanted > 0 { throw file.events.has(POLLIN) ? Errno.efault : .eagain }
        bytes = try file.read(room, &transfer)
        try buffers.scatter(bytes, after: done, memory)
      } catch {
        return try finishTransfer(after: error, file, isWriting: false, transfer.flags)
      }
      attempt.progress += bytes.count
      let waitsForAll: Bool =
        transfer.flags.has(MSG_WAITALL) && !transfer.peeks && transfer.files.isEmpty
      // A program may take a short read to mean that nothing is left.
      let goesOn: Bool =
        waitsForAll
        || bytes.count == Self.maxTransfer && !transfer.peeks && transfer.files.isEmpty
          && (file is SeekableFile || file.unreadCount ?? 0 > 0)
      if bytes.isEmpty || attempt.progress == buffers.size || file.keepsMessageBoundaries || !goesOn
      {
        return attempt.progress
      }
    }
  }

  func write(_ buffers: Buffers, to file: OpenFile, _ given: Transfer) throws -> Int {
    guard file.isWritable else { throw Errno.ebadf }
    if file.flags.has(O_DIRECT) { try (file as? DiskFile)?.requireAlignment(buffers, given) }
    var transfer: Transfer = given
    while true {
      let done: Int = attempt.progress
      let size: Int = min(buffers.size - done, Self.maxTransfer)
      transfer.offset = given.offset.map { $0 + done }
      if done > 0 { transfer.files = [] }
      let count: Int
      do throws(Errno) {
        count = try put(buffers.gather(after: done, count: size, memory), into: file, transfer)
      } catch {
        return try finishTransfer(after: error, file, isWriting: true, given.flags)
      }
      attempt.progress += count
      // A pipe or a stream may take more later, but a file that takes less is full.
      let isLast: Bool = file.keepsMessageBoundaries || count < size && file is SeekableFile
      if count == 0 || attempt.progress == buffers.size || isLast { return attempt.progress }
    }
  }

  /// One write, with its signal and its place in the log.
  private func put(_ bytes: Bytes, into file: OpenFile, _ transfer: Transfer) throws(Errno) -> Int {
    let count: Int
    do { count = try file.write(bytes, transfer) } catch {
      if error == .epipe, !file.keepsMessageBoundaries, !transfer.flags.has(MSG_NOSIGNAL) {
        raise(SIGPIPE)
      }
      throw error
    }
    // A script may have led the errors into a file or a pipe.
    if (file as? Device)?.kind == .log || file === process.descriptors[Self.standardError]?.file {
      evidence.log.add(Bytes(bytes.prefix(count)), at: clock.now)
    }
    return count
  }

  /// Waits if the file is not ready. A transfer that has moved some bytes reports no error.
  private func finishTransfer(after error: Errno, _ file: OpenFile, isWriting: Bool, _ flags: Int)
    throws -> Int
  {
    var failure: Errno = error
    do {
      if error == .eagain { try file.waitIfBlocking(isWriting: isWriting, flags: flags) }
    } catch let interruption as Errno {
      failure = interruption
    }
    if attempt.progress == 0 { throw failure }
    return attempt.progress
  }

  func sysSendfile(output: Int, input: Int, offset: Int, count: Int) throws -> Int {
    let given: Int? = offset == 0 ? nil : try memory.word(at: offset)
    let target: OpenFile = try heldFile(output)
    guard target.isWritable, try file(input).isReadable else { throw Errno.ebadf }
    let source: SeekableFile = try file(
      input, as: SeekableFile.self, else: given == nil ? .einval : .espipe)
    guard given ?? 0 >= 0, !target.flags.has(O_APPEND) || target is PipeEnd || target is Device,
      try source.status().kind != .folder
    else { throw Errno.einval }
    // After a wait, the position or the offset already includes the bytes that were sent.
    var position: Int = given?.bounded ?? source.position
    while attempt.progress < count {
      let sent: Int
      do throws(Errno) {
        let wanted: Int = min(count - attempt.progress, Self.maxTransfer)
        let bytes: Bytes = try source.read(wanted, at: position)
        sent = bytes.isEmpty ? 0 : try put(bytes, into: target, Transfer())
      } catch {
        return try finishTransfer(after: error, target, isWriting: true, 0)
      }
      if sent == 0 { break }
      attempt.progress += sent
      position += sent
      if given == nil {
        source.position = position
      } else {
        try memory.store(words: [position], at: offset)
      }
      // Linux fills a pipe only once.
      if target is PipeEnd { break }
    }
    return attempt.progress
  }
}
