/// A key of a ``LookupTable``, with a hash that is the same in every process.
public protocol LookupKey: Equatable, Sendable {
  /// The sentinel that marks an empty slot. It is still a valid key, and is stored separately.
  static var emptySentinel: Self { get }
  /// A deterministic, well-mixed hash of the key.
  var stableHash: UInt64 { get }
}

extension UInt64: LookupKey {
  @inlinable
  public static var emptySentinel: UInt64 { 0 }

  @inlinable
  @inline(__always)
  public var stableHash: UInt64 { Fingerprint.multiplyAndXorHalves(self, 0x9E37_79B9_7F4A_7C15) }
}

extension Fingerprint128: LookupKey {
  @inlinable
  public static var emptySentinel: Fingerprint128 { Fingerprint128(high: 0, low: 0) }

  /// A fingerprint is already well mixed, so its low half serves as the hash.
  @inlinable
  @inline(__always)
  public var stableHash: UInt64 { low }
}
