/// A sorted set of keys on disk.
///
/// The first key of each block stays in memory, so a lookup reads only the blocks it needs.
struct SortedRun<Key: BitwiseCopyable & Comparable & Sendable> {
  private struct Part {
    let first: Key
    let block: ScratchBlocks.Block
  }

  private var parts: [Part] = []
  private(set) var count = 0

  /// The size of the in-memory index.
  var bytes: Int { parts.capacity * MemoryLayout<Part>.stride }

  /// Calls `onMatch` with the index of each given key that is on disk. `keys` must be sorted.
  func lookUp(
    _ keys: [Key], in scratch: ScratchBlocks, _ tell: (_ place: Int) -> Void
  ) throws(SpillError) {
    var place = 0
    var number = 0
    while place < keys.count, number < parts.count {
      let next = number + 1 < parts.count ? parts[number + 1].first : nil
      if let next, next <= keys[place] {
        number += 1
        continue
      }
      let known = try scratch.read(parts[number].block, as: Key.self)
      var index = 0
      while place < keys.count, next.map({ keys[place] < $0 }) ?? true {
        while index < known.count, known[index] < keys[place] { index += 1 }
        if index < known.count, known[index] == keys[place] { tell(place) }
        place += 1
      }
      number += 1
    }
  }

  /// Merges sorted, distinct keys into the set, and rewrites all its blocks.
  ///
  /// - Parameter blockKeys: The number of keys in a full block.
  mutating func merge(
    _ keys: [Key], blockKeys: Int, in scratch: ScratchBlocks
  ) throws(SpillError) {
    var merged = Self()
    var waiting: [Key] = []
    waiting.reserveCapacity(blockKeys)
    func append(_ key: Key) throws(SpillError) {
      waiting.append(key)
      if waiting.count == blockKeys { try merged.writeOut(&waiting, to: scratch) }
    }
    var place = 0
    for part in parts {
      let known = try scratch.read(part.block, as: Key.self)
      try scratch.remove(part.block)
      for key in known {
        while place < keys.count, keys[place] < key {
          try append(keys[place])
          place += 1
        }
        if place < keys.count, keys[place] == key { place += 1 }
        try append(key)
      }
    }
    for key in keys[place...] { try append(key) }
    try merged.writeOut(&waiting, to: scratch)
    self = merged
  }

  private mutating func writeOut(
    _ keys: inout [Key], to scratch: ScratchBlocks
  ) throws(SpillError) {
    guard let first = keys.first else { return }
    parts.append(Part(first: first, block: try scratch.write(keys)))
    count += keys.count
    keys.removeAll(keepingCapacity: true)
  }
}
