/// The trade-off between translation time and automaton size.
public enum TranslationEffort: String, CaseIterable, Sendable {
  /// Simplifies the formula, tries several constructions, and reduces the results.
  case full
  /// Translates once and only removes useless states. Faster, but the automaton is larger.
  case quick
}
