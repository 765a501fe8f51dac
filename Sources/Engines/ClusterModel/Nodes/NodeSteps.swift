import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// Runs the nodes' code, and turns its effects into IDs. A result does not depend on the inbox.
final class NodeSteps<N: Node>: AnyNodeSteps, StepTableUser {
  let steps: StepTable
  let values: NodeValues<N>
  let monitors: MonitorStates<N.S.Fact>
  let stepMonitor: StepMonitorStates<N>?
  /// The monitors for the `until` formulas of a prefix. They are not part of a state.
  let goals: MonitorStates<N.S.Fact>
  private(set) var runner: NodeRunner<N>
  /// A snapshot's node, and a copy that is still equal to it.
  private var (original, scratch): (N?, N?)
  private var scratchSnapshot: UInt32?
  private var scratchTicket: UInt32 = 0

  @_semantics("optimize.sil.specialize.generic.never")
  init(_ setting: ClusterSetting<N>, _ steps: StepTable) {
    precondition(
      setting.stepMonitor == nil || setting.properties.isEmpty && setting.interchangeable.isEmpty,
      "a step monitor needs an unreduced search of its own")
    self.steps = steps
    values = NodeValues(setting, steps)
    let hasCrashes = setting.bounds.crashes > 0 || setting.hasPrefix
    monitors = MonitorStates(
      setting.properties, rules: steps.locals.rules, keepsLetters: setting.isFair,
      hasCrashes: hasCrashes)
    goals = MonitorStates(
      setting.prefixGoals, rules: steps.locals.rules, keepsLetters: false, hasCrashes: true)
    stepMonitor = setting.stepMonitor.map(StepMonitorStates.init)
    runner = NodeRunner(setting.cluster, setting.cryptographer, coalitions: setting.coalitions)
    runner.measured = setting.measuredClients
    runner.maxFailedWrites = steps.locals.rules.bounds.storeFaults
  }

  func run(_ event: Event, at id: UInt32, tick: UInt32) -> [StepResult] {
    let input = values.nodeInput(of: event, at: id)
    if event.kind == .deliver, rules.isAdversary(event.sender) || steps.setDelivery != nil,
      values.snapshotBytes > 512 * locals.snapshots.count,
      let results = resultsIfIgnored(event, input, at: id, tick: tick)
    {
      return results
    }
    var snapshot = values.snapshots[id]
    if event.kind == .storeFailed,
      N.S.isFileChange(snapshot.stores[Int(event.store)].pending[0].record)
    {
      return []
    }
    // Only a restart reads the records.
    let keepsRecords =
      steps.setDelivery == nil || snapshot.mayStart && locals.snapshots[Int(id)].mayCrash
    updateSnapshotBeforeStep(&snapshot, for: event, keepsRecords: keepsRecords)
    let node = rules.routes.nodeID(Int(snapshot.nodeIndex))
    let outcomes = runner.outcomes(
      of: input, on: snapshot.node ?? runner.initialState(of: node), as: node,
      at: rules.bounds.time(ofTick: tick), nextTicket: snapshot.nextTicket, mustStop: meter.mustStop
    )
    return outcomes.compactMap { outcome in
      if !rules.bounds.adversary.sendsEarly, outcome.effects.isEmpty,
        outcome.node != values.snapshots[id].node,
        withholdsEarly(event, readsClock: outcome.readsClock)
      {
        return nil
      }
      snapshot.node = outcome.node
      snapshot.nextTicket = outcome.nextTicket
      let effects = recoveredFacts(event, input, of: node) + outcome.effects
      let takesTime = outcome.takesTime || values.setting.sendingTakesTime
      var result = applyEffects(effects, of: event, takesTime: takesTime, to: snapshot, from: id)
      result.choices = outcome.choices
      result.readsClock = outcome.readsClock
      result.failedWrites = outcome.failedWrites
      if outcome.hasAnswer { meter.record.hasAnswer = true }
      for subject in outcome.sampled { meter.reach(ReachedLimit(.files, subject)) }
      if event.kind == .start { setOperatorTimers(of: node, event, atTick: tick, &result) }
      // In a run, a crash can cut such a step short. For safety on a bag, that equals a delay.
      if takesTime, rules.isFair || rules.bounds.network == .fifo,
        locals.snapshots[Int(id)].mayCrash, !result.hasNoOutput
      {
        meter.reach(ReachedLimit(.unsent))
      }
      // A step that does nothing must still look idle. `appendMoves` interns it if it is a move.
      if stepMonitor != nil, result.snapshot != id || !effects.isEmpty {
        result.factBatch = internStep(event, at: id, result, effects: effects)
      }
      return result
    }
  }

