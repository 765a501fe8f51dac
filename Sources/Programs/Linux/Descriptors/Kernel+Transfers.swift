/// The pieces of memory of one read or write, as a list of `iovec` gives them.
struct Buffers {
  private static let maxCount: Int = 1_024

  private let ranges: [Range<Int>]
  let size: Int

  init(_ address: Int, _ size: Int) {
    ranges = [address..<address + size]
    self.size = size
  }

  init(listAt address: Int, count: Int, _ memory: Memory) throws(Errno) {
    guard 0...Self.maxCount ~= count else { throw .einval }
    let words: [Int] = try memory.words(2 * count, at: address).map(\.bounded)
    ranges = (0..<count).map { words[2 * $0]..<words[2 * $0] + words[2 * $0 + 1] }
    size = ranges.reduce(0) { $0 + $1.count }
  }

  /// The addresses of `count` bytes, after `skipped` others.
  private func pieces(after skipped: Int, count: Int) -> [Range<Int>] {
    var position: Int = 0
    return ranges.compactMap { range in
      defer { position += range.count }
      let start: Int = range.lowerBound - position + skipped
      let piece: Range<Int> = range.clamped(to: start..<start + count)
      return piece.isEmpty ? nil : piece
    }
  }

  /// How many of those bytes in a row the program may access in this way.
  func reach(after skipped: Int, count: Int, _ protection: Int, _ memory: Memory) -> Int {
    var total: Int = 0
    for piece in pieces(after: skipped, count: count) {
      let length: Int = memory.reach(from: piece.lowerBound, upTo: piece.count, protection)
      total += length
      if length < piece.count { break }
    }
    return total
  }

  func gather(after skipped: Int, count: Int, _ memory: Memory) throws(Errno) -> Bytes {
    var bytes: Bytes = []
    for piece in pieces(after: skipped, count: count) {
      let part: Bytes = try memory.read(piece.count, at: piece.lowerBound)
      bytes = bytes.isEmpty ? part : bytes + part
    }
    return bytes
  }

  func scatter(_ bytes: Bytes, after skipped: Int, _ memory: Memory) throws(Errno) {
    var done: Int = 0
    for piece in pieces(after: skipped, count: bytes.count) {
      try memory.store(Bytes(bytes[done..<done + piece.count]), at: piece.lowerBound)
      done += piece.count
    }
  }
}

// All forms of read and write.
extension Kernel {
  private static let standardError: Int = 2
  /// Longer transfers go in pieces. It is also the most that the engine reads at once.
  static let maxTransfer: Int = 1 << 20
  /// `RWF_DSYNC` and `RWF_SYNC`.
  static let syncFlags: Int = 6

