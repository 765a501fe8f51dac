import NocturneDeterminism

/// A handle to a formula in a `FormulaStore`. Within a store, equal formulas have equal IDs.
public struct FormulaID: Hashable, Comparable, Sendable {
  public let index: Int32

  @inlinable
  init(_ index: Int) { self.index = Int32(truncatingIfNeeded: index) }

  /// Compares by creation order, so a formula sorts after its operands.
  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.index < right.index }
}

/// A store of hash-consed LTL formulas. Each formula is stored once, after its operands.
///
/// So a pass over a formula can be a loop over an array, and deep input cannot overflow the stack.
package struct FormulaStore: Sendable {
  struct Node: Sendable {
    let op: Operator
    /// The index into `atoms`; -1 if the node is not an atom.
    let atom: Int32
    /// The offset of the node's first operand in ``operands``.
    let first: Int32
    let count: Int32
    /// Whether the formula has no temporal operator.
    let isBoolean: Bool
  }

  var nodes: [Node] = []
  private var operands: [FormulaID] = []
  /// Maps a hash to the first node of its chain, which continues in ``nextInChain``.
  private var chainHeads = LookupTable<UInt64, Int32>()
  private var nextInChain: [Int32] = []
  /// The names of the atomic propositions.
  package private(set) var atoms: [String] = []
  private var formulaOfAtom = OrderedMap<String, FormulaID>()

  /// Creates a store that contains only `false` and `true`.
  package init() {
    _ = findOrAddFormula(.false, [])
    _ = findOrAddFormula(.true, [])
  }

  package static let `false` = FormulaID(0)
  package static let `true` = FormulaID(1)

  package func topOperator(_ id: FormulaID) -> Operator { nodes[Int(id.index)].op }

  /// Whether the formula has no temporal operator.
  package func isPropositional(_ id: FormulaID) -> Bool { nodes[Int(id.index)].isBoolean }

  package func operands(_ id: FormulaID) -> ArraySlice<FormulaID> {
    let node = nodes[Int(id.index)]
    return operands[Int(node.first)..<Int(node.first + node.count)]
  }

  /// The first operand, which must exist.
  package func leftOperand(_ id: FormulaID) -> FormulaID {
    operands[Int(nodes[Int(id.index)].first)]
  }

  /// The second operand, which must exist.
  package func rightOperand(_ id: FormulaID) -> FormulaID {
    operands[Int(nodes[Int(id.index)].first) + 1]
  }

  /// The formula's index in ``atoms``; nil if it is not an atom.
  package func atomIndex(_ id: FormulaID) -> Int? {
    let node = nodes[Int(id.index)]
    return node.op == .atom ? Int(node.atom) : nil
  }

  /// Finds or creates the atomic proposition with this name.
  package mutating func makeAtom(_ name: String) -> FormulaID {
    if let known = formulaOfAtom[name] { return known }
    let id = FormulaID(nodes.count)
    nodes.append(
      Node(
        op: .atom, atom: Int32(atoms.count), first: Int32(operands.count), count: 0,
        isBoolean: true))
    nextInChain.append(-1)
    atoms.append(name)
    formulaOfAtom[name] = id
    return id
  }

  /// Applies an operator to operands, without simplification.
  ///
  /// - Precondition: The number of operands matches the operator's arity.
  package mutating func make(_ op: Operator, _ parts: [FormulaID]) -> FormulaID {
    precondition(op != .atom)
    switch op {
    case .and, .or: precondition(parts.count >= 2)
    default: precondition(parts.count == op.arity)
    }
    return findOrAddFormula(op, parts)
  }

  package mutating func make(_ op: Operator, _ part: FormulaID) -> FormulaID { make(op, [part]) }

  package mutating func make(
    _ op: Operator, _ left: FormulaID, _ right: FormulaID
  ) -> FormulaID { make(op, [left, right]) }

  private mutating func findOrAddFormula(_ op: Operator, _ parts: [FormulaID]) -> FormulaID {
    var accumulator = FingerprintAccumulator()
    accumulator.combine(UInt64(op.rawValue))
    for part in parts { accumulator.combine(UInt64(part.index)) }
    let hash = accumulator.value.low
    let head = chainHeads[hash] ?? -1
    var offset = head
    while offset >= 0 {
      let id = FormulaID(Int(offset))
      if topOperator(id) == op, operands(id).elementsEqual(parts) { return id }
      offset = nextInChain[Int(offset)]
    }
    let id = FormulaID(nodes.count)
    nodes.append(
      Node(
        op: op, atom: -1, first: Int32(operands.count), count: Int32(parts.count),
        isBoolean: op.isBoolean && parts.allSatisfy { isPropositional($0) }))
    operands += parts
    nextInChain.append(head)
    chainHeads.insert(hash, id.index)
    return id
  }

  /// The distinct subformulas, each after its operands. The last is `root`.
  package func subformulas(of root: FormulaID) -> [FormulaID] {
    var isPart = [Bool](repeating: false, count: Int(root.index) + 1)
    isPart[Int(root.index)] = true
    var found: [FormulaID] = []
    for index in stride(from: Int(root.index), through: 0, by: -1) where isPart[index] {
      let id = FormulaID(index)
      found.append(id)
      for part in operands(id) { isPart[Int(part.index)] = true }
    }
    found.reverse()
    return found
  }

  /// Computes a value for each subformula from the values of its operands, and returns the root's.
  func fold<Value>(_ root: FormulaID, _ combine: (FormulaID, [Value]) -> Value) -> Value {
    var values: [Value] = []
    var offsets = [Int](repeating: 0, count: Int(root.index) + 1)
    for part in subformulas(of: root) {
      offsets[Int(part.index)] = values.count
      values.append(combine(part, operands(part).map { values[offsets[Int($0.index)]] }))
    }
    return values[values.count - 1]
  }

  /// Returns the names of the propositions in a formula, in the order of ``atoms``.
  package func atomNames(in formula: FormulaID) -> [String] {
    subformulas(of: formula).compactMap(atomIndex).map { atoms[$0] }
  }

  /// The nesting depth of operators. A chain of `and`, or of `or`, counts as one level.
  package func nestingDepth(of root: FormulaID) -> Int {
    fold(root) { part, depths in
      zip(operands(part), depths).map { $1 + (isSameConnective($0, of: part) ? 0 : 1) }.max() ?? 0
    }
  }
}
