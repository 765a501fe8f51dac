extension FormulaStore {
  /// Rebuilds a formula bottom-up, and flattens nested `and` and nested `or`.
  ///
  /// Calls `make` with each operator and its rebuilt operands.
  package mutating func rebuildBottomUp(
    _ root: FormulaID, _ make: (inout FormulaStore, Operator, [FormulaID]) -> FormulaID
  ) -> FormulaID {
    let parts = subformulas(of: root)
    // An `&` directly inside an `&` is merged into it, and is not rebuilt. The same holds for `|`.
    var isNeeded = [Bool](repeating: false, count: Int(root.index) + 1)
    isNeeded[Int(root.index)] = true
    for part in parts {
      for operand in operands(part) where !isSameConnective(operand, of: part) {
        isNeeded[Int(operand.index)] = true
      }
    }
    var result = [FormulaID](repeating: root, count: Int(root.index) + 1)
    for part in parts where isNeeded[Int(part.index)] {
      let op = topOperator(part)
      result[Int(part.index)] =
        op.arity == 0
        ? part : make(&self, op, flattenedOperands(of: part).map { result[Int($0.index)] })
    }
    return result[Int(root.index)]
  }

  func isSameConnective(_ operand: FormulaID, of whole: FormulaID) -> Bool {
    let op = topOperator(whole)
    return (op == .and || op == .or) && topOperator(operand) == op
  }

  /// The operands of a formula, with nested `and` or nested `or` flattened.
  private func flattenedOperands(of whole: FormulaID) -> [FormulaID] {
    var links: [FormulaID] = []
    var pending = [FormulaID](operands(whole).reversed())
    while let next = pending.popLast() {
      if isSameConnective(next, of: whole) {
        pending += operands(next).reversed()
      } else {
        links.append(next)
      }
    }
    return links
  }
}