  func transferCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    var transfer: Transfer = Transfer()
    let buffers: Buffers
    switch kind {
    case .read, .write, .pread64, .pwrite64: buffers = Buffers(call[1], call[2])
    case .readv, .writev, .preadv, .pwritev, .preadv2, .pwritev2:
      buffers = try Buffers(listAt: call[1], count: call.int(2), memory)
    case .sendfile: return try sendFile(call)
    default: return nil
    }
    let file: OpenFile = try heldFile(call.int(0))
    switch kind {
    case .preadv2 where call.int(5) != 0, .pwritev2 where call.int(5).has(~Self.syncFlags):
      throw lack("these flags of \(kind.name)", .eopnotsupp, isListed: false)
    case .read, .write, .readv, .writev: break
    case .preadv2 where call.long(3) == -1, .pwritev2 where call.long(3) == -1: break
    default:
      guard call.long(3) >= 0 else { throw .einval }
      guard file is SeekableFile || file is Device else { throw .espipe }
      transfer.offset = call[3]
    }
    switch kind {
    case .pwritev2 where call.int(5) != 0:
      if !attempt.hasBegun { _ = try write(buffers, to: file, transfer) }
      attempt.hasBegun = true
      try (file as? SeekableFile)?.sync()
      return attempt.progress
    case .write, .pwrite64, .writev, .pwritev, .pwritev2:
      return try write(buffers, to: file, transfer)
    default: return try read(into: buffers, from: file, &transfer)
    }
  }

  func read(into buffers: Buffers, from file: OpenFile, _ transfer: inout Transfer) throws(Errno)
    -> Int
  {
    guard file.isReadable else { throw .ebadf }
    let offset: Int? = transfer.offset
    while true {
      let done: Int = attempt.progress
      let wanted: Int = min(buffers.size - done, Self.maxTransfer)
      let room: Int = buffers.reach(after: done, count: wanted, Protection.write, memory)
      transfer.offset = offset.map { $0 + done }
      let bytes: Bytes
      do throws(Errno) {
        if room == 0, wanted > 0 {
          throw file.events.has(PollEvent.readable) ? Errno.efault : .eagain
        }
        bytes = try file.read(room, &transfer)
        try buffers.scatter(bytes, after: done, memory)
      } catch {
        return try finishTransfer(after: error, file, isWriting: false, transfer.flags)
      }
      attempt.progress += bytes.count
      attempt.forgetAnswers()
      let waitsForAll: Bool = transfer.flags.has(MessageFlag.waitForAll) && !transfer.peeks
      let goesOn: Bool = waitsForAll || bytes.count == Self.maxTransfer && file is SeekableFile
      if bytes.isEmpty || attempt.progress == buffers.size || file.keepsBorders || !goesOn {
        return attempt.progress
      }
    }
  }

  func write(_ buffers: Buffers, to file: OpenFile, _ given: Transfer) throws(Errno) -> Int {
    guard file.isWritable else { throw .ebadf }
    var transfer: Transfer = given
    while true {
      let done: Int = attempt.progress
      transfer.offset = given.offset.map { $0 + done }
      let count: Int
      do throws(Errno) {
        let size: Int = min(buffers.size - done, Self.maxTransfer)
        let bytes: Bytes = try buffers.gather(after: done, count: size, memory)
        count = try file.write(bytes, transfer)
        // A script may have led the errors into a file or a pipe.
        if (file as? Device)?.kind == .log || file === process.descriptors[Self.standardError]?.file
        {
          evidence.log.add(Bytes(bytes.prefix(count)), at: clock.now)
        }
      } catch {
        if error == .epipe, !file.keepsBorders, !given.flags.has(MessageFlag.noSignal) {
          let info = SignalInfo(Signal.brokenPipe, from: [process.id, machine.userID])
          send(info, to: process, thread: current)
        }
        return try finishTransfer(after: error, file, isWriting: true, given.flags)
      }
      attempt.progress += count
      attempt.forgetAnswers()
      if count == 0 || attempt.progress == buffers.size || file.keepsBorders {
        return attempt.progress
      }
    }
  }

  /// Waits if the file is not ready. A transfer that has moved some bytes reports no error.
  private func finishTransfer(after error: Errno, _ file: OpenFile, isWriting: Bool, _ flags: Int)
    throws(Errno) -> Int
  {
    var failure: Errno = error
    do { if error == .eagain { try file.waitIfBlocking(isWriting: isWriting, flags: flags) } } catch
    {
      failure = error
    }
    if failure == .blocked || attempt.progress == 0 { throw failure }
    return attempt.progress
  }

  private func sendFile(_ call: Call) throws(Errno) -> Int {
    let target: OpenFile = try heldFile(call.int(0))
    let source: SeekableFile = try file(call.int(1), as: SeekableFile.self)
    guard target.isWritable, source.isReadable else { throw .ebadf }
    let start: Int =
      call[2] == 0 ? try source.seek(0, .current) : try memory.word(at: call[2]).bounded
    var transfer: Transfer = Transfer(offset: start)
    let bytes: Bytes = try source.read(min(call[3], Self.maxTransfer), &transfer)
    if !attempt.hasBegun || target is DiskFile {
      do { attempt.progress = bytes.isEmpty ? 0 : try target.write(bytes, Transfer()) } catch {
        return try finishTransfer(after: error, target, isWriting: true, 0)
      }
      attempt.hasBegun = true
    }
    let end: Int = start + attempt.progress
    if call[2] == 0 {
      _ = try source.seek(end, .start)
    } else {
      try memory.store(words: [end], at: call[2])
    }
    return attempt.progress
  }
}
