import Determinism
import Faults
import Machine

// Computes and caches the results of node steps. A result does not depend on the node's inbox.
extension ClusterCore {
  /// An event that makes a node take a step, such as a delivery or a timer firing.
  struct Event {
    let kind: ActionTable.Kind
    var cost = Budgets.Cost.free
    var sender: UInt16 = 0
    /// The ID of the message or timer; `.max` for other events.
    var input: UInt32 = .max
    var store: UInt8 = 0
  }

  /// The delivery of a forged message, with its relevance to the receiver.
  struct ForgedDelivery {
    let event: Event
    let relevance: InputRelevance
    /// An ID shared by messages with the same sender, type, view and slot; `.max` if badly signed.
    let group: Int
  }

  /// The interned result of a node's step: its next snapshot, and the facts and messages it emits.
  struct StepResult {
    var snapshot: UInt32
    var factBatch: UInt32 = 0
    var firstSend: UInt32
    var sendCount: UInt32 = 0
    var overheard: UInt32 = 0
    var commutativity = Commutativity.never
    /// The index of the node's combination of nondeterministic choices.
    var choice: UInt32 = 0
    /// The changes to the node's own inbox: timers, and messages to itself.
    var edits: [InboxEdit] = []
  }

  /// Returns the forged messages that the per-slot limit still allows a node to receive.
  private func allowedForgeries(at snapshot: UInt32) -> [(Event, group: Int)] {
    let receivedForgeries = snapshotSummaries[Int(snapshot)].receivedForgeries
    return forgeries.indices.compactMap { id in
      let forgery = forgeries[id]
      let ofGroup = receivedForgeries.count { forgeries[Int($0)].group == forgery.group }
      if countsAgainstForgeryLimit(id, given: receivedForgeries), ofGroup >= maxForgeriesPerSlot {
        return nil
      }
      let event = Event(
        kind: .deliver, cost: forgery.cost, sender: forgery.sender.index, input: forgery.input)
      return (event, forgery.group)
    }
  }

  /// Returns the forged messages that would have an effect on a node.
  func effectiveForgeries(at snapshot: UInt32) -> [ForgedDelivery] {
    if forgeries.isEmpty || !snapshotSummaries[Int(snapshot)].isUp
      || isByzantine(snapshotSummaries[Int(snapshot)].nodeIndex)
    {
      return []
    }
    if let known = forgeryCache[UInt64(snapshot)] { return known }
    let effective = allowedForgeries(at: snapshot).compactMap { event, group -> ForgedDelivery? in
      let use = convertToInputRelevance(of: computeMessageRelevance(of: event.input, at: snapshot))
      if use == .obsolete || use == .ignored { return nil }
      return hasEffect(event, at: snapshot)
        ? ForgedDelivery(event: event, relevance: use, group: group) : nil
    }
    forgeryCache.insert(UInt64(snapshot), effective)
    return effective
  }

  /// Whether an event can change a node's state or make it emit anything.
  func hasEffect(_ event: Event, at snapshot: UInt32) -> Bool {
    results[stepResults(of: event, at: snapshot).range].contains {
      $0.snapshot != snapshot || $0.sendCount > 0 || $0.factBatch != 0 || $0.overheard != 0
        || !$0.edits.isEmpty
    }
  }

  /// Returns how many votes for a proposal (`subject`) the adversary can send to a node.
  func forgeableVoteCount(for subject: UInt64, at snapshot: UInt32) -> Int {
    effectiveForgeries(at: snapshot).count { $0.relevance.subject == subject }
  }

  /// Whether delivering a forged message would count against `maxForgeriesPerSlot`.
  private func countsAgainstForgeryLimit(_ id: Int, given receivedForgeries: [UInt16]) -> Bool {
    forgeries[id].isCounted && !receivedForgeries.contains(UInt16(id))
  }

  /// Returns the restart, client request and storage events that are possible at a node.
  func enabledLocalEvents(at snapshot: UInt32) -> [Event] {
    let summary = snapshotSummaries[Int(snapshot)]
    if !summary.isUp { return bounds.restarts > 0 ? [Event(kind: .start, cost: .restart)] : [] }
    var events: [Event] = []
    if bounds.requests > 0, requests[summary.nodeIndex] != nil {
      events.append(Event(kind: .request, cost: .request))
    }
    for (store, pending) in summary.pendingWrites.enumerated() where pending != nil {
      events.append(Event(kind: .stored, store: UInt8(store)))
      if bounds.storeFaults > 0 {
        events.append(Event(kind: .storeFailed, cost: .storeFault, store: UInt8(store)))
      }
    }
    return events
  }

