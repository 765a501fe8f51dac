import NocturneKit

/// A replica of the published design. It validates an event, stores it, signs it and broadcasts it
/// (§8.1). It asks no other gateway.
@Canonical
struct Gateway: Node {
  static let ledgerStore = StoreID(0)
  static let viewStore = StoreID(1)

  /// A record on its way to a store, with the client that waits for it.
  @Canonical
  struct Write: Canonical {
    let record: Published.Record
    let client: NodeID?
  }

  /// An authentic event that is not stored yet. `client` is nil if a peer has sent it.
  @Canonical
  struct Arrival: Canonical {
    let event: SignedEvent
    let client: NodeID?
  }

  let interpretation: Interpretation
  var ledger: EventLog
  var writes = OrderedMap<WriteTicket, Write>()
  /// The events that wait for their predecessor, or for an observer's lock.
  var waiting: [Arrival] = []
  /// The running timers of the finaliser and of teleports.
  var timers: [Published.Timer] = []
  /// The events that this gateway has finalised since it started.
  var finalised: [Digest] = []

  var mode = Mode.syncWS
  var modeSince: Ticks?
  var breaker = Breaker()
  var resurrections: UInt32 = 0
  var candidates = OrderedMap<NodeID, Candidate>()
  var reports = OrderedMap<NodeID, [UInt32]>()
  var teleports: [Teleport] = []
  /// The hash of the last event that each subscriber has, by session.
  var subscribers = OrderedMap<NodeID, [Digest]>()
  var projector: Projector
  /// The observers that borrow the state.
  var readers = NodeSet()

  init(_ interpretation: Interpretation) {
    self.interpretation = interpretation
    ledger = EventLog(sessions: interpretation.sessions)
    projector = Projector(sessions: interpretation.sessions)
  }

  /// SYNC_FV serves too: the paper does not say that it blocks.
  var isServing: Bool { mode == .syncWS || mode == .syncFV }

  mutating func step(_ input: Input<Published>, _ context: inout Context<Published>) {
    switch input {
    case .start(let durable): start(from: durable, &context)
    case .received(let message, let sender): receive(message, from: sender, &context)
    case .timerFired(let timer): handle(timer, &context)
    case .stored(let ticket):
      if let write = writes.remove(ticket) { complete(write, &context) }
    case .storeFailed(let ticket):
      // In the paper's Rust code, `?` ends the projector's loop. It never runs again.
      writes.remove(ticket)
      recordFailure(&context)
    }
    admitWaitingEvents(&context)
    projectNextEvent(&context)
  }

  private mutating func start(from durable: [Published.Record], _ context: inout Context<Published>)
  {
    var isHalted = false
    for record in durable {
      switch record {
      case .event(let event): ledger.append(event, &context)
      case .state(let events):
        ledger = EventLog(events, sessions: interpretation.sessions, &context)
      case .teleport(let teleport): recover(teleport, &context)
      case .halted(let value): isHalted = value
      case .view(let view): projector.view = view
      case .cursor(let cursor): projector.cursor = cursor
      case .receipt: break
      }
    }
    context.observe(.started(replica: context.me))
    for index in ledger.events.indices { observeStored(at: index, &context) }
    observeState(&context)
    breaker.lastFailure = interpretation.startsAtZero ? .zero : Breaker.unixTime(context.now)
    if isHalted { return enterHardHalt(&context) }
    enter(.syncWS, &context)
    startPolling(&context)
  }

  private mutating func receive(
    _ message: Published.Message, from sender: NodeID, _ context: inout Context<Published>
  ) {
    let isPeer = sender.index < interpretation.gatewayCount
    switch message {
    case .halt where isPeer: halt(announcing: false, &context)
    case .observe: lendState(to: sender, &context)
    case .release: readers.remove(sender)
    case .request(let event) where !isServing:
      // None of the paper's three rejection reasons applies, so there is no receipt.
      context.observe(.rejected(command: event.body.hash(&context)))
    case _ where !isServing: break
    case .request(let event):
      if interpretation.isAuthentic(event, &context) {
        return enqueue(event, for: sender, &context)
      }
      recordFailure(&context)
      reject(event.body.hash(&context), .signatureInvalid, to: sender, &context)
    case .event(let event, let signature):
      guard interpretation.isSigned(event.body, .anchor, signature, byGateway: sender, &context),
        interpretation.isAuthentic(event, &context)
      else { return recordFailure(&context) }
      enqueue(event, for: nil, &context)
    case .state(let events, let utility) where isPeer:
      candidates[sender] = Candidate(
        events: events, utility: interpretation.trustsUtility ? utility : UInt64(events.count))
    case .report(let counters) where isPeer:
      // A NaN makes each distance NaN, and `NaN >= epsilon` is false. So it is never compared.
      reports[sender] = counters
    case .teleport(let request, let source):
      readSource(source, request: request, for: sender, &context)
    case .getHistory: context.send(.history(ledger.heads.map(\.hash)), to: sender)
    case .subscribe(let heads) where heads.count == interpretation.sessions:
      subscribers[sender] = heads
    case .query(let session, let after) where session < projector.view.count:
      context.send(.answer(events: projector.view[Int(session)], after: after), to: sender)
    default: break
    }
  }

  private mutating func handle(_ timer: Published.Timer, _ context: inout Context<Published>) {
    timers.removeAll { $0 == timer }
    switch timer {
    case .resurrect: resurrect(&context)
    case _ where mode == .degradedHard: break
    case .xavier: runXavier(&context)
    case .magneto: runMagneto(&context)
    case .breaker: pollBreaker(&context)
    case .teleport(let teleport): writeTarget(teleport, &context)
    case .finalise(let client, let event) where isServing && ledger.hashes.contains(event):
      if interpretation.neverFinalises { return }
      if !finalised.contains(event) { finalised.append(event) }
      context.send(.final(event: event, context.sign(event, .final)), to: client)
    default: break
    }
  }

