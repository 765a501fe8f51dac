/// A bounded cache with two generations, keyed by 128-bit fingerprints.
///
/// New entries go into the young generation. At `limit` entries it replaces the old generation,
/// which is evicted. A hit in the old generation is copied into the young generation.
struct TwoGenerationCache<Value> {
  private struct Entry {
    var high: UInt64
    var low: UInt64
    var value: Value
  }

  /// An insert-only hash table with linear probing, at most half full.
  private struct Generation {
    var buckets: [Entry?] = Array(repeating: nil, count: 64)
    var count = 0

    func findBucket(_ high: UInt64, _ low: UInt64) -> Int {
      let mask = buckets.count - 1
      var position = Int(truncatingIfNeeded: low) & mask
      while let entry = buckets[position], entry.high != high || entry.low != low {
        position = (position + 1) & mask
      }
      return position
    }

    mutating func insert(_ entry: Entry) {
      if 2 * (count + 1) > buckets.count { grow() }
      let position = findBucket(entry.high, entry.low)
      if buckets[position] == nil { count += 1 }
      buckets[position] = entry
    }

    private mutating func grow() {
      let entries = buckets
      buckets = Array(repeating: nil, count: 2 * entries.count)
      for case .some(let entry) in entries {
        buckets[findBucket(entry.high, entry.low)] = entry
      }
    }
  }

  private var young = Generation()
  private var old = Generation()
  private let limit: Int
  /// The number of entries evicted so far.
  private(set) var evictions: UInt64 = 0

  /// - Parameter limit: The capacity of one generation, at least 1.
  init(limit: Int) {
    precondition(limit > 0, "a cache of \(limit) entries")
    self.limit = limit
  }

  /// The number of entries. An entry in both generations counts twice.
  var count: Int { young.count + old.count }

  /// Returns the cached value, and promotes it to the young generation.
  mutating func lookUpAndPromote(_ key: (high: UInt64, low: UInt64)) -> Value? {
    if let entry = young.buckets[young.findBucket(key.high, key.low)] { return entry.value }
    guard let entry = old.buckets[old.findBucket(key.high, key.low)] else { return nil }
    insert(key, entry.value)
    return entry.value
  }

  mutating func insert(_ key: (high: UInt64, low: UInt64), _ value: Value) {
    if young.count >= limit {
      evictions += UInt64(old.count)
      swap(&young, &old)
      young = Generation()
    }
    young.insert(Entry(high: key.high, low: key.low, value: value))
  }
}
