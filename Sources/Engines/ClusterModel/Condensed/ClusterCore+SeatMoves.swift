import Determinism
import Faults
import Machine

// What members can do by themselves, as ``CondensedSteps`` asks for it.
extension ClusterCore {
  /// A member without what waits for it, and that.
  func parts(of local: UInt32) -> (local: UInt32, waiting: [UInt32]) {
    locked {
      let (seat, waiting) = (locals[Int(local)].seat, inbox(of: local))
      return (bare(seat), waiting)
    }
  }

  /// A member for which nothing waits.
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

  /// Whether a member may crash, and loses then what it has taken and not written.
  func mayCrash(_ local: UInt32) -> Bool {
    locked { seatMarks[Int(locals[Int(local)].seat)].mayCrash }
  }

  /// The use that a member has for something that waits for it.
  func useNow(of input: UInt32, for local: UInt32) -> Use {
    locked {
      let seat = locals[Int(local)].seat
      let mark = seatMarks[Int(seat)]
      if adversary.contains(NodeID(mark.place)) {
        // What it has a use for it keeps, until it needs no more of that.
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

  /// Whether it makes a difference when a member takes something that waits for it, whatever comes of that.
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
    // It may have set a timer by which the member says again what it has said.
    case .early: isRepeated ? .early : .none
    // What is never taken does no more than what was wasted, unless it has to be taken in the end.
    case .wasted: hasOneChance || isRepeated ? .due : .none
    case .vote(let matter, let kind, let missing):
      .vote(matter: matter, kind: kind, missing: missing)
    }
  }

  /// What can come of something that waits for a member.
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

  /// The move by which a message to a member is lost.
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

  /// What else can happen to a member: writes end, requests become due, it crashes or restarts.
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

  /// What Byzantine nodes can send to a member that it takes notice of.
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
      // Whether what it takes was overheard is asked before each step.
      move.isSilent = cause.cost.price == 0 && isSilent(result, at: seat)
      // In a `set` it can take the message again if it loses what came of it.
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

  /// Whether it makes no difference when a result comes about. Whoever is down may as well restart, if it may at all.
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
