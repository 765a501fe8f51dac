import NocturneDeterminism

/// A handle to a binary decision diagram. Within one store, equal functions have equal handles.
public struct BDD: Hashable, Comparable, Sendable {
  @usableFromInline
  let index: Int32

  @inlinable
  init(_ index: Int32) { self.index = index }

  /// The constant false.
  package static let never = BDD(0)
  /// The constant true.
  package static let always = BDD(1)

  /// A nonzero key for lookup tables.
  var key: UInt64 { UInt64(UInt32(bitPattern: index)) + 1 }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.index < right.index }
}

/// A store of shared, reduced, ordered binary decision diagrams (BDDs). Lower-numbered variables
/// are tested first.
///
/// - Source: Bryant, *Graph-based algorithms for Boolean function manipulation* (IEEE TC 1986).
struct BDDStore: Sendable {
  private struct Node: Sendable {
    let variable: Int32
    let low: Int32
    let high: Int32
  }

  private enum Operation: UInt64 {
    case and = 1
    case or, xor, minus
  }

  private struct CacheEntry: Sendable {
    /// The operation and its operands, packed; 0 marks an empty entry.
    var key: UInt64 = 0
    var result: Int32 = 0
  }

  /// A cache key has 30 bits for each node index.
  static let maxNodes = 1 << 30

  /// The node limit. Exceeding a limit below ``maxNodes`` sets ``isExhausted``.
  var limit = Self.maxNodes
  /// Whether the node limit was exceeded. All later results are invalid.
  private(set) var isExhausted = false

  private var nodes: [Node]
  /// The unique table: node indices by hash, with open addressing; -1 marks an empty entry.
  private var table: [Int32]
  /// A direct-mapped cache of operation results.
  private var cache: [CacheEntry]

  init() {
    // The terminal nodes come last in the variable order.
    let constant = Node(variable: .max, low: -1, high: -1)
    nodes = [constant, constant]
    table = Array(repeating: -1, count: 1 << 10)
    cache = Array(repeating: CacheEntry(), count: 1 << 10)
  }

  /// The top variable; `Int32.max` for a constant.
  func topVariable(_ diagram: BDD) -> Int { Int(nodes[Int(diagram.index)].variable) }
  /// The cofactor with the top variable false.
  func falseBranch(_ diagram: BDD) -> BDD { BDD(nodes[Int(diagram.index)].low) }
  /// The cofactor with the top variable true.
  func trueBranch(_ diagram: BDD) -> BDD { BDD(nodes[Int(diagram.index)].high) }

  /// The BDD of a variable, or of its negation.
  mutating func makeLiteral(_ variable: Int, _ isTrue: Bool = true) -> BDD {
    isTrue
      ? BDD(findOrAddNode(Int32(variable), 0, 1)) : BDD(findOrAddNode(Int32(variable), 1, 0))
  }

  // MARK: Operations

  mutating func and(_ left: BDD, _ right: BDD) -> BDD {
    BDD(applyBinaryOperation(.and, left.index, right.index))
  }

  mutating func or(_ left: BDD, _ right: BDD) -> BDD {
    BDD(applyBinaryOperation(.or, left.index, right.index))
  }

  /// Returns `left ∧ ¬right`.
  mutating func andNot(_ left: BDD, _ right: BDD) -> BDD {
    BDD(applyBinaryOperation(.minus, left.index, right.index))
  }

  mutating func not(_ diagram: BDD) -> BDD { andNot(.always, diagram) }

  mutating func xor(_ left: BDD, _ right: BDD) -> BDD {
    BDD(applyBinaryOperation(.xor, left.index, right.index))
  }

  /// Returns `variable ? high : low`. The variable must precede all variables of both branches.
  mutating func makeNode(_ variable: Int, low: BDD, high: BDD) -> BDD {
    BDD(findOrAddNode(Int32(variable), low.index, high.index))
  }

