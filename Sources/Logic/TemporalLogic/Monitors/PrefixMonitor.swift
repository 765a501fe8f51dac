/// The three-valued (LTL₃) verdict of a formula on a finite prefix.
public enum PrefixVerdict: String, CaseIterable, Sendable {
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
public struct PrefixMonitor: Sendable {
  private let automata: FormulaAndNegationAutomata
  private var states: FormulaAndNegationAutomata.StateSets

  /// Fails if the formula's automata are too large.
  public init?(_ formula: FormulaID, in store: FormulaStore) {
    guard let automata = FormulaAndNegationAutomata(formula, in: store) else { return nil }
    (self.automata, states) = (automata, automata.initial)
  }

  /// Consumes a letter, given as the names of the true propositions.
  public mutating func observeStep(_ letter: [String]) {
    states = automata.successor(states) { letter.contains($0) }
  }

  /// The verdict on the letters consumed so far.
  public var verdict: PrefixVerdict { states.verdict }
}

/// The automata of a formula and its negation, run on sets of states. A set becomes empty once its
/// automaton accepts no continuation.
struct FormulaAndNegationAutomata: Sendable {
  /// The current states of both automata, each in ascending order.
  struct StateSets: Sendable {
    var (holding, failing): ([Int], [Int])

    var verdict: PrefixVerdict {
      failing.isEmpty ? .true : holding.isEmpty ? .false : .inconclusive
    }
  }

  private let (holds, fails): (Automaton, Automaton)

  /// Fails if either automaton is too large.
  init?(_ formula: FormulaID, in store: FormulaStore) {
    var store = store
    let negated = store.make(.not, formula)
    guard let holds = Automaton.translate(formula, in: store),
      let fails = Automaton.translate(negated, in: store)
    else { return nil }
    (self.holds, self.fails) = (holds, fails)
  }

  var initial: StateSets {
    StateSets(
      holding: holds.isEmpty ? [] : [holds.initial], failing: fails.isEmpty ? [] : [fails.initial])
  }

  /// Advances both automata by one letter. `value` gives the truth value of a named proposition.
  func successor(_ states: StateSets, _ value: (String) -> Bool) -> StateSets {
    StateSets(
      holding: holds.successors(of: states.holding) { value(holds.atoms[$0]) },
      failing: fails.successors(of: states.failing) { value(fails.atoms[$0]) })
  }
}

extension Automaton {
  /// The successors under one letter. `value` gives the truth value for an index into ``atoms``.
  fileprivate func successors(of states: [Int], by value: (Int) -> Bool) -> [Int] {
    var isNext = [Bool](repeating: false, count: stateCount)
    for state in states {
      for edge in edges[state] where diagrams.evaluate(edge.label, value) {
        isNext[edge.target] = true
      }
    }
    return isNext.indices.filter { isNext[$0] }
  }
}
