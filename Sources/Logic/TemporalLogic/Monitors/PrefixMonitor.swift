/// The three-valued (LTL₃) verdict of a formula on a finite prefix.
package enum PrefixVerdict: String, CaseIterable, Sendable {
  /// Every continuation satisfies the formula.
  case `true`
  /// Every continuation violates the formula.
  case `false`
  /// Some continuations satisfy the formula, and others violate it.
  case inconclusive
}

/// An LTL₃ monitor: gives a final verdict as soon as no continuation can change it.
///
/// - Source: Bauer, Leucker and Schallhart, *Runtime verification for LTL and TLTL* (TOSEM 20,
///   2011), §3.
package struct PrefixMonitor: Sendable {
  /// The automata of the formula and of its negation.
  private let (holds, fails): (Automaton, Automaton)
  /// The current states of each, ascending. None is left once it accepts no continuation.
  private(set) var holding: [Int]
  private(set) var failing: [Int]

  /// Fails if the formula's automata are too large.
  package init?(_ formula: FormulaID, in store: FormulaStore) {
    var store = store
    let negated = store.make(.not, formula)
    guard let holds = Automaton.translate(formula, in: store),
      let fails = Automaton.translate(negated, in: store)
    else { return nil }
    self.holds = holds
    self.fails = fails
    holding = holds.isEmpty ? [] : [holds.initial]
    failing = fails.isEmpty ? [] : [fails.initial]
  }

  /// Consumes a letter, given as the names of the true propositions.
  package mutating func observeStep(_ letter: [String]) {
    holding = holds.successors(of: holding, by: letter)
    failing = fails.successors(of: failing, by: letter)
  }

  /// The verdict on the letters consumed so far.
  package var verdict: PrefixVerdict {
    failing.isEmpty ? .true : holding.isEmpty ? .false : .inconclusive
  }
}

extension Automaton {
  fileprivate func successors(of states: [Int], by letter: [String]) -> [Int] {
    var isNext = [Bool](repeating: false, count: stateCount)
    for state in states {
      for edge in edges[state] where diagrams.evaluate(edge.label, { letter.contains(atoms[$0]) }) {
        isNext[edge.target] = true
      }
    }
    return isNext.indices.filter { isNext[$0] }
  }
}
