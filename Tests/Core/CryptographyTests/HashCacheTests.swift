import NocturneCryptography
import NocturneDeterminism
import Testing

@Suite("Hash cache")
struct HashCacheTests {
  @Test("Agrees with SHA-256 on hits, misses and evictions")
  func equal() throws {
    let cryptographer = CryptoProvider(mode: .ideal, seed: 7)
    let memo = try #require(cryptographer.hashCache)
    var stream = RandomStream(seed: 7, name: "hashes", index: 0)
    var writer = CanonicalWriter()
    for _ in 0..<60_000 {
      let number = stream.randomBelow(40_000)
      writer.reset()
      for word in 0...(number % 9) { writer.put(number &* 31 &+ word) }
      if number % 2 == 0 { writer.put(UInt8(truncatingIfNeeded: number)) }
      #expect(memo.sha256(writer) == Hashing.sha256(writer))
    }
    writer.reset()
    #expect(memo.sha256(writer) == Hashing.sha256([]))
  }

  @Test("Does not change Merkle trees or tagged hashes, and is off in full mode")
  func modes() {
    let cryptographers = [CryptoMode.ideal, .memo, .full].map { CryptoProvider(mode: $0, seed: 1) }
    #expect(cryptographers.map { $0.hashCache != nil } == [true, true, false])
    let leaves = (0..<7).map { Hashing.sha256([UInt8($0)]) }
    let plain = MerkleTree(of: leaves, in: DomainSeparator())
    for cryptographer in cryptographers {
      let tree = MerkleTree(of: leaves, in: DomainSeparator(), cryptographer.hashCache)
      #expect(tree == plain)
      for index in 0..<7 {
        let path = tree.inclusionProof(forLeaf: index)
        #expect(
          path.verify(leaves[index], root: plain.root, count: 7, cryptographer.hashCache)
            && !path.verify(.zero, root: plain.root, count: 7, cryptographer.hashCache))
      }
      for _ in 0..<2 {
        #expect(
          cryptographer.hash(leaves[1], Tag("cmd")) == DomainSeparator().hash(leaves[1], Tag("cmd"))
        )
      }
    }
  }
}
