import NocturneKit

/// A sorted map with an incrementally updated Merkle root.
///
/// The leaves are `H("entry", key ‖ value)` in key order. Changing a value invalidates only its
/// ancestors. Inserting or removing a key invalidates the inner hashes to its right.
struct MerkleMap<Key: Canonical & Comparable, Value: Canonical>: Canonical {
  /// The keys, strictly ascending.
  private(set) var keys: [Key] = []
  /// The values, in the order of the keys.
  private(set) var values: [Value] = []
  /// The cached hashes by level, leaves first. Zero marks an invalid hash.
  private var levels: [[Digest]] = [[]]

  init() {}

  var count: Int { keys.count }

  static func == (left: Self, right: Self) -> Bool {
    left.keys == right.keys && left.values == right.values
  }

  /// The index of a key, or the index at which it would be inserted.
  func findPosition(_ key: Key) -> (position: Int, found: Bool) {
    let position = keys.prefixCount { $0 < key }
    return (position, position < keys.count && keys[position] == key)
  }

  /// The value of a key; setting nil removes it.
  subscript(key: Key) -> Value? {
    get {
      let (position, found) = findPosition(key)
      return found ? values[position] : nil
    }
    set {
      let (position, found) = findPosition(key)
      if let newValue, found {
        values[position] = newValue
        invalidateAncestors(position)
      } else if let newValue {
        keys.insert(key, at: position)
        values.insert(newValue, at: position)
        levels[0].insert(.zero, at: position)
        invalidateHashesFrom(position)
      } else if found {
        keys.remove(at: position)
        values.remove(at: position)
        levels[0].remove(at: position)
        invalidateHashesFrom(position)
      }
    }
  }

  /// Changes the value at a position in place.
  mutating func update(at position: Int, _ change: (inout Value) -> Void) {
    change(&values[position])
    invalidateAncestors(position)
  }

  /// Invalidates the hashes that depend on one entry.
  private mutating func invalidateAncestors(_ position: Int) {
    for level in levels.indices where position >> level < levels[level].count {
      levels[level][position >> level] = .zero
    }
  }

  /// Drops the inner hashes that depend on entries from a position on.
  private mutating func invalidateHashesFrom(_ position: Int) {
    for level in levels.indices.dropFirst() {
      levels[level].removeSubrange(min(position >> level, levels[level].count)...)
    }
  }

  /// The root that `computeRootHash` last returned; nil if there are no entries.
  var cachedRootHash: Digest? { levels.last?.first }

  /// The Merkle root over the entries; `empty` if there are none.
  ///
  /// - Parameter hashed: Returns what stands for a value in its leaf.
  mutating func computeRootHash(
    _ crypto: inout some CryptoVerifier & ~Copyable, empty: Digest,
    hashed: (Value) -> Value = { $0 }
  ) -> Digest {
    var scratch = CanonicalWriter()
    let cache = crypto.hashCache
    for position in keys.indices where levels[0][position] == .zero {
      let entry = MapEntry(key: keys[position], value: hashed(values[position]))
      levels[0][position] = MerkleTree.leafHash(crypto.hash(entry, .entry), &scratch, cache)
    }
    var level = 0
    while levels[level].count > 1 {
      if level + 1 == levels.count { levels.append([]) }
      let width = (levels[level].count + 1) / 2
      if levels[level + 1].count < width {
        levels[level + 1] += Array(repeating: .zero, count: width - levels[level + 1].count)
      }
      for position in 0..<width where levels[level + 1][position] == .zero {
        let left = 2 * position
        let right = 2 * position + 1
        levels[level + 1][position] =
          right < levels[level].count
          ? MerkleTree.innerNodeHash(levels[level][left], levels[level][right], &scratch, cache)
          : levels[level][left]
      }
      level += 1
    }
    levels.removeSubrange((level + 1)...)
    return levels[level].first ?? empty
  }

  /// The path from an entry to the root. Call `computeRootHash` first.
  func inclusionProof(at position: Int) -> MerklePath {
    let siblings = levels.indices.compactMap { levels[$0].element(at: (position >> $0) ^ 1) }
    return MerklePath(index: UInt32(position), count: UInt32(count), siblings: siblings)
  }

  static var untrustedType: Any.Type? { nil }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(keys.count))
    for position in keys.indices {
      writer.encode(keys[position])
      writer.encode(values[position])
    }
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    for _ in 0..<(try reader.readElementCount()) {
      let start = reader.offset
      let key: Key = try reader.decode()
      if let last = keys.last, last >= key {
        throw .notCanonical("keys out of order", at: start)
      }
      keys.append(key)
      values.append(try reader.decode())
      levels[0].append(.zero)
    }
  }
}

/// A key and its value, as hashed.
@Canonical
struct MapEntry<Key: Canonical, Value: Canonical>: Canonical {
  let key: Key
  let value: Value
}
