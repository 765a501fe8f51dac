/// The locks of `fcntl` on ranges of bytes, and those of `flock` on whole files.
struct FileLocks {
  struct Lock {
    /// A process, or else an open file.
    let owner: ObjectIdentifier
    /// The field `l_pid`, which is -1 unless a process owns the lock.
    let processID: Int
    let file: FileStatus.Identity
    /// The locks of `flock` never meet those of `fcntl`.
    var isOfFlock: Bool = false
    var range: Range<Int> = 0..<Int.max
    let kind: LockKind

    fileprivate func isOnSameFile(as other: Lock) -> Bool {
      file == other.file && isOfFlock == other.isOfFlock
    }
  }

  fileprivate var held: [Lock] = []

  fileprivate func conflict(with wanted: Lock) -> Lock? {
    held.first {
      wanted.kind != .F_UNLCK && $0.isOnSameFile(as: wanted) && $0.owner != wanted.owner
        && $0.range.overlaps(wanted.range) && ($0.kind == .F_WRLCK || wanted.kind == .F_WRLCK)
    }
  }

  /// Replaces the owner's locks within the range, and joins neighbours of one kind.
  fileprivate mutating func set(_ given: Lock) {
    var new: Lock = given
    held = held.flatMap { old -> [Lock] in
      guard old.owner == new.owner, old.isOnSameFile(as: new),
        old.range.lowerBound <= given.range.upperBound,
        given.range.lowerBound <= old.range.upperBound
      else { return [old] }
      if old.kind == new.kind {
        let start: Int = min(old.range.lowerBound, new.range.lowerBound)
        new.range = start..<max(old.range.upperBound, new.range.upperBound)
        return []
      }
      return [0..<given.range.lowerBound, given.range.upperBound..<Int.max].compactMap { side in
        var rest: Lock = old
        rest.range = old.range.clamped(to: side)
        return rest.range.isEmpty ? nil : rest
      }
    }
    if new.kind != .F_UNLCK { held.append(new) }
  }
}

extension Kernel {
  /// - Parameter address: That of a `struct flock`.
  func lockRecord(of file: OpenFile, _ command: FileCommand, at address: Int) throws {
    var record: Flock = try memory.load(at: address)
    let isOfFile: Bool = command.rawValue >= FileCommand.F_OFD_GETLK.rawValue
    guard let kind = LockKind(rawValue: Int(record.l_type)), !isOfFile || record.l_pid == 0 else {
      throw Errno.einval
    }
    let wanted: FileLocks.Lock = FileLocks.Lock(
      owner: isOfFile ? ObjectIdentifier(file) : ObjectIdentifier(process),
      processID: isOfFile ? -1 : process.id, file: try identity(of: file),
      range: try range(of: record, in: file), kind: kind)
    guard command == .F_GETLK || command == .F_OFD_GETLK else {
      if kind == .F_RDLCK && !file.isReadable || kind == .F_WRLCK && !file.isWritable {
        throw Errno.ebadf
      }
      return try take(wanted, waits: command == .F_SETLKW || command == .F_OFD_SETLKW)
    }
    record.l_type = narrow(LockKind.F_UNLCK.rawValue)
    if let other = locks.conflict(with: wanted) {
      record = Flock(
        l_type: narrow(other.kind.rawValue), l_start: other.range.lowerBound,
        l_len: other.range.upperBound == .max ? 0 : other.range.count,
        l_pid: narrow(other.processID))
    }
    try memory.store(record, at: address)
  }

  func sysFlock(fd: Int, operation: Int) throws -> Int {
    let kinds: [Int: LockKind] = [LOCK_SH: .F_RDLCK, LOCK_EX: .F_WRLCK, LOCK_UN: .F_UNLCK]
    guard let kind = kinds[operation & ~LOCK_NB] else { throw Errno.einval }
    let file: OpenFile = try heldFile(fd)
    sendMappedStores()  // A mapping that has ended may still hold the lock.
    // Linux gives up the old lock before it waits for the new one.
    for kind in [.F_UNLCK, kind] {
      let lock: FileLocks.Lock = FileLocks.Lock(
        owner: ObjectIdentifier(file), processID: -1, file: try identity(of: file), isOfFlock: true,
        kind: kind)
      try take(lock, waits: !operation.has(LOCK_NB))
    }
    return 0
  }

  private func take(_ wanted: FileLocks.Lock, waits: Bool) throws {
    guard locks.conflict(with: wanted) != nil else {
      let hadLocks: Bool = locks.held.contains { $0.owner == wanted.owner }
      locks.set(wanted)
      if hadLocks { wakeThreads(waitingFor: .event) }
      return
    }
    guard waits else { throw Errno.eagain }
    if wouldWaitForItself(wanted) { throw Errno.edeadlk }
    attempt.wantedLock = wanted
    try wait(for: .event, restarts: true)
  }

  /// Follows the owners that wait for each other. Linux does that only for locks of processes.
  private func wouldWaitForItself(_ wanted: FileLocks.Lock) -> Bool {
    var next: FileLocks.Lock? = wanted
    for _ in processes {
      guard let lock = next, lock.processID != -1, let holder = locks.conflict(with: lock)?.owner
      else { return false }
      if holder == wanted.owner { return true }
      next = threads.lazy.compactMap { $0.attempt?.wantedLock }.first { $0.owner == holder }
    }
    return false
  }

  private func identity(of file: OpenFile) throws(Errno) -> FileStatus.Identity {
    if let file = file as? DiskFile {
      file.firstStatus.identity
    } else {
      try file.status().identity
    }
  }

  private func range(of record: Flock, in file: OpenFile) throws(Errno) -> Range<Int> {
    let base: Int =
      switch Whence(rawValue: Int(record.l_whence)) {
      case .SEEK_SET: 0
      case .SEEK_CUR: (file as? SeekableFile)?.position ?? 0
      case .SEEK_END: try file.status().size
      case .SEEK_DATA, .SEEK_HOLE, nil: throw .einval
      }
    let start: Int = base &+ record.l_start
    let length: Int = record.l_len
    guard start >= 0, start < .max, length >= -start else { throw .einval }
    if length < 0 { return start + length..<start }
    return start..<(length == 0 || length > .max - start ? .max : start + length)
  }

  /// - Parameter file: Nil for all files.
  func unlockAll(of owner: AnyObject, on file: OpenFile? = nil) {
    guard locks.held.contains(where: { $0.owner == ObjectIdentifier(owner) }) else { return }
    let identity: FileStatus.Identity? = file.flatMap { try? self.identity(of: $0) }
    locks.held.removeAll { $0.owner == ObjectIdentifier(owner) && $0.file == identity ?? $0.file }
    wakeThreads(waitingFor: .event)
  }
}
