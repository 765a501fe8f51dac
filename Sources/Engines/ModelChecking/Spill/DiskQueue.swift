/// A FIFO queue of states, in blocks that can be written to disk.
///
/// A queued row can be marked as discarded, even while it is on disk. Dequeuing then skips it.
final class DiskQueue {
  private struct Block {
    /// The rows in memory; empty once they are written to disk or dequeued.
    var words: [UInt32]
    var written: SpilledBlockStore.Block?
    /// A bit set of the discarded rows; empty if there are none.
    var discarded: [UInt64] = []
  }

  private let width: Int
  private let shift: Int
  private var blocks: [Block] = []
  /// The block being dequeued.
  private var current: [UInt32] = []
  /// The number of rows ever appended.
  private(set) var added = 0
  private var dequeued = 0
  private var discarded = 0
  private var skipped = 0
  /// The index of the first block not yet written to disk, and the number of blocks in memory.
  private var unwritten = 0
  private var inMemory = 0

  /// - Parameters:
  ///   - width: The number of words in a row.
  ///   - blockBytes: The maximum block size. A block always holds at least 4 rows.
  init(width: Int, blockBytes: Int) {
    self.width = width
    var shift = 2
    while (width << (shift + 1)) * 4 <= blockBytes { shift += 1 }
    self.shift = shift
  }

  /// The number of queued rows, without discarded rows.
  var count: Int { added - discarded - (dequeued - skipped) }

  /// The size of the rows in memory.
  var bytes: Int { (inMemory + (current.isEmpty ? 0 : 1)) * (width << shift) * 4 }

  func append(_ row: Span<UInt32>) {
    if added & (1 << shift - 1) == 0 {
      blocks.append(Block(words: []))
      blocks[blocks.count - 1].words.reserveCapacity(width << shift)
      inMemory += 1
    }
    let last = blocks.count - 1
    for index in 0..<width { blocks[last].words.append(row[index]) }
    added += 1
  }

  /// Marks a queued row as discarded, given its index among all rows ever appended.
  func markDiscarded(_ position: Int) {
    let block = position >> shift
    let row = position & (1 << shift - 1)
    if blocks[block].discarded.isEmpty {
      blocks[block].discarded = [UInt64](repeating: 0, count: (1 << shift + 63) / 64)
    }
    blocks[block].discarded[row / 64] |= 1 << UInt64(row % 64)
    discarded += 1
  }

  func isDiscarded(_ position: Int) -> Bool {
    let discarded = blocks[position >> shift].discarded
    let row = position & (1 << shift - 1)
    return !discarded.isEmpty && discarded[row / 64] >> UInt64(row % 64) & 1 != 0
  }

  /// Moves up to `maxCount` rows from the front of the queue to `rows`.
  func dequeue(
    _ maxCount: Int, into rows: StateVectorList, from scratch: SpilledBlockStore
  ) throws(SpillError) {
    let end = rows.count + maxCount
    while rows.count < end, dequeued < added {
      let block = dequeued >> shift
      if dequeued & (1 << shift - 1) == 0 { try loadBlock(block, from: scratch) }
      let words = current
      let span = words.span
      let last = min((block + 1) << shift, added)
      while rows.count < end, dequeued < last {
        let row = dequeued & (1 << shift - 1)
        if isDiscarded(dequeued) {
          skipped += 1
        } else {
          rows.append(span.extracting(row * width..<(row + 1) * width))
        }
        dequeued += 1
      }
      if dequeued == last {
        current = []
        blocks[block].discarded = []
      }
    }
  }

  private func loadBlock(_ block: Int, from scratch: SpilledBlockStore) throws(SpillError) {
    if let written = blocks[block].written {
      current = try scratch.read(written, as: UInt32.self)
      try scratch.remove(written)
      return
    }
    current = blocks[block].words
    blocks[block].words = []
    inMemory -= 1
    unwritten = block + 1
  }

  func spillFullBlocks(to scratch: SpilledBlockStore) throws(SpillError) {
    while unwritten < added >> shift {
      blocks[unwritten].written = try scratch.write(blocks[unwritten].words)
      blocks[unwritten].words = []
      inMemory -= 1
      unwritten += 1
    }
  }
}
