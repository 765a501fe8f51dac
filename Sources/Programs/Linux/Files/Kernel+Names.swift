import NocturneKit

// The calls that change a folder.
extension Kernel {
  /// The name that a call changes. It follows no link at its end.
  private func name(at address: Int, in folder: Int) throws(Errno) -> Location {
    try locate(memory.string(at: address), in: folder, followsLink: false, isName: true)
  }

  // MARK: New names

  func sysMkdir(path: Int, mode: Int) throws(Errno) -> Int {
    try sysMkdirat(folder: AT_FDCWD, path: path, mode: mode)
  }

  func sysMkdirat(folder: Int, path: Int, mode: Int) throws(Errno) -> Int {
    try make(.folder, at: name(at: path, in: folder), permissions: mode & 0o1777)
  }

  func sysMknod(path: Int, mode: Int) throws(Errno) -> Int {
    try sysMknodat(folder: AT_FDCWD, path: path, mode: mode)
  }

  func sysMknodat(folder: Int, path: Int, mode: Int) throws(Errno) -> Int {
    let kind: FileStatus.Kind = mode.has(S_IFMT) ? FileStatus.Kind(mode: mode) : .file
    if kind == .link { throw .einval }
    guard [.file, .pipe, .socket].contains(kind) else { throw lack("devices on its disk", .eperm) }
    return try make(kind, at: name(at: path, in: folder), permissions: mode & 0o7777)
  }

  func sysSymlink(target: Int, path: Int) throws(Errno) -> Int {
    try sysSymlinkat(target: target, folder: AT_FDCWD, path: path)
  }

  func sysSymlinkat(target: Int, folder: Int, path: Int) throws(Errno) -> Int {
    let bytes: Bytes = try memory.rawString(at: target)
    guard !bytes.isEmpty else { throw .enoent }
    guard bytes.count < Layout.pageSize else { throw .enametoolong }
    let location: Location = try name(at: path, in: folder)
    disk.linkNames.insert(location.path.lastName)
    return try make(.link, at: location, permissions: 0o777, target: bytes)
  }

  func make(_ kind: FileStatus.Kind, at location: Location, permissions: Int, target: Bytes = [])
    throws(Errno) -> Int
  {
    guard location.home == .disk else {
      throw (try? status(of: location)) == nil ? .erofs : .eexist
    }
    makeParentsIfShown(of: location)
    let mode: Int = kind.rawValue | permissions & ~(kind == .link ? 0 : process.creationMask)
    try callDisk("mknod", JSON(location.wirePath), JSON(mode), JSON(bytes: target))
    return 0
  }

  func sysLink(old: Int, new: Int) throws(Errno) -> Int {
    try sysLinkat(oldFolder: AT_FDCWD, old: old, newFolder: AT_FDCWD, new: new, flags: 0)
  }

  func sysLinkat(oldFolder: Int, old: Int, newFolder: Int, new: Int, flags: Int) throws(Errno)
    -> Int
  {
    try require(flags, among: AT_SYMLINK_FOLLOW | AT_EMPTY_PATH)
    let following: Int = flags.has(AT_SYMLINK_FOLLOW) ? 0 : AT_SYMLINK_NOFOLLOW
    let source: Location = try locate(at: old, in: oldFolder, flags: flags | following)
    return try move("link", source, to: name(at: new, in: newFolder))
  }

  // MARK: Renaming and removing

  func sysRename(old: Int, new: Int) throws(Errno) -> Int {
    try sysRenameat(oldFolder: AT_FDCWD, old: old, newFolder: AT_FDCWD, new: new)
  }

  func sysRenameat(oldFolder: Int, old: Int, newFolder: Int, new: Int) throws(Errno) -> Int {
    try sysRenameat2(oldFolder: oldFolder, old: old, newFolder: newFolder, new: new, flags: 0)
  }

  func sysRenameat2(oldFolder: Int, old: Int, newFolder: Int, new: Int, flags: Int) throws(Errno)
    -> Int
  {
    if flags.has(~RENAME_NOREPLACE) { throw lack("the flags \(flags) of renameat2", .einval) }
    let source: Location = try name(at: old, in: oldFolder)
    let target: Location = try name(at: new, in: newFolder)
    if flags.has(RENAME_NOREPLACE), (try? status(of: target)) != nil {
      _ = try status(of: source)
      throw .eexist
    }
    disk.moveCount += 1
    return try move("rename", source, to: target)
  }

  private func move(_ call: String, _ source: Location, to target: Location) throws(Errno) -> Int {
    guard source.home == .disk, target.home == .disk else {
      throw source.home == target.home ? .erofs : .exdev
    }
    makeParentsIfShown(of: target)
    try callDisk(call, JSON(source.wirePath), JSON(target.wirePath))
    if !disk.linkNames.isEmpty, (try? status(of: target))?.kind == .link {
      disk.linkNames.insert(target.path.lastName)
    }
    return 0
  }

  func sysRmdir(path: Int) throws(Errno) -> Int {
    try sysUnlinkat(folder: AT_FDCWD, path: path, flags: AT_REMOVEDIR)
  }

  func sysUnlink(path: Int) throws(Errno) -> Int {
    try sysUnlinkat(folder: AT_FDCWD, path: path, flags: 0)
  }

  func sysUnlinkat(folder: Int, path: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: AT_REMOVEDIR)
    let location: Location = try name(at: path, in: folder)
    guard location.home == .disk else { throw .erofs }
    disk.moveCount += 1
    try callDisk(flags.has(AT_REMOVEDIR) ? "rmdir" : "unlink", JSON(location.wirePath))
    return 0
  }
}
