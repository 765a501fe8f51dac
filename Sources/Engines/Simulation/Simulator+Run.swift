import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

extension Simulator {
  /// Runs until no event is pending, the duration is over, or a limit is reached.
  ///
  /// Events at `Ticks.never` do not happen. Overdue events that a schedule skipped happen at once.
  ///
  /// - Returns: The reason why the run ended.
  package func run() -> RunRecord.EndReason {
    let end = timeOfLastEvent
    while let entry = queue.pop() {
      if entry.time > end || recorder.events >= eventBudget {
        queue.push(entry)
        if entry.time <= end, checkRunIsWithinLimits() { continue }
        return determineEndReason()
      }
      processEvent(entry, at: max(now, entry.time))
    }
    return .quiet
  }

  /// Processes the events of the next instant. Returns false if ``run()`` would process none.
  func runNextInstant() -> Bool {
    guard let time = queue.peek?.time, time <= timeOfLastEvent, checkRunIsWithinLimits() else {
      return false
    }
    while queue.peek?.time == time, checkRunIsWithinLimits(), let entry = queue.pop() {
      processEvent(entry, at: max(now, time))
    }
    return true
  }

  private var timeOfLastEvent: UInt64 {
    min(plan.duration, plan.timeLimit, Ticks(Ticks.never.microseconds - 1)).microseconds
  }

  /// Returns false if a limit is reached. Expensive checks run only every `checkInterval` events.
  func checkRunIsWithinLimits() -> Bool {
    if recorder.events < eventBudget { return true }
    guard eventBudget > 0, recorder.events < plan.eventLimit else { return false }
    guard queue.count <= plan.queueLimit, measureMemoryUse() <= plan.memoryLimit else {
      stopAtMemoryLimit()
      return false
    }
    if now != instant.time { instant = (now, recorder.events) }
    guard eventsInThisInstant < plan.instantLimit else { return false }
    if plan.isStopped?() == true { return false }
    plan.progress?(Ticks(now))
    streamTraceEntries()
    eventBudget = min(plan.eventLimit, recorder.events + Self.checkInterval)
    return true
  }

  func stopAtViolation() {
    exceededLimit = exceededLimit ?? .violation
    eventBudget = 0
  }

  func stopAtNodeFailure() {
    exceededLimit = .nodeFailure
    eventBudget = 0
  }

  var eventsInThisInstant: UInt64 { max(recorder.events, instant.firstEvent) - instant.firstEvent }

  /// Returns the reason why the run ends although the event queue is not empty.
  func determineEndReason() -> RunRecord.EndReason {
    dropStaleTimers()
    guard let entry = queue.peek, entry.time < Ticks.never.microseconds else { return .quiet }
    let end = min(plan.duration, plan.timeLimit)
    guard entry.time > end.microseconds else { return exceededLimit ?? .eventLimit }
    now = max(now, end.microseconds)
    return end == plan.duration ? .duration : .timeLimit
  }

  /// Processes one entry of the event queue at `time`.
  func processEvent(_ entry: EventQueue.Entry, at time: UInt64) {
    let kind = EventClass(order: entry.order)
    if kind == .timer, !timers.isStillPending(entry.slot, order: entry.order) {
      timers.staleCount -= 1
      return
    }
    assert(time >= now, "time never runs backwards")
    now = time
    switch kind {
    case .delivery: if !holdsMessages || !holdIfPartitioned(entry) { handleOrQueueInput(entry) }
    case .timer: handleOrQueueInput(entry)
    case .client:
      scheduleNextRequest(entry)
      handleOrQueueInput(entry)
    case .stored: completeWrite(entry)
    case .completion: completeDeferredStep(entry)
    case .fault: injectFault(entry)
    }
  }

  /// Records an input and passes it to its node, or queues it until the node is ready.
  func handleOrQueueInput(_ entry: EventQueue.Entry) {
    if !canHandleInput(entry.to), !isForKernel(entry) { return queueInput(entry) }
    switch EventClass(order: entry.order) {
    case .delivery:
      if hasConnections, !takeFromConnection(entry) { return }
      recordDelivery(entry)
    case .timer:
      // The timer may have been cancelled while this input was queued.
      guard timers.isStillPending(entry.slot, order: entry.order) else { return }
      timers.remove(entry.slot, host: Int(entry.to))
    case .stored: recordAcknowledgement(entry)
    case .fault:
      recordStart(of: Int(entry.to))
      nodes.step(entry, self)
      hosts[Int(entry.to)].isRunning = true
      return updateConnections()
    case .client, .completion: break
    }
    assert(hosts[Int(entry.to)].busyCores < hosts[Int(entry.to)].cores, "a step needs a core")
    nodes.step(entry, self)
  }

