public import Diagnostics

extension FormulaAnalysis {
  /// Returns warnings about likely mistakes in the formula, each with a suggestion.
  ///
  /// The warnings point at `range` in `text`, or at the whole text if `range` is nil.
  public func diagnostics(
    of formula: FormulaID, in store: FormulaStore, _ text: SourceText, at range: Range<Int>? = nil
  ) -> [Diagnostic] {
    var store = store
    var diagnostics: [Diagnostic] = []
    func warn(_ code: LogicDiagnostic, _ message: String, _ hint: String) {
      diagnostics.append(
        Diagnostic(
          in: text, at: range ?? 0..<text.bytes.count, code: code, severity: .warning,
          message: message,
          hint: hint))
    }
    for suspect in Self.findImplicationsUnderF(formula, store) {
      let readings = suspect.suggestedAlternatives(&store)
      warn(suspect.code, suspect.message(store), "perhaps \(readings) is meant")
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
      let (holds, fails) = (
        Self.formatAsCommandLineOptions(witness.holds),
        Self.formatAsCommandLineOptions(witness.fails)
      )
      warn(
        .stutterSensitive, "the formula is not stutter-invariant",
        "it holds on \(holds) and not on \(fails); without X, 'p, and q as soon as p has ended' is p & (p U q)"
      )
    }
    return diagnostics
  }

  private static func formatAsCommandLineOptions(_ word: Word) -> String {
    "--prefix '\(Word.formatLetters(word.prefix))' --cycle '\(Word.formatLetters(word.cycle))'"
  }

  // MARK: Implications under F

  /// `F (p -> q)` or `G F (p -> q)`: likely mistakes, since a false p satisfies them.
  private struct ImplicationUnderEventually {
    let formula: FormulaID
    let premise: FormulaID
    let conclusion: FormulaID
    let isRecurring: Bool

    var code: LogicDiagnostic { isRecurring ? .recurringImplication : .eventualImplication }

    func message(_ store: FormulaStore) -> String {
      "\(store.formatFormula(formula)) holds "
        + (isRecurring ? "whenever the premise fails infinitely often" : "once the premise fails")
    }

    /// Two formulas that the author may have intended, for the hint.
    func suggestedAlternatives(_ store: inout FormulaStore) -> String {
      let later = store.make(.eventually, conclusion)
      let response = store.make(.always, store.make(.implies, premise, later))
      let sooner = store.make(.eventually, premise)
      let other =
        isRecurring
        ? store.make(.implies, store.make(.always, sooner), store.make(.always, later))
        : store.make(.eventually, store.make(.and, premise, conclusion))
      return "'\(store.formatFormula(response))' or '\(store.formatFormula(other))'"
    }
  }

  private static func findImplicationsUnderF(
    _ formula: FormulaID, _ store: FormulaStore
  ) -> [ImplicationUnderEventually] {
    var found: [ImplicationUnderEventually] = []
    let parts = store.subformulas(of: formula)
    // Report `G F (p -> q)` once, not again for its inner `F`.
    var isUnderAlways = [Bool](repeating: false, count: Int(formula.index) + 1)
    for part in parts where store.topOperator(part) == .always {
      isUnderAlways[Int(store.leftOperand(part).index)] = true
    }
    for part in parts {
      let isRecurring = store.topOperator(part) == .always
      let goal = isRecurring ? store.leftOperand(part) : part
      guard store.topOperator(goal) == .eventually,
        isRecurring || !isUnderAlways[Int(part.index)]
      else {
        continue
      }
      let implication = store.leftOperand(goal)
      guard store.topOperator(implication) == .implies else { continue }
      found.append(
        ImplicationUnderEventually(
          formula: part, premise: store.leftOperand(implication),
          conclusion: store.rightOperand(implication), isRecurring: isRecurring))
    }
    return found
  }
}
