/// The four-valued (RV-LTL) verdict of a formula on a finite prefix of a run.
///
/// - Source: Bauer, Leucker and Schallhart, *Comparing LTL semantics for runtime verification* (J.
///   Logic and Computation 20, 2010): RV-LTL.
public enum RunVerdict: String, CaseIterable, Sendable {
  /// Every continuation satisfies the formula.
  case `true`
  /// Every continuation violates the formula.
  case `false`
  /// Undecided, but the formula would hold if the run ended here.
  case presumablyTrue = "presumably_true"
  /// Undecided, but the formula would fail if the run ended here: an obligation is pending.
  case presumablyFalse = "presumably_false"

  /// Refines a three-valued verdict. `holds` is the formula's value on the prefix as a finite word,
  /// with a strong `X`.
  public init(_ prefix: PrefixVerdict, holdsSoFar holds: Bool) {
    self =
      switch prefix {
      case .true: .true
      case .false: .false
      case .inconclusive: holds ? .presumablyTrue : .presumablyFalse
      }
  }

  /// Whether no continuation can change the verdict.
  public var isFinal: Bool { self == .true || self == .false }

  /// The corresponding three-valued verdict.
  public var prefix: PrefixVerdict {
    self == .true ? .true : self == .false ? .false : .inconclusive
  }

  /// The verdict after each letter. States are computed on demand, so this also works for formulas
  /// that have no ``MonitorTable``.
  ///
  /// - Returns: Nil if the automata or BDDs are too large.
  public static func verdictsOfAllPrefixes(
    _ letters: [[String]], of formula: FormulaID, in store: FormulaStore
  ) -> [RunVerdict]? {
    guard var prefix = PrefixMonitor(formula, in: store) else { return nil }
    var progression = FormulaProgression(formula, in: store)
    var state = progression.initial
    let verdicts = letters.map { letter in
      prefix.observeStep(letter)
      if prefix.verdict == .inconclusive {
        state = progression.successor(state) { letter.contains($0) }
      }
      return RunVerdict(prefix.verdict, holdsSoFar: progression.holdsIfTraceEndsHere(state))
    }
    return progression.isExhausted ? nil : verdicts
  }
}
