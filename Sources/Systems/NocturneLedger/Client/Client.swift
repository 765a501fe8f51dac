import NocturneKit

/// A client of the ledger. It signs commands, and retries each until its outcome is proved final.
@Canonical
package struct Client: Canonical {
  /// The maximum number of out-of-order events that are buffered per session.
  static let maxBufferedEvents = 4_096

  let setup: LedgerSetup
  let workload: LedgerWorkload
  package var load: ClientLoad
  /// The replica that gets new requests: replica 0 at first, then the last to answer a retry.
  var contact: UInt16 = 0
  var lanes: [ClientLane]
  var cursors = OrderedMap<Name, DeliveryCursor>()
  /// Round-robin offsets that select the replica for the next SUBSCRIBE, and for the next QUERY.
  var pollTurn: UInt16 = 0
  var readTurn: UInt16 = 0
  var placements = OrderedMap<Item, KnownPlacement>()
  /// The highest slot that the client has seen final; 0 if it does not read.
  var sessionToken: UInt64 = 0
  var reads = OrderedMap<UInt64, PendingRead>()
  var served = ServedOffers()
  /// The latest resumption that the client has verified; nil in the first epoch.
  var resumption: ResumeBody?
  package internal(set) var congestion: CongestionControl?

  init(setup: LedgerSetup, index: UInt16, workload: LedgerWorkload) {
    self.setup = setup
    self.workload = workload
    load = ClientLoad(workload.arrivals, client: index)
    lanes = Array(repeating: ClientLane(), count: Int(workload.lanes))
    guard workload.controlsCongestion else { return }
    congestion = CongestionControl(
      lanes: Int(workload.lanes), clients: setup.genesis.clientKeys.count,
      timeout: setup.timing.clientRetry)
  }

  var index: UInt16 { load.client }
  var key: PublicKey { setup.genesis.clientKeys[Int(index)] }

  mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    switch input {
    case .start: start(&context)
    case .received(.client(.outcome(let report)), let sender):
      askForEpoch(of: report, from: sender, &context)
      receive(outcome: report, from: sender, &context)
    case .received(.client(.deliver(let report)), let sender):
      askForEpoch(of: report, from: sender, &context)
      receive(delivery: report, &context)
    case .received(.client(.refusal(let refusal)), _): handleReply(refusal, &context)
    case .received(.consensus(.want(let offer)), let sender):
      receive(want: offer, from: sender, &context)
    case .received(.operators(.newEpoch(let certificate)), _): receive(certificate, &context)
    case .received(.reads(.history(let reports)), let sender):
      receive(history: reports, from: sender, &context)
    case .received(.reads(.answer(let answer, let proof)), let sender):
      if let proof {
        askForEpoch(of: proof.finality.chain.last ?? proof.header, from: sender, &context)
      }
      receive(answer: answer, proof, &context)
    case .timerFired(.poll): pollNextReplica(&context)
    case .timerFired(.query(let read)): retryRead(read, &context)
    case .timerFired(.due): generateRequest(&context)
    case .timerFired(.think): handleThinkTimer(&context)
    case .timerFired(.retry(CongestionControl.pacingLane)): sendWaitingRequests(&context)
    case .timerFired(.retry(let lane)): retryRequest(lane: Int(lane), &context)
    case .received, .timerFired, .stored, .storeFailed: break
    }
  }

  var factsWhenStopped: [LedgerFact] {
    lanes.flatMap(\.open).map { .abandoned(command: $0.hash) }
      + reads.keys.map { .reads(.givenUp(read: $0)) } + [.reads(.stopped(client: index))]
  }

  private mutating func start(_ context: inout Context<Ledger>) {
    context.observe(.joined(client: key))
    context.observe(
      .cluster(
        replicas: setup.genesis.replicas, faults: setup.genesis.faults,
        quorum: UInt16(setup.quorum)))
    startSubscriptions(&context)
    startLoad(clientCount: setup.genesis.clientKeys.count, &context)
  }

  /// Restores the client after a crash, and resends its pending requests to all replicas.
  mutating func resume(_ snapshot: ClientSnapshot, _ context: inout Context<Ledger>) {
    load.offered = snapshot.offered
    load.sent = snapshot.sent
    resumption = snapshot.resumption
    for (lane, saved) in zip(lanes.indices, snapshot.lanes) {
      lanes[lane].sequence = saved.sequence
      lanes[lane].open = saved.open.map {
        PendingRequest(
          number: $0.number, hash: context.hash($0.signed.command, .command), signed: $0.signed)
      }
      retryRequest(lane: lane, &context)
    }
    cursors = snapshot.cursors
    placements = snapshot.placements
    sessionToken = snapshot.sessionToken
    reads = snapshot.reads
    startSubscriptions(&context)
    for read in reads.keys { retryRead(read, &context) }
    resumeLoad(inFlight: lanes.reduce(0) { $0 + $1.open.count }, &context)
  }

  func setRetryTimer(lane: Int, attempt: UInt8, _ context: inout Context<Ledger>) {
    if setup.mutant(.neverRetry) { return }
    var backoff = setup.timing.clientBackoff
    if setup.mutant(.unboundedBackoff) { backoff.limit = .never }
    var delay = backoff.delay(afterRetries: attempt)
    if let congestion {
      delay =
        attempt == 0
        ? congestion.firstRetry : congestion.retryDelay(backoff, afterRetries: attempt, &context)
    }
    context.setTimer(.retry(lane: UInt16(lane)), after: delay)
  }

  /// Resends the pending requests of a lane to all replicas.
  private mutating func retryRequest(lane: Int, _ context: inout Context<Ledger>) {
    guard lane < lanes.count, !lanes[lane].open.isEmpty else { return }
    for (position, request) in lanes[lane].open.enumerated() {
      if var entry = request.congestion {
        let isAllowed = congestion?.allowsRetry(&entry) ?? true
        lanes[lane].open[position].congestion = entry
        if !isAllowed { continue }
      }
      lanes[lane].open[position].attempt = min(request.attempt + 1, RetryPolicy.maxDoublings)
      context.broadcast(
        served.retransmissionMessage(request.signed, request.hash), to: setup.allReplicas)
    }
    // All lanes use the same links, so they back off together.
    let attempt = lanes.reduce(0) { max($0, $1.open.first?.attempt ?? 0) }
    setRetryTimer(lane: lane, attempt: attempt, &context)
  }

  /// Sends the full request to a replica that has only its hash.
  private mutating func receive(
    want offer: DataOffer, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    guard case .request(_, let hash) = offer.subject,
      let (lane, position) = findPendingRequest(hash),
      served.markServedIfNew(offer, from: sender)
    else { return }
    context.send(.client(.request(lanes[lane].open[position].signed)), to: sender)
  }

  mutating func completeRequest(_ lane: Int, _ position: Int, _ context: inout Context<Ledger>) {
    let request = lanes[lane].open.remove(at: position)
    if let entry = request.congestion { congestion?.didComplete(entry, at: context.now) }
    if lanes[lane].open.isEmpty { context.cancelTimer(.retry(lane: UInt16(lane))) }
    scheduleNextRequests(after: request.number, &context)
  }
}

