import Determinism
import Faults
import Machine

// What may happen to a member as it is, whatever else waits for it, and what comes of it.
extension ClusterCore {
  /// Something that may happen to a member, by which its node takes an input.
  struct Cause {
    let kind: ActionNames.Kind
    var cost = Budgets.Cost.nothing
    var sender: UInt16 = 0
    /// What arrives or runs out; `.max` for other kinds.
    var pending: UInt32 = .max
    var store: UInt8 = 0
  }

  /// Something that the adversary can say to a member, with the use that it has for that.
  struct ByzantineEffect {
    let cause: Cause
    let use: Use
    /// Of the same Byzantine node, type, view and slot; `.max` for what others would have to vouch for.
    let group: Int
  }

  /// What a step of a node comes to, whatever else waits for it.
  struct Result {
    var seat: UInt32
    var told: UInt32 = 0
    var firstSend: UInt32
    var sendCount: UInt32 = 0
    var overheard: UInt32 = 0
    var routine = Commutativity.no
    /// What changes in what waits for the node itself.
    var edits: [InboxEdit] = []
  }

  /// What the adversary can say to a member.
  private func lyingCauses(at seat: UInt32) -> [(Cause, group: Int)] {
    let heard = seatMarks[Int(seat)].heard
    return constructed.indices.compactMap { number in
      let construction = constructed[number]
      let ofGroup = heard.count { constructed[Int($0)].group == construction.group }
      if isNews(number, to: heard), ofGroup >= constructionsPerSlot { return nil }
      let cause = Cause(
        kind: .deliver, cost: construction.cost, sender: construction.liar.index,
        pending: construction.input)
      return (cause, construction.group)
    }
  }

  /// What the adversary can say to a member that changes anything, with the use that the member has for it.
  func noticedLies(at seat: UInt32) -> [ByzantineEffect] {
    if constructed.isEmpty || !seatMarks[Int(seat)].isUp || isLying(seatMarks[Int(seat)].place) {
      return []
    }
    if let known = liesTo[UInt64(seat)] { return known }
    let lies = lyingCauses(at: seat).compactMap { cause, group -> ByzantineEffect? in
      let use = use(of: useNow(of: cause.pending, at: seat))
      if use == .gone || use == .none { return nil }
      return isNoticed(cause, at: seat)
        ? ByzantineEffect(cause: cause, use: use, group: group) : nil
    }
    liesTo.insert(UInt64(seat), lies)
    return lies
  }

  /// Whether a member does anything about something.
  func isNoticed(_ cause: Cause, at seat: UInt32) -> Bool {
    results[results(of: cause, at: seat).range].contains {
      $0.seat != seat || $0.sendCount > 0 || $0.told != 0 || $0.overheard != 0 || !$0.edits.isEmpty
    }
  }

  /// How many votes for a matter the adversary can say to a member that counts them.
  func voices(for matter: UInt64, at seat: UInt32) -> Int {
    noticedLies(at: seat).count { $0.use.matter == matter }
  }

  /// Whether it has to be noted that somebody hears a construction.
  private func isNews(_ number: Int, to heard: [UInt16]) -> Bool {
    constructed[number].isCounted && !heard.contains(UInt16(number))
  }

  /// What can happen at a member without the network, timers and crashes aside.
  func ownCauses(at seat: UInt32) -> [Cause] {
    let mark = seatMarks[Int(seat)]
    if !mark.isUp { return bounds.restarts > 0 ? [Cause(kind: .boot, cost: .restart)] : [] }
    var causes: [Cause] = []
    if bounds.requests > 0, requests[mark.place] != nil {
      causes.append(Cause(kind: .request, cost: .request))
    }
    for (store, pending) in mark.pending.enumerated() where pending != nil {
      causes.append(Cause(kind: .stored, store: UInt8(store)))
      if bounds.storeFaults > 0 {
        causes.append(Cause(kind: .storeFailed, cost: .storeFault, store: UInt8(store)))
      }
    }
    return causes
  }

  /// The volatile state and the writes in flight are gone.
  func crashed(_ number: UInt32) -> UInt32 {
    mirror(.crash(number))
    return plainCrashed(number)
  }

  /// The same, whatever it is to others.
  func plainCrashed(_ number: UInt32) -> UInt32 {
    var seat = seats[number]
    seat.node = nil
    for store in seat.stores.indices { seat.stores[store].pending = [] }
    return self.number(seat)
  }

  /// The move by which something comes to a result; what waits for the member is yet to be said.
  func move(_ cause: Cause, _ result: Result, at seat: UInt32) -> Move {
    let place = seatMarks[Int(seat)].place
    return Move(
      action: names.number(cause.kind, at: place, from: Int(cause.sender)), cost: cause.cost,
      local: 0, told: result.told, overheard: result.overheard, firstSend: result.firstSend,
      sendCount: result.sendCount, input: cause.pending, kind: cause.kind, store: cause.store,
      isSilent: cause.cost == .nothing && isSilent(result, at: seat))
  }

