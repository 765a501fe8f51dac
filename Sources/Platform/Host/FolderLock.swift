import NocturneCPlatform

/// The exclusive use of a folder by one process.
///
/// It is a lock on a file in the folder, which the system releases when the process ends. On a file
/// system without locks it is a claim: an empty file whose name says which process has made it.
package enum FolderLock: Sendable {
  case locked(descriptor: CInt)
  case claimed(path: String)

  private static let claimPrefix: String = ".nocturne.claim-"

  /// Creates the file `marker` in the folder, and locks it.
  ///
  /// - Returns: Nil if another process uses the folder.
  static func acquire(_ folder: String, marker: String) throws(FileError) -> Self? {
    // Safe: the C call only borrows the path.
    let descriptor: CInt = unsafe nocturne_open_locked(Path.join(folder, marker))
    if descriptor >= 0 { return .locked(descriptor: descriptor) }
    if descriptor == -EWOULDBLOCK { return nil }
    guard [ENOLCK, ENOSYS, ENOTSUP, EOPNOTSUPP, EINVAL].contains(-descriptor) else {
      throw FileError("write", folder, code: descriptor)
    }
    return try claim(folder)
  }

  /// Each process makes its claim before it looks for others, so two cannot both succeed.
  static func claim(_ folder: String) throws(FileError) -> Self? {
    let own: String = claimPrefix + ProcessIdentity.current.text
    let path: String = Path.join(folder, own)
    // Safe: the C call only borrows the path.
    let descriptor: CInt = unsafe nocturne_open_new(path)
    if descriptor == -EEXIST { return nil }
    guard descriptor >= 0 else { throw FileError("write", folder, code: descriptor) }
    close(descriptor)
    var isGranted: Bool = false
    defer { if !isGranted { try? FileSystem.remove(path) } }
    for name in try FileSystem.entryNames(in: folder) where isClaim(name) && name != own {
      let other: String = Path.join(folder, name)
      switch ProcessIdentity(name.dropFirst(claimPrefix.count))?.state {
      case .running: return nil
      case .ended: try FileSystem.remove(other)
      case .inOtherContainer, .onOtherMachine, nil:
        throw FileError(
          "lock", folder,
          reason: "its file system has no locks, and a process on another machine or in another "
            + "container has claimed it; if that process has ended, remove '\(other)'")
      }
    }
    isGranted = true
    return .claimed(path: path)
  }

  static func isClaim(_ name: String) -> Bool { name.hasPrefix(claimPrefix) }

  package func unlock() {
    switch self {
    case .locked(let descriptor): close(descriptor)
    case .claimed(let path): try? FileSystem.remove(path)
    }
  }
}
