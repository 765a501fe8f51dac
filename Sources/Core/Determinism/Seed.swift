/// The random seed of a run. It is below 2^53, so that every JSON reader represents it exactly.
package struct Seed: Hashable, Comparable, Sendable, CustomStringConvertible {
  package let value: UInt64

  /// The greatest seed, 2^53 − 1.
  package static let maximum = Seed(unchecked: 1 << 53 - 1)
  package static let standard = Seed(unchecked: 1)

  /// - Throws: ``SeedError/tooLarge(_:)`` if `value` is 2^53 or more.
  package init(_ value: UInt64) throws(SeedError) {
    guard value <= Self.maximum.value else { throw .tooLarge(value) }
    self.value = value
  }

  private init(unchecked value: UInt64) {
    self.value = value
  }

  package static func < (left: Seed, right: Seed) -> Bool { left.value < right.value }

  package var description: String { String(value) }
}

/// An invalid seed.
package enum SeedError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The number is 2^53 or more.
  case tooLarge(UInt64)

  package var description: String {
    switch self {
    case .tooLarge(let value): "seed \(value) is not below 2^53 (\(Seed.maximum) is the greatest)"
    }
  }
}
