import NocturneCryptography
import NocturneMachine

/// A sorted map with a Merkle tree over its entries. It hashes only the nodes above a change.
struct StateMap<Key: Canonical & Comparable, Value: Canonical> {
  private(set) var keys: [Key] = []
  private(set) var values: [Value] = []
  /// The tree at the last call of `root`, leaves first. The leaf of a changed entry is zero.
  private var levels: [[Digest]] = [[]]
  /// The positions of the changed entries. Those from `firstMoved` on may be out of date.
  private var changed: [Int] = []
  /// The first position that an insertion or a removal has affected.
  private var firstMoved = Int.max

  private func find(_ key: Key) -> (position: Int, isPresent: Bool) {
    let position = keys.prefixCount { $0 < key }
    return (position, position < keys.count && keys[position] == key)
  }

  /// The value of a key. Assigning nil removes the key.
  subscript(key: Key) -> Value? {
    get {
      let (position, isPresent) = find(key)
      return isPresent ? values[position] : nil
    }
    set {
      let (position, isPresent) = find(key)
      switch (newValue, isPresent) {
      case (let value?, true): return update(at: position) { $0 = value }
      case (nil, false): return
      case (let value?, false):
        keys.insert(key, at: position)
        values.insert(value, at: position)
        levels[0].insert(.zero, at: position)
      case (nil, true):
        keys.remove(at: position)
        values.remove(at: position)
        levels[0].remove(at: position)
      }
      firstMoved = min(firstMoved, position)
    }
  }

  mutating func update(at position: Int, _ change: (inout Value) -> Void) {
    change(&values[position])
    if levels[0][position] != .zero { changed.append(position) }
    levels[0][position] = .zero
  }

  mutating func root(_ hasher: ChainHasher) -> Digest {
    if keys.isEmpty { return hasher.merkleRoot(of: []) }
    // After the removal of the last entry, the nodes above the new last entry change.
    let tail = firstMoved == .max ? keys.count : min(firstMoved, keys.count - 1)
    var positions = changed.filter { $0 < tail }.sorted() + (tail..<keys.count)
    changed = []
    firstMoved = .max
    for position in positions where levels[0][position] == .zero {
      let entry = hasher.hash(Tag("entry")) {
        $0.encode(keys[position])
        $0.encode(values[position])
      }
      levels[0][position] = hasher.hash(prefix: 0, entry)
    }
    var height = 0
    while levels[height].count > 1 {
      height += 1
      if height == levels.count { levels.append([]) }
      let excess = levels[height].count - (levels[height - 1].count + 1) / 2
      levels[height].removeLast(max(0, excess))
      levels[height] += repeatElement(.zero, count: max(0, -excess))
      var parents: [Int] = []
      for position in positions where parents.last != position / 2 { parents.append(position / 2) }
      for parent in parents {
        levels[height][parent] = hasher.parent(parent, of: levels[height - 1])
      }
      positions = parents
    }
    return levels[height][0]
  }
}
