import NocturneKit

/// The pipeline stage that batches requests, and executes ordered commands (`Protocol.md`, P2, P7).
///
/// It is the only writer of the replicated state. ``LedgerState`` has the rules.
@Canonical
struct Nightcrawler: Canonical {
  let setup: LedgerSetup
  /// The state after the last executed slot.
  private(set) var state: LedgerState
  var pool = RequestPool<SignedCommand>()
  private var offers = ServedOffers()

  init(setup: LedgerSetup, state: LedgerState) {
    self.setup = setup
    self.state = state
  }

  // MARK: Requests

  /// Whether the request's sequence number was used before the last checkpoint.
  func isSequencePruned(_ request: SignedCommand) -> Bool {
    request.sequence <= state.lanes[request.laneKey]?.floor ?? 0
  }

  /// At a backup, forwards a request to the primary and expects it to be ordered.
  mutating func relayAndAwaitExecution(
    _ request: QueuedRequest<SignedCommand>, _ status: ReplicaStatus,
    _ context: inout Context<Ledger>
  ) {
    relayToPrimary(request, status, &context)
    pool.awaitExecution(of: request, status, state.lanes.lastSequence)
  }

  mutating func sendOfferedRequest(
    _ offer: DataOffer, to peer: NodeID, _ context: inout Context<Ledger>
  ) {
    guard case .request(let lane, let hash) = offer.subject, setup.consensus.isReplica(peer),
      offers.markServedIfNew(offer, from: peer), let request = pool.request(hash, of: lane)
    else { return }
    context.send(.client(.request(request.command)), to: peer)
  }

  private func relayToPrimary(
    _ request: QueuedRequest<SignedCommand>, _ status: ReplicaStatus,
    _ context: inout Context<Ledger>
  ) {
    guard let primary = status.relayTarget else { return }
    context.send(offers.retransmissionMessage(request.command, request.hash), to: primary)
  }

  // MARK: Batching

  mutating func takeBatch(byteLimit: Int, _ context: inout Context<Ledger>) -> [(
    hash: Digest, command: SignedCommand
  )] {
    let taken = pool.takeCommands(Int(setup.genesis.parameters.batchLimit), byteLimit: byteLimit)
    if setup.mutant(.appliesWhenProposing), let (hash, request) = taken.first {
      _ = state.performOperation(
        request.command, in: state.findSession(request.command.session)?.domain,
        at: LogPosition(hash: hash, slot: 0, index: 0, time: 0), setup: setup, crypto: &context)
    }
    return taken
  }

  mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<Ledger>) {
    for request in pool.didEnterView(status, state.lanes.lastSequence) {
      relayToPrimary(request, status, &context)
    }
  }

  // MARK: Execution

  /// Applies the next slot. Returns its events and receipts, and the digest of the new state.
  mutating func execute(
    _ batch: Batch<Ledger>, hashes: [Digest], _ status: ReplicaStatus,
    _ context: inout Context<Ledger>
  ) -> (SlotOutcomes, Digest) {
    let before = setup.hasObjects ? state : nil
    let outcomes = state.apply(batch, hashes: hashes, setup: setup, crypto: &context)
    for folded in outcomes.effects {
      context.work(Tag("fold"))
      for fact in [.folded(folded)] + folded.facts { context.observe(fact) }
    }
    if let before { state.emitTeleports(since: before, batch, outcomes, &context) }
    if setup.reading.hasViews { state.emitContents(&context) }
    let digest = state.digest(setup: setup, crypto: &context)
    pool.didExecute(batch.commands, hashes: hashes, status, state.lanes.lastSequence)
    return (outcomes, digest)
  }

  mutating func installState(_ newState: LedgerState, _ status: ReplicaStatus) {
    state = newState
    pool.didInstallSnapshot(status, state.lanes.lastSequence)
  }
}

extension MerkleMap<LaneKey, LaneExecutionState> {
  func lastSequence(of lane: LaneKey) -> UInt64 { self[lane]?.lastSequence ?? 0 }
}
