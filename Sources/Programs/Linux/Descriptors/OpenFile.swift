/// The further arguments and results of one read or write.
struct Transfer {
  /// Nil if the file's position counts.
  var offset: Int?
  /// Those of `send` and `recv`.
  var flags: Int = 0
  /// Those of `pwritev2`.
  var writeFlags: Int = 0
  /// The `sockaddr` of the receiver or the sender.
  var address: Bytes = []
  /// The whole length of a message that a read has cut off.
  var fullLength: Int?
  /// The files that travel with the bytes. After a read, the transfer holds them.
  var files: [OpenFile] = []
  /// The other control messages that a read gives.
  var controls: [ControlMessage] = []

  var peeks: Bool { flags.has(MSG_PEEK) }
}

/// What a descriptor refers to. Its duplicates share it.
///
/// A read or a write never waits for an event: it fails with `EAGAIN`, and its caller may wait.
class OpenFile {
  unowned let kernel: Kernel
  /// The access mode, and the flags that `fcntl` shows.
  var flags: Int
  /// The process that gets `SIGIO`, or a negated group; 0 for none.
  var signalOwner: Int = 0
  private(set) var references: Int = 0
  /// The inode of a file without a path.
  lazy var inode: Int = kernel.makeInode()
  /// They count the events for an `epoll` that is triggered by edges.
  private var readEdges: Int = 0
  private var writeEdges: Int = 0

  init(flags: Int, _ kernel: Kernel) {
    let kept: Int = O_ACCMODE | O_APPEND | O_NONBLOCK | O_DIRECT | O_SYNC | O_NOATIME | O_PATH
    self.flags = flags & kept
    self.kernel = kernel
  }

  // MARK: What the kinds of file override

  /// The target of its link in `/proc/self/fd`.
  var path: String { "anon_inode:[\(type(of: self))]" }
  /// The events of `poll` that hold now.
  var events: Int { POLLIN | POLLOUT }
  /// The result of `FIONREAD`.
  var unreadCount: Int? { nil }
  /// Whether each read and write is one message.
  var keepsMessageBoundaries: Bool { false }

  func status() throws(Errno) -> FileStatus { status(.unknown, permissions: 0o600) }
  func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes { throw .einval }
  /// Returns the number of bytes that it has taken.
  func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int { throw .einval }
  /// The longest wait of a blocking call; nil if there is no limit.
  func timeout(isWriting: Bool) -> Int? { nil }
  /// Nil stands for fresh memory.
  func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? { throw .enodev }
  /// The result of opening its link in `/proc/self/fd`.
  func reopened(flags: Int) throws(Errno) -> OpenFile { throw .enxio }
  /// Its last descriptor has been closed.
  func close() {}

  /// A number that changes whenever one of these events happens anew.
  func edges(of events: Int) -> Int {
    (events.has(POLLOUT) ? writeEdges : 0) + (events.has(POLLIN | POLLRDHUP) ? readEdges : 0)
  }

  // MARK: For all kinds

  final var isReadable: Bool { flags & O_ACCMODE != O_WRONLY && !flags.has(O_PATH) }
  final var isWritable: Bool { flags & O_ACCMODE != O_RDONLY && !flags.has(O_PATH) }

  /// The status of a file without a path.
  final func status(_ kind: FileStatus.Kind, permissions: Int, size: Int = 0) -> FileStatus {
    var status: FileStatus = kernel.status(kind, permissions: permissions, size: size)
    status.inode = inode
    return status
  }

  final func changed(_ events: Int = POLLIN | POLLOUT) {
    if events.has(POLLIN) { readEdges += 1 }
    if events.has(POLLOUT) { writeEdges += 1 }
    kernel.wakeThreads(waitingFor: .event)
    guard events.has(POLLIN), flags.has(O_ASYNC), signalOwner != 0, references > 0 else { return }
    for owner in kernel.processes where kernel.isSelected(owner, by: signalOwner) {
      kernel.send(SignalInfo(SIGIO, from: nil), to: owner)
    }
  }

  final func retain() { references += 1 }

  final func release() {
    precondition(references > 0, "a file is released more often than it was retained")
    references -= 1
    guard references == 0 else { return }
    kernel.unlockAll(of: self)
    close()
  }

  /// Uses a file that has no descriptor, and then closes it.
  final func whileRetained<Result, Failure>(_ body: () throws(Failure) -> Result) throws(Failure)
    -> Result
  {
    retain()
    defer { release() }
    return try body()
  }

  /// - Parameter given: The flags of `send` or `recv`.
  final func blocks(flags given: Int) -> Bool { !flags.has(O_NONBLOCK) && !given.has(MSG_DONTWAIT) }

  /// Waits for an event if the file blocks. Returns if the caller must fail with `EAGAIN`.
  final func waitIfBlocking(isWriting: Bool, flags given: Int = 0) throws {
    guard blocks(flags: given) else { return }
    let end: Deadline = timeout(isWriting: isWriting).map(kernel.deadline(after:)) ?? .never
    try kernel.wait(for: .event, until: end, restarts: true)
  }
}

extension Kernel {
  /// The status of something that belongs to the node's user.
  func status(_ kind: FileStatus.Kind, permissions: Int, size: Int = 0) -> FileStatus {
    var status: FileStatus = FileStatus(
      kind, permissions: permissions, size: size, modifiedSeconds: machine.date)
    status.owner = machine.userID
    return status
  }
}
