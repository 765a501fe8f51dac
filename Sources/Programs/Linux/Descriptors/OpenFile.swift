/// The further arguments and results of one read or write.
struct Transfer {
  /// Nil if the file's position counts.
  var offset: Int?
  /// Those of `send` and `recv`.
  var flags: Int = 0
  /// The `sockaddr` of the receiver or the sender.
  var address: Bytes = []
  /// The whole length of a message that a read has cut off.
  var fullLength: Int?

  var peeks: Bool { flags.has(MessageFlag.peek) }
}

/// What a descriptor refers to. Its duplicates share it.
///
/// A read or a write never waits for an event: it fails with `EAGAIN`, and its caller may wait.
class OpenFile {
  unowned let kernel: Kernel
  /// The access mode, and the flags that `fcntl` shows.
  var flags: Int
  private(set) var references: Int = 0
  /// They count the events for an `epoll` that is triggered by edges.
  private var readEdges: Int = 0
  private var writeEdges: Int = 0

  init(flags: Int, _ kernel: Kernel) {
    let kept: Int = OpenFlag.accessMode | OpenFlag.append | OpenFlag.nonblocking | OpenFlag.direct
    self.flags = flags & (kept | OpenFlag.dataSync | OpenFlag.pathOnly)
    self.kernel = kernel
  }

  // MARK: What the kinds of file override

  /// The target of its link in `/proc/self/fd`.
  var path: String { "anon_inode:[\(type(of: self))]" }
  /// The events of `poll` that hold now.
  var events: Int { PollEvent.readable | PollEvent.writable }
  /// The result of `FIONREAD`.
  var unreadCount: Int? { nil }
  /// Whether each read and write is one message.
  var keepsBorders: Bool { false }

  func status() throws(Errno) -> FileStatus { kernel.status(.unknown, permissions: 0o600) }
  func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes { throw .einval }
  /// Returns the number of bytes that it has taken.
  func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int { throw .einval }
  /// The longest wait of a blocking call; nil if there is no limit.
  func timeout(isWriting: Bool) -> Int? { nil }
  /// Nil stands for fresh memory.
  func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? { throw .enodev }
  /// The result of opening its link in `/proc/self/fd`.
  func reopened(flags: Int) -> OpenFile { self }
  /// Its last descriptor has been closed.
  func close() {}
  /// Closes a file that only the current call has used, once in all its tries.
  func closeInCall() throws(Errno) {}

  /// A number that changes whenever one of these events happens anew.
  func edges(of events: Int) -> Int {
    (events.has(PollEvent.writable) ? writeEdges : 0)
      + (events.has(PollEvent.readable | PollEvent.peerHasEnded) ? readEdges : 0)
  }

  // MARK: For all kinds

  final var isReadable: Bool {
    flags & OpenFlag.accessMode != OpenFlag.writeOnly && !flags.has(OpenFlag.pathOnly)
  }
  final var isWritable: Bool { flags & OpenFlag.accessMode != OpenFlag.readOnly }

  final func changed(_ events: Int = PollEvent.readable | PollEvent.writable) {
    if events.has(PollEvent.readable) { readEdges += 1 }
    if events.has(PollEvent.writable) { writeEdges += 1 }
    kernel.wakeThreads(waitingFor: .event)
  }

  final func retain() { references += 1 }

  final func release() {
    references -= 1
    if references == 0 { close() }
  }

  /// Waits for an event if the file blocks. Returns if the caller must fail with `EAGAIN`.
  final func waitIfBlocking(isWriting: Bool, flags given: Int = 0) throws(Errno) {
    if flags.has(OpenFlag.nonblocking) || given.has(MessageFlag.dontWait) { return }
    let end: Int = timeout(isWriting: isWriting).map(kernel.deadline(after:)) ?? .never
    try kernel.wait(for: .event, until: end, restarts: true)
  }
}

extension Kernel {
  /// The status of something that belongs to the node's user.
  func status(_ kind: FileStatus.Kind, permissions: Int, size: Int = 0) -> FileStatus {
    var status: FileStatus = FileStatus(
      kind, permissions: permissions, size: size, modified: machine.date)
    status.owner = machine.userID
    return status
  }
}
