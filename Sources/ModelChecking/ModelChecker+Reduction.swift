import Determinism
import TemporalLogic

// A reduced search begins with a short probe of the unreduced system. The probe finds shallow bugs
// that a wrong hint hides, and deep bugs that lie beyond the limits of a breadth-first search.
extension ModelChecker {
  /// The probe's walks. Their budget counts successors, since a Byzantine node adds hundreds to each state.
  private static var walks: RandomWalks {
    var walks = RandomWalks(seed: .standard, walks: 200, steps: 500)
    walks.looks = 50_000
    return walks
  }

  /// The probe's options. It has its own budget of states.
  private static func probing(_ options: SearchOptions) -> SearchOptions {
    var probing = options
    probing.reducesOrders = false
    probing.limits = SearchLimits(
      depth: options.limits.depth, shouldStop: options.limits.shouldStop)
    return probing
  }

  /// Runs random walks, and a breadth-first search that is smaller where states have many successors.
  ///
  /// - Returns: The breadth-first result if it has a path, or else that of the walks; nil if neither has one.
  private func probe(
    _ properties: [LetterProperty], _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration? {
    var probing = Self.probing(options)
    let walked = try walk(Self.walks, properties, probing)
    probing.limits.states = min(options.limits.states, 10 * walked.counts.generated, 10_000)
    return [try explore(properties, probing), walked].first { $0.hasPath }
  }

  /// Probes, searches the condensed form for any path, and then the compound form for a shortest path.
  func exploreReduced(
    _ compound: System, _ properties: [LetterProperty], _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration {
    var earlier = try probe(properties, options)
    if earlier == nil, let condensed = system.condensed {
      var search = CompoundSearch(condensed, of: system, properties, options)
      // On overflow, use the compound search.
      earlier = try? search.run()
      if let earlier, !earlier.hasPath { return earlier }
    }
    var bounded = options
    if options.stopsAtViolation {
      // A longer counterexample than the known one is of no use.
      for known in earlier?.properties ?? [] where known.verdict == .violated {
        guard let path = known.path else { continue }
        bounded.limits.depth = min(bounded.limits.depth, path.steps.count + 1)
      }
    }
    var search = CompoundSearch(compound, of: system, properties, bounded)
    var result = try search.run()
    guard let earlier, !(options.stopsAtViolation && result.isViolated(options)) else {
      return result
    }
    if result.limit == .depth, bounded.limits.depth < options.limits.depth { result.limit = nil }
    for (index, known) in earlier.properties.enumerated()
    where known.path != nil && result.properties[index].path == nil {
      result = result.ended(by: result.limit)
      result.properties[index] = known
    }
    return result
  }

  /// Probes with walks that end, then decides formulas on the condensed form, or else on the whole graph.
  func judgeReduced(
    _ properties: [TemporalProperty], _ stuttering: Stuttering, _ options: SearchOptions
  ) throws(ExplorationError) -> TemporalJudgement {
    let ends = try Self.walks.ends(on: system, Self.probing(options))
    let condensed = properties.contains(where: \.speaksOfSteps) ? nil : system.condensed
    var judgement: TemporalJudgement
    do {
      judgement = try judge(properties, stuttering, options, condensed)
    } catch .failed where condensed != nil, .unsound where condensed != nil {
      // The condensed form overflowed, or its counterexample does not replay.
      judgement = try judge(properties, stuttering, options, nil)
    }
    for (index, property) in properties.enumerated() where judgement.properties[index].run == nil {
      for end in ends.sorted(by: { $0.steps.count < $1.steps.count }) {
        var walk = CondensedRun(end, on: system)
        // It throws if the walk satisfies the property.
        if let run = try? walk.inSingleSteps(breaking: property, stuttering: stuttering) {
          judgement.properties[index] = TemporalResult(property.name, run: run, coverage: .partial)
          break
        }
      }
    }
    return judgement
  }
}
