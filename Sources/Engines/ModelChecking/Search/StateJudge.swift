/// Evaluates properties on one state at a time, for sequential searches.
struct StateJudge<System: TransitionSystem> {
  private var judge: LetterJudge
  private let hasPulses: Bool

  init(_ system: System, _ properties: [LetterProperty]) {
    judge = LetterJudge(properties, pulses: system.pulses)
    hasPulses = judge.ofSteps != 0
  }

  /// The undecided properties, as a bit set.
  var open: UInt64 { judge.open }

  /// Returns the properties that a step is first to decide, and marks them as decided.
  ///
  /// - Parameters:
  ///   - row: The step's target state.
  ///   - pulses: The propositions true of the step itself.
  ///   - isNew: Whether the state has not been checked before.
  mutating func decided(
    by row: Span<UInt32>, pulses: UInt64, isNew: Bool, in system: inout System
  ) -> UInt64 {
    let asked = judge.open & (isNew ? ~0 : judge.ofSteps)
    if asked == 0 { return 0 }
    let decided = judge.decided(by: system.letter(of: row) | pulses) & asked
    judge.open &= ~decided
    return decided
  }
}
