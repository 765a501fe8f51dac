import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// Planned faults: crashes, restarts, pauses, partitions and clock errors.
extension Simulator {
  /// Schedules the start of every node, the first requests and the planned faults.
  func scheduleInitialEvents() {
    let faults = plan.faults
    // A partition from time 0 must also hit the messages that nodes send at their start.
    let initial = faults.partitions.indices.filter { faults.partitions[$0].from == .zero }
    for position in initial { schedulePartition(position) }
    for host in 0..<hostCount { scheduleFault(.start, host, at: .zero) }
    tally[.twin].requested = UInt64(faults.twins.count)
    tally[.twin].injected = UInt64(faults.twins.count)
    tally[.clock].requested = UInt64(clocks.count { $0 != nil })
    tally[.clock].injected = tally[.clock].requested
    for position in faults.crashes.indices { scheduleCrash(position) }
    for position in faults.pauses.indices { schedulePause(position) }
    for position in faults.partitions.indices where !initial.contains(position) {
      schedulePartition(position)
    }
    // A trigger that never fires must show in the report.
    for trigger in faults.triggers { tally[trigger.fault.kind].requested += 1 }
    tally[.partition].requested += UInt64(faults.rounds.count)
    if let time = livenessPhaseStart { scheduleFault(.beginLivenessPhase, 0, at: time) }
    if hasConnections || hasReliableLinks, let gst = plan.synchrony?.from {
      scheduleFault(.reconnect, 0, at: gst)
    }
    for load in plan.loads {
      // Each load of a client gets its own random stream, numbered in the bits above the node ID.
      let earlier = loads.count { $0.plan.node == load.node }
      let index = UInt64(earlier) << 16 | UInt64(load.node.index)
      let stream = RandomStream(seed: plan.seed, name: "client", index: index)
      loads.append(ArrivalGenerator(plan: load, stream: stream))
      guard load.count > 0, !load.arrivals.isNever, load.first < load.until else { continue }
      enqueueRequest(loads.count - 1, at: load.first.microseconds)
    }
  }

  /// - Parameter time: The time of a repetition; nil for the first crash.
  func scheduleCrash(_ position: Int, at time: Ticks? = nil) {
    let crash = plan.faults.crashes[position]
    tally[.crash].requested += 1
    if crash.restart != .never { tally[.restart].requested += 1 }
    scheduleFault(.crash, position, at: time ?? crash.at)
  }

  func schedulePause(_ position: Int) {
    tally[.pause].requested += 1
    let pause = plan.faults.pauses[position]
    scheduleFault(pause.task == nil ? .pause : .pauseTask, position, at: pause.at)
  }

  func schedulePartition(_ position: Int) {
    tally[.partition].requested += 1
    scheduleFault(.beginPartition, position, at: plan.faults.partitions[position].from)
  }

  /// Schedules a planned fault. A time in the past means now.
  func scheduleFault(_ action: FaultAction, _ slot: Int, at time: Ticks) {
    enqueueEvent(
      .fault, at: max(time.microseconds, now), slot: UInt32(slot), to: 0,
      from: UInt16(action.rawValue))
  }

  private func enqueueRequest(_ index: Int, at time: UInt64) {
    loads[index].scheduledCount += 1
    enqueueEvent(.client, at: time, slot: UInt32(index), to: loads[index].plan.node.index, from: 0)
  }

  /// Counts a request that is due now, and puts the next one into the queue.
  func scheduleNextRequest(_ entry: EventQueue.Entry) {
    let index = Int(entry.slot)
    let host = Int(entry.to)
    readResourcesIfDue()
    if hosts[host].isCorrect { meter.recordOpenLoopArrival(at: entry.time, host: host) }
    if meter.nodes[host].unreported.count + meter.missed.count > InputQueue.limit {
      stopAtMemoryLimit()
    }
    guard loads[index].scheduledCount < loads[index].plan.count else { return }
    let time = Ticks(now) + Ticks(loads[index].nextInterarrivalTime())
    if time < loads[index].plan.until { enqueueRequest(index, at: time.microseconds) }
  }

