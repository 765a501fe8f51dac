import NocturneDeterminism

/// A binary Merkle tree over a list of digests.
///
/// A leaf is SHA-256(0x00 ‖ h), and an inner node is SHA-256(0x01 ‖ left ‖ right). A node without a
/// sibling moves up unchanged. The root of the empty tree is H("empty", "").
///
/// - Source: Nocturne repaired protocol, canonical encoding and cryptography; leaf and node
///   prefixes as in Laurie, Langley and Kasper, *Certificate Transparency* (RFC 6962), §2.1.
package struct MerkleTree: Hashable, Sendable {
  package let root: Digest

  /// The hashes of each level, from the leaves to the root; empty for an empty tree.
  private let levels: [[Digest]]

  /// Builds the tree. `domain` is used only for the root of an empty list.
  package init(of digests: [Digest], in domain: DomainSeparator, _ cache: HashCache? = nil) {
    var scratch = CanonicalWriter()
    var levels: [[Digest]] = []
    var level = digests.map { Self.leafHash($0, &scratch, cache) }
    while !level.isEmpty {
      levels.append(level)
      if level.count == 1 { break }
      let lower = level
      level = stride(from: 0, to: lower.count, by: 2).map {
        $0 + 1 < lower.count
          ? Self.innerNodeHash(lower[$0], lower[$0 + 1], &scratch, cache) : lower[$0]
      }
    }
    self.levels = levels
    root = levels.last.map { $0[0] } ?? domain.hash(encoded: [], Tag("empty"))
  }

  /// The number of leaves.
  package var count: Int { levels.first?.count ?? 0 }

  /// The inclusion proof for a leaf.
  ///
  /// - Precondition: The index is below ``count``.
  package func inclusionProof(forLeaf index: Int) -> MerklePath {
    precondition(index >= 0 && index < count, "leaf \(index) of \(count)")
    var siblings: [Digest] = []
    var position = index
    for level in levels.dropLast() {
      if position ^ 1 < level.count { siblings.append(level[position ^ 1]) }
      position /= 2
    }
    return MerklePath(index: UInt32(index), count: UInt32(count), siblings: siblings)
  }

  /// SHA-256(0x00 ‖ digest).
  package static func leafHash(
    _ digest: Digest, _ scratch: inout CanonicalWriter, _ cache: HashCache? = nil
  ) -> Digest {
    scratch.reset()
    scratch.put(UInt8(0))
    scratch.encode(digest)
    return Hashing.sha256(scratch, cache)
  }

  /// SHA-256(0x01 ‖ left ‖ right).
  package static func innerNodeHash(
    _ left: Digest, _ right: Digest, _ scratch: inout CanonicalWriter, _ cache: HashCache? = nil
  ) -> Digest {
    scratch.reset()
    scratch.put(UInt8(1))
    scratch.encode(left)
    scratch.encode(right)
    return Hashing.sha256(scratch, cache)
  }
}
