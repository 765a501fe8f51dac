public import Cryptography
public import Determinism
public import Machine
public import Outcomes
import TemporalLogic

extension Simulator {
  /// Runs until no event is pending, the duration is over, or a limit is reached.
  ///
  /// Events at `Ticks.never` do not happen. Overdue events that a schedule skipped happen at once.
  ///
  /// - Returns: The reason why the run ended.
  @inlinable
  public mutating func run() -> RunRecord.EndReason {
    let end = min(plan.duration, plan.timeLimit, Ticks(Ticks.never.microseconds - 1)).microseconds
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

  /// Returns false if a limit is reached. Expensive checks run only every `checkInterval` events.
  @usableFromInline
  @inline(never)
  mutating func checkRunIsWithinLimits() -> Bool {
    if recorder.events < eventBudget { return true }
    guard eventBudget > 0, recorder.events < plan.eventLimit else { return false }
    guard queue.count <= plan.queueLimit, measureMemoryUse() <= plan.memoryLimit else {
      stopAtMemoryLimit()
      return false
    }
    if now != instant.time { instant = (now, recorder.events) }
    guard recorder.events - instant.firstEvent < plan.instantLimit else { return false }
    plan.progress?(Ticks(now))
    streamTraceEntries()
    eventBudget = min(plan.eventLimit, recorder.events + Self.checkInterval)
    return true
  }

  /// Returns the reason why the run ends although the event queue is not empty.
  @usableFromInline
  @inline(never)
  mutating func determineEndReason() -> RunRecord.EndReason {
    dropStaleTimers()
    guard let entry = queue.peek, entry.time < Ticks.never.microseconds else { return .quiet }
    let end = min(plan.duration, plan.timeLimit)
    guard entry.time > end.microseconds else { return exceededLimit ?? .eventLimit }
    now = max(now, end.microseconds)
    return end == plan.duration ? .duration : .timeLimit
  }

  /// Processes one entry of the event queue at `time`.
  ///
  /// This is inlined into `run()`. To limit code size and compile time, cold paths call the
  /// `…NotInlined` variants, and rarely called functions opt out of generic specialisation.
  @inlinable
  @inline(__always)
  mutating func processEvent(_ entry: EventQueue.Entry, at time: UInt64) {
    let kind = EventClass(order: entry.order)
    if kind == .timer, !timers.isStillPending(entry.slot, order: entry.order) {
      timers.staleCount -= 1
      return
    }
    now = time
    switch kind {
    case .delivery, .timer:
      if canHandleInput(entry.to) { handleInput(entry) } else { queueInput(entry) }
    case .client:
      scheduleNextRequest(entry)
      handleOrQueueInput(entry)
    case .stored: completeWrite(entry)
    case .completion: completeDeferredStep(entry)
    case .fault: injectFault(entry)
    }
  }

  /// A non-inlined variant of `process`, for cold paths.
  @usableFromInline
  @inline(never)
  mutating func processEventNotInlined(_ entry: EventQueue.Entry, at time: UInt64) {
    let kind = EventClass(order: entry.order)
    if kind == .timer, !timers.isStillPending(entry.slot, order: entry.order) {
      timers.staleCount -= 1
      return
    }
    now = time
    switch kind {
    case .delivery, .timer: handleOrQueueInput(entry)
    case .client:
      scheduleNextRequest(entry)
      handleOrQueueInput(entry)
    case .stored: completeWrite(entry)
    case .completion: completeDeferredStep(entry)
    case .fault: injectFault(entry)
    }
  }

  /// Passes an input to its node, or queues it until the node is ready.
  @usableFromInline
  @inline(never)
  mutating func handleOrQueueInput(_ entry: EventQueue.Entry) {
    if !canHandleInput(entry.to) { return queueInput(entry) }
    if EventClass(order: entry.order) != .delivery { return handleNonMessageInput(entry) }
    let message = receiveMessage(entry)
    runNodeStepNotInlined(
      Int(entry.to), .received(consume message, from: NodeID(Int(entry.from))), due: entry.time)
  }

  /// Handles a timer, a client request, a store acknowledgement or a start.
  @inlinable
  @inline(never)
  mutating func handleNonMessageInput(_ entry: EventQueue.Entry) {
    switch EventClass(order: entry.order) {
    case .timer: fireTimer(entry)
    case .client: triggerClientRequest(entry)
    case .stored: acknowledgeWrite(entry)
    case .fault: deliverStartInput(entry)
    case .completion, .delivery: preconditionFailure("not an input of a node")
    }
  }

  /// Whether a node can handle an input: it is up, and neither busy nor paused.
  @inlinable
  @inline(__always)
  func canHandleInput(_ host: UInt16) -> Bool {
    // Safe: the host index is in bounds.
    unsafe hosts[Int(host)].blockedBy.rawValue == 0
  }

  /// Queues an input for a busy or paused node. Drops it if the node is down.
  @usableFromInline
  @inline(never)
  mutating func queueInput(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    // Safe: the host index is in bounds.
    if unsafe hosts[host].blockedBy.contains(.down) { return discardInput(entry) }
    if unsafe hosts[host].blockedBy.contains(.paused) { recordPauseHadEffect(host) }
    unsafe hosts[host].inputQueue.append(entry)
    meter.recordQueueLength(unsafe hosts[host].inputQueue.count, at: now)
    // Safe: the host index is in bounds. The limit bounds the backlog of an overloaded node.
    if unsafe hosts[host].inputQueue.count >= InputQueue.limit { stopAtMemoryLimit() }
  }

  /// Drops an input of a node that is down.
  mutating func discardInput(_ entry: EventQueue.Entry) {
    tally.droppedInputs += 1
    // Dropped inputs are not events, so endless load on a crashed client needs its own limit.
    if tally.droppedInputs >= Self.maxDroppedInputs { eventBudget = 0 }
    switch EventClass(order: entry.order) {
    case .delivery:
      recordDrop(.crash, entry.slot, to: Int(entry.to), order: entry.order)
      slab.releaseReference(entry.slot)
    case .timer, .stored, .client, .completion, .fault: break
    }
  }

  /// Passes an input to a node that is ready.
  @inlinable
  @inline(__always)
  mutating func handleInput(_ entry: EventQueue.Entry) {
    switch EventClass(order: entry.order) {
    case .delivery: deliverMessage(entry)
    case .timer: fireTimer(entry)
    case .client, .stored, .fault, .completion: handleNonMessageInput(entry)
    }
  }

  @inlinable
  @inline(__always)
  mutating func deliverMessage(_ entry: EventQueue.Entry) {
    let message = receiveMessage(entry)
    let (host, sender) = (Int(entry.to), NodeID(Int(entry.from)))
    // Each branch builds its own input. A shared one would be destroyed by slow, generic code.
    if isStepWatched {
      runNodeStepNotInlined(host, .received(consume message, from: sender), due: entry.time)
    } else {
      runNodeStep(host, .received(consume message, from: sender), due: entry.time)
    }
  }

  /// Records a delivery, and takes the message out of the slab.
  @inlinable
  @inline(__always)
  mutating func receiveMessage(_ entry: EventQueue.Entry) -> N.S.Message {
    let host = Int(entry.to)
    let number = Int(entry.slot)
    // Safe: the entry holds a reference to the slot, which is therefore initialised.
    let slot = unsafe slab.base + number
    unsafe recorder.recordEvent(
      time: now, class: .delivery, label: slot.pointee.label, to: entry.to, from: entry.from,
      view: slot.pointee.view, length: slot.pointee.length, slot: slot.pointee.slot,
      payload: slot.pointee.fingerprint)
    unsafe tally.delivered[Int(slot.pointee.label)] += 1
    if isCaptured { unsafe addToTrace(delivery: slot.pointee, entry) }
    if unsafe slot.pointee.forgeryID != 0 {
      unsafe countDeliveredForgery(slot.pointee.forgeryID, at: host)
    }
    return slab.readAndReleaseMessage(entry.slot)
  }

  @inlinable
  mutating func fireTimer(_ entry: EventQueue.Entry) {
    // The timer may have been cancelled while this input was queued.
    guard timers.isStillPending(entry.slot, order: entry.order) else { return }
    let timer = timers.removeFired(entry.slot, host: Int(entry.to))
    recordTimerEvent(timer, .timer, entry)
    runNodeStepNotInlined(Int(entry.to), .timerFired(timer), due: entry.time)
  }

  @inlinable
  mutating func triggerClientRequest(_ entry: EventQueue.Entry) {
    let timer = loads[Int(entry.slot)].plan.timer
    recordTimerEvent(timer, .client, entry)
    runNodeStepNotInlined(Int(entry.to), .timerFired(timer), due: entry.time)
  }

  @inlinable
  mutating func recordTimerEvent(_ timer: N.S.Timer, _ kind: EventClass, _ entry: EventQueue.Entry)
  {
    scratch.reset()
    timer.encode(into: &scratch)
    let fingerprint = scratch.fingerprint
    recorder.recordEvent(
      time: now, class: kind, label: timer.label, to: entry.to, from: 0, view: timer.view,
      length: UInt32(scratch.count), slot: timer.slot, payload: fingerprint)
    if isCaptured { addToTrace(timer: timer, kind, entry) }
  }

  /// Runs an unwatched step. Performs its effects now, or defers them if the step costs CPU time.
  ///
  /// - Parameter due: The input's due time, which is before now if the input was queued.
  @inlinable
  @inline(__always)
  mutating func runNodeStep(_ host: Int, _ input: Input<N.S>, due: UInt64) {
    callNodeStep(host, input)
    if areEffectsImmediate(at: host) {
      performEffects(of: host, due: due, step: recorder.events)
    } else {
      deferEffects(of: host, due: due)
    }
  }

  /// Whether the latest step takes no time, and overtakes no other step of its node.
  @inlinable
  @inline(__always)
  func areEffectsImmediate(at host: Int) -> Bool {
    // Safe: the host index is in bounds.
    unsafe context.cost == .zero && hosts[host].busyCores == 0
  }

  /// Calls the node's `step`, and leaves the effects in the context.
  @inlinable
  @inline(__always)
  mutating func callNodeStep(_ host: Int, _ input: Input<N.S>) {
    // Safe: the host index is in bounds.
    let identity = unsafe hosts[host].identity
    context.beginStep(
      as: identity, at: hasClocks ? localTime(of: host) : Ticks(now),
      key: cluster.members[Int(identity.index)].key, nextTicket: unsafe hosts[host].nextTicket)
    // Safe: the index is in bounds. ThreadSanitizer would treat `nodes[host]` as all of `self`.
    let node = unsafe nodes + host
    unsafe node.pointee.step(input, &context)
    unsafe hosts[host].nextTicket = context.nextTicketNumber
  }

  /// A non-inlined variant of `runNodeStep`, for cold paths and for watched steps.
  @inlinable
  @inline(never)
  mutating func runNodeStepNotInlined(_ host: Int, _ input: Input<N.S>, due: UInt64) {
    if isStepWatched { callWatchedStep(host, input) } else { callNodeStep(host, input) }
    if areEffectsImmediate(at: host) {
      performEffectsNotInlined(of: host, due: due, step: recorder.events)
    } else {
      deferEffects(of: host, due: due)
    }
  }

  /// A non-inlined variant of `performEffects`, for cold paths.
  @inlinable
  @inline(never)
  mutating func performEffectsNotInlined(of host: Int, due: UInt64, step: UInt64) {
    performEffects(of: host, due: due, step: step)
  }

  /// Performs all effects in the context, then evaluates the temporal formulas.
  @inlinable
  @inline(__always)
  mutating func performEffects(of host: Int, due: UInt64, step: UInt64) {
    let count = context.count
    if count == 0 { return }
    for position in 0..<count { performEffect(at: position, of: host, due: due, step: step) }
    context.markEffectBufferEmpty()
    if monitors.needsEvaluation { evaluateFormulas() }
  }

  /// Handles a node's queued inputs for as long as the node is ready.
  ///
  /// At a limit, the inputs return to the event queue, so that the run does not seem quiescent.
  @usableFromInline
  mutating func drainInputQueue(_ host: Int) {
    // Safe: the host index is in bounds.
    while canHandleInput(UInt16(host)), let entry = unsafe hosts[host].inputQueue.popFirst() {
      if checkRunIsWithinLimits() { handleOrQueueInput(entry) } else { queue.push(entry) }
    }
  }

  @inlinable
  @inline(__always)
  mutating func enqueueEvent(
    _ kind: EventClass, at time: UInt64, slot: UInt32, to: UInt16, from: UInt16
  ) {
    lastSequenceNumber += 1
    queue.push(
      EventQueue.Entry(
        time: time, order: kind.tieBreakKey(lastSequenceNumber), slot: slot, to: to, from: from))
  }
}
