import NocturneDeterminism

/// Domain separation: binds each hash and signature to a message type and a chain.
///
/// `tagged(T, body) = "NCT1" ‖ u8 len(T) ‖ T ‖ chainId ‖ body`, and `H(T, body)` is its SHA-256.
/// The length prefix makes the encoding injective.
///
/// - Source: Nocturne repaired protocol, canonical encoding and cryptography.
@frozen
public struct DomainSeparator: Hashable, Sendable {
  /// The chain identifier: the digest of the genesis, or zero before there is one.
  public let chain: Digest

  @inlinable
  public init(chain: Digest = .zero) { self.chain = chain }

  /// "NCT1", read big-endian.
  @usableFromInline
  static var magic: UInt32 { 0x4E43_5431 }

  /// Writes the prefix that precedes a body: the magic number, the tag and the chain ID.
  @inlinable
  public func writePrefix(_ tag: Tag, into writer: inout CanonicalWriter) {
    writer.put(Self.magic)
    tag.writeLengthPrefixed(into: &writer)
    chain.encode(into: &writer)
  }

  /// The bytes that are hashed or signed: the domain prefix, then the encoded body.
  public func taggedBytes(_ body: some Canonical, _ tag: Tag) -> [UInt8] {
    var writer = CanonicalWriter()
    writePrefix(tag, into: &writer)
    body.encode(into: &writer)
    return writer.bytes
  }

  /// The domain-separated SHA-256 of `body`. Overwrites `writer` to avoid an allocation.
  @inlinable
  public func hash(
    _ body: some Canonical, _ tag: Tag, scratch writer: inout CanonicalWriter,
    _ cache: HashCache? = nil
  ) -> Digest {
    writer.reset()
    writePrefix(tag, into: &writer)
    body.encode(into: &writer)
    return Hashing.sha256(writer, cache)
  }

  /// The domain-separated SHA-256 of `body`.
  public func hash(_ body: some Canonical, _ tag: Tag) -> Digest {
    var writer = CanonicalWriter()
    return hash(body, tag, scratch: &writer)
  }

  /// The domain-separated SHA-256 of a body that is already encoded.
  public func hash(encoded body: [UInt8], _ tag: Tag) -> Digest {
    var writer = CanonicalWriter()
    writePrefix(tag, into: &writer)
    writer.put(raw: body)
    return Hashing.sha256(writer)
  }
}