  func faultAction(of entry: EventQueue.Entry) -> FaultAction {
    guard let action = FaultAction(rawValue: UInt8(entry.from)) else {
      preconditionFailure("invalid fault action")
    }
    return action
  }

  func injectFault(_ entry: EventQueue.Entry) {
    let slot = Int(entry.slot)
    let action = faultAction(of: entry)
    if isCancelledByLivenessPhase(action, slot) { return }
    switch action {
    case .start: startNode(slot)
    case .crash: performPlannedCrash(slot)
    case .restart:
      hosts[slot].crashes -= 1
      if hosts[slot].crashes == 0 { restartNode(slot) }
    case .pause: pauseNode(plan.faults.pauses[slot])
    case .resume: resumeNode(slot)
    case .pauseTask: pauseTask(slot)
    case .resumeTask: resumeTask(slot)
    case .beginPartition: beginPartition(slot)
    case .endPartition: endPartition(slot)
    case .beginLivenessPhase: beginLivenessPhase()
    case .reachDownlink: receiveTransfer(Self.sequenceNumber(of: entry.order))
    case .reset: resetConnection(slot >> 16, slot & 0xFFFF)
    case .reconnect:
      releaseHeldMessages()
      updateConnections()
    }
  }

  func localTime(of host: Int) -> (wall: Ticks, elapsed: Ticks) {
    let node = Int(hosts[host].identity.index)
    return clocks[node]?.readLocalTime(at: now, epoch: clockEpoch) ?? (
      clockEpoch + Ticks(now), Ticks(now)
    )
  }

  /// Returns the true time at which a timer fires, allowing for the node's clock drift.
  func timerDeadline(after delay: Ticks, _ host: Int) -> UInt64 {
    let exact = (Ticks(now) + delay).microseconds
    guard hasClocks else { return exact }
    let node = Int(hosts[host].identity.index)
    return clocks[node]?.deadline(after: delay.microseconds, at: now) ?? exact
  }

  func recordFaultEvent(
    _ action: FaultAction, host: Int?, length: UInt32 = 0, payload: UInt64 = 0
  ) {
    recorder.recordEvent(
      time: now, class: .fault, label: action.rawValue, to: UInt16(host ?? 0), from: 0, view: 0,
      length: length, slot: 0, payload: payload)
    if [.crash, .pause, .pauseTask, .beginPartition].contains(action) {
      meter.series[at: now].faults += 1
    }
    if isCaptured { addToTrace(fault: action, host: host, length: length, payload: payload) }
  }

  /// Starts a node. If the node is paused, its `start` input is queued.
  private func startNode(_ host: Int) {
    hosts[host].blockedBy = hosts[host].pauses > 0 ? .paused : []
    hosts[host].incarnation += 1
    if hosts[host].incarnation > 1 {
      hosts[host].sequenceAtStart = lastSequenceNumber
    }
    requestWaits?.endedPrograms.remove(NodeID(host))
    nodes.nodeWillStart(hosts[host].identity, self)
    meter.countMissedRequests(host: host, now: now)
    meter.nodes[host].modes.interrupt(by: .unreported, at: now)
    handleOrQueueInput(
      EventQueue.Entry(
        time: now, order: EventClass.fault.tieBreakKey(lastSequenceNumber), slot: 0,
        to: UInt16(host), from: 0))
    if !plan.operatorRequests.isEmpty { nodes.setOperatorTimers(of: host, self) }
    renewTaskPauses(of: host)
    assertInvariants(of: host)
  }

  /// Records that a node gets `start`, with the records that its stores have kept.
  func recordStart(of host: Int) {
    for store in stores[host].indices where !stores[host][store].faultSources.isEmpty {
      stores[host][store].applyBitRot(&tally)
    }
    let writes = durableWrites(of: host)
    var fingerprints = FingerprintAccumulator()
    for write in writes { fingerprints.combine(write.fingerprint) }
    recordFaultEvent(
      .start, host: host, length: UInt32(clamping: writes.count),
      payload: writes.isEmpty ? 0 : fingerprints.value.high)
  }

