import NocturneDeterminism

/// A bounded cache with two generations, keyed by 128-bit fingerprints.
///
/// New entries go into the young generation. At `limit` entries it replaces the old generation,
/// which is evicted. A hit in the old generation is copied into the young generation.
struct TwoGenerationCache<Value: Sendable> {
  private typealias Generation = LookupTable<Fingerprint128, Value>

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

  /// The cached value. Reading it does not keep it for longer.
  subscript(key: (high: UInt64, low: UInt64)) -> Value? {
    let fingerprint = Fingerprint128(high: key.high, low: key.low)
    return young[fingerprint] ?? old[fingerprint]
  }

  /// Returns the cached value, and promotes it to the young generation.
  mutating func lookUpAndPromote(_ key: (high: UInt64, low: UInt64)) -> Value? {
    let fingerprint = Fingerprint128(high: key.high, low: key.low)
    if let value = young[fingerprint] { return value }
    guard let value = old[fingerprint] else { return nil }
    insert(key, value)
    return value
  }

  mutating func insert(_ key: (high: UInt64, low: UInt64), _ value: Value) {
    if young.count >= limit {
      evictions += UInt64(old.count)
      swap(&young, &old)
      young = Generation()
    }
    young.insert(Fingerprint128(high: key.high, low: key.low), value)
  }
}
