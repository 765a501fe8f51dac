import NocturneKit

// The calls that open files, and those on open ones.
extension Kernel {
  func sysOpen(path: Int, flags: Int, mode: Int) throws -> Int {
    try sysOpenat(folder: AT_FDCWD, path: path, flags: flags, mode: mode)
  }

  func sysCreat(path: Int, mode: Int) throws -> Int {
    try sysOpen(path: path, flags: O_WRONLY | O_CREAT | O_TRUNC, mode: mode)
  }

  func sysOpenat(folder: Int, path: Int, flags given: Int, mode: Int) throws -> Int {
    let flags: Int =
      given.has(O_PATH) ? given & (O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC) : given
    if let end = attempt.file as? PipeEnd { return try awaitPartner(of: end, flags: flags) }
    if flags.has(O_TMPFILE) { throw lack("O_TMPFILE", .eopnotsupp, isRoutine: true) }
    try process.descriptors.requireRoom()
    let followsLink: Bool = !flags.has(O_NOFOLLOW) && !(flags.has(O_CREAT) && flags.has(O_EXCL))
    let location: Location = try locate(
      memory.string(at: path), in: folder, followsLink: followsLink)
    let file: OpenFile = try open(
      location, flags: flags, permissions: mode & 0o7777 & ~process.creationMask)
    guard let status = (file as? DiskFile)?.firstStatus, status.kind == .pipe, !flags.has(O_PATH)
    else { return try install(file, flags: flags) }
    let pipe: Pipe = namedPipes[status.identity] ?? Pipe(status)
    if flags & (O_ACCMODE | O_NONBLOCK) == O_WRONLY | O_NONBLOCK, !pipe.hasReader {
      file.whileRetained {}
      throw Errno.enxio
    }
    namedPipes[status.identity] = pipe
    let end: PipeEnd = PipeEnd(pipe, name: file, flags: flags, self)
    end.retain()
    attempt.file = end
    return try awaitPartner(of: end, flags: flags)
  }

  /// The `open` of a named pipe waits for that of its other end.
  private func awaitPartner(of end: PipeEnd, flags: Int) throws -> Int {
    if !end.hasMetPartner, !flags.has(O_NONBLOCK) { try wait(for: .event, restarts: true) }
    return try install(end, flags: flags)
  }

  private func seekableFile(_ fd: Int, else error: Errno = .einval) throws(Errno) -> SeekableFile {
    try file(fd, as: SeekableFile.self, else: error)
  }

  func sysLseek(fd: Int, offset: Int, whence: Int) throws(Errno) -> Int {
    let file: OpenFile = try file(fd)
    guard let whence = Whence(rawValue: whence) else { throw .einval }
    if file is PipeEnd || file is Socket { throw .espipe }
    return try (file as? SeekableFile)?.seek(offset, whence) ?? 0
  }

  func sysGetdents(fd: Int, buffer: Int, size: Int) throws(Errno) -> Int {
    let room: Int = memory.reach(from: buffer, upTo: size.asUInt32, PROT_WRITE)
    let folder: SeekableFile = try seekableFile(fd, else: .enotdir)
    if room == 0, size > 0 { throw .efault }
    let records: Bytes = try folder.takeRecords(upTo: room)
    try memory.store(records, at: buffer)
    return records.count
  }

  func sysFsync(fd: Int) throws(Errno) -> Int {
    try seekableFile(fd).sync()
    return 0
  }

  /// It reports no error.
  func sysSync() -> Int {
    _ = try? callDisk("sync")
    return 0
  }

  func sysSyncfs(fd: Int) throws(Errno) -> Int {
    // The folders that are only shown belong to the disk too.
    let volume: FileStatus.Volume = try file(fd).status().volume
    if volume == .disk || volume == .real { try callDisk("sync") }
    return 0
  }

  func sysFtruncate(fd: Int, length: Int) throws(Errno) -> Int {
    guard length >= 0 else { throw .einval }
    try resize(seekableFile(fd), to: length)
    return 0
  }

  func sysTruncate(path: Int, length: Int) throws(Errno) -> Int {
    guard length >= 0 else { throw .einval }
    let file: OpenFile = try open(locate(at: path), flags: O_WRONLY)
    try file.whileRetained { () throws(Errno) in
      guard let file = file as? SeekableFile, try file.status().kind == .file else { throw .einval }
      try resize(file, to: length)
    }
    return 0
  }

  private func resize(_ file: SeekableFile, to length: Int) throws(Errno) {
    guard file.isWritable else { throw .einval }
    if process.limits.soft(.RLIMIT_FSIZE) != nil, try length > file.status().size {
      try requireAllowedSize(length)
    }
    try file.resize(to: length.bounded)
  }

  func sysFallocate(fd: Int, mode: Int, offset: Int, length: Int) throws(Errno) -> Int {
    let open: OpenFile = try file(fd)
    guard offset >= 0, length > 0 else { throw .einval }
    if mode.has(~FALLOC_FL_KEEP_SIZE) { throw lack("holes in files", .eopnotsupp) }
    guard open.isWritable else { throw .ebadf }
    let file: SeekableFile = try seekableFile(fd, else: open is PipeEnd ? .espipe : .enodev)
    let range: Range<Int> = offset.bounded..<offset.bounded + length.bounded
    try file.allocate(range)
    if !mode.has(FALLOC_FL_KEEP_SIZE), try file.status().size < range.upperBound {
      try resize(file, to: range.upperBound)
    }
    return 0
  }

  // MARK: Hints

  func sysFadvise(fd: Int, offset: Int, length: Int, advice: Int) throws(Errno) -> Int {
    let lastAdvice: Int = 5
    if try file(fd) is PipeEnd { throw .espipe }
    guard length >= 0, 0...lastAdvice ~= advice else { throw .einval }
    return 0
  }

  func sysReadahead(fd: Int) throws(Errno) -> Int {
    guard try file(fd).isReadable else { throw .ebadf }
    _ = try seekableFile(fd)
    return 0
  }

  func sysSyncFileRange(fd: Int, offset: Int, length: Int, flags: Int) throws(Errno) -> Int {
    _ = try file(fd)
    try require(flags, among: 7)
    guard offset >= 0, length >= 0 else { throw .einval }
    _ = try seekableFile(fd, else: .espipe)
    return 0
  }

  // MARK: The current folder

  func sysChdir(path: Int) throws(Errno) -> Int {
    try changeFolder(to: open(locate(at: path), flags: O_PATH | O_DIRECTORY))
  }

  func sysFchdir(fd: Int) throws(Errno) -> Int { try changeFolder(to: anyFile(fd)) }

  private func changeFolder(to file: OpenFile) throws(Errno) -> Int {
    try file.whileRetained { () throws(Errno) in
      let status: FileStatus = try file.status()
      guard status.kind == .folder else { throw .enotdir }
      guard allows(status, X_OK) else { throw .eacces }
      file.retain()
      process.folder?.release()
      process.folder = file
    }
    return 0
  }

  func sysGetcwd(buffer: Int, size: Int) throws(Errno) -> Int {
    if let folder = process.folder as? DiskFile, folder.currentPath == nil { throw .enoent }
    let path: Bytes = (process.folder?.path ?? machine.home).guestBytes + [0]
    guard path.count <= size else { throw .erange }
    try memory.store(path, at: buffer)
    return path.count
  }
}
