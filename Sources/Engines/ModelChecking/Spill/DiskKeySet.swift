/// A sorted set of keys on disk.
///
/// The first key of each block stays in memory, so a lookup reads only the blocks it needs.
struct DiskKeySet<Key: BitwiseCopyable & Comparable & Sendable> {
  private struct IndexEntry {
    let first: Key
    let block: SpilledBlockStore.Block
  }

  private var entries: [IndexEntry] = []

  /// The size of the in-memory index.
  var bytes: Int { entries.capacity * MemoryLayout<IndexEntry>.stride }

  /// Calls `onMatch` with the index of each given key that is on disk. `keys` must be sorted.
  func forEachKeyFoundOnDisk(
    _ keys: [Key], in scratch: SpilledBlockStore, _ onMatch: (_ position: Int) -> Void
  ) throws(SpillError) {
    var position = 0
    var number = 0
    while position < keys.count, number < entries.count {
      let next = number + 1 < entries.count ? entries[number + 1].first : nil
      if let next, next <= keys[position] {
        number += 1
        continue
      }
      let known = try scratch.read(entries[number].block, as: Key.self)
      var index = 0
      while position < keys.count, next.map({ keys[position] < $0 }) ?? true {
        while index < known.count, known[index] < keys[position] { index += 1 }
        if index < known.count, known[index] == keys[position] { onMatch(position) }
        position += 1
      }
      number += 1
    }
  }

  /// Merges sorted, distinct keys into the set, and rewrites all its blocks.
  ///
  /// - Parameter blockKeys: The number of keys in a full block.
  mutating func merge(
    _ keys: [Key], blockKeys: Int, in scratch: SpilledBlockStore
  ) throws(SpillError) {
    var merged = Self()
    var waiting: [Key] = []
    waiting.reserveCapacity(blockKeys)
    func appendMergedKey(_ key: Key) throws(SpillError) {
      waiting.append(key)
      if waiting.count == blockKeys { try merged.flushBlock(&waiting, to: scratch) }
    }
    var position = 0
    for part in entries {
      let known = try scratch.read(part.block, as: Key.self)
      try scratch.remove(part.block)
      for key in known {
        while position < keys.count, keys[position] < key {
          try appendMergedKey(keys[position])
          position += 1
        }
        if position < keys.count, keys[position] == key { position += 1 }
        try appendMergedKey(key)
      }
    }
    for key in keys[position...] { try appendMergedKey(key) }
    try merged.flushBlock(&waiting, to: scratch)
    self = merged
  }

  private mutating func flushBlock(
    _ keys: inout [Key], to scratch: SpilledBlockStore
  ) throws(SpillError) {
    guard let first = keys.first else { return }
    entries.append(IndexEntry(first: first, block: try scratch.write(keys)))
    keys.removeAll(keepingCapacity: true)
  }
}
