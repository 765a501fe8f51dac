import Determinism
import Faults
import Machine

/// An event that changes a node, such as a delivery, a timer firing or a crash.
struct Event {
  let kind: ActionTable.Kind
  var cost = Budgets.free
  var sender: UInt16 = 0
  /// The ID of the message or timer; `.max` for other events.
  var input: UInt32 = .max
  var store: UInt8 = 0
}

extension Event {
  init(of move: Move) {
    self.init(kind: move.kind, cost: move.cost, input: move.input, store: move.store)
  }
}

/// The interned result of an event: the node's next snapshot, and the facts and messages it emits.
struct StepResult {
  var snapshot: UInt32
  var factBatch: UInt32 = 0
  var firstSend: UInt32 = 0
  var sendCount: UInt32 = 0
  var overheard: UInt32 = 0
  /// The changes to the node's own inbox: timers, and messages to itself.
  var edits: [InboxEdit] = []
  /// The answers to the node's choices. For a crash, the pending writes that survive, from 1.
  var choices: [Int] = []
  /// For a crash, the number of writes that have failed before one that survives.
  var failedWrites = 0
  var readsClock = false

  var hasNoOutput: Bool { sendCount == 0 && factBatch == 0 && overheard == 0 && edits.isEmpty }
}

// Computes and caches the results of events. A result does not depend on the node's inbox.
extension ClusterCore {
  /// Returns an event's results, one for each outcome of the nondeterministic choices.
  func stepResults(of event: Event, at id: UInt32, tick: UInt32) -> IndexRange {
    verifySymmetry(.step(event, at: id, tick: tick))
    return computeStepResults(of: event, at: id, tick: tick)
  }

  /// Computes or looks up an event's results, without the symmetry check.
  func computeStepResults(of event: Event, at id: UInt32, tick: UInt32) -> IndexRange {
    // A restart differs from the first start, which has no cost.
    let eventKey =
      event.input != .max
      ? inputSummaries[Int(event.input)].identity
      : ~(UInt32(event.kind.rawValue) << 9 | (event.cost == .free ? 0 : 256) | UInt32(event.store))
    let (key, timed) = (UInt64(id) << 32 | UInt64(eventKey), Int(tick) + 1)
    if let known = resultCache[0][key] { return known }
    if timed < resultCache.count, let known = resultCache[timed][key] { return known }
    var found: [StepResult] = []
    if !record.isStopped {
      found = event.kind == .crash ? crashResults(at: id) : runStep(event, at: id, tick: tick)
    }
    if mustStop() {
      interruptions += 1
      return IndexRange(first: 0, count: 0)
    }
    let range = IndexRange(first: UInt32(results.count), count: UInt32(found.count))
    results += found
    let readsClock = found.contains { $0.readsClock }
    if readsClock, bounds.clock == nil { record.reached.insert(ReachedLimit(.clock)) }
    while readsClock, resultCache.count <= timed { resultCache.append(LookupTable()) }
    resultCache[readsClock ? timed : 0].insert(key, range)
    return range
  }

  private func runStep(_ event: Event, at id: UInt32, tick: UInt32) -> [StepResult] {
    let input = nodeInput(of: event, at: id)
    if event.kind == .deliver, isAdversary(event.sender),
      let result = resultIfIgnored(input, at: id, tick: tick)
    {
      return [result]
    }
    var snapshot = snapshots[id]
    updateSnapshotBeforeStep(&snapshot, for: event)
    let node = routes.nodeID(Int(snapshot.nodeIndex))
    let outcomes = runner.outcomes(
      of: input, on: snapshot.node ?? runner.initialState(of: node), as: node,
      at: bounds.time(ofTick: tick), nextTicket: snapshot.nextTicket, mustStop: mustStop)
    return outcomes.map { outcome in
      (snapshot.node, snapshot.nextTicket) = (outcome.node, outcome.nextTicket)
      let effects = recoveredFacts(event, input, of: node) + outcome.effects
      var result = applyEffects(effects, to: snapshot, from: id)
      (result.choices, result.readsClock) = (outcome.choices, outcome.readsClock)
      // In a run, a crash can cut such a step short. For safety on a bag, that equals a delay.
      if outcome.takesTime || setting.sendingTakesTime, isFair || bounds.network == .fifo,
        snapshotSummaries[Int(id)].mayCrash, !result.hasNoOutput
      {
        record.reached.insert(ReachedLimit(.unsent))
      }
      // A step that does nothing must still look idle. `appendMoves` interns it if it is a move.
      if stepMonitor != nil, result.snapshot != id || !effects.isEmpty {
        result.factBatch = internStep(event, at: id, result, effects: effects)
      }
      return result
    }
  }

