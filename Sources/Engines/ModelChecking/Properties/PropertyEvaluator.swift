/// Evaluates invariants and reachability properties on letters (bit sets of true propositions).
/// Results are cached, because a search sees the same few letters very often.
struct PropertyEvaluator: Sendable {
  private let properties: [StateProperty]
  /// The properties that read step propositions, and so must be evaluated on every step.
  let stepProperties: UInt64
  /// Whether one of ``stepProperties`` also reads a proposition of states.
  let stepPropertiesReadStates: Bool
  /// The properties without a counterexample or witness so far, as a bit set.
  var undecided: UInt64
  private var letters = [UInt64](repeating: 0, count: 64)
  private var answers: [UInt64] = []

  /// - Precondition: There are 64 properties at most.
  init(_ properties: [StateProperty], pulses: UInt64) {
    precondition(properties.count <= 64, "\(properties.count) properties; the limit is 64")
    self.properties = properties
    undecided = properties.isEmpty ? 0 : ~0 >> UInt64(64 - properties.count)
    stepProperties = properties.indices.reduce(0) {
      $0 | (properties[$1].condition.reads & pulses == 0 ? 0 : 1 << UInt64($1))
    }
    stepPropertiesReadStates = properties.contains {
      $0.condition.reads & pulses != 0 && $0.condition.reads & ~pulses != 0
    }
    answers = Array(repeating: evaluateAllProperties(0), count: 64)
  }

  /// Given the true propositions, returns the violated invariants and reached goals as a bit set.
  mutating func violatedOrReachedProperties(by letter: UInt64) -> UInt64 {
    let position = Int(truncatingIfNeeded: (letter &* 0x9E37_79B9_7F4A_7C15) >> 58)
    if letters[position] != letter {
      letters[position] = letter
      answers[position] = evaluateAllProperties(letter)
    }
    return answers[position]
  }

  /// Returns the properties that a step is first to decide, and marks them as decided.
  ///
  /// - Parameters:
  ///   - row: The step's target state.
  ///   - pulses: The propositions true of the step itself.
  mutating func decideProperties(
    by row: Span<UInt32>, pulses: UInt64 = 0, in system: inout some TransitionSystem
  ) -> UInt64 {
    if undecided == 0 { return 0 }
    let letter = system.truePropositions(in: row) | pulses
    let decided = violatedOrReachedProperties(by: letter) & undecided
    undecided &= ~decided
    return decided
  }

  private func evaluateAllProperties(_ letter: UInt64) -> UInt64 {
    properties.indices.reduce(0) {
      let isMet = properties[$1].condition.isMet(letter)
      return $0 | (isMet == (properties[$1].quantifier == .sometimes) ? 1 << UInt64($1) : 0)
    }
  }
}
