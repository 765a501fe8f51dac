import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// The path of every event. `NodeDriver` has it specialised for each system, so keep it short.
extension SimulatedNodes {
  @usableFromInline
  func runStep(_ entry: EventQueue.Entry, _ simulator: Simulator) {
    let host = Int(entry.to)
    // Each branch builds its own input. A shared one would be destroyed by slow, generic code.
    if EventClass(order: entry.order) == .delivery, !isStepWatched {
      callNode(host, takeMessage(entry, simulator), simulator)
    } else {
      runOtherStep(entry, simulator)
    }
    if context.cost == .zero, simulator.hosts[host].busyCores == 0 {
      performEffects(of: host, due: entry.time, step: simulator.recorder.events, simulator)
    } else {
      deferEffects(of: host, due: entry.time, simulator)
    }
  }

  @inline(never)
  private func runOtherStep(_ entry: EventQueue.Entry, _ simulator: Simulator) {
    let host = Int(entry.to)
    let input = takeInput(entry, simulator)
    if simulator.recorder.events == simulator.plan.trappingStep {
      beginStep(of: host, simulator)
      return simulator.stopAtNodeFailure()
    }
    callNode(host, input, simulator)
    if isStepWatched { finishWatchedStep(host, input, simulator) }
    // A restart can change a proposition although its step has no effect.
    if monitors.needsEvaluation, context.count == 0 { evaluateFormulas(simulator) }
  }

  @inline(__always)
  private func callNode(_ host: Int, _ input: Input<S>, _ simulator: Simulator) {
    beginStep(of: host, simulator)
    states[host].step(input, &context)
    simulator.hosts[host].nextTicket = context.nextTicketNumber
  }

  @inline(__always)
  func beginStep(of host: Int, _ simulator: Simulator) {
    let identity = simulator.hosts[host].identity
    context.beginStep(
      as: identity, at: Ticks(simulator.now),
      key: keys[Int(identity.index)], nextTicket: simulator.hosts[host].nextTicket)
    if simulator.hasClocks {
      let (wall, elapsed) = simulator.localTime(of: host)
      context.setClocks(wall: wall, elapsed: elapsed)
      context.expectClockStep(
        at: simulator.clocks[Int(identity.index)]?.nextStep(after: simulator.now))
    }
  }

  @inline(__always)
  func storedMessage(_ index: UInt32) -> S.Message {
    guard let message = messages[Int(index)] else { preconditionFailure("a freed message") }
    return message
  }

  /// The last receiver gets the only reference, so that it can change the message without a copy.
  @inline(__always)
  private func takeMessage(_ entry: EventQueue.Entry, _ simulator: Simulator) -> Input<S> {
    let sender = NodeID(Int(entry.from))
    if simulator.slab.releaseReference(entry.slot), let last = messages[Int(entry.slot)].take() {
      return .received(last, from: sender)
    }
    return .received(storedMessage(entry.slot), from: sender)
  }

  private func takeInput(_ entry: EventQueue.Entry, _ simulator: Simulator) -> Input<S> {
    let kind = EventClass(order: entry.order)
    switch kind {
    case .delivery: return takeMessage(entry, simulator)
    case .timer, .client:
      let timer = kind == .timer ? timers[Int(entry.slot)] : requestTimers[Int(entry.slot)]
      simulator.scratch.reset()
      timer.encode(into: &simulator.scratch)
      simulator.recordTimerEvent(label: timer.label, view: timer.view, slot: timer.slot, entry)
      return .timerFired(timer)
    case .stored:
      let ticket = WriteTicket(entry.slot)
      return entry.from < Simulator.failedWriteFlag ? .stored(ticket) : .storeFailed(ticket)
    case .fault: return .start(durable: recoverRecords(of: Int(entry.to), simulator))
    case .completion: preconditionFailure("not an input of a node")
    }
  }

