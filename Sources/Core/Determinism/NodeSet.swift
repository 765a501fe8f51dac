/// A set of nodes with ascending iteration and a canonical encoding. Use it instead of `Set`.
///
/// Nodes 0 to 255 are stored in an inline bit set, so small clusters never allocate. Each higher
/// node takes two bytes on the heap.
@frozen
public struct NodeSet: Hashable, Canonical, Sequence, ExpressibleByArrayLiteral,
  CustomStringConvertible, CustomReflectable
{
  /// Node indices must be below this limit.
  public static let capacity = 16_384
  /// Nodes with a lower index are stored in the inline bit set.
  @inlinable
  static var inlineCount: UInt16 { 256 }

  @usableFromInline
  var words: InlineBitSet
  /// The indices from 256 up, sorted. Nil instead of empty, to avoid reference counting.
  @usableFromInline
  var overflow: [UInt16]?

  @frozen
  @usableFromInline
  struct InlineBitSet: Hashable, Sendable {
    @usableFromInline
    var word0: UInt64 = 0
    @usableFromInline
    var word1: UInt64 = 0
    @usableFromInline
    var word2: UInt64 = 0
    @usableFromInline
    var word3: UInt64 = 0

    @inlinable
    init() {}

    @inlinable
    subscript(index: Int) -> UInt64 {
      @inline(__always) get {
        switch index {
        case 0: word0
        case 1: word1
        case 2: word2
        default: word3
        }
      }
      @inline(__always) set {
        switch index {
        case 0: word0 = newValue
        case 1: word1 = newValue
        case 2: word2 = newValue
        default: word3 = newValue
        }
      }
    }
  }

  @inlinable
  public init() { words = InlineBitSet() }

  @inlinable
  public init(arrayLiteral nodes: NodeID...) { self.init(nodes) }

  @inlinable
  public init(_ nodes: some Sequence<NodeID>) {
    self.init()
    for node in nodes { insert(node) }
  }

  @inlinable
  public init(_ positions: Range<Int>) {
    self.init()
    for position in positions { insert(NodeID(position)) }
  }

  @inlinable
  public var count: Int {
    words.word0.nonzeroBitCount + words.word1.nonzeroBitCount + words.word2.nonzeroBitCount
      + words.word3.nonzeroBitCount + (overflow?.count ?? 0)
  }

  @inlinable
  public var isEmpty: Bool {
    words.word0 | words.word1 | words.word2 | words.word3 == 0 && overflow == nil
  }

  @inlinable
  public func contains(_ node: NodeID) -> Bool {
    guard node.index < Self.inlineCount else { return searchOverflowArray(node.index).isFound }
    return words[Int(node.index) >> 6] >> UInt64(node.index & 63) & 1 == 1
  }

  /// Inserts a node, and returns whether it is new.
  ///
  /// - Precondition: The node's index is below ``capacity``.
  @discardableResult
  @inlinable
  public mutating func insert(_ node: NodeID) -> Bool {
    guard node.index < Self.inlineCount else { return insertIntoOverflowArray(node.index) }
    let bit: UInt64 = 1 << UInt64(node.index & 63)
    let isNew = words[Int(node.index) >> 6] & bit == 0
    words[Int(node.index) >> 6] |= bit
    return isNew
  }

  @inlinable
  public mutating func remove(_ node: NodeID) {
    guard node.index < Self.inlineCount else { return removeFromOverflowArray(node.index) }
    words[Int(node.index) >> 6] &= ~(1 << UInt64(node.index & 63))
  }

  @inlinable
  public func intersection(_ other: Self) -> Self { applyingBitwise(with: other, &) }

  @inlinable
  public func union(_ other: Self) -> Self { applyingBitwise(with: other, |) }

  @inlinable
  public func subtracting(_ other: Self) -> Self { applyingBitwise(with: other) { $0 & ~$1 } }

  @inlinable
  func applyingBitwise(with other: Self, _ operation: (UInt64, UInt64) -> UInt64) -> Self {
    var result = Self()
    for index in 0..<4 { result.words[index] = operation(words[index], other.words[index]) }
    if overflow != nil || other.overflow != nil {
      result.overflow = mergeOverflowArrays(with: other, operation)
    }
    return result
  }

  /// Binary search in `overflow`: returns the offset of the node, or its insertion point.
  @usableFromInline
  @inline(never)
  func searchOverflowArray(_ position: UInt16) -> (offset: Int, isFound: Bool) {
    guard let overflow else { return (0, false) }
    let offset = overflow.prefixCount { $0 < position }
    return (offset, offset < overflow.count && overflow[offset] == position)
  }

  @usableFromInline
  @inline(never)
  mutating func insertIntoOverflowArray(_ position: UInt16) -> Bool {
    precondition(position < Self.capacity, "node \(position) does not fit a NodeSet")
    let (offset, isFound) = searchOverflowArray(position)
    if isFound { return false }
    if overflow == nil { overflow = [position] } else { overflow?.insert(position, at: offset) }
    return true
  }

  @usableFromInline
  @inline(never)
  mutating func removeFromOverflowArray(_ position: UInt16) {
    let (offset, isFound) = searchOverflowArray(position)
    guard isFound else { return }
    if overflow?.count == 1 { overflow = nil } else { overflow?.remove(at: offset) }
  }

  @usableFromInline
  @inline(never)
  func mergeOverflowArrays(with other: Self, _ operation: (UInt64, UInt64) -> UInt64) -> [UInt16]? {
    var left = (overflow ?? [])[...]
    var right = (other.overflow ?? [])[...]
    var merged: [UInt16] = []
    while !left.isEmpty || !right.isEmpty {
      let next = Swift.min(left.first ?? .max, right.first ?? .max)
      let isLeft = left.first == next
      let isRight = right.first == next
      if isLeft { left.removeFirst() }
      if isRight { right.removeFirst() }
      if operation(isLeft ? 1 : 0, isRight ? 1 : 0) == 1 { merged.append(next) }
    }
    return merged.isEmpty ? nil : merged
  }

  @inlinable
  public func makeIterator() -> Iterator { Iterator(words: words, overflow: overflow) }

  /// Iterates over the nodes in ascending order.
  @frozen
  public struct Iterator: IteratorProtocol {
    @usableFromInline
    var words: InlineBitSet
    @usableFromInline
    let overflow: [UInt16]?
    /// The iterator's position: 0 to 3 for a word of the bit set, and 4 + i for `overflow[i]`.
    @usableFromInline
    var word = 0

    @inlinable
    init(words: InlineBitSet, overflow: [UInt16]?) {
      self.words = words
      self.overflow = overflow
    }

    @inlinable
    public mutating func next() -> NodeID? {
      while word < 4 {
        let bits = words[word]
        if bits != 0 {
          words[word] = bits & (bits - 1)
          return NodeID(word << 6 + bits.trailingZeroBitCount)
        }
        word += 1
      }
      guard let overflow, word - 4 < overflow.count else { return nil }
      word += 1
      return NodeID(Int(overflow[word - 5]))
    }
  }

  /// The node indices in braces, such as `{0, 2}`.
  public var description: String { "{\(map(\.description).joined(separator: ", "))}" }

  /// An empty mirror, so that state dumps print `description` instead of the bit set.
  public var customMirror: Mirror { Mirror(self, children: []) }

  public static var untrustedType: Any.Type? { nil }

  /// Appends a `u32` count and the node indices in ascending order.
  public func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(count))
    for node in self { writer.encode(node) }
  }

  /// Rejects indices that are not strictly ascending, or not below ``capacity``.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init()
    var next = 0
    for _ in 0..<(try reader.readElementCount()) {
      let node = try NodeID(decoding: &reader)
      guard node.index >= next, node.index < Self.capacity else {
        throw .notCanonical("node positions out of order", at: reader.offset - 2)
      }
      insert(node)
      next = Int(node.index) + 1
    }
  }
}