  /// Returns the result of a step that certainly does nothing. That is true of most forged
  /// messages, so they share one copy of the node: to copy it takes longer than such a step.
  private func resultIfIgnored(_ input: Input<N.S>, at id: UInt32, tick: UInt32) -> StepResult? {
    if scratch.snapshot != id { scratch = ScratchNode(snapshots[id].node, snapshot: id) }
    let node = routes.nodeID(snapshotSummaries[Int(id)].nodeIndex)
    var context = runner.makeContext(as: node, at: bounds.time(ofTick: tick))
    scratch.node?.step(input, &context)
    if !scratch.isUnchanged { scratch.snapshot = nil }
    guard scratch.snapshot == id, context.effects.isEmpty, context.alternatives.isEmpty else {
      return nil
    }
    return StepResult(snapshot: id, readsClock: context.hasReadClock)
  }

  /// Repeats the step of a move, for the effects that a move does not record.
  @_semantics("optimize.sil.specialize.generic.never")
  func repeatStep(of move: Move, from local: UInt32, tick: UInt32) -> NodeRunner<N>.Outcome {
    let (id, node) = (locals[Int(local)].snapshot, routes.nodeID(Int(move.node)))
    let input = nodeInput(of: Event(of: move), at: id)
    var outcome = runner.run(
      input, on: snapshots[id].node ?? runner.initialState(of: node), as: node,
      at: bounds.time(ofTick: tick), nextTicket: snapshots[id].nextTicket,
      answers: results[Int(move.result)].choices, isLogged: true
    ).outcome
    outcome.effects = recoveredFacts(Event(of: move), input, of: node) + outcome.effects
    return outcome
  }

  /// The facts about the records that a restarted node finds. They precede the step's own.
  private func recoveredFacts(_ event: Event, _ input: Input<N.S>, of node: NodeID) -> [Effect<N.S>]
  {
    guard case .start(let durable) = input, event.cost == .restart else { return [] }
    return N.S.facts(recoveredBy: node, durable).map { .observe($0, .latch) }
  }

  /// A crash loses the volatile state. Each store completes its writes in order, so any first few
  /// may be durable although the node has seen no acknowledgement.
  @_semantics("optimize.sil.specialize.generic.never")
  private func crashResults(at id: UInt32) -> [StepResult] {
    var crashed = snapshots[id]
    crashed.node = nil
    let tickets = crashed.stores.flatMap(\.pending).map(\.ticket).sorted()
    var open = [(snapshot: crashed, result: StepResult(snapshot: 0))]
    for store in crashed.stores.indices {
      var next = 0
      // Each entry grows by one surviving write, after any number of failed ones.
      while next < open.count, !mustStop() {
        var (snapshot, result) = open[next]
        while let write = snapshot.stores[store].pending.first,
          result.failedWrites <= bounds.storeFaults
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
        snapshot: intern(snapshot), choices: result.choices.sorted(),
        failedWrites: result.failedWrites)
    }
  }

  func nodeInput(of event: Event, at id: UInt32) -> Input<N.S> {
    switch event.kind {
    case .deliver, .duplicate, .timer:
      switch inputs[event.input] {
      case .message(let sender, let message):
        return .received(message, from: routes.nodeID(Int(sender)))
      case .timer(let timer, _): return .timerFired(timer)
      }
    case .stored, .storeFailed:
      guard let ticket = snapshotSummaries[Int(id)].pendingWrites[Int(event.store)] else {
        preconditionFailure("no write is in flight")
      }
      return event.kind == .stored ? .stored(ticket) : .storeFailed(ticket)
    case .request:
      guard let timer = setting.requestTimer else { preconditionFailure("there is no client") }
      return .timerFired(timer)
    case .start: return .start(durable: snapshots[id].durableRecords)
    case .drop, .lose, .crash, .tick, .wait, .round:
      preconditionFailure("\(event.kind) is not a node's input")
    }
  }