  /// The durable writes of all stores of a host, in the order of writing.
  func durableWrites(of host: Int) -> [StoreDevice.Write] {
    stores[host].flatMap(\.durable).sorted { $0.ticket < $1.ticket }
  }

  /// Performs a planned crash. Schedules the restart and, if the crash is periodic, the next crash.
  private func performPlannedCrash(_ position: Int) {
    let crash = plan.faults.crashes[position]
    let isAllowed = mayCrash(crash.node)
    let isPeriodic = crash.every != .never
    if isAllowed {
      hosts[Int(crash.node.index)].crashes += 1
      crashNode(Int(crash.node.index), isForGood: crash.restart == .never)
      begunFaults.append(FaultStart(.crash, of: crash.node, at: crash.at))
    }
    if isAllowed, crash.restart != .never {
      let time = isPeriodic ? Ticks(now) + (crash.restart - crash.at) : crash.restart
      scheduleFault(.restart, Int(crash.node.index), at: time)
    }
    let next = Ticks(now) + crash.every
    guard isPeriodic else { return }
    // The crashes go on after the duration, but the report does not count those.
    if next <= plan.duration {
      scheduleCrash(position, at: next)
    } else {
      scheduleFault(.crash, position, at: next)
    }
  }

  /// The correct nodes that have crashed, and have not yet restarted and recovered.
  func nodesDown(among nodes: NodeSet) -> [NodeID] {
    nodes.filter {
      let host = hosts[Int($0.index)]
      let hasCrashed = host.incarnation > 0 && host.blockedBy.contains(.down)
      return host.isCorrect && (hasCrashed || host.recoveryFact != nil)
    }
  }

  /// Whether the fault model lets this node be down now, beside the others.
  func mayCrash(_ node: NodeID) -> Bool {
    guard let limit = plan.faults.downLimit(of: node), hosts[Int(node.index)].isCorrect else {
      return true
    }
    return nodesDown(among: limit.nodes.subtracting([node])).count < limit.count
  }

  /// Crashes a node. Only its durable records survive, and perhaps its operating system.
  func crashNode(_ host: Int, isForGood: Bool) {
    let wasUp = !hosts[host].blockedBy.contains(.down)
    recordFaultEvent(.crash, host: host)
    if wasUp { nodes.nodeWillCrash(host, self) }
    if isForGood { stopForGood(host, isCrash: true) }
    nodes.observe(.crash, of: host, self)
    nodes.evaluateFormulas(self)
    guard wasUp else { return }
    tally[.crash].injected += 1
    tally[.crash].effective += 1
    hosts[host].blockedBy.insert(.down)
    hosts[host].isRunning = false
    hosts[host].recoveryFact = plan.faults.downLimit(of: NodeID(host))?.recoveryFact
    hosts[host].busyCores = 0
    timers.removeAll(host: host)
    interruptTransfers(crashed: host)
    meter.endResourceSaturation(host: host, now: now)
    meter.nodes[host].modes.interrupt(by: .down, at: now)
    for store in stores[host].indices { stores[host][store].crash(at: now, &tally) }
    while let entry = hosts[host].inputQueue.popFirst() { discardInput(entry) }
    nodes.resetState(of: host, self)
    // A new incarnation cancels pending writes and steps.
    hosts[host].incarnation += 1
    closeConnections(of: host)
    assertInvariants(of: host)
  }

  /// Emits a node's last facts, unless the liveness phase will bring it back.
  private func stopForGood(_ host: Int, isCrash: Bool) {
    if plan.livenessPhase?.leavesIfStopped.contains(NodeID(host)) == true {
      plan.livenessPhase?.core.remove(NodeID(host))
      plan.livenessPhase?.clients.remove(NodeID(host))
    }
    if plan.livenessPhase?.nodes.contains(NodeID(host)) != true || isCrash && !canRestart(host) {
      if isCrash { held.deadNodes.insert(NodeID(host)) }
      stoppedNodes.insert(NodeID(host))
      requestWaits?.abandonRequests(of: host)
      nodes.nodeWillStop(host, self)
    }
  }

