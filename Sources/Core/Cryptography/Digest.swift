import NocturneDeterminism

/// A 32-byte digest: SHA-256 of a protocol value, or BLAKE2b-256 of a trace.
@Canonical
@frozen
public struct Digest: Hashable, Comparable, Canonical, CustomStringConvertible {
  public let raw: Bytes32

  /// The all-zero digest, used as a placeholder.
  public static var zero: Digest { Digest(Bytes32(0, 0, 0, 0)) }

  @inlinable
  public init(_ raw: Bytes32) { self.raw = raw }

  /// - Precondition: `bytes.count == 32`.
  public init(bytes: [UInt8]) { raw = Bytes32(bytes: bytes) }

  public var bytes: [UInt8] { raw.bytes }
  /// The bytes as 64 lower-case hexadecimal digits.
  public var hex: String { raw.hex }
  public var description: String { raw.hex }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.raw < right.raw }
}
