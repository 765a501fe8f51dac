/// Evaluates properties on one state at a time, for sequential searches.
struct StateChecker<System: TransitionSystem> {
  private var evaluator: PropertyEvaluator

  init(_ system: System, _ properties: [StateProperty]) {
    evaluator = PropertyEvaluator(properties, pulses: system.pulses)
  }

  /// The properties without a counterexample or witness so far, as a bit set.
  var undecided: UInt64 { evaluator.undecided }

  /// Returns the properties that a step is first to decide, and marks them as decided.
  ///
  /// - Parameters:
  ///   - row: The step's target state.
  ///   - pulses: The propositions true of the step itself.
  ///   - isNew: Whether the state has not been checked before.
  mutating func checkProperties(
    by row: Span<UInt32>, pulses: UInt64, isNew: Bool, in system: inout System
  ) -> UInt64 {
    let asked = evaluator.undecided & (isNew ? ~0 : evaluator.stepProperties)
    if asked == 0 { return 0 }
    let decided =
      evaluator.violatedOrReachedProperties(by: system.truePropositions(in: row) | pulses) & asked
    evaluator.undecided &= ~decided
    return decided
  }
}
