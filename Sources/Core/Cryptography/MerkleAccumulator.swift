import NocturneDeterminism

/// Computes the ``MerkleTree`` root of an append-only list in O(log n) memory.
///
/// It stores only the roots of the maximal perfect subtrees, like a Merkle mountain range.
@Canonical
package struct MerkleAccumulator: Hashable, Canonical {
  /// The number of leaves.
  package private(set) var count: UInt64 = 0
  /// The roots of the perfect subtrees, largest first. Each set bit of ``count`` has one subtree.
  private var peaks: [Digest] = []

  package init() {}

  package mutating func append(_ digest: Digest) {
    var scratch = CanonicalWriter()
    var node = MerkleTree.leafHash(digest, &scratch)
    for _ in 0..<(~count).trailingZeroBitCount {
      node = MerkleTree.innerNodeHash(peaks.removeLast(), node, &scratch)
    }
    peaks.append(node)
    count += 1
  }

  /// The Merkle root. `domain` is used only for the root of an empty list.
  package func root(in domain: DomainSeparator) -> Digest {
    guard let last = peaks.last else { return domain.hash(encoded: [], Tag("empty")) }
    var scratch = CanonicalWriter()
    return peaks.dropLast().reversed().reduce(last) { MerkleTree.innerNodeHash($1, $0, &scratch) }
  }

  func validate() throws(InvalidValue) {
    guard peaks.count == count.nonzeroBitCount else {
      throw InvalidValue("\(peaks.count) peaks of \(count) leaves")
    }
  }
}
