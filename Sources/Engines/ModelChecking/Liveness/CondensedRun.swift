import TemporalLogic

/// A run of a system's condensed form that goes on for ever, on its way to being told in steps of the system itself.
///
/// What its cycle stands for is taken round after round, and with it whatever fairness demands and the condensed form has
/// left out, until a state is come back to. Nothing of this has to be believed: what comes of it is checked as a graph of
/// one run, as any lasso is.
struct CondensedRun<System: TransitionSystem> {
  /// What fairness says of a state.
  private struct Dues {
    /// The demands that each of its steps takes.
    var steps: [UInt64] = []
    /// The demands that could be taken.
    var enabled: UInt64 = 0
  }

  private var condensed: System
  private var system: System
  private let told: StatePath
  private let stem: Int
  private var path: StatePath
  /// Of the path's states, as far as they were asked for.
  private var dues: [Dues] = []

  /// Takes what the steps before the cycle stand for.
  ///
  /// - Parameters:
  ///   - walk: The run, on the graph.
  ///   - graph: All states of the condensed form.
  ///   - condensed: The condensed form.
  ///   - system: The system.
  /// - Throws: ``ExplorationError/notRepeatable`` if one of them does not do the same again.
  init(
    _ walk: Walk, of graph: StateGraph, in condensed: System, on system: System
  ) throws(ExplorationError) {
    (self.condensed, self.system) = (condensed, system)
    let choices = try graph.choices(of: walk)
    told = try StatePath(replaying: choices.steps, from: choices.start, on: &self.condensed)
    stem = walk.stem.dropFirst().count { !$0.isStutter }
    path = try StatePath(replaying: [], from: choices.start, on: &self.system)
    try path.take(
      told.steps[..<stem], after: told.initial, in: &self.condensed, on: &self.system)
  }

  /// A run of the system itself that comes to an end.
  init(_ path: StatePath, on system: System) {
    (condensed, self.system, told, self.path) = (system, system, path, path)
    stem = path.steps.count
  }

  /// The run in single steps.
  ///
  /// - Parameters:
  ///   - property: What it breaks.
  ///   - stuttering: Where runs may do nothing for a step.
  /// - Throws: ``ExplorationError/unsound(_:)`` if there is none that breaks the property, so far as can be told.
  mutating func inSingleSteps(
    breaking property: TemporalProperty, stuttering: Stuttering
  ) throws(ExplorationError) -> FairRun {
    let first: Int
    do {
      first = try closeCycle()
    } catch {
      throw .unsound("a run that goes on for ever stands for several")
    }
    var (walk, graph) = walk(returningTo: first)
    if stuttering != .everywhere && walk.cycle.contains(where: \.isStutter) {
      throw .unsound("a run that stays where it is has left something out")
    }
    do {
      _ = try Lasso(
        checking: walk, against: property.formula, in: property.store, on: &graph,
        stuttering: stuttering)
    } catch {
      throw .unsound("a run that goes on for ever stands for others")
    }
    return try FairRun(replaying: walk, of: graph, on: system)
  }

  /// Goes round until a state at the end of a round is that at the end of an earlier one.
  ///
  /// - Returns: How many steps lead to it for the first time.
  private mutating func closeCycle() throws(ExplorationError) -> Int {
    let corner = stem == 0 ? told.initial : told.steps[stem - 1].row
    var ends = [path.steps.count]
    for _ in 0..<Self.maxRounds {
      try path.take(told.steps[stem...], after: corner, in: &condensed, on: &system)
      try giveDue(since: ends[ends.count - 1])
      let last = path.last
      if let first = ends.first(where: { row($0) == last }) { return first }
      ends.append(path.steps.count)
    }
    throw .notRepeatable
  }

  /// Every round leaves out less than the one before.
  private static var maxRounds: Int { 64 }

  private func row(_ state: Int) -> [UInt32] {
    state == 0 ? path.initial : path.steps[state - 1].row
  }

  /// Takes a step for each demand that a round could have met in every state and never did.
  private mutating func giveDue(since start: Int) throws(ExplorationError) {
    var owed = UInt64.max
    for state in start..<path.steps.count { owed &= enabled(in: state) & ~taken(after: state) }
    while true {
      owed &= enabled(in: path.steps.count)
      let steps = dues[path.steps.count].steps
      guard let ordinal = steps.firstIndex(where: { $0 & owed != 0 }) else { return }
      owed &= ~steps[ordinal]
      try path.take(ordinal, on: &system)
    }
  }

  private mutating func enabled(in state: Int) -> UInt64 {
    var buffer = SuccessorBuffer(width: system.width)
    while dues.count <= state {
      let row = row(dues.count)
      buffer.clear()
      system.appendSuccessors(of: row.span, to: &buffer)
      let steps = (0..<buffer.count).map { index in
        buffer.withRow(index) {
          system.demands(ofAction: buffer.action(index), from: row.span, to: $0)
        }
      }
      let taken = steps.reduce(0, |)
      dues.append(
        Dues(steps: steps, enabled: taken | system.demands(enabledIn: row.span, taken: taken)))
    }
    return dues[state].enabled
  }

  /// The demands that the path's step out of a state takes, whose dues are known.
  private func taken(after state: Int) -> UInt64 { dues[state].steps[path.steps[state].ordinal] }

  /// The path as a run that goes on for ever, on the graph of its own states.
  private mutating func walk(returningTo first: Int) -> (Walk, StateGraph) {
    var graph = StateGraph(of: system, isReduced: true)
    let end = path.steps.count
    graph.addStep(to: 1, pulses: 0, taken: 0, ordinal: path.start)
    graph.endSteps(of: 0, enabled: 0)
    for state in 0..<max(end, first + 1) {
      let (enabled, row) = (enabled(in: state), row(state))
      graph.addState(
        letter: enabled == 0 ? system.letter(atRest: row.span) : system.letter(of: row.span))
      if state < end {
        let step = path.steps[state]
        graph.addStep(
          to: state + 1 < end ? state + 2 : first + 1, pulses: step.pulses & system.pulses,
          taken: taken(after: state), ordinal: step.ordinal)
      }
      graph.endSteps(of: state + 1, enabled: enabled)
    }
    // One step leaves each state.
    var steps = graph.targets.indices.map { Walk.Step(from: $0, graph.step($0)) }
    if first == end {
      let stay = GraphStep(to: end + 1, letter: graph.letters[end + 1])
      steps.append(Walk.Step(from: end + 1, stay, isStutter: true))
    }
    return (Walk(stem: Array(steps[...first]), cycle: Array(steps[(first + 1)...])), graph)
  }
}
