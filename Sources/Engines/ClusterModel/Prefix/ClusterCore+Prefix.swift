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
      var list = makeMoveList(of: local, atTick: 0)
      let position = list.inbox.firstIndex(of: findInput(pending.input, in: list.inbox) ?? .max)
      guard isPossible(pending, in: list, at: position) else { return [] }
      let sender = pending.input == .max ? .max : senderOfInput(pending.input)
      let event = Event(
        kind: pending.kind, cost: pending.kind == .start ? .restart : .free,
        sender: sender == .max ? 0 : sender, input: pending.input, store: pending.store)
      switch pending.kind {
      case .crash: appendCrashMoves(&list, storeFaults: 0)
      case .drop: appendLoss(.drop, at: position ?? 0, &list)
      default:
        appendMoves(event, &list, removing: pending.kind == .duplicate ? nil : position)
        return list.moves.map { describe($0, from: local, goalState) }
      }
      // As in a simulation, a scripted crash loses all pending writes.
      return list.moves.prefix(1).map { ForcedMove(move: $0, goalState: goalState) }
    }
  }

  private func findInput(_ identity: UInt32, in inbox: [UInt32]) -> UInt32? {
    inbox.first { inputSummaries[Int($0)].identity == identity }
  }

  private func isPossible(_ pending: PrefixInput, in list: MoveList, at position: Int?) -> Bool {
    if pending.kind == .drop { return position != nil }
    guard list.isUp == (pending.kind != .start), !isAdversary(UInt16(list.nodeIndex)) else {
      return false
    }
    if pending.kind == .request { return snapshotSummaries[Int(list.snapshot)].hasRequest }
    if pending.input == .max { return true }
    let sender = senderOfInput(pending.input)
    guard let position else { return sender != .max && isAdversary(sender) }
    return bounds.network != .fifo || pending.kind == .timer
      || !list.inbox[..<position].contains { senderOfInput($0) == sender }
  }

  func describeStart(_ move: Move, goalState: UInt32) -> ForcedMove {
    withLock { describe(move, from: internUnstartedState(at: Int(move.node)), goalState) }
  }

  /// Repeats a move's step, because a move records neither its writes nor all of its facts.
  @_semantics("optimize.sil.specialize.generic.never")
  private func describe(_ move: Move, from local: UInt32, _ goalState: UInt32) -> ForcedMove {
    let nodeIndex = Int(move.node)
    var forced = ForcedMove(move: move, goalState: goalState)
    if isAdversary(move.node) { return forced }
    forced.created = sentMessages[move.sends].map {
      PrefixInput(kind: .deliver, nodeIndex: Int($0.receiver), input: $0.input)
    }
    for input in results[Int(move.result)].edits.map(\.input) {
      forced.created.append(
        PrefixInput(kind: isMessage(input) ? .deliver : .timer, nodeIndex: nodeIndex, input: input))
    }
    var facts: [(N.S.Fact, FactChange)] = []
    for effect in repeatStep(of: move, from: local, tick: 0).effects {
      if case .observe(let fact, let change) = effect { facts.append((fact, change)) }
      if case .write(_, let store, _) = effect {
        forced.created.append(PrefixInput(kind: .stored, nodeIndex: nodeIndex, store: store.index))
      }
    }
    if !isByzantine(nodeIndex) {
      forced.goalState = goals.stateAfterFactBatch(
        goals.intern(facts, at: nodeIndex), in: goalState)
    }
    return forced
  }

  func isGoalReached(_ goal: Int, in goalState: UInt32) -> Bool {
    withLock { goals.summaries[Int(goalState)].violations >> UInt64(goal) & 1 == 1 }
  }

  func findTimer(_ timer: UInt32, in local: UInt32) -> UInt32? {
    withLock { findInput(timer, in: inbox(of: local)) }
  }

  func findForgery(_ bytes: [UInt8], by sender: NodeID, in environment: UInt32) -> UInt32? {
    withLock {
      environments.conditions(of: environment).forgeries.first {
        guard case .message(sender.index, let message) = inputs[$0] else { return false }
        return message.canonicalBytes == bytes
      }
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func renewingBudgets(of local: UInt32) -> UInt32 {
    withLock {
      var snapshot = snapshots[locals[Int(local)].snapshot]
      (snapshot.timerBudgets, snapshot.receivedForgeries) = (bounds.timerBudgets, [])
      snapshot.mayStart = bounds.restarts > 0
      let inbox = snapshot.node != nil || snapshot.mayStart ? inbox(of: local) : []
      return internLocalState(
        snapshot: intern(snapshot), inbox: internInbox(inbox, at: Int(snapshot.nodeIndex)))
    }
  }
}
