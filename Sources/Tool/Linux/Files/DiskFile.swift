import NocturneExternalNodes
import NocturneKit

/// The kernel's view of the node's disk, which the engine keeps.
struct Disk {
  /// Whether the engine is still storing a change. No thread may see the files meanwhile.
  var isWriting: Bool = false
  /// Whether a store to a mapped file is among those changes.
  var isWritingMappedStores: Bool = false
  /// The files that are mapped.
  var copies: [MappedCopy] = []
  /// Whether a mapping may have ended since ``copies`` was last looked through.
  var mayHaveUnusedCopies: Bool = false
}

extension Kernel {
  /// Makes a call at once, whose result the program will not see.
  @discardableResult
  func askDisk(_ call: [JSON]) -> Engine.Answer {
    let answer: Engine.Answer = engine.ask(fileCall: call)
    disk.isWriting = answer.waits
    return answer
  }

  func awaitDisk() throws(Errno) {
    guard disk.isWriting else { return }
    current.block(for: .disk)
    throw .blocked
  }

  /// Makes a call for the current thread, and waits until its changes are stored.
  ///
  /// A further try of the system call gets the same answer, so each change is made once.
  func diskAnswer(_ name: String, _ values: JSON...) throws(Errno) -> Engine.Answer {
    try diskAnswer([JSON(name)] + values)
  }

  @discardableResult
  func callDisk(_ name: String, _ values: JSON...) throws(Errno) -> JSON {
    try diskAnswer([JSON(name)] + values).result()
  }

  private func diskAnswer(_ call: [JSON]) throws(Errno) -> Engine.Answer {
    if attempt.usedAnswers == attempt.answers.count {
      try awaitMappedStores()
      try awaitDisk()
      let answer: Engine.Answer = askDisk(call)
      attempt.answers.append(answer)
      try awaitDisk()
    }
    attempt.usedAnswers += 1
    return attempt.answers[attempt.usedAnswers - 1]
  }

  func status(onDisk json: JSON) -> FileStatus {
    let inode: Int = json["inode"]?.int ?? 0
    let isSocket: Bool = network.localNames[.file(inode: inode)] != nil
    var status: FileStatus =
      json["folder"]?.boolean == true
      ? status(.folder, permissions: 0o700, size: Layout.pageSize)
      : status(isSocket ? .socket : .file, permissions: 0o600, size: json["size"]?.int ?? 0)
    status.volume = 1
    status.inode = inode + 1  // The C library skips an entry with the number 0.
    status.links = max(json["links"]?.int ?? 1, status.kind == .folder ? 1 : 0)
    return status
  }
}

/// A file or folder on the node's disk.
final class DiskFile: SeekableFile {
  /// The engine's descriptor.
  let handle: JSON
  let inode: Int
  /// Whether the engine appends each write.
  private let appends: Bool

  private static let flagNames: [(Int, String)] = [
    (OpenFlag.create, "create"), (OpenFlag.exclusive, "exclusive"), (OpenFlag.truncate, "truncate"),
    (OpenFlag.append, "append"), (OpenFlag.dataSync, "sync"), (OpenFlag.folder, "folder"),
  ]

  init(_ location: Location, flags: Int, _ kernel: Kernel) throws(Errno) {
    if flags.has(OpenFlag.unnamed) { throw kernel.lack("O_TMPFILE", .eopnotsupp, isListed: false) }
    let mode: Int = flags & OpenFlag.accessMode
    let names: [String] =
      (mode == OpenFlag.writeOnly ? [] : ["read"]) + (mode == OpenFlag.readOnly ? [] : ["write"])
      + Self.flagNames.filter { flags.has($0.0) }.map(\.1)
    let list: JSON = JSON(list: names.map { JSON($0) })
    handle = try kernel.callDisk("open", JSON(location.wirePath), list)
    inode = try kernel.callDisk("fstat", handle)["inode"]?.int ?? 0
    appends = flags.has(OpenFlag.append)
    super.init(location.path, flags: flags, kernel)
    if flags.has(OpenFlag.truncate) { copy?.resize(to: 0) }
  }

  /// The engine's name for this folder, wherever it has moved.
  var wirePath: String { "/proc/self/fd/\(handle)" }

  private var copy: MappedCopy? { kernel.disk.copies.first { $0.inode == inode } }

  override func status() throws(Errno) -> FileStatus {
    kernel.status(onDisk: try kernel.callDisk("fstat", handle))
  }

  override func entries() throws(Errno) -> [Entry] {
    var entries: [Entry] = []
    for name in try kernel.callDisk("listdir", JSON(wirePath + "/")).parts.compactMap(\.stringValue)
    {
      let answer: Engine.Answer = try kernel.diskAnswer("stat", JSON(wirePath + "/" + name))
      guard answer.error == nil else { continue }
      entries.append(Entry(name: name, status: kernel.status(onDisk: answer.value)))
    }
    return entries
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if let offset = transfer.offset { return try read(count, at: offset) }
    return try kernel.callDisk("read", handle, JSON(count)).bytesValue
  }

  override func read(_ count: Int, at offset: Int) throws(Errno) -> Bytes {
    try kernel.callDisk("read", handle, JSON(count), JSON(offset)).bytesValue
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    // `fcntl` has turned it on.
    if flags.has(OpenFlag.append), !appends { _ = try seek(0, .end) }
    if let offset = transfer.offset {
      try kernel.callDisk("write", handle, JSON(bytes: bytes), JSON(offset))
    } else {
      try kernel.callDisk("write", handle, JSON(bytes: bytes))
    }
    guard let copy, !bytes.isEmpty else { return bytes.count }
    if let offset = transfer.offset, !appends {
      copy.follow(bytes, at: offset)
    } else {
      let end: Int = appends ? try status().size : try seek(0, .current)
      copy.follow(bytes, at: max(end - bytes.count, 0))
    }
    return bytes.count
  }

  override func seek(_ distance: Int, _ origin: Origin) throws(Errno) -> Int {
    try kernel.callDisk("lseek", handle, JSON(distance), JSON("\(origin)")).int
  }

  override func resize(to size: Int) throws(Errno) {
    try kernel.callDisk("ftruncate", handle, JSON(size))
    copy?.resize(to: size)
  }

  override func sync() throws(Errno) {
    try kernel.awaitMappedStores()
    if copy?.hasFailed == true { throw .eio }
    try kernel.callDisk("fsync", handle)
  }

  override func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? {
    let copy: MappedCopy = if let copy { copy } else { try MappedCopy(of: self) }
    if self.copy == nil { kernel.disk.copies.append(copy) }
    if isShared, isWritable, copy.writer == nil {
      copy.writer = self
      retain()
    }
    return MappedSource(path, copy.pages, copy: copy, isWritable: isWritable)
  }

  override func close() {
    kernel.unlockAll(of: self, on: self)
    kernel.askDisk([JSON("close"), handle])
  }

  override func closeInCall() throws(Errno) { try kernel.callDisk("close", handle) }
}

extension JSON {
  var bytesValue: Bytes { (try? hexadecimalBytes()) ?? [] }
}
