public import Determinism

/// A 32-byte Ed25519 public key.
@frozen
public struct PublicKey: Hashable, Comparable, Canonical, CustomStringConvertible {
  public let raw: Bytes32

  /// Does not check that the bytes are a valid curve point; signature verification does.
  @inlinable
  public init(_ raw: Bytes32) { self.raw = raw }

  /// - Precondition: `bytes.count == 32`.
  public init(bytes: [UInt8]) { raw = Bytes32(bytes: bytes) }

  public var bytes: [UInt8] { raw.bytes }
  /// The bytes as 64 lower-case hexadecimal digits.
  public var description: String { raw.hex }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.raw < right.raw }

  @inlinable
  public func encode(into writer: inout CanonicalWriter) { raw.encode(into: &writer) }

  @inlinable
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    raw = try Bytes32(decoding: &reader)
  }
}