  /// Sets the timers of the operator's future requests to a node that starts.
  @_semantics("optimize.sil.specialize.generic.never")
  private func setOperatorTimers(
    of node: NodeID, _ start: Event, atTick tick: UInt32, _ result: inout StepResult
  ) {
    let requests = values.setting.operatorRequests
    let now = rules.bounds.time(ofTick: tick)
    let planned = N.S.timers(for: requests, at: node, now: now, isRestart: start.cost == .restart)
    for (timer, delay) in planned {
      steps.setTimer(values.intern(.timer(timer)), after: delay, &result)
    }
    if !requests.isEmpty, rules.bounds.clock != nil { result.readsClock = true }
  }

  /// Returns the result of a step that does nothing. That is true of most forged and repeated
  /// messages, so they share one copy of a large node: to copy it takes longer than such a step.
  private func resultsIfIgnored(_ event: Event, _ input: Input<N.S>, at id: UInt32, tick: UInt32)
    -> [StepResult]?
  {
    if scratchSnapshot != id {
      original = values.snapshots[id].node
      scratch = original
      scratchSnapshot = id
      scratchTicket = values.snapshots[id].nextTicket
    }
    let node = rules.routes.nodeID(locals.snapshots[Int(id)].nodeIndex)
    var context = runner.makeContext(
      as: node, at: rules.bounds.time(ofTick: tick), nextTicket: scratchTicket)
    scratch?.step(input, &context)
    guard context.count == 0, context.alternatives.isEmpty, scratch == original else {
      scratch = original
      let isWithheld =
        context.count == 0 && context.alternatives.isEmpty
        && withholdsEarly(event, readsClock: context.hasReadClock)
      return isWithheld ? [] : nil
    }
    return [StepResult(snapshot: id, readsClock: context.hasReadClock)]
  }

  /// Whether an input that changes only its node is withheld. Records that limit.
  private func withholdsEarly(_ event: Event, readsClock: Bool) -> Bool {
    guard !rules.bounds.adversary.sendsEarly, event.kind == .deliver,
      rules.isAdversary(event.sender)
    else { return false }
    // At another time the input may have an effect.
    if readsClock, rules.bounds.clock != nil { return false }
    if readsClock { meter.reach(ReachedLimit(.clock)) }
    meter.reach(ReachedLimit(.early, rules.messageLabels[Int(inputs[event.input].label)]))
    return true
  }

  /// Repeats the step of a move, for the effects that a move does not record.
  @_semantics("optimize.sil.specialize.generic.never")
  func repeatStep(of move: Move, from local: UInt32, tick: UInt32) -> NodeRunner<N>.Outcome {
    let id = locals[local].snapshot
    let node = rules.routes.nodeID(Int(move.node))
    let input = values.nodeInput(of: Event(of: move), at: id)
    var outcome = runner.run(
      input, on: values.snapshots[id].node ?? runner.initialState(of: node), as: node,
      at: rules.bounds.time(ofTick: tick), nextTicket: values.snapshots[id].nextTicket,
      answers: steps.results[Int(move.result)].choices, isLogged: true
    ).outcome
    outcome.effects = recoveredFacts(Event(of: move), input, of: node) + outcome.effects
    return outcome
  }

