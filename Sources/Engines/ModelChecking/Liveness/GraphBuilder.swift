import NocturneDeterminism

/// Finds all states of a system and the steps between them, breadth first.
struct GraphBuilder<System: TransitionSystem>: ~Copyable {
  private var system: System
  private let limits: SearchLimits
  private var graph: StateGraph
  private var ids = LookupTable<Fingerprint128, UInt32>()
  private var rows: StateVectorList
  private var buffer: SuccessorBuffer
  private(set) var counts: ExplorationCounts
  private(set) var limit: SearchLimits.Reason?

  init(_ system: System, _ limits: SearchLimits) {
    self.system = system
    self.limits = limits
    graph = StateGraph(of: system)
    rows = StateVectorList(width: system.width)
    buffer = SuccessorBuffer(width: system.width)
    counts = ExplorationCounts(actions: system.actions)
  }

  /// Builds the graph; the steps of some states are missing if a limit was reached.
  mutating func build() throws(ExplorationError) -> StateGraph {
    system.appendInitialStates(to: &buffer)
    if buffer.hasFailed { throw .failed }
    counts.generated = buffer.count
    for index in 0..<buffer.count {
      let target = internSuccessor(at: index)
      graph.addStep(to: target, pulses: 0, taken: 0)
    }
    graph.finishOutgoingSteps(of: 0, enabled: 0)
    counts.initial = graph.count
    // Initial states do not count towards any action.
    counts.actions = system.actions.map { ActionCount(name: $0) }
    var state = 1
    var end = 1
    while state <= graph.count {
      if state == end {
        counts.depth += 1
        end = graph.count + 1
        if counts.depth >= limits.depth {
          limit = .depth
          break
        }
      }
      try expandState(state)
      state += 1
      let isDue = state & 0xFF == 0 || state == end || graph.count > limits.states
      if isDue, recordLimitIfExceeded() { break }
    }
    counts.distinct = graph.count
    counts.tableBytes = ids.bytes
    counts.linkBytes = graph.bytes
    return graph
  }

  /// Adds a state's outgoing steps.
  private mutating func expandState(_ state: Int) throws(ExplorationError) {
    buffer.clear()
    rows.withState(state - 1) { system.appendSuccessors(of: $0, to: &buffer) }
    if buffer.hasFailed { throw .failed }
    counts.generated += buffer.count
    if buffer.count == 0 { counts.deadlocks += 1 }
    var enabled: UInt64 = 0
    for index in 0..<buffer.count {
      counts.actions[buffer.actionIndex(index)].taken += 1
      var taken: UInt64 = 0
      if !graph.fairness.isEmpty {
        taken = rows.withState(state - 1) { row in
          buffer.withState(index) { next in
            system.fairActions(takenBy: buffer.actionIndex(index), from: row, to: next)
          }
        }
        enabled |= taken
      }
      let target = internSuccessor(at: index)
      graph.addStep(
        to: target, pulses: buffer.stepPropositions(index) & system.pulses, taken: taken)
    }
    if !graph.fairness.isEmpty {
      enabled |= rows.withState(state - 1) { system.fairActions(enabledIn: $0, taken: enabled) }
    }
    if system.hasFailed { throw .failed }
    graph.finishOutgoingSteps(of: state, enabled: enabled)
    rows.freeBlocks(before: state)
  }

  /// Returns the ID of a successor in the buffer, and adds the state to the graph if it is new.
  private mutating func internSuccessor(at index: Int) -> Int {
    let key = buffer.withState(index) { system.fingerprint128(of: $0) }
    if let known = ids[key] { return Int(known) }
    let letter = buffer.withState(index) { system.truePropositions(in: $0) }
    graph.addState(letter: letter)
    ids.insert(key, UInt32(graph.count))
    counts.actions[buffer.actionIndex(index)].distinct += 1
    buffer.withState(index) { rows.append($0) }
    return graph.count
  }

  private mutating func recordLimitIfExceeded() -> Bool {
    counts.frontierBytes = max(counts.frontierBytes, rows.bytes)
    limits.onProgress(graph.count)
    let bytes = graph.bytes + rows.bytes + ids.bytes + system.memoryBytes
    limit = limits.firstExceededLimit(states: graph.count, bytes: bytes)
    return limit != nil
  }
}