  /// Whether a node can handle an input: it is up, and neither busy nor paused.
  @inline(__always)
  func canHandleInput(_ host: UInt16) -> Bool {
    hosts[Int(host)].blockedBy.rawValue == 0
  }

  /// Whether the operating system of a crashed node takes this input.
  private func isForKernel(_ entry: EventQueue.Entry) -> Bool {
    let host = Int(entry.to)
    let kind = EventClass(order: entry.order)
    guard hosts[host].hasKernel, hosts[host].blockedBy.contains(.down) else { return false }
    return kind == .timer || kind == .delivery && nodes.isForKernel(message: entry.slot)
  }

  /// Queues an input for a busy or paused node. Drops it if the node is down.
  func queueInput(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    assert(!canHandleInput(entry.to), "a node that is ready takes its input at once")
    if hosts[host].blockedBy.contains(.down) { return discardInput(entry) }
    if hosts[host].blockedBy.contains(.paused) { recordPauseHadEffect(host) }
    hosts[host].inputQueue.append(entry)
    meter.recordQueueLength(hosts[host].inputQueue.count, at: now)
    // The limit bounds the backlog of an overloaded node.
    if hosts[host].inputQueue.count >= InputQueue.limit { stopAtMemoryLimit() }
  }

  /// Drops an input of a node that is down.
  func discardInput(_ entry: EventQueue.Entry) {
    tally.droppedInputs += 1
    // Dropped inputs are not events, so endless load on a crashed client needs its own limit.
    if tally.droppedInputs >= Self.maxDroppedInputs { eventBudget = 0 }
    guard EventClass(order: entry.order) == .delivery else { return }
    recordDrop(.crash, entry.slot, to: Int(entry.to), order: entry.order)
    slab.releaseReference(entry.slot)
  }

  @inline(__always)
  private func recordDelivery(_ entry: EventQueue.Entry) {
    let message = slab[entry.slot]
    assert(message.references > 0, "a message lives until its last copy has arrived")
    recorder.recordEvent(
      time: now, class: .delivery, label: message.label, to: entry.to, from: entry.from,
      view: message.view, length: message.length, slot: message.slot, payload: message.fingerprint)
    tally.delivered[Int(message.label)] += 1
    if isCaptured { addToTrace(delivery: message, entry) }
    if message.forgeryID != 0 { countDeliveredForgery(message.forgeryID, at: Int(entry.to)) }
  }

  /// Records that a timer fires or a request is due. `scratch` holds the timer's encoding.
  func recordTimerEvent(label: UInt8, view: UInt32, slot: UInt64, _ entry: EventQueue.Entry) {
    let kind = EventClass(order: entry.order)
    recorder.recordEvent(
      time: now, class: kind, label: label, to: entry.to, from: 0, view: view,
      length: UInt32(scratch.count), slot: slot, payload: scratch.fingerprint)
    for index in operatorTimers.indices
    where operatorTimers[index].fingerprint == scratch.fingerprint {
      operatorTimers[index].hasFired = true
    }
    guard isCaptured else { return }
    let timer = kind == .timer ? nodes.timer(at: entry.slot) : loads[Int(entry.slot)].plan.timer
    addToTrace(timer: timer, kind, entry)
  }

  /// Handles a node's queued inputs for as long as the node is ready.
  ///
  /// At a limit, the inputs return to the event queue, so that the run does not seem quiescent.
  func drainInputQueue(_ host: Int) {
    while canHandleInput(UInt16(host)), let entry = hosts[host].inputQueue.popFirst() {
      if checkRunIsWithinLimits() { handleOrQueueInput(entry) } else { queue.push(entry) }
    }
  }

  @inline(__always)
  func enqueueEvent(_ kind: EventClass, at time: UInt64, slot: UInt32, to: UInt16, from: UInt16) {
    lastSequenceNumber += 1
    queue.push(
      EventQueue.Entry(
        time: time, order: kind.tieBreakKey(lastSequenceNumber), slot: slot, to: to, from: from))
  }
}
