import Cryptography
public import Determinism
public import Faults
public import Machine
public import Outcomes
public import TemporalLogic

extension Simulator {
  /// Carries out one effect of a node.
  ///
  /// - Parameters:
  ///   - position: Where the context has it: an effect is large, and is not handed on.
  ///   - due: When the input that led to it was due, in microseconds.
  ///   - step: The event by which the node took the input.
  @inlinable
  @inline(__always)
  mutating func performEffect(at position: Int, of seat: Int, due: UInt64, step: UInt64) {
    switch context.takeEffect(at: position) {
    case .send(let message, let receiver):
      let number = accept(message)
      countDeparture(of: number, copies: 1)
      transmit(number, from: seat, to: receiver)
      settle(number)
    case .broadcast(let message, let receivers):
      let number = accept(message)
      countDeparture(of: number, copies: receivers.count)
      for receiver in receivers { transmit(number, from: seat, to: receiver) }
      settle(number)
    case .setTimer(let timer, let delay):
      insertions += 1
      let order = EventClass.timer.order(insertions)
      let time = hasClocks ? expiry(after: delay, seat) : (Ticks(now) + delay).microseconds
      let number = timers.set(timer, seat: seat, order: order, due: time)
      queue.push(
        EventQueue.Entry(time: time, order: order, slot: number, to: UInt16(seat), from: 0))
      if timers.stale > 4_096, timers.stale * 2 > queue.count { dropStaleTimers() }
    case .cancelTimer(let timer): timers.cancel(timer, seat: seat)
    case .write(let record, let store, let ticket): write(record, seat, store, ticket)
    case .forget(let ticket, let store): forget(ticket, seat, store)
    case .observe(let fact, let latch): observe(fact, latch, seat, due: due, step: step)
    case .measure(.milestone(let milestone, let slot)):
      // `seat` exists.
      if unsafe seats[seat].isCorrect { measure(milestone, slot: slot, seat, due: due) }
    case .measure(let metric): meter.take(metric, seat: seat, now: now)
    case .lies(let lies): perform(lies: lies, of: seat)
    }
  }

  /// Takes a message into the slab, digesting it once for all its receivers.
  @inlinable
  @inline(__always)
  mutating func accept(_ message: consuming N.S.Message) -> UInt32 {
    var fingerprint: UInt64 = 0
    var length: UInt32 = 0
    if isMeasured {
      scratch.reset()
      message.encode(into: &scratch)
      fingerprint = scratch.fingerprint
      length = UInt32(scratch.count)
    }
    let (slot, view, label) = (message.slot, message.view, message.label)
    return slab.insert(
      MessageSlot(
        message: consume message, fingerprint: fingerprint, slot: slot, view: view,
        length: length, label: label))
  }

  /// Forgets a message that no copy of is under way.
  @inlinable
  @inline(__always)
  mutating func settle(_ number: UInt32) {
    // The caller has just inserted it.
    if unsafe slab.base[Int(number)].references == 0 { slab.remove(number) }
  }

  /// Sends one copy of a message over a link.
  @inlinable
  @inline(__always)
  mutating func transmit(_ number: UInt32, from seat: Int, to receiver: NodeID) {
    // `seat` exists, and the message was just inserted.
    let sender = unsafe Int(seats[seat].identity.index)
    let slot = unsafe slab.base + Int(number)
    // A link's profile exists.
    let link = unsafe network.link(from: sender, to: receiver)
    let kind = unsafe Int(link.pointee.profile)
    guard unsafe link.pointee.cuts == 0, !isRouted, let path = unsafe network.short[kind] else {
      transmitSlowly(number, from: seat, to: receiver)
      return
    }
    if path.loss != .never, unsafe link.pointee.stream.chance(path.loss) {
      lose(number, to: receiver)
      return
    }
    var delay = unsafe path.delay.draw(from: &link.pointee.stream)
    if let jitter = path.jitter {
      delay += unsafe jitter.draw(from: &link.pointee.stream)
    }
    unsafe slot.pointee.references += 1
    enqueue(
      .delivery, at: (Ticks(now) + Ticks(delay)).microseconds, slot: number, to: receiver.index,
      from: UInt16(sender))
  }

  /// Counts the copies of a message that depart.
  @inlinable
  @inline(__always)
  mutating func countDeparture(of number: UInt32, copies: Int) {
    // Callers name a message in the slab.
    let slot = unsafe slab.base + Int(number)
    let (label, length) = unsafe (Int(slot.pointee.label), UInt64(slot.pointee.length))
    tally.byType[label].sent += UInt64(copies)
    tally.byType[label].bytes += length * UInt64(copies)
  }

  /// Counts a copy that a link lost by chance.
  @inlinable
  mutating func lose(_ number: UInt32, to receiver: NodeID) {
    drop(.loss, number, to: Int(receiver.index))
    tally.count(.drop)
  }

