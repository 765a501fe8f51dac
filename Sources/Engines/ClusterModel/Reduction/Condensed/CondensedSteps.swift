import Determinism
import ModelChecking

/// Generates successors for the condensed search, which takes commuting steps immediately and
/// delivers a quorum of votes in one step.
///
/// A state holds each node's snapshot and its inbox as a bit set. So a few bit operations find the
/// obsolete, deliverable and commuting inputs. Only one worker may use this type.
struct CondensedSteps: Sendable {
  /// A node's state, with its inbox as a bit set.
  struct NodeState: Sendable {
    var local: UInt32
    var inbox = InputSet()
  }

  let core: SpecialisedCore
  let nodeCount: Int
  let options: CondensedSearchOptions

  var inputTables: [InputTable]
  var classifications: [InputClassification] = []
  var tallies: [VoteTally] = []
  var voteGroups: [VoteGroup] = []
  var steps: [Step] = []
  var deliveries: [Delivery] = []
  var timerChanges: [TimerChange] = []
  /// Ranges of `steps`, keyed by local state, step category and input.
  var stepCache = LookupTable<UInt64, IndexRange>()
  /// A stack of the step IDs that remain to be explored.
  var chosen: [UInt32] = []
  /// The deliverable inputs of the current node, in canonical order.
  var picked: [(rank: UInt64, bit: Int)] = []

  private var inboxes = [InputSet()]
  private var inboxIDs = LookupTable<InputSet, UInt32>()
  private var monitorCache = LookupTable<UInt64, UInt32>()

  /// The successor state under construction.
  private var draft: [NodeState]
  private(set) var budgets: UInt32 = 0
  private var monitorState: UInt32 = 0
  /// A bit set of the nodes whose state or inbox has changed.
  private var changedNodes: UInt64 = 0
  private var row: [UInt32]
  /// The IDs of the node's steps that make up the current transition.
  private var trail: [UInt32] = []
  /// The index of the successor whose moves are recorded for a trace; -1 during the search.
  private var tracedOrdinal = -1
  private var emittedCount = 0
  private var isTracing = false
  private var tracedMoves: [(Move, nodeIndex: Int)] = []

  init(_ steps: SpecialisedCore, nodeCount: Int, _ traits: CondensedSearchOptions) {
    (self.core, self.nodeCount, self.options) = (steps, nodeCount, traits)
    inputTables = Array(repeating: InputTable(), count: nodeCount)
    draft = Array(repeating: NodeState(local: 0), count: nodeCount)
    row = Array(repeating: 0, count: 2 * nodeCount + 2)
  }

  /// The words in a state: two IDs per node (state and inbox), the budgets and the monitor ID.
  var width: Int { row.count }

  // MARK: States

  /// Converts a state of the unreduced system to the condensed layout.
  mutating func convertToCondensedState(of whole: [UInt32]) -> [UInt32] {
    var row = Array(whole.prefix(nodeCount + 2))
    for node in 0..<nodeCount {
      let (local, inputs) = core.splitInbox(whole[node])
      row[node] = local
      var waiting = InputSet()
      for input in inputs {
        inputTables[node].addCopyToInbox(internInput(of: input, for: node), into: &waiting)
      }
      row.append(intern(waiting))
    }
    return row
  }

  private mutating func intern(_ set: InputSet) -> UInt32 {
    if set.isEmpty { return 0 }
    if let known = inboxIDs[set] { return known }
    let id = UInt32(inboxes.count)
    inboxes.append(set)
    inboxIDs.insert(set, id)
    return id
  }

  private func nodeState(_ node: Int, in row: Span<UInt32>) -> NodeState {
    NodeState(local: row[node], inbox: inboxes[Int(row[nodeCount + 2 + node])])
  }

  /// Returns each node's state ID and the input IDs in its inbox.
  func nodeStatesAndInboxes(of row: Span<UInt32>) -> [(local: UInt32, inputs: [UInt32])] {
    (0..<nodeCount).map { node in
      var (state, inputs) = (nodeState(node, in: row), [UInt32]())
      while let bit = state.inbox.popFirst() { inputs.append(inputTables[node].inputs[bit]) }
      return (state.local, inputs)
    }
  }

  // MARK: Steps

