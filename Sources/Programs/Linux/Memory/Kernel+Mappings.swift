// The calls on memory.
extension Kernel {
  private enum Advice: Int {
    case dontNeed = 4
    case free = 8
    case wipeOnFork = 18
  }

  func memoryCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    switch kind {
    case .mmap: return try map(call)
    case .munmap:
      guard call[1] > 0 else { throw .einval }
      memory.unmap(try pages(call))
      disk.mayHaveUnusedCopies = true
    case .mprotect: try memory.protect(pages(call), as: call.int(2) & Protection.all)
    case .mremap: return try remap(call)
    case .brk: return moveBreak(to: call[0])
    case .madvise:
      let range: Range<Int> = try mappedPages(call)
      switch Advice(rawValue: call.int(2)) {
      // After the lazy kind, the host's need for memory would decide what a page holds.
      case .dontNeed, .free: if !range.isEmpty { memory.space.discard(range) }
      case .wipeOnFork: throw .einval
      case nil: break
      }
    case .mincore:
      let count: Int = min(try mappedPages(call).count / Layout.pageSize, Self.maxTransfer)
      try memory.store(Bytes(repeating: 1, count: count), at: call[2])
    case .msync:
      let waits: Bool = call.int(2).has(4)
      for region in memory.regions(in: try mappedPages(call)) where waits && region.isShared {
        try region.source?.copy?.writer?.sync(region.offset..<region.offset + region.range.count)
      }
    case .memfdCreate:
      let flags: Int = call.int(1).has(1) ? OpenFlag.closeOnExec : 0
      return try install(UnnamedFile(try hardware.makeMemoryFile(), self), flags: flags)
    default: return nil
    }
    return 0
  }

  /// The range of a call's first two arguments.
  private func pages(_ call: Call) throws(Errno) -> Range<Int> {
    guard call[0].isMultiple(of: Layout.pageSize) else { throw .einval }
    return call[0]..<call[0] + call[1].roundedUp(to: Layout.pageSize)
  }

  private func mappedPages(_ call: Call) throws(Errno) -> Range<Int> {
    let range: Range<Int> = try pages(call)
    guard memory.reach(from: range.lowerBound, upTo: range.count) == range.count else {
      throw .enomem
    }
    return range
  }

  private func map(_ call: Call) throws(Errno) -> Int {
    let flags: Int = call.int(3)
    let size: Int = call[1].roundedUp(to: Layout.pageSize)
    guard size > 0, call[5].isMultiple(of: Layout.pageSize),
      flags.has(MapFlag.shared | MapFlag.private)
    else { throw .einval }
    guard size < Layout.end, !flags.has(MapFlag.hugePages) else { throw .enomem }
    var region: Region = Region(
      range: 0..<size, protection: call.int(2) & Protection.all, isShared: flags.has(MapFlag.shared)
    )
    if !flags.has(MapFlag.anonymous) {
      let file: OpenFile = try file(call.int(4))
      let needsWriting: Bool = region.isShared && region.protection.has(Protection.write)
      guard file.isReadable, file.isWritable || !needsWriting else { throw .eacces }
      region.source = try file.mappedSource(isShared: region.isShared)
      region.offset = region.source == nil ? 0 : call[5]
    }
    if region.isShared, region.source == nil {
      let file: any MemoryFile = try hardware.makeMemoryFile()
      file.resize(to: size)
      region.source = MappedSource("", file, isWritable: true)
    }
    region.range = try place(size, at: call[0], flags)
    try memory.map(region)
    if let source = region.source, let copy = source.copy,
      let file = try file(call.int(4)) as? DiskFile
    {
      copy.hold(file, for: source, isShared: region.isShared)
    }
    if flags.has(MapFlag.fixed) { disk.mayHaveUnusedCopies = true }
    if region.protection.has(Protection.execute) { real.noteLoading(of: region.source?.path) }
    return region.range.lowerBound
  }

  private func place(_ size: Int, at wish: Int, _ flags: Int) throws(Errno) -> Range<Int> {
    let start: Int = wish.roundedUp(to: Layout.pageSize)
    guard flags.has(MapFlag.fixed | MapFlag.noReplace) else {
      if memory.isFree(start..<start + size) { return start..<start + size }
      return try memory.freeRange(size, below: flags.has(MapFlag.lowAddress) ? 1 << 31 : nil)
    }
    guard start == wish else { throw .einval }
    if flags.has(MapFlag.noReplace), !memory.regions(in: start..<start + size).isEmpty {
      throw .eexist
    }
    return start..<start + size
  }

  private func remap(_ call: Call) throws(Errno) -> Int {
    let old: Range<Int> = try pages(call)
    let size: Int = call[2].roundedUp(to: Layout.pageSize)
    let flags: Int = call.int(3)
    guard size > 0, !old.isEmpty,
      [0, MapFlag.mayMove, MapFlag.mayMove | MapFlag.moveTo].contains(flags)
    else { throw .einval }
    guard let region = memory.regions(in: old).first, region.range == old else { throw .efault }
    var new: Range<Int> = old.lowerBound..<old.lowerBound + size
    if flags.has(MapFlag.moveTo) {
      new = try place(size, at: call[4], MapFlag.fixed)
      guard new.lowerBound >= Layout.start, new.upperBound <= Layout.end, !new.overlaps(old) else {
        throw .einval
      }
    } else if size > old.count, !memory.isFree(old.upperBound..<new.upperBound) {
      guard flags.has(MapFlag.mayMove) else { throw .enomem }
      new = try memory.freeRange(size)
    }
    try memory.move(region, to: new)
    return new.lowerBound
  }

  /// Returns the end of the heap, which is the old one after a failure.
  private func moveBreak(to end: Int) -> Int {
    let old: Int = memory.heap.upperBound.roundedUp(to: Layout.pageSize)
    let new: Int = end.roundedUp(to: Layout.pageSize)
    guard end >= memory.heap.lowerBound else { return memory.heap.upperBound }
    if new < old { memory.unmap(new..<old) }
    if new > old {
      let region: Region = Region(range: old..<new, protection: Protection.read | Protection.write)
      guard memory.isFree(old..<new), (try? memory.map(region)) != nil else {
        return memory.heap.upperBound
      }
    }
    memory.heap = memory.heap.lowerBound..<end
    return end
  }
}
