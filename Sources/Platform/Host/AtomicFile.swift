import CPlatform

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// Writes a file or a folder whole or not at all.
///
/// The content goes to a temporary name beside the final one, is brought to the disk, and takes the
/// final name in one step. A full disk, a missing permission or a power cut leaves what stood there
/// before. Folders above the path are made, and removed again when the write fails.
public enum AtomicFile {
  /// What to do when something stands at the path already.
  public enum Existing: Sendable {
    /// Take its place.
    case replace
    /// Leave it, and fail.
    case refuse
  }

  /// Writes one file.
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

  /// Writes one file of text.
  public static func write(
    _ text: String, to path: String, existing: Existing = .replace
  ) throws(FileError) {
    try write(Array(text.utf8), to: path, existing: existing)
  }

  /// Writes a folder of files; their paths are relative to it and may name folders below it.
  ///
  /// With `.replace` the former folder is gone afterwards, with all it held.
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

  /// Tries whether files can be made in a folder, which may not exist yet; leaves nothing behind.
  public static func check(folder: String) throws(FileError) {
    // Other processes may be about to use the same new folder, so it is not made and removed again.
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
      // What is no file cannot be put back.
      if FileSystem.kind(of: path) == .other {
        throw FileError("replace", path, reason: "it is neither a file nor a folder")
      }
    case .refuse:
      if FileSystem.kind(of: path) != nil {
        throw FileError("create", path, reason: "it exists already")
      }
    }
  }

  /// Makes a file and brings its content to the disk. Errors speak of `path`, not of the temporary.
  private static func create(
    _ temporary: String, holding bytes: [UInt8], named path: String
  ) throws(FileError) {
    // The path is passed as a C string for the call only.
    let descriptor = unsafe nocturne_open_new(temporary)
    guard descriptor >= 0 else { throw FileError("write", path, code: descriptor) }
    defer { close(descriptor) }
    if bytes.starts(with: "#!".utf8) { fchmod(descriptor, 0o755) }  // A script.
    try FileSystem.fill(descriptor, with: bytes, named: path)
  }

  private static func move(_ temporary: String, to path: String) throws(FileError) {
    // The paths are passed as C strings for the call only.
    if unsafe rename(temporary, path) != 0 { throw FileError("replace", path, code: errno) }
  }

  /// Gives the content its name only if no one has it: link fails where rename would overwrite.
  private static func claim(_ temporary: String, to path: String) throws(FileError) {
    // The paths are passed as C strings for the call only.
    if unsafe link(temporary, path) != 0 { throw FileError("create", path, code: errno) }
    try FileSystem.remove(temporary)
  }

  private static func putInPlace(_ temporary: String, _ folder: String) throws(FileError) {
    guard FileSystem.kind(of: folder) != nil else { return try move(temporary, to: folder) }
    // The paths are passed as C strings for the call only.
    if unsafe nocturne_exchange(temporary, folder) == 0 {
      // Now the former folder. What of it stays is removed by the next one that writes here.
      try? FileSystem.remove(temporary)
      return
    }
    // A file system without exchange: between the two renames the name is missing.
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

  /// Removes what a failed write made. What cannot be removed is not worth a second error.
  private static func undo(_ temporary: UnfinishedFile?, _ made: [String]) {
    if let temporary {
      try? FileSystem.remove(temporary.path)
      temporary.letGo()
    }
    // A folder that someone else has filled since stays: rmdir refuses it.
    for folder in made.reversed() { unsafe rmdir(folder) }
  }
}
