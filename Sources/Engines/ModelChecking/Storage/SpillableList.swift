/// An append-only list, stored in blocks so that growth copies nothing. Full blocks can be moved to
/// disk.
struct SpillableList<Word: BitwiseCopyable & Sendable>: Sendable {
  private let shift: Int
  /// The blocks. A block is empty here once it is on disk.
  private var blocks: [[Word]] = []
  /// The handles of the leading blocks, which are on disk.
  private var written: [SpilledBlockStore.Block] = []
  private(set) var count = 0

  /// - Parameter blockBytes: The maximum block size. A block always holds at least 8 words.
  init(blockBytes: Int = 1 << 17) {
    var shift = 3
    while MemoryLayout<Word>.stride << (shift + 1) <= blockBytes { shift += 1 }
    self.shift = shift
  }

  var blockWords: Int { 1 << shift }

  /// The size of the blocks in memory.
  var bytes: Int { (blocks.count - written.count) << shift * MemoryLayout<Word>.stride }

  mutating func append(_ word: Word) {
    if count & (1 << shift - 1) == 0 {
      blocks.append([])
      blocks[blocks.count - 1].reserveCapacity(1 << shift)
    }
    blocks[blocks.count - 1].append(word)
    count += 1
  }

  mutating func append(_ words: Span<Word>) {
    var taken = 0
    while taken < words.count {
      append(words[taken])
      let rest = words.extracting(taken + 1..<min(words.count, taken + 1 + freeCount))
      // Safe: the pointer does not escape the closure.
      unsafe rest.withUnsafeBufferPointer { unsafe blocks[blocks.count - 1].append(contentsOf: $0) }
      count += rest.count
      taken += 1 + rest.count
    }
  }

  private var freeCount: Int { -count & (1 << shift - 1) }

  /// The number of blocks. Only the last can be partly filled.
  var blockCount: Int { blocks.count }

  /// - Precondition: The block is in memory.
  func words(of block: Int) -> [Word] { blocks[block] }

  /// - Precondition: The word's block is in memory.
  subscript(index: Int) -> Word { blocks[index >> shift][index & (1 << shift - 1)] }

  /// Returns a word, reading its block from disk if necessary.
  func readWord(_ index: Int, from scratch: SpilledBlockStore) throws(SpillError) -> Word {
    let block = index >> shift
    if block >= written.count { return self[index] }
    return try scratch.read(written[block], as: Word.self)[index & (1 << shift - 1)]
  }

  mutating func spillFullBlocks(to scratch: SpilledBlockStore) throws(SpillError) {
    while written.count < count >> shift {
      let block = written.count
      written.append(try scratch.write(blocks[block]))
      blocks[block] = []
    }
  }
}
