/// A percentile as an exact fraction, such as 999/1000 for p99.9.
@frozen
public struct Percentile: Hashable, Sendable {
  public let numerator: UInt64
  public let denominator: UInt64

  /// Returns nil for a denominator of 0 and for fractions above 1.
  public init?(_ numerator: UInt64, of denominator: UInt64) {
    guard denominator > 0, numerator <= denominator else { return nil }
    self.init(unchecked: numerator, of: denominator)
  }

  private init(unchecked numerator: UInt64, of denominator: UInt64) {
    self.numerator = numerator
    self.denominator = denominator
  }

  public static let p0 = Percentile(unchecked: 0, of: 1)
  public static let p50 = Percentile(unchecked: 1, of: 2)
  public static let p90 = Percentile(unchecked: 9, of: 10)
  public static let p95 = Percentile(unchecked: 19, of: 20)
  public static let p99 = Percentile(unchecked: 99, of: 100)
  /// The 99.9th percentile.
  public static let p999 = Percentile(unchecked: 999, of: 1_000)
  /// The 99.99th percentile.
  public static let p9999 = Percentile(unchecked: 9_999, of: 10_000)
  public static let p100 = Percentile(unchecked: 1, of: 1)

  /// The 1-based nearest rank among `count` samples: ⌈count · fraction⌉, and at least 1.
  public func rank(among count: UInt64) -> UInt64 {
    let product = UInt128(count) * UInt128(numerator)
    let rounded = (product + UInt128(denominator - 1)) / UInt128(denominator)
    return UInt64(max(rounded, 1))
  }
}
