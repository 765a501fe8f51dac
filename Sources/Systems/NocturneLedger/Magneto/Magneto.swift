import NocturneKit

/// The pipeline stage that validates requests, proposals and transferred states (`Protocol.md`,
/// P3).
///
/// It also accounts for unauthenticated requests. They get no outcome; one signed summary for each
/// interval covers them all, so that spam cannot fill the ledger.
@Canonical
struct Magneto: Canonical {
  private let setup: LedgerSetup
  private let replica: UInt16
  /// The requests that were rejected since the last summary.
  private var rejected = MerkleAccumulator()
  /// The number of the interval that the next summary covers.
  private var interval: UInt64 = 0

  init(setup: LedgerSetup, replica: UInt16) {
    self.setup = setup
    self.replica = replica
  }

  // MARK: Validation

  func isWellFormed(_ command: Command) -> Bool {
    command.lane < setup.genesis.parameters.lanes && command.payload.count <= Command.payloadLimit
  }

  func isAuthentic(_ request: SignedCommand, _ context: inout Context<Ledger>) -> Bool {
    if setup.mutant(.skipSignatureCheck) { return true }
    return request.hasValidSignature(&context)
  }

  /// Checks a proposed batch. It never reads the replicated state: replicas are at different slots.
  ///
  /// The requests in the pool are verified already. So relaying a request costs a backup no more.
  func validate(
    _ batch: Batch<Ledger>, _ pool: RequestPool<SignedCommand>, _ context: inout Context<Ledger>
  ) -> Validation {
    let isValid =
      batch.commands.count <= setup.genesis.parameters.batchLimit
      && batch.commands.allSatisfy { $0.payloadSize <= Command.payloadLimit }
      && batch.commands.allSatisfy { pool.contains($0) || isAuthentic($0, &context) }
    return isValid ? .accept : .reject
  }

  /// Emits the digest of each domain. The state digest covers them, so quorums certify them too.
  func observeDomains(of state: LedgerState, _ context: inout Context<Ledger>) {
    for (index, domain) in state.domains.enumerated() {
      guard let digest = domain.entries.cachedRootHash else { continue }
      context.observe(
        .domainState(replica: replica, slot: state.slot, domain: index, digest: digest))
    }
  }

  // MARK: Refusals

  /// Records a refusal, and sends a NACK unless a peer relayed the request.
  mutating func refuseRequest(
    _ command: Digest, _ reason: RequestNack.Reason, from sender: NodeID, epoch: UInt32,
    mode: ReplicaMode, _ context: inout Context<Ledger>
  ) {
    context.observe(.rejected(replica: replica, command: command, reason: reason))
    if reason.isUnauthenticated { addToRejectionSummary(command, reason, epoch: epoch, &context) }
    if setup.consensus.isReplica(sender) { return }
    context.send(
      .client(.refusal(signNack(command, reason, epoch: epoch, mode: mode, &context))), to: sender)
  }

  func signNack(
    _ command: Digest, _ reason: RequestNack.Reason, epoch: UInt32, mode: ReplicaMode = .normal,
    _ context: inout Context<Ledger>
  ) -> RequestNack {
    let body = RequestNackBody(
      epoch: epoch, command: command, reason: reason, mode: mode.rawValue, replica: replica)
    return context.signed(body, .refusal)
  }

  private mutating func addToRejectionSummary(
    _ command: Digest, _ reason: RequestNack.Reason, epoch: UInt32, _ context: inout Context<Ledger>
  ) {
    if setup.mutant(.summaryOfFirst), rejected.count > 0 { return }
    rejected.append(MerkleTree.outcomeLeaf(kind: reason.rawValue, hash: command))
    if setup.mutant(.summaryPerRequest) { return writeRejectionSummary(epoch: epoch, &context) }
    guard rejected.count == 1 else { return }
    let length = setup.timing.summary
    interval = max(interval, context.now.microseconds / length.microseconds)
    // A wait for the interval's end on the clock would be too long or short if the clock jumps.
    context.setTimer(.summary, after: length)
  }

  /// Signs and stores the summary of rejected requests. A failed write or a crash loses it.
  mutating func writeRejectionSummary(epoch: UInt32, _ context: inout Context<Ledger>) {
    let body = RejectionSummaryBody(
      epoch: epoch, replica: replica, interval: interval, count: rejected.count,
      root: rejected.root(in: DomainSeparator(chain: setup.chain)))
    let length = setup.timing.summary.microseconds
    context.observe(
      .summarised(.init(replica: replica, interval: interval, length: length, count: body.count)))
    let summary = context.signed(body, .rejectSummary)
    _ = context.write(.local(.rejections(summary)), to: .ledger)
    rejected = MerkleAccumulator()
    interval = interval.saturatingSum(with: 1)
  }

  /// After a restart, skips the time intervals whose summaries are already stored.
  mutating func restoreSummaryInterval(from durable: [LedgerRecord]) {
    for case .local(.rejections(let summary)) in durable {
      interval = max(interval, summary.body.interval.saturatingSum(with: 1))
    }
  }
}

extension LedgerState {
  /// The digest of a peer's state at a checkpoint; nil if the state is malformed.
  func digestIfWellFormed(setup: LedgerSetup, _ context: inout Context<Ledger>) -> Digest? {
    guard domains.count == setup.genesis.domains.count,
      executedDigest == checkpointExecutedDigest(&context)
    else { return nil }
    var state = self
    return state.digest(setup: setup, crypto: &context)
  }
}
