import Determinism
public import TemporalLogic

/// A counterexample to a temporal formula: a stem, and a cycle that repeats forever. It has been
/// checked independently of the automaton, and replayed on the system.
public struct FairLasso: Hashable, Sendable {
  /// A step of the stem or the cycle.
  public struct Step: Hashable, Sendable {
    /// The action's index; nil for a stuttering step.
    public let action: Int?
    /// The propositions true of the step or its target state, as a bit set.
    public let letter: UInt64
    /// The target state.
    public let row: [UInt32]
  }

  /// The reason why the run satisfies a fairness condition.
  public struct FairnessReason: Hashable, Sendable {
    /// The ways to satisfy a fairness condition. Steps of the cycle count from 0.
    public enum Kind: Hashable, Sendable {
      /// This step of the cycle takes the action.
      case taken(step: Int)
      /// The action is disabled in the source state of this step of the cycle.
      case disabled(step: Int)
      /// The action is disabled in every state of the cycle.
      case neverEnabled
    }

    public let condition: Fairness
    public let kind: Kind
  }

  public let initial: [UInt32]
  /// The steps before the cycle; there may be none.
  public let stem: [Step]
  /// The steps that repeat forever.
  public let cycle: [Step]
  /// One reason for each fairness condition.
  public let fairness: [FairnessReason]
  /// The stem and one round of the cycle, without stuttering steps.
  public let path: StatePath
}

extension FairLasso {
  /// Makes a lasso from a path whose steps after the first `stem` form a cycle. If there are none,
  /// the run stutters. The steps have no letters.
  package init(_ path: StatePath, stem: Int) {
    let steps = path.steps.map { Step(action: $0.action, letter: 0, row: $0.row) }
    (initial, self.stem, fairness, self.path) = (path.initial, Array(steps[..<stem]), [], path)
    cycle =
      stem < steps.count ? Array(steps[stem...]) : [Step(action: nil, letter: 0, row: path.last)]
  }

  /// Replays a lasso of the state graph on the system.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the replay differs.
  init<System: TransitionSystem>(
    replaying walk: LassoPath, of graph: StateGraph, on system: System
  ) throws(ExplorationError) {
    var (system, graph) = (system, graph)
    let choices = try graph.pathAsSuccessorIndices(of: walk)
    let path = try StatePath(replaying: choices.steps, from: choices.start, on: &system)
    var steps: [Step] = []
    var (row, next) = (path.initial, 0)
    for step in walk.stem.dropFirst() + walk.cycle {
      var (action, pulses): (Int?, UInt64) = (nil, 0)
      if !step.isStutter {
        (row, pulses) = (path.steps[next].row, path.steps[next].pulses & system.pulses)
        action = path.steps[next].action
        next += 1
      }
      let letter = step.step.letter
      if letter != system.truePropositions(in: row.span) | pulses { throw .notRepeatable }
      steps.append(Step(action: action, letter: letter, row: row))
    }
    fairness = graph.fairness.indices.map { Self.explainFairness($0, walk.cycle, &graph) }
    initial = path.initial
    stem = Array(steps.prefix(walk.stem.count - 1))
    cycle = Array(steps.dropFirst(walk.stem.count - 1))
    self.path = path
    // Under a TLA+ `VIEW`, different rows can be one state of the graph.
    let start = stem.last?.row ?? initial
    if system.fingerprint128(of: row.span) != system.fingerprint128(of: start.span) {
      throw .notRepeatable
    }
  }

  private static func explainFairness(
    _ number: Int, _ cycle: [LassoPath.Step], _ graph: inout StateGraph
  ) -> FairnessReason {
    let bit: UInt64 = 1 << UInt64(number)
    let condition = graph.fairness[number]
    if let step = cycle.firstIndex(where: { $0.step.taken & bit != 0 }) {
      return FairnessReason(condition: condition, kind: .taken(step: step))
    }
    let disabled = cycle.indices.filter { graph.enabledActions(in: cycle[$0].source) & bit == 0 }
    if disabled.count == cycle.count {
      return FairnessReason(condition: condition, kind: .neverEnabled)
    }
    precondition(!disabled.isEmpty && condition.strength == .weak, "an unfair run was found")
    return FairnessReason(condition: condition, kind: .disabled(step: disabled[0]))
  }
}
