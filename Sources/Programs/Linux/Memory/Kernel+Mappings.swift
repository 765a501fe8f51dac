// The calls on memory.
extension Kernel {
  /// The flags of `mmap` that Linux has always had. `MAP_SHARED_VALIDATE` refuses the others.
  private static let oldMapFlags: Int = 0x17_F97F | 0x3F << 26

  private func pages(_ address: Int, _ size: Int) throws(Errno) -> Range<Int> {
    guard address.isMultiple(of: Layout.pageSize) else { throw .einval }
    return address..<address + size.roundedUp(to: Layout.pageSize)
  }

  private func mappedPages(_ address: Int, _ size: Int) throws(Errno) -> Range<Int> {
    let range: Range<Int> = try pages(address, size)
    guard memory.reach(from: range.lowerBound, upTo: range.count) == range.count else {
      throw .enomem
    }
    return range
  }

  func sysMmap(address: Int, length: Int, protection: Int, flags: Int, fd: Int, offset: Int)
    throws(Errno) -> Int
  {
    let size: Int = length.roundedUp(to: Layout.pageSize)
    guard offset.isMultiple(of: Layout.pageSize) else { throw .einval }
    let file: OpenFile? = flags.has(MAP_ANONYMOUS) ? nil : try file(fd)
    guard size > 0, MAP_SHARED...MAP_SHARED_VALIDATE ~= flags & MAP_TYPE else { throw .einval }
    guard size < Layout.end, !flags.has(MAP_HUGETLB) else { throw .enomem }
    if flags.has(MAP_GROWSDOWN) { throw lack("MAP_GROWSDOWN", .einval) }
    var region: Region = Region(
      range: 0..<size, protection: protection & Region.allRights, isShared: flags.has(MAP_SHARED))
    try requireAllowed(region)
    if let file {
      // The disk is no persistent memory.
      if flags.has(flags & MAP_TYPE == MAP_SHARED_VALIDATE ? ~Self.oldMapFlags : MAP_SYNC) {
        throw .eopnotsupp
      }
      guard file.isReadable, file.isWritable || !(region.isShared && region.isWritable) else {
        throw .eacces
      }
      region.source = try file.mappedSource(isShared: region.isShared)
      region.offset = region.source == nil ? 0 : offset.bounded
    }
    if region.isShared, region.source == nil { region.source = try makeSharedMemory(size) }
    region.range = try place(size, at: address, flags)
    try memory.map(region)
    if let source = region.source, let file = file as? DiskFile {
      source.copy?.hold(file, for: source, isShared: region.isShared)
    }
    if flags.has(MAP_FIXED) { disk.mayHaveUnusedCopies = true }
    if region.isExecutable { real.noteLoading(of: region.source?.path) }
    return region.range.lowerBound
  }

  func makeSharedMemory(_ size: Int) throws(Errno) -> MappedSource {
    let file: any MemoryFile = try hardware.makeMemoryFile()
    file.resize(to: size)
    return MappedSource("", file, isWritable: true)
  }

  func place(_ size: Int, at wish: Int, _ flags: Int) throws(Errno) -> Range<Int> {
    let start: Int = wish.roundedUp(to: Layout.pageSize)
    guard flags.has(MAP_FIXED | MAP_FIXED_NOREPLACE) else {
      if memory.isFree(start..<start + size) { return start..<start + size }
      return try memory.freeRange(size, below: flags.has(MAP_32BIT) ? 1 << 31 : nil)
    }
    guard start == wish else { throw .einval }
    if flags.has(MAP_FIXED_NOREPLACE), !memory.regions(in: start..<start + size).isEmpty {
      throw .eexist
    }
    return start..<start + size
  }

  func sysMunmap(address: Int, length: Int) throws(Errno) -> Int {
    guard length > 0 else { throw .einval }
    memory.unmap(try pages(address, length))
    disk.mayHaveUnusedCopies = true
    return 0
  }

  func sysMprotect(address: Int, length: Int, protection: Int) throws(Errno) -> Int {
    // With this flag, the C library lets the first thread's stack run code.
    let growsDown: Int = 0x100_0000
    try require(protection, among: Region.allRights | growsDown)
    var range: Range<Int> = try pages(address, length)
    if protection.has(growsDown) {
      guard memory.stack.contains(address) else { throw .einval }
      range = memory.stack.lowerBound..<range.upperBound
    }
    try memory.protect(range, as: protection & Region.allRights)
    return 0
  }

