/// A nonempty, inclusive range of seeds.
@Canonical
package struct SeedRange: Hashable, Canonical, CustomStringConvertible {
  /// Seeds stay below this, so that every JSON reader keeps them exact.
  package static let limit: UInt64 = Seed.maximum.value + 1

  package let first: UInt64
  package let last: UInt64

  /// - Precondition: `first <= last`, and `last` is below ``limit``.
  package init(_ first: UInt64, _ last: UInt64) {
    precondition(first <= last && last < Self.limit, "seeds \(first)..\(last)")
    self.first = first
    self.last = last
  }

  package var count: Int { Int(last - first) + 1 }

  /// A range such as `1..200`, or a single seed.
  package var description: String { first == last ? "\(first)" : "\(first)..\(last)" }

  func validate() throws(InvalidValue) {
    guard first <= last, last < Self.limit else { throw InvalidValue("invalid seed range") }
  }
}

extension SeedRange {
  /// Splits the range into nearly equal parts, and returns part `index`; nil if that part is empty.
  package func shard(_ index: Int, of parts: Int) -> SeedRange? {
    func firstSeedOfPart(_ index: Int) -> UInt64 {
      first + UInt64(UInt128(count) * UInt128(index) / UInt128(parts))
    }
    return firstSeedOfPart(index) < firstSeedOfPart(index + 1)
      ? SeedRange(firstSeedOfPart(index), firstSeedOfPart(index + 1) - 1) : nil
  }
}
