import NocturneDeterminism
import NocturneModelChecking
import NocturneTemporalLogic

extension ClusterSystem {
  /// Checks temporal formulas on all fair runs, by the product with an automaton.
  ///
  /// A run is fair if it takes every input of a correct node that would otherwise stay pending for
  /// ever. A run is *cut* if a limit withholds such an input for ever. A cut run is never a
  /// counterexample, but it makes the verdict inconclusive if it leaves the formula open.
  /// The random choices of correct nodes are fair too; see `RandomChoice`.
  ///
  /// A formula is over ``propositions``, or it is that of the property over facts with the same
  /// name. A quantified one is checked for each binding that occurs.
  /// - Precondition: ``ClusterSetting/isFair`` is set.
  package func checkLiveness(_ properties: [TemporalProperty], _ limits: SearchLimits)
    throws(ExplorationError) -> Exploration
  {
    precondition(isFair, "the system has no idle moves")
    var graph = RunGraph(of: self, limits)
    var results = [PropertyResult]()
    var limit = graph.limit
    for property in properties {
      var result = try check(property, on: &graph, limits)
      if limit == nil, result.evidence.coverage == .partial {
        limit = limits.shouldStop() ? .time : .states
      }
      if graph.limit != nil { result.evidence.coverage = .partial }
      results.append(result)
    }
    return Exploration(counts: graph.counts, limit: limit, properties: results)
  }

  /// Returns the formula that also fails if a cut leaves it open, and the one that any cut excuses.
  ///
  /// Adds their atoms, of which the cut is the last, and sets the others in the instances' letters.
  private func formulasWithCuts(
    for property: TemporalProperty, in store: inout FormulaStore, atoms: inout [String],
    instances: inout [[UInt64]]
  ) -> (settled: FormulaID, excused: FormulaID) {
    func recurs(_ name: String) -> FormulaID {
      atoms.append(name)
      let atom = store.makeAtom(name)
      return store.make(.always, store.make(.eventually, atom))
    }
    // Where a run is cut, `G (p -> F q)` is settled if no q is awaited, unless p can await it
    // again. `F G p` and `G F p` are never settled.
    let formula = property.formula
    let standing = property.standingLetters
    let isFinite = store.hasFiniteWitnesses(formula)
    var isStanding: FormulaID?
    if isFinite, standing.contains(true) {
      let bit = UInt64(1) << atoms.count
      instances = instances.map { $0.map { standing[Int($0) % standing.count] ? $0 | bit : $0 } }
      isStanding = recurs("\u{1}standing")
    }
    let isCut = recurs("\u{1}cut")
    let isOpen = isStanding.map { store.make(.and, $0, isCut) } ?? isCut
    let settled =
      isFinite && isStanding == nil ? formula : store.make(.and, formula, store.make(.not, isOpen))
    return (settled, store.make(.or, formula, isCut))
  }

  private func check(_ property: TemporalProperty, on graph: inout RunGraph, _ limits: SearchLimits)
    throws(ExplorationError) -> PropertyResult
  {
    // The time may run out before the nodes have started.
    if graph.counts.initial == 0 { return PropertyResult(property.name, coverage: .partial) }
    var store = property.store
    let formula = property.formula
    let labels = graph.labels.values
    var instances = [labels.map(\.predicates)]
    graph.propositions = propositions
    if let index = factProperties.firstIndex(of: property.name) {
      graph.propositions = store.atomNames(in: formula)
      instances = shared { $0.typed.monitors.instances(of: index) }.reduce(into: []) {
        distinct, letters in
        let instance = labels.map { letters[Int($0.monitor)] }
        if !distinct.contains(instance) { distinct.append(instance) }
      }
    }
    let (settled, excused) = formulasWithCuts(
      for: property, in: &store, atoms: &graph.propositions, instances: &instances)
    var result = PropertyResult(property.name, coverage: .complete)
    let checkers = try [settled, excused].map { formula throws(ExplorationError) in
      do throws(GraphError) {
        return try GraphChecker(
          formula, in: store, stuttering: .everywhere, maxStates: limits.states,
          shouldStop: limits.shouldStop)
      } catch { throw .graph(error) }
    }
    for letters in instances {
      graph.letters = letters
      graph.cutsLoopsBeforeGST = false
      var outcome: GraphCheckResult
      do {
        outcome = try checkers[0].check(&graph)
        if outcome.verdict == .violated {
          result.evidence.run = .stoppedByBound
          graph.cutsLoopsBeforeGST = true
          outcome = try checkers[1].check(&graph)
        }
      } catch { throw .graph(error) }
      if outcome.verdict == .inconclusive { result.evidence.coverage = .partial }
      if outcome.reliesOnChance { result.evidence.reliesOnChance = true }
      guard let lasso = outcome.lasso else { continue }
      if store.dependsOnOrderInLoop(formula), graph.isOrderRandom(inLoopOf: lasso) {
        result.evidence.run = .improbable
        continue
      }
      return PropertyResult(property.name, path: try graph.path(of: lasso), coverage: .complete)
    }
    return result
  }
}
