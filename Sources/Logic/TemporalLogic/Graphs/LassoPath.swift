/// An infinite path in a ``FairGraph``: a stem, then a cycle.
package struct LassoPath: Hashable, Sendable {
  /// A graph step with its source state.
  package struct Step: Hashable, Sendable {
    package var source: Int
    package var step: GraphStep
    package var isStutter: Bool

    package init(from source: Int, _ step: GraphStep, isStutter: Bool = false) {
      self.source = source
      self.step = step
      self.isStutter = isStutter
    }
  }

  /// The steps before the cycle; may be empty.
  package var stem: [Step]
  /// The steps that repeat forever.
  package var cycle: [Step]

  /// The same infinite run, written with the shortest cycle and then the shortest stem.
  func withShortestStemAndCycle() -> LassoPath {
    var cycle = cycle
    for period in 1..<max(1, cycle.count) where cycle.count % period == 0 {
      if (period..<cycle.count).allSatisfy({ cycle[$0] == cycle[$0 - period] }) {
        cycle.removeLast(cycle.count - period)
        break
      }
    }
    if cycle.isEmpty { return self }
    // Fold the end of the stem into the cycle as far as their steps match.
    var folded = 0
    while folded < stem.count,
      stem[stem.count - 1 - folded] == cycle[cycle.count - 1 - folded % cycle.count]
    {
      folded += 1
    }
    let turn = cycle.count - folded % cycle.count
    return LassoPath(stem: stem.dropLast(folded), cycle: Array(cycle[turn...] + cycle[..<turn]))
  }

  /// Returns the propositions that hold at each step of the path.
  ///
  /// - Parameter propositions: The name of each bit of ``GraphStep/letter``.
  package func propositionTrace(_ propositions: [String]) -> Word {
    func truePropositions(_ step: Step) -> [String] {
      if step.step.letter == 0 { return [] }
      return propositions.indices.filter { step.step.letter >> UInt64($0) & 1 == 1 }
        .map { propositions[$0] }
    }
    return Word(prefix: stem.map(truePropositions), cycle: cycle.map(truePropositions))
  }
}
