import Diagnostics

/// A flat sequence of operands and infix operators, before precedence is applied.
struct FlatInfixExpression {
  private var operands: [FormulaID]
  private var operators: [Operator] = []

  init(first: FormulaID) { operands = [first] }

  mutating func append(_ op: Operator, _ operand: FormulaID) {
    operators.append(op)
    operands.append(operand)
  }

  /// Whether SPIN and Spot group the chain differently. False if SPIN lacks one of its operators.
  func isAmbiguous() -> Bool {
    if operators.count < 2 || !operators.allSatisfy(Self.isSupportedBySpin) { return false }
    if operators.allSatisfy({ $0 == operators[0] }), Self.isAssociative(operators[0]) {
      return false
    }
    // Only the grouping matters, so replace the operands by distinct atoms.
    var store = FormulaStore()
    var chain = self
    chain.operands = operands.indices.map { store.makeAtom(String($0)) }
    return Self.flattenNestedAndOr(chain.applyPrecedence(as: .nocturne, &store), &store)
      != Self.flattenNestedAndOr(chain.applyPrecedence(as: .spin, &store), &store)
  }

  /// Returns the error that shows how Spot and SPIN each group the chain.
  func ambiguityDiagnostic(in text: SourceText, at range: Range<Int>, _ store: inout FormulaStore)
    -> Diagnostic
  {
    let (spot, spin) = (applyPrecedence(as: .spot, &store), applyPrecedence(as: .spin, &store))
    return Diagnostic(
      in: text, at: range, code: LogicDiagnostic.ambiguousFormula,
      message: "SPIN and Spot read this differently",
      hint: "Spot reads \(store.formatFormula(spot, maxLength: 200)), "
        + "SPIN \(store.formatFormula(spin, maxLength: 200)): put parentheses")
  }

  /// Builds the formula by the dialect's precedence rules.
  func applyPrecedence(as dialect: Dialect, _ store: inout FormulaStore) -> FormulaID {
    dialect == .spin
      ? applyPrecedence(Self.spinPrecedence, isRight: { _ in false }, &store)
      : applyPrecedence(Self.spotPrecedence, isRight: Self.isRightAssociative, &store)
  }

  private static func isSupportedBySpin(_ op: Operator) -> Bool {
    [.and, .or, .implies, .iff, .until, .release].contains(op)
  }

  private static func isAssociative(_ op: Operator) -> Bool {
    [.and, .or, .xor, .iff].contains(op)
  }

  private static func spotPrecedence(_ op: Operator) -> Int {
    switch op {
    case .implies, .iff: 0
    case .xor: 1
    case .or: 2
    case .and: 3
    default: 4
    }
  }

  private static func isRightAssociative(_ level: Int) -> Bool { level == 0 || level == 4 }

  private static func spinPrecedence(_ op: Operator) -> Int { spotPrecedence(op) == 4 ? 1 : 0 }

  /// Applies precedence and associativity with the shunting-yard algorithm.
  ///
  /// - Source: Dijkstra's shunting yard (Mathematisch Centrum, report MR 35, 1961).
  private func applyPrecedence(
    _ level: (Operator) -> Int, isRight: (Int) -> Bool, _ store: inout FormulaStore
  ) -> FormulaID {
    var values = [operands[0]]
    var waiting: [Operator] = []
    func applyTopOperator() {
      let right = values.removeLast()
      let left = values.removeLast()
      values.append(store.make(waiting.removeLast(), left, right))
    }
    for (op, operand) in zip(operators, operands.dropFirst()) {
      let tightness = level(op)
      while let last = waiting.last,
        level(last) > tightness || level(last) == tightness && !isRight(tightness)
      {
        applyTopOperator()
      }
      waiting.append(op)
      values.append(operand)
    }
    while !waiting.isEmpty { applyTopOperator() }
    return values[0]
  }

  /// Flattens nested `&` and `|`, so that associativity does not count as a difference.
  private static func flattenNestedAndOr(_ root: FormulaID, _ store: inout FormulaStore)
    -> FormulaID
  {
    store.rebuildBottomUp(root) { store, op, parts in store.make(op, parts) }
  }
}
