/// An `iocb`.
private struct Request {
  enum Operation: Int {
    case read, write, sync, dataSync
    case readList = 7
    case writeList
  }

  static let size: Int = 64
  let bytes: Bytes

  var data: Int { bytes.number(at: 0) }
  var syncs: Bool { bytes.int32(at: 12).has(Kernel.syncFlags) }
  var operation: Operation? { Operation(rawValue: bytes.number(at: 16, size: 2)) }
  var descriptor: Int { bytes.int32(at: 20) }
  var offset: Int { bytes.number(at: 40).bounded }
  /// The `eventfd` that counts its end.
  var counter: Int? { bytes.int32(at: 56).has(1) ? bytes.int32(at: 60) : nil }

  func buffers(in memory: Memory) throws(Errno) -> Buffers {
    let address: Int = bytes.number(at: 24).bounded
    let count: Int = bytes.number(at: 32).bounded
    return operation == .readList || operation == .writeList
      ? try Buffers(listAt: address, count: count, memory) : Buffers(address, count)
  }
}

// Linux's own asynchronous I/O. As on ext4 without `O_DIRECT`, `io_submit` waits for the work.
extension Kernel {
  func asynchronousCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    guard [.ioSetup, .ioDestroy, .ioSubmit, .ioGetevents].contains(kind) else { return nil }
    if kind == .ioSetup {
      // A context is the address of a ring, at which libraries look. Zeros say that it has none.
      let range: Range<Int> = try memory.freeRange(Layout.pageSize)
      try memory.store(words: [range.lowerBound], at: call[1])
      try memory.map(Region(range: range, protection: Protection.read))
      process.completions[range.lowerBound] = []
      return 0
    }
    guard let finished = process.completions[call[0]] else { throw .einval }
    switch kind {
    case .ioDestroy:
      process.completions[call[0]] = nil
      return 0
    case .ioSubmit: return try submit(call)
    default:
      if finished.count < call[1] { try wait(for: .event, until: deadline(at: call[4])) }
      let taken: ArraySlice<Bytes> = finished.prefix(call[2])
      try memory.store(Bytes(taken.joined()), at: call[3])
      process.completions[call[0]]?.removeFirst(taken.count)
      return taken.count
    }
  }

  /// It takes only the first request, which Linux may do too.
  private func submit(_ call: Call) throws(Errno) -> Int {
    if call[1] == 0 { return 0 }
    let address: Int = try memory.word(at: call[2]).bounded
    let request: Request = Request(bytes: try memory.read(Request.size, at: address))
    guard let operation = request.operation,
      let file = try heldFile(request.descriptor) as? SeekableFile
    else { throw .einval }
    var counter: Counter?
    if let descriptor = request.counter { counter = try self.file(descriptor, as: Counter.self) }
    var transfer: Transfer = Transfer(offset: request.offset)
    do throws(Errno) {
      switch operation {
      case _ where attempt.hasBegun: break
      case .read, .readList: _ = try read(into: request.buffers(in: memory), from: file, &transfer)
      case .write, .writeList: _ = try write(request.buffers(in: memory), to: file, transfer)
      case .sync, .dataSync: break
      }
      attempt.hasBegun = true
      if request.syncs || operation == .sync || operation == .dataSync { try file.sync() }
    } catch {
      if error == .blocked { throw error }
      attempt.progress = -error.rawValue
    }
    process.completions[call[0]]?.append(
      Bytes(words: [request.data, address, attempt.progress, 0]))
    _ = try? counter?.write(Bytes(words: [1]), Transfer())
    wakeThreads(waitingFor: .event)
    return 1
  }
}
