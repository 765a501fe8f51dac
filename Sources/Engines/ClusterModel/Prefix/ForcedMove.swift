import NocturneDeterminism
import NocturneFaults
import NocturneMachine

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

extension MoveTable {
  /// Returns a node's moves for an input, ignoring the budgets; empty if the input is not enabled.
  func forceMoves(_ pending: PrefixInput, at local: UInt32, goalState: UInt32) -> [ForcedMove] {
    var list = makeMoveList(of: local)
    let position = list.inbox.firstIndex(of: inputs.find(pending.input, in: list.inbox) ?? .max)
    guard isPossible(pending, in: list, at: position) else { return [] }
    let sender = pending.input == .max ? .max : inputs[pending.input].sender
    let event = Event(
      kind: pending.kind, cost: pending.kind == .start ? .restart : .free,
      sender: sender == .max ? 0 : sender, input: pending.input, store: pending.store)
    switch pending.kind {
    case .crash:
      appendCrashMoves(&list, storeFaults: 0)
      // As in a simulation, a scripted crash loses all pending writes.
      list.moves = Array(list.moves.prefix(1))
    case .drop:
      appendLoss(.drop, at: position ?? 0, &list)
      return list.moves.map { ForcedMove(move: $0, goalState: goalState) }
    default:
      appendMoves(event, &list, removing: pending.kind == .duplicate ? nil : position)
      // A prefix has no store faults.
      list.moves.removeAll { $0.cost != event.cost }
    }
    return list.moves.map { typed.nodes.describe($0, from: local, goalState: goalState) }
  }

  private func isPossible(_ pending: PrefixInput, in list: MoveList, at position: Int?) -> Bool {
    if pending.kind == .drop { return position != nil }
    guard list.isUp == (pending.kind != .start), !rules.isAdversary(UInt16(list.nodeIndex)) else {
      return false
    }
    if pending.kind == .request { return locals.snapshots[Int(list.snapshot)].hasRequest }
    if pending.input == .max { return true }
    let sender = inputs[pending.input].sender
    if sender != .max, rules.bounds.undelivered.contains(inputs[pending.input].label) {
      return false
    }
    guard let position else { return sender != .max && rules.isAdversary(sender) }
    return rules.bounds.network != .fifo || pending.kind == .timer
      || !list.inbox[..<position].contains { inputs[$0].sender == sender }
  }
}

extension NodeSteps {
  func describe(_ move: Move, from local: UInt32, goalState: UInt32) -> ForcedMove {
    let nodeIndex = Int(move.node)
    var forced = ForcedMove(move: move, goalState: goalState)
    if rules.isAdversary(move.node) { return forced }
    forced.created = steps.sentMessages[move.sends].map {
      PrefixInput(kind: .deliver, nodeIndex: Int($0.receiver), input: $0.input)
    }
    for input in steps.results[Int(move.result)].edits.map(\.input) {
      forced.created.append(
        PrefixInput(
          kind: inputs[input].isMessage ? .deliver : .timer, nodeIndex: nodeIndex, input: input))
    }
    var facts: [EmittedFact<N.S.Fact>] = []
    for effect in move.kind == .crash ? [] : repeatStep(of: move, from: local, tick: 0).effects {
      if case .observe(let fact, let change) = effect {
        facts.append(.init(fact: fact, change: change))
      }
      if case .write(_, let store, _) = effect {
        forced.created.append(PrefixInput(kind: .stored, nodeIndex: nodeIndex, store: store.index))
      }
    }
    let batch = goals.intern(
      rules.isByzantine(nodeIndex) ? [] : facts, at: nodeIndex,
      change: rules.change(by: Event(of: move), at: nodeIndex))
    forced.goalState = goals.stateAfterFactBatch(batch, in: goalState)
    return forced
  }
}