  /// The facts about the records that a restarted node finds. They precede the step's own.
  func recoveredFacts(_ event: Event, _ input: Input<N.S>, of node: NodeID) -> [Effect<N.S>] {
    guard case .start(let durable) = input, event.cost.covers(.restart) else { return [] }
    return N.S.facts(recoveredBy: node, durable).map { .observe($0, .latch) }
  }

  /// A crash loses the volatile state. Each store completes its writes in order, so any first few
  /// may be durable although the node has seen no acknowledgement.
  func crashResults(at id: UInt32) -> [StepResult] {
    var crashed = values.snapshots[id]
    let lastFacts = factsOfCrash(at: id).map { EmittedFact(fact: $0, change: .latch) }
    let change = rules.change(by: Event(kind: .crash), at: Int(crashed.nodeIndex))
    let factBatch = monitors.intern(lastFacts, at: Int(crashed.nodeIndex), change: change)
    crashed.node = nil
    let tickets = crashed.stores.flatMap(\.pending).map(\.ticket).sorted()
    var open = [(snapshot: crashed, result: StepResult(snapshot: 0))]
    for store in crashed.stores.indices {
      var next = 0
      // Each entry grows by one surviving write, after any number of failed ones.
      while next < open.count, !meter.mustStop() {
        var (snapshot, result) = open[next]
        while let write = snapshot.stores[store].pending.first,
          result.failedWrites <= rules.bounds.storeFaults
        {
          var kept = (snapshot: snapshot, result: result)
          kept.snapshot.stores[store].completeOldestWrite(isDurable: true)
          kept.result.choices.append(tickets.count { $0 <= write.ticket })
          open.append(kept)
          snapshot.stores[store].completeOldestWrite(isDurable: false)
          result.failedWrites += 1
        }
        open[next].snapshot.stores[store].losePendingWrites()
        next += 1
      }
    }
    return open.map { snapshot, result in
      StepResult(
        snapshot: values.intern(snapshot), factBatch: factBatch, choices: result.choices.sorted(),
        failedWrites: result.failedWrites)
    }
  }

  /// The facts that a crash emits. There are none if the node may restart.
  func factsOfCrash(at id: UInt32) -> [N.S.Fact] {
    let summary = locals.snapshots[Int(id)]
    if rules.bounds.restarts > 0 || rules.isByzantine(summary.nodeIndex) { return [] }
    return values.snapshots[id].node?.factsWhenStopped ?? []
  }

  /// Updates a snapshot's stores and budgets before the node's step runs.
  private func updateSnapshotBeforeStep(
    _ snapshot: inout NodeSnapshot<N>, for event: Event, keepsRecords: Bool
  ) {
    switch event.kind {
    case .deliver:
      if let key = inputs[event.input].forgeryKey,
        !snapshot.receivedForgeries.contains(key)
      {
        snapshot.receivedForgeries = (snapshot.receivedForgeries + [key]).sorted()
      }
    case .timer:
      rules.bounds.chargeTimer(inputs[event.input].label, to: &snapshot.timerBudgets)
    case .stored, .storeFailed:
      snapshot.stores[Int(event.store)].completeOldestWrite(
        isDurable: event.kind == .stored && keepsRecords)
    case .start:
      snapshot.timerBudgets = rules.bounds.timerBudgets
      snapshot.mayStart = rules.bounds.restarts > 0 || values.setting.hasPrefix
      guard steps.setDelivery != nil, rules.bounds.restarts == 1 else { break }
      // This is the only restart.
      snapshot.mayStart = false
      for store in snapshot.stores.indices { snapshot.stores[store].durable = [] }
    case .request: snapshot.requestsLeft = snapshot.requestsLeft.map { $0 - 1 }
    default: break
    }
  }

