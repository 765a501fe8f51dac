extension LassoPath {
  /// Verifies that the path is a run of the graph, is fair, and violates the formula. It checks
  /// step by step, independently of any automaton.
  ///
  /// - Returns: The reason why the run satisfies each fairness condition.
  /// - Throws: The first check that fails.
  package func verify<Graph: FairGraph>(
    against formula: FormulaID, in store: FormulaStore, on graph: inout Graph,
    stuttering: StutteringPolicy
  ) throws(LassoError) -> [FairnessEvidence] {
    try checkSteps(on: &graph, stuttering)
    let evidence = try checkFairness(on: &graph)
    let word = propositionTrace(graph.propositions)
    if WordEvaluator(formula, in: store, on: word).holds { throw .formulaHolds }
    return evidence
  }

  private func checkSteps<Graph: FairGraph>(
    on graph: inout Graph, _ stuttering: StutteringPolicy
  ) throws(LassoError) {
    guard let back = cycle.first, let last = cycle.last else { throw .noCycle }
    let first = stem.first ?? back
    if !graph.initialStates.contains(first.source) { throw .notInitial(state: first.source) }
    var current = first.source
    var steps: [GraphStep] = []
    for (position, taken) in (stem + cycle).enumerated() {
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
    if last.step.target != back.source { throw .gap(position: stem.count + cycle.count) }
  }

  private func checkFairness<Graph: FairGraph>(on graph: inout Graph) throws(LassoError)
    -> [FairnessEvidence]
  {
    let waiting = cycle.map { graph.inputsLeftWaiting(by: $0.step, from: $0.source) }
    if waiting[0].contains(where: { input in waiting.allSatisfy { $0.contains(input) } }) {
      throw .unfair(.weak("a pending input"))
    }
    let enabled = cycle.map { graph.enabledActions(in: $0.source) }
    return try graph.fairness.enumerated().map { number, condition throws(LassoError) in
      let bit: UInt64 = 1 << UInt64(number)
      if let step = cycle.firstIndex(where: { $0.step.taken & bit != 0 }) {
        return FairnessEvidence(condition: condition, reason: .taken(step: step))
      }
      if enabled.allSatisfy({ $0 & bit == 0 }) {
        return FairnessEvidence(condition: condition, reason: .neverEnabled)
      }
      guard condition.strength == .weak, let step = enabled.firstIndex(where: { $0 & bit == 0 })
      else { throw .unfair(condition) }
      return FairnessEvidence(condition: condition, reason: .disabled(step: step))
    }
  }
}

/// The reason why a cycle satisfies a fairness condition.
package struct FairnessEvidence: Hashable, Sendable {
  /// The ways to satisfy a fairness condition. Steps of the cycle count from 0.
  package enum Reason: Hashable, Sendable {
    /// This step takes the action.
    case taken(step: Int)
    /// The action is disabled just before this step.
    case disabled(step: Int)
    /// The action is disabled in every state of the cycle.
    case neverEnabled
  }

  package let condition: Fairness
  package let reason: Reason
}

/// The reason why a walk is not a counterexample. Positions count from 0, through stem and cycle.
package enum LassoError: Error, Hashable, Sendable {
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