extension Client: LoadGenerator {
  package var freeLane: Int? { lanes.firstIndex { $0.open.count < workload.perLane } }

  package var pacingTimer: LedgerTimer? { .retry(lane: CongestionControl.pacingLane) }

  package func thinkTimer(after request: UInt64) -> LedgerTimer { .think(request: request) }

  package func recordRequestDue(_ request: UInt64, _ context: inout Context<Ledger>) {
    context.observe(.offered(request: request))
  }

  package mutating func sendRequest(_ request: UInt64, lane: Int, _ context: inout Context<Ledger>)
  {
    lanes[lane].sequence += 1
    var command = makeCommand(seed: request)
    command.lane = UInt16(lane)
    command.sequence = lanes[lane].sequence
    command.clientTime = context.now.microseconds
    let signed = command.signed(&context)
    let hash = context.hash(command, .command)
    context.observe(.submitted(request: request, command: hash))
    context.observe(.admitted(request: request))
    if lanes[lane].open.isEmpty { setRetryTimer(lane: lane, attempt: 0, &context) }
    lanes[lane].open.append(
      PendingRequest(
        number: request, hash: hash, signed: signed,
        congestion: congestion?.didSend(at: context.now)))
    if workload.sendsToAllReplicas {
      context.broadcast(.client(.request(signed)), to: setup.allReplicas)
    } else {
      context.send(.client(.request(signed)), to: NodeID(Int(contact)))
    }
    // After the last request, reset `contact` so that the model checker merges equivalent states.
    if !load.hasMoreRequests { contact = 0 }
  }
}
