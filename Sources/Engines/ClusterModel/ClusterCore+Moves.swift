import Determinism
import Faults
import Machine

extension ClusterCore {
  /// Returns all moves from a local state. Their order does not depend on the order of interning.
  func moves(of local: UInt32) -> Part { locked { singleMoves(of: local) } }

  /// Implements `moves(of:)`. The caller holds the lock.
  func singleMoves(of local: UInt32) -> Part {
    let key = UInt64(local)
    if let known = movesOf[key] { return known }
    var list = moveList(of: local)
    if adversary.contains(NodeID(list.place)) {
      for (position, input) in list.inbox.enumerated() {
        append(
          Cause(kind: .deliver, sender: sender(input), pending: input), &list, removing: position)
      }
      return keep(list.moves, as: key)
    }
    appendArrivals(&list)
    if list.isUp {
      for lie in noticedLies(at: list.number) { append(lie.cause, &list) }
      for (position, input) in list.inbox.enumerated() where canRunOut(input, at: list.number) {
        append(Cause(kind: .timer, pending: input), &list, removing: position)
      }
    }
    for cause in ownCauses(at: list.number) { append(cause, &list) }
    if list.isUp, seatMarks[Int(list.number)].mayCrash { appendCrash(&list) }
    let place = list.place
    list.moves.removeAll { !isAllowed($0, at: place) }
    return keep(list.moves, as: key)
  }

  func isAllowed(_ move: Move, at place: Int) -> Bool {
    allowed.map { $0[kindOf(move, at: place)] != nil } ?? true
  }

  /// Returns the moves that start a node: one for each outcome of its nondeterministic choices.
  func boots(of place: Int) -> Part {
    locked {
      var list = moveList(of: number(blank: place))
      if adversary.contains(NodeID(place)) {
        list.moves = [Move(action: 0, local: list.local, kind: .boot)]
      } else {
        append(Cause(kind: .boot), &list)
      }
      return keep(list.moves, as: nil)
    }
  }

  /// Collects the moves from one local state.
  struct MoveList {
    let local: UInt32
    let number: UInt32
    let inbox: [UInt32]
    let place: Int
    let isUp: Bool
    var moves: [Move] = []
  }

  private func moveList(of local: UInt32) -> MoveList {
    let number = locals[Int(local)].seat
    let mark = seatMarks[Int(number)]
    return MoveList(
      local: local, number: number, inbox: inbox(of: local), place: mark.place, isUp: mark.isUp)
  }

  private func keep(_ found: [Move], as key: UInt64?) -> Part {
    let part = Part(first: UInt32(moves.count), count: UInt32(found.count))
    moves += found
    if let key { movesOf.insert(key, part) }
    return part
  }

  /// Appends the moves that deliver, duplicate or drop a message in the inbox.
  private func appendArrivals(_ list: inout MoveList) {
    var before: UInt32?
    var senders = NodeSet()
    for (position, input) in list.inbox.enumerated() where isMessage(input) {
      let sender = sender(input)
      // Skip identical copies. On a FIFO link, only the oldest message can arrive.
      if before == input { continue }
      before = input
      if bounds.network == .fifo, !senders.insert(NodeID(Int(sender))) { continue }
      let isSet = bounds.network == .set
      if list.isUp {
        // The adversary can resend its messages, so they stay in the inbox.
        let isKept = canConstruct(sender)
        append(
          Cause(kind: .deliver, sender: sender, pending: input), &list,
          removing: isKept ? nil : position)
        if bounds.duplicates > 0, !isSet, !isKept {
          append(
            Cause(kind: .duplicate, cost: .duplicate, sender: sender, pending: input), &list)
        }
      }
      if bounds.drops > 0, !isSet {
        var rest = list.inbox
        rest.remove(at: position)
        list.moves.append(
          Move(
            action: names.number(.drop, at: list.place, from: Int(sender)), cost: .drop,
            local: replace(inboxOf: list.local, with: rest), input: input, kind: .drop))
      }
    }
  }

  private func appendCrash(_ list: inout MoveList) {
    let inbox = number(ofInbox: list.inbox.filter(isMessage), at: list.place)
    list.moves.append(
      Move(
        action: names.number(.crash, at: list.place), cost: .crash,
        local: number(seat: crashed(list.number), inbox: inbox), kind: .crash))
  }

  /// Appends one move for each result of an event.
  ///
  /// - Parameter position: The inbox entry that the event consumes. A `set` network keeps messages.
  private func append(_ cause: Cause, _ list: inout MoveList, removing position: Int? = nil) {
    let (kind, pending) = (cause.kind, cause.pending)
    let use = hints != nil && kind == .deliver ? use(of: pending, at: list.number) : .due
    if !matters(pending, for: use, in: list) { return }
    var rest = list.inbox
    if let position, kind != .deliver || bounds.network != .set { rest.remove(at: position) }
    for result in all(of: cause, at: list.number) {
      let isSilent = cause.cost == .nothing && isSilent(result, at: list.number)
      var inbox = rest
      for edit in result.edits { change(&inbox, by: edit) }
      // Discard timers that can no longer fire.
      if hints != nil {
        inbox.removeAll { !isMessage($0) && !canRunOut($0, at: result.seat) }
      }
      // Skip a premature message, unless it has a visible effect or changes a timer.
      if use == .early, isSilent, inbox == rest { continue }
      // Discard obsolete messages.
      if hints != nil {
        inbox.removeAll { isMessage($0) && self.use(of: $0, at: result.seat) == .late }
      }
      var move = move(cause, result, at: list.number)
      move.local = number(seat: result.seat, inbox: number(ofInbox: inbox, at: list.place))
      let isIdle =
        move.local == list.local && move.sendCount == 0 && move.told == 0 && move.overheard == 0
      if !isIdle || cause.cost != .nothing { list.moves.append(move) }
    }
  }

  private func change(_ inbox: inout [UInt32], by edit: InboxEdit) {
    switch edit {
    case .insert(let input): insert(input, into: &inbox)
    case .remove(let input): inbox.removeAll { $0 == input }
    }
  }
}
