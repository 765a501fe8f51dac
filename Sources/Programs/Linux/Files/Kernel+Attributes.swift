import NocturneKit

// The calls that read and change the status of a file.
extension Kernel {
  func sysStat(path: Int, buffer: Int) throws(Errno) -> Int {
    try sysFstatat(folder: AT_FDCWD, path: path, buffer: buffer, flags: 0)
  }

  func sysLstat(path: Int, buffer: Int) throws(Errno) -> Int {
    try sysFstatat(folder: AT_FDCWD, path: path, buffer: buffer, flags: AT_SYMLINK_NOFOLLOW)
  }

  func sysFstat(fd: Int, buffer: Int) throws(Errno) -> Int {
    try memory.store(anyFile(fd).status().stat, at: buffer)
  }

  func sysFstatat(folder: Int, path: Int, buffer: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH | AT_NO_AUTOMOUNT)
    return try memory.store(status(of: locate(at: path, in: folder, flags: flags)).stat, at: buffer)
  }

  func sysStatfs(path: Int, buffer: Int) throws(Errno) -> Int {
    try memory.store(statusOfVolume(of: status(of: locate(at: path))), at: buffer)
  }

  func sysFstatfs(fd: Int, buffer: Int) throws(Errno) -> Int {
    try memory.store(statusOfVolume(of: anyFile(fd).status()), at: buffer)
  }

  private func statusOfVolume(of file: FileStatus) throws(Errno) -> Statfs {
    // The magic numbers of ext4, tmpfs, proc and pipefs.
    let kinds: [FileStatus.Volume: Int] = [
      .memory: 0x0102_1994, .generated: 0x9FA0, .unnamed: 0x5049_5045,
    ]
    var blocks: [Int] = [0, 0]
    if file.volume == .memory {
      blocks = Array(repeating: machine.memorySize / 2 / Layout.pageSize, count: 2)
    }
    if kinds[file.volume] == nil { blocks = try callDisk("statfs").parts.map(\.int) }
    let free: Int = blocks[1]
    let inodes: Int = blocks[0] == 0 ? 0 : 1 << 28
    return Statfs(
      f_type: kinds[file.volume] ?? 0xEF53, f_bsize: Layout.pageSize, f_blocks: blocks[0],
      f_bfree: free, f_bavail: free, f_files: inodes, f_ffree: inodes, f_fsid: file.volume.rawValue,
      f_namelen: 255, f_frsize: Layout.pageSize)
  }

  func sysReadlink(path: Int, buffer: Int, size: Int) throws(Errno) -> Int {
    try sysReadlinkat(folder: AT_FDCWD, path: path, buffer: buffer, size: size)
  }

  func sysReadlinkat(folder: Int, path: Int, buffer: Int, size: Int) throws(Errno) -> Int {
    guard size > 0 else { throw .einval }
    let flags: Int = AT_SYMLINK_NOFOLLOW | (folder == AT_FDCWD ? 0 : AT_EMPTY_PATH)
    let location: Location = try locate(at: path, in: folder, flags: flags)
    let status: FileStatus = try status(of: location)
    guard status.kind == .link else { throw location.file == nil ? .einval : .enoent }
    let target: String =
      status.target.isEmpty ? try target(ofLink: location.path) ?? "" : status.target
    let bytes: Bytes = Bytes(target.guestBytes.prefix(size))
    try memory.store(bytes, at: buffer)
    return bytes.count
  }

  // MARK: Rights

  func sysAccess(path: Int, mode: Int) throws(Errno) -> Int {
    try sysFaccessat(folder: AT_FDCWD, path: path, mode: mode)
  }

  func sysFaccessat(folder: Int, path: Int, mode: Int) throws(Errno) -> Int {
    try sysFaccessat2(folder: folder, path: path, mode: mode, flags: 0)
  }

  func sysFaccessat2(folder: Int, path: Int, mode: Int, flags: Int) throws(Errno) -> Int {
    try require(mode, among: R_OK | W_OK | X_OK)
    try require(flags, among: AT_EACCESS | AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)
    let status: FileStatus = try status(of: locate(at: path, in: folder, flags: flags))
    if status.volume == .real, mode.has(W_OK) { throw .erofs }
    guard allows(status, mode) else { throw .eacces }
    return 0
  }

  /// Whether the node's user has these rights, such as `R_OK`.
  func allows(_ status: FileStatus, _ rights: Int) -> Bool {
    status.permissions >> (status.owner == machine.userID ? 6 : 0) & rights == rights
  }

  func sysChmod(path: Int, mode: Int) throws(Errno) -> Int {
    try sysFchmodat(folder: AT_FDCWD, path: path, mode: mode)
  }

  func sysFchmodat(folder: Int, path: Int, mode: Int) throws(Errno) -> Int {
    try change(locate(at: path, in: folder), "chmod", JSON(mode & 0o7777))
  }

  func sysFchmod(fd: Int, mode: Int) throws(Errno) -> Int {
    try change(Location(of: file(fd)), "chmod", JSON(mode & 0o7777))
  }

  private func change(_ location: Location, _ call: String, _ values: JSON...) throws(Errno) -> Int
  {
    guard location.home == .disk else {
      if try status(of: location).volume == .real { throw .erofs }
      throw lack("modes and times for files that are not on its disk", .eperm)
    }
    makeFolderIfShown(location.path)
    sendMappedStores()
    _ = try askDisk([JSON(call), JSON(location.wirePath)] + values).result()
    return 0
  }

  func sysChown(path: Int, user: Int, group: Int) throws(Errno) -> Int {
    try sysFchownat(folder: AT_FDCWD, path: path, user: user, group: group, flags: 0)
  }

  func sysLchown(path: Int, user: Int, group: Int) throws(Errno) -> Int {
    try sysFchownat(
      folder: AT_FDCWD, path: path, user: user, group: group, flags: AT_SYMLINK_NOFOLLOW)
  }

  func sysFchownat(folder: Int, path: Int, user: Int, group: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)
    return try keepOwner(of: status(of: locate(at: path, in: folder, flags: flags)), user, group)
  }

  func sysFchown(fd: Int, user: Int, group: Int) throws(Errno) -> Int {
    try keepOwner(of: file(fd).status(), user, group)
  }

  /// The node has one user, who owns all that it can change.
  private func keepOwner(of status: FileStatus, _ user: Int, _ group: Int) throws(Errno) -> Int {
    if status.volume == .real { throw .erofs }
    return try requireOwnUser(user, group)
  }

  // MARK: Times

  func sysUtime(path: Int, times: Int) throws(Errno) -> Int {
    let seconds: [Int]? = times == 0 ? nil : try memory.words(2, at: times)
    return try setTimes(of: locate(at: path), seconds?.map { Timespec(tv_sec: $0) })
  }

  func sysUtimes(path: Int, times: Int) throws(Errno) -> Int {
    let given: [Timespec]? = times == 0 ? nil : try memory.load(2, at: times)
    guard (given ?? []).allSatisfy({ 0..<1_000_000 ~= $0.tv_nsec }) else { throw .einval }
    let exact: [Timespec]? = given?.map {
      Timespec(tv_sec: $0.tv_sec, tv_nsec: $0.tv_nsec * Nanoseconds.microsecond)
    }
    return try setTimes(of: locate(at: path), exact)
  }

  func sysUtimensat(folder: Int, path: Int, times: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: path == 0 ? 0 : AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)
    let given: [Timespec]? = times == 0 ? nil : try memory.load(2, at: times)
    if given?.allSatisfy({ $0.tv_nsec == UTIME_OMIT }) == true { return 0 }
    let isOpen: Bool = path == 0 && folder != AT_FDCWD
    return try setTimes(
      of: isOpen ? Location(of: file(folder)) : locate(at: path, in: folder, flags: flags), given)
  }

  /// - Parameter given: The times of access and of modification; nil for now.
  private func setTimes(of location: Location, _ given: [Timespec]?) throws(Errno) -> Int {
    let times: [Timespec] = given ?? Array(repeating: Timespec(tv_nsec: UTIME_NOW), count: 2)
    let values: [JSON] = try times.map { time throws(Errno) in
      switch time.tv_nsec {
      case UTIME_OMIT: JSON("omit")
      case UTIME_NOW: JSON(clock.timeOfFiles)
      case 0..<Nanoseconds.second: JSON(time.nanoseconds)
      default: throw .einval
      }
    }
    return try change(location, "utimes", values[0], values[1])
  }
}
