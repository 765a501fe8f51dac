import NocturneDeterminism

/// A detached 64-byte signature: Ed25519's R and S, or a padded fingerprint in ideal mode.
@Canonical
@frozen
public struct Signature: Hashable, Canonical, CustomStringConvertible {
  /// The first 32 bytes: the point R.
  public let head: Bytes32
  /// The last 32 bytes: the scalar S.
  public let tail: Bytes32

  /// The all-zero placeholder for a missing signature.
  @inlinable
  public static var zero: Signature {
    Signature(head: Bytes32(0, 0, 0, 0), tail: Bytes32(0, 0, 0, 0))
  }

  @inlinable
  public init(head: Bytes32, tail: Bytes32) {
    self.head = head
    self.tail = tail
  }

  /// - Precondition: `bytes.count == 64`.
  public init(bytes: [UInt8]) {
    precondition(bytes.count == 64, "\(bytes.count) bytes where 64 are needed")
    head = Bytes32(bytes: Array(bytes[..<32]))
    tail = Bytes32(bytes: Array(bytes[32...]))
  }

  public var bytes: [UInt8] { head.bytes + tail.bytes }
  /// The bytes as 128 lower-case hexadecimal digits.
  public var description: String { head.hex + tail.hex }
}
