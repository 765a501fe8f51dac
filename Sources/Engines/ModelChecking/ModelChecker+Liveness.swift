import NocturneTemporalLogic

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
  ///     Partial-order reduction does not apply.
  /// - Throws: ``ExplorationError/unsound(_:)`` with symmetry reduction or a state constraint.
  ///   ``ExplorationError/graph(_:)`` if a formula is too large or names an unknown proposition, or
  ///   if a deadlocked state may not stutter.
  public func checkTemporal(
    _ properties: [TemporalProperty], stuttering: StutteringPolicy,
    _ options: SearchOptions = SearchOptions()
  ) throws(ExplorationError) -> Exploration {
    try validate([], options)
    if system.hasSymmetry && options.usesSymmetry {
      throw .unsound("symmetry reduction is unsound for temporal formulas")
    }
    if system.hasConstraint {
      throw .unsound("a state constraint is unsound for temporal formulas")
    }
    var builder = GraphBuilder(system, options.limits)
    var graph = try builder.build()
    var results: [PropertyResult] = []
    for property in properties {
      if builder.limit != nil {
        results.append(PropertyResult(property.name, coverage: .partial))
      } else {
        results.append(try checkFormula(property, stuttering, options, &graph))
      }
    }
    // The graph may fit the state limit while its product with an automaton does not.
    let isIncomplete = results.contains { $0.verdict == .inconclusive }
    return Exploration(
      counts: builder.counts,
      limit: builder.limit ?? (!isIncomplete ? nil : options.limits.shouldStop() ? .time : .states),
      properties: results)
  }

  private func checkFormula(
    _ property: TemporalProperty, _ stuttering: StutteringPolicy, _ options: SearchOptions,
    _ graph: inout StateGraph
  ) throws(ExplorationError) -> PropertyResult {
    if graph.count == 0 {
      var result = PropertyResult(property.name, coverage: .complete)
      result.evidence.isExercised = false
      return result
    }
    let outcome: GraphCheckResult
    do {
      let checker = try GraphChecker(
        property.formula, in: property.store, stuttering: stuttering,
        maxStates: options.limits.states, shouldStop: options.limits.shouldStop)
      outcome = try checker.check(&graph)
    } catch {
      throw .graph(error)
    }
    var run: StatePath?
    if let lasso = outcome.lasso {
      run = try StatePath(replaying: lasso, of: graph, on: system)
      run?.fairness = outcome.fairness
    }
    var result = PropertyResult(
      property.name, path: run,
      coverage: outcome.verdict == .inconclusive ? .partial : .complete)
    result.evidence.isExercised = outcome.verdict != .vacuous
    return result
  }
}
