import Cryptography
public import Determinism
public import Faults
public import Machine
public import Outcomes
public import TemporalLogic

extension Simulator {
  /// Performs one effect of a node's step.
  ///
  /// - Parameters:
  ///   - position: The effect's index in the context. Passing the effect itself would be slower.
  ///   - due: The due time of the step's input, in microseconds.
  ///   - step: The step's event number.
  @inlinable
  @inline(__always)
  mutating func performEffect(at position: Int, of host: Int, due: UInt64, step: UInt64) {
    switch context.moveEffectOut(at: position) {
    case .send(let message, let receiver):
      let number = storeMessage(message)
      countSentMessages(of: number, copies: 1)
      transmitMessage(number, from: host, to: receiver)
      freeMessageIfUnreferenced(number)
    case .broadcast(let message, let receivers):
      let number = storeMessage(message)
      countSentMessages(of: number, copies: receivers.count)
      for receiver in receivers { transmitMessage(number, from: host, to: receiver) }
      freeMessageIfUnreferenced(number)
    case .setTimer(let timer, let delay):
      lastSequenceNumber += 1
      let order = EventClass.timer.tieBreakKey(lastSequenceNumber)
      let time = hasClocks ? timerDeadline(after: delay, host) : (Ticks(now) + delay).microseconds
      let number = timers.set(timer, host: host, order: order, due: time)
      queue.push(
        EventQueue.Entry(time: time, order: order, slot: number, to: UInt16(host), from: 0))
      if timers.staleCount > 4_096, timers.staleCount * 2 > queue.count { dropStaleTimers() }
    case .cancelTimer(let timer): timers.cancel(timer, host: host)
    case .write(let record, let store, let ticket): beginStoreWrite(record, host, store, ticket)
    case .deleteRecords(let ticket, let store): deleteRecords(ticket, host, store)
    case .observe(let fact, let latch): passFactToMonitors(fact, latch, host, due: due, step: step)
    case .measure(.milestone(let milestone, let slot)):
      // Safe: the host index is in bounds.
      if unsafe hosts[host].isCorrect {
        recordRequestMilestone(milestone, slot: slot, host, due: due)
      }
    case .measure(let metric):
      // Safe: as above.
      meter.recordMetric(metric, host: host, isCorrect: unsafe hosts[host].isCorrect, now: now)
    case .byzantine(let effects): perform(byzantineEffects: effects, of: host)
    }
  }

  /// Stores a message in the slab and returns its index. Fingerprints it once for all receivers.
  @inlinable
  @inline(__always)
  mutating func storeMessage(_ message: consuming N.S.Message) -> UInt32 {
    var fingerprint: UInt64 = 0
    var length: UInt32 = 0
    if encodesMessages {
      scratch.reset()
      message.encode(into: &scratch)
      fingerprint = scratch.fingerprint
      length = UInt32(scratch.count)
    }
    let (slot, view, label) = (message.slot, message.view, message.label)
    return slab.insert(
      InFlightMessage(
        message: consume message, fingerprint: fingerprint, slot: slot, view: view,
        length: length, label: label))
  }

  /// Frees a message if no copy of it is in flight.
  @inlinable
  @inline(__always)
  mutating func freeMessageIfUnreferenced(_ number: UInt32) {
    // Safe: the caller has just inserted the message into the slab.
    if unsafe slab.base[Int(number)].references == 0 { slab.remove(number) }
  }

  /// Sends one copy of a message over a link.
  @inlinable
  @inline(__always)
  mutating func transmitMessage(_ number: UInt32, from host: Int, to receiver: NodeID) {
    // Safe: the host index is in bounds, and the message is in the slab.
    let sender = unsafe Int(hosts[host].identity.index)
    let slot = unsafe slab.base + Int(number)
    // Safe: the profile index was checked when the link was created.
    let link = unsafe network.link(from: sender, to: receiver)
    let kind = unsafe Int(link.pointee.profile)
    guard unsafe link.pointee.partitionCount == 0, !alwaysUsesSlowPath,
      let path = unsafe network.fastPaths[kind]
    else {
      transmitOnSlowPath(number, from: host, to: receiver)
      return
    }
    if path.loss != .never, unsafe link.pointee.stream.randomBool(path.loss) {
      recordRandomLoss(number, to: receiver)
      return
    }
    var delay = unsafe path.delay.draw(from: &link.pointee.stream)
    if let jitter = path.jitter {
      delay += unsafe jitter.draw(from: &link.pointee.stream)
    }
    unsafe slot.pointee.references += 1
    enqueueEvent(
      .delivery, at: (Ticks(now) + Ticks(delay)).microseconds, slot: number, to: receiver.index,
      from: UInt16(sender))
  }

  /// Adds to the counts of sent messages and bytes.
  @inlinable
  @inline(__always)
  mutating func countSentMessages(of number: UInt32, copies: Int) {
    // Safe: the message is in the slab.
    let slot = unsafe slab.base + Int(number)
    let (label, length) = unsafe (Int(slot.pointee.label), UInt64(slot.pointee.length))
    tally.byType[label].sent += UInt64(copies)
    tally.byType[label].bytes += length * UInt64(copies)
  }

  @inlinable
  mutating func recordRandomLoss(_ number: UInt32, to receiver: NodeID) {
    recordDrop(.loss, number, to: Int(receiver.index))
    tally.countInjectedFault(.drop)
  }

  /// Counts a dropped message and adds it to the trace.
  ///
  /// - Parameter order: The `order` of its queue entry; nil if it is dropped while being sent.
  @inlinable
  mutating func recordDrop(
    _ reason: MessageStatistics.DropReason, _ number: UInt32, to host: Int, order: UInt64? = nil
  ) {
    meter.recordDrop(reason, at: now)
    if plan.isJournalled { addToTrace(drop: reason, number, to: host, order: order) }
  }

