import NocturneDeterminism
import NocturneModelChecking

/// The moves that are possible in a state.
struct EnabledMoves {
  /// Their IDs, in the order of the state's successors. The idle moves come last.
  var ids: [Int] = []
  /// Whether a limit withholds an input that fairness demands.
  var isCut = false
}

extension ClusterSystem {
  package mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    for run in initialRuns { buffer.emit(Int(actionTable.actionIndex(.start, at: 0)), run.row) }
  }

  /// Starts all nodes in index order. Each combination of their choices gives one state.
  mutating func startAllNodes() -> [PartialRun] {
    let unstarted = shared { (0..<nodeCount).map($0.typed.values.unstartedState) }
    var first = unstarted + [Budgets(bounds).word]
    first += repeatElement(0, count: width - first.count)
    refreshCache()
    var runs = [PartialRun(row: recomputingFingerprintSum(first))]
    for nodeIndex in 0..<nodeCount {
      let moveIDs = shared { $0.moves.startMoves(of: nodeIndex) }
      refreshCache()
      runs = runs.flatMap { run in
        (hasTimeRunOut() ? 0..<0 : moveIDs.all).compactMap {
          guard Budgets(word: run.row[budgetWord]).covers(cache.moves[$0].cost) else { return nil }
          var next = run
          extend(&next, by: cache.moves[$0])
          // Keep the messages that were sent to this node before it started.
          if run.row[nodeIndex] != unstarted[nodeIndex] {
            next.row[nodeIndex] = shared {
              $0.locals.mergeInbox(of: run.row[nodeIndex], into: next.row[nodeIndex])
            }
            refreshCache()
            next.row = recomputingFingerprintSum(next.row)
          }
          return next
        }
      }
    }
    return runs
  }

  package mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if canonicaliser.foundAsymmetry { return buffer.reportFailure() }
    if row[monitorWord] >= cache.monitorSummaries.count { refreshCache() }
    if emitsIdleMoves || stabilises || cache.monitorSummaries[Int(row[monitorWord])].hasPulse {
      return appendAllSuccessors(of: row, to: &buffer)
    }
    // The common case. It must agree with `enabledMoves(from:)`.
    if hasEnvironment, environment(of: row) >= cache.conditionIDs.count { refreshCache() }
    let conditions = cache.conditionIDs[environment(of: row)]
    let first = buffer.count
    for nodeIndex in 0..<nodeCount {
      guard let found = moves(of: row[nodeIndex], under: conditions) else {
        return buffer.truncate(to: first)
      }
      emit(found.own.active, from: row, to: &buffer)
      if conditions != 0 { emit(found.forged.active, from: row, to: &buffer) }
    }
    if hasEnvironment, tick(of: row) < lastTick {
      emit(GlobalMove.tick.rawValue..<GlobalMove.tick.rawValue + 1, from: row, to: &buffer)
    }
  }

  @inline(__always)
  private mutating func emit(
    _ moveIDs: Range<Int>, from row: Span<UInt32>, to buffer: inout SuccessorBuffer
  ) {
    for moveID in moveIDs {
      let move = cache.moves[moveID]
      if move.cost != .free, !canAfford(move, in: row) { continue }
      if isCompound {
        buffer.emit(Int(move.action), length: Int(move.length), copying: row) {
          applyMove(move, endsPulse: false, &$0)
        }
      } else {
        buffer.emit(Int(move.action), copying: row) { applyMove(move, endsPulse: false, &$0) }
      }
    }
  }

  @inline(never)
  private mutating func appendAllSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer)
  {
    // The result of the reduced search is void; see `SearchRecord.needsSingleSteps`.
    if isCompound { return }
    let before = row.indices.map { row[$0] }
    for id in enabledMoves(from: row).ids {
      buffer.emit(Int(cache.moves[id].action), successor(of: before, by: cache.moves[id]))
    }
  }

  /// Whether the budgets allow a move, and its other node is in the right state: up for a reset,
  /// and down for a loss on a reliable link. Records a withheld request.
  private mutating func canAfford(_ move: Move, in row: Span<UInt32>) -> Bool {
    if Budgets(word: row[budgetWord]).covers(move.cost) {
      if move.kind == .drop, bounds.hasReliableLinks {
        let sender = row[shared { Int($0.inputs[move.input].sender) }]
        return shared { !$0.locals.summary(of: sender).isUp }
      }
      if move.kind == .crash || move.kind == .start { return obeysDeathLimit(move, in: row) }
      guard move.isReset else { return true }
      let peer = row[Int(move.store)]
      return shared { $0.locals.summary(of: peer).isUp }
    }
    if move.kind == .request, !hasWithheldRequest {
      hasWithheldRequest = true
      shared { $0.meter.reach(ReachedLimit(.commands)) }
    }
    return false
  }

  /// Whether the remaining restarts can still revive enough stake after a crash or a restart.
  @inline(never)
  private func obeysDeathLimit(_ move: Move, in row: Span<UInt32>) -> Bool {
    guard let limit = bounds.deaths else { return true }
    let locals: [UInt32] = (0..<routes.originalCount).map { row[$0] }
    let down: NodeSet = shared { tables in
      NodeSet(
        locals.indices.filter { !tables.locals.summary(of: locals[$0]).isUp }.map(NodeID.init))
    }
    let node: NodeSet = [routes.nodeID(Int(move.node))]
    let restarts: Int = Budgets(word: row[budgetWord]).count(of: .restart)
    let after: Int = limit.excess(
      of: move.kind == .crash ? down.union(node) : down.subtracting(node),
      restarts: restarts - move.cost.count(of: .restart))
    // A prefix may have gone beyond the limit.
    if after <= limit.excess(of: down, restarts: restarts) { return true }
    let spared: String = move.kind == .crash ? "replica \(move.node)" : ""
    shared { $0.meter.reach(ReachedLimit(.stake, spared)) }
    return false
  }

  /// Returns the moves that are possible in a state; none if the time ran out before they were
  /// known.
  mutating func enabledMoves(from row: Span<UInt32>) -> EnabledMoves {
    refreshCacheIfStale(row)
    let hasPulse = cache.monitorSummaries[Int(row[monitorWord])].hasPulse
    var enabled = EnabledMoves()
    var idle = [Int]()
    var awaitsGST = false
    for nodeIndex in 0..<nodeCount {
      guard let found = moves(of: row[nodeIndex], under: cache.conditionIDs[environment(of: row)])
      else { return EnabledMoves(isCut: true) }
      enabled.isCut = enabled.isCut || found.own.isCut
      awaitsGST = awaitsGST || found.own.awaitsGST
      for id in [found.own.all, found.forged.all].joined() {
        let move = cache.moves[id]
        if move.isIdle {
          if hasPulse || isFair && move.isFair { idle.append(id) }
        } else if canAfford(move, in: row) {
          enabled.ids.append(id)
        } else if move.kind == .request, move.isFair {
          enabled.isCut = true
        }
      }
    }
    if stabilises, applyRulesAfterGST(to: &enabled, in: row, awaitsGST: awaitsGST) {
      return enabled
    }
    enabled.isCut = enabled.isCut || awaitsGST
    if tick(of: row) < lastTick { enabled.ids.append(GlobalMove.tick.rawValue) }
    enabled.ids += idle
    if hasPulse, !enabled.ids.contains(where: { cache.moves[$0].isFair }) {
      enabled.ids.append(GlobalMove.wait.rawValue)
    }
    return enabled
  }

  @inline(__always)
  private mutating func moves(of local: UInt32, under conditions: UInt32) -> LocalMoves? {
    if conditions != 0 {
      if let known = conditionalMoveCache[UInt64(conditions) << 32 | UInt64(local)] { return known }
    } else if local < moveCache.count, moveCache[Int(local)].activeCount != .max {
      return LocalMoves(own: moveCache[Int(local)])
    }
    return fetchAndCacheMoves(of: local, under: conditions)
  }

  @inline(never)
  private mutating func fetchAndCacheMoves(of local: UInt32, under conditions: UInt32)
    -> LocalMoves?
  {
    let found = shared { [isCompound] in
      isCompound
        ? $0.compound.moves(of: local, under: conditions)
        : $0.moves.moves(of: local, under: conditions)
    }
    guard let found else { return nil }
    refreshCache()
    if conditions == 0 {
      moveCache += repeatElement(.unknown, count: cache.localKeys.count - moveCache.count)
      moveCache[Int(local)] = found.own
    } else {
      conditionalMoveCache.insert(UInt64(conditions) << 32 | UInt64(local), found)
    }
    return found
  }
}
