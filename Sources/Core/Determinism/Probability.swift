/// A probability in parts per billion, kept as an integer threshold so that every machine agrees.
@frozen
public struct Probability: Hashable, Sendable, Comparable, CustomStringConvertible {
  /// The probability in parts per billion, 0 … 1,000,000,000.
  public let partsPerBillion: UInt32
  /// The probability times 2^64. An event occurs if a random `UInt64` is below this value.
  @usableFromInline let threshold: UInt64

  /// Probability 1, in parts per billion.
  public static let certainty: UInt32 = 1_000_000_000

  public static let never = Probability(clamping: 0)
  public static let always = Probability(clamping: certainty)

  /// Returns nil above 1,000,000,000 parts per billion.
  public init?(partsPerBillion: UInt64) {
    guard partsPerBillion <= UInt64(Self.certainty) else { return nil }
    self.init(clamping: UInt32(partsPerBillion))
  }

  private init(clamping parts: UInt32) {
    partsPerBillion = min(parts, Self.certainty)
    let divisor = UInt64(Self.certainty)
    threshold =
      parts < Self.certainty
      ? divisor.dividingFullWidth((high: UInt64(parts), low: 0)).quotient : UInt64.max
  }

  /// Returns whether an event with this probability occurs, given 64 random bits.
  @inlinable
  func occursGivenRandomBits(_ word: UInt64) -> Bool {
    word < threshold || partsPerBillion == 1_000_000_000
  }

  public static func < (left: Probability, right: Probability) -> Bool {
    left.partsPerBillion < right.partsPerBillion
  }

  /// The probability in parts per billion, as in `5000000 ppb`.
  public var description: String { "\(partsPerBillion) ppb" }
}
