import NocturneCPlatform
import Synchronization

/// A temporary file or folder that is renamed when it is complete.
///
/// Its name says which process writes it, and that process holds a lock on it. What a killed
/// process has left is removed only on the same machine, because NFS shows no other machine the
/// lock on a folder.
struct TemporaryFile {
  /// The temporary path, in the folder of the target.
  let path: String
  private let descriptor: CInt
  private let target: String

  /// The suffix of an old folder while it is being replaced.
  static let former = "-former"
  private static let marker = ".nocturne.writing-"
  /// For each folder, the writes that need not clean it. The larger it is, the more there are.
  private static let writesUntilCleaning = Mutex<[String: Int]>([:])

  init(for target: String, isFolder: Bool) throws(FileError) {
    self.target = target
    nocturne_extend_grace_period()
    let parent = Path.parent(of: target)
    // Lock the parent, so that no process removes the new file before it is locked.
    // Safe: the C calls only borrow their paths.
    let parentLock = unsafe nocturne_open_read(parent.isEmpty ? "." : parent)
    if parentLock >= 0 { _ = nocturne_lock(parentLock, 1) }
    defer { if parentLock >= 0 { close(parentLock) } }
    try? Self.removeAbandoned(in: parent)
    let number = String(UInt64.random(in: 0 ... .max), radix: 16)
    path = Path.join(parent, Self.marker + ProcessIdentity.current.text + "-" + number)
    if isFolder {
      try FileSystem.makeFolders(path)
      descriptor = unsafe nocturne_open_read(path)
    } else {
      descriptor = unsafe nocturne_open_new(path)
    }
    guard descriptor >= 0 else { throw FileError("write", target, code: descriptor) }
    // Ignore a failure: some file systems have no locks.
    _ = nocturne_lock(descriptor, 0)
  }

  func writeAndSync(with bytes: [UInt8]) throws(FileError) {
    try FileSystem.writeAndSync(descriptor, with: bytes, named: target)
  }

  /// Releases the lock. Call it after renaming or removing the file.
  func unlock() { close(descriptor) }

  /// Removes the temporary files that killed processes of this machine left in `folder`.
  private static func removeAbandoned(in folder: String) throws(FileError) {
    let writesLeft = writesUntilCleaning.withLock { writes in
      defer { writes[folder]? -= 1 }
      return writes[folder] ?? 0
    }
    if writesLeft > 0 { return }
    let names = try FileSystem.entryNames(in: folder)
    writesUntilCleaning.withLock { $0[folder] = names.count / 100 }
    for name in names where isTemporaryName(name) {
      let state = ProcessIdentity(name.dropFirst(marker.count))?.state
      guard state == .ended || state == .inOtherContainer else { continue }
      let path = Path.join(folder, name)
      if FileSystem.kind(of: path, followsLink: false) == .other { continue }
      // Safe: the C call only borrows the path.
      let descriptor = unsafe nocturne_open_read(path)
      if descriptor < 0 { continue }
      defer { close(descriptor) }
      if nocturne_lock(descriptor, 0) == 0 { try? FileSystem.remove(path) }
    }
  }

  static func isTemporaryName(_ name: String) -> Bool {
    name.hasPrefix(marker)
      && name.dropFirst(marker.count).split(separator: "-", omittingEmptySubsequences: false)
        .allSatisfy { UInt64($0, radix: 16) != nil }
  }
}
