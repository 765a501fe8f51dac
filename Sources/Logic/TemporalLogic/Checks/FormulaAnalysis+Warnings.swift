import NocturneDiagnostics

extension FormulaAnalysis {
  /// Returns warnings about likely mistakes in the formula, each with a suggestion.
  ///
  /// The warnings point at `range` in `text`, or at the whole text if `range` is nil.
  package func diagnostics(
    of formula: FormulaID, in store: FormulaStore, _ text: SourceText, at range: Range<Int>? = nil
  ) -> [Diagnostic] {
    var store = store
    var diagnostics: [Diagnostic] = []
    func warn(_ code: LogicDiagnostic, _ message: String, _ hint: String) {
      diagnostics.append(
        Diagnostic(
          in: text, at: range ?? 0..<text.bytes.count, code: code, severity: .warning,
          message: message, hint: hint))
    }
    for part in store.implicationsUnderEventually(in: formula) {
      let isRecurring = store.topOperator(part) == .always
      warn(
        isRecurring ? .recurringImplication : .eventualImplication,
        "\(store.formatFormula(part)) holds "
          + (isRecurring
            ? "whenever the premise fails infinitely often" : "once the premise fails"),
        "perhaps \(store.suggestAlternatives(to: part)) is meant")
    }
    if store.topOperator(formula).arity > 0 {
      if isValid {
        warn(
          .validFormula, "the formula holds on every word, so it constrains nothing",
          "check its parts one by one: a premise may never hold, or a conclusion always")
      }
      if !isSatisfiable {
        warn(
          .unsatisfiableFormula, "the formula holds on no word, so no run can satisfy it",
          "check its parts one by one: two of them may contradict each other")
      }
    }
    if let witness = stutterWitness {
      warn(
        .stutterSensitive, "the formula is not stutter-invariant",
        "it holds on \(witness.holds.asOptions) and not on \(witness.fails.asOptions); without X, 'p, and q as soon as p has ended' is p & (p U q)"
      )
    }
    return diagnostics
  }
}

extension Word {
  /// The command-line options that give this word.
  fileprivate var asOptions: String {
    "--prefix '\(Self.formatLetters(prefix))' --cycle '\(Self.formatLetters(cycle))'"
  }
}

extension FormulaStore {
  /// The parts `F (p -> q)` and `G F (p -> q)`: likely mistakes, since a false p satisfies them.
  fileprivate func implicationsUnderEventually(in formula: FormulaID) -> [FormulaID] {
    let parts = subformulas(of: formula)
    // Report `G F (p -> q)` once, not again for its inner `F`.
    var isUnderAlways = [Bool](repeating: false, count: Int(formula.index) + 1)
    for part in parts where topOperator(part) == .always {
      isUnderAlways[Int(leftOperand(part).index)] = true
    }
    return parts.filter { part in
      let isRecurring = topOperator(part) == .always
      let goal = isRecurring ? leftOperand(part) : part
      return topOperator(goal) == .eventually && topOperator(leftOperand(goal)) == .implies
        && (isRecurring || !isUnderAlways[Int(part.index)])
    }
  }

  /// Two formulas that the author of such a part may have intended, for the hint.
  fileprivate mutating func suggestAlternatives(to part: FormulaID) -> String {
    let isRecurring = topOperator(part) == .always
    let implication = leftOperand(isRecurring ? leftOperand(part) : part)
    let premise = leftOperand(implication)
    let conclusion = rightOperand(implication)
    let later = make(.eventually, conclusion)
    let response = make(.always, make(.implies, premise, later))
    let other =
      isRecurring
      ? make(.implies, make(.always, make(.eventually, premise)), make(.always, later))
      : make(.eventually, make(.and, premise, conclusion))
    return "'\(formatFormula(response))' or '\(formatFormula(other))'"
  }
}
