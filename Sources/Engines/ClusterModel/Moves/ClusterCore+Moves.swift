import Determinism
import Faults
import Machine

extension ClusterCore {
  /// Returns all moves from a local state, in an order that does not depend on any ID.
  ///
  /// - Returns: Nil if the time ran out before they were known.
  func moves(of local: UInt32, under conditions: UInt32) -> LocalMoves? {
    withLock { singleMoves(of: local, under: conditions) }
  }

  /// Implements `moves(of:under:)`. The caller holds the lock.
  func singleMoves(of local: UInt32, under conditions: UInt32) -> LocalMoves? {
    let before = interruptions
    let found = LocalMoves(
      own: ownMoves(of: local, atTick: environments.conditions[conditions].tick),
      forged: forgedMoves(of: local, under: conditions))
    return interruptions == before ? found : nil
  }

  /// Returns the moves that need no forged message.
  private func ownMoves(of local: UInt32, atTick tick: UInt32) -> MoveRange {
    let key = UInt64(tick) << 32 | UInt64(local)
    if let known = moveCache[key] { return known }
    var list = makeMoveList(of: local, atTick: tick)
    let summary = snapshotSummaries[Int(list.snapshot)]
    if !isAdversary(UInt16(list.nodeIndex)) {
      appendNetworkMoves(&list)
      if summary.isUp {
        appendTimerMoves(&list)
        appendRequestAndStoreMoves(&list)
        if summary.mayCrash { appendCrashMoves(&list, storeFaults: bounds.storeFaults) }
      } else if bounds.restarts > 0 {
        appendMoves(Event(kind: .start, cost: .restart), &list)
        if isFair, !mayStayDown(list.nodeIndex) { record.reached.insert(ReachedLimit(.restart)) }
      }
    }
    let range = storeMoves(list)
    if !record.isStopped { moveCache.insert(key, range) }
    return range
  }

  private func mayStayDown(_ nodeIndex: Int) -> Bool {
    bounds.mayStayDown.contains(routes.nodeID(nodeIndex))
  }

  /// Returns the moves that start a node: one for each outcome of its nondeterministic choices.
  func startMoves(of nodeIndex: Int) -> MoveRange {
    withLock {
      // No tick has this number.
      let key = UInt64(UInt32.max) << 32 | UInt64(nodeIndex)
      if let known = moveCache[key] { return known }
      var list = makeMoveList(of: internUnstartedState(at: nodeIndex), atTick: 0)
      if isAdversary(UInt16(nodeIndex)) {
        list.moves = [Move(action: 0, local: list.local, node: UInt16(nodeIndex), kind: .start)]
      } else {
        appendMoves(Event(kind: .start), &list)
      }
      let range = storeMoves(list)
      moveCache.insert(key, range)
      return range
    }
  }

  /// Collects the moves from one local state.
  struct MoveList {
    let local: UInt32
    let snapshot: UInt32
    let inbox: [UInt32]
    let nodeIndex: Int
    let isUp: Bool
    let tick: UInt32
    var moves: [Move] = []
    /// Holds the flags for withheld inputs.
    var range = MoveRange()
  }

  func makeMoveList(of local: UInt32, atTick tick: UInt32) -> MoveList {
    let number = locals[Int(local)].snapshot
    let summary = snapshotSummaries[Int(number)]
    return MoveList(
      local: local, snapshot: number, inbox: inbox(of: local), nodeIndex: summary.nodeIndex,
      isUp: summary.isUp, tick: tick)
  }

  /// Adds moves to the shared table. Without fairness, one idle move stands for all.
  func storeMoves(_ list: MoveList) -> MoveRange {
    let active = list.moves.filter { !$0.isIdle }
    let idle = list.moves.filter(\.isIdle).prefix(isFair ? .max : 1)
    var range = list.range
    range.first = UInt32(moves.count)
    (range.activeCount, range.idleCount) = (UInt32(active.count), UInt32(idle.count))
    moves += active + idle
    return range
  }

  /// Records that a limit withholds an input.
  private func withhold(by limit: ReachedLimit, untilGST: Bool = false, _ list: inout MoveList) {
    record.reached.insert(limit)
    if isByzantine(list.nodeIndex) { return }
    if untilGST { list.range.awaitsGST = true } else { list.range.isCut = true }
  }

  /// Appends the moves that deliver, duplicate or lose a message in the inbox.
  private func appendNetworkMoves(_ list: inout MoveList) {
    var before: UInt32?
    var senders = NodeSet()
    let isSet = bounds.network == .set
    for (position, input) in list.inbox.enumerated() where isMessage(input) {
      let sender = senderOfInput(input)
      // Skip identical copies. On a FIFO link, only the oldest message can arrive.
      if before == input { continue }
      before = input
      if bounds.network == .fifo, !senders.insert(NodeID(Int(sender))) { continue }
      if !list.isUp {
        // For safety, losing a message is the same as never delivering it, unless it blocks others.
        if isFair || bounds.network == .fifo { appendLoss(.lose, at: position, &list) }
        continue
      }
      if exceedsViewBound(input, at: list.snapshot) {
        withhold(by: ReachedLimit(.views), &list)
      } else {
        appendMoves(Event(kind: .deliver, sender: sender, input: input), &list, removing: position)
        if bounds.duplicates > 0, !isSet {
          appendMoves(
            Event(kind: .duplicate, cost: .duplicate, sender: sender, input: input), &list)
        }
      }
      if bounds.drops > 0, !isSet { appendLoss(.drop, at: position, &list) }
    }
  }

