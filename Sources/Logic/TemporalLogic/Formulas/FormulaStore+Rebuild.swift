extension FormulaStore {
  /// Rebuilds a formula bottom-up, and flattens nested `and` and nested `or`.
  ///
  /// Calls `make` with each operator and its rebuilt operands.
  public mutating func rebuilt(
    _ root: FormulaID, _ make: (inout FormulaStore, Operator, [FormulaID]) -> FormulaID
  ) -> FormulaID {
    let parts = parts(of: root)
    // Skip subformulas that are only ever flattened into their parent.
    var isNeeded = [Bool](repeating: false, count: Int(root.index) + 1)
    isNeeded[Int(root.index)] = true
    for part in parts {
      for operand in operands(part) where !isLink(operand, of: part) {
        isNeeded[Int(operand.index)] = true
      }
    }
    var made = [FormulaID](repeating: root, count: Int(root.index) + 1)
    for part in parts where isNeeded[Int(part.index)] {
      let form = form(part)
      made[Int(part.index)] =
        form.arity == 0 ? part : make(&self, form, links(of: part).map { made[Int($0.index)] })
    }
    return made[Int(root.index)]
  }

  /// Substitutes `other` for each occurrence of `part`, and applies the trivial identities.
  mutating func replacing(_ part: FormulaID, in root: FormulaID, by other: FormulaID) -> FormulaID {
    let parts = parts(of: root)
    if parts.first(where: { $0 >= part }) != part { return root }
    var made = [FormulaID](repeating: root, count: Int(root.index) + 1)
    for piece in parts {
      if piece == part {
        made[Int(piece.index)] = other
      } else {
        let operands = operands(piece)
        made[Int(piece.index)] =
          operands.isEmpty ? piece : trivial(form(piece), operands.map { made[Int($0.index)] })
      }
    }
    return made[Int(root.index)]
  }

  private func isLink(_ operand: FormulaID, of whole: FormulaID) -> Bool {
    let form = form(whole)
    return (form == .and || form == .or) && self.form(operand) == form
  }

  /// The operands of a formula, with nested `and` or nested `or` flattened.
  private func links(of whole: FormulaID) -> [FormulaID] {
    var links: [FormulaID] = []
    var pending = [FormulaID](operands(whole).reversed())
    while let next = pending.popLast() {
      if isLink(next, of: whole) {
        pending += operands(next).reversed()
      } else {
        links.append(next)
      }
    }
    return links
  }
}
