import Determinism
import Faults
import Machine

// Computes and caches the results of node steps. A result does not depend on the node's inbox.
extension ClusterCore {
  /// An event that makes a node take a step, such as a delivery or a timer firing.
  struct Cause {
    let kind: ActionNames.Kind
    var cost = Budgets.Cost.nothing
    var sender: UInt16 = 0
    /// The ID of the message or timer; `.max` for other events.
    var pending: UInt32 = .max
    var store: UInt8 = 0
  }

  /// The delivery of a forged message, with its relevance to the receiver.
  struct ByzantineEffect {
    let cause: Cause
    let use: Use
    /// Shared by messages with the same sender, type, view and slot; `.max` if badly signed.
    let group: Int
  }

  /// The interned result of a node's step: its next snapshot, and the facts and messages it emits.
  struct Result {
    var seat: UInt32
    var told: UInt32 = 0
    var firstSend: UInt32
    var sendCount: UInt32 = 0
    var overheard: UInt32 = 0
    var routine = Commutativity.no
    /// The changes to the node's own inbox: timers, and messages to itself.
    var edits: [InboxEdit] = []
  }

  /// Returns the forged messages that the per-slot limit still allows a node to receive.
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

  /// Returns the forged messages that would have an effect on a node.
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

  /// Whether an event can change a node's state or make it emit anything.
  func isNoticed(_ cause: Cause, at seat: UInt32) -> Bool {
    results[results(of: cause, at: seat).range].contains {
      $0.seat != seat || $0.sendCount > 0 || $0.told != 0 || $0.overheard != 0 || !$0.edits.isEmpty
    }
  }

  /// Returns the number of votes for a subject that the adversary can add at a node.
  func voices(for matter: UInt64, at seat: UInt32) -> Int {
    noticedLies(at: seat).count { $0.use.matter == matter }
  }

  /// Whether delivering a forged message would count against the per-slot limit.
  private func isNews(_ number: Int, to heard: [UInt16]) -> Bool {
    constructed[number].isCounted && !heard.contains(UInt16(number))
  }

  /// Returns the restart, client request and storage events that are possible at a node.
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

  /// Returns the snapshot after a crash, which loses volatile state and writes in flight.
  func crashed(_ number: UInt32) -> UInt32 {
    mirror(.crash(number))
    return plainCrashed(number)
  }

  /// Computes the snapshot after a crash, without the symmetry check.
  func plainCrashed(_ number: UInt32) -> UInt32 {
    var seat = seats[number]
    seat.node = nil
    for store in seat.stores.indices { seat.stores[store].pending = [] }
    return self.number(seat)
  }

  /// Creates the move for an event and its result. The caller must set the move's `local`.
  func move(_ cause: Cause, _ result: Result, at seat: UInt32) -> Move {
    let place = seatMarks[Int(seat)].place
    return Move(
      action: names.number(cause.kind, at: place, from: Int(cause.sender)), cost: cause.cost,
      local: 0, told: result.told, overheard: result.overheard, firstSend: result.firstSend,
      sendCount: result.sendCount, input: cause.pending, kind: cause.kind, store: cause.store,
      isSilent: cause.cost == .nothing && isSilent(result, at: seat))
  }

  /// Whether a result is invisible to other nodes and to properties.
  func isSilent(_ result: Result, at seat: UInt32) -> Bool {
    result.sendCount == 0 && result.told == 0 && result.overheard == 0
      && seatLetters[Int(result.seat)] == seatLetters[Int(seat)]
  }

  /// Returns a step's results, one for each outcome of the node's nondeterministic choices.
  func results(of cause: Cause, at number: UInt32) -> Part {
    mirror(.take(cause, at: number))
    return plainResults(of: cause, at: number)
  }

  /// Computes or looks up a step's results, without the symmetry check.
  func plainResults(of cause: Cause, at number: UInt32) -> Part {
    // Cache deliveries, timer firings and completed writes.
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
      // A write does not commute with a crash.
      if !(mayCrash && outcome.writes) { result.routine = routine }
      results.append(result)
    }
    let part = Part(first: UInt32(first), count: UInt32(results.count - first))
    if isKept { resultsOf.insert(key, part) }
    return part
  }

  /// Converts an event to the input that the node receives.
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

  /// Updates a snapshot's stores, timer budgets and forgery record before the node's step runs.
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
      // A restart resets the timer budgets.
      seat.timers = bounds.timerCounts
      if cause.cost == .restart { seat.isBack = hints != nil }
    case .duplicate, .drop, .request, .crash: break
    }
  }

  private func complete(_ store: inout Seat<N>.Store, of seat: UInt32) {
    let write = store.pending.removeFirst()
    if hints != nil, !seatMarks[Int(seat)].mayCrash { return }  // Only recovery reads the record.
    if let forgotten = store.forgotten, write.ticket <= forgotten { return }
    // Hints assume that recovery ignores the order of records across slots and views, so sort them.
    func order(_ record: N.S.Record) -> (UInt64, UInt32, UInt8) {
      (record.slot, record.view, record.label)
    }
    let place =
      hints == nil
      ? nil : store.durable.firstIndex { order($0.record) > order(write.record) }
    store.durable.insert(write, at: place ?? store.durable.count)
  }

  /// Returns whether an input commutes with other steps, according to the hints.
  ///
  /// A `set` network can deliver a message again after a crash. There, even a node that may crash
  /// can receive a message early, if its only reaction is to send.
  func routine(_ input: Input<N.S>, at number: UInt32) -> Commutativity {
    let mark = seatMarks[Int(number)]
    // Early delivery to the adversary is harmless: its forgeries can still arrive at any time.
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

  /// Applies the effects of a step, and interns the result.
  ///
  /// - Parameter kept: Facts recovered from the stores. They are emitted before the step's own.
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
    // A forged message without effect does not count against the per-slot limit.
    if isUnnoticed { seat.heard = seatMarks[Int(before)].heard }
    if isUnnoticed, isUntouched(seat, since: seats[before]) || key(of: seat) == seats.key(before) {
      result.seat = before
    } else {
      seat.heard = outcome.seat.heard
      result.seat = number(seat)
    }
    return result
  }

  /// A fast, conservative equality test. Most forged messages change nothing, and encoding a
  /// snapshot takes longer than the step itself.
  private func isUntouched(_ seat: Seat<N>, since before: Seat<N>) -> Bool {
    // Both values outlive the closures, which only read their bytes.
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
