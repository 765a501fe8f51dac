/// Counts of the cryptographic operations in a run.
@frozen
public struct CryptoCounters: Hashable, Sendable {
  /// The number of signatures computed, excluding cache hits.
  public var signs: UInt64 = 0
  /// The number of verifications, excluding the repeats that a cache answers.
  public var verifies: UInt64 = 0
  /// The number of distinct (message, signature, key) triples verified; 0 in ideal mode. A triple
  /// evicted from the cache may count again.
  public var distinct: UInt64 = 0
  /// The number of signatures and verifications that were answered from a cache.
  public var hits: UInt64 = 0
  /// The number of entries evicted from the caches.
  public var evictions: UInt64 = 0

  @inlinable
  public init() {}
}
