import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// The effects of a step, as `SimulatedNodes` passes them on.
extension Simulator {
  /// Adds a message to the slab and returns its index. `scratch` holds its encoding, if any.
  func addMessage(label: UInt8, view: UInt32, slot: UInt64, declaredSize: UInt32) -> UInt32 {
    var message = InFlightMessage(slot: slot, view: view, label: label)
    if encodesMessages {
      message.fingerprint = scratch.fingerprint
      message.length = declaredSize > 0 ? declaredSize : UInt32(scratch.count)
    }
    return slab.insert(message)
  }

  func send(_ number: UInt32, from host: Int, to receiver: NodeID) {
    countSentMessages(of: number, copies: 1)
    transmitMessage(number, from: host, to: receiver)
    slab.freeIfUnreferenced(number)
  }

  func broadcast(_ number: UInt32, from host: Int, to receivers: NodeSet) {
    countSentMessages(of: number, copies: receivers.count)
    for receiver in receivers { transmitMessage(number, from: host, to: receiver) }
    slab.freeIfUnreferenced(number)
  }

  /// Sets a timer, or replaces the one at the index `old`. Returns its index.
  func setTimer(replacing old: UInt32?, _ host: Int, at time: UInt64) -> Int {
    lastSequenceNumber += 1
    let order = EventClass.timer.tieBreakKey(lastSequenceNumber)
    let number = timers.set(replacing: old, host: host, order: order)
    queue.push(EventQueue.Entry(time: time, order: order, slot: number, to: UInt16(host), from: 0))
    if timers.staleCount > 4_096, timers.staleCount * 2 > queue.count { dropStaleTimers() }
    return Int(number)
  }

  /// Sends one copy of a message over a link.
  @inline(__always)
  func transmitMessage(_ number: UInt32, from host: Int, to receiver: NodeID) {
    let sender = Int(hosts[host].identity.index)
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
    slab[number].references += 1
    enqueueEvent(
      .delivery, at: (Ticks(now) + Ticks(delay)).microseconds, slot: number, to: receiver.index,
      from: UInt16(sender))
  }

  /// Adds to the counts of sent messages and bytes.
  @inline(__always)
  func countSentMessages(of number: UInt32, copies: Int) {
    let label = Int(slab[number].label)
    let length = UInt64(slab[number].length)
    tally.byType[label].sent += UInt64(copies)
    tally.byType[label].bytes += length * UInt64(copies)
  }

  func recordRandomLoss(_ number: UInt32, to receiver: NodeID) {
    recordDrop(.loss, number, to: Int(receiver.index))
    tally.countInjectedFault(.drop)
  }

  /// Counts a dropped message and adds it to the trace.
  ///
  /// - Parameter order: The `order` of its queue entry; nil if it is dropped while being sent.
  func recordDrop(
    _ reason: MessageStatistics.DropReason, _ number: UInt32, to host: Int, order: UInt64? = nil
  ) {
    meter.recordDrop(reason, at: now)
    if plan.isJournalled { addToTrace(drop: reason, number, to: host, order: order) }
  }

  /// Starts a write and schedules its completion. `scratch` holds the record's encoding, if any.
  func beginStoreWrite(
    _ record: any Labelled, isCached: Bool, _ host: Int, _ store: StoreID, _ ticket: WriteTicket
  ) {
    precondition(
      Int(store.index) < stores[host].count, "\(name(ofHost: host)) has no store \(store.index)")
    if !triggers.isEmpty { fireTriggers(afterWriteTo: store, at: host) }
    let write = StoreDevice.Write(
      record: record, ticket: ticket, length: UInt32(scratch.count),
      fingerprint: encodesMessages ? scratch.fingerprint : 0, isCached: isCached)
    let position = Int(store.index)
    let time =
      stores[host][position].faultSources.isEmpty
      ? stores[host][position].beginWrite(write, at: now)
      : stores[host][position].writeWithFaults(write, at: now, &tally)
    if !isCached { stores[host][position].busyTime.recordWrite(from: now, until: time) }
    // The incarnation identifies writes that a crash cancels.
    enqueueEvent(
      .stored, at: time, slot: hosts[host].incarnation, to: UInt16(host),
      from: UInt16(store.index))
  }

