import NocturneKit
import NocturneTestScale
import Testing

@Suite("The tree of an application's state")
struct RowTreeTests {
  /// The definition in the guide, computed from nothing.
  private func root(of rows: [(key: String, value: JSON)], depth: Int = 0) -> [UInt8] {
    guard let first = rows.first else { return Digest.zero.bytes }
    if rows.count == 1 {
      return Hashing.sha256([0] + first.key.canonicalBytes + first.value.canonicalBytes).bytes
    }
    let halves = [0, 1].map { bit in
      rows.filter {
        Hashing.sha256(Array($0.key.utf8)).bytes[depth / 8] >> (7 - depth % 8) & 1 == UInt8(bit)
      }
    }
    return Hashing.sha256([1] + halves.flatMap { root(of: $0, depth: depth + 1) }).bytes
  }

  @Test(
    "Agrees with a dictionary and with its definition",
    arguments: 0..<TestScale.count(UInt64(4), quick: 1))
  func differential(seed: UInt64) throws {
    var stream = RandomStream(seed: seed, name: "rows", index: 0)
    var tree = RowTree()
    var oracle: [String: JSON] = [:]
    for step in 0..<400 {
      let key = "k\(stream.randomBelow(24))"
      let keeps: UInt64 = step % 200 < 80 ? 90 : 2
      let value = stream.randomBelow(100) < keeps ? JSON(step) : nil
      tree[key] = value
      oracle[key] = value
      let other = "k\(stream.randomBelow(24))"
      #expect(tree[key] == value && tree[other] == oracle[other])
      #expect(tree.rows.map(\.key).sorted() == oracle.keys.sorted())
      #expect((tree.root ?? .zero).bytes == root(of: Array(oracle)))
      #expect(try RowTree(canonicalBytes: tree.canonicalBytes) == tree)
    }
  }

  @Test("Refuses rows in another order")
  func order() {
    var tree = RowTree()
    tree["a"] = JSON(1)
    tree["b"] = JSON(2)
    let bytes = Array(tree.rows.reversed()).canonicalBytes
    #expect(throws: CanonicalError.self) { try RowTree(canonicalBytes: bytes) }
  }
}
