import NocturneDiagnostics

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
    let knownToSpin: [Operator] = [.and, .or, .implies, .iff, .until, .release]
    if operators.count < 2 || !operators.allSatisfy(knownToSpin.contains) { return false }
    let isAssociative = [.and, .or, .iff].contains(operators[0])
    if isAssociative, operators.allSatisfy({ $0 == operators[0] }) { return false }
    // Only the grouping matters, so replace the operands by distinct atoms.
    var store = FormulaStore()
    var chain = self
    chain.operands = operands.indices.map { store.makeAtom(String($0)) }
    // Rebuilding flattens nested `&` and `|`, so that associativity does not count as a difference.
    let readings = [Dialect.nocturne, .spin].map { dialect in
      store.rebuildBottomUp(chain.applyPrecedence(as: dialect, &store)) { $0.make($1, $2) }
    }
    return readings[0] != readings[1]
  }

  /// Returns the error that shows how Spot and SPIN each group the chain.
  func ambiguityDiagnostic(in text: SourceText, at range: Range<Int>, _ store: inout FormulaStore)
    -> Diagnostic
  {
    let spot = applyPrecedence(as: .spot, &store)
    let spin = applyPrecedence(as: .spin, &store)
    return Diagnostic(
      in: text, at: range, code: LogicDiagnostic.ambiguousFormula,
      message: "SPIN and Spot read this differently",
      hint: "Spot reads \(store.formatFormula(spot, maxLength: 200)), "
        + "SPIN \(store.formatFormula(spin, maxLength: 200)): put parentheses")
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

  private static func spinPrecedence(_ op: Operator) -> Int { spotPrecedence(op) == 4 ? 1 : 0 }

  /// Builds the formula by the dialect's precedence rules, with the shunting-yard algorithm.
  ///
  /// - Source: Dijkstra's shunting yard (Mathematisch Centrum, report MR 35, 1961).
  func applyPrecedence(as dialect: Dialect, _ store: inout FormulaStore) -> FormulaID {
    let level = dialect == .spin ? Self.spinPrecedence : Self.spotPrecedence
    var values = [operands[0]]
    var waiting: [Operator] = []
    func applyTopOperator() {
      let right = values.removeLast()
      let left = values.removeLast()
      values.append(store.make(waiting.removeLast(), left, right))
    }
    for (op, operand) in zip(operators, operands.dropFirst()) {
      let tightness = level(op)
      let isRightAssociative = dialect != .spin && (tightness == 0 || tightness == 4)
      while let last = waiting.last,
        level(last) > tightness || level(last) == tightness && !isRightAssociative
      {
        applyTopOperator()
      }
      waiting.append(op)
      values.append(operand)
    }
    while !waiting.isEmpty { applyTopOperator() }
    return values[0]
  }
}
