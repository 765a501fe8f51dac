import NocturneExternalNodes
import NocturneKit

/// The kernel's view of the node's disk, which the engine keeps.
struct Disk {
  /// Whether the engine is still storing a change. No thread may see the files meanwhile.
  var isWriting: Bool = false
  /// The files that are mapped.
  var copies: [MappedCopy] = []
  /// Whether a mapping may have ended since ``copies`` was last looked through.
  var mayHaveUnusedCopies: Bool = false
  /// How often the kernel has looked for stores in the middle of a step.
  var looks: Int = 0
  /// Whether a call has failed since the last power loss, even that of an earlier process.
  var hasHadIOError: Bool = false
}

extension Kernel {
  /// Makes a call at once, whose result the program will not see.
  @discardableResult
  func askDisk(_ call: [JSON]) -> Engine.Answer {
    let answer: Engine.Answer = engine.ask(fileCall: call)
    disk.isWriting = answer.waits
    disk.hasHadIOError = answer.followsIOError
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

  /// - Parameter follow: Gets the result at the instant of the change, and only once.
  @discardableResult
  func callDisk(_ name: String, _ values: JSON..., follow: (JSON) -> Void = { _ in }) throws(Errno)
    -> JSON
  {
    try diskAnswer([JSON(name)] + values, follow: follow).result()
  }

  private func diskAnswer(_ call: [JSON], follow: (JSON) -> Void = { _ in }) throws(Errno)
    -> Engine.Answer
  {
    if attempt.usedAnswers == attempt.answers.count {
      try awaitDisk()
      sendMappedStores()
      let answer: Engine.Answer = askDisk(call)
      attempt.answers.append(answer)
      if answer.error == nil, !disk.copies.isEmpty { follow(answer.value) }
      try awaitDisk()
    }
    attempt.usedAnswers += 1
    return attempt.answers[attempt.usedAnswers - 1]
  }

  func mappedCopy(of inode: Int) -> MappedCopy? { disk.copies.first { $0.inode == inode } }

  /// The status of a path on the disk, which may be the name of a Unix socket.
  func status(ofDiskPath path: String) throws(Errno) -> FileStatus {
    let json: JSON = try callDisk("stat", JSON(path))
    var status: FileStatus = status(onDisk: json)
    guard status.kind == .file, status.size == 0, status.links > 1,
      try diskAnswer("stat", JSON(LocalSocket.mark(of: json["inode"]?.int ?? 0))).error == nil
    else { return status }
    status.kind = .socket
    status.links -= 1
    return status
  }

  func status(onDisk json: JSON) -> FileStatus {
    let inode: Int = json["inode"]?.int ?? 0
    var status: FileStatus =
      json["folder"]?.boolean == true
      ? status(.folder, permissions: 0o700, size: Layout.pageSize)
      : status(.file, permissions: 0o600, size: json["size"]?.int ?? 0)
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
    if flags.has(OpenFlag.create) { try kernel.makeParentsIfShown(of: location) }
    handle = try kernel.callDisk("open", JSON(location.wirePath), list) { handle in
      guard flags.has(OpenFlag.truncate) else { return }
      kernel.mappedCopy(of: kernel.askDisk([JSON("fstat"), handle]).value["inode"]?.int ?? 0)?
        .resize(to: 0)
    }
    inode = try kernel.callDisk("fstat", handle)["inode"]?.int ?? 0
    appends = flags.has(OpenFlag.append)
    super.init(location.path, flags: flags, kernel)
  }

  /// The engine's name for this folder, wherever it has moved.
  var wirePath: String { "/proc/self/fd/\(handle)" }

  private var copy: MappedCopy? { kernel.mappedCopy(of: inode) }

  override func status() throws(Errno) -> FileStatus {
    kernel.status(onDisk: try kernel.callDisk("fstat", handle))
  }

  override func entries() throws(Errno) -> [Entry] {
    var entries: [Entry] = []
    for name in try kernel.callDisk("listdir", JSON(wirePath + "/")).parts.compactMap(\.stringValue)
    {
      do {
        entries.append(
          Entry(name: name, status: try kernel.status(ofDiskPath: wirePath + "/" + name)))
      } catch {
        if error == .blocked { throw error }
      }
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
    func follow(_: JSON) {
      guard let copy, !bytes.isEmpty else { return }
      let end: Int =
        appends
        ? kernel.askDisk([JSON("fstat"), handle]).value["size"]?.int ?? 0
        : transfer.offset.map { $0 + bytes.count }
          ?? kernel.askDisk([JSON("lseek"), handle, JSON(0), JSON("current")]).value.int
      copy.follow(bytes, at: end - bytes.count)
    }
    if let offset = transfer.offset {
      try kernel.callDisk("write", handle, JSON(bytes: bytes), JSON(offset), follow: follow)
    } else {
      try kernel.callDisk("write", handle, JSON(bytes: bytes), follow: follow)
    }
    return bytes.count
  }

  override func seek(_ distance: Int, _ origin: Origin) throws(Errno) -> Int {
    try kernel.callDisk("lseek", handle, JSON(distance), JSON("\(origin)")).int
  }

  override func resize(to size: Int) throws(Errno) {
    try kernel.callDisk("ftruncate", handle, JSON(size)) { _ in copy?.resize(to: size) }
  }

  override func sync() throws(Errno) {
    try kernel.callDisk("fsync", handle)
  }

  func sync(_ part: Range<Int>) throws(Errno) {
    try kernel.callDisk("msync", handle, JSON(part.lowerBound), JSON(part.upperBound))
  }

  override func mappedSource(isShared: Bool) throws(Errno) -> MappedSource? {
    let copy: MappedCopy = if let copy { copy } else { try MappedCopy(of: self) }
    if self.copy == nil { kernel.disk.copies.append(copy) }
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
