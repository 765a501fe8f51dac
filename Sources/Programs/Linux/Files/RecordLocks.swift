import NocturneKit

/// The locks of `fcntl` on ranges of bytes. The engine has those of `flock`.
struct RecordLocks {
  /// The field `l_type`.
  enum Kind: Int { case shared, exclusive, none }

  struct Lock {
    /// A process, or for a lock of the newer kind an open file.
    let owner: ObjectIdentifier
    /// The field `l_pid`.
    let processID: Int
    let inode: Int
    var range: Range<Int>
    let kind: Kind
  }

  fileprivate var held: [Lock] = []

  fileprivate func conflict(with wanted: Lock) -> Lock? {
    held.first {
      wanted.kind != .none && $0.inode == wanted.inode && $0.owner != wanted.owner
        && $0.range.overlaps(wanted.range) && ($0.kind == .exclusive || wanted.kind == .exclusive)
    }
  }

  /// Replaces the owner's locks within the range, and joins neighbours of one kind.
  fileprivate mutating func set(_ given: Lock) {
    var new: Lock = given
    held = held.flatMap { old -> [Lock] in
      guard old.owner == new.owner, old.inode == new.inode,
        old.range.lowerBound <= given.range.upperBound,
        given.range.lowerBound <= old.range.upperBound
      else { return [old] }
      if old.kind == new.kind {
        new.range =
          min(
            old.range.lowerBound, new.range.lowerBound)..<max(
            old.range.upperBound, new.range.upperBound)
        return []
      }
      return [0..<given.range.lowerBound, given.range.upperBound..<Int.max].compactMap { side in
        var rest: Lock = old
        rest.range = old.range.clamped(to: side)
        return rest.range.isEmpty ? nil : rest
      }
    }
    if new.kind != .none { held.append(new) }
  }
}

extension Kernel {
  /// - Parameter address: That of a `struct flock`.
  func lockRecord(of file: OpenFile, _ command: FileCommand, at address: Int) throws(Errno) {
    let record: Bytes = try memory.read(32, at: address)
    guard let kind = RecordLocks.Kind(rawValue: record.number(at: 0, size: 2)) else {
      throw .einval
    }
    let belongsToFile: Bool = command.rawValue >= FileCommand.getOwnLock.rawValue
    // No process can change any other file, so a lock on one meets no conflict.
    let wanted = RecordLocks.Lock(
      owner: belongsToFile ? ObjectIdentifier(file) : ObjectIdentifier(process),
      processID: belongsToFile ? -1 : process.id, inode: (file as? DiskFile)?.inode ?? -1,
      range: try range(of: record, in: file), kind: kind)
    let other: RecordLocks.Lock? = locks.conflict(with: wanted)
    if command == .getLock || command == .getOwnLock {
      guard let other else {
        try memory.store(Bytes([RecordLocks.Kind.none.rawValue], size: 2), at: address)
        return
      }
      let length: Int = other.range.upperBound == .max ? 0 : other.range.count
      try memory.store(words: [other.kind.rawValue, other.range.lowerBound, length], at: address)
      try memory.store(int32: other.processID, at: address + 24)
      return
    }
    if kind == .shared && !file.isReadable || kind == .exclusive && !file.isWritable {
      throw .ebadf
    }
    if other != nil {
      if command == .waitForLock || command == .waitForOwnLock {
        try wait(for: .event, restarts: true)
      }
      throw .eagain
    }
    if file is DiskFile { locks.set(wanted) }
    wakeThreads(waitingFor: .event)
  }

  private func range(of record: Bytes, in file: OpenFile) throws(Errno) -> Range<Int> {
    guard let origin = SeekableFile.Origin(rawValue: record.number(at: 2, size: 2)) else {
      throw .einval
    }
    let base: Int =
      switch origin {
      case .start: 0
      case .current: try (file as? SeekableFile)?.seek(0, .current) ?? 0
      case .end: try file.status().size
      }
    let start: Int = base &+ record.number(at: 8)
    let length: Int = record.number(at: 16)
    guard start >= 0, start < .max, length >= -start else { throw .einval }
    if length < 0 { return start + length..<start }
    return start..<(length == 0 || length > .max - start ? .max : start + length)
  }

  func unlockAll(of owner: AnyObject, on file: DiskFile) {
    locks.held.removeAll { $0.owner == ObjectIdentifier(owner) && $0.inode == file.inode }
    // This is also for a thread that waits in `flock`.
    wakeThreads(waitingFor: .event)
  }

  /// `flock`.
  func lockWhole(_ file: SeekableFile, _ operation: Int) throws(Errno) {
    let doesNotWait: Int = 4
    let kinds: [Int: [JSON]] = [1: [JSON("shared")], 2: [JSON("exclusive")], 8: []]
    guard let kind = kinds[operation & ~doesNotWait] else { throw .einval }
    guard let file = file as? DiskFile else { return }
    sendMappedStores()  // A mapping that has ended may still hold the lock.
    if let error = askDisk([JSON("flock"), file.handle] + kind).error {
      if error == .eagain, !operation.has(doesNotWait) { try wait(for: .event, restarts: true) }
      throw error
    }
    wakeThreads(waitingFor: .event)
  }
}