  /// Returns the records that a host's stores have kept. After a restart, emits the facts on them.
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  private func recoverRecords(of host: Int, _ simulator: Simulator) -> [S.Record] {
    let records = simulator.durableWrites(of: host).compactMap { $0.record as? S.Record }
    if simulator.hosts[host].incarnation > 1 { observe(.restart, of: host, simulator) }
    // The second copy of a Twins node is Byzantine too.
    guard simulator.hosts[host].incarnation > 1, simulator.hosts[host].isCorrect else {
      return records
    }
    for fact in S.facts(recoveredBy: NodeID(host), records) {
      pass(fact, .latch, host, due: simulator.now, step: simulator.recorder.events, simulator)
    }
    return records
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func nodeWillStop(_ host: Int, _ simulator: Simulator) {
    let isDown = simulator.hosts[host].blockedBy.contains(.down)
    let facts = isDown ? factsAtCrash[host] ?? [] : states[host].factsWhenStopped
    if facts.isEmpty { return }
    // The facts describe a state that includes the steps in progress.
    simulator.checkFacts(of: host, before: .max)
    for fact in facts {
      pass(fact, .latch, host, due: nil, step: simulator.recorder.events, simulator)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func observe(_ change: NodeChange, of host: Int, _ simulator: Simulator) {
    // Formulas do not know the second copy of a Twins node.
    guard host < keys.count, monitors.formulas?.isAffected(by: change) == true else { return }
    let moment = RunPosition(
      step: simulator.recorder.events, microseconds: simulator.now, node: UInt16(host))
    monitors.formulas?.observe(change, at: moment)
    monitors.needsEvaluation = true
  }

  /// Passes a step to the trace and to the step monitors.
  @inline(never)
  private func finishWatchedStep(_ host: Int, _ input: Input<S>, _ simulator: Simulator) {
    if let lines = context.logLines.take() {
      simulator.addToTrace(log: lines, of: host)
      traceEffects(of: host, simulator)
    }
    watchSignatures(after: input, at: host, simulator)
    isStepWatched =
      !specs.isEmpty || signatures?.isActive == true || simulator.plan.trappingStep != nil
    if specs.isEmpty { return }
    let node = simulator.hosts[host].identity
    let isCorrect = simulator.hosts[host].isCorrect
    var effects = context.effects
    if case .start(let durable) = input, simulator.hosts[host].incarnation > 1 {
      effects = S.facts(recoveredBy: node, durable).map { .observe($0, .latch) } + effects
    }
    let step = NodeStep(
      node: node, isByzantine: !isCorrect, state: states[host], input: input, effects: effects)
    specs.observe(.step(step), simulator)
  }

  // MARK: Effects

  /// Performs all effects in the context, then evaluates the temporal formulas.
  ///
  /// - Parameters:
  ///   - due: The due time of the step's input, in microseconds. A queued input is overdue.
  ///   - step: The step's event number.
  @inline(never)
  func performEffects(of host: Int, due: UInt64, step: UInt64, _ simulator: Simulator) {
    let count = context.count
    if count == 0 { return }
    for position in 0..<count {
      switch context.moveEffectOut(at: position) {
      case .send(let message, let receiver):
        simulator.send(store(message, simulator), from: host, to: receiver)
      case .broadcast(let message, let receivers):
        simulator.broadcast(store(message, simulator), from: host, to: receivers)
      case .setTimer(let timer, let delay):
        set(timer, at: simulator.timerDeadline(after: delay, host), host, simulator)
      case .cancelTimer(let timer):
        guard let index = find(timer, host, simulator) else { break }
        simulator.timers.cancel(index, host: host)
        simulator.journal?.noteCancellation(of: timer.label, at: host, step: step)
      case .write(let record, let store, let ticket):
        simulator.scratch.reset()
        if simulator.encodesMessages { record.encode(into: &simulator.scratch) }
        simulator.beginStoreWrite(record, isCached: S.isCached(record), host, store, ticket)
      case .deleteRecords(let ticket, let store): simulator.deleteRecords(ticket, host, store)
      case .observe(let fact, let change):
        pass(fact, change, host, due: due, step: step, simulator)
      case .measure(let metric): simulator.record(metric, host, due: due)
      case .byzantine(let effects): perform(effects, of: host, simulator)
      }
    }
    context.markEffectBufferEmpty()
    evaluateFormulas(simulator)
  }

  /// Stores a message and returns its index. Fingerprints it once for all receivers.
  @inline(__always)
  func store(_ message: consuming S.Message, _ simulator: Simulator) -> UInt32 {
    if simulator.encodesMessages {
      simulator.scratch.reset()
      message.encode(into: &simulator.scratch)
    }
    let number = simulator.addMessage(
      label: message.label, view: message.view, slot: message.slot,
      declaredSize: S.declaredSize(of: message))
    if number == messages.count { messages.append(nil) }
    messages[Int(number)] = consume message
    return number
  }

  @inline(__always)
  private func set(_ timer: S.Timer, at time: UInt64, _ host: Int, _ simulator: Simulator) {
    let index = simulator.setTimer(replacing: find(timer, host, simulator), host, at: time)
    if index < timers.count { timers[index] = timer } else { timers.append(timer) }
  }

  /// These timers follow the true time, and not the node's clock.
  @_semantics("optimize.sil.specialize.generic.never")
  func setOperatorTimers(of host: Int, _ simulator: Simulator) {
    let now = Ticks(simulator.now)
    let machine = simulator.hosts[host]
    let planned = S.timers(
      for: simulator.plan.operatorRequests, at: machine.identity, now: now,
      isRestart: machine.incarnation > 1)
    for (timer, delay) in planned { set(timer, at: (now + delay).microseconds, host, simulator) }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func setTimer(for pause: TaskPause, of host: Int, _ simulator: Simulator) {
    if let timer = S.timer(pausing: pause) { set(timer, at: simulator.now, host, simulator) }
  }

  /// The index of a host's pending timer with this name.
  @inline(__always)
  func find(_ timer: S.Timer, _ host: Int, _ simulator: Simulator) -> UInt32? {
    simulator.timers.active[host].first { timers[Int($0)] == timer }
  }

  @inline(never)
  private func perform(_ effects: [ByzantineEffect<S>], of host: Int, _ simulator: Simulator) {
    for effect in effects {
      simulator.recordMisbehaviour(effect.injected, of: host)
      switch effect {
      case .message(let message, let receivers, let delay, let behaviours):
        noteSignatures(inForgery: message)
        let number = store(message, simulator)
        simulator.sendForgery(number, by: behaviours, from: host, to: receivers, late: delay)
      case .withheld(let nodes, let behaviours): simulator.countWithheld(nodes, by: behaviours)
      case .tampered(let behaviours):
        simulator.tally.countAttemptedFault(behaviours)
        simulator.tally.countEffectiveFault(behaviours)
      case .noEffect(let behaviours):
        simulator.tally.countAttemptedFault(behaviours, isInjected: false)
      }
    }
  }

  /// Passes a fact to the monitors and the latency statistics. Ignores Byzantine nodes.
  ///
  /// Without `due`, the caller measures the latency itself.
  @inline(never)
  private func pass(
    _ fact: S.Fact, _ change: FactChange, _ host: Int, due: UInt64?, step: UInt64,
    _ simulator: Simulator
  ) {
    if S.endsRun(fact) { simulator.stopAtNodeFailure() }
    guard let moment = simulator.countFact(fact.label, change, host, step: step) else { return }
    if !simulator.triggers.isEmpty, simulator.triggerFacts != nil {
      simulator.fireTriggers(afterFact: fact, change, at: moment, host: host)
    }
    if let due, let milestone = S.milestone(of: fact) {
      simulator.record(.milestone(milestone, slot: fact.slot), host, due: due)
    }
    if step < simulator.plan.captured.upperBound {
      simulator.addToTrace(fact: fact, change, at: moment)
    }
    monitors.observe(fact, change, at: moment)
    if simulator.plan.stopsAtViolation, monitors.hasUnknownViolation { simulator.stopAtViolation() }
  }

  /// Evaluates the temporal formulas, treating all facts of the step as simultaneous.
  @inline(__always)
  func evaluateFormulas(_ simulator: Simulator) {
    guard monitors.needsEvaluation else { return }
    monitors.evaluateFormulas()
    if simulator.plan.stopsAtViolation, monitors.hasUnknownViolation { simulator.stopAtViolation() }
  }

  // MARK: Steps that cost CPU time

  @inline(never)
  private func deferEffects(of host: Int, due: UInt64, _ simulator: Simulator) {
    let time = context.scheduleStep(onCores: simulator.idleCores(of: host))
    guard let index = simulator.occupyCores(of: host, work: context.cost, time, due: due) else {
      return performEffects(of: host, due: due, step: simulator.recorder.events, simulator)
    }
    while deferredEffects.count < simulator.deferredSteps.count { deferredEffects.append([]) }
    for position in 0..<context.count {
      deferredEffects[index].append(context.moveEffectOut(at: position))
    }
    context.markEffectBufferEmpty()
  }

  @usableFromInline
  func completeStep(_ index: Int, _ work: DeferredStep, _ simulator: Simulator) {
    simulator.beginEffects(of: work, hasEffects: !deferredEffects[index].isEmpty)
    for effect in deferredEffects[index] { context.perform(effect) }
    deferredEffects[index].removeAll(keepingCapacity: true)
    performEffects(of: work.host, due: work.due, step: work.step, simulator)
  }

  @usableFromInline
  func passFacts(ofDeferred index: Int, _ simulator: Simulator) {
    let work = simulator.deferredSteps[index]
    var rest = ContiguousArray<Effect<S>>()
    for effect in deferredEffects[index] {
      if case .observe(let fact, let change) = effect {
        pass(fact, change, work.host, due: nil, step: work.step, simulator)
        guard let milestone = S.milestone(of: fact) else { continue }
        rest.append(.measure(.milestone(milestone, slot: fact.slot)))
      } else {
        rest.append(effect)
      }
    }
    deferredEffects[index] = rest
    evaluateFormulas(simulator)
  }
}
