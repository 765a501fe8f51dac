/// An append-only list of states, in blocks of about 64 KiB that can be freed from the front.
///
/// Threads may read concurrently while no thread appends or frees.
@safe
final class StateVectorList: @unchecked Sendable {
  // Sendable is unchecked because the search never reads and writes in the same phase.
  let width: Int
  /// The number of rows ever appended.
  var count = 0
  /// The base-2 logarithm of the number of rows in a block.
  let shift: Int
  /// Blocks of `width << shift` words; nil once freed.
  var blocks: [UnsafeMutablePointer<UInt32>?]
  private var blockCount = 0
  private var released = 0

  /// - Parameter blockBytes: The maximum block size. A block always holds at least 16 rows.
  init(width: Int, blockBytes: Int = 1 << 16) {
    self.width = width
    var shift = 4
    while (width << (shift + 1)) * 4 <= blockBytes { shift += 1 }
    self.shift = shift
    unsafe blocks = []  // Safe: the array holds no pointers yet.
  }

  deinit {
    // Safe: `addBlock` allocated each block. Freed blocks are nil, so none is freed twice.
    for index in 0..<blockCount { unsafe blocks[index]?.deallocate() }
  }

  /// The size of the blocks that are still allocated.
  var bytes: Int { (blockCount - released) * (width << shift) * 4 }

  /// Appends one row, or several contiguous rows.
  func append(_ rows: Span<UInt32>) {
    var taken = 0
    while taken < rows.count {
      if count == blockCount << shift { addBlock() }
      let position = count & (1 << shift - 1)
      let words = min(rows.count - taken, (1 << shift - position) * width)
      // Safe: the last block is never freed before it is full, and it has room for `words` words.
      let target = unsafe blocks[count >> shift].unsafelyUnwrapped + position * width
      for word in 0..<words { unsafe target[word] = rows[unchecked: taken + word] }
      taken += words
      count += words / width
    }
  }

  @inline(__always)
  func withState<R>(_ index: Int, _ body: (Span<UInt32>) -> R) -> R {
    precondition(index < count, "row \(index) of \(count)")
    // Safe: a freed block is nil, so the pointer cannot dangle.
    guard let block = unsafe blocks[index >> shift] else {
      preconditionFailure("row \(index) is gone")
    }
    // Safe: the row is within the block, which lives as long as the call.
    return unsafe body(
      Span(_unsafeStart: block + (index & (1 << shift - 1)) &* width, count: width))
  }

  @inline(never)
  func addBlock() {
    // Safe: the list owns the block, and frees it at the latest in `deinit`.
    unsafe blocks.append(.allocate(capacity: width << shift))
    blockCount += 1
  }

  /// Frees the blocks whose rows all precede an index.
  func freeBlocks(before index: Int) {
    while released < index >> shift {
      // Safe: the pointer is set to nil, so the block is freed only once.
      unsafe blocks[released]?.deallocate()
      unsafe blocks[released] = nil
      released += 1
    }
  }
}