  // MARK: The write path

  private mutating func enqueue(
    _ event: SignedEvent, for client: NodeID?, _ context: inout Context<Published>
  ) {
    context.observe(.writing(replica: context.me, readers: readers.count), .pulse)
    let arrival = Arrival(event: event, client: client)
    if !waiting.contains(arrival) { waiting.append(arrival) }
  }

  private mutating func admitWaitingEvents(_ context: inout Context<Published>) {
    var index = 0
    while index < waiting.count, isServing, readers.isEmpty {
      if admit(waiting[index], &context) { waiting.remove(at: index) } else { index += 1 }
    }
  }

  /// Stores, answers or rejects an event. Returns false if it must wait.
  private mutating func admit(_ arrival: Arrival, _ context: inout Context<Published>) -> Bool {
    let event = arrival.event.body
    let head = ledger.heads[Int(event.session)]
    if eventsBeingWritten.contains(where: { $0.event.body.session == event.session }) {
      return false
    }
    if event.sequence > head.sequence + 1, !interpretation.haltsOnGap { return false }
    if head.isFollowed(by: event) {
      write(.event(arrival.event), for: arrival.client, &context)
      return true
    }
    let hash = event.hash(&context)
    let isKnown = ledger.hashes.contains(hash)
    guard let client = arrival.client else {
      // A peer has committed the event, so a conflict is a real violation of S1 or S3.
      if !isKnown { halt(&context) }
      return true
    }
    let isTaken = event.sequence <= head.sequence
    if isKnown, interpretation.answersRetransmissions {
      announce(arrival.event, for: client, &context)
    } else if !isKnown, isTaken ? interpretation.haltsOnDuplicate : interpretation.haltsOnGap {
      halt(&context)
    } else {
      reject(hash, isTaken ? .duplicateSequence : .invariantViolation, to: client, &context)
    }
    return true
  }

  var eventsBeingWritten: [Arrival] {
    writes.values.compactMap { write in
      guard case .event(let event) = write.record else { return nil }
      return Arrival(event: event, client: write.client)
    }
  }

  mutating func write(
    _ record: Published.Record, to store: StoreID = ledgerStore, for client: NodeID? = nil,
    _ context: inout Context<Published>
  ) {
    writes[context.write(record, to: store)] = Write(record: record, client: client)
  }

  private mutating func reject(
    _ event: Digest, _ reason: DiscardReceipt.Reason, to client: NodeID,
    _ context: inout Context<Published>
  ) {
    context.observe(.rejected(command: event))
    write(.receipt(DiscardReceipt(event: event, reason: reason)), for: client, &context)
  }

  private mutating func complete(_ write: Write, _ context: inout Context<Published>) {
    switch (write.record, write.client) {
    case (.event(let event), let client):
      guard ledger.append(event, &context) else { return }
      observeStored(at: ledger.events.count - 1, &context)
      observeState(&context)
      guard isServing else { return }
      if let client { announce(event, for: client, &context) }
      deliverToSubscribers(event, &context)
    case (.state, _): for index in ledger.events.indices { observeStored(at: index, &context) }
    case (.receipt(let receipt), let client?):
      context.send(.receipt(receipt, context.sign(receipt, .receipt)), to: client)
    case (.teleport(let teleport), let client?):
      context.observe(.logged(proof: teleport.proof))
      context.send(.teleported(request: teleport.request), to: client)
    case (.view, _): commitCursor(&context)
    case (.cursor, _): finishProjection(&context)
    default: break
    }
  }

  /// Signs a stored event and broadcasts it. The event becomes final after a fixed time.
  private mutating func announce(
    _ event: SignedEvent, for client: NodeID, _ context: inout Context<Published>
  ) {
    let receivers = interpretation.gateways.union(interpretation.clients).subtracting([context.me])
    context.broadcast(.event(event, context.sign(event.body, .anchor)), to: receivers)
    let hash = event.body.hash(&context)
    setTimerOnce(
      .finalise(client: client, event: hash), after: interpretation.finaliseAfter, &context)
  }

  /// Sets a timer unless it is running. Otherwise retries could postpone it for ever.
  mutating func setTimerOnce(
    _ timer: Published.Timer, after delay: Ticks, _ context: inout Context<Published>
  ) {
    guard !timers.contains(timer) else { return }
    timers.append(timer)
    context.setTimer(timer, after: delay)
  }

  private func observeStored(at index: Int, _ context: inout Context<Published>) {
    let event = ledger.events[index].body
    let hash = ledger.hashes[index]
    context.observe(
      .bound(session: event.session, sequence: event.sequence, event: hash, time: event.time))
    context.observe(.stored(replica: context.me, outcome: hash))
    if interpretation.hasReads {
      context.observe(.appended(replica: context.me, position: index + 1))
    }
  }

  func observeState(_ context: inout Context<Published>) {
    context.observe(
      .exec(events: ledger.digest(&context), state: context.hash(ledger.registers, .state)))
  }

  /// Replaces the state, for Xavier and Phoenix.
  mutating func install(_ new: EventLog, _ context: inout Context<Published>) {
    for hash in ledger.hashes where !new.hashes.contains(hash) {
      context.observe(.stored(replica: context.me, outcome: hash), .unlatch)
    }
    ledger = new
    // The new state record supersedes the event writes in flight, so they are queued again.
    waiting = eventsBeingWritten + waiting
    writes.removeAll {
      switch $0.value.record {
      case .event, .view, .cursor: true
      default: false
      }
    }
    write(.state(new.events), &context)
    restartProjector(&context)
  }
}
