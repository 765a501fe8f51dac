/// The buffer of a pipe. A named one has it for as long as some end is open.
final class Pipe {
  /// The limit for a user without privileges.
  private static let maxCapacity: Int = 1 << 20

  fileprivate var bytes: ByteQueue = ByteQueue()
  fileprivate var ends: [PipeEnd] = []
  /// How often it has been opened for each use. An `open` that waits looks for a change.
  fileprivate(set) var openings: (reading: Int, writing: Int) = (0, 0)
  private(set) var capacity: Int = 65_536
  let status: FileStatus

  init(_ status: FileStatus) { self.status = status }

  var hasReader: Bool { ends.contains(where: \.isReadable) }
  var hasWriter: Bool { ends.contains(where: \.isWritable) }
  fileprivate var room: Int { capacity - bytes.count }

  /// `F_SETPIPE_SZ`, which rounds up to a power of two.
  func resize(to wanted: Int) throws(Errno) {
    guard wanted >= 0 else { throw .einval }
    guard wanted <= Self.maxCapacity else { throw .eperm }
    var size: Int = Layout.pageSize
    while size < wanted { size *= 2 }
    guard size >= bytes.count else { throw .ebusy }
    capacity = size
    notify(POLLOUT)
  }

  fileprivate func notify(_ events: Int) {
    for end in ends
    where events.has(end.isReadable ? POLLIN : 0) || events.has(POLLOUT) && end.isWritable {
      end.changed(events)
    }
  }
}

/// One end of a pipe.
final class PipeEnd: OpenFile {
  let pipe: Pipe
  /// The file of a named pipe.
  private let name: OpenFile?
  /// The openings of the other end that have come and gone before this one.
  private let earlierOpenings: Int

  init(_ pipe: Pipe, name: OpenFile? = nil, flags: Int, _ kernel: Kernel) {
    self.pipe = pipe
    self.name = name
    let reads: Bool = flags & O_ACCMODE == O_RDONLY
    let hasPartner: Bool = reads ? pipe.hasWriter : pipe.hasReader
    earlierOpenings = hasPartner ? -1 : reads ? pipe.openings.writing : pipe.openings.reading
    super.init(flags: flags, kernel)
    name?.retain()
    pipe.ends.append(self)
    if isReadable { pipe.openings.reading += 1 }
    if isWritable { pipe.openings.writing += 1 }
    if name != nil { kernel.wakeThreads(waitingFor: .event) }
  }

  /// Returns the reading end, and then the writing one.
  static func makePair(flags: Int, _ kernel: Kernel) -> [PipeEnd] {
    var status: FileStatus = kernel.status(.pipe, permissions: 0o600)
    status.inode = kernel.makeInode()
    let pipe: Pipe = Pipe(status)
    return [O_RDONLY, O_WRONLY].map { PipeEnd(pipe, flags: $0 | flags & O_NONBLOCK, kernel) }
  }

  /// Whether the other end has been open at some time since this one was opened.
  var hasMetPartner: Bool {
    (isWritable ? pipe.openings.reading : pipe.openings.writing) > earlierOpenings
  }

  override var path: String { name?.path ?? "pipe:[\(pipe.status.inode)]" }
  override var unreadCount: Int? { pipe.bytes.count }

  override var events: Int {
    let input: Int =
      (pipe.bytes.isEmpty ? 0 : POLLIN) | (!pipe.hasWriter && hasMetPartner ? POLLHUP : 0)
    let output: Int = (pipe.room >= PIPE_BUF ? POLLOUT : 0) | (pipe.hasReader ? 0 : POLLERR)
    return (isReadable ? input : 0) | (isWritable ? output : 0)
  }

  override func status() throws(Errno) -> FileStatus { try name?.status() ?? pipe.status }

  override func reopened(flags: Int) -> OpenFile { PipeEnd(pipe, name: name, flags: flags, kernel) }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if count > 0, pipe.bytes.isEmpty, pipe.hasWriter { throw .eagain }
    if pipe.room < PIPE_BUF { pipe.notify(POLLOUT) }
    return pipe.bytes.take(count)
  }

  override func write(_ new: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if new.isEmpty { return 0 }
    guard pipe.hasReader else { throw .epipe }
    guard pipe.room >= min(new.count, PIPE_BUF) else { throw .eagain }
    let part: ArraySlice<UInt8> = new.prefix(pipe.room)
    pipe.bytes.append(part)
    pipe.notify(POLLIN)
    return part.count
  }

  override func close() {
    pipe.ends.removeAll { $0 === self }
    if !pipe.hasReader || !pipe.hasWriter { pipe.notify(POLLIN | POLLOUT) }
    if pipe.ends.isEmpty { kernel.namedPipes[pipe.status.identity] = nil }
    name?.release()
  }
}
