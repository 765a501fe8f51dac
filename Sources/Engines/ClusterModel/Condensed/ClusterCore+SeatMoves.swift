import Determinism
import Faults
import Machine

// The moves of a node apart from its inbox. `CondensedSteps` tracks the inboxes itself.
extension ClusterCore {
  /// Splits a local state into the same state with an empty inbox, and the inbox's inputs.
  func parts(of local: UInt32) -> (local: UInt32, waiting: [UInt32]) {
    locked {
      let (seat, waiting) = (locals[Int(local)].seat, inbox(of: local))
      return (bare(seat), waiting)
    }
  }

  /// Returns the local state with this snapshot and an empty inbox.
  private func bare(_ seat: UInt32) -> UInt32 {
    number(seat: seat, inbox: number(ofInbox: [], at: seatMarks[Int(seat)].place))
  }

  func traits(of input: UInt32) -> InputTraits {
    locked {
      let isMessage = isMessage(input)
      let group = isMessage ? UInt64(sender(input)) : 1 << 16
      let isKept = isMessage && canConstruct(sender(input))
      return InputTraits(
        isMessage: isMessage, isKept: isKept, rank: group << 47 | inputs.key(input).high >> 17)
    }
  }

  /// Whether the node may still crash.
  func mayCrash(_ local: UInt32) -> Bool {
    locked { seatMarks[Int(locals[Int(local)].seat)].mayCrash }
  }

  /// Classifies an input in a node's inbox.
  func useNow(of input: UInt32, for local: UInt32) -> Use {
    locked {
      let seat = locals[Int(local)].seat
      let mark = seatMarks[Int(seat)]
      if adversary.contains(NodeID(mark.place)) {
        // The adversary never forgets, so a message that adds nothing now is obsolete.
        let cause = Cause(kind: .deliver, sender: sender(input), pending: input)
        return isNoticed(cause, at: seat) ? .due : .gone
      }
      if !mark.isUp { return .none }
      if !isMessage(input) { return canRunOut(input, at: seat) ? .due : .gone }
      let (use, sender) = (use(of: useNow(of: input, at: seat)), sender(input))
      if use == .gone || !canConstruct(sender) { return use }
      let cause = Cause(kind: .deliver, sender: sender, pending: input)
      return isNoticed(cause, at: seat) ? use : .none
    }
  }

  /// Whether the timing of an input matters, whatever facts the step emits.
  func isWeighty(_ input: UInt32, for local: UInt32) -> Bool {
    locked {
      let kind = isMessage(input) ? ActionNames.Kind.deliver : .timer
      let (cause, seat) = (Cause(kind: kind, pending: input), locals[Int(local)].seat)
      return routine(self.input(of: cause, at: seat), at: seat) == .no
    }
  }

  func use(of message: Timeliness) -> Use {
    let isRepeated = !omissions.contains(.repetition)
    return switch message {
    case .due: .due
    case .late: .gone
    // A premature message may set a resend timer.
    case .early: isRepeated ? .early : .none
    // A discarded message equals an undelivered message, except for liveness and resending.
    case .wasted: hasOneChance || isRepeated ? .due : .none
    case .vote(let matter, let kind, let missing):
      .vote(matter: matter, kind: kind, missing: missing)
    }
  }

  /// Returns the moves that deliver a message or fire a timer.
  func answers(to input: UInt32, of local: UInt32) -> [SeatMove] {
    locked {
      let seat = locals[Int(local)].seat
      if !isMessage(input) { return seatMoves(Cause(kind: .timer, pending: input), at: seat) }
      let (sender, use) = (sender(input), use(of: useNow(of: input, at: seat)))
      var moves = seatMoves(Cause(kind: .deliver, sender: sender, pending: input), at: seat, use)
      if canConstruct(sender) {
        for place in moves.indices { moves[place].isKept = true }
        return moves
      }
      if bounds.duplicates > 0, bounds.network != .set {
        moves += seatMoves(
          Cause(kind: .duplicate, cost: .duplicate, sender: sender, pending: input), at: seat, use)
      }
      return moves
    }
  }

