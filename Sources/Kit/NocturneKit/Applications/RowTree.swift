import NocturneCryptography
import NocturneDeterminism
import NocturneOutcomes
import NocturneRegistration
import NocturneScenarios

/// The state of a ledger's application, as a Merkle tree in which no key ever moves.
///
/// The bits of a key's SHA-256 are its path, so a change takes O(log n) time, and copies share the
/// rest. `TheLedger.md` defines the root.
package struct RowTree: Hashable, Sendable {
  private indirect enum Node: Hashable {
    case leaf(hash: Digest, path: Digest, key: String, value: JSON)
    /// At least two leaves are below it.
    case branch(hash: Digest, Node?, Node?)

    var hash: Digest {
      switch self {
      case .leaf(let hash, _, _, _), .branch(let hash, _, _): hash
      }
    }
  }

  private var top: Node?

  package init() {}

  /// Nil if there is no row.
  package var root: Digest? { top?.hash }

  package static func == (left: Self, right: Self) -> Bool { left.root == right.root }

  /// The value of a key; nil removes it.
  package subscript(key: String) -> JSON? {
    get {
      let path: Digest = Self.path(of: key)
      var node: Node? = top
      var depth: Int = 0
      while case .branch(_, let left, let right) = node {
        node = path.hasBit(depth) ? right : left
        depth += 1
      }
      guard case .leaf(_, path, _, let value) = node else { return nil }
      return value
    }
    set {
      let path: Digest = Self.path(of: key)
      let leaf: Node? = newValue.map {
        let hash: Digest = Hashing.sha256([0] + key.canonicalBytes + $0.canonicalBytes)
        return .leaf(hash: hash, path: path, key: key, value: $0)
      }
      var scratch: CanonicalWriter = CanonicalWriter()
      top = Self.replacing(path, with: leaf, below: top, depth: 0, &scratch)
    }
  }

  /// All rows, in the order of their paths.
  package var rows: [ApplicationRow] {
    var rows: [ApplicationRow] = []
    var waiting: [Node?] = [top]
    while let node = waiting.popLast() {
      switch node {
      case .leaf(_, _, let key, let value): rows.append(ApplicationRow(key: key, value: value))
      case .branch(_, let left, let right): waiting += [right, left]
      case nil: break
      }
    }
    return rows
  }

  /// Swift takes some strings with different bytes as equal. Other languages do not.
  static func path(of key: String) -> Digest { Hashing.sha256(Array(key.utf8)) }

  private static func replacing(
    _ path: Digest, with leaf: Node?, below node: Node?, depth: Int,
    _ scratch: inout CanonicalWriter
  ) -> Node? {
    var left: Node?
    var right: Node?
    switch node {
    case nil, .leaf(_, path, _, _): return leaf
    case .leaf(_, let other, _, _): if other.hasBit(depth) { right = node } else { left = node }
    case .branch(_, let first, let second):
      left = first
      right = second
    }
    if path.hasBit(depth) {
      right = replacing(path, with: leaf, below: right, depth: depth + 1, &scratch)
    } else {
      left = replacing(path, with: leaf, below: left, depth: depth + 1, &scratch)
    }
    if left == nil || right == nil, case .leaf = left ?? right { return left ?? right }
    let hash: Digest = MerkleTree.innerNodeHash(left?.hash ?? .zero, right?.hash ?? .zero, &scratch)
    return .branch(hash: hash, left, right)
  }
}

extension RowTree: Canonical {
  package static var untrustedType: Any.Type? { nil }

  package func encode(into writer: inout CanonicalWriter) { writer.encode(rows) }

  package init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start: Int = reader.offset
    let stored: [ApplicationRow] = try reader.decode()
    self.init()
    for row in stored { self[row.key] = row.value }
    guard rows == stored else { throw .notCanonical("rows out of order", at: start) }
  }
}

extension RowTree: CustomValueView {
  package var valueView: ValueView {
    ValueView(.map, "{", rows.map { ($0.key, $0.value as Any) })
  }
}

extension Digest {
  /// Counts from the highest bit of the first byte.
  fileprivate func hasBit(_ index: Int) -> Bool {
    let word: UInt64 =
      switch index / 64 {
      case 0: raw.word0
      case 1: raw.word1
      case 2: raw.word2
      default: raw.word3
      }
    return (word << (index % 64)) >> 63 == 1
  }
}