  func appendLoss(_ kind: ActionTable.Kind, at position: Int, _ list: inout MoveList) {
    var rest = list.inbox
    let input = rest.remove(at: position)
    list.moves.append(
      Move(
        action: actionTable.actionIndex(kind, at: list.nodeIndex, from: Int(senderOfInput(input))),
        cost: kind == .drop ? .drop : .free, local: replaceInbox(of: list.local, with: rest),
        input: input, node: UInt16(list.nodeIndex), kind: kind, isSilent: kind == .lose))
  }

  private func appendTimerMoves(_ list: inout MoveList) {
    let budgets = snapshotSummaries[Int(list.snapshot)].timerBudgets
    for (position, input) in list.inbox.enumerated() where !isMessage(input) {
      let timer = inputSummaries[Int(input)]
      if timer.due != PendingInput<N.S>.releasedAfterGST {
        if timer.due > list.tick {
          let name = N.S.Timer.labels[Int(timer.label)]
          if list.tick == lastTick { withhold(by: ReachedLimit(.clock, name), &list) }
          continue
        } else if exceedsViewBound(input, at: list.snapshot) {
          withhold(by: ReachedLimit(.views), untilGST: isResendTimer(input), &list)
          continue
        } else if !bounds.canTimerFire(timer.label, with: budgets) {
          let name = N.S.Timer.labels[Int(timer.label)]
          withhold(by: ReachedLimit(.timers, name), untilGST: true, &list)
          continue
        }
      }
      appendMoves(Event(kind: .timer, input: input), &list, removing: position)
    }
  }

  private func appendRequestAndStoreMoves(_ list: inout MoveList) {
    let summary = snapshotSummaries[Int(list.snapshot)]
    if summary.hasRequest, bounds.requests > 0 {
      appendMoves(Event(kind: .request, cost: .request), &list)
    } else if summary.hasRequest {
      withhold(by: ReachedLimit(.commands), &list)
    }
    for (store, pending) in summary.pendingWrites.enumerated() where pending != nil {
      appendMoves(Event(kind: .stored, store: UInt8(store)), &list)
      if bounds.storeFaults > 0 {
        appendMoves(Event(kind: .storeFailed, cost: .storeFault, store: UInt8(store)), &list)
      }
    }
  }

  /// Appends one crash for each set of pending writes that can be durable by then. In the first,
  /// none is.
  func appendCrashMoves(_ list: inout MoveList, storeFaults: Int) {
    let mayStart = snapshotSummaries[Int(list.snapshot)].mayStart
    let inbox = internInbox(mayStart ? list.inbox.filter(isMessage) : [], at: list.nodeIndex)
    let event = Event(kind: .crash, cost: .crash)
    for index in stepResults(of: event, at: list.snapshot, tick: 0).range
    where results[index].failedWrites <= storeFaults {
      list.moves.append(
        Move(
          action: actionTable.actionIndex(.crash, at: list.nodeIndex),
          cost: Budgets.crash.adding(results[index].failedWrites, of: .storeFault),
          local: internLocalState(snapshot: results[index].snapshot, inbox: inbox),
          factBatch: internCrash(of: list.nodeIndex), result: UInt32(index),
          node: UInt16(list.nodeIndex), kind: .crash))
    }
  }

  /// Appends one move for each result of an event.
  ///
  /// - Parameter position: The inbox entry that the event consumes. A `set` network keeps messages.
  func appendMoves(_ event: Event, _ list: inout MoveList, removing position: Int? = nil) {
    var rest = list.inbox
    if let position, event.kind != .deliver || bounds.network != .set { rest.remove(at: position) }
    let isFault =
      event.kind == .duplicate || event.kind == .storeFailed
      || event.cost == .restart && mayStayDown(list.nodeIndex)
    let isFromByzantineNode = event.kind == .deliver && isByzantine(Int(event.sender))
    for index in stepResults(of: event, at: list.snapshot, tick: list.tick).range {
      let result = results[index]
      var inbox = rest
      for edit in result.edits { apply(edit, to: &inbox, atTick: list.tick) }
      var move = Move(
        action: actionTable.actionIndex(event.kind, at: list.nodeIndex, from: Int(event.sender)),
        cost: event.cost,
        local: internLocalState(
          snapshot: result.snapshot, inbox: internInbox(inbox, at: list.nodeIndex)),
        factBatch: result.factBatch, overheard: result.overheard, firstSend: result.firstSend,
        sendCount: result.sendCount, input: event.input, result: UInt32(index),
        node: UInt16(list.nodeIndex), kind: event.kind, store: event.store,
        isFair: !isFault && !isFromByzantineNode && !isByzantine(list.nodeIndex),
        readsClock: result.readsClock)
      let isUnseen =
        event.cost == .free && move.sendCount == 0 && move.factBatch == 0 && move.overheard == 0
      let dependsOnTime = bounds.clock != nil && (result.readsClock || !result.edits.isEmpty)
      move.isIdle = isUnseen && move.local == list.local
      move.isSilent =
        isUnseen && !dependsOnTime && localLetters[Int(move.local)] == localLetters[Int(list.local)]
      if stepMonitor != nil, move.factBatch == 0, !move.isIdle {
        move.factBatch = internStep(event, at: list.snapshot, result, effects: [])
      }
      list.moves.append(move)
    }
  }
}