  /// Returns the move that drops a message, if that move is allowed.
  func loss(of input: UInt32, for local: UInt32) -> [SeatMove] {
    locked {
      let place = seatMarks[Int(locals[Int(local)].seat)].place
      let move = Move(
        action: names.number(.drop, at: place, from: Int(sender(input))), cost: .drop,
        local: local, input: input, kind: .drop)
      return isAllowed(move, at: place)
        ? [SeatMove(move: move, isRoutine: false, edits: [], sendings: [])] : []
    }
  }

  /// Returns the moves that need no inbox entry: storage events, requests, crashes and restarts.
  func ownMoves(of local: UInt32) -> [SeatMove] {
    locked {
      let seat = locals[Int(local)].seat
      let mark = seatMarks[Int(seat)]
      if adversary.contains(NodeID(mark.place)) { return [] }
      let moves = ownCauses(at: seat).flatMap { seatMoves($0, at: seat) }
      if !mark.isUp || !mark.mayCrash { return moves }
      let crash = Move(
        action: names.number(.crash, at: mark.place), cost: .crash, local: bare(crashed(seat)),
        kind: .crash)
      return isAllowed(crash, at: mark.place)
        ? moves + [SeatMove(move: crash, isRoutine: false, edits: [], sendings: [])] : moves
    }
  }

  /// Returns the deliveries of forged messages that have an effect on a node.
  func lies(to local: UInt32) -> [SeatMove] {
    locked {
      let seat = locals[Int(local)].seat
      return noticedLies(at: seat).flatMap { lie in
        var moves = seatMoves(lie.cause, at: seat, lie.use)
        if let matter = lie.use.matter {
          for place in moves.indices {
            moves[place].voices = voices(for: matter, at: seat)
            moves[place].group = lie.group
          }
        }
        return moves
      }
    }
  }

  private func seatMoves(_ cause: Cause, at seat: UInt32, _ use: Use = .due) -> [SeatMove] {
    let (found, mark) = (results(of: cause, at: seat), seatMarks[Int(seat)])
    return results[found.range].compactMap { result in
      var move = move(cause, result, at: seat)
      if !isAllowed(move, at: mark.place) { return nil }
      move.local = bare(result.seat)
      // A forgery that needs an overheard message spends no budget, so it can be silent too.
      move.isSilent = cause.cost.price == 0 && isSilent(result, at: seat)
      // Keep an ignored message for later: a `set` network can deliver it again after a crash.
      let isLeft = cause.kind == .deliver && mark.mayCrash && result.seat == seat
      let isUncertain = setting.isFair && cause.kind == .deliver && isLying(Int(cause.sender))
      let isFree = found.count == 1 && !isLeft && !isUncertain
      return SeatMove(
        move: move, isRoutine: isFree && isRoutine(result, cause, at: seat),
        edits: result.edits,
        sendings: Array(sendings[Int(move.firstSend)..<Int(move.firstSend + move.sendCount)]),
        use: use, isUncertain: isUncertain)
    }
  }

  /// Whether a step commutes with all others, so that the search may take it immediately. A restart
  /// qualifies only if the budget allows a restart for every crash.
  private func isRoutine(_ result: Result, _ cause: Cause, at seat: UInt32) -> Bool {
    let routine: Commutativity =
      cause.kind == .boot
      ? bounds.restarts >= bounds.crashes ? .unlessObserved : .no
      : cause.cost.price == 0 ? result.routine : .no
    let isFree =
      switch routine {
      case .no: false
      case .unlessObserved: facts.order(of: result.told) == .indifferent
      case .unlessHarderLater: facts.order(of: result.told) != .any
      case .yes: true
      }
    return isFree
      && seatLetters[Int(result.seat)] == seatLetters[Int(seat)]
  }
}