  /// Counts a copy that never arrives.
  ///
  /// - Parameter order: The place in the queue of a copy that was under way; nil for one that departs now.
  @inlinable
  mutating func drop(
    _ reason: MessageRecord.Drop, _ number: UInt32, to seat: Int, order: UInt64? = nil
  ) {
    meter.drop(reason, at: now)
    if plan.isJournalled { capture(drop: reason, number, to: seat, order: order) }
  }

  /// Writes a record to a store.
  @inlinable
  mutating func write(_ record: N.S.Record, _ seat: Int, _ store: StoreID, _ ticket: Ticket) {
    precondition(
      Int(store.index) < stores[seat].count, "\(name(ofSeat: seat)) has no store \(store.index)")
    var (length, fingerprint): (UInt32, UInt64) = (0, 0)
    if isMeasured {
      scratch.reset()
      record.encode(into: &scratch)
      fingerprint = scratch.fingerprint
      length = UInt32(scratch.count)
    }
    let write = StoreDevice<N.S.Record>.Write(
      record: record, ticket: ticket, length: length, fingerprint: fingerprint)
    let position = Int(store.index)
    let time =
      stores[seat][position].risks.isEmpty
      ? stores[seat][position].write(write, at: now)
      : stores[seat][position].writeAtRisk(write, at: now, &tally)
    // The slot tells the life in which the node wrote; a later one has forgotten the ticket.
    enqueue(
      .stored, at: time, slot: unsafe seats[seat].boots, to: UInt16(seat),
      from: UInt16(store.index))
  }

  /// Releases the records of a store up to a ticket.
  @usableFromInline
  mutating func forget(_ ticket: Ticket, _ seat: Int, _ store: StoreID) {
    precondition(
      Int(store.index) < stores[seat].count, "\(name(ofSeat: seat)) has no store \(store.index)")
    stores[seat][Int(store.index)].forget(upTo: ticket, at: now)
  }

  /// Ends a write, and tells the node.
  @usableFromInline
  mutating func completeWrite(_ entry: EventQueue.Entry) {
    let seat = Int(entry.to)
    // Entries name existing seats. A crash has lost the writes of an earlier life.
    guard unsafe seats[seat].boots == entry.slot else { return }
    let (ticket, isStored) = stores[seat][Int(entry.from)].complete(at: now)
    dispatchApart(
      EventQueue.Entry(
        time: entry.time, order: entry.order, slot: ticket.number, to: entry.to,
        from: isStored ? entry.from : entry.from | Self.failedWrite))
  }

  /// What marks the store of a write that failed, in the entry that tells the node.
  @usableFromInline
  static var failedWrite: UInt16 { 1 << 8 }

  /// Tells a node that a write is durable, or that it has failed.
  @inlinable
  mutating func acknowledge(_ entry: EventQueue.Entry) {
    let ticket = Ticket(entry.slot)
    let isStored = entry.from < Self.failedWrite
    let store = Int(entry.from & (Self.failedWrite - 1))
    recorder.record(
      time: now, class: .stored, label: UInt8(store), to: entry.to, from: isStored ? 0 : 1,
      view: 0, length: 0, slot: UInt64(entry.slot),
      payload: stores[Int(entry.to)][store].fingerprint(of: ticket))
    if isCaptured { capture(acknowledgement: entry) }
    if !isStored { tally[.storeUnavailable].effective += 1 }
    stepApart(Int(entry.to), isStored ? .stored(ticket) : .storeFailed(ticket), due: entry.time)
  }

  @inlinable
  mutating func measure(_ milestone: Milestone, slot: UInt64, _ seat: Int, due: UInt64) {
    meter.take(milestone, slot: slot, seat: seat, due: due, now: now)
    // The backlog of an overloaded system must not exhaust the memory.
    if meter.open.count > plan.requestLimit { stopForMemory() }
  }

  /// Tells the properties and the meter a fact of a correct node.
  @inlinable
  mutating func observe(
    _ fact: N.S.Fact, _ latch: FactChange, _ seat: Int, due: UInt64, step: UInt64
  ) {
    // `seat` exists.
    guard unsafe seats[seat].isCorrect else { return }
    if let milestone = N.S.milestone(of: fact) {
      measure(milestone, slot: fact.slot, seat, due: due)
    }
    if plan.captured.contains(step) { capture(fact: fact, latch, step: step) }
    if board.properties.isEmpty { return }
    board.observe(
      fact, latch,
      at: Moment(step: step, microseconds: now, node: unsafe seats[seat].identity.index))
    if plan.stopsAtViolation, board.hasViolation { eventBudget = 0 }
  }

  /// Has formulas check what a step has emitted, as one letter.
  @usableFromInline
  @inline(never)
  mutating func settleBoard() {
    board.settle()
    if plan.stopsAtViolation, board.hasViolation { eventBudget = 0 }
  }

  /// Takes the entries of timers that were set again or cancelled out of the queue.
  @usableFromInline
  @inline(never)
  mutating func dropStaleTimers() {
    let table = timers
    queue.removeAll { entry in
      EventClass(order: entry.order) == .timer && !table.isCurrent(entry.slot, order: entry.order)
    }
    timers.stale = 0
  }
}