  /// Applies the effects of a step, and interns the result.
  private func applyEffects(
    _ effects: [Effect<N.S>], of event: Event, takesTime: Bool, to after: NodeSnapshot<N>,
    from before: UInt32
  ) -> StepResult {
    var snapshot = after
    let nodeIndex = Int(snapshot.nodeIndex)
    var facts = [EmittedFact<N.S.Fact>]()
    var overheard = [UInt32]()
    var result = StepResult(snapshot: before, firstSend: UInt32(steps.sentMessages.count))
    result.takesTime = takesTime && rules.bounds.clock != nil
    for effect in effects {
      switch effect {
      case .send, .broadcast, .byzantine:
        if case .byzantine(let parts) = effect {
          for part in parts { meter.record.injected.formUnion(part.injected) }
        }
        for (message, receivers) in effect.sentMessages {
          let input = values.intern(.message(from: UInt16(nodeIndex), message))
          steps.send(input, to: receivers, from: nodeIndex, &result, &overheard)
        }
      case .setTimer(let timer, let delay) where delay != .never:
        steps.setTimer(values.intern(.timer(timer)), after: delay, &result)
      case .setTimer(let timer, _), .cancelTimer(let timer):
        result.edits.append(.cancelTimer(values.intern(.timer(timer))))
        rules.bounds.renewBudget(of: timer.label, in: &snapshot.timerBudgets)
      case .write(let record, let store, let ticket):
        snapshot.stores[Int(store.index)].pending.append(.init(record: record, ticket: ticket))
      case .deleteRecords(let ticket, let store):
        snapshot.stores[Int(store.index)].deleteRecords(upTo: ticket)
      case .observe(let fact, let change): facts.append(.init(fact: fact, change: change))
      case .measure: break
      }
    }
    result.sendCount = UInt32(steps.sentMessages.count) - result.firstSend
    result.overheard = steps.overheard.intern(bytes: overheard.canonicalBytes) { overheard }
    result.factBatch = monitors.intern(
      rules.isByzantine(nodeIndex) ? [] : facts, at: nodeIndex,
      change: rules.change(by: event, at: nodeIndex))
    if result.hasNoOutput,
      snapshot.receivedForgeries != locals.snapshots[Int(before)].receivedForgeries
    {
      // A forged message without effect does not count against `perTypeViewSlot`.
      snapshot.receivedForgeries = locals.snapshots[Int(before)].receivedForgeries
      let key = Fingerprint.hash128(snapshot.canonicalBytes)
      if key == values.snapshots.fingerprintOfValue(before) { return result }
      snapshot.receivedForgeries = after.receivedForgeries
    }
    result.snapshot = values.intern(snapshot)
    return result
  }

  /// Interns a step for the step monitor. Returns 0 for an adversary node, which runs no protocol.
  @_semantics("optimize.sil.specialize.generic.never")
  private func internStep(
    _ event: Event, at id: UInt32, _ result: StepResult, effects: [Effect<N.S>]
  ) -> UInt32 {
    let index = locals.snapshots[Int(id)].nodeIndex
    guard let state = values.snapshots[result.snapshot].node, !rules.isAdversary(UInt16(index))
    else { return 0 }
    let step = NodeStep(
      node: rules.routes.nodeID(index), isByzantine: rules.isByzantine(index), state: state,
      input: values.nodeInput(of: event, at: id), effects: effects)
    // The number of effects separates a first start from a restart that recovers facts.
    let words =
      [id, UInt32(event.kind.rawValue), event.input, UInt32(event.store), result.snapshot]
      + [UInt32(effects.count)] + result.choices.map(UInt32.init(truncatingIfNeeded:))
    return stepMonitor?.intern(words + [result.firstSend]) { .step(step) } ?? 0
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func testMergedStates(shouldStop: () -> Bool) -> MergeVerdict {
    var test = MergeTest(values, runner)
    return test.run(shouldStop: shouldStop)
  }

  func internSilentStep(_ event: Event, at snapshot: UInt32, _ result: StepResult) -> UInt32 {
    internStep(event, at: snapshot, result, effects: [])
  }
}
