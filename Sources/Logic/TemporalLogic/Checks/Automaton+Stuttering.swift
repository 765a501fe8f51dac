/// Two stutter-equivalent words, only one of which satisfies a formula.
package struct StutteringCounterexample: Equatable, Sendable {
  package let holds: Word
  package let fails: Word
}

/// The result of a stutter-invariance check.
enum StutterInvarianceResult: Sendable {
  case invariant
  case sensitive(StutteringCounterexample)
  /// An intermediate automaton exceeded the size limit.
  case undecided
}

extension Automaton {
  /// Decides whether the language is stutter-invariant.
  ///
  /// It is not if removing repeated letters turns an accepted word into a rejected word, or the
  /// reverse.
  ///
  /// - Parameter negation: The complement automaton, with the same atoms in the same order.
  /// - Source: Michaud and Duret-Lutz, *Practical stutter-invariance checks for ω-regular
  ///   languages* (SPIN 2015), §4.
  func checkStutterInvariance(negation: Automaton, limit: Int = 100_000) -> StutterInvarianceResult
  {
    let isSmaller = stateCount <= negation.stateCount
    let (small, large) = isSmaller ? (self, negation) : (negation, self)
    for (first, other, holdsOnLonger) in [(small, large, isSmaller), (large, small, !isSmaller)] {
      guard var shortened = first.closedUnderStutterRemoval(limit: 10 * limit),
        let both = shortened.product(other, limit: limit)
      else { return .undecided }
      guard let short = both.findAcceptedWord() else { continue }
      var repeated = first
      guard let longer = repeated.product(first.automatonOfStutteredWord(short), limit: limit)
      else {
        return .undecided
      }
      guard let long = longer.findAcceptedWord() else {
        preconditionFailure("a destuttered word has no accepted original")
      }
      return .sensitive(
        holdsOnLonger
          ? StutteringCounterexample(holds: long, fails: short)
          : StutteringCounterexample(holds: short, fails: long))
    }
    return .invariant
  }

  /// An automaton that accepts `word` with each letter repeated any finite number of times.
  private func automatonOfStutteredWord(_ word: Word) -> Automaton {
    let letters = word.prefix + word.cycle
    var result = self
    result.edges = []
    result.initial = 0
    result.markCount = 1
    for (position, letter) in letters.enumerated() {
      var label = BDD.always
      for (number, atom) in atoms.enumerated() {
        label = result.diagrams.and(
          label, result.diagrams.makeLiteral(number, letter.contains(atom)))
      }
      let next = position + 1 < letters.count ? position + 1 : word.prefix.count
      result.edges.append([.init(label, 0, to: position), .init(label, 1, to: next)])
    }
    return result
  }

  /// Closes the language under removal of repeated letters. Each path that reads one letter
  /// repeatedly becomes a single edge, with all the marks of the path.
  private func closedUnderStutterRemoval(limit: Int) -> Automaton? {
    // The cost is at least quadratic in the number of states.
    if stateCount > 4_096 { return nil }
    var result = self
    var steps = 0
    for state in edges.indices {
      // The paths found so far, by target state: their acceptance marks and their labels.
      var reached = [[(marks: UInt64, label: BDD)]](repeating: [], count: stateCount)
      var pending = edges[state]
      while let edge = pending.popLast() {
        steps += 1
        if steps > limit { return nil }
        var label = edge.label
        for known in reached[edge.target] where known.marks & edge.marks == edge.marks {
          label = result.diagrams.andNot(label, known.label)
        }
        if label == .never { continue }
        if let index = reached[edge.target].firstIndex(where: { $0.marks == edge.marks }) {
          let known = reached[edge.target][index].label
          reached[edge.target][index].label = result.diagrams.or(known, label)
        } else {
          reached[edge.target].append((edge.marks, label))
        }
        for next in edges[edge.target] {
          let both = result.diagrams.and(label, next.label)
          if both != .never {
            pending.append(.init(both, edge.marks | next.marks, to: next.target))
          }
        }
      }
      result.edges[state] = reached.enumerated().flatMap { target, labels in
        labels.map { Edge($0.label, $0.marks, to: target) }
      }
    }
    return result
  }
}