  /// Returns the snapshot after a crash, which loses volatile state and writes in flight.
  func snapshotAfterCrash(_ id: UInt32) -> UInt32 {
    verifySymmetry(.crash(id))
    return computeCrashedSnapshot(id)
  }

  /// Computes the snapshot after a crash, without the symmetry check.
  func computeCrashedSnapshot(_ id: UInt32) -> UInt32 {
    var snapshot = snapshots[id]
    snapshot.node = nil
    for store in snapshot.stores.indices { snapshot.stores[store].pending = [] }
    return self.intern(snapshot)
  }

  /// Creates the move for an event and its result. The caller must set the move's `local`.
  func makeMove(_ event: Event, _ result: StepResult, at snapshot: UInt32) -> Move {
    let nodeIndex = snapshotSummaries[Int(snapshot)].nodeIndex
    return Move(
      action: actionTable.actionIndex(event.kind, at: nodeIndex, from: Int(event.sender)),
      cost: event.cost, local: 0, factBatch: result.factBatch, overheard: result.overheard,
      firstSend: result.firstSend,
      sendCount: result.sendCount, input: event.input, kind: event.kind, store: event.store,
      isSilent: event.cost == .free && isInvisibleStep(result, at: snapshot), choice: result.choice)
  }

  /// Whether a result is invisible to other nodes and to properties.
  func isInvisibleStep(_ result: StepResult, at snapshot: UInt32) -> Bool {
    result.sendCount == 0 && result.factBatch == 0 && result.overheard == 0
      && snapshotLetters[Int(result.snapshot)] == snapshotLetters[Int(snapshot)]
  }

  /// Returns a step's results, one for each outcome of the node's nondeterministic choices.
  func stepResults(of event: Event, at id: UInt32) -> IndexRange {
    verifySymmetry(.step(event, at: id))
    return computeStepResults(of: event, at: id)
  }

  /// Computes or looks up a step's results, without the symmetry check.
  func computeStepResults(of event: Event, at id: UInt32) -> IndexRange {
    // Cache deliveries, timer firings and completed writes.
    let isCacheable = event.input != .max || event.kind == .stored
    let eventKey = event.kind == .stored ? .max - UInt32(event.store) : event.input
    let key = UInt64(id) << 32 | UInt64(eventKey)
    if isCacheable, let known = resultCache[key] { return known }
    let input = nodeInput(of: event, at: id)
    var snapshot = snapshots[id]
    updateSnapshotBeforeStep(&snapshot, id, for: event)
    let (order, first) = (commutativity(input, at: id), results.count)
    let mayCrash = snapshotSummaries[Int(id)].mayCrash
    var recovered: [N.S.Fact] = []
    if case .start(let durable) = input, event.cost == .restart {
      recovered = N.S.facts(recoveredBy: routes.nodeID(Int(snapshot.nodeIndex)), durable)
    }
    for outcome in runStep(of: input, at: snapshot) {
      var result = applyEffects(of: outcome, from: id, recovered: recovered)
      // A write does not commute with a crash.
      if !(mayCrash && outcome.writes) { result.commutativity = order }
      result.choice = UInt32(results.count - first)
      // A step that does nothing must still look idle. `appendMoves` interns it if it is a move.
      if stepMonitor != nil, result.snapshot != id || !outcome.effects.isEmpty {
        let effects = recovered.map { Effect<N.S>.observe($0, .latch) } + outcome.effects
        result.factBatch = internStep(event, at: id, result, effects: effects)
      }
      results.append(result)
    }
    let range = IndexRange(first: UInt32(first), count: UInt32(results.count - first))
    if isCacheable { resultCache.insert(key, range) }
    return range
  }

