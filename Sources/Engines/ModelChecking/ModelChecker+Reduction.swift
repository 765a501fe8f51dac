import Determinism
import TemporalLogic

// A reduced search begins with a short probe of the unreduced system. The probe finds shallow bugs
// that a wrong hint hides, and deep bugs beyond the limits of a breadth-first search.
extension ModelChecker {
  /// The random walks that probe the unreduced system. Their budget counts successors, since a
  /// Byzantine node adds hundreds to each state.
  private static var probeWalks: RandomWalks {
    var walks = RandomWalks(seed: .standard, walks: 200, steps: 500)
    walks.maxSuccessors = 50_000
    return walks
  }

  /// Returns the options for the short unreduced search that precedes a reduced search.
  private static func unreducedSearchOptions(_ options: SearchOptions) -> SearchOptions {
    var probing = options
    probing.usesPartialOrderReduction = false
    probing.limits = SearchLimits(
      depth: options.limits.depth, shouldStop: options.limits.shouldStop)
    return probing
  }

  /// Runs random walks, and a breadth-first search that is smaller where states have many
  /// successors.
  ///
  /// - Returns: The breadth-first result if it has a path, or else that of the walks; nil if
  ///   neither has one.
  private func runShortUnreducedSearch(
    _ properties: [StateProperty], _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration? {
    var probing = Self.unreducedSearchOptions(options)
    let walked = try walk(Self.probeWalks, properties, probing)
    probing.limits.states = min(options.limits.states, 10 * walked.counts.generated, 10_000)
    probing.limits.transitions = 50_000
    probing.round = 64
    return [try explore(properties, probing), walked].first { $0.hasPath }
  }

  /// Searches with partial-order reduction, after a short unreduced search. The strongest reduction
  /// (`condensed`) finds any counterexample; `compound` then looks for a shorter one.
  func exploreWithReduction(
    _ compound: System, _ properties: [StateProperty], _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration {
    var earlier = try runShortUnreducedSearch(properties, options)
    // The condensed search throws if its tables overflow. The compound search still runs.
    if let condensed = system.condensed,
      let result = try? searchReducedSystem(condensed, improving: earlier, properties, options)
    {
      if !result.hasPath { return result }
      earlier = result
    }
    var shortening = options
    if system.usesHints, options.stopsAtViolation, earlier?.foundViolation(options) == true {
      // With hints, a shortest counterexample is not guaranteed, so limit the effort to find one.
      shortening.limits.states = min(options.limits.states, 50_000)
    }
    var result = try searchReducedSystem(compound, improving: earlier, properties, shortening)
    if result.limit == .states, shortening.limits.states < options.limits.states {
      result.limit = nil
    }
    return result
  }

  /// Searches a reduced system. Keeps each path in `earlier`, unless it finds a shorter one.
  private func searchReducedSystem(
    _ form: System, improving earlier: Exploration?, _ properties: [StateProperty],
    _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration {
    var bounded = options
    if options.stopsAtViolation {
      // A longer counterexample than the known one is of no use.
      for known in earlier?.properties ?? [] where known.verdict == .violated {
        guard let path = known.path else { continue }
        bounded.limits.depth = min(bounded.limits.depth, path.steps.count + 1)
      }
    }
    var search = CompoundSearch(form, of: system, properties, bounded)
    var result = try search.run()
    // A sound search that ends by itself has found the shortest violation.
    let isShortest = !system.usesHints && options.stopsAtViolation && result.foundViolation(options)
    guard let earlier, !isShortest else { return result }
    if result.limit == .depth, bounded.limits.depth < options.limits.depth { result.limit = nil }
    for (index, known) in earlier.properties.enumerated()
    where known.path?.steps.count ?? .max < result.properties[index].path?.steps.count ?? .max {
      result = result.withPartialCoverage(by: result.limit)
      result.properties[index] = known
    }
    return result
  }

  /// Checks formulas on the condensed form if possible, otherwise on the full graph. Also checks
  /// them on random walks that terminate.
  func checkTemporalWithReduction(
    _ properties: [TemporalProperty], _ stuttering: StutteringPolicy, _ options: SearchOptions
  ) throws(ExplorationError) -> TemporalExploration {
    let ends = try Self.probeWalks.terminatedWalks(on: system, Self.unreducedSearchOptions(options))
    let condensed = properties.contains(where: \.usesNext) ? nil : system.condensed
    var outcome: TemporalExploration
    do {
      outcome = try checkTemporalOnStateGraph(properties, stuttering, options, condensed)
    } catch .failed where condensed != nil, .unsound where condensed != nil {
      // The condensed form overflowed, or its counterexample does not replay.
      outcome = try checkTemporalOnStateGraph(properties, stuttering, options, nil)
    }
    for (index, property) in properties.enumerated() where outcome.properties[index].run == nil {
      for end in ends.sorted(by: { $0.steps.count < $1.steps.count }) {
        var walk = LassoExpander(end, on: system)
        // The call throws if the walk satisfies the property.
        if let run = try? walk.expandCounterexample(to: property, stuttering: stuttering) {
          outcome.properties[index] = TemporalResult(property.name, run: run, coverage: .partial)
          break
        }
      }
    }
    return outcome
  }
}
