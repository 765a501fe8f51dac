extension FormulaStore {
  /// Whether every violation of the formula shows after finitely many steps. Decided by its syntax:
  /// once negations are pushed inwards, it has no `F`, `U` or `M`.
  ///
  /// - Source: Sistla, *Safety, liveness and fairness in temporal logic* (FAC 6, 1994).
  package func isSafety(_ formula: FormulaID) -> Bool { !shape(of: formula).hasEventuality }

  /// Whether a finite part of a run can fulfil each eventuality of the formula, as in
  /// `G (p -> F q)` and unlike `F G p` and `G F p`. Decided by its syntax.
  package func hasFiniteWitnesses(_ formula: FormulaID) -> Bool {
    !shape(of: formula).isEndless
  }

  /// Whether the formula awaits one goal, which meets all its open obligations for good. Decided by
  /// its syntax. `F G p` has no such goal, and in `G (F p & F q)` one of two may always be open.
  func hasSingleGoal(_ formula: FormulaID) -> Bool {
    let shape = shape(of: formula)
    return !shape.hasAlways || !shape.awaitsAlways && shape.goals <= 1
  }

  /// Whether the order of the letters in a loop can matter. With only `F` and `G` it cannot.
  package func dependsOnOrderInLoop(_ formula: FormulaID) -> Bool {
    subformulas(of: formula).map(topOperator).contains {
      !$0.isBoolean && ![.eventually, .always, .once, .historically].contains($0)
    }
  }

  /// The future operators of a formula in negation normal form.
  private struct Shape {
    var hasEventuality = false
    var hasAlways = false
    /// Whether the formula demands an eventuality without any condition.
    var isEventuality = false
    /// Whether a `G`, `W` or `R` stands inside an eventuality, or a `G` always renews one.
    var isEndless = false
    /// Whether an eventuality has a `G`, `W` or `R` inside.
    var awaitsAlways = false
    /// The number of eventualities, up to 2. `F p | F q` counts once, because it is `F (p | q)`.
    var goals = 0
    /// Whether the formula is an `F`, or a disjunction of them.
    var isEventually = false
  }

  private func shape(of root: FormulaID) -> Shape {
    // For each subformula, its shape and that of its negation.
    let shapes = fold(root) { (part, operands: [[Shape]]) in
      let op = topOperator(part)
      return [false, true].map { isNegated in
        var shape = Shape()
        let isDisjunction = isNegated ? op == .and : op == .or || op == .implies
        shape.isEventuality = isDisjunction
        shape.isEventually = isDisjunction || op == .not
        var hasAlternative = false
        for (position, both) in operands.enumerated() {
          let flips = op == .not || op == .implies && position == 0
          for inner in op == .iff || op == .xor ? both : [both[flips != isNegated ? 1 : 0]] {
            shape.hasEventuality = shape.hasEventuality || inner.hasEventuality
            shape.hasAlways = shape.hasAlways || inner.hasAlways
            shape.isEndless = shape.isEndless || inner.isEndless
            shape.awaitsAlways = shape.awaitsAlways || inner.awaitsAlways
            let isAlternative = isDisjunction && inner.isEventually && inner.goals == 1
            if !(isAlternative && hasAlternative) {
              shape.goals = min(shape.goals + inner.goals, 2)
            }
            hasAlternative = hasAlternative || isAlternative
            shape.isEventually = shape.isEventually && inner.isEventually
            shape.isEventuality =
              isDisjunction
              ? shape.isEventuality && inner.isEventuality
              : shape.isEventuality || inner.isEventuality
          }
        }
        let isStrong = [.eventually, .until, .strongRelease].contains(op)
        guard isStrong || [.always, .weakUntil, .release].contains(op) else { return shape }
        if isStrong == isNegated {
          shape.hasAlways = true
          shape.isEndless = shape.isEndless || shape.isEventuality && operands.count == 1
        } else {
          shape.awaitsAlways = shape.hasAlways
          shape.goals = min(shape.goals + 1, 2)
          shape.isEventually = operands.count == 1
          shape.hasEventuality = true
          shape.isEventuality = true
          shape.isEndless = shape.isEndless || shape.hasAlways
        }
        return shape
      }
    }
    return shapes[0]
  }
}
