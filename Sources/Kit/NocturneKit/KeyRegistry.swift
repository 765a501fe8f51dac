import NocturneCryptography
import NocturneDeterminism

/// The public keys of a cluster of any size, by node. Copies share their memory.
///
/// The simulator encodes every node's state for its digest and its memory count. With a plain array
/// in each node that takes O(n²) time. So a large registry encodes only a fingerprint of its keys.
@frozen
public struct KeyRegistry: Canonical {
  /// The largest registry that is encoded in full. A model check decodes only smaller clusters.
  private static var decodableCount: Int { 64 }

  @usableFromInline let keys: [PublicKey]
  private let fingerprint: UInt64

  /// Creates a registry from the key of each node, in the order of node IDs.
  public init(_ keys: [PublicKey]) {
    self.keys = keys
    fingerprint = Fingerprint.hash64(keys.canonicalBytes)
  }

  /// The number of nodes.
  @inlinable
  public var count: Int { keys.count }

  /// The key of a node; nil if there is no such node. A forged message may name any node.
  @inlinable
  public subscript(node: NodeID) -> PublicKey? {
    Int(node.index) < keys.count ? keys[Int(node.index)] : nil
  }

  public static var untrustedType: Any.Type? { nil }

  public func encode(into writer: inout CanonicalWriter) {
    writer.put(fingerprint)
    writer.encode(count <= Self.decodableCount ? keys : [])
  }

  /// Throws for a registry that was too large to be encoded in full.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    let expected = try reader.take(UInt64.self)
    self.init(try reader.decode([PublicKey].self))
    guard fingerprint == expected, count <= Self.decodableCount else {
      throw .notCanonical("a registry without its keys", at: start)
    }
  }
}
