import NocturneDeterminism

/// A 32-byte Ed25519 public key.
@Canonical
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
}
