import NocturneKit

/// The kernel's view of the node's disk, which the engine keeps.
struct Disk {
  /// The files that are mapped.
  var copies: [MappedCopy] = []
  /// Whether a mapping may have ended since ``copies`` was last looked through.
  var mayHaveUnusedCopies: Bool = false
  /// How often the kernel has looked for stores in the middle of a step.
  var looks: Int = 0
  /// Whether a call has failed since the last power loss, even that of an earlier process.
  var hasHadIOError: Bool = false
  /// The last names that symbolic links may have. No other name needs a look during a walk.
  var linkNames: Set<String> = []
  /// The calls so far that may have changed the path of an open file.
  var moveCount: Int = 0
}

// Each call has its effect at once. If it changes something, its thread then waits for the engine.
extension Kernel {
  @discardableResult
  func callDisk(_ name: String, _ values: JSON...) throws(Errno) -> JSON {
    sendMappedStores()
    return try askDisk([JSON(name)] + values).result()
  }

  /// The same without the stores to mappings, which must come first in the log.
  @discardableResult
  func askDisk(_ call: [JSON]) -> Engine.Answer {
    let answer: Engine.Answer = engine.ask(fileCall: call)
    if let change = answer.awaitedChange { current.awaitedChanges.insert(change) }
    disk.hasHadIOError = answer.followsIOError
    return answer
  }

  /// Takes the input `written`.
  func endWaits(forChange number: Int) {
    for thread in threads where thread.awaitedChanges.remove(number) != nil {
      guard thread.wait == .disk, thread.awaitedChanges.isEmpty else { continue }
      thread.wake()
      callLog?.end(of: thread)
    }
  }

  /// Learns what earlier processes and the scenario have put on the disk.
  func mountDisk() {
    disk.linkNames = Set(((try? callDisk("links"))?.parts ?? []).compactMap(\.stringValue))
    // A role can have a file in a folder such as `/usr/local/etc`.
    real.foldersOnDisk = real.folders.filter { (try? status(ofDiskPath: $0)) != nil }
  }

  /// It follows no link at the end of the path.
  func status(ofDiskPath path: String) throws(Errno) -> FileStatus {
    status(onDisk: try callDisk("lstat", JSON(path)))
  }

  func status(onDisk json: JSON) -> FileStatus {
    var field: [String: JSON] = [:]
    for (key, value) in json.members { field[key.stringValue ?? ""] = value }
    let mode: Int = field["mode"]?.int ?? 0
    var status: FileStatus = status(FileStatus.Kind(mode: mode), permissions: mode & ~S_IFMT)
    status.volume = field["inMemory"]?.boolean == true ? .memory : .disk
    status.inode = Disk.inode(field["ino"])
    status.links = field["nlink"]?.int ?? 1
    status.target = field["target"]?.stringValue ?? ""
    status.size = field["size"]?.int ?? 0
    status.space = (field["blocks"]?.int ?? 0) * Layout.pageSize
    if status.kind == .folder { status.size = Layout.pageSize }
    if status.kind == .link { status.size = status.target.guestBytes.count }
    status.accessed = field["atime"].flatMap { Int($0.text) } ?? status.accessed
    status.modified = field["mtime"].flatMap { Int($0.text) } ?? status.modified
    status.changed = field["ctime"].flatMap { Int($0.text) } ?? status.changed
    return status
  }

  /// Fails, with a signal, if a file may not grow to a size.
  func requireAllowedSize(_ size: Int) throws(Errno) {
    guard size > process.limits.soft(.RLIMIT_FSIZE) ?? .max else { return }
    raise(SIGXFSZ)
    throw .efbig
  }
}

extension Disk {
  /// The engine's numbers begin at 0, and the C library skips an entry with that number.
  static func inode(_ number: JSON?) -> Int { (number?.int ?? 0) + 1 }
}
