import NocturneDeterminism

/// A Merkle inclusion proof.
@Canonical
package struct MerklePath: Hashable, Canonical {
  /// The index of the leaf.
  package let index: UInt32
  /// The number of leaves in the tree.
  package let count: UInt32
  /// The sibling hashes, from the leaf up. Levels without a sibling are skipped.
  package let siblings: [Digest]

  package init(index: UInt32, count: UInt32, siblings: [Digest]) {
    self.index = index
    self.count = count
    self.siblings = siblings
  }

  /// Whether `digest` is leaf ``index`` of the tree with this root and `count` leaves.
  ///
  /// The root does not commit to the number of leaves, so take `count` from signed data. Passing
  /// the path's own ``count`` proves membership, but not the index.
  package func verify(
    _ digest: Digest, root: Digest, count: Int, _ cache: HashCache? = nil
  ) -> Bool {
    guard Int(self.count) == count, index < self.count else { return false }
    var scratch = CanonicalWriter()
    var hash = MerkleTree.leafHash(digest, &scratch, cache)
    var rest = siblings[...]
    var position = index
    var width = self.count
    while width > 1 {
      if position ^ 1 < width {
        guard let sibling = rest.popFirst() else { return false }
        hash =
          position & 1 == 0
          ? MerkleTree.innerNodeHash(hash, sibling, &scratch, cache)
          : MerkleTree.innerNodeHash(sibling, hash, &scratch, cache)
      }
      position /= 2
      width = width / 2 + width % 2
    }
    return rest.isEmpty && hash == root
  }

  /// The number of siblings on the path from a leaf to the root.
  private static func siblingCount(index: UInt32, count: UInt32) -> Int {
    var position = index
    var width = count
    var length = 0
    while width > 1 {
      if position ^ 1 < width { length += 1 }
      position /= 2
      width = width / 2 + width % 2
    }
    return length
  }

  func validate() throws(InvalidValue) {
    guard index < count, siblings.count == Self.siblingCount(index: index, count: count) else {
      throw InvalidValue("no such path in a tree of \(count) leaves")
    }
  }
}
