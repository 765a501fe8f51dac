import Cryptography
public import Determinism
import Faults
import Machine
import Outcomes

// Planned faults: crashes, restarts, pauses, partitions and clock errors.
extension Simulator {
  /// Schedules the start of every node, the first requests and the planned faults.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func scheduleInitialEvents() {
    for seat in 0..<hostCount { schedule(.start, seat, at: .zero) }
    let faults = plan.faults
    tally[.twin].requested = UInt64(faults.twins.count)
    tally[.twin].injected = UInt64(faults.twins.count)
    tally[.clock].requested = UInt64(clocks.count { $0 != nil })
    tally[.clock].injected = tally[.clock].requested
    for (position, crash) in faults.crashes.enumerated() {
      tally[.crash].requested += 1
      if crash.restart != .never { tally[.restart].requested += 1 }
      schedule(.crash, position, at: crash.at)
    }
    for (position, pause) in faults.pauses.enumerated() {
      tally[.pause].requested += 1
      schedule(.pause, position, at: pause.at)
    }
    for (position, partition) in faults.partitions.enumerated() {
      tally[.partition].requested += 1
      schedule(.beginPartition, position, at: partition.from)
    }
    if let time = livenessPhaseStart { schedule(.beginLivenessPhase, 0, at: time) }
    for load in plan.loads {
      // Each load of a client gets its own random stream, numbered in the bits above the node ID.
      let earlier = loads.count { $0.plan.node == load.node }
      loads.append(
        ArrivalGenerator(
          plan: load,
          stream: RandomStream(
            seed: plan.seed, name: "client",
            index: UInt64(earlier) << 16 | UInt64(load.node.index))))
      guard load.count > 0, !load.arrivals.isNever, load.first < load.until else { continue }
      enqueueRequest(loads.count - 1, at: load.first.microseconds)
    }
  }

  /// Schedules a planned fault. A time in the past means now.
  private mutating func schedule(_ action: FaultAction, _ slot: Int, at time: Ticks) {
    enqueue(
      .fault, at: max(time.microseconds, now), slot: UInt32(slot), to: 0,
      from: UInt16(action.rawValue))
  }

  private mutating func enqueueRequest(_ index: Int, at time: UInt64) {
    loads[index].scheduledCount += 1
    enqueue(
      .client, at: time, slot: UInt32(index), to: loads[index].plan.node.index, from: 0)
  }

  /// Counts a request that is due now, and puts the next one into the queue.
  @usableFromInline
  mutating func advanceLoad(_ entry: EventQueue.Entry) {
    let (index, seat) = (Int(entry.slot), Int(entry.to))
    // The host index is in bounds.
    if unsafe seats[seat].isCorrect { meter.recordDueRequest(at: entry.time, seat: seat) }
    if meter.nodes[seat].unreported.count + meter.missed.count > InputQueue.limit {
      stopForMemory()
    }
    guard loads[index].scheduledCount < loads[index].plan.count else { return }
    let time = Ticks(now) + Ticks(loads[index].nextInterarrivalTime())
    if time < loads[index].plan.until { enqueueRequest(index, at: time.microseconds) }
  }

  /// Decodes the action of a fault entry in the event queue.
  func faultAction(of entry: EventQueue.Entry) -> FaultAction {
    guard let action = FaultAction(rawValue: UInt8(entry.from)) else {
      preconditionFailure("invalid fault action")
    }
    return action
  }

  /// Performs a planned fault.
  @usableFromInline
  @inline(never)
  mutating func injectFault(_ entry: EventQueue.Entry) {
    let slot = Int(entry.slot)
    if isCancelledByLivenessPhase(faultAction(of: entry), slot) { return }
    switch faultAction(of: entry) {
    case .start: startNode(slot)
    case .crash: performPlannedCrash(slot)
    case .restart:
      // The host index is in bounds.
      unsafe seats[slot].crashes -= 1
      if unsafe seats[slot].crashes == 0 { restart(slot) }
    case .pause: pause(plan.faults.pauses[slot])
    case .resume: resume(slot)
    case .beginPartition: beginPartition(slot)
    case .endPartition: endPartition(slot)
    case .beginLivenessPhase: beginLivenessPhase()
    case .reachDownlink: receiveTransfer(Self.sequenceNumber(of: entry.order))
    }
  }

  /// Returns the time on a node's local clock.
  @usableFromInline
  @inline(never)
  mutating func localTime(of seat: Int) -> Ticks {
    // The host index is in bounds.
    Ticks(clocks[unsafe Int(seats[seat].identity.index)]?.read(at: now) ?? now)
  }

  /// Returns the true time at which a timer fires, allowing for the node's clock drift.
  @usableFromInline
  @inline(never)
  mutating func timerDeadline(after delay: Ticks, _ seat: Int) -> UInt64 {
    // The host index is in bounds.
    let exact = (Ticks(now) + delay).microseconds
    let node = unsafe Int(seats[seat].identity.index)
    return clocks[node]?.deadline(after: delay.microseconds, at: now) ?? exact
  }

  /// Records a fault in the trace.
  mutating func record(
    _ action: FaultAction, seat: Int?, length: UInt32 = 0, payload: UInt64 = 0
  ) {
    recorder.record(
      time: now, class: .fault, label: action.rawValue, to: UInt16(seat ?? 0), from: 0, view: 0,
      length: length, slot: 0, payload: payload)
    if action == .crash || action == .pause || action == .beginPartition {
      meter.series[at: now].faults += 1
    }
    if isCaptured { capture(fault: action, seat: seat, length: length, payload: payload) }
  }

  /// Starts a node. If the node is paused, its `start` input is queued.
  private mutating func startNode(_ seat: Int) {
    // The host index is in bounds.
    unsafe seats[seat].blockedBy = seats[seat].pauses > 0 ? .paused : []
    unsafe seats[seat].incarnation += 1
    meter.countUnreportedAsMissed(seat: seat, now: now)
    dispatchOutOfLine(
      EventQueue.Entry(
        time: now, order: EventClass.fault.order(lastSequenceNumber), slot: 0, to: UInt16(seat),
        from: 0))
  }

  /// Delivers the `start` input, with the records recovered from the node's stores.
  @usableFromInline
  mutating func deliverStart(_ entry: EventQueue.Entry) {
    let seat = Int(entry.to)
    for store in stores[seat].indices where !stores[seat][store].faultSources.isEmpty {
      stores[seat][store].applyBitRot(&tally)
    }
    let writes = stores[seat].flatMap(\.durable).sorted { $0.ticket < $1.ticket }
    var fingerprints = FingerprintAccumulator()
    for write in writes { fingerprints.absorb(write.fingerprint) }
    record(
      .start, seat: seat, length: UInt32(clamping: writes.count),
      payload: writes.isEmpty ? 0 : fingerprints.value.high)
    let records = writes.map(\.record)
    // The host index is in bounds. Only a restart can recover records.
    if unsafe seats[seat].incarnation > 1 { observeRecoveredRecords(records, seat) }
    stepOutOfLine(seat, .start(durable: records), due: entry.time)
  }

  /// Emits the facts about the records that a correct node has recovered.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func observeRecoveredRecords(_ records: [N.S.Record], _ seat: Int) {
    // The host index is in bounds. Skip Byzantine nodes, including Twins copies.
    guard unsafe seats[seat].isCorrect, seat < cluster.members.count else { return }
    for fact in N.S.facts(keptBy: NodeID(seat), records) {
      observe(fact, .latch, seat, due: now, step: recorder.events)
    }
  }

  /// Performs a planned crash. Schedules the restart and, if the crash is periodic, the next crash.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func performPlannedCrash(_ position: Int) {
    let crash = plan.faults.crashes[position]
    // The host index is in bounds.
    unsafe seats[Int(crash.node.index)].crashes += 1
    crashNode(Int(crash.node.index))
    if crash.every == .never {
      if crash.restart != .never {
        schedule(.restart, Int(crash.node.index), at: crash.restart)
      }
      return
    }
    if crash.restart != .never {
      schedule(.restart, Int(crash.node.index), at: Ticks(now) + (crash.restart - crash.at))
    }
    let next = Ticks(now) + crash.every
    guard next <= plan.duration else { return }
    tally[.crash].requested += 1
    if crash.restart != .never { tally[.restart].requested += 1 }
    schedule(.crash, position, at: next)
  }

  /// Crashes a node. Only its durable records survive.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func crashNode(_ seat: Int) {
    // The host index is in bounds.
    let wasUp = unsafe !seats[seat].blockedBy.contains(.down)
    record(.crash, seat: seat)
    guard wasUp else { return }
    tally[.crash].injected += 1
    tally[.crash].effective += 1
    unsafe seats[seat].blockedBy.insert(.down)
    unsafe seats[seat].busyCores = 0
    timers.removeAll(seat: seat)
    interruptTransfers(crashed: seat)
    meter.clearSaturation(seat: seat, now: now)
    for store in stores[seat].indices { stores[seat][store].crash(at: now, &tally) }
    while let entry = unsafe seats[seat].inputQueue.popFirst() { discardInput(entry) }
    unsafe nodes[seat] = cluster.members[Int(seats[seat].identity.index)].node
    // The host index is in bounds. A new incarnation cancels pending writes and steps.
    unsafe seats[seat].incarnation += 1
  }

  mutating func restart(_ seat: Int) {
    // The host index is in bounds.
    guard unsafe seats[seat].blockedBy.contains(.down) else { return }
    tally[.restart].injected += 1
    tally[.restart].effective += 1
    startNode(seat)
  }

  /// Performs a schedule's `crash` step.
  mutating func crashNow(_ seat: Int) {
    tally[.crash].requested += 1
    crashNode(seat)
  }

  /// Performs a schedule's `restart` step.
  mutating func restartNow(_ seat: Int) {
    tally[.restart].requested += 1
    restart(seat)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func pause(_ pause: Pause) {
    let seat = Int(pause.node.index)
    record(.pause, seat: seat)
    tally[.pause].injected += 1
    // The host index is in bounds.
    if unsafe seats[seat].pauses == 0 {
      unsafe seats[seat].pausedSince = now
      unsafe seats[seat].pauseHadEffect = false
      unsafe seats[seat].blockedBy.insert(.paused)
    }
    unsafe seats[seat].pauses += 1
    if pause.until != .never { schedule(.resume, seat, at: pause.until) }
  }

  mutating func resume(_ seat: Int) {
    record(.resume, seat: seat)
    // The host index is in bounds. Every resume follows a pause, so the count is positive.
    unsafe seats[seat].pauses -= 1
    guard unsafe seats[seat].pauses == 0 else { return }
    unsafe seats[seat].blockedBy.remove(.paused)
    if unsafe seats[seat].busyCores > 0 { markPauseEffective(seat) }
    unsafe seats[seat].totalPausedTime += now - seats[seat].pausedSince
    let parked = unsafe seats[seat].pausedCompletions
    unsafe seats[seat].pausedCompletions = []
    for entry in parked { postponeCompletion(entry) }
    drainInputQueue(seat)
  }

  /// Counts a pause as effective the first time that it delays an input or a step.
  @usableFromInline
  mutating func markPauseEffective(_ seat: Int) {
    // The host index is in bounds.
    if unsafe seats[seat].pauseHadEffect { return }
    unsafe seats[seat].pauseHadEffect = true
    tally[.pause].effective += 1
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func beginPartition(_ position: Int) {
    let partition = plan.faults.partitions[position]
    record(.beginPartition, seat: nil)
    tally[.partition].injected += 1
    network.setPartition(partition, isActive: true)
    partitionsWithoutDrops.append(position)
    interruptTransfers(crashed: nil)
    switch partition.shape {
    case .symmetric, .oneWay:
      if partition.until != .never { schedule(.endPartition, position, at: partition.until) }
    case .flapping(let closed, _):
      let end = min(Ticks(now) + closed, partition.until)
      if end != .never { schedule(.endPartition, position, at: end) }
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func endPartition(_ position: Int) {
    let partition = plan.faults.partitions[position]
    record(.endPartition, seat: nil)
    network.setPartition(partition, isActive: false)
    partitionsWithoutDrops.removeAll { $0 == position }
    guard case .flapping(_, let open) = partition.shape else { return }
    let again = Ticks(now) + open
    if again < partition.until {
      tally[.partition].requested += 1
      schedule(.beginPartition, position, at: again)
    }
  }

  /// Counts a partition as effective when it drops its first message.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func markPartitionEffective(from sender: NodeID, to receiver: NodeID) {
    let partitions = plan.faults.partitions
    let before = partitionsWithoutDrops.count
    partitionsWithoutDrops.removeAll { partitions[$0].closes(from: sender, to: receiver) }
    tally[.partition].effective += UInt64(before - partitionsWithoutDrops.count)
  }
}
