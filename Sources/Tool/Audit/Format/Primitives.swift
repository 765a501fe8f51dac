import NocturneCryptography
import NocturneMachine

/// A name: 1 to 64 bytes of UTF-8, without ASCII's space and control characters. It is compared by
/// its bytes.
@Canonical
struct Identifier: Hashable, Comparable, Canonical {
  let text: String

  init(text: String) { self.text = text }

  /// The name of the entry for a key of the application, in version 2.
  init(hashing key: String) { text = Hashing.sha256(Array(key.utf8)).hex }

  static func == (left: Self, right: Self) -> Bool { left.text.utf8.elementsEqual(right.text.utf8) }

  static func < (left: Self, right: Self) -> Bool {
    left.text.utf8.lexicographicallyPrecedes(right.text.utf8)
  }

  func validate() throws(InvalidValue) {
    guard (1...64).contains(text.utf8.count), text.utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7F })
    else { throw InvalidValue("an invalid name") }
  }
}

/// A list element with a sort key.
protocol Keyed: Canonical {
  associatedtype Key: Comparable
  var sortKey: Key { get }
}

extension Identifier: Keyed { var sortKey: Self { self } }
extension PublicKey: Keyed { var sortKey: Self { self } }
extension UInt16: Keyed { var sortKey: Self { self } }

/// A list that decodes only if its keys are strictly ascending.
@Canonical
struct SortedList<Element: Keyed>: Canonical {
  private(set) var items: [Element] = []

  func position(of key: Element.Key) -> Int? {
    let position = items.prefixCount { $0.sortKey < key }
    return position < items.count && items[position].sortKey == key ? position : nil
  }

  func contains(_ key: Element.Key) -> Bool { position(of: key) != nil }

  func validate() throws(InvalidValue) {
    try items.requireAscending("a list", by: \.sortKey)
  }
}

/// The signature of a replica or a governor, with its index in the genesis.
@Canonical
struct Endorsement: Keyed {
  let signer: UInt16
  let signature: Signature

  var sortKey: UInt16 { signer }
}

/// The hash functions of one ledger.
final class ChainHasher {
  let domain: DomainSeparator
  /// The input of the latest hash.
  var input = CanonicalWriter()

  init(chain: Digest) { domain = DomainSeparator(chain: chain) }

  /// Sets ``input`` to the bytes that a hash or a signature with this tag covers.
  @inline(__always)
  func prepare(_ tag: Tag, _ body: (inout CanonicalWriter) -> Void) {
    input.reset()
    domain.writePrefix(tag, into: &input)
    body(&input)
  }

  @inline(__always)
  func hash(_ tag: Tag, _ body: (inout CanonicalWriter) -> Void) -> Digest {
    prepare(tag, body)
    return Hashing.sha256(input)
  }

  /// SHA-256(prefix ‖ first ‖ second), without domain separation.
  func hash(prefix: UInt8, _ first: Digest, _ second: Digest? = nil) -> Digest {
    input.reset()
    input.put(prefix)
    input.encode(first)
    if let second { input.encode(second) }
    return Hashing.sha256(input)
  }

  /// The node of a Merkle tree above the pair at `2 * position`. An odd node moves up as it is.
  func parent(_ position: Int, of level: [Digest]) -> Digest {
    let left = 2 * position
    return left + 1 < level.count ? hash(prefix: 1, level[left], level[left + 1]) : level[left]
  }

  func merkleRoot(of digests: [Digest]) -> Digest {
    var level = digests.map { hash(prefix: 0, $0) }
    while level.count > 1 { level = (0..<(level.count + 1) / 2).map { parent($0, of: level) } }
    return level.first ?? hash(Tag("empty")) { _ in }
  }
}

extension CanonicalWriter {
  /// Appends several values in order.
  @inline(__always)
  mutating func encode<each Value: Canonical>(all values: repeat each Value) {
    repeat (each values).encode(into: &self)
  }
}