  /// Emits a state's successors. Reports a failure if a node's `InputTable` has overflowed.
  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if inputTables.contains(where: \.isFull) { return buffer.reportFailure() }
    emittedCount = 0
    for node in 0..<nodeCount {
      emitNodeSuccessors(nodeState(node, in: row), of: node, quorumFor: nil, row, &buffer)
    }
    // Check for overflow again, because the search may not call this function another time.
    if inputTables.contains(where: \.isFull) { buffer.reportFailure() }
  }

  /// Returns the single moves of a condensed step in order, each with its node's index.
  mutating func singleMoves(ofStep ordinal: Int, from row: Span<UInt32>) -> [(Move, nodeIndex: Int)]
  {
    (tracedOrdinal, tracedMoves) = (ordinal, [])
    defer { tracedOrdinal = -1 }
    var buffer = SuccessorBuffer(width: width)
    appendSuccessors(of: row, to: &buffer)
    return tracedMoves
  }

  /// Emits the successors in which one node moves. Recurses until a started quorum is complete.
  private mutating func emitNodeSuccessors(
    _ state: NodeState, of node: Int, quorumFor subject: UInt64?, _ row: Span<UInt32>,
    _ buffer: inout SuccessorBuffer
  ) {
    let first = chosen.count
    pushCandidateSteps(from: state, of: node, quorumFor: subject)
    let last = chosen.count
    for position in first..<last {
      let id = Int(chosen[position])
      let mask = steps[id].move.cost.mask
      if mask != 0, row[nodeCount] & mask == 0 { continue }
      guard let (next, _) = stateAfterStep(id, state, of: node) else { continue }
      trail.append(UInt32(id))
      if steps[id].move.isSilent, case .vote(let subject, _, let missing) = steps[id].relevance,
        missing > 1
      {
        emitNodeSuccessors(next, of: node, quorumFor: subject, row, &buffer)
      } else {
        emitSuccessor(id, to: next, of: node, row, &buffer)
      }
      trail.removeLast()
    }
    chosen.removeLast(last - first)
  }

  /// Applies a step and all commuting steps that follow it, then emits the resulting state.
  private mutating func emitSuccessor(
    _ id: Int, to next: NodeState, of node: Int, _ before: Span<UInt32>,
    _ buffer: inout SuccessorBuffer
  ) {
    isTracing = emittedCount == tracedOrdinal
    for other in 0..<nodeCount { draft[other] = nodeState(other, in: before) }
    if isTracing { for step in trail { recordStepForTrace(Int(step), of: node) } }
    (budgets, monitorState) = (before[nodeCount], before[nodeCount + 1])
    applyStep(id, to: next, of: node)
    applyCommutingSteps()
    for other in 0..<nodeCount {
      row[other] = draft[other].local
      let set = before[nodeCount + 2 + other]
      row[nodeCount + 2 + other] =
        inboxes[Int(set)] == draft[other].inbox ? set : self.intern(draft[other].inbox)
    }
    (row[nodeCount], row[nodeCount + 1]) = (budgets, monitorState)
    // If the quorum needs a Byzantine vote, report that vote's action: fairness must not force it.
    let owner = trail.last { steps[Int($0)].needsByzantineMessage }.map { Int($0) } ?? id
    buffer.emit(Int(steps[owner].move.action), length: trail.count, copying: row.span) { _ in }
    isTracing = false
    emittedCount += 1
  }

  /// Applies a step to `draft`, and marks the node and its receivers as changed.
  private mutating func applyStep(_ id: Int, to next: NodeState, of node: Int) {
    draft[node] = next
    changedNodes |= 1 << UInt64(node)
    budgets = (budgets &- steps[id].move.cost.decrement) | steps[id].move.overheard
    if steps[id].move.factBatch != 0 {
      monitorState = monitorStateAfterFacts(steps[id].move.factBatch)
    }
    for index in steps[id].sentMessages.range {
      let (receiver, bit) = (deliveries[index].node, deliveries[index].bit)
      if options.isSetNetwork {
        draft[receiver].inbox = draft[receiver].inbox | InputSet(bit)
      } else {
        inputTables[receiver].addCopyToInbox(bit, into: &draft[receiver].inbox)
      }
      changedNodes |= 1 << UInt64(receiver)
    }
  }

  /// Discards obsolete inputs and takes commuting steps, until no node has either.
  private mutating func applyCommutingSteps() {
    while changedNodes != 0 {
      let node = changedNodes.trailingZeroBitCount
      if hasNoCommutingStep(draft[node]) {
        changedNodes &= ~(1 << UInt64(node))
        continue
      }
      classifyInbox(at: draft[node], of: node)
      let obsolete = classifications[Int(draft[node].local)].obsolete
      draft[node].inbox = draft[node].inbox - obsolete
      if let (id, next) = nextCommutingStep(from: draft[node], of: node) {
        if isTracing { recordStepForTrace(id, of: node) }
        applyStep(id, to: next, of: node)
      } else {
        changedNodes &= ~(1 << UInt64(node))
      }
    }
  }

  /// Records a step for the trace, unless it is a delivery without effect on a `set` network.
  private mutating func recordStepForTrace(_ id: Int, of node: Int) {
    let (step, move) = (steps[id], steps[id].move)
    let isForgotten =
      options.isSetNetwork && move.kind == .deliver && move.local == draft[node].local
      && step.sentMessages.count == 0 && move.factBatch == 0
    if !isForgotten { tracedMoves.append((move, node)) }
  }

  private mutating func monitorStateAfterFacts(_ factBatch: UInt32) -> UInt32 {
    let key = UInt64(monitorState) << 32 | UInt64(factBatch)
    if let known = monitorCache[key] { return known }
    let after = core.observeFacts(factBatch, monitorState)
    monitorCache.insert(key, after)
    return after
  }
}

/// The network and adversary settings that `CondensedSteps` needs.
struct CondensedSearchOptions: Sendable {
  /// Whether the network is a `set`, which can deliver a message any number of times.
  let isSetNetwork: Bool
  let hasAdversary: Bool
  let mayDrop: Bool
}