  private mutating func findOrAddNode(_ variable: Int32, _ low: Int32, _ high: Int32) -> Int32 {
    if low == high { return low }
    var slot = hashSlot(variable, low, high)
    while table[slot] >= 0 {
      let known = nodes[Int(table[slot])]
      if known.low == low, known.high == high, known.variable == variable { return table[slot] }
      slot = (slot &+ 1) & (table.count &- 1)
    }
    if nodes.count >= limit {
      precondition(limit < Self.maxNodes, "too many decision diagrams")
      isExhausted = true
      return 0
    }
    let index = Int32(nodes.count)
    nodes.append(Node(variable: variable, low: low, high: high))
    table[slot] = index
    if nodes.count &* 2 > table.count { growHashTables() }
    return index
  }

  private func hashSlot(_ variable: Int32, _ low: Int32, _ high: Int32) -> Int {
    let word = UInt64(UInt32(bitPattern: low)) << 32 | UInt64(UInt32(bitPattern: high))
    let hash = (word ^ UInt64(UInt32(bitPattern: variable)) &* 0xD134_2543_DE82_EF95).stableHash
    return Int(truncatingIfNeeded: hash) & (table.count &- 1)
  }

  private mutating func growHashTables() {
    table = Array(repeating: -1, count: table.count * 4)
    for index in 2..<nodes.count {
      let node = nodes[index]
      var slot = hashSlot(node.variable, node.low, node.high)
      while table[slot] >= 0 { slot = (slot &+ 1) & (table.count &- 1) }
      table[slot] = Int32(index)
    }
    // Keep the operation cache small, so that both tables fit in the CPU cache.
    if cache.count < min(table.count / 4, 1 << 18) {
      cache = Array(repeating: CacheEntry(), count: min(table.count / 4, 1 << 18))
    }
  }

  private mutating func applyBinaryOperation(_ operation: Operation, _ left: Int32, _ right: Int32)
    -> Int32
  {
    switch operation {
    case .and:
      if left == right || right == 1 { return left }
      if left == 1 { return right }
      if left == 0 || right == 0 { return 0 }
    case .or:
      if left == right || right == 0 { return left }
      if left == 0 { return right }
      if left == 1 || right == 1 { return 1 }
    case .xor:
      if left == right { return 0 }
      if left == 0 { return right }
      if right == 0 { return left }
    case .minus:
      if left == right || left == 0 || right == 1 { return 0 }
      if right == 0 { return left }
    }
    let (lhs, rhs) = operation != .minus && left > right ? (right, left) : (left, right)
    let key =
      operation.rawValue << 60 | UInt64(UInt32(bitPattern: lhs)) << 30
      | UInt64(UInt32(bitPattern: rhs))
    let hash = Int(truncatingIfNeeded: key.stableHash)
    let slot = hash & (cache.count &- 1)
    if cache[slot].key == key { return cache[slot].result }
    if isExhausted { return 0 }
    let a = nodes[Int(lhs)]
    let b = nodes[Int(rhs)]
    let variable = min(a.variable, b.variable)
    let low = applyBinaryOperation(
      operation, a.variable == variable ? a.low : lhs, b.variable == variable ? b.low : rhs)
    let high = applyBinaryOperation(
      operation, a.variable == variable ? a.high : lhs, b.variable == variable ? b.high : rhs)
    let result = findOrAddNode(variable, low, high)
    // Recompute the index: the recursive calls may have resized the cache.
    cache[hash & (cache.count &- 1)] = CacheEntry(key: key, result: result)
    return result
  }

  // MARK: Evaluation

  /// Evaluates a BDD under an assignment of its variables.
  func evaluate(_ diagram: BDD, _ value: (Int) -> Bool) -> Bool {
    var index = diagram.index
    while index > 1 {
      let node = nodes[Int(index)]
      index = value(Int(node.variable)) ? node.high : node.low
    }
    return index == 1
  }
}