  /// Whether nobody else can notice a result.
  func isSilent(_ result: Result, at seat: UInt32) -> Bool {
    result.sendCount == 0 && result.told == 0 && result.overheard == 0
      && seatLetters[Int(result.seat)] == seatLetters[Int(seat)]
  }

  /// Takes a step for each choice of a node, unless that was done before.
  func results(of cause: Cause, at number: UInt32) -> Part {
    mirror(.take(cause, at: number))
    return plainResults(of: cause, at: number)
  }

  /// The same, whatever it is to others.
  func plainResults(of cause: Cause, at number: UInt32) -> Part {
    // What comes of a write depends on the seat alone, too.
    let isKept = cause.pending != .max || cause.kind == .stored
    let about = cause.kind == .stored ? .max - UInt32(cause.store) : cause.pending
    let key = UInt64(number) << 32 | UInt64(about)
    if isKept, let known = resultsOf[key] { return known }
    let input = input(of: cause, at: number)
    var seat = seats[number]
    prepare(&seat, number, for: cause)
    let (routine, first) = (routine(input, at: number), results.count)
    let mayCrash = seatMarks[Int(number)].mayCrash
    var kept: [N.S.Fact] = []
    if case .start(let durable) = input, cause.cost == .restart {
      kept = N.S.facts(keptBy: routes.identity(Int(seat.place)), durable)
    }
    for outcome in outcomes(of: input, at: seat) {
      var result = result(of: outcome, from: number, telling: kept)
      // A crash shows when something was written.
      if !(mayCrash && outcome.writes) { result.routine = routine }
      results.append(result)
    }
    let part = Part(first: UInt32(first), count: UInt32(results.count - first))
    if isKept { resultsOf.insert(key, part) }
    return part
  }

  /// What the node takes in.
  func input(of cause: Cause, at number: UInt32) -> Input<N.S> {
    switch cause.kind {
    case .deliver, .duplicate, .timer:
      switch inputs[cause.pending] {
      case .message(let message, let sender):
        return .received(message, from: routes.identity(Int(sender)))
      case .timer(let timer): return .timerFired(timer)
      }
    case .stored, .storeFailed:
      guard let ticket = seatMarks[Int(number)].pending[Int(cause.store)] else {
        preconditionFailure("nothing is under way")
      }
      return cause.kind == .stored ? .stored(ticket) : .storeFailed(ticket)
    case .request:
      guard let request = requests[seatMarks[Int(number)].place] else {
        preconditionFailure("nobody who has requests")
      }
      return .timerFired(request)
    case .boot: return .start(durable: seats[number].stores.flatMap { $0.durable.map(\.record) })
    case .drop, .crash: preconditionFailure("no step of a node")
    }
  }

  /// Changes a seat before its node takes an input, as the seat and the input decide.
  private func prepare(_ seat: inout Seat<N>, _ number: UInt32, for cause: Cause) {
    let store = Int(cause.store)
    switch cause.kind {
    case .deliver:
      if !canConstruct(cause.sender) { return }
      let said = constructed.firstIndex { $0.input == cause.pending }
      if let said, isNews(said, to: seat.heard) {
        seat.heard = (seat.heard + [UInt16(said)]).sorted()
      }
    case .timer:
      let count = bounds.timerCount(of: marks[Int(cause.pending)].timer).place
      if let count { seat.timers[count] -= 1 }
    case .stored: complete(&seat.stores[store], of: number)
    case .storeFailed: seat.stores[store].pending.removeFirst()
    case .boot:
      // No timer of an earlier life is left.
      seat.timers = bounds.timerCounts
      if cause.cost == .restart { seat.isBack = hints != nil }
    case .duplicate, .drop, .request, .crash: break
    }
  }

  private func complete(_ store: inout Seat<N>.Store, of seat: UInt32) {
    let write = store.pending.removeFirst()
    if hints != nil, !seatMarks[Int(seat)].mayCrash { return }  // Nobody will read it.
    if let forgotten = store.forgotten, write.ticket <= forgotten { return }
    // A start makes the same of what was written for different slots and views in any order.
    func order(_ record: N.S.Record) -> (UInt64, UInt32, UInt8) {
      (record.slot, record.view, record.label)
    }
    let place =
      hints == nil
      ? nil : store.durable.firstIndex { order($0.record) > order(write.record) }
    store.durable.insert(write, at: place ?? store.durable.count)
  }

