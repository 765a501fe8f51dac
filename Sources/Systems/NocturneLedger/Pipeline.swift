import NocturneKit

/// The application that PBFT replicates: the stages that batch, validate, execute and reply.
@Canonical
package struct Pipeline: Canonical {
  var nightcrawler: Nightcrawler
  var magneto: Magneto
  var phoenix: Phoenix

  var setup: LedgerSetup { nightcrawler.setup }

  /// The result of receiving a request.
  enum AdmissionResult {
    /// The request was answered, refused or ignored.
    case finished
    /// The client repeated a request that is still queued.
    case retried
    case queued
  }

  /// Checks a request from a client or a peer, and queues it (`Protocol.md`, P1).
  mutating func receive(
    _ request: SignedCommand, from sender: NodeID, _ status: ReplicaStatus,
    _ log: inout ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) -> AdmissionResult {
    let hash = request.digest(&context)
    let lane = request.laneKey
    func refuse(_ reason: RequestNack.Reason) -> AdmissionResult {
      magneto.refuseRequest(
        hash, reason, from: sender, epoch: nightcrawler.state.epoch, mode: phoenix.mode, &context)
      return .finished
    }
    guard phoenix.mode.isServing else { return refuse(.modeBlocked) }
    guard magneto.isWellFormed(request.command) else { return refuse(.malformed) }
    guard nightcrawler.state.keys[lane.client] != nil else { return refuse(.unknownKey) }
    if let intake = handleDuplicateRequest(hash, of: lane, from: sender, status, &log, &context) {
      return intake
    }
    if nightcrawler.isSequencePruned(request) { return .finished }
    guard magneto.isAuthentic(request, &context) else { return refuse(.badSignature) }
    let isFromClient = !setup.consensus.isReplica(sender)
    if isFromClient { phoenix.recordAddress(sender, of: lane.client) }
    guard nightcrawler.pool.hasRoom(for: lane) else { return refuse(.busy) }
    // Backups queue requests too, in case they become primary.
    let queued = QueuedRequest(hash: hash, command: request)
    nightcrawler.pool.append(queued)
    if isFromClient { nightcrawler.relayAndAwaitExecution(queued, status, &context) }
    return .queued
  }

  /// Handles a request that is already executed or queued. Returns nil for an unknown request.
  mutating func handleDuplicateRequest(
    _ hash: Digest, of lane: LaneKey, from sender: NodeID, _ status: ReplicaStatus,
    _ log: inout ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) -> AdmissionResult? {
    let client = setup.consensus.isReplica(sender) ? nil : sender
    if let last = nightcrawler.state.lanes[lane], last.lastCommand == hash {
      phoenix.resend(last.lastOutcome, of: lane, to: client, &log, &context)
      return .finished
    }
    if let executed = nightcrawler.state.findExecutedCommand(hash) {
      // If the outcome is gone, send nothing. Ordering the request again would waste a slot.
      if let outcome = phoenix.outcome(slot: executed.slot, index: executed.index) {
        phoenix.resend(outcome, of: lane, to: client, &log, &context)
      }
      return .finished
    }
    guard let queued = nightcrawler.pool.request(hash, of: lane) else { return nil }
    guard client != nil, !nightcrawler.isSequencePruned(queued.command) else { return .finished }
    // Relay again: the primary may lack the request, and the request timer may not be running.
    nightcrawler.relayAndAwaitExecution(queued, status, &context)
    return .retried
  }
}

extension Pipeline: ReplicatedApplication {
  package typealias S = Ledger

  // MARK: Nightcrawler batches

  package var hasPendingCommands: Bool { nightcrawler.pool.hasPendingCommands }
  package var backlog: Backlog { nightcrawler.pool.backlog }

  package mutating func takeCommands(byteLimit: Int, _ context: inout Context<Ledger>) -> [(
    hash: Digest, command: SignedCommand
  )] {
    nightcrawler.takeBatch(byteLimit: byteLimit, &context)
  }

  package mutating func didRepropose(_ batch: Batch<Ledger>, hashes: [Digest]) {
    nightcrawler.pool.didRepropose(batch.commands, hashes: hashes)
  }

  package mutating func didStartRequestTimer() { nightcrawler.pool.didStartRequestTimer() }

  package mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<Ledger>) {
    nightcrawler.didEnterView(status, &context)
  }

  // MARK: Magneto validates

  package func validate(_ batch: Batch<Ledger>, isFresh: Bool, _ context: inout Context<Ledger>)
    -> Validation
  { magneto.validate(batch, nightcrawler.pool, &context) }

  package func digest(of state: LedgerState, _ context: inout Context<Ledger>) -> Digest? {
    state.digestIfWellFormed(setup: setup, &context)
  }

  // MARK: Nightcrawler executes

  package var state: LedgerState { nightcrawler.state }

  package mutating func execute(
    _ batch: Batch<Ledger>, hashes: [Digest], _ status: ReplicaStatus,
    _ context: inout Context<Ledger>
  ) -> (outcomes: [OutcomeDigest], state: Digest) {
    let (outcomes, state) = nightcrawler.execute(batch, hashes: hashes, status, &context)
    phoenix.bufferOutcomes(outcomes.bodies, of: batch.slot)
    if setup.genesis.domains.count > 1 { magneto.observeDomains(of: nightcrawler.state, &context) }
    return (outcomes.digests, state)
  }

  package mutating func install(_ snapshot: Snapshot<Ledger>, _ status: ReplicaStatus) {
    nightcrawler.installState(snapshot.state, status)
    phoenix.restoreReplies(from: snapshot)
  }

  // MARK: Phoenix publishes

  package mutating func didCommit(
    _ slot: UInt64, _ log: inout ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) { phoenix.schedulePublication(slot, .committed, &log, &context) }

  package mutating func didFinalise(
    _ slot: UInt64, isCatchingUp: Bool, _ log: inout ExecutionLog<Ledger>,
    _ context: inout Context<Ledger>
  ) {
    phoenix.didFinalise(slot, isCatchingUp: isCatchingUp, &log, &context)
  }

  package mutating func cacheReplies(
    for state: LedgerState, _ log: inout ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) -> [OutcomeReport] { phoenix.cacheReplies(for: state, &log, &context) }

  package mutating func observe(
    _ event: PBFTEvent, _ log: ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) {
    event.emitFact(replica: log.replica, setup, &context)
    phoenix.observe(event, log, &context)
  }
}
