import Determinism
import Faults
import Machine

/// A pending input during a prefix, such as a message in flight.
struct PrefixInput: Equatable, Sendable {
  var kind: ActionTable.Kind
  var nodeIndex: Int
  /// The ID of the message or timer; `.max` for other inputs.
  var input: UInt32 = .max
  var store: UInt8 = 0
}

/// A move of a prefix. It ignores the budgets.
struct ForcedMove {
  var move: Move
  /// The messages, timers and writes that the move creates, in order.
  var created: [PrefixInput] = []
  /// The state of the monitors for the prefix's `until` formulas, after the move.
  var goalState: UInt32
}

extension ClusterCore {
  @_semantics("optimize.sil.specialize.generic.never")
  func forceMoves(_ pending: PrefixInput, at local: UInt32, goalState: UInt32) -> [ForcedMove] {
    withLock {
      var list = makeMoveList(of: local)
      let position = list.inbox.firstIndex(of: pending.input)
      let sender = pending.input == .max ? .max : senderOfInput(pending.input)
      guard isPossible(pending, in: list, at: position) else { return [] }
      let event = Event(
        kind: pending.kind, cost: pending.kind == .start ? .restart : .duplicate,
        sender: sender == .max ? 0 : sender, input: pending.input, store: pending.store)
      switch pending.kind {
      case .crash: appendCrashMove(&list)
      case .drop: appendDropMove(at: position ?? 0, &list)
      default:
        // The event has a cost only so that a move without effect is not pruned.
        let stays = pending.kind == .duplicate || sender != .max && isAdversary(sender)
        appendMoves(event, &list, removing: stays ? nil : position)
        return list.moves.map { describe($0, from: local, goalState) }
      }
      return list.moves.map { ForcedMove(move: $0, goalState: goalState) }
    }
  }

  private func isPossible(_ pending: PrefixInput, in list: MoveList, at position: Int?) -> Bool {
    if pending.kind == .drop { return position != nil }
    if adversary.contains(NodeID(list.nodeIndex)) { return pending.kind == .deliver }
    guard list.isUp == (pending.kind != .start) else { return false }
    if pending.kind == .request { return requests[list.nodeIndex] != nil }
    if pending.input == .max { return true }
    let sender = senderOfInput(pending.input)
    guard let position else { return sender != .max && isAdversary(sender) }
    return bounds.network != .fifo || pending.kind == .timer
      || !list.inbox[..<position].contains { senderOfInput($0) == sender }
  }

  func describeStart(_ move: Move, at nodeIndex: Int, goalState: UInt32) -> ForcedMove {
    withLock { describe(move, from: internUnstartedState(at: nodeIndex), goalState) }
  }

  /// Repeats a move's step, because a move records neither its writes nor all of its facts.
  @_semantics("optimize.sil.specialize.generic.never")
  private func describe(_ move: Move, from local: UInt32, _ goalState: UInt32) -> ForcedMove {
    let id = locals[Int(local)].snapshot
    let nodeIndex = snapshotSummaries[Int(id)].nodeIndex
    var forced = ForcedMove(move: move, goalState: goalState)
    // An adversary node's messages arrive only by `say`.
    if adversary.contains(NodeID(nodeIndex)) { return forced }
    forced.created = sentMessages[move.sends].map {
      PrefixInput(kind: .deliver, nodeIndex: Int($0.receiver), input: $0.input)
    }
    let event = Event(kind: move.kind, cost: move.cost, input: move.input, store: move.store)
    let input = nodeInput(of: event, at: id)
    var facts: [(N.S.Fact, FactChange)] = []
    if case .start(let durable) = input, move.cost == .restart {
      facts = N.S.facts(recoveredBy: routes.nodeID(nodeIndex), durable).map { ($0, .latch) }
    }
    for case .insert(let input) in copyStepResults(of: event, at: id)[Int(move.choice)].edits {
      forced.created.append(
        PrefixInput(kind: isMessage(input) ? .deliver : .timer, nodeIndex: nodeIndex, input: input))
    }
    for effect in runStep(of: input, at: snapshots[id])[Int(move.choice)].effects {
      if case .observe(let fact, let change) = effect { facts.append((fact, change)) }
      if case .write(_, let store, _) = effect {
        forced.created.append(PrefixInput(kind: .stored, nodeIndex: nodeIndex, store: store.index))
      }
    }
    if correct.contains(NodeID(nodeIndex)) {
      forced.goalState = goals.stateAfterFactBatch(
        goals.intern(facts, at: nodeIndex), in: goalState)
    }
    return forced
  }

  func isGoalReached(_ goal: Int, in goalState: UInt32) -> Bool {
    withLock { goals.letters[Int(goalState)] >> UInt64(2 * goal) & 1 == 1 }
  }

  func isInInbox(_ input: UInt32, of local: UInt32) -> Bool {
    withLock { inbox(of: local).contains(input) }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func renewingBudgets(of local: UInt32) -> UInt32 {
    withLock {
      var snapshot = snapshots[locals[Int(local)].snapshot]
      (snapshot.timerBudgets, snapshot.receivedForgeries) = (bounds.timerBudgets, [])
      return internLocalState(snapshot: intern(snapshot), inbox: locals[Int(local)].inbox)
    }
  }
}
