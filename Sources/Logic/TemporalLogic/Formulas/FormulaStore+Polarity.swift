extension FormulaStore {
  /// Whether every violation of the formula shows after finitely many steps. Decided by its syntax:
  /// once negations are pushed inwards, it has no `F`, `U` or `M`.
  ///
  /// - Source: Sistla, *Safety, liveness and fairness in temporal logic* (FAC 6, 1994).
  public func isSafety(_ formula: FormulaID) -> Bool { !shape(of: formula).hasEventuality }

  /// Whether a finite part of a run can fulfil each eventuality of the formula, as in
  /// `G (p -> F q)` and unlike `F G p`. Decided by its syntax.
  public func hasFiniteWitnesses(_ formula: FormulaID) -> Bool {
    !shape(of: formula).hasAlwaysInside
  }

  /// The future operators of a formula in negation normal form.
  private struct Shape {
    var hasEventuality = false
    var hasAlways = false
    /// Whether a `G`, `W` or `R` stands inside an eventuality.
    var hasAlwaysInside = false
  }

  private func shape(of root: FormulaID) -> Shape {
    // For each subformula, its shape and that of its negation.
    var shapes = [[Shape]](repeating: [], count: Int(root.index) + 1)
    for part in subformulas(of: root) {
      let op = topOperator(part)
      shapes[Int(part.index)] = [false, true].map { isNegated in
        var shape = Shape()
        for (position, operand) in operands(part).enumerated() {
          let flips = op == .not || op == .implies && position == 0
          let both = shapes[Int(operand.index)]
          for inner in op == .iff || op == .xor ? both : [both[flips != isNegated ? 1 : 0]] {
            shape.hasEventuality = shape.hasEventuality || inner.hasEventuality
            shape.hasAlways = shape.hasAlways || inner.hasAlways
            shape.hasAlwaysInside = shape.hasAlwaysInside || inner.hasAlwaysInside
          }
        }
        let isStrong = [.eventually, .until, .strongRelease].contains(op)
        guard isStrong || [.always, .weakUntil, .release].contains(op) else { return shape }
        if isStrong == isNegated {
          shape.hasAlways = true
        } else {
          shape.hasEventuality = true
          shape.hasAlwaysInside = shape.hasAlwaysInside || shape.hasAlways
        }
        return shape
      }
    }
    return shapes[Int(root.index)][0]
  }
}
