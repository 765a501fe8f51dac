/// A verified counterexample: a fair run of a graph that violates a formula.
///
/// The only initialiser checks the run step by step, independently of any automaton.
public struct Lasso: Hashable, Sendable {
  public let walk: LassoPath
  /// The propositions that hold along the run.
  public let word: Word

  /// Verifies that the walk is a run of the graph, is fair, and violates the formula.
  ///
  /// - Throws: The first check that fails.
  public init<Graph: FairGraph>(
    checking walk: LassoPath, against formula: FormulaID, in store: FormulaStore,
    on graph: inout Graph, stuttering: StutteringPolicy
  ) throws(LassoError) {
    try Self.checkSteps(of: walk, on: &graph, stuttering)
    try Self.checkFairness(of: walk.cycle, on: &graph)
    (self.walk, word) = (walk, walk.propositionTrace(graph.propositions))
    if WordEvaluator(formula, in: store, on: word).holds { throw .formulaHolds }
  }

  private static func checkSteps<Graph: FairGraph>(
    of walk: LassoPath, on graph: inout Graph, _ stuttering: StutteringPolicy
  ) throws(LassoError) {
    guard let back = walk.cycle.first, let last = walk.cycle.last else { throw .noCycle }
    let first = walk.stem.first ?? back
    if !graph.initialStates.contains(first.source) { throw .notInitial(state: first.source) }
    var current = first.source
    var steps: [GraphStep] = []
    for (position, taken) in (walk.stem + walk.cycle).enumerated() {
      if taken.source != current { throw .gap(position: position) }
      steps.removeAll(keepingCapacity: true)
      graph.appendSteps(of: current, to: &steps)
      if taken.isStutter {
        let isAllowed = stuttering == .everywhere || stuttering == .inDeadlocks && steps.isEmpty
        steps.removeAll(keepingCapacity: true)
        if isAllowed, let letter = graph.propositionsWhileStuttering(in: current) {
          steps.append(GraphStep(to: current, letter: letter))
        }
      }
      if !steps.contains(taken.step) { throw .noSuchStep(position: position) }
      current = taken.step.target
    }
    if last.step.target != back.source { throw .gap(position: walk.stem.count + walk.cycle.count) }
  }

  private static func checkFairness<Graph: FairGraph>(
    of cycle: [LassoPath.Step], on graph: inout Graph
  ) throws(LassoError) {
    let waiting = cycle.map { graph.inputsLeftWaiting(by: $0.step, from: $0.source) }
    if waiting[0].contains(where: { input in waiting.allSatisfy { $0.contains(input) } }) {
      throw .unfair(.weak("a pending input"))
    }
    let enabled = cycle.map { graph.enabledActions(in: $0.source) }
    for (number, constraint) in graph.fairness.enumerated() {
      let bit: UInt64 = 1 << UInt64(number)
      if cycle.contains(where: { $0.step.taken & bit != 0 }) { continue }
      let isEnough =
        switch constraint.strength {
        case .weak: enabled.contains { $0 & bit == 0 }
        case .strong: enabled.allSatisfy { $0 & bit == 0 }
        }
      if !isEnough { throw .unfair(constraint) }
    }
  }
}

/// The reason why a walk is not a counterexample. Positions count from 0, through stem and cycle.
public enum LassoError: Error, Hashable, Sendable {
  case noCycle
  /// The walk does not start in an initial state.
  case notInitial(state: Int)
  /// A step does not start where the previous step ends, or the cycle does not close.
  case gap(position: Int)
  /// The graph does not have the step.
  case noSuchStep(position: Int)
  /// The cycle violates this fairness constraint.
  case unfair(Fairness)
  case formulaHolds
}
