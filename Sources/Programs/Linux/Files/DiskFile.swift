import NocturneExternalNodes
import NocturneKit

/// A file or folder on the node's disk, or in `/dev/shm`.
final class DiskFile: SeekableFile {
  /// `O_DIRECT` needs multiples of it.
  private static let sectorSize: Int = 512

  /// The engine's descriptor.
  let handle: JSON
  /// Its status when it was opened.
  let firstStatus: FileStatus
  /// The path that it had after so many moves.
  private var known: (path: String, moveCount: Int)?

  private static let flagNames: [(Int, String)] = [
    (O_CREAT, "create"), (O_EXCL, "exclusive"), (O_TRUNC, "truncate"), (O_DIRECTORY, "folder"),
  ]

  /// - Parameter permissions: Those of a new file.
  init(_ location: Location, flags: Int, permissions: Int = 0, _ kernel: Kernel) throws(Errno) {
    let mode: Int = flags & O_ACCMODE
    let access: [String] = (mode == O_WRONLY ? [] : ["read"]) + (mode == O_RDONLY ? [] : ["write"])
    let names: [String] =
      (flags.has(O_PATH) ? [] : access) + Self.flagNames.filter { flags.has($0.0) }.map(\.1)
    if flags.has(O_CREAT) { kernel.makeParentsIfShown(of: location) }
    let parts: [JSON] = try kernel.callDisk(
      "openat", JSON(location.wirePath), JSON(list: names.map { JSON($0) }),
      JSON(FileStatus.Kind.file.rawValue | permissions)
    ).parts
    handle = parts[0]
    firstStatus = kernel.status(onDisk: parts[1])
    known = location.file == nil ? (location.path, kernel.disk.moveCount) : nil
    super.init(location.path, flags: flags, kernel)
    if flags.has(O_TRUNC) { follow { $0.pages.resize(to: 0) } }
  }

  /// The engine's name for it, wherever it has moved.
  var wirePath: String { "/proc/self/fd/\(handle)" }

  /// Nil if it has no name any more.
  var currentPath: String? {
    if known?.moveCount == kernel.disk.moveCount { return known?.path }
    guard let path = (try? kernel.callDisk("path", handle))?.stringValue else { return nil }
    known = (path, kernel.disk.moveCount)
    return path
  }

  override var path: String { currentPath ?? (known?.path ?? super.path) + " (deleted)" }

  override func status() throws(Errno) -> FileStatus { try kernel.status(ofDiskPath: wirePath) }

  override func reopened(flags: Int) throws(Errno) -> OpenFile {
    try DiskFile(Location(of: self), flags: flags, kernel)
  }

  override func entries() throws(Errno) -> [Entry] {
    let own: [Entry] = try kernel.callDisk("getdents", handle).parts.map(\.parts).map {
      Entry(
        name: $0[0].stringValue ?? "", inode: Disk.inode($0[1]),
        kind: FileStatus.Kind(mode: $0[2].int))
    }
    let shown: [String] = StandIns(kernel).names(in: path)
    return own + shown.filter { name in !own.contains { $0.name == name } }.map { Entry(name: $0) }
  }

  override func read(_ count: Int, at offset: Int) throws(Errno) -> Bytes {
    try kernel.callDisk("read", handle, JSON(count), JSON(offset)).bytesValue
  }

  override func write(_ bytes: Bytes, at offset: Int?, syncs: Bool) throws(Errno) -> Range<Int> {
    let place: [JSON]
    do {
      place = try kernel.callDisk(
        "pwrite", handle, JSON(bytes: bytes), offset.map { JSON($0) } ?? JSON("end"), JSON(syncs)
      ).parts
    } catch {
      // The bytes may be in the cache all the same.
      if error == .eio { follow { $0.load(from: self) } }
      throw error
    }
    follow {
      $0.clearTail(upTo: place[0].int)
      $0.pages.write(Bytes(bytes.prefix(place[1].int)), at: place[0].int)
    }
    return place[0].int..<place[0].int + place[1].int
  }

  override func resize(to size: Int) throws(Errno) {
    defer {
      follow {
        let length: Int = (try? status().size) ?? size
        $0.clearTail(upTo: length)
        $0.pages.resize(to: length)
      }
    }
    try kernel.callDisk("ftruncate", handle, JSON(size))
  }

  override func allocate(_ range: Range<Int>) throws(Errno) {
    try kernel.callDisk("fallocate", handle, JSON(range.lowerBound), JSON(range.upperBound))
  }

  override func sync() throws(Errno) { try kernel.callDisk("fsync", handle) }

  func sync(_ part: Range<Int>) throws(Errno) {
    try kernel.callDisk("msync", handle, JSON(part.lowerBound), JSON(part.upperBound))
  }

  /// Fails as ext4 does for a transfer with `O_DIRECT`.
  func requireAlignment(_ buffers: Buffers, _ transfer: Transfer) throws(Errno) {
    guard firstStatus.volume == .disk, buffers.size > 0 else { return }
    let offset: Int = flags.has(O_APPEND) ? try status().size : transfer.offset ?? position
    guard offset.isMultiple(of: Self.sectorSize), buffers.isAligned(to: Self.sectorSize) else {
      throw .einval
    }
  }

  private var copy: MappedCopy? { kernel.disk.copies.first { $0.inode == firstStatus.inode } }

  /// Repeats a change in the mapped pages.
  private func follow(_ change: (MappedCopy) -> Void) {
    guard let copy else { return }
    change(copy)
    // Any thread can see it there. After a further call, a crash no longer undoes it.
    _ = try? status()
  }

  override func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? {
    // This may call the disk, which drops each copy that no mapping uses yet.
    let path: String = path
    let copy: MappedCopy = if let copy { copy } else { try MappedCopy(of: self) }
    if self.copy == nil { kernel.disk.copies.append(copy) }
    return MappedSource(path, copy.pages, copy: copy, isWritable: isWritable)
  }

  override func close() { kernel.askDisk([JSON("close"), handle]) }
}

extension JSON {
  var bytesValue: Bytes { (try? hexadecimalBytes()) ?? [] }
}
