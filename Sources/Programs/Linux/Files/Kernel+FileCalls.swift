import NocturneKit

// The calls on files and folders.
extension Kernel {
  /// A `statfs` of ext4 with 1 TiB of free blocks and inodes, and names of 255 bytes.
  private static let volumeStatus: Bytes = Bytes(
    words: [0xEF53, Layout.pageSize] + repeatElement(1 << 28, count: 5) + [0, 255, Layout.pageSize]
  ).resized(to: 120)

  func openFileCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    func seekable(else error: Errno = .einval) throws(Errno) -> SeekableFile {
      guard let file = try heldFile(call.int(0)) as? SeekableFile else { throw error }
      return file
    }
    switch kind {
    case .fstat: try memory.store(heldFile(call.int(0)).status().bytes, at: call[1])
    case .lseek:
      guard let file = try heldFile(call.int(0)) as? SeekableFile else {
        if attempt.file is PipeEnd || attempt.file is Socket { throw .espipe }
        return 0
      }
      guard let origin = SeekableFile.Origin(rawValue: call.int(2)) else { throw .einval }
      if origin == .start, file.seekInListing(to: call.long(1)) { return call.long(1) }
      return try file.seek(call.long(1), origin)
    case .getdents64:
      let room: Int = memory.reach(from: call[1], upTo: call.int(2).bounded, Protection.write)
      let file: SeekableFile = try seekable(else: .enotdir)
      if room == 0, call.int(2) > 0 { throw .efault }
      let records: Bytes = try file.takeRecords(upTo: room)
      try memory.store(records, at: call[1])
      return records.count
    case .fsync, .fdatasync: try seekable().sync()
    case .ftruncate:
      guard call.long(1) >= 0 else { throw .einval }
      try seekable().resize(to: call[1])
    case .fallocate: try allocate(seekable(else: .enodev), call)
    case .flock: try lockWhole(seekable(), call.int(1))
    case .fchdir: try changeFolder(to: heldFile(call.int(0)))
    case .fstatfs: try memory.store(Self.volumeStatus, at: call[1])
    // The disk has no modes or owners, and a hint promises nothing.
    case .fchmod, .fchown, .fadvise64, .readahead, .syncFileRange: _ = try file(call.int(0))
    case .sync, .syncfs:
      // Without its effect, a power loss would take what Linux keeps.
      ending = Ending(refusing: "the system call \(kind.name); sync each file instead")
    default: return nil
    }
    return 0
  }

  func pathCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    let here: Int = PathFlag.currentFolder
    switch kind {
    case .open: return try openAndInstall(call[0], in: here, flags: call.int(1))
    case .openat: return try openAndInstall(call[1], in: call.int(0), flags: call.int(2))
    case .creat:
      let flags: Int = OpenFlag.writeOnly | OpenFlag.create | OpenFlag.truncate
      return try openAndInstall(call[0], in: here, flags: flags)
    case .stat, .lstat:
      let flags: Int = kind == .lstat ? PathFlag.noFollow : 0
      try memory.store(status(call[0], in: here, flags: flags).bytes, at: call[1])
    case .newfstatat:
      try memory.store(status(call[1], in: call.int(0), flags: call.int(3)).bytes, at: call[2])
    case .access: try checkAccess(call[0], in: here, mode: call.int(1))
    case .faccessat: try checkAccess(call[1], in: call.int(0), mode: call.int(2))
    case .readlink: return try readLink(call[0], in: here, to: call[1], size: call.int(2))
    case .readlinkat: return try readLink(call[1], in: call.int(0), to: call[2], size: call.int(3))
    case .statfs:
      _ = try status(call[0], in: here)
      try memory.store(Self.volumeStatus, at: call[1])
    case .chdir:
      let flags: Int = OpenFlag.readOnly | OpenFlag.folder
      try changeFolder(to: open(memory.string(at: call[0]), in: here, flags: flags))
    case .getcwd:
      let path: Bytes = try currentPath() + [0]
      guard path.count <= call[1] else { throw .erange }
      try memory.store(path, at: call[0])
      return path.count
    case .truncate:
      let file: OpenFile = try open(memory.string(at: call[0]), in: here, flags: OpenFlag.writeOnly)
      guard let file = file as? DiskFile else { throw .einval }
      let result = Result { () throws(Errno) in try file.resize(to: call.long(1)) }
      if case .failure(.blocked) = result { throw .blocked }
      try file.closeInCall()
      try result.get()
    case .chmod, .chown, .lchown, .utime, .utimes: _ = try status(call[0], in: here)
    case .fchmodat, .fchownat, .utimensat:
      if call[1] != 0 { _ = try status(call[1], in: call.int(0)) }
    case .getxattr, .lgetxattr, .fgetxattr, .setxattr, .lsetxattr, .fsetxattr, .listxattr,
      .llistxattr, .flistxattr:
      throw lack("extended attributes", .eopnotsupp, isListed: false)
    default: return nil
    }
    return 0
  }

  /// The calls that change a folder.
  func nameCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    let here: Int = PathFlag.currentFolder
    let one: (Int, Int) = (here, call[0])
    let oneAt: (Int, Int) = (call.int(0), call[1])
    switch kind {
    case .mkdir: try change("mkdir", [one])
    case .mkdirat: try change("mkdir", [oneAt])
    case .rmdir: try change("rmdir", [one])
    case .unlink: try change("unlink", [one])
    case .unlinkat: try change(call.int(2).has(PathFlag.removeFolder) ? "rmdir" : "unlink", [oneAt])
    case .rename: try change("rename", [one, (here, call[1])])
    case .link: try change("link", [one, (here, call[1])])
    case .renameat2 where call.int(4) != 0:
      throw lack("flags of renameat2", .einval, isListed: false)
    case .renameat, .renameat2: try change("rename", [oneAt, (call.int(2), call[3])])
    case .linkat: try change("link", [oneAt, (call.int(2), call[3])])
    case .symlink, .symlinkat: throw lack("symbolic links on its disk", .eperm)
    case .mknod, .mknodat: throw lack("named pipes and devices on its disk", .eperm)
    default: return nil
    }
    return 0
  }

  /// - Parameter paths: Each is the descriptor of a folder, and the address of a path.
  private func change(_ name: String, _ paths: [(Int, Int)]) throws(Errno) {
    var places: [Location] = []
    for (folder, address) in paths {
      places.append(try locate(memory.string(at: address), in: folder, followsLink: false))
    }
    if name == "mkdir", places[0].home != .disk, (try? status(of: places[0])) != nil {
      throw .eexist
    }
    guard places.allSatisfy({ $0.home == .disk }) else {
      throw places.contains { $0.home == .disk } ? .exdev : .erofs
    }
    if name == "mkdir" { try makeParentsIfShown(of: places[0]) }
    if places.count == 1 {
      try callDisk(name, JSON(places[0].wirePath))
    } else {
      try callDisk(name, JSON(places[0].wirePath), JSON(places[1].wirePath))
    }
  }

  private func openAndInstall(_ address: Int, in folder: Int, flags: Int) throws(Errno) -> Int {
    try install(open(memory.string(at: address), in: folder, flags: flags), flags: flags)
  }

  private func status(_ address: Int, in folder: Int, flags: Int = 0) throws(Errno) -> FileStatus {
    var path: String = try memory.string(at: address)
    if path.isEmpty, flags.has(PathFlag.emptyPath) {
      guard folder == PathFlag.currentFolder else { return try heldFile(folder).status() }
      path = "."
    }
    return try status(of: locate(path, in: folder, followsLink: !flags.has(PathFlag.noFollow)))
  }

  private func checkAccess(_ address: Int, in folder: Int, mode: Int) throws(Errno) {
    let location: Location = try locate(memory.string(at: address), in: folder)
    let status: FileStatus = try status(of: location)
    guard location.home == .real else { return }
    if mode.has(0o2) { throw .erofs }
    guard status.permissions & mode == mode else { throw .eacces }
  }

  private func readLink(_ address: Int, in folder: Int, to buffer: Int, size: Int) throws(Errno)
    -> Int
  {
    let location: Location = try locate(memory.string(at: address), in: folder, followsLink: false)
    _ = try status(of: location)
    let label: String? = GeneratedFiles(self).label(ofLink: location.path)
    guard size > 0, location.home != .disk, let target = try target(ofLink: location.path) ?? label
    else {
      throw .einval
    }
    let bytes: Bytes = Bytes(target.guestBytes.prefix(size))
    try memory.store(bytes, at: buffer)
    return bytes.count
  }

  private func changeFolder(to file: OpenFile) throws(Errno) {
    guard try file.status().kind == .folder else { throw .enotdir }
    file.retain()
    process.folder?.release()
    process.folder = file
  }

  private func currentPath() throws(Errno) -> Bytes {
    guard let folder = process.folder as? DiskFile else {
      return (process.folder?.path ?? machine.home).guestBytes
    }
    // The engine has one current folder for all processes, so it serves only for this question.
    try awaitDisk()
    _ = try askDisk([JSON("chdir"), JSON(folder.wirePath + "/")]).result()
    return try askDisk([JSON("getcwd")]).result().bytesValue
  }

  private func allocate(_ file: SeekableFile, _ call: Call) throws(Errno) {
    let keepsSize: Int = 1
    guard call.long(2) >= 0, call.long(3) > 0 else { throw .einval }
    guard file.isWritable else { throw .ebadf }
    guard 0...keepsSize ~= call.int(1) else {
      throw lack("holes in files", .eopnotsupp, isListed: false)
    }
    if call.int(1) != keepsSize, try file.status().size < call[2] + call[3] {
      try file.resize(to: call[2] + call[3])
    }
  }
}
