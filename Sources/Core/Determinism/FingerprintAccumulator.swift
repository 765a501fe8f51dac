/// An incremental 128-bit hash of a sequence of 64-bit integers.
///
/// - Source: The fallback algorithm of Tom Kaitchuck's aHash.
@frozen
public struct FingerprintAccumulator: Hashable, Sendable {
  @usableFromInline var lane0: UInt64 = 0x243F_6A88_85A3_08D3
  @usableFromInline var lane1: UInt64 = 0x1319_8A2E_0370_7344
  @usableFromInline var count: UInt64 = 0

  @inlinable
  public init() {}

  @inlinable
  @inline(__always)
  public mutating func combine(_ word: UInt64) {
    lane0 = Fingerprint.multiplyAndXorHalves(lane0 ^ word, 0x9E37_79B9_7F4A_7C15)
    lane1 = Fingerprint.multiplyAndXorHalves(
      lane1 ^ (word << 32 | word >> 32), 0xD134_2543_DE82_EF95)
    count &+= 1
  }

  /// The hash of the input so far. More input may follow.
  @inlinable
  public var value: Fingerprint128 {
    // For a fixed `count`, this final mixing is a bijection, so it adds no collisions.
    let high = mix64(lane0 &+ count &* 0x9E37_79B9_7F4A_7C15)
    let low = mix64(lane1 ^ high)
    return Fingerprint128(high: high &+ mix64(low), low: low)
  }
}