  func nodeInput(of event: Event, at id: UInt32) -> Input<N.S> {
    switch event.kind {
    case .deliver, .duplicate, .timer:
      switch inputs[event.input] {
      case .message(let message, let sender):
        return .received(message, from: routes.nodeID(Int(sender)))
      case .timer(let timer): return .timerFired(timer)
      }
    case .stored, .storeFailed:
      guard let ticket = snapshotSummaries[Int(id)].pendingWrites[Int(event.store)] else {
        preconditionFailure("no write is in flight")
      }
      return event.kind == .stored ? .stored(ticket) : .storeFailed(ticket)
    case .request:
      guard let request = requests[snapshotSummaries[Int(id)].nodeIndex] else {
        preconditionFailure("the node is not a client")
      }
      return .timerFired(request)
    case .start: return .start(durable: snapshots[id].stores.flatMap { $0.durable.map(\.record) })
    case .drop, .crash: preconditionFailure("a drop or crash is not a node input")
    }
  }

  /// Updates a snapshot's stores, timer budgets and forgery record before the node's step runs.
  private func updateSnapshotBeforeStep(
    _ snapshot: inout NodeSnapshot<N>, _ id: UInt32, for event: Event
  ) {
    let store = Int(event.store)
    switch event.kind {
    case .deliver:
      if !isAdversary(event.sender) { return }
      let forgery = forgeries.firstIndex { $0.input == event.input }
      if let forgery, countsAgainstForgeryLimit(forgery, given: snapshot.receivedForgeries) {
        snapshot.receivedForgeries = (snapshot.receivedForgeries + [UInt16(forgery)]).sorted()
      }
    case .timer:
      let count = bounds.timerBudgetIndex(of: inputSummaries[Int(event.input)].timerLabel).index
      // A prefix may fire a timer that has no budget.
      if let count, snapshot.timerBudgets[count] > 0 { snapshot.timerBudgets[count] -= 1 }
    case .stored: completeOldestWrite(&snapshot.stores[store], of: id)
    case .storeFailed: snapshot.stores[store].pending.removeFirst()
    case .start:
      // A restart resets the timer budgets.
      snapshot.timerBudgets = bounds.timerBudgets
      if event.cost == .restart { snapshot.hasRestarted = hints != nil }
    case .duplicate, .drop, .request, .crash: break
    }
  }

  private func completeOldestWrite(_ store: inout NodeSnapshot<N>.Store, of snapshot: UInt32) {
    let write = store.pending.removeFirst()
    // Only a node that crashes will read the record.
    if hints != nil, !snapshotSummaries[Int(snapshot)].mayCrash { return }
    if let deletedUpTo = store.deletedUpTo, write.ticket <= deletedUpTo { return }
    // Hints assume that recovery ignores the order of records across slots and views, so sort them.
    func sortKey(_ record: N.S.Record) -> (UInt64, UInt32, UInt8) {
      (record.slot, record.view, record.label)
    }
    let position =
      hints == nil
      ? nil : store.durable.firstIndex { sortKey($0.record) > sortKey(write.record) }
    store.durable.insert(write, at: position ?? store.durable.count)
  }

  /// Returns whether an input commutes with other steps, according to the hints.
  ///
  /// A `set` network can deliver a message again after a crash. There, even a node that may crash
  /// can receive a message early, if its only reaction is to send.
  func commutativity(_ input: Input<N.S>, at id: UInt32) -> Commutativity {
    let summary = snapshotSummaries[Int(id)]
    // Early delivery to the adversary is harmless: its forgeries can still arrive at any time.
    if takesEagerMoves, adversary.contains(NodeID(summary.nodeIndex)) { return .always }
    guard takesEagerMoves, let hints, let node = snapshots[id].node, !isByzantine(summary.nodeIndex)
    else {
      return .never
    }
    var assumptions = SearchAssumptions()
    (assumptions.viewsLeft, assumptions.byzantineCount) = (
      summary.viewsLeft, forgeries.isEmpty ? 0 : adversary.count
    )
    if summary.mayCrash {
      if mustConsumeMessages { return .never }
      if case .received = input, bounds.network != .set { return .never }
      assumptions.mayCrash = true
    }
    return hints.commutativity(node, input, assumptions)
  }

