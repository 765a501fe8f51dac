/// An LTL model checker: decides whether a formula holds on every fair run of a graph.
///
/// The search handles fairness directly, so fairness adds no automaton states. Each counterexample
/// is verified against the formula before it is returned.
package struct GraphChecker: Sendable {
  private let formula: FormulaID
  private let store: FormulaStore
  package let stuttering: StutteringPolicy
  private let maxStates: Int
  private let shouldStop: @Sendable () -> Bool
  /// The automaton of the negated formula.
  private let automaton: Automaton

  /// Translates the negated formula. `maxStates` limits the product states of each check, and
  /// `shouldStop` is polled during it.
  ///
  /// - Throws: ``GraphError/formulaTooLarge``.
  package init(
    _ formula: FormulaID, in store: FormulaStore, stuttering: StutteringPolicy,
    maxStates: Int = .max, shouldStop: @escaping @Sendable () -> Bool = { false }
  ) throws(GraphError) {
    var opposites = store
    let negated = opposites.make(.not, formula)
    guard let automaton = Automaton.translate(negated, in: opposites) else {
      throw .formulaTooLarge
    }
    self.automaton = automaton
    self.formula = formula
    self.store = store
    self.stuttering = stuttering
    self.maxStates = maxStates
    self.shouldStop = shouldStop
  }

  /// Searches the graph for a fair run that violates the formula. The result is deterministic.
  ///
  /// The search stops at the first counterexample, so it may miss a deadlock. It prefers a shorter
  /// counterexample that ends in stuttering, if there is one.
  ///
  /// Without a fair run, every formula holds. Check the formula `false` to detect this.
  ///
  /// - Throws: A ``GraphError`` if the graph does not fit the formula, or has a deadlock.
  package func check<Graph: FairGraph>(_ graph: inout Graph) throws(GraphError) -> GraphCheckResult
  {
    let propositions = graph.propositions
    let fairness = graph.fairness
    if propositions.count > 64 { throw .tooManyPropositions(count: propositions.count) }
    if fairness.count > 64 { throw .tooManyFairnessConstraints(count: fairness.count) }
    for name in store.atomNames(in: formula) where !propositions.contains(name) {
      throw .unknownProposition(name)
    }
    if graph.initialStates.isEmpty { return GraphCheckResult(verdict: .vacuous) }
    var search = ProductSearch(
      automaton, propositions: propositions, fairness: fairness, stuttering: stuttering,
      maxStates: maxStates, shouldStop: shouldStop)
    switch try search.findFairAcceptingSCC(on: &graph) {
    case .empty:
      return GraphCheckResult(
        verdict: .holds, counts: search.counts, reliesOnChance: search.reliesOnChance)
    case .limit: return GraphCheckResult(verdict: .inconclusive, counts: search.counts)
    case .found(let component):
      var walk = try search.buildCounterexample(through: component, on: &graph)
        .withShortestStemAndCycle()
      // Look for a shorter counterexample. Ignore deadlock errors: the verdict is already known.
      let fewest = walk.stem.count + walk.cycle.count - 2
      if fewest >= 0,
        let ending = try? search.findStutteringCounterexample(within: fewest, on: &graph)
      {
        walk = ending
      }
      do {
        let fairness = try walk.verify(
          against: formula, in: store, on: &graph, stuttering: stuttering)
        return GraphCheckResult(
          verdict: .violated, lasso: walk, fairness: fairness, counts: search.counts)
      } catch {
        preconditionFailure("the counterexample is invalid: \(error)")
      }
    }
  }
}

/// The result of checking a formula on a graph.
package struct GraphCheckResult: Hashable, Sendable {
  /// `holds`, `violated`, `vacuous` if the graph has no initial state, or `inconclusive` if the
  /// limit was reached.
  package let verdict: Verdict
  /// The verified counterexample, if the verdict is `violated`.
  package internal(set) var lasso: LassoPath?
  /// The reason why the counterexample satisfies each fairness condition.
  package internal(set) var fairness: [FairnessEvidence] = []
  package internal(set) var counts = SearchStatistics()
  /// Whether the formula holds only because random choices are fair; see ``RandomChoice``.
  package internal(set) var reliesOnChance = false
}

/// Statistics of an emptiness check. They are the same on every machine.
package struct SearchStatistics: Hashable, Sendable {
  /// The number of product states visited.
  package var states = 0
  /// The number of product edges followed.
  package var transitions = 0
  /// The number of strongly connected components (SCCs) completed.
  package var components = 0
  /// The number of SCCs searched again because of strong fairness.
  package var decompositions = 0
  /// The number of edges followed while searching SCCs again.
  package var repeated = 0
}

/// An error that prevents checking a formula on a graph.
public enum GraphError: Error, Hashable, Sendable {
  /// The automaton of the negated formula would be too large.
  case formulaTooLarge
  /// The formula uses a proposition that the graph does not define.
  case unknownProposition(String)
  /// The graph has more than 64 propositions.
  case tooManyPropositions(count: Int)
  /// The graph has more than 64 fairness constraints.
  case tooManyFairnessConstraints(count: Int)
  /// The search reached a deadlock, and runs may not stutter there.
  case deadlock(state: Int)
}