  /// Whether it makes a difference when a node takes an input.
  ///
  /// In a `set` a node that may crash can take its messages again. So it may as well have taken them before a crash, if all
  /// that it does is to say something.
  func routine(_ input: Input<N.S>, at number: UInt32) -> Commutativity {
    let mark = seatMarks[Int(number)]
    // What a Byzantine node hears makes a difference only once somebody takes what it has made of it.
    if takesRoutine, adversary.contains(NodeID(mark.place)) { return .yes }
    guard takesRoutine, let hints, let node = seats[number].node, !isLying(mark.place) else {
      return .no
    }
    var outlook = SearchAssumptions()
    (outlook.viewsLeft, outlook.liars) = (
      mark.viewsLeft, constructed.isEmpty ? 0 : adversary.count
    )
    if mark.mayCrash {
      if hasOneChance { return .no }
      if case .received = input, bounds.network != .set { return .no }
      outlook.mayCrash = true
    }
    return hints.routine(node, input, outlook)
  }

  /// Carries out the effects of a step.
  ///
  /// - Parameter kept: What its stores tell before the node does anything.
  private func result(
    of outcome: Outcome, from before: UInt32, telling kept: [N.S.Fact]
  ) -> Result {
    var seat = outcome.seat
    let place = Int(seat.place)
    var told: [(N.S.Fact, FactChange)] = kept.map { ($0, .latch) }
    var result = Result(seat: 0, firstSend: UInt32(sendings.count))
    for effect in outcome.effects {
      switch effect {
      case .send(let message, let receiver): send(message, [receiver], from: place, &result)
      case .broadcast(let message, let receivers): send(message, receivers, from: place, &result)
      case .lies(let lies):
        for case .message(let message, let receivers, _, _) in lies {
          send(message, receivers, from: place, &result)
        }
      case .setTimer(let timer, _): result.edits.append(.insert(number(.timer(timer))))
      case .cancelTimer(let timer):
        result.edits.append(.remove(number(.timer(timer))))
        if bounds.timerKinds != nil, let count = bounds.timerCount(of: timer.label).place {
          seat.timers[count] = bounds.timerCounts[count]
        }
      case .write(let record, let store, let ticket):
        seat.stores[Int(store.index)].pending.append(.init(record, ticket))
      case .forget(let ticket, let store):
        seat.stores[Int(store.index)].durable.removeAll { $0.ticket <= ticket }
        let before = seat.stores[Int(store.index)].forgotten
        seat.stores[Int(store.index)].forgotten = max(ticket, before ?? ticket)
      case .observe(let fact, let latch): told.append((fact, latch))
      case .measure: break
      }
    }
    result.sendCount = UInt32(sendings.count) - result.firstSend
    if correct.contains(NodeID(place)) { result.told = facts.number(told, at: place) }
    let isUnnoticed = result.sendCount == 0 && result.told == 0 && result.edits.isEmpty
    // What a Byzantine node sends does not count as said where nothing comes of it.
    if isUnnoticed { seat.heard = seatMarks[Int(before)].heard }
    if isUnnoticed, isUntouched(seat, since: seats[before]) || key(of: seat) == seats.key(before) {
      result.seat = before
    } else {
      seat.heard = outcome.seat.heard
      result.seat = number(seat)
    }
    return result
  }

  /// Whether nothing was written to a member, so that it is known to be the same: most lies come to nothing, and to encode
  /// a member takes longer than its step.
  private func isUntouched(_ seat: Seat<N>, since before: Seat<N>) -> Bool {
    // Both are compared as they lie in memory, and live as long as this does.
    unsafe withUnsafeBytes(of: seat) { bytes in
      unsafe withUnsafeBytes(of: before) { unsafe $0.elementsEqual(bytes) }
    }
  }

  private func makesUse(of message: N.S.Message, at place: Int) -> Bool {
    guard let schemes = setting.schemes, schemes.members.contains(NodeID(place)) else {
      return false
    }
    return schemes.makesUse(members[place].node, message)
  }

  private func send(
    _ message: N.S.Message, _ receivers: NodeSet, from place: Int, _ result: inout Result
  ) {
    if adversary.contains(NodeID(place)), !setting.isSaid(message) { return }
    let input = number(.message(message, from: UInt16(place)))
    if skipsForView(input) { return }
    if let number = overheard.firstIndex(of: input) {
      result.overheard |= Budgets.Cost.overheard[number + 1].mask
    }
    for receiver in receivers {
      guard let target = routes.place(from: place, to: receiver),
        !adversary.contains(receiver) || makesUse(of: message, at: target)
      else { continue }
      if target == place {
        result.edits.append(.insert(input))
      } else {
        sendings.append(Sending(place: UInt32(target), input: input))
      }
    }
  }
}
