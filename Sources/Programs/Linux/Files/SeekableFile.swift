import NocturneKit

/// A regular file or a folder.
class SeekableFile: OpenFile {
  /// The origins of `lseek`, by their numbers and by their names on the wire.
  enum Origin: Int { case start, current, end }

  /// A name in a folder.
  struct Entry {
    let name: String
    let status: FileStatus
  }

  private let absolutePath: String
  private var position: Int = 0
  /// The entries of a folder, from its first listing until it is rewound.
  private var listing: [Entry]?
  private var listedCount: Int = 0

  init(_ path: String, flags: Int, _ kernel: Kernel) {
    absolutePath = path
    super.init(flags: flags, kernel)
  }

  override var path: String { absolutePath }

  func read(_ count: Int, at offset: Int) throws(Errno) -> Bytes { throw .eisdir }
  func write(_ bytes: Bytes, at offset: Int) throws(Errno) { throw .ebadf }
  func resize(to size: Int) throws(Errno) { throw .einval }
  func sync() throws(Errno) {}
  /// The entries of a folder, without `.` and `..`.
  func entries() throws(Errno) -> [Entry] { throw .enotdir }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    let bytes: Bytes = try read(count, at: transfer.offset ?? position)
    if transfer.offset == nil { position += bytes.count }
    return bytes
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    try write(bytes, at: transfer.offset ?? position)
    if transfer.offset == nil { position += bytes.count }
    return bytes.count
  }

  func seek(_ distance: Int, _ origin: Origin) throws(Errno) -> Int {
    let base: Int = origin == .start ? 0 : origin == .current ? position : try status().size
    guard -base...Layout.limit ~= distance else { throw .einval }
    position = (base + distance).bounded
    return position
  }

  /// Returns false unless the file is a folder that has been listed.
  final func seekInListing(to index: Int) -> Bool {
    guard listing != nil, index >= 0 else { return false }
    listedCount = index
    if index == 0 { listing = nil }
    return true
  }

  /// The next records of `getdents64`.
  final func takeRecords(upTo size: Int) throws(Errno) -> Bytes {
    if listing == nil {
      let own: FileStatus = try status()
      listing = try [Entry(name: ".", status: own), Entry(name: "..", status: own)] + entries()
    }
    var records: Bytes = []
    for entry in (listing ?? []).dropFirst(listedCount) {
      let name: Bytes = entry.name.guestBytes
      let length: Int = (20 + name.count).roundedUp(to: 8)
      guard records.count + length <= size else {
        if records.isEmpty { throw .einval }
        break
      }
      listedCount += 1
      var record: Bytes =
        Bytes(words: [entry.status.inode, listedCount]) + Bytes([length], size: 2)
      record += [UInt8(entry.status.entryType)] + name
      records += record.resized(to: length)
    }
    return records
  }
}

/// A file of `memfd_create`.
final class UnnamedFile: SeekableFile {
  private let content: any MemoryFile

  init(_ content: any MemoryFile, _ kernel: Kernel) {
    self.content = content
    super.init("/memfd: (deleted)", flags: OpenFlag.readWrite, kernel)
  }

  override func status() -> FileStatus {
    kernel.status(.file, permissions: 0o777, size: content.size)
  }
  override func read(_ count: Int, at offset: Int) -> Bytes { content.read(count, at: offset) }
  override func write(_ bytes: Bytes, at offset: Int) { content.write(bytes, at: offset) }
  override func resize(to size: Int) { content.resize(to: size) }

  override func reopened(flags: Int) -> OpenFile {
    let file: UnnamedFile = UnnamedFile(content, kernel)
    file.flags = flags & OpenFlag.accessMode
    return file
  }

  override func mappedSource(isShared: Bool) -> MappedSource? {
    MappedSource(path, content, isWritable: true)
  }
}
