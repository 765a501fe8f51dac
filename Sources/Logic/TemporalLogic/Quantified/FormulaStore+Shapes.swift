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

  /// The truth tables of p and q in a formula `G (p -> G[<=500ms] q)`.
  func premiseAndGoalTables(of formula: FormulaID, _ table: MonitorTable)
    -> PremiseAndGoalTruthTables
  {
    let goal = leftOperand(rightOperand(leftOperand(formula)))
    let letters = 0..<UInt64(1) << UInt64(table.atoms.count)
    return PremiseAndGoalTruthTables(
      premise: letters.map {
        evaluateBooleanFormula(
          leftOperand(leftOperand(formula)), letter: $0, of: table.atoms)
      }, goal: letters.map { evaluateBooleanFormula(goal, letter: $0, of: table.atoms) })
  }

  /// Returns the truth table of the premise p in `G (p -> q)`; nil for formulas of other shapes.
  func premiseTruthTable(of formula: FormulaID, _ table: MonitorTable) -> [Bool]? {
    var (waiting, premises) = ([formula], [FormulaID]())
    while let formula = waiting.popLast() {
      switch topOperator(formula) {
      case .always, .and: waiting += operands(formula)
      case .implies where isPropositional(leftOperand(formula)):
        premises.append(leftOperand(formula))
      default: return nil
      }
    }
    if premises.isEmpty { return nil }
    return (0..<UInt64(1) << UInt64(table.atoms.count)).map { letter in
      premises.contains { evaluateBooleanFormula($0, letter: letter, of: table.atoms) }
    }
  }

  /// Evaluates a Boolean formula. Bit i of `letter` is the value of `names[i]`.
  func evaluateBooleanFormula(_ formula: FormulaID, letter: UInt64, of names: [String]) -> Bool {
    switch topOperator(formula) {
    case .true: true
    case .false: false
    case .atom:
      names.firstIndex(of: atoms[atomIndex(formula) ?? 0]).map { letter >> UInt64($0) & 1 == 1 }
        ?? false
    case .not: !evaluateBooleanFormula(leftOperand(formula), letter: letter, of: names)
    case .and:
      operands(formula).allSatisfy { evaluateBooleanFormula($0, letter: letter, of: names) }
    case .or: operands(formula).contains { evaluateBooleanFormula($0, letter: letter, of: names) }
    case .xor, .iff:
      (evaluateBooleanFormula(leftOperand(formula), letter: letter, of: names)
        == evaluateBooleanFormula(rightOperand(formula), letter: letter, of: names))
        == (topOperator(formula) == .iff)
    case .implies:
      !evaluateBooleanFormula(leftOperand(formula), letter: letter, of: names)
        || evaluateBooleanFormula(rightOperand(formula), letter: letter, of: names)
    default: false
    }
  }
}
