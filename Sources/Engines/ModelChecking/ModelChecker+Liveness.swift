public import TemporalLogic

extension ModelChecker {
  /// Checks temporal formulas on all fair runs of the system.
  ///
  /// One worker builds the state graph, with 128-bit fingerprints. Each formula is then checked on
  /// that graph.
  ///
  /// - Parameters:
  ///   - properties: The formulas.
  ///   - stuttering: The states in which a run may stutter; `everywhere` as in TLA+.
  ///   - options: The state limit also applies to the product with each formula's automaton.
  ///     ``TemporalExploration/isReduced`` reports whether partial-order reduction could be used.
  /// - Throws: ``ExplorationError/unsound(_:)`` with symmetry reduction or a state constraint.
  ///   ``ExplorationError/graph(_:)`` if a formula is too large or names an unknown proposition, or
  ///   if a deadlocked state may not stutter.
  public func checkTemporal(
    _ properties: [TemporalProperty], stuttering: StutteringPolicy,
    _ options: SearchOptions = SearchOptions()
  ) throws(ExplorationError) -> TemporalExploration {
    try validate([], options)
    if system.hasSymmetry && options.usesSymmetry {
      throw .unsound("symmetry reduction is unsound for temporal formulas")
    }
    if system.hasConstraint {
      throw .unsound("a state constraint is unsound for temporal formulas")
    }
    if options.usesPartialOrderReduction, system.compound != nil {
      return try checkTemporalWithReduction(properties, stuttering, options)
    }
    return try checkTemporalOnStateGraph(properties, stuttering, options, nil)
  }

  /// - Parameter condensed: The reduced system to build the graph from; nil for the original.
  func checkTemporalOnStateGraph(
    _ properties: [TemporalProperty], _ stuttering: StutteringPolicy, _ options: SearchOptions,
    _ condensed: System?
  ) throws(ExplorationError) -> TemporalExploration {
    let reduction =
      options.usesPartialOrderReduction && condensed == nil ? stubbornSets(for: properties) : nil
    var builder = GraphBuilder(condensed ?? system, options.limits, reduction: reduction)
    var graph = try builder.build()
    if let condensed {
      var system = system
      system.mergeCoverage(of: condensed)
    }
    var results: [TemporalResult] = []
    for property in properties {
      if builder.limit != nil {
        results.append(TemporalResult(property.name, coverage: .partial))
      } else {
        results.append(try checkFormula(property, stuttering, options, &graph, condensed))
      }
    }
    // The graph may fit the state limit while its product with an automaton does not.
    let isIncomplete = results.contains { $0.verdict == .inconclusive }
    return TemporalExploration(
      counts: builder.counts, limit: builder.limit ?? (isIncomplete ? .states : nil),
      isReduced: reduction != nil || condensed != nil,
      properties: results)
  }

  private func checkFormula(
    _ property: TemporalProperty, _ stuttering: StutteringPolicy, _ options: SearchOptions,
    _ graph: inout StateGraph, _ condensed: System?
  ) throws(ExplorationError) -> TemporalResult {
    if graph.count == 0 {
      var result = TemporalResult(property.name, coverage: .complete)
      result.evidence.isExercised = false
      return result
    }
    let outcome: GraphCheckResult
    do {
      let checker = try GraphChecker(
        property.formula, in: property.store, stuttering: stuttering,
        maxStates: options.limits.states)
      outcome = try checker.check(&graph)
    } catch {
      throw .graph(error)
    }
    var run: FairLasso?
    if let lasso = outcome.lasso {
      if let condensed {
        var found = try LassoExpander(lasso.walk, of: graph, in: condensed, on: system)
        run = try found.expandCounterexample(to: property, stuttering: stuttering)
      } else {
        run = try FairLasso(replaying: lasso.walk, of: graph, on: system)
      }
    }
    let isHinted = options.usesPartialOrderReduction && system.usesHints
    var result = TemporalResult(
      property.name, run: run,
      coverage: outcome.verdict == .inconclusive ? .partial : isHinted ? .heuristic : .complete,
      search: outcome.counts)
    result.evidence.isExercised = outcome.verdict != .vacuous
    return result
  }

  /// Returns the partial-order reduction, or nil if it would be unsound: with fairness, the next
  /// operator or step propositions.
  private func stubbornSets(for properties: [TemporalProperty]) -> StubbornSets? {
    guard let independence = system.independence, system.fairness.isEmpty else { return nil }
    var reads: UInt64 = 0
    for property in properties {
      if property.usesNext { return nil }
      reads |= property.propositionMask(system.propositions)
    }
    if reads & system.pulses != 0 { return nil }
    return StubbornSets(independence, reads: reads)
  }
}