  /// Applies the effects of a step, and interns the result.
  ///
  /// - Parameter recovered: Facts recovered from the stores, emitted before the step's own.
  private func applyEffects(
    of outcome: RawStepResult, from before: UInt32, recovered: [N.S.Fact]
  ) -> StepResult {
    var snapshot = outcome.snapshot
    let nodeIndex = Int(snapshot.nodeIndex)
    var facts: [(N.S.Fact, FactChange)] = recovered.map { ($0, .latch) }
    var result = StepResult(snapshot: 0, firstSend: UInt32(sentMessages.count))
    for effect in outcome.effects {
      switch effect {
      case .send(let message, let receiver):
        addSentMessages(message, [receiver], from: nodeIndex, &result)
      case .broadcast(let message, let receivers):
        addSentMessages(message, receivers, from: nodeIndex, &result)
      case .byzantine(let effects):
        for case .message(let message, let receivers, _, _) in effects {
          addSentMessages(message, receivers, from: nodeIndex, &result)
        }
      case .setTimer(let timer, _): result.edits.append(.insert(intern(.timer(timer))))
      case .cancelTimer(let timer):
        result.edits.append(.remove(intern(.timer(timer))))
        if bounds.timerKinds != nil, let count = bounds.timerBudgetIndex(of: timer.label).index {
          snapshot.timerBudgets[count] = bounds.timerBudgets[count]
        }
      case .write(let record, let store, let ticket):
        snapshot.stores[Int(store.index)].pending.append(.init(record, ticket))
      case .deleteRecords(let ticket, let store):
        snapshot.stores[Int(store.index)].durable.removeAll { $0.ticket <= ticket }
        let before = snapshot.stores[Int(store.index)].deletedUpTo
        snapshot.stores[Int(store.index)].deletedUpTo = max(ticket, before ?? ticket)
      case .observe(let fact, let latch): facts.append((fact, latch))
      case .measure: break
      }
    }
    result.sendCount = UInt32(sentMessages.count) - result.firstSend
    if correct.contains(NodeID(nodeIndex)) {
      result.factBatch = monitors.intern(facts, at: nodeIndex)
    }
    let isInvisible = result.sendCount == 0 && result.factBatch == 0 && result.edits.isEmpty
    // A forged message without effect does not count against the per-slot limit.
    if isInvisible { snapshot.receivedForgeries = snapshotSummaries[Int(before)].receivedForgeries }
    if isInvisible,
      isBitwiseEqual(snapshot, to: snapshots[before])
        || fingerprint(of: snapshot) == snapshots.fingerprintOfValue(before)
    {
      result.snapshot = before
    } else {
      snapshot.receivedForgeries = outcome.snapshot.receivedForgeries
      result.snapshot = intern(snapshot)
    }
    return result
  }

  /// A fast, conservative equality test. Most forged messages change nothing, and encoding a
  /// snapshot takes longer than the step itself.
  private func isBitwiseEqual(_ snapshot: NodeSnapshot<N>, to before: NodeSnapshot<N>) -> Bool {
    // Safe: both values outlive the closures, which only read their bytes.
    unsafe withUnsafeBytes(of: snapshot) { bytes in
      unsafe withUnsafeBytes(of: before) { unsafe $0.elementsEqual(bytes) }
    }
  }

  private func canReuseSignatures(of message: N.S.Message, at nodeIndex: Int) -> Bool {
    guard let schemes = setting.signatureReuse, schemes.nodes.contains(NodeID(nodeIndex)) else {
      return false
    }
    return schemes.canForge(nodes[nodeIndex].node, message)
  }

  private func addSentMessages(
    _ message: N.S.Message, _ receivers: NodeSet, from nodeIndex: Int, _ result: inout StepResult
  ) {
    if adversary.contains(NodeID(nodeIndex)), !setting.adversaryMaySend(message) { return }
    let input = intern(.message(message, from: UInt16(nodeIndex)))
    if exceedsViewBound(input) { return }
    if let id = overheard.firstIndex(of: input) {
      result.overheard |= Budgets.Cost.overheard[id + 1].mask
    }
    for receiver in receivers {
      guard let target = routes.receiverIndex(from: nodeIndex, to: receiver),
        !adversary.contains(receiver) || canReuseSignatures(of: message, at: target)
      else { continue }
      if target == nodeIndex {
        result.edits.append(.insert(input))
      } else {
        sentMessages.append(SentMessage(receiver: UInt32(target), input: input))
      }
    }
  }
}
