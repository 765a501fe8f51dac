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
  package init(_ prefix: PrefixVerdict, holdsSoFar holds: Bool) {
    self =
      switch prefix {
      case .true: .true
      case .false: .false
      case .inconclusive: holds ? .presumablyTrue : .presumablyFalse
      }
  }

  /// Whether no continuation can change the verdict.
  package var isFinal: Bool { self == .true || self == .false }
}
