import CPlatform

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// Writes a file or a folder atomically.
///
/// The content is written under a temporary name, synced and renamed. A full disk or a power
/// failure leaves the old content. Missing parent folders are created, and removed if the write
/// fails.
public enum AtomicFile {
  /// The policy for a path that already exists.
  public enum Existing: Sendable {
    case replace
    case refuse
  }

  public static func write(
    _ bytes: [UInt8], to path: String, existing: Existing = .replace
  ) throws(FileError) {
    let made = try FileSystem.makeFolders(Path.parent(of: path))
    var temporary: UnfinishedFile?
    do {
      try refuse(path, existing)
      let unfinished = try UnfinishedFile(for: path, isFolder: false)
      temporary = unfinished
      try unfinished.fill(with: bytes)
      switch existing {
      case .replace: try move(unfinished.path, to: path)
      case .refuse: try claim(unfinished.path, to: path)
      }
      unfinished.letGo()
    } catch {
      undo(temporary, made)
      throw error
    }
    try FileSystem.synchronise(folder: Path.parent(of: path))
  }

  public static func write(
    _ text: String, to path: String, existing: Existing = .replace
  ) throws(FileError) {
    try write(Array(text.utf8), to: path, existing: existing)
  }

  /// Writes a folder. The paths of `files` are relative to it. `.replace` deletes all old content.
  public static func writeFolder(
    _ files: [(path: String, bytes: [UInt8])], to folder: String, existing: Existing = .replace
  ) throws(FileError) {
    let made = try FileSystem.makeFolders(Path.parent(of: folder))
    var temporary: UnfinishedFile?
    do {
      try refuse(folder, existing)
      let unfinished = try UnfinishedFile(for: folder, isFolder: true)
      temporary = unfinished
      for file in files {
        let path = Path.join(unfinished.path, file.path)
        try FileSystem.makeFolders(Path.parent(of: path))
        try create(path, holding: file.bytes, named: Path.join(folder, file.path))
        try FileSystem.synchronise(folder: Path.parent(of: path))
      }
      try putInPlace(unfinished.path, folder)
      unfinished.letGo()
    } catch {
      undo(temporary, made)
      throw error
    }
    try FileSystem.synchronise(folder: Path.parent(of: folder))
  }

  /// Throws unless files can be created in `folder`, which need not exist. Leaves nothing behind.
  public static func check(folder: String) throws(FileError) {
    // Test the nearest existing ancestor: removing a new folder could disturb another process.
    var place = folder
    while !place.isEmpty, FileSystem.kind(of: place) == nil { place = Path.parent(of: place) }
    let isFolder = place.isEmpty || FileSystem.kind(of: place) == .folder
    let made = isFolder ? [] : try FileSystem.makeFolders(folder)
    var temporary: UnfinishedFile?
    defer { undo(temporary, made) }
    do throws(FileError) {
      temporary = try UnfinishedFile(for: Path.join(place, "check"), isFolder: false)
    } catch {
      throw FileError("write", folder, reason: error.reason)
    }
  }

  private static func refuse(_ path: String, _ existing: Existing) throws(FileError) {
    switch existing {
    case .replace:
      // A device or a pipe could not be restored.
      if FileSystem.kind(of: path) == .other {
        throw FileError("replace", path, reason: "it is neither a file nor a folder")
      }
    case .refuse:
      if FileSystem.kind(of: path) != nil {
        throw FileError("create", path, reason: "it exists already")
      }
    }
  }

  /// Creates and syncs the file `temporary`. Errors name `path` instead.
  private static func create(
    _ temporary: String, holding bytes: [UInt8], named path: String
  ) throws(FileError) {
    // The C call only borrows the path.
    let descriptor = unsafe nocturne_open_new(temporary)
    guard descriptor >= 0 else { throw FileError("write", path, code: descriptor) }
    defer { close(descriptor) }
    if bytes.starts(with: "#!".utf8) { fchmod(descriptor, 0o755) }  // Scripts are executable.
    try FileSystem.fill(descriptor, with: bytes, named: path)
  }

  private static func move(_ temporary: String, to path: String) throws(FileError) {
    // The C call only borrows the paths.
    if unsafe rename(temporary, path) != 0 { throw FileError("replace", path, code: errno) }
  }

  /// Uses `link`, which fails on an existing path where `rename` would overwrite it.
  private static func claim(_ temporary: String, to path: String) throws(FileError) {
    // The C call only borrows the paths.
    if unsafe link(temporary, path) != 0 { throw FileError("create", path, code: errno) }
    try FileSystem.remove(temporary)
  }

  private static func putInPlace(_ temporary: String, _ folder: String) throws(FileError) {
    guard FileSystem.kind(of: folder) != nil else { return try move(temporary, to: folder) }
    // The C call only borrows the paths.
    if unsafe nocturne_exchange(temporary, folder) == 0 {
      // `temporary` is now the old folder. If this fails, the next writer removes it.
      try? FileSystem.remove(temporary)
      return
    }
    // This file system has no atomic swap. The folder is missing between the two renames.
    let former = temporary + UnfinishedFile.former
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
  private static func undo(_ temporary: UnfinishedFile?, _ made: [String]) {
    if let temporary {
      try? FileSystem.remove(temporary.path)
      temporary.letGo()
    }
    // rmdir only borrows the path. It keeps a folder that another process has filled.
    for folder in made.reversed() { unsafe rmdir(folder) }
  }
}