  /// Updates a snapshot's stores and budgets before the node's step runs.
  private func updateSnapshotBeforeStep(_ snapshot: inout NodeSnapshot<N>, for event: Event) {
    switch event.kind {
    case .deliver:
      if let key = inputSummaries[Int(event.input)].forgeryKey,
        !snapshot.receivedForgeries.contains(key)
      {
        snapshot.receivedForgeries = (snapshot.receivedForgeries + [key]).sorted()
      }
    case .timer:
      bounds.chargeTimer(inputSummaries[Int(event.input)].label, to: &snapshot.timerBudgets)
    case .stored, .storeFailed:
      snapshot.stores[Int(event.store)].completeOldestWrite(isDurable: event.kind == .stored)
    case .start:
      snapshot.timerBudgets = bounds.timerBudgets
      snapshot.mayStart = bounds.restarts > 0 || setting.hasPrefix
    case .request: snapshot.requestsLeft = snapshot.requestsLeft.map { $0 - 1 }
    default: break
    }
  }

  /// Applies the effects of a step, and interns the result.
  private func applyEffects(
    _ effects: [Effect<N.S>], to after: NodeSnapshot<N>, from before: UInt32
  )
    -> StepResult
  {
    var snapshot = after
    let nodeIndex = Int(snapshot.nodeIndex)
    var (facts, overheard) = ([(N.S.Fact, FactChange)](), [UInt32]())
    var result = StepResult(snapshot: before, firstSend: UInt32(sentMessages.count))
    for effect in effects {
      switch effect {
      case .send, .broadcast, .byzantine:
        if case .byzantine(let parts) = effect {
          for part in parts { record.injected.formUnion(part.injected) }
        }
        for (message, receivers) in effect.sentMessages {
          let input = intern(.message(from: UInt16(nodeIndex), message))
          send(input, to: receivers, from: nodeIndex, &result, &overheard)
        }
      case .setTimer(let timer, let delay) where delay != .never:
        result.edits.append(.setTimer(intern(.timer(timer, due: 0)), delay: ticks(in: delay)))
        record.addTimerDelay(delay)
        if let step = bounds.clock?.step, !delay.microseconds.isMultiple(of: step.microseconds) {
          record.reached.insert(ReachedLimit(.roundedDelay, timer.labelText))
        }
      case .setTimer(let timer, _), .cancelTimer(let timer):
        result.edits.append(.cancelTimer(intern(.timer(timer, due: 0))))
        bounds.renewBudget(of: timer.label, in: &snapshot.timerBudgets)
      case .write(let record, let store, let ticket):
        snapshot.stores[Int(store.index)].pending.append(.init(record: record, ticket: ticket))
      case .deleteRecords(let ticket, let store):
        snapshot.stores[Int(store.index)].deleteRecords(upTo: ticket)
      case .observe(let fact, let change): facts.append((fact, change))
      case .measure: break
      }
    }
    result.sendCount = UInt32(sentMessages.count) - result.firstSend
    result.overheard = environments.overheard.intern(bytes: overheard.canonicalBytes) { overheard }
    if !isByzantine(nodeIndex) { result.factBatch = monitors.intern(facts, at: nodeIndex) }
    if result.hasNoOutput,
      snapshot.receivedForgeries != snapshotSummaries[Int(before)].receivedForgeries
    {
      // A forged message without effect does not count against `perTypeViewSlot`.
      snapshot.receivedForgeries = snapshotSummaries[Int(before)].receivedForgeries
      let key = Fingerprint.hash128(snapshot.canonicalBytes)
      if key == snapshots.fingerprintOfValue(before) { return result }
      snapshot.receivedForgeries = after.receivedForgeries
    }
    result.snapshot = intern(snapshot)
    return result
  }

  /// A timer's delay in ticks, rounded up so that it never fires early.
  private func ticks(in delay: Ticks) -> UInt32 {
    guard let step = bounds.clock?.step.microseconds else { return 0 }
    let (whole, rest) = delay.microseconds.quotientAndRemainder(dividingBy: step)
    return UInt32(min(whole, UInt64(lastTick) + 1)) + (rest == 0 ? 0 : 1)
  }

  private func send(
    _ input: UInt32, to receivers: NodeSet, from nodeIndex: Int, _ result: inout StepResult,
    _ overheard: inout [UInt32]
  ) {
    for receiver in receivers {
      guard let target = routes.receiverIndex(from: nodeIndex, to: receiver) else { continue }
      if isAdversary(receiver.index) {
        if bounds.adversary.isActive, !overheard.contains(input) { overheard.append(input) }
      } else if target == nodeIndex {
        result.edits.append(.send(input))
      } else {
        sentMessages.append(SentMessage(receiver: UInt32(target), input: input))
      }
    }
  }
}
