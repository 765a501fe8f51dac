public import Diagnostics

/// The result of vacuity detection: whether a formula holds regardless of some subformula.
public enum Vacuity: Sendable {
  /// The formula does not hold, so vacuity does not apply.
  case fails
  /// Every subformula affects the result. Operands of `xor` and `<->` are not tested.
  case notVacuous
  /// The maximal subformulas that do not affect the result, longest first.
  case vacuous([VacuousSubformula])
  /// No vacuity was found, but some subformulas could not be tested.
  case undecided
}

/// An occurrence of a subformula that can be replaced by anything without violating the formula.
public struct VacuousSubformula: Hashable, Sendable {
  /// The reason why the subformula does not affect the result.
  public enum Reason: Hashable, Sendable {
    /// Every formula holds, even `false`, because there is no fair run.
    case noRuns
    /// The subformula is the conclusion of an implication whose premise never holds.
    case premiseNeverHolds
    /// The subformula is the premise of an implication whose conclusion always holds.
    case conclusionAlwaysHolds
    /// The subformula is not an operand of an implication.
    case doesNotMatter
  }

  /// An index into ``LocatedFormula/occurrences``.
  public let occurrence: Int
  public let text: String
  /// The byte range in the source text.
  public let range: Range<Int>
  public let meaning: Reason
}

extension LocatedFormula {
  /// The maximum number of subformula occurrences tested for vacuity.
  public static let maxTestedOccurrences = 1_000

  /// Finds subformulas that do not affect whether the formula holds.
  ///
  /// Replaces each occurrence by `false`, or by `true` if its polarity is negative. If this
  /// stronger formula still holds, the occurrence is vacuous.
  ///
  /// - Parameter holds: Checks a formula; returns nil if undecided.
  /// - Source: Beer, Ben-David, Eisner and Rodeh, *Efficient detection of vacuity in ACTL formulas*
  ///   (CAV 1997); Kupferman and Vardi, *Vacuity detection in temporal model checking* (STTT 4,
  ///   2003), theorem 1.
  public func checkVacuity<Failure: Error>(
    _ holds: (FormulaID, FormulaStore) throws(Failure) -> Bool?
  ) throws(Failure) -> Vacuity {
    guard let formulaHolds = try holds(formula, store) else { return .undecided }
    if !formulaHolds { return .fails }
    var idle: [VacuousSubformula] = []
    var (tested, isComplete) = (0, true)
    var pending: [(occurrence: Int, isPositive: Bool, parent: Int?)] = [
      (occurrences.count - 1, true, nil)
    ]
    while let (number, isPositive, parent) = pending.popLast() {
      let part = occurrences[number].formula
      // Do not report constants: the author wrote them on purpose.
      if part == FormulaStore.true || part == FormulaStore.false { continue }
      // A bounded operator expands to copies of its operand. Report the operand once.
      if idle.contains(where: { $0.occurrence == number }) { continue }
      if tested == Self.maxTestedOccurrences {
        isComplete = false
        break
      }
      tested += 1
      var changed = store
      let strongest = isPositive ? FormulaStore.false : FormulaStore.true
      let stronger = replacingSubformula(number, by: strongest, in: &changed)
      let answer = try holds(stronger, changed)
      if answer == nil { isComplete = false }
      if answer == true {
        idle.append(makeVacuousSubformula(number, parent))
      } else {
        pending += operandsWithPolarity(of: number, isPositive).reversed().map { ($0, $1, number) }
      }
    }
    if idle.isEmpty { return isComplete ? .notVacuous : .undecided }
    // Sort longest first, then by position.
    return .vacuous(
      idle.sorted { ($1.range.count, $0.range.lowerBound) < ($0.range.count, $1.range.lowerBound) })
  }

  /// The operands with their polarities. Empty for `xor` and `<->`, whose polarity is mixed.
  private func operandsWithPolarity(of number: Int, _ isPositive: Bool) -> [(Int, Bool)] {
    let operands = occurrences[number].operands
    switch store.topOperator(occurrences[number].formula) {
    case .xor, .iff: return []
    case .not: return [(operands[0], !isPositive)]
    case .implies: return [(operands[0], !isPositive), (operands[1], isPositive)]
    default: return operands.map { ($0, isPositive) }
    }
  }

  private func makeVacuousSubformula(_ number: Int, _ parent: Int?) -> VacuousSubformula {
    var meaning = VacuousSubformula.Reason.doesNotMatter
    if let parent, store.topOperator(occurrences[parent].formula) == .implies {
      meaning =
        occurrences[parent].operands[1] == number ? .premiseNeverHolds : .conclusionAlwaysHolds
    } else if parent == nil {
      meaning = .noRuns
    }
    return VacuousSubformula(
      occurrence: number,
      text: store.formatFormula(
        occurrences[number].formula, maxLength: WordExplanation.maxTextLength),
      range: occurrences[number].range, meaning: meaning)
  }

  /// Detects vacuity over the fair runs of a graph.
  public func checkVacuity<Graph: FairGraph>(
    on graph: inout Graph, stuttering: StutteringPolicy, maxStates: Int = .max
  ) throws(GraphError) -> Vacuity {
    try checkVacuity { (formula, store) throws(GraphError) in
      let checker = try GraphChecker(
        formula, in: store, stuttering: stuttering, maxStates: maxStates)
      switch try checker.check(&graph).verdict {
      case .holds, .vacuous: return true
      case .violated: return false
      default: return nil
      }
    }
  }

  /// Detects vacuity over a set of words.
  public func checkVacuity(on words: [Word]) -> Vacuity {
    checkVacuity { formula, store in
      words.allSatisfy { WordEvaluator(formula, in: store, on: $0).holds }
    }
  }

  public func vacuityWarning(_ part: VacuousSubformula) -> Diagnostic {
    let (message, hint) =
      switch part.meaning {
      case .noRuns:
        ("the formula holds vacuously", "false holds as well: there is no run")
      case .premiseNeverHolds:
        ("'\(part.text)' is never required", "the premise of its implication never holds there")
      case .conclusionAlwaysHolds:
        (
          "'\(part.text)' does not matter",
          "the conclusion of its implication holds with and without it"
        )
      case .doesNotMatter:
        ("'\(part.text)' does not matter", "the formula holds with anything in its place")
      }
    return Diagnostic(
      in: text, at: part.range, code: LogicDiagnostic.idlePart, severity: .warning,
      message: message,
      hint: hint)
  }
}