  /// Decides whether a file call fails. Both copies of a Twins node use the first one's faults.
  func drawOutcome(of access: StoreAccess, to store: StoreID, at node: NodeID) -> WriteOutcome {
    for host in stores.indices where hosts[host].identity == node {
      stores[host][Int(store.index)].failsAtOnce = true
    }
    return stores[Int(node.index)][Int(store.index)].drawOutcome(of: access, at: now, &tally)
  }

  func deleteRecords(_ ticket: WriteTicket, _ host: Int, _ store: StoreID) {
    precondition(
      Int(store.index) < stores[host].count, "\(name(ofHost: host)) has no store \(store.index)")
    stores[host][Int(store.index)].deleteRecords(upTo: ticket, at: now)
  }

  /// Completes a store's oldest pending write and notifies the node.
  func completeWrite(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    // Ignore a write from before the last crash.
    guard hosts[host].incarnation == entry.slot else { return }
    let write = stores[host][Int(entry.from)].completeOldestWrite(at: now)
    if !write.isAcknowledged {
      tally[write.isStored ? .falseFailure : .storeUnavailable].effective += 1
    }
    handleOrQueueInput(
      EventQueue.Entry(
        time: entry.time, order: entry.order, slot: write.ticket.number, to: entry.to,
        from: write.isAcknowledged ? entry.from : entry.from | Self.failedWriteFlag))
  }

  /// The bit in a queue entry's `from` that marks a failed write. The low byte is the store index.
  static var failedWriteFlag: UInt16 { 1 << 8 }

  /// Records that a node gets `stored` or `storeFailed`.
  func recordAcknowledgement(_ entry: EventQueue.Entry) {
    let ticket = WriteTicket(entry.slot)
    let isStored = entry.from < Self.failedWriteFlag
    let store = Int(entry.from & (Self.failedWriteFlag - 1))
    recorder.recordEvent(
      time: now, class: .stored, label: UInt8(store), to: entry.to, from: isStored ? 0 : 1,
      view: 0, length: 0, slot: UInt64(entry.slot),
      payload: stores[Int(entry.to)][store].fingerprint(of: ticket))
    if isCaptured { addToTrace(acknowledgement: entry) }
  }

  /// - Parameter due: The due time of the step's input, in microseconds.
  func record(_ metric: Metric, _ host: Int, due: UInt64) {
    let isCorrect = hosts[host].isCorrect
    if isCorrect {
      requestWaits?.record(metric, at: host, now: now, step: recorder.events)
      watchService(metric, at: host, due: due)
    }
    guard case .milestone(let milestone, let slot) = metric else {
      if case .taskPaused = metric {
        // One pause can stop a task again after a restart.
        return tally[.pause].effective = min(tally[.pause].effective + 1, tally[.pause].injected)
      }
      return meter.recordMetric(metric, host: host, isCorrect: isCorrect, due: due, now: now)
    }
    guard isCorrect else { return }
    readResourcesIfDue()
    meter.recordMilestone(milestone, slot: slot, host: host, due: due, now: now)
    // The backlog of an overloaded system must not exhaust the memory.
    if meter.open.count > plan.requestLimit { stopAtMemoryLimit() }
  }

  /// Counts a fact and fires its triggers. Returns its position; nil for a Byzantine node's fact.
  func countFact(_ label: UInt8, _ change: FactChange, _ host: Int, step: UInt64) -> RunPosition? {
    if !triggers.isEmpty, change != .unlatch { fireTriggers(after: .fact(label), at: host) }
    guard hosts[host].isCorrect else { return nil }
    tally.emitted[Int(label)] += 1
    if !service.awaitedFacts.isEmpty, change != .unlatch { watchService(fact: label) }
    if hosts[host].recoveryFact == label, change != .unlatch { hosts[host].recoveryFact = nil }
    return RunPosition(step: step, microseconds: now, node: hosts[host].identity.index)
  }

  /// Removes the queue entries of cancelled and replaced timers.
  func dropStaleTimers() {
    queue.removeAll { entry in
      EventClass(order: entry.order) == .timer
        && !timers.isStillPending(entry.slot, order: entry.order)
    }
    timers.staleCount = 0
  }
}
