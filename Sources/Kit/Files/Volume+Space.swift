import NocturneDeterminism
import NocturneMachine

// The space on the disk. A full one lets a node overwrite and remove, but not add.
extension Volume {
  private static var defaultSize: Int { 1 << 40 }

  func allBlocks<S>(_ context: borrowing Context<S>) -> Int {
    let size: Int? = isInMemory ? nil : context.size(of: store)
    return (size ?? Self.defaultSize) / Extents.blockSize
  }

  func freeBlocks<S>(_ context: borrowing Context<S>) -> Int {
    max(allBlocks(context) - tree.usedBlocks, 0)
  }

  /// The number of a write's first bytes that fit.
  func room<S>(for range: Range<Int>, in file: Inode, _ context: inout Context<S>) -> Int {
    let extents: Extents = tree.extents[file] ?? Extents()
    let gap: Int = extents.firstGap(from: range.lowerBound)
    guard gap < range.upperBound, !file.isInMemory else { return range.count }
    if meetsFault(.allocation, &context) {
      // Often nothing fits, so that a node which writes the rest again soon gets the error.
      let rest: Int = context.choose(2) == 0 ? 0 : context.choose(range.upperBound - gap)
      return gap - range.lowerBound + rest
    }
    if extents.newBlocks(for: range) == 0 { return range.count }
    let free: Int = freeBlocks(context)
    // Each candidate is a count of bytes. The first one is known to fit.
    var candidates: ClosedRange<Int> = 0...range.count
    while candidates.lowerBound < candidates.upperBound {
      let count: Int = (candidates.lowerBound + candidates.upperBound + 1) / 2
      let fits: Bool = extents.newBlocks(for: range.prefix(count)) <= free
      candidates = fits ? count...candidates.upperBound : candidates.lowerBound...count - 1
    }
    return candidates.lowerBound
  }

  func requireRoomForFolder<S>(_ context: inout Context<S>) throws(FileFailure) {
    guard meetsFault(.allocation, &context) || freeBlocks(context) == 0 else { return }
    context.log("files: make a folder: ENOSPC")
    throw .noSpace
  }

  mutating func allocate<S>(_ descriptor: Int, _ range: Range<Int>, _ context: inout Context<S>)
    throws(FileFailure)
  {
    guard range.lowerBound >= 0, !range.isEmpty else { throw .invalid }
    let file: Inode = try writableInode(descriptor)
    guard range.upperBound <= FileContent.maxLength else { throw .tooLarge }
    let change: FileChange.Kind = .allocate(file, start: range.lowerBound, end: range.upperBound)
    guard room(for: range, in: file, &context) == range.count else {
      context.log("files: \(change.description(in: tree)): ENOSPC")
      throw .noSpace
    }
    try make(change, &context)
  }

  /// Frees a file that has lost its last name and its last descriptor.
  mutating func freeIfUnused(_ inode: Inode) {
    if tree.isRemoved(inode), !openFiles.contains(inode), inode != currentFolder {
      tree.forget { $0 == inode }
    }
  }
}
