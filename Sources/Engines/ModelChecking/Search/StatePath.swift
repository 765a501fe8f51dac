import NocturneDeterminism
import NocturneTemporalLogic

/// A run from an initial state, obtained by replaying it on the system. It may end in a loop.
package struct StatePath: Hashable, Sendable {
  /// A step of a path.
  package struct Step: Hashable, Sendable {
    /// The action's index; nil for a stuttering step.
    package let action: Int?
    /// The step's index among the successors of its source state; nil for a stuttering step.
    package let ordinal: Int?
    /// The propositions true of the step itself, as a bit set.
    package let pulses: UInt64
    /// The target state.
    package let row: [UInt32]
  }

  /// The index of ``initial`` among the system's initial states.
  package let start: Int
  package let initial: [UInt32]
  package private(set) var steps: [Step] = []
  /// The number of steps before the loop, which repeats for ever; nil for a finite run.
  package var stem: Int?
  /// The reason why the loop satisfies each fairness condition.
  package internal(set) var fairness: [FairnessEvidence] = []

  /// The final state.
  package var last: [UInt32] { steps.last?.row ?? initial }
  /// The initial state, and the state after each step.
  package var states: [[UInt32]] { [initial] + steps.map(\.row) }

  /// Replays a path on a system.
  ///
  /// - Parameters:
  ///   - ordinals: The index of the successor to take in each state; nil to stutter.
  ///   - start: The index of the initial state.
  ///   - system: The system.
  /// - Throws: ``ExplorationError/notRepeatable`` if an index is out of range.
  package init<System: TransitionSystem>(
    replaying ordinals: [Int?], from start: Int, on system: inout System
  ) throws(ExplorationError) {
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    guard start < buffer.count else { throw .notRepeatable }
    self.start = start
    initial = buffer.successorState(start)
    for ordinal in ordinals { try appendStep(ordinal, on: &system) }
  }

  /// Extends the path to the last state's successor with index `ordinal`. Nil stutters.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the index is out of range.
  mutating func appendStep<System: TransitionSystem>(
    _ ordinal: Int?, on system: inout System
  ) throws(ExplorationError) {
    guard let ordinal else {
      return steps.append(Step(action: nil, ordinal: nil, pulses: 0, row: last))
    }
    var buffer = SuccessorBuffer(width: system.width)
    system.appendSuccessors(of: last.span, to: &buffer)
    guard ordinal < buffer.count else { throw .notRepeatable }
    let action = buffer.actionIndex(ordinal)
    let pulses = buffer.stepPropositions(ordinal)
    steps.append(
      Step(action: action, ordinal: ordinal, pulses: pulses, row: buffer.successorState(ordinal)))
  }
}

extension StatePath {
  /// Expands a path of the reduced system into single steps of the original system.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the path does not replay, or ends with
  ///   different propositions.
  init<System: TransitionSystem>(
    _ path: StatePath, in compound: inout System, on system: inout System
  ) throws(ExplorationError) {
    try self.init(replaying: [], from: path.start, on: &system)
    var before = path.initial
    for step in path.steps {
      guard let ordinal = step.ordinal else { continue }
      let single = system.splitIntoSingleSteps(
        ofStep: ordinal, from: before.span, in: &compound, at: last.span)
      guard let single else { throw .notRepeatable }
      for ordinal in single { try appendStep(ordinal, on: &system) }
      before = step.row
    }
    if system.truePropositions(in: last.span) != compound.truePropositions(in: path.last.span) {
      throw .notRepeatable
    }
  }

  /// Replays a lasso of the state graph on the system.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the replay differs.
  init<System: TransitionSystem>(
    replaying lasso: LassoPath, of graph: StateGraph, on system: System
  ) throws(ExplorationError) {
    var system = system
    // The graph's first step chooses the initial state.
    let ordinals = try graph.successorIndices(along: lasso)
    guard !lasso.stem.isEmpty, let start = ordinals[0] else { throw .notRepeatable }
    try self.init(replaying: Array(ordinals.dropFirst()), from: start, on: &system)
    stem = lasso.stem.count - 1
    for (step, expected) in zip(steps, (lasso.stem + lasso.cycle).dropFirst()) {
      let letter = system.truePropositions(in: step.row.span) | step.pulses & system.pulses
      if letter != expected.step.letter { throw .notRepeatable }
    }
    // Under a TLA+ `VIEW`, different rows can be one state of the graph.
    let loopStart = states[lasso.stem.count - 1]
    if system.fingerprint128(of: last.span) != system.fingerprint128(of: loopStart.span) {
      throw .notRepeatable
    }
  }
}

/// An error that prevents a search from giving a verdict.
public enum ExplorationError: Error, Hashable, Sendable {
  /// Replaying a path gave different steps or states.
  case notRepeatable
  /// There are more than 64 properties, propositions or fairness conditions; `what` names which.
  case tooMany(_ what: String, count: Int)
  /// The system reported an error in some state.
  case failed
  /// The search cannot be saved or resumed.
  case checkpoint(CheckpointError)
  /// The search cannot spill to disk.
  case spill(SpillError)
  /// A reduction or a state constraint could make the verdict wrong.
  case unsound(String)
  /// A formula cannot be checked on the state graph. States in the error are numbered from 1.
  case graph(GraphError)
}
