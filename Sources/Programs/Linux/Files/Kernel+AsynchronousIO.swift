import NocturneKit

/// A request of Linux's own asynchronous I/O. It has had its effect, and may wait for the disk.
struct AsynchronousRequest {
  let event: IOEvent
  /// The `eventfd` that counts its end.
  let counter: Counter?
  var awaitedChanges: Set<Int>
}

extension Kernel {
  func sysIOSetup(count: Int, context: Int) throws(Errno) -> Int {
    guard count > 0, try memory.word(at: context) == 0 else { throw .einval }
    // A context is the address of a ring, at which libraries look. Zeros say that it has none.
    let range: Range<Int> = try memory.freeRange(Layout.pageSize)
    try memory.store(words: [range.lowerBound], at: context)
    try memory.map(Region(range: range, protection: PROT_READ))
    process.requests[range.lowerBound] = []
    return 0
  }

  func sysIODestroy(context: Int) throws(Errno) -> Int {
    guard process.requests.remove(context) != nil else { throw .einval }
    memory.unmap(context..<context + Layout.pageSize)
    wakeThreads(waitingFor: .event)
    return 0
  }

  func sysIOSubmit(context: Int, count: Int, list: Int) throws -> Int {
    guard process.requests[context] != nil, count >= 0 else { throw Errno.einval }
    for index in 0..<count {
      do { try submit(at: memory.word(at: list + 8 * index).bounded, to: context) } catch {
        if index == 0 { throw error }
        return index
      }
    }
    return count
  }

  private func submit(at address: Int, to context: Int) throws(Errno) {
    let request: Iocb = try memory.load(at: address)
    let fd: Int = Int(request.aio_fildes)
    attempt.file.take()?.release()
    attempt.progress = 0
    guard let command = AsynchronousCommand(rawValue: Int(request.aio_lio_opcode)),
      let file = try heldFile(fd) as? SeekableFile
    else { throw lack("asynchronous I/O other than on files", .einval) }
    let notifies: Bool = Int(request.aio_flags).has(IOCB_FLAG_RESFD)
    let counter: Counter? = notifies ? try self.file(Int(request.aio_resfd), as: Counter.self) : nil
    let transfer: Transfer = try transfer(
      on: fd, at: request.aio_offset, flags: Int(request.aio_rw_flags))
    let buffers: Buffers =
      command == .IOCB_CMD_PREADV || command == .IOCB_CMD_PWRITEV
      ? try Buffers(listAt: request.aio_buf.bounded, count: request.aio_nbytes, memory)
      : Buffers(request.aio_buf.bounded, request.aio_nbytes.bounded)
    var event: IOEvent = IOEvent(data: request.aio_data, obj: address)
    do {
      switch command {
      case .IOCB_CMD_PREAD, .IOCB_CMD_PREADV:
        event.res = try read(into: buffers, from: file, transfer)
      case .IOCB_CMD_PWRITE, .IOCB_CMD_PWRITEV: event.res = try write(buffers, to: file, transfer)
      case .IOCB_CMD_FSYNC, .IOCB_CMD_FDSYNC: try file.sync()
      }
    } catch {
      guard let failure = error as? Errno else {
        preconditionFailure("a file has made a call wait")
      }
      if failure == .ebadf { throw failure }
      event.res = -failure.rawValue
    }
    // The request waits for the disk in place of the thread.
    let pending: AsynchronousRequest = AsynchronousRequest(
      event: event, counter: counter, awaitedChanges: current.awaitedChanges)
    current.awaitedChanges = []
    process.requests[context]?.append(pending)
    if pending.awaitedChanges.isEmpty { announceEnd(of: pending) }
  }

  func sysIOGetevents(context: Int, least: Int, most: Int, events: Int, timeout: Int) throws -> Int
  {
    guard let all = process.requests[context], 0 <= least, least <= most else { throw Errno.einval }
    let taken: [Int] = Array(all.indices.filter { all[$0].awaitedChanges.isEmpty }.prefix(most))
    if taken.count < least { try wait(for: .event, until: deadline(at: timeout)) }
    try memory.store(taken.flatMap { all[$0].event.bytes }, at: events)
    for index in taken.reversed() { process.requests[context]?.remove(at: index) }
    return taken.count
  }

  /// Takes the input `written`.
  func endRequests(forChange number: Int) {
    for owner in processes {
      for context in owner.requests {
        for (index, request) in context.value.enumerated()
        where request.awaitedChanges.contains(number) {
          owner.requests[context.key]?[index].awaitedChanges.remove(number)
          if request.awaitedChanges.count == 1 { announceEnd(of: request) }
        }
      }
    }
  }

  private func announceEnd(of request: AsynchronousRequest) {
    _ = try? request.counter?.write(Bytes(words: [1]), Transfer())
    wakeThreads(waitingFor: .event)
  }
}