  /// A client without a log would reuse its request IDs, so the liveness phase leaves it down.
  func canRestart(_ host: Int) -> Bool {
    if plan.livenessPhase?.staysDown.contains(NodeID(host)) == true { return false }
    return !stores[host].isEmpty || !plan.measurement.clients.contains(NodeID(host))
  }

  func restartNode(_ host: Int) {
    guard hosts[host].blockedBy.contains(.down) else { return }
    tally[.restart].injected += 1
    tally[.restart].effective += 1
    startNode(host)
  }

  private func pauseNode(_ pause: Pause) {
    let host = Int(pause.node.index)
    recordFaultEvent(.pause, host: host)
    tally[.pause].injected += 1
    begunFaults.append(FaultStart(.pause, of: pause.node, at: pause.at))
    if hosts[host].pauses == 0 {
      hosts[host].pausedSince = now
      hosts[host].pauseHadEffect = false
      hosts[host].blockedBy.insert(.paused)
    }
    hosts[host].pauses += 1
    if pause.until == .never {
      stopForGood(host, isCrash: false)
      return nodes.evaluateFormulas(self)
    }
    scheduleFault(.resume, host, at: pause.until)
  }

  func resumeNode(_ host: Int) {
    recordFaultEvent(.resume, host: host)
    precondition(hosts[host].pauses > 0, "every resume follows a pause")
    hosts[host].pauses -= 1
    guard hosts[host].pauses == 0 else { return }
    hosts[host].blockedBy.remove(.paused)
    if hosts[host].busyCores > 0 { recordPauseHadEffect(host) }
    hosts[host].totalPausedTime += now - hosts[host].pausedSince
    let parked = hosts[host].pausedCompletions
    hosts[host].pausedCompletions = []
    for entry in parked { postponeStepCompletion(entry) }
    shuffleBacklog(of: host)
    // A backlog takes no time, but it is no loop.
    instant = (now, recorder.events + UInt64(hosts[host].inputQueue.count))
    drainInputQueue(host)
    assertInvariants(of: host)
  }

  /// Counts a pause as effective the first time that it delays an input or a step.
  func recordPauseHadEffect(_ host: Int) {
    if hosts[host].pauseHadEffect { return }
    hosts[host].pauseHadEffect = true
    tally[.pause].effective += 1
  }

  private func beginPartition(_ position: Int) {
    let partition = plan.faults.partitions[position]
    recordFaultEvent(.beginPartition, host: nil)
    addToTrace(partition)
    tally[.partition].injected += 1
    let healed = isInLivenessPhase ? plan.livenessPhase?.nodes ?? [] : []
    if partition.sides.contains(where: { !$0.subtracting(healed).isEmpty }) {
      begunFaults.append(FaultStart(.partition, at: partition.from))
    }
    network.setPartition(partition, isActive: true)
    partitionsWithoutDrops.append(position)
    interruptTransfers(crashed: nil)
    var end = partition.until
    if case .flapping(let closed, _) = partition.shape { end = min(Ticks(now) + closed, end) }
    if end != .never { scheduleFault(.endPartition, position, at: end) }
    updateConnections(healingAt: end)
  }

  private func endPartition(_ position: Int) {
    let partition = plan.faults.partitions[position]
    recordFaultEvent(.endPartition, host: nil)
    addToTrace(partition)
    network.setPartition(partition, isActive: false)
    partitionsWithoutDrops.removeAll { $0 == position }
    releaseHeldMessages()
    updateConnections()
    guard case .flapping(_, let open) = partition.shape else { return }
    let again = Ticks(now) + open
    if again < partition.until {
      tally[.partition].requested += 1
      scheduleFault(.beginPartition, position, at: again)
    }
  }

  /// Counts a partition as effective when it drops its first message.
  func recordPartitionHadEffect(from sender: NodeID, to receiver: NodeID) {
    let partitions = plan.faults.partitions
    for position in partitionsWithoutDrops
    where partitions[position].blocks(from: sender, to: receiver) {
      partitionsWithoutDrops.removeAll { $0 == position }
      tally[.partition].effective += 1
      let start = FaultStart(.partition, at: partitions[position].from)
      if !blockingPartitions.contains(start) { blockingPartitions.append(start) }
    }
  }
}
