/// A segment of System V's shared memory.
struct Segment {
  let id: Int
  let pages: any HostFile
  /// All but the count of attachments.
  var status: ShmidDs

  var isRemoved: Bool { Int(status.mode).has(SHM_DEST) }
}

extension Kernel {
  func sysShmget(key: Int, size: Int, flags: Int) throws(Errno) -> Int {
    if key != IPC_PRIVATE, let old = segments.first(where: { $0.status.key == key }) {
      if flags.has(IPC_CREAT), flags.has(IPC_EXCL) { throw .eexist }
      guard size <= old.status.shm_segsz else { throw .einval }
      return old.id
    }
    guard key == IPC_PRIVATE || flags.has(IPC_CREAT) else { throw .enoent }
    guard size > 0 else { throw .einval }
    guard size < Layout.end, !flags.has(SHM_HUGETLB) else { throw .enomem }
    let user: UInt32 = narrow(machine.userID)
    let status: ShmidDs = ShmidDs(
      key: narrow(key), uid: user, gid: user, cuid: user, cgid: user, mode: narrow(flags & 0o777),
      shm_segsz: size, shm_ctime: seconds, shm_cpid: narrow(process.id))
    let pages: any HostFile = try makeSharedMemory(size.roundedUp(to: Layout.pageSize)).file
    let segment: Segment = Segment(id: makeInode(), pages: pages, status: status)
    segments.append(segment)
    return segment.id
  }

  func sysShmat(id: Int, address wish: Int, flags: Int) throws(Errno) -> Int {
    let index: Int = try indexOfSegment(id)
    let segment: Segment = segments[index]
    let protection: Int =
      PROT_READ | (flags.has(SHM_RDONLY) ? 0 : PROT_WRITE) | (flags.has(SHM_EXEC) ? PROT_EXEC : 0)
    let rights: Int = R_OK | (flags.has(SHM_RDONLY) ? 0 : W_OK) | (flags.has(SHM_EXEC) ? X_OK : 0)
    guard Int(segment.status.mode) >> 6 & rights == rights else { throw .eacces }
    let address: Int = flags.has(SHM_RND) ? wish & -Layout.pageSize : wish
    let range: Range<Int> = try place(segment.pages.size, at: address, address == 0 ? 0 : MAP_FIXED)
    guard flags.has(SHM_REMAP) ? address != 0 : memory.isFree(range) else { throw .einval }
    // Each attachment has a source of its own, by which it is counted and detached.
    let source = MappedSource(
      "/SYSV\(id) (deleted)", segment.pages, isWritable: !flags.has(SHM_RDONLY))
    try memory.map(Region(range: range, protection: protection, isShared: true, source: source))
    segments[index].status.shm_atime = seconds
    segments[index].status.shm_lpid = narrow(process.id)
    return range.lowerBound
  }

  func sysShmdt(address: Int) throws(Errno) -> Int {
    guard let first = memory.region(at: address), first.offset(of: address) == 0,
      let index = segments.firstIndex(where: { $0.pages === first.source?.file })
    else { throw .einval }
    for region in memory.regions where region.source === first.source { memory.unmap(region.range) }
    segments[index].status.shm_dtime = seconds
    segments[index].status.shm_lpid = narrow(process.id)
    dropRemovedSegments()
    return 0
  }

  func sysShmctl(id: Int, command number: Int, buffer: Int) throws(Errno) -> Int {
    guard let command = SegmentCommand(rawValue: number) else {
      throw lack("the command \(number) of shmctl", .einval)
    }
    let index: Int = try indexOfSegment(id)
    switch command {
    case .IPC_STAT:
      var status: ShmidDs = segments[index].status
      status.shm_nattch = attachments(of: segments[index])
      try memory.store(status, at: buffer)
    case .IPC_SET:
      let new: ShmidDs = try memory.load(at: buffer)
      _ = try requireOwnUser(Int(new.uid), Int(new.gid))
      segments[index].status.mode = segments[index].status.mode & ~0o777 | new.mode & 0o777
      segments[index].status.shm_ctime = seconds
    case .IPC_RMID:
      segments[index].status.mode |= narrow(SHM_DEST)
      segments[index].status.key = narrow(IPC_PRIVATE)
      dropRemovedSegments()
    case .SHM_LOCK, .SHM_UNLOCK: break
    }
    return 0
  }

  private var seconds: Int { clock.peek(.wall) / Nanoseconds.second }

  private func indexOfSegment(_ id: Int) throws(Errno) -> Int {
    dropRemovedSegments()
    guard let index = segments.firstIndex(where: { $0.id == id }) else { throw .einval }
    return index
  }

  /// A removed segment lasts until its last attachment ends.
  private func dropRemovedSegments() {
    segments = segments.filter { !$0.isRemoved || attachments(of: $0) > 0 }
  }

  /// A child of `vfork` shares the attachments of its parent.
  private func attachments(of segment: Segment) -> Int {
    processes.filter { $0.suspendedThread == nil }.flatMap(\.memory.regions)
      .count { $0.source?.file === segment.pages }
  }
}
