import Determinism
import TemporalLogic

// What a form of a system leaves out may matter after all. So whatever it finds to hold is tried on the system itself, too, with
// nothing left out: on its first states, and on runs that are drawn. They show little of it, and what they show counts.
extension ModelChecker {
  /// How much is looked at. Where somebody lies hundreds of steps leave each state, and the work is in their number.
  private static var walks: RandomWalks {
    var walks = RandomWalks(seed: .standard, walks: 200, steps: 500)
    walks.looks = 50_000
    return walks
  }

  /// The limits are meant for the reduced search, whose paths are shorter. These walks have their own.
  private static func unlimited(_ options: SearchOptions) -> SearchOptions {
    var options = options
    options.limits = SearchLimits(shouldStop: options.limits.shouldStop)
    return options
  }

  /// Looks for what breaks properties of states and steps.
  ///
  /// - Returns: What shows something that the form does not; nil if nothing does.
  func secondOpinion(
    _ properties: [LetterProperty], _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration? {
    let drawn = try walk(Self.walks, properties, Self.unlimited(options))
    if drawn.isSuspicious { return drawn }
    var options = options
    options.reducesOrders = false
    options.limits.states = min(options.limits.states, 1_000, drawn.counts.generated)
    let near = try explore(properties, options)
    return near.isSuspicious ? near : nil
  }

  /// Looks for runs that come to an end and break what was found to hold.
  ///
  /// - Returns: The judgement with the shortest of these runs.
  func secondOpinion(
    on judgement: TemporalJudgement, _ properties: [TemporalProperty], _ stuttering: Stuttering,
    _ options: SearchOptions
  ) throws(ExplorationError) -> TemporalJudgement {
    if !judgement.properties.contains(where: { $0.verdict == .holds }) { return judgement }
    var judgement = judgement
    let ends = try Self.walks.ends(on: system, Self.unlimited(options)).sorted {
      $0.steps.count < $1.steps.count
    }
    for (place, property) in properties.enumerated()
    where judgement.properties[place].verdict == .holds {
      for end in ends {
        var run = CondensedRun(end, on: system)
        // It throws where the run does not break the property.
        guard let run = try? run.inSingleSteps(breaking: property, stuttering: stuttering) else {
          continue
        }
        judgement.properties[place] = TemporalResult(
          name: property.name, verdict: .violated, run: run,
          search: judgement.properties[place].search)
        break
      }
    }
    return judgement
  }
}
