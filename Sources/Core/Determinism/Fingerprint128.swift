/// A 128-bit fingerprint. Two different values collide with a probability of about 2^-128.
@frozen
public struct Fingerprint128: Hashable, Sendable, Comparable, CustomStringConvertible {
  public let high: UInt64
  public let low: UInt64

  @inlinable
  public init(high: UInt64, low: UInt64) {
    self.high = high
    self.low = low
  }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool {
    (left.high, left.low) < (right.high, right.low)
  }

  /// The fingerprint in 32 lower-case hexadecimal digits.
  public var description: String { (high.canonicalBytes + low.canonicalBytes).hex }
}
