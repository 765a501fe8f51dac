import Determinism
import Faults
import Machine

extension ClusterCore {
  /// Returns all moves from a local state. Their order does not depend on the order of interning.
  func moves(of local: UInt32) -> IndexRange { withLock { singleMoves(of: local) } }

  /// Implements `moves(of:)`. The caller holds the lock.
  func singleMoves(of local: UInt32) -> IndexRange {
    let key = UInt64(local)
    if let known = moveCache[key] { return known }
    var list = makeMoveList(of: local)
    if adversary.contains(NodeID(list.nodeIndex)) {
      for (position, input) in list.inbox.enumerated() {
        appendMoves(
          Event(kind: .deliver, sender: senderOfInput(input), input: input), &list,
          removing: position)
      }
      return cacheMoves(list.moves, as: key)
    }
    appendNetworkMoves(&list)
    if list.isUp {
      for forgery in effectiveForgeries(at: list.snapshot) { appendMoves(forgery.event, &list) }
      for (position, input) in list.inbox.enumerated() where canTimerFire(input, at: list.snapshot)
      {
        appendMoves(Event(kind: .timer, input: input), &list, removing: position)
      }
    }
    for event in enabledLocalEvents(at: list.snapshot) { appendMoves(event, &list) }
    if list.isUp, snapshotSummaries[Int(list.snapshot)].mayCrash { appendCrashMove(&list) }
    let nodeIndex = list.nodeIndex
    list.moves.removeAll { !isAllowedByScript($0, at: nodeIndex) }
    return cacheMoves(list.moves, as: key)
  }

  func isAllowedByScript(_ move: Move, at nodeIndex: Int) -> Bool {
    allowedMoves.map { $0[computeKeyWithoutPayload(move, at: nodeIndex)] != nil } ?? true
  }

  /// Returns the moves that start a node: one for each outcome of its nondeterministic choices.
  func startMoves(of nodeIndex: Int) -> IndexRange {
    withLock {
      var list = makeMoveList(of: internUnstartedState(at: nodeIndex))
      if adversary.contains(NodeID(nodeIndex)) {
        list.moves = [Move(action: 0, local: list.local, kind: .start)]
      } else {
        appendMoves(Event(kind: .start), &list)
      }
      return cacheMoves(list.moves, as: nil)
    }
  }

  /// Collects the moves from one local state.
  struct MoveList {
    let local: UInt32
    let snapshot: UInt32
    let inbox: [UInt32]
    let nodeIndex: Int
    let isUp: Bool
    var moves: [Move] = []
  }

  func makeMoveList(of local: UInt32) -> MoveList {
    let number = locals[Int(local)].snapshot
    let summary = snapshotSummaries[Int(number)]
    return MoveList(
      local: local, snapshot: number, inbox: inbox(of: local), nodeIndex: summary.nodeIndex,
      isUp: summary.isUp)
  }

  func cacheMoves(_ found: [Move], as key: UInt64?) -> IndexRange {
    let moveIDs = IndexRange(first: UInt32(moves.count), count: UInt32(found.count))
    moves += found
    if let key { moveCache.insert(key, moveIDs) }
    return moveIDs
  }

  /// Appends the moves that deliver, duplicate or drop a message in the inbox.
  private func appendNetworkMoves(_ list: inout MoveList) {
    var before: UInt32?
    var senders = NodeSet()
    for (position, input) in list.inbox.enumerated() where isMessage(input) {
      let sender = senderOfInput(input)
      // Skip identical copies. On a FIFO link, only the oldest message can arrive.
      if before == input { continue }
      before = input
      if bounds.network == .fifo, !senders.insert(NodeID(Int(sender))) { continue }
      let isSet = bounds.network == .set
      if list.isUp {
        // The adversary can resend its messages, so they stay in the inbox.
        let staysInInbox = isAdversary(sender)
        appendMoves(
          Event(kind: .deliver, sender: sender, input: input), &list,
          removing: staysInInbox ? nil : position)
        if bounds.duplicates > 0, !isSet, !staysInInbox {
          appendMoves(
            Event(kind: .duplicate, cost: .duplicate, sender: sender, input: input), &list)
        }
      }
      if bounds.drops > 0, !isSet { appendDropMove(at: position, &list) }
    }
  }

  func appendDropMove(at position: Int, _ list: inout MoveList) {
    var rest = list.inbox
    let input = rest.remove(at: position)
    list.moves.append(
      Move(
        action: actionTable.actionIndex(.drop, at: list.nodeIndex, from: Int(senderOfInput(input))),
        cost: .drop, local: replaceInbox(of: list.local, with: rest), input: input, kind: .drop))
  }

  func appendCrashMove(_ list: inout MoveList) {
    let inbox = internInbox(list.inbox.filter(isMessage), at: list.nodeIndex)
    list.moves.append(
      Move(
        action: actionTable.actionIndex(.crash, at: list.nodeIndex), cost: .crash,
        local: internLocalState(snapshot: snapshotAfterCrash(list.snapshot), inbox: inbox),
        factBatch: internCrash(of: list.nodeIndex), kind: .crash)
    )
  }

  /// Appends one move for each result of an event.
  ///
  /// - Parameter position: The inbox entry that the event consumes. A `set` network keeps messages.
  func appendMoves(_ event: Event, _ list: inout MoveList, removing position: Int? = nil) {
    let (kind, pending) = (event.kind, event.input)
    let hint =
      hints != nil && kind == .deliver
      ? messageRelevance(of: pending, at: list.snapshot) : .actionable
    if !mustExploreDelivery(pending, for: hint, in: list) { return }
    var rest = list.inbox
    if let position, kind != .deliver || bounds.network != .set { rest.remove(at: position) }
    for result in copyStepResults(of: event, at: list.snapshot) {
      let isSilent = event.cost == .free && isInvisibleStep(result, at: list.snapshot)
      var inbox = rest
      for edit in result.edits {
        switch edit {
        case .insert(let input): insert(input, into: &inbox)
        case .remove(let input): inbox.removeAll { $0 == input }
        }
      }
      // Discard timers that can no longer fire.
      if hints != nil {
        inbox.removeAll { !isMessage($0) && !canTimerFire($0, at: result.snapshot) }
      }
      // Skip a premature message, unless it has a visible effect or changes a timer.
      if hint == .buffered, isSilent, inbox == rest { continue }
      if hints != nil {
        inbox.removeAll {
          isMessage($0) && self.messageRelevance(of: $0, at: result.snapshot) == .obsolete
        }
      }
      var move = makeMove(event, result, at: list.snapshot)
      move.local = internLocalState(
        snapshot: result.snapshot, inbox: internInbox(inbox, at: list.nodeIndex))
      let isIdle =
        move.local == list.local && move.sendCount == 0 && move.factBatch == 0
        && move.overheard == 0
      if isIdle, event.cost == .free { continue }
      if stepMonitor != nil, move.factBatch == 0 {
        move.factBatch = internStep(event, at: list.snapshot, result, effects: [])
      }
      list.moves.append(move)
    }
  }

}
