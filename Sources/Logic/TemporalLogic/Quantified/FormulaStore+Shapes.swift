// The shapes of formulas that monitors treat specially: those with a premise, or a time bound.
extension FormulaStore {
  /// Whether the formula is `F q`, `G (p -> F q)` or `G (p -> G q)`, with Boolean p and q.
  func supportsTimeBound(_ formula: FormulaID, by inner: Operator) -> Bool {
    switch topOperator(formula) {
    case .eventually: inner == .eventually && isPropositional(leftOperand(formula))
    case .always:
      topOperator(leftOperand(formula)) == .implies
        && isPropositional(leftOperand(leftOperand(formula)))
        && topOperator(rightOperand(leftOperand(formula))) == inner
        && isPropositional(leftOperand(rightOperand(leftOperand(formula))))
    default: false
    }
  }

  /// The truth table of q in a formula `G (p -> G[<=500ms] q)`.
  func goalTruthTable(of formula: FormulaID, _ table: MonitorTable) -> [Bool] {
    truthTable(ofAny: [leftOperand(rightOperand(leftOperand(formula)))], table)
  }

  /// Returns the truth table of the premise p in `G (p -> q)`; nil for formulas of other shapes.
  func premiseTruthTable(of formula: FormulaID, _ table: MonitorTable) -> [Bool]? {
    var waiting = [formula]
    var premises = [FormulaID]()
    while let formula = waiting.popLast() {
      switch topOperator(formula) {
      case .always, .and: waiting += operands(formula)
      case .implies where isPropositional(leftOperand(formula)):
        premises.append(leftOperand(formula))
      default: return nil
      }
    }
    return premises.isEmpty ? nil : truthTable(ofAny: premises, table)
  }

  /// For each letter of the table, whether any of the Boolean formulas holds.
  private func truthTable(ofAny formulas: [FormulaID], _ table: MonitorTable) -> [Bool] {
    table.letters.map { letter in
      func holds(_ formula: FormulaID) -> Bool {
        switch topOperator(formula) {
        case .true: true
        case .atom:
          table.atoms.firstIndex(of: atoms[atomIndex(formula) ?? 0])
            .map { letter >> UInt64($0) & 1 == 1 } ?? false
        case .not: !holds(leftOperand(formula))
        case .and: operands(formula).allSatisfy(holds)
        case .or: operands(formula).contains(where: holds)
        case .xor: holds(leftOperand(formula)) != holds(rightOperand(formula))
        case .iff: holds(leftOperand(formula)) == holds(rightOperand(formula))
        case .implies: !holds(leftOperand(formula)) || holds(rightOperand(formula))
        default: false
        }
      }
      return formulas.contains(where: holds)
    }
  }
}