  func sysMremap(address: Int, oldSize: Int, newSize: Int, flags: Int, target: Int) throws(Errno)
    -> Int
  {
    let old: Range<Int> = try pages(address, oldSize)
    let size: Int = newSize.roundedUp(to: Layout.pageSize)
    if flags.has(~(MREMAP_MAYMOVE | MREMAP_FIXED)) {
      throw lack("the flags \(flags) of mremap", .einval)
    }
    guard size > 0, !old.isEmpty, flags != MREMAP_FIXED else { throw .einval }
    guard let region = memory.regions(in: old).first, region.range == old else { throw .efault }
    if size > old.count { try requireAllowed(region.with(range: 0..<size - old.count)) }
    var new: Range<Int> = old.lowerBound..<old.lowerBound + size
    if flags.has(MREMAP_FIXED) {
      new = try place(size, at: target, MAP_FIXED)
      guard new.lowerBound >= Layout.start, new.upperBound <= Layout.end, !new.overlaps(old) else {
        throw .einval
      }
    } else if size > old.count, !memory.isFree(old.upperBound..<new.upperBound) {
      guard flags.has(MREMAP_MAYMOVE) else { throw .enomem }
      new = try memory.freeRange(size)
    }
    try memory.move(region, to: new)
    return new.lowerBound
  }

  /// Returns the end of the heap, which is the old one after a failure.
  func sysBrk(end: Int) -> Int {
    let old: Int = memory.heap.upperBound.roundedUp(to: Layout.pageSize)
    let new: Int = end.roundedUp(to: Layout.pageSize)
    guard end >= memory.heap.lowerBound else { return memory.heap.upperBound }
    if new < old { memory.unmap(new..<old) }
    if new > old {
      let region: Region = Region(range: old..<new, protection: PROT_READ | PROT_WRITE)
      guard memory.isFree(old..<new), (try? requireAllowed(region)) != nil,
        (try? memory.map(region)) != nil
      else { return memory.heap.upperBound }
    }
    memory.heap = memory.heap.lowerBound..<end
    return end
  }

  func sysMadvise(address: Int, length: Int, advice number: Int) throws(Errno) -> Int {
    // Libraries try advice that is too new, or that cannot exist, to see whether it is refused.
    guard let advice = Advice(rawValue: number) else {
      throw lack("the advice \(number) of madvise", .einval, isRoutine: true)
    }
    let range: Range<Int> = try mappedPages(address, length)
    if range.isEmpty { return 0 }
    let regions: [Region] = memory.regions(in: range)
    switch advice {
    case .MADV_FREE where regions.contains { $0.source != nil },
      .MADV_WIPEONFORK where regions.contains { $0.source != nil }:
      throw .einval
    // After the lazy kind, the host's need for memory would decide what a page holds.
    case .MADV_DONTNEED, .MADV_FREE: memory.space.discard(range, evenIfShared: false)
    case .MADV_REMOVE:
      guard regions.allSatisfy({ $0.source != nil }) else { throw .einval }
      guard regions.allSatisfy({ $0.isShared && $0.source?.isWritable == true }) else {
        throw .eacces
      }
      if regions.contains(where: { $0.source?.copy != nil }) {
        throw lack("holes in files", .eopnotsupp)
      }
      memory.space.discard(range, evenIfShared: true)
    case .MADV_DONTFORK, .MADV_DOFORK:
      memory.change(range) { $0.isInherited = advice == .MADV_DOFORK }
    case .MADV_WIPEONFORK, .MADV_KEEPONFORK:
      memory.change(range) { $0.isWipedInChild = advice == .MADV_WIPEONFORK }
    case .MADV_NORMAL, .MADV_RANDOM, .MADV_SEQUENTIAL, .MADV_WILLNEED, .MADV_MERGEABLE,
      .MADV_UNMERGEABLE, .MADV_HUGEPAGE, .MADV_NOHUGEPAGE, .MADV_DONTDUMP, .MADV_DODUMP, .MADV_COLD,
      .MADV_PAGEOUT, .MADV_POPULATE_READ, .MADV_POPULATE_WRITE:
      break
    }
    return 0
  }

  func sysMincore(address: Int, length: Int, result: Int) throws(Errno) -> Int {
    let count: Int = try mappedPages(address, length).count / Layout.pageSize
    guard memory.reach(from: result, upTo: count) == count else { throw .efault }
    return try memory.store(Bytes(repeating: 1, count: count), at: result)
  }

  func sysMsync(address: Int, length: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: MS_ASYNC | MS_INVALIDATE | MS_SYNC)
    if flags.has(MS_ASYNC), flags.has(MS_SYNC) { throw .einval }
    for region in memory.regions(in: try mappedPages(address, length))
    where flags.has(MS_SYNC) && region.isShared {
      try region.source?.copy?.writer?.sync(region.offset..<region.offset + region.range.count)
    }
    return 0
  }

  /// The flags are `MCL_CURRENT`, `MCL_FUTURE` and `MCL_ONFAULT`, which needs one of the others.
  func sysMlockall(flags: Int) throws(Errno) -> Int {
    guard 1...7 ~= flags, flags != 4 else { throw .einval }
    return 0
  }

  func sysMlock(address: Int, length: Int) throws(Errno) -> Int {
    _ = try mappedPages(address & -Layout.pageSize, length + address % Layout.pageSize)
    return 0
  }

  /// The command 0 asks which commands there are, each of which is one bit.
  func sysMembarrier(command: Int) throws(Errno) -> Int {
    let all: Int = 0x7F
    guard command.nonzeroBitCount <= 1, !command.has(~all) else { throw .einval }
    return command == 0 ? all : 0
  }
}
