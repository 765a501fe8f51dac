/// Evaluates invariants and reachability properties on letters (bit sets of true propositions).
/// Results are cached, because a search sees the same few letters very often.
struct LetterJudge: Sendable {
  private let properties: [LetterProperty]
  /// The properties that read step propositions, and so must be evaluated on every step.
  let ofSteps: UInt64
  /// The undecided properties, as a bit set.
  var open: UInt64
  private var letters: [UInt64]
  private var answers: [UInt64]

  /// - Precondition: There are 64 properties at most.
  init(_ properties: [LetterProperty], pulses: UInt64) {
    precondition(properties.count <= 64, "\(properties.count) properties where 64 are the most")
    self.properties = properties
    open = properties.isEmpty ? 0 : ~0 >> UInt64(64 - properties.count)
    ofSteps = properties.indices.reduce(0) {
      $0 | (properties[$1].condition.reads & pulses == 0 ? 0 : 1 << UInt64($1))
    }
    (letters, answers) = ([], [])
    letters = Array(repeating: 0, count: 64)
    answers = Array(repeating: ask(0), count: 64)
  }

  /// Returns the invariants that a letter violates and the reachability properties it satisfies.
  mutating func decided(by letter: UInt64) -> UInt64 {
    let place = Int(truncatingIfNeeded: (letter &* 0x9E37_79B9_7F4A_7C15) >> 58)
    if letters[place] != letter {
      letters[place] = letter
      answers[place] = ask(letter)
    }
    return answers[place]
  }

  private func ask(_ letter: UInt64) -> UInt64 {
    properties.indices.reduce(0) {
      let isMet = properties[$1].condition.isMet(letter)
      return $0 | (isMet == (properties[$1].quantity == .sometimes) ? 1 << UInt64($1) : 0)
    }
  }
}
