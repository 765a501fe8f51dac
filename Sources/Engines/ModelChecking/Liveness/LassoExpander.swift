import TemporalLogic

/// Expands a lasso of the reduced system into single steps of the original system.
///
/// The cycle is repeated until a state recurs, adding any skipped steps that fairness requires. The
/// expansion is not trusted: the resulting lasso is checked against the formula again.
struct LassoExpander<System: TransitionSystem> {
  /// The fairness conditions at one state, as bit sets.
  private struct FairnessMasks {
    /// For each outgoing step, the conditions whose action it takes.
    var steps: [UInt64] = []
    /// The conditions whose action is enabled.
    var enabled: UInt64 = 0
  }

  private var condensed: System
  private var system: System
  private let reducedPath: StatePath
  private let stemLength: Int
  private var path: StatePath
  /// One entry per state of `path`, computed on demand.
  private var fairnessMasks: [FairnessMasks] = []

  /// Expands the stem of `walk`, a lasso in the state graph of `condensed`.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the stem does not replay.
  init(
    _ walk: LassoPath, of graph: StateGraph, in condensed: System, on system: System
  ) throws(ExplorationError) {
    (self.condensed, self.system) = (condensed, system)
    let choices = try graph.pathAsSuccessorIndices(of: walk)
    reducedPath = try StatePath(replaying: choices.steps, from: choices.start, on: &self.condensed)
    stemLength = walk.stem.dropFirst().count { !$0.isStutter }
    path = try StatePath(replaying: [], from: choices.start, on: &self.system)
    try path.appendExpandedSteps(
      reducedPath.steps[..<stemLength], after: reducedPath.initial, in: &self.condensed,
      on: &self.system)
  }

  /// Wraps a finite path of the original system, which then stutters in its last state.
  init(_ path: StatePath, on system: System) {
    (condensed, self.system, reducedPath, self.path) = (system, system, path, path)
    stemLength = path.steps.count
  }

  /// Returns the lasso in single steps, after checking that it violates the property.
  ///
  /// - Throws: ``ExplorationError/unsound(_:)`` if the expansion is not a fair counterexample.
  mutating func expandCounterexample(
    to property: TemporalProperty, stuttering: StutteringPolicy
  ) throws(ExplorationError) -> FairLasso {
    guard let first = try? repeatUntilStateRecurs() else {
      throw .unsound("a cycle of the reduced system does not replay as a cycle")
    }
    var (walk, graph) = makeLasso(returningTo: first)
    if stuttering != .everywhere && walk.cycle.contains(where: \.isStutter) {
      throw .unsound("the replayed run stutters where stuttering is not allowed")
    }
    do {
      _ = try Lasso(
        checking: walk, against: property.formula, in: property.store, on: &graph,
        stuttering: stuttering)
    } catch {
      throw .unsound("the replayed run is not a fair counterexample")
    }
    return try FairLasso(replaying: walk, of: graph, on: system)
  }

  /// Repeats the cycle until two rounds end in the same state.
  ///
  /// - Returns: The number of steps to the first visit of that state.
  private mutating func repeatUntilStateRecurs() throws(ExplorationError) -> Int {
    let cycleStart = stemLength == 0 ? reducedPath.initial : reducedPath.steps[stemLength - 1].row
    var ends = [path.steps.count]
    for _ in 0..<Self.maxRounds {
      try path.appendExpandedSteps(
        reducedPath.steps[stemLength...], after: cycleStart, in: &condensed, on: &system)
      try appendStarvedFairActions(since: ends[ends.count - 1])
      let last = path.last
      if let first = ends.first(where: { stateVectorAtIndex($0) == last }) { return first }
      ends.append(path.steps.count)
    }
    throw .notRepeatable
  }

  /// Each round catches up on skipped steps, so few rounds are needed.
  private static var maxRounds: Int { 64 }

  private func stateVectorAtIndex(_ state: Int) -> [UInt32] {
    state == 0 ? path.initial : path.steps[state - 1].row
  }

  /// Takes each fair action that was continuously enabled since `start` but never taken.
  private mutating func appendStarvedFairActions(since start: Int) throws(ExplorationError) {
    var starved = UInt64.max
    for state in start..<path.steps.count {
      starved &= enabledFairActions(in: state) & ~takenFairActions(after: state)
    }
    while true {
      starved &= enabledFairActions(in: path.steps.count)
      let steps = fairnessMasks[path.steps.count].steps
      guard let ordinal = steps.firstIndex(where: { $0 & starved != 0 }) else { return }
      starved &= ~steps[ordinal]
      try path.appendStep(ordinal, on: &system)
    }
  }

  private mutating func enabledFairActions(in state: Int) -> UInt64 {
    var buffer = SuccessorBuffer(width: system.width)
    while fairnessMasks.count <= state {
      let row = stateVectorAtIndex(fairnessMasks.count)
      buffer.clear()
      system.appendSuccessors(of: row.span, to: &buffer)
      let steps = (0..<buffer.count).map { index in
        buffer.withState(index) {
          system.fairActions(takenBy: buffer.actionIndex(index), from: row.span, to: $0)
        }
      }
      let taken = steps.reduce(0, |)
      fairnessMasks.append(
        FairnessMasks(
          steps: steps, enabled: taken | system.fairActions(enabledIn: row.span, taken: taken)))
    }
    return fairnessMasks[state].enabled
  }

  /// Returns the fairness conditions whose action the path takes from a state.
  ///
  /// - Precondition: `fairnessMasks` has an entry for the state.
  private func takenFairActions(after state: Int) -> UInt64 {
    fairnessMasks[state].steps[path.steps[state].ordinal]
  }

  /// Closes the path into a lasso, and builds a graph of only its states.
  private mutating func makeLasso(returningTo first: Int) -> (LassoPath, StateGraph) {
    var graph = StateGraph(of: system, isReduced: true)
    let end = path.steps.count
    graph.addStep(to: 1, pulses: 0, taken: 0, ordinal: path.start)
    graph.finishOutgoingSteps(of: 0, enabled: 0)
    for state in 0..<max(end, first + 1) {
      let (enabled, row) = (enabledFairActions(in: state), stateVectorAtIndex(state))
      graph.addState(
        letter: enabled == 0
          ? system.truePropositions(whenQuiescent: row.span) : system.truePropositions(in: row.span)
      )
      if state < end {
        let step = path.steps[state]
        graph.addStep(
          to: state + 1 < end ? state + 2 : first + 1, pulses: step.pulses & system.pulses,
          taken: takenFairActions(after: state), ordinal: step.ordinal)
      }
      graph.finishOutgoingSteps(of: state + 1, enabled: enabled)
    }
    // Each state has one outgoing step, so a step's index is also its source state.
    var steps = graph.targets.indices.map { LassoPath.Step(from: $0, graph.stepAtIndex($0)) }
    if first == end {
      let stay = GraphStep(to: end + 1, letter: graph.letters[end + 1])
      steps.append(LassoPath.Step(from: end + 1, stay, isStutter: true))
    }
    return (LassoPath(stem: Array(steps[...first]), cycle: Array(steps[(first + 1)...])), graph)
  }
}
