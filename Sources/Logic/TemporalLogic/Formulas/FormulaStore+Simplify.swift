extension FormulaStore {
  /// Rewrites a formula in negation normal form into an equivalent one with a smaller automaton.
  ///
  /// The negation of several liveness properties is a disjunction of eventualities. Without these
  /// rules each has its own waiting state, and the product with a graph is twice as large.
  ///
  /// - Source: Duret-Lutz, *Spot's Temporal Logic Formulas* (tl.pdf, version 2.12), §5.4.
  mutating func simplify(_ formula: FormulaID) -> FormulaID {
    rebuildBottomUp(formula) { store, op, parts in
      var result = store.makeSimplified(op, parts)
      if op == .and {
        result = store.factorOut([.eventually, .always], of: result, .and)
      } else if op == .or {
        result = store.factorOut([.always, .eventually], of: result, .or)
        result = store.factorOut([.eventually], of: result, .or)
      }
      return result
    }
  }

  /// Factors out the operators with which several operands begin: `F p | F q` becomes `F (p | q)`.
  ///
  /// - Precondition: The operators distribute over the connective.
  private mutating func factorOut(
    _ prefix: [Operator], of formula: FormulaID, _ connective: Operator
  ) -> FormulaID {
    guard topOperator(formula) == connective else { return formula }
    var inner: [FormulaID] = []
    var rest: [FormulaID] = []
    for operand in operands(formula) {
      let core = prefix.reduce(Optional(operand)) { part, op in
        part.flatMap { topOperator($0) == op ? leftOperand($0) : nil }
      }
      if let core { inner.append(core) } else { rest.append(operand) }
    }
    if inner.count < 2 { return formula }
    var factored = makeSimplified(connective, inner)
    for op in prefix.reversed() { factored = makeSimplified(op, [factored]) }
    return makeSimplified(connective, rest + [factored])
  }
}
