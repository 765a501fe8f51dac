/// Consecutive seeds, both ends included.
public struct SeedRange: Hashable, Sendable, CustomStringConvertible {
  /// Seeds stay below this, so that every JSON reader keeps them exact.
  public static let limit: UInt64 = Seed.maximum.value + 1

  /// The first seed.
  public let first: UInt64
  /// The last seed, at least ``first``.
  public let last: UInt64

  /// The seeds from `first` to `last`.
  public init(_ first: UInt64, _ last: UInt64) {
    precondition(first <= last && last < Self.limit, "seeds \(first)..\(last)")
    self.first = first
    self.last = last
  }

  /// How many there are.
  public var count: Int { Int(last - first) + 1 }

  /// `1..200`, or one number.
  public var description: String { first == last ? "\(first)" : "\(first)..\(last)" }
}
