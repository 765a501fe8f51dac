public import TemporalLogic

extension ModelChecker {
  /// Decides formulas on all runs of the system that are fair as it demands.
  ///
  /// All states are found first, and distinguished by 128-bit fingerprints; the graph of their steps is kept. Each formula
  /// is then decided on it by itself.
  ///
  /// - Parameters:
  ///   - properties: The formulas.
  ///   - stuttering: Where runs may do nothing for a step: `everywhere` as in TLA+; where no step leaves a
  ///     state, a run must be able to stay.
  ///   - options: How to go about it. Of the limits, that of states holds for the product of states and automaton too.
  ///     Steps are left out only if no formula could tell, and nothing is demanded of runs; see
  ///     ``TemporalJudgement/isReduced``. One worker does it.
  /// - Throws: ``ExplorationError/unsound(_:)`` if the system has symmetry, unless the options say not to use it, or a
  ///   constraint: a run that it cuts off is none, and one that ends where it cuts is not stuck.
  ///   ``ExplorationError/graph(_:)`` if a formula is too large, or speaks of what the system does not tell, or a state is
  ///   stuck where runs may not stay.
  public func judge(
    _ properties: [TemporalProperty], stuttering: Stuttering,
    _ options: SearchOptions = SearchOptions()
  ) throws(ExplorationError) -> TemporalJudgement {
    try validate([], options)
    if system.hasSymmetry && options.usesSymmetry {
      throw .unsound("symmetry reduction is unsound for temporal formulas")
    }
    if system.hasConstraint {
      throw .unsound("a constraint cuts off runs that a temporal formula speaks of")
    }
    if options.usesPartialOrderReduction, system.compound != nil {
      return try judgeReduced(properties, stuttering, options)
    }
    return try judge(properties, stuttering, options, nil)
  }

  /// - Parameter condensed: The form of the system of which the graph is kept; nil for itself.
  func judge(
    _ properties: [TemporalProperty], _ stuttering: Stuttering, _ options: SearchOptions,
    _ condensed: System?
  ) throws(ExplorationError) -> TemporalJudgement {
    let reduction =
      options.usesPartialOrderReduction && condensed == nil ? stubbornSets(for: properties) : nil
    var builder = GraphBuilder(condensed ?? system, options.limits, reduction: reduction)
    var graph = try builder.build()
    if let condensed {
      var system = system
      system.adoptNotes(of: condensed)
    }
    var results: [TemporalResult] = []
    for property in properties {
      if builder.limit != nil {
        results.append(TemporalResult(property.name, coverage: .partial))
      } else {
        results.append(try judge(property, stuttering, options, &graph, condensed))
      }
    }
    // The graph may fit the limit of states while its product with an automaton does not.
    let isCut = results.contains { $0.verdict == .inconclusive }
    return TemporalJudgement(
      counts: builder.counts, limit: builder.limit ?? (isCut ? .states : nil),
      isReduced: reduction != nil || condensed != nil,
      properties: results)
  }

  private func judge(
    _ property: TemporalProperty, _ stuttering: Stuttering, _ options: SearchOptions,
    _ graph: inout StateGraph, _ condensed: System?
  ) throws(ExplorationError) -> TemporalResult {
    if graph.count == 0 {
      var result = TemporalResult(property.name, coverage: .complete)
      result.evidence.isExercised = false
      return result
    }
    let judgement: GraphJudgement
    do {
      let checker = try GraphChecker(
        property.formula, in: property.store, stuttering: stuttering,
        statesMax: options.limits.states)
      judgement = try checker.check(&graph)
    } catch {
      throw .graph(error)
    }
    var run: FairRun?
    if let lasso = judgement.lasso {
      if let condensed {
        var found = try CondensedRun(lasso.walk, of: graph, in: condensed, on: system)
        run = try found.inSingleSteps(breaking: property, stuttering: stuttering)
      } else {
        run = try FairRun(replaying: lasso.walk, of: graph, on: system)
      }
    }
    let isHinted = options.usesPartialOrderReduction && system.usesHints
    var result = TemporalResult(
      property.name, run: run,
      coverage: judgement.verdict == .inconclusive ? .partial : isHinted ? .heuristic : .complete,
      search: judgement.counts)
    result.evidence.isExercised = judgement.verdict != .vacuous
    return result
  }

  /// What may be left out, unless a formula could tell: one that speaks of the next step or of pulses, or where fairness
  /// speaks of steps.
  private func stubbornSets(for properties: [TemporalProperty]) -> StubbornSets? {
    guard let independence = system.independence, system.fairness.isEmpty else { return nil }
    var reads: UInt64 = 0
    for property in properties {
      if property.speaksOfSteps { return nil }
      reads |= property.reads(system.propositions)
    }
    if reads & system.pulses != 0 { return nil }
    return StubbornSets(independence, reads: reads)
  }
}
