import NocturneCPlatform

/// Writes a file or a folder atomically.
///
/// The content is written under a temporary name, synced and renamed. A full disk or a power
/// failure leaves the old content. Missing parent folders are created, and removed if the write
/// fails.
package enum AtomicFile {
  /// The policy for a path that already exists.
  package enum OverwritePolicy: Sendable {
    case replace
    case refuse
  }

  package static func write(
    _ bytes: [UInt8], to path: String, existing: OverwritePolicy = .replace
  ) throws(FileError) {
    try withTemporaryFile(for: path, isFolder: false, existing) { unfinished throws(FileError) in
      try unfinished.writeAndSync(with: bytes)
      switch existing {
      case .replace: try move(unfinished.path, to: path)
      case .refuse: try moveWithoutReplacing(unfinished.path, to: path)
      }
    }
  }

  package static func write(
    _ text: String, to path: String, existing: OverwritePolicy = .replace
  ) throws(FileError) {
    try write(Array(text.utf8), to: path, existing: existing)
  }

  /// Writes a folder. The paths of `files` are relative to it. `.replace` deletes all old content.
  ///
  /// A path that ends in a slash makes a folder.
  package static func writeFolder(
    _ files: [(path: String, bytes: [UInt8])], to folder: String,
    existing: OverwritePolicy = .replace
  ) throws(FileError) {
    try withTemporaryFile(for: folder, isFolder: true, existing) { unfinished throws(FileError) in
      var parents = Set<String>()
      for file in files {
        // A node chooses the names of its files. The system would end a path at a null byte.
        let names = Array(file.path.utf8).split(separator: UInt8(ascii: "/"))
        if names.contains(where: { $0.elementsEqual("..".utf8) || $0.contains(0) }) {
          throw FileError("write", folder, reason: "'\(file.path)' is not a path inside it")
        }
        let path = Path.join(unfinished.path, file.path)
        let isFolder = path.hasSuffix("/")
        try FileSystem.makeFolders(isFolder ? String(path.dropLast()) : Path.parent(of: path))
        if isFolder { continue }
        try createAndSyncFile(path, holding: file.bytes, named: Path.join(folder, file.path))
        parents.insert(Path.parent(of: path))
      }
      for parent in parents.sorted() { try FileSystem.synchronise(folder: parent) }
      try replaceFolder(unfinished.path, folder)
    }
  }

  /// Creates a temporary file or folder for `body` to fill and rename. Removes it after an error.
  private static func withTemporaryFile(
    for path: String, isFolder: Bool, _ existing: OverwritePolicy,
    _ body: (TemporaryFile) throws(FileError) -> Void
  ) throws(FileError) {
    let created = try FileSystem.makeFolders(Path.parent(of: path))
    var temporary: TemporaryFile?
    do {
      try checkOverwriteAllowed(path, existing)
      let unfinished = try TemporaryFile(for: path, isFolder: isFolder)
      temporary = unfinished
      try body(unfinished)
      unfinished.unlock()
    } catch {
      cleanUp(temporary, created)
      throw error
    }
    try FileSystem.synchronise(folder: Path.parent(of: path))
  }

  /// Throws unless files can be created in `folder`, which need not exist. Leaves nothing behind.
  package static func checkWritable(folder: String) throws(FileError) {
    // Test the nearest existing ancestor: removing a new folder could disturb another process.
    var ancestor = folder
    while !ancestor.isEmpty, FileSystem.kind(of: ancestor) == nil {
      ancestor = Path.parent(of: ancestor)
    }
    guard ancestor.isEmpty || FileSystem.kind(of: ancestor) == .folder else {
      throw FileError("create", ancestor, code: ENOTDIR)
    }
    do {
      cleanUp(try TemporaryFile(for: Path.join(ancestor, "check"), isFolder: false), [])
    } catch {
      throw FileError("write", folder, reason: error.reason)
    }
  }

  private static func checkOverwriteAllowed(_ path: String, _ existing: OverwritePolicy)
    throws(FileError)
  {
    guard let kind = FileSystem.kind(of: path, followsLink: false) else { return }
    if existing == .refuse { throw FileError("create", path, reason: "it exists already") }
    // Refuse to replace a link, a pipe or a device, such as `/dev/null`.
    if kind == .other {
      throw FileError("replace", path, reason: "it is neither a file nor a folder")
    }
  }

  /// Creates and syncs the file `temporary`. Errors report the final `path`.
  private static func createAndSyncFile(
    _ temporary: String, holding bytes: [UInt8], named path: String
  ) throws(FileError) {
    // Safe: the C call only borrows the path.
    let descriptor = unsafe nocturne_open_new(temporary)
    guard descriptor >= 0 else { throw FileError("write", path, code: descriptor) }
    defer { close(descriptor) }
    if bytes.starts(with: "#!".utf8) { fchmod(descriptor, 0o755) }  // Scripts are executable.
    try FileSystem.writeAndSync(descriptor, with: bytes, named: path)
  }

  private static func move(_ temporary: String, to path: String) throws(FileError) {
    // Safe: the C call only borrows the paths.
    if unsafe rename(temporary, path) != 0 { throw FileError("replace", path, code: errno) }
  }

  /// Uses `link`, which fails on an existing path where `rename` would overwrite it.
  private static func moveWithoutReplacing(_ temporary: String, to path: String) throws(FileError) {
    // Safe: the C call only borrows the paths.
    if unsafe link(temporary, path) != 0 { throw FileError("create", path, code: errno) }
    try FileSystem.remove(temporary)
  }

  private static func replaceFolder(_ temporary: String, _ folder: String) throws(FileError) {
    guard FileSystem.kind(of: folder) != nil else { return try move(temporary, to: folder) }
    // Safe: the C call only borrows the paths.
    if unsafe nocturne_exchange(temporary, folder) == 0 {
      // After the swap, `temporary` holds the old content. The next writer retries a failed
      // removal.
      try? FileSystem.remove(temporary)
      return
    }
    // This file system has no atomic swap. The folder is missing between the two renames.
    let former = temporary + TemporaryFile.former
    try move(folder, to: former)
    do {
      try move(temporary, to: folder)
    } catch {
      try move(former, to: folder)
      throw error
    }
    try FileSystem.remove(former)
  }

  /// Cleans up after a failed write, and ignores further errors.
  private static func cleanUp(_ temporary: TemporaryFile?, _ created: [String]) {
    if let temporary {
      try? FileSystem.remove(temporary.path)
      temporary.unlock()
    }
    // Safe: rmdir only borrows the path. It keeps a folder that another process has filled.
    for folder in created.reversed() { unsafe rmdir(folder) }
  }
}
