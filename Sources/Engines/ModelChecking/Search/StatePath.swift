public import TemporalLogic

/// A run of a system from an initial state, step by step, which was replayed.
public struct StatePath: Hashable, Sendable {
  /// A step of a path.
  public struct Step: Hashable, Sendable {
    /// The number of the action.
    public let action: Int
    /// Which of the steps of the state before it is, in the order in which the system tells them.
    public let ordinal: Int
    /// The propositions that it pulses, as bits.
    public let pulses: UInt64
    /// The state that it leads to.
    public let row: [UInt32]
  }

  /// Which of the initial states it begins in, in the order in which the system tells them.
  public let start: Int
  /// The state that it begins in.
  public let initial: [UInt32]
  /// Its steps; none if the initial state is all that matters.
  public private(set) var steps: [Step] = []

  /// The state that it ends in.
  public var last: [UInt32] { steps.last?.row ?? initial }

  /// Replays choices on a system.
  ///
  /// - Parameters:
  ///   - start: Which initial state to begin in.
  ///   - ordinals: Which step to take in each state, in turn.
  ///   - system: The system.
  /// - Throws: ``ExplorationError/notRepeatable`` if the system does not tell so many steps.
  public init<System: TransitionSystem>(
    replaying ordinals: [Int], from start: Int, on system: inout System
  ) throws(ExplorationError) {
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    guard start < buffer.count else { throw .notRepeatable }
    self.start = start
    initial = buffer.withRow(start) { row in row.indices.map { row[$0] } }
    for ordinal in ordinals { try take(ordinal, on: &system) }
  }

  /// Takes one more step.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the system does not tell so many in the last state.
  mutating func take<System: TransitionSystem>(
    _ ordinal: Int, on system: inout System
  ) throws(ExplorationError) {
    var buffer = SuccessorBuffer(width: system.width)
    system.appendSuccessors(of: last.span, to: &buffer)
    guard ordinal < buffer.count else { throw .notRepeatable }
    let row = buffer.withRow(ordinal) { row in row.indices.map { row[$0] } }
    // The ordinal is that of a step that was told.
    let (action, pulses) = unsafe (Int(buffer.actions[ordinal]), buffer.pulses[ordinal])
    steps.append(Step(action: action, ordinal: ordinal, pulses: pulses, row: row))
  }
}

extension StatePath {
  /// The path of a system that one of a compound form of it stands for.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if the system has no such path, or properties could tell its end.
  init<System: TransitionSystem>(
    _ path: StatePath, in compound: inout System, on system: inout System
  ) throws(ExplorationError) {
    try self.init(replaying: [], from: path.start, on: &system)
    try take(path.steps[...], after: path.initial, in: &compound, on: &system)
    if system.letter(of: last.span) != compound.letter(of: path.last.span) {
      throw .notRepeatable
    }
  }

  /// Takes what steps of a compound form of the system stand for.
  ///
  /// - Parameters:
  ///   - steps: The steps.
  ///   - first: The state of the compound form in which the first one is taken.
  mutating func take<System: TransitionSystem>(
    _ steps: ArraySlice<Step>, after first: [UInt32], in compound: inout System,
    on system: inout System
  ) throws(ExplorationError) {
    var before = first
    for step in steps {
      let single = system.steps(
        ofStep: step.ordinal, from: before.span, in: &compound, at: last.span)
      guard let single else { throw .notRepeatable }
      for ordinal in single { try take(ordinal, on: &system) }
      before = step.row
    }
  }
}

/// Why a system cannot be explored.
public enum ExplorationError: Error, Hashable, Sendable {
  /// It does not tell the same steps, asked again, or a row means something else.
  case notRepeatable
  /// Properties, or propositions, or demands of fairness, are more than a word has bits.
  ///
  /// - Parameters:
  ///   - what: Which of them.
  ///   - count: How many there are; 64 is the most.
  case tooMany(_ what: String, count: Int)
  /// The system reported an error in some state.
  case failed
  /// The search cannot be saved, or gone on with.
  case checkpoint(CheckpointError)
  /// The search has no place for what memory has no room for.
  case spill(SpillError)
  /// Reduction, symmetry or a constraint was asked for where the verdict could be wrong with it.
  case unsound(String)
  /// A formula cannot be checked on the graph of all states, of which the first has the number 1.
  case graph(GraphError)
}
