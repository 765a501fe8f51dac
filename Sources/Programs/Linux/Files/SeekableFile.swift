import NocturneKit

/// A regular file or a folder.
class SeekableFile: OpenFile {
  /// A name in a folder.
  struct Entry {
    let name: String
    var inode: Int = 1
    var kind: FileStatus.Kind = .unknown
  }

  private let firstPath: String
  /// For a folder, the number of entries that it has given.
  var position: Int = 0
  /// The entries of a folder, from its first listing until it is rewound.
  private var listing: [Entry]?

  init(_ path: String, flags: Int, _ kernel: Kernel) {
    firstPath = path
    super.init(flags: flags, kernel)
  }

  override var path: String { firstPath }
  override var unreadCount: Int? {
    guard let status = try? status(), status.kind == .file else { return nil }
    return max(status.size - position, 0)
  }

  func read(_ count: Int, at offset: Int) throws(Errno) -> Bytes { throw .eisdir }
  /// Returns the place of the bytes that it has taken.
  ///
  /// - Parameter offset: Nil appends.
  func write(_ bytes: Bytes, at offset: Int?, syncs: Bool) throws(Errno) -> Range<Int> {
    throw .ebadf
  }
  func resize(to size: Int) throws(Errno) { throw .einval }
  func allocate(_ range: Range<Int>) throws(Errno) {}
  func sync() throws(Errno) {}
  /// The entries of a folder, without `.` and `..`.
  func entries() throws(Errno) -> [Entry] { throw .enotdir }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    let bytes: Bytes = try read(count, at: transfer.offset ?? position)
    if transfer.offset == nil { position += bytes.count }
    return bytes
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if bytes.isEmpty { return 0 }
    let appends: Bool = flags.has(O_APPEND) || transfer.writeFlags.has(RWF_APPEND)
    let offset: Int? = appends ? nil : transfer.offset ?? position
    var part: Bytes = bytes
    if let limit = kernel.process.limits.soft(.RLIMIT_FSIZE) {
      let start: Int = if let offset { offset } else { try status().size }
      try kernel.requireAllowedSize(start + 1)
      part = Bytes(bytes.prefix(limit - start))
    }
    let syncs: Bool = flags.has(O_DSYNC) || transfer.writeFlags.has(RWF_DSYNC | RWF_SYNC)
    let place: Range<Int> = try write(part, at: offset, syncs: syncs)
    if transfer.offset == nil { position = place.upperBound }
    return place.count
  }

  final func seek(_ distance: Int, _ whence: Whence) throws(Errno) -> Int {
    let size: Int = whence == .SEEK_SET || whence == .SEEK_CUR ? 0 : try status().size
    if whence == .SEEK_DATA || whence == .SEEK_HOLE, !(0..<size ~= distance) { throw .enxio }
    let base: Int = whence == .SEEK_CUR ? position : whence == .SEEK_END ? size : 0
    guard -base...Self.maxSize - base ~= distance else { throw .einval }
    position = whence == .SEEK_HOLE ? size : base + distance
    if position == 0 { listing = nil }
    return position
  }

  /// That of ext4.
  private static let maxSize: Int = 1 << 44

  /// The next records of `getdents64`.
  final func takeRecords(upTo size: Int) throws(Errno) -> Bytes {
    if listing == nil {
      let own: Int = try status().inode
      listing = try [".", ".."].map { Entry(name: $0, inode: own, kind: .folder) } + entries()
    }
    var records: Bytes = []
    for entry in (listing ?? []).dropFirst(position) {
      let name: Bytes = entry.name.guestBytes + [0]
      let length: Int = (Dirent64.size + name.count).roundedUp(to: 8)
      guard records.count + length <= size else {
        if records.isEmpty { throw .einval }
        break
      }
      position += 1
      let header: Dirent64 = Dirent64(
        d_ino: entry.inode, d_off: position, d_reclen: narrow(length),
        d_type: narrow(entry.kind.rawValue >> 12))
      records += (header.bytes + name).resized(to: length)
    }
    return records
  }
}

/// A file of `memfd_create`.
final class UnnamedFile: SeekableFile {
  private let name: String
  private let content: any MemoryFile

  init(_ name: String, _ content: any MemoryFile, flags: Int, _ kernel: Kernel) {
    self.name = name
    self.content = content
    super.init("/memfd:\(name) (deleted)", flags: flags, kernel)
  }

  override func status() -> FileStatus {
    var status: FileStatus = status(.file, permissions: 0o777, size: content.size)
    status.links = 0
    return status
  }

  override func read(_ count: Int, at offset: Int) -> Bytes { content.read(count, at: offset) }

  override func write(_ bytes: Bytes, at offset: Int?, syncs: Bool) -> Range<Int> {
    let start: Int = offset ?? content.size
    content.write(bytes, at: start)
    return start..<start + bytes.count
  }

  override func resize(to size: Int) { content.resize(to: size) }

  override func reopened(flags: Int) -> OpenFile {
    let file: UnnamedFile = UnnamedFile(name, content, flags: flags, kernel)
    file.inode = inode
    if flags.has(O_TRUNC) { resize(to: 0) }
    return file
  }

  override func mappedSource(isShared: Bool) -> MappedSource? {
    MappedSource(path, content, isWritable: isWritable)
  }
}