  /// Starts a write and schedules its completion.
  @inlinable
  mutating func beginStoreWrite(
    _ record: N.S.Record, _ host: Int, _ store: StoreID, _ ticket: WriteTicket
  ) {
    precondition(
      Int(store.index) < stores[host].count, "\(name(ofHost: host)) has no store \(store.index)")
    if !triggers.isEmpty { fireTriggers(afterWriteTo: store, at: host) }
    var (length, fingerprint): (UInt32, UInt64) = (0, 0)
    if encodesMessages {
      scratch.reset()
      record.encode(into: &scratch)
      fingerprint = scratch.fingerprint
      length = UInt32(scratch.count)
    }
    let write = StoreDevice<N.S.Record>.Write(
      record: record, ticket: ticket, length: length, fingerprint: fingerprint)
    let position = Int(store.index)
    let time =
      stores[host][position].faultSources.isEmpty
      ? stores[host][position].beginWrite(write, at: now)
      : stores[host][position].writeWithFaults(write, at: now, &tally)
    // Safe: the host index is in bounds. The incarnation identifies writes that a crash cancels.
    enqueueEvent(
      .stored, at: time, slot: unsafe hosts[host].incarnation, to: UInt16(host),
      from: UInt16(store.index))
  }

  @usableFromInline
  mutating func deleteRecords(_ ticket: WriteTicket, _ host: Int, _ store: StoreID) {
    precondition(
      Int(store.index) < stores[host].count, "\(name(ofHost: host)) has no store \(store.index)")
    stores[host][Int(store.index)].deleteRecords(upTo: ticket, at: now)
  }

  /// Completes a store's oldest pending write and notifies the node.
  @usableFromInline
  mutating func completeWrite(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    // Safe: the host index is in bounds. Ignore a write from before the last crash.
    guard unsafe hosts[host].incarnation == entry.slot else { return }
    let (ticket, isStored) = stores[host][Int(entry.from)].completeOldestWrite(at: now)
    handleOrQueueInput(
      EventQueue.Entry(
        time: entry.time, order: entry.order, slot: ticket.number, to: entry.to,
        from: isStored ? entry.from : entry.from | Self.failedWriteFlag))
  }

  /// The bit in a queue entry's `from` that marks a failed write. The low byte is the store index.
  @usableFromInline
  static var failedWriteFlag: UInt16 { 1 << 8 }

  /// Delivers `stored` or `storeFailed` to a node.
  @inlinable
  mutating func acknowledgeWrite(_ entry: EventQueue.Entry) {
    let ticket = WriteTicket(entry.slot)
    let isStored = entry.from < Self.failedWriteFlag
    let store = Int(entry.from & (Self.failedWriteFlag - 1))
    recorder.recordEvent(
      time: now, class: .stored, label: UInt8(store), to: entry.to, from: isStored ? 0 : 1,
      view: 0, length: 0, slot: UInt64(entry.slot),
      payload: stores[Int(entry.to)][store].fingerprint(of: ticket))
    if isCaptured { addToTrace(acknowledgement: entry) }
    if !isStored { tally[.storeUnavailable].effective += 1 }
    runNodeStepNotInlined(
      Int(entry.to), isStored ? .stored(ticket) : .storeFailed(ticket), due: entry.time)
  }

  @inlinable
  mutating func recordRequestMilestone(
    _ milestone: RequestMilestone, slot: UInt64, _ host: Int, due: UInt64
  ) {
    meter.recordMilestone(milestone, slot: slot, host: host, due: due, now: now)
    // The backlog of an overloaded system must not exhaust the memory.
    if meter.open.count > plan.requestLimit { stopAtMemoryLimit() }
  }

  /// Passes a fact to the monitors and the latency statistics. Ignores Byzantine nodes.
  ///
  /// Without `due`, the caller measures the latency itself.
  @inlinable
  mutating func passFactToMonitors(
    _ fact: N.S.Fact, _ latch: FactChange, _ host: Int, due: UInt64?, step: UInt64
  ) {
    if N.S.endsRun(fact) { (exceededLimit, eventBudget) = (.nodeFailure, 0) }
    if !triggers.isEmpty, latch != .unlatch { fireTriggers(after: .fact(fact.label), at: host) }
    // Safe: the host index is in bounds.
    guard unsafe hosts[host].isCorrect else { return }
    tally.emitted[Int(fact.label)] += 1
    if let due, let milestone = N.S.milestone(of: fact) {
      recordRequestMilestone(milestone, slot: fact.slot, host, due: due)
    }
    if plan.captured.contains(step) { addToTrace(fact: fact, latch, step: step) }
    if monitors.properties.isEmpty { return }
    monitors.observe(
      fact, latch,
      at: RunPosition(step: step, microseconds: now, node: unsafe hosts[host].identity.index))
    if plan.stopsAtViolation, monitors.hasViolation { eventBudget = 0 }
  }

  /// Evaluates the temporal formulas, treating all facts of the step as simultaneous.
  @usableFromInline
  @inline(never)
  mutating func evaluateFormulas() {
    monitors.evaluateFormulas()
    if plan.stopsAtViolation, monitors.hasViolation { eventBudget = 0 }
  }

  /// Removes the queue entries of cancelled and replaced timers.
  @usableFromInline
  @inline(never)
  mutating func dropStaleTimers() {
    let table = timers
    queue.removeAll { entry in
      EventClass(order: entry.order) == .timer
        && !table.isStillPending(entry.slot, order: entry.order)
    }
    timers.staleCount = 0
  }
}
