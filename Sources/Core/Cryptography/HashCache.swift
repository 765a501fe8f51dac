import NocturneDeterminism

/// A SHA-256 cache shared by the nodes of one run, which often hash the same bytes.
///
/// The cache is direct-mapped, and keyed by a 128-bit keyed fingerprint. It affects only speed.
public final class HashCache {
  private struct CacheEntry {
    var high: UInt64
    var low: UInt64
    var digest: Digest
  }

  private let base: KeyedFingerprint
  private var entries: ContiguousArray<CacheEntry> = []

  /// The number of entries, which take about 0.8 MB.
  private static let size = 1 << 14

  init(base: KeyedFingerprint) { self.base = base }

  public func sha256(_ writer: borrowing CanonicalWriter) -> Digest {
    if entries.isEmpty {
      entries = ContiguousArray(
        repeating: CacheEntry(high: 0, low: 0, digest: .zero), count: Self.size)
    }
    var fingerprint = base
    // Safe: the pointer does not outlive the call.
    unsafe writer.withUnsafeBytes { unsafe fingerprint.absorb($0) }
    let (high, low) = fingerprint.words
    let index = Int(truncatingIfNeeded: low) & (Self.size - 1)
    // An all-zero fingerprint marks an empty entry.
    if entries[index].high == high, entries[index].low == low, high | low != 0 {
      return entries[index].digest
    }
    let digest = Hashing.sha256(writer)
    entries[index] = CacheEntry(high: high, low: low, digest: digest)
    return digest
  }
}

@available(*, unavailable)
extension HashCache: Sendable {}
