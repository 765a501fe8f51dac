import NocturneDeterminism

/// A run as far as it is known: its last state, and the way there.
struct PartialRun: Sendable {
  var row: [UInt32]
  /// The moves, beginning with the start of each node.
  var moves: [TracedMove] = []
}

/// A move of a run, with what is needed to repeat it.
struct TracedMove: Sendable {
  let move: Move
  /// The node's local state before the move.
  let before: UInt32
  /// The state's monitor ID before the move.
  let monitorBefore: UInt32
  let tick: UInt32
}

extension ClusterSystem {
  /// Returns the state after a move.
  mutating func successor(of row: [UInt32], by move: Move) -> [UInt32] {
    refreshCacheIfStale(row.span)
    let endsPulse = move.kind.isStep && cache.monitorSummaries[Int(row[monitorWord])].hasPulse
    var next = row
    if stabilises { advanceAfterGST(&next, by: move) }
    var draft = next.mutableSpan
    applyMove(move, endsPulse: endsPulse, &draft)
    return next
  }

  mutating func extend(_ run: inout PartialRun, by move: Move) {
    run.moves.append(
      TracedMove(
        move: move, before: run.row[Int(move.node)], monitorBefore: run.row[monitorWord],
        tick: tick(of: run.row.span)))
    run.row = successor(of: run.row, by: move)
  }

  /// - Parameter endsPulse: Whether the monitors must see the step even if it has no facts.
  @inline(__always)
  mutating func applyMove(_ move: Move, endsPulse: Bool, _ draft: inout MutableSpan<UInt32>) {
    if !move.kind.isGlobal { setLocalState(Int(move.node), to: move.local, &draft) }
    draft[budgetWord] &-= move.cost.word
    if move.sendCount > 0 {
      for index in move.sends {
        let sentMessage = cache.sentMessages[index]
        let receiver = Int(sentMessage.receiver)
        // This refreshes the cache, so it must come before `self` is read for the next call.
        let after = addInputToInbox(sentMessage.input, to: draft[receiver])
        setLocalState(receiver, to: after, &draft)
      }
    }
    if hasConnections, move.kind == .crash || move.kind == .start || move.isReset {
      changeConnections(by: move, &draft)
    }
    if hasEnvironment, move.overheard != 0 || move.kind == .tick || move.leavesGrid {
      changeEnvironment(by: move, &draft)
    }
    if move.factBatch == 0, !endsPulse { return }
    let monitorState = monitorStateAfterFacts(move.factBatch, in: draft[monitorWord])
    addToFingerprintSum(
      cache.monitorKeys[Int(monitorState)].low &- cache.monitorKeys[Int(draft[monitorWord])].low,
      &draft)
    draft[monitorWord] = monitorState
  }

  @inline(never)
  private mutating func changeConnections(by move: Move, _ draft: inout MutableSpan<UInt32>) {
    var locals: [UInt32] = []
    for nodeIndex in 0..<nodeCount { locals.append(draft[nodeIndex]) }
    shared { $0.moves.changeConnections(after: move, in: &locals) }
    refreshCache()
    for nodeIndex in 0..<nodeCount { setLocalState(nodeIndex, to: locals[nodeIndex], &draft) }
  }

  /// Advances the clock, or adds the move's messages to the adversary's knowledge.
  @inline(never)
  private mutating func changeEnvironment(by move: Move, _ draft: inout MutableSpan<UInt32>) {
    let before = draft[environmentWord]
    let key = UInt64(before) << 32 | UInt64(move.overheard) << 1 | (move.leavesGrid ? 1 : 0)
    if environmentCache[key] == nil {
      let after = shared { $0.environment(after: move, in: before) }
      environmentCache.insert(key, after)
      refreshCache()
    }
    let after = environmentCache[key] ?? before
    addToFingerprintSum(
      cache.environmentKeys[Int(after)].low &- cache.environmentKeys[Int(before)].low, &draft)
    draft[environmentWord] = after
  }

  /// Sets a node's local state, and updates the fingerprint sum.
  @inline(__always)
  private func setLocalState(_ nodeIndex: Int, to local: UInt32, _ draft: inout MutableSpan<UInt32>)
  {
    let before = draft[nodeIndex]
    if local == before { return }
    addToFingerprintSum(cache.localKeys[Int(local)].low &- cache.localKeys[Int(before)].low, &draft)
    draft[nodeIndex] = local
  }

  @inline(__always)
  private func addToFingerprintSum(_ difference: UInt64, _ draft: inout MutableSpan<UInt32>) {
    let sum = (UInt64(draft[sumWord + 1]) << 32 | UInt64(draft[sumWord])) &+ difference
    draft[sumWord] = UInt32(truncatingIfNeeded: sum)
    draft[sumWord + 1] = UInt32(truncatingIfNeeded: sum >> 32)
  }

  /// Returns the state with its fingerprint sum computed from scratch.
  func recomputingFingerprintSum(_ row: [UInt32]) -> [UInt32] {
    var sum = cache.monitorKeys[Int(row[monitorWord])].low
    sum &+= cache.environmentKeys[environment(of: row.span)].low
    for nodeIndex in 0..<nodeCount { sum &+= cache.localKeys[Int(row[nodeIndex])].low }
    var row = row
    row[sumWord] = UInt32(truncatingIfNeeded: sum)
    row[sumWord + 1] = UInt32(truncatingIfNeeded: sum >> 32)
    return row
  }

  @inline(__always)
  private mutating func addInputToInbox(_ input: UInt32, to local: UInt32) -> UInt32 {
    let key = UInt64(local) << 32 | UInt64(input)
    if let after = addInputCache[key] { return after }
    let after = shared.addInput(input, to: local)
    addInputCache.insert(key, after)
    refreshCache()
    return after
  }

  private mutating func monitorStateAfterFacts(_ factBatch: UInt32, in state: UInt32) -> UInt32 {
    let key = UInt64(state) << 32 | UInt64(factBatch)
    if let after = monitorCache[key] { return after }
    let after = shared.observeFacts(factBatch, in: state)
    monitorCache.insert(key, after)
    refreshCache()
    return after
  }
}
