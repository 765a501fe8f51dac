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
  var words: InlineWords
  /// The indices from 256 up, sorted. Nil instead of empty, to avoid reference counting.
  @usableFromInline
  var rest: [UInt16]?

  @frozen
  @usableFromInline
  struct InlineWords: Hashable, Sendable {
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
  public init() { words = InlineWords() }

  @inlinable
  public init(arrayLiteral members: NodeID...) { self.init(members) }

  @inlinable
  public init(_ members: some Sequence<NodeID>) {
    self.init()
    for member in members { insert(member) }
  }

  @inlinable
  public init(_ positions: Range<Int>) { self.init(positions.map(NodeID.init)) }

  @inlinable
  public var count: Int {
    words.word0.nonzeroBitCount + words.word1.nonzeroBitCount + words.word2.nonzeroBitCount
      + words.word3.nonzeroBitCount + (rest?.count ?? 0)
  }

  @inlinable
  public var isEmpty: Bool {
    words.word0 | words.word1 | words.word2 | words.word3 == 0 && rest == nil
  }

  @inlinable
  public func contains(_ member: NodeID) -> Bool {
    guard member.index < Self.inlineCount else { return search(member.index).isFound }
    return words[Int(member.index) >> 6] >> UInt64(member.index & 63) & 1 == 1
  }

  /// Inserts a node, and returns whether it is new.
  ///
  /// - Precondition: The node's index is below ``capacity``.
  @discardableResult
  @inlinable
  public mutating func insert(_ member: NodeID) -> Bool {
    guard member.index < Self.inlineCount else { return insertInRest(member.index) }
    let bit: UInt64 = 1 << UInt64(member.index & 63)
    let isNew = words[Int(member.index) >> 6] & bit == 0
    words[Int(member.index) >> 6] |= bit
    return isNew
  }

  @inlinable
  public mutating func remove(_ member: NodeID) {
    guard member.index < Self.inlineCount else { return removeFromRest(member.index) }
    words[Int(member.index) >> 6] &= ~(1 << UInt64(member.index & 63))
  }

  @inlinable
  public func intersection(_ other: Self) -> Self { combined(with: other, &) }

  @inlinable
  public func union(_ other: Self) -> Self { combined(with: other, |) }

  @inlinable
  public func subtracting(_ other: Self) -> Self { combined(with: other) { $0 & ~$1 } }

  @inlinable
  func combined(with other: Self, _ operation: (UInt64, UInt64) -> UInt64) -> Self {
    var result = Self()
    for index in 0..<4 { result.words[index] = operation(words[index], other.words[index]) }
    if rest != nil || other.rest != nil { result.rest = combinedRest(with: other, operation) }
    return result
  }

  /// Binary search in `rest`: returns the offset of the node, or its insertion point.
  @usableFromInline
  @inline(never)
  func search(_ position: UInt16) -> (place: Int, isFound: Bool) {
    guard let rest else { return (0, false) }
    var (low, high) = (0, rest.count)
    while low < high {
      let middle = (low + high) / 2
      if rest[middle] < position { low = middle + 1 } else { high = middle }
    }
    return (low, low < rest.count && rest[low] == position)
  }

  @usableFromInline
  @inline(never)
  mutating func insertInRest(_ position: UInt16) -> Bool {
    precondition(position < Self.capacity, "node \(position) does not fit a NodeSet")
    let (place, isFound) = search(position)
    if isFound { return false }
    if rest == nil { rest = [position] } else { rest?.insert(position, at: place) }
    return true
  }

  @usableFromInline
  @inline(never)
  mutating func removeFromRest(_ position: UInt16) {
    let (place, isFound) = search(position)
    guard isFound else { return }
    if rest?.count == 1 { rest = nil } else { rest?.remove(at: place) }
  }

  @usableFromInline
  @inline(never)
  func combinedRest(with other: Self, _ operation: (UInt64, UInt64) -> UInt64) -> [UInt16]? {
    var (left, right) = ((rest ?? [])[...], (other.rest ?? [])[...])
    var merged: [UInt16] = []
    while !left.isEmpty || !right.isEmpty {
      let next = Swift.min(left.first ?? .max, right.first ?? .max)
      let (isLeft, isRight) = (left.first == next, right.first == next)
      if isLeft { left.removeFirst() }
      if isRight { right.removeFirst() }
      if operation(isLeft ? 1 : 0, isRight ? 1 : 0) == 1 { merged.append(next) }
    }
    return merged.isEmpty ? nil : merged
  }

  @inlinable
  public func makeIterator() -> Iterator { Iterator(words: words, rest: rest) }

  /// Iterates over the nodes in ascending order.
  @frozen
  public struct Iterator: IteratorProtocol {
    @usableFromInline
    var words: InlineWords
    @usableFromInline
    let rest: [UInt16]?
    /// Values 0 to 3 select an inline word. Higher values are 4 plus an offset into `rest`.
    @usableFromInline
    var word = 0

    @inlinable
    init(words: InlineWords, rest: [UInt16]?) { (self.words, self.rest) = (words, rest) }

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
      guard let rest, word - 4 < rest.count else { return nil }
      word += 1
      return NodeID(Int(rest[word - 5]))
    }
  }

  /// The node indices in braces, such as `{0, 2}`.
  public var description: String { "{\(map(\.description).joined(separator: ", "))}" }

  /// Has no children, so that state dumps print `description` instead of the bit set.
  public var customMirror: Mirror { Mirror(self, children: []) }

  /// Appends a `u32` count and the node indices in ascending order.
  public func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(count))
    for member in self { writer.encode(member) }
  }

  /// Rejects indices that are not strictly ascending, or not below ``capacity``.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init()
    var next = 0
    for _ in 0..<(try reader.takeCount()) {
      let member = try NodeID(decoding: &reader)
      guard member.index >= next, member.index < Self.capacity else {
        throw .notCanonical("node positions out of order", at: reader.offset - 2)
      }
      insert(member)
      next = Int(member.index) + 1
    }
  }
}
