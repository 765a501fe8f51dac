import NocturneKit

/// A client accepts an outcome as committed on f + 1 matching replies, and as final on a quorum
/// certificate.
extension Client {
  mutating func receive(
    outcome report: OutcomeReport, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    guard let (lane, position) = findPendingRequest(report.outcome.command) else { return }
    let isCommitted = lanes[lane].open[position].isCommitted
    if isCommitted, report.level == .committed { return }
    guard let (outcome, execution) = verifyMerkleInclusion(report, &context) else { return }
    if !isCommitted, !workload.sendsToAllReplicas, load.hasMoreRequests,
      lanes[lane].open[position].attempt > 0,
      Int(sender.index) < setup.replicas
    {
      contact = UInt16(sender.index)
    }
    switch report.backing {
    case .anchor(let endorsement):
      let body = Anchor.Body(
        epoch: report.header.epoch, slot: report.header.slot, execution: execution,
        replica: endorsement.replica)
      guard body.epoch == epoch, let key = key(of: endorsement.replica) else { return }
      var isSigned = context.verify(endorsement.signature, of: body, .anchor, by: key)
      if setup.mutant(.skipWordSignature) { isSigned = true }
      guard isSigned else { return }
      let reply = PendingRequest.Reply(slot: body.slot, execution: execution, outcome: outcome)
      var replica = endorsement.replica
      if setup.mutant(.countWordsTwice) {
        replica = UInt16(clamping: setup.replicas + lanes[lane].open[position].tally.replies.count)
      }
      var matching = lanes[lane].open[position].tally.addAndCountMatching(reply, from: replica)
      if setup.mutant(.believeOneWord) { matching = setup.replicas }
      if matching > thresholds.faults {
        acceptAsCommitted(outcome, report, lane, position, &context)
      }
    case .proof(let proof):
      guard verifyFinalityProof(report.header, execution, proof, &context) else { return }
      if !isCommitted { acceptAsCommitted(outcome, report, lane, position, &context) }
      let faults = UInt16(thresholds.faults)
      let members = setup.genesis.replicas - UInt16(resumption?.removed.count ?? 0)
      let durable = UInt16(LedgerSetup.quorum(replicas: members, faults: faults)) - faults
      context.observe(
        .shownFinal(makeAcceptedOutcome(outcome, report, lane, position), durable: durable), .latch)
      if report.outcome.isDiscarded {
        context.measure(.count("discarded"))
      } else if case .receipt(let receipt) = report.outcome {
        context.measure(.refused(receipt.reason.labelText))
      } else if setup.application.code != nil {
        context.measure(.count("accepted"))
      }
      if workload.learnsFromOutcomes {
        learn(from: report.outcome, of: lanes[lane].open[position], &context)
      }
      completeRequest(lane, position, &context)
    }
  }

  /// Ignores a NACK, because a Byzantine replica could send one. The client still retries.
  mutating func handleReply(_ refusal: RequestNack, _ context: inout Context<Ledger>) {
    if setup.mutant(.obeyRefusals), let (lane, position) = findPendingRequest(refusal.body.command)
    {
      completeRequest(lane, position, &context)
    }
  }

  func findPendingRequest(_ command: Digest) -> (lane: Int, position: Int)? {
    for lane in lanes.indices {
      if let position = lanes[lane].open.firstIndex(where: { $0.hash == command }) {
        return (lane, position)
      }
    }
    return nil
  }

  private mutating func acceptAsCommitted(
    _ outcome: OutcomeDigest, _ report: OutcomeReport, _ lane: Int, _ position: Int,
    _ context: inout Context<Ledger>
  ) {
    lanes[lane].open[position].isCommitted = true
    lanes[lane].open[position].tally = ReplyTally()
    context.observe(.shown(makeAcceptedOutcome(outcome, report, lane, position)), .latch)
  }

  private func makeAcceptedOutcome(
    _ outcome: OutcomeDigest, _ report: OutcomeReport, _ lane: Int, _ position: Int
  ) -> LedgerFact.AcceptedOutcome {
    let request = lanes[lane].open[position]
    return .init(
      client: index, request: request.number, slot: report.header.slot, command: request.hash,
      outcome: outcome, lane: UInt16(lane), isDiscarded: report.outcome.isDiscarded)
  }

  /// Verifies the outcome's Merkle path. Returns the digests of the outcome and the header, or nil.
  func verifyMerkleInclusion(
    _ report: OutcomeReport, _ context: inout Context<Ledger>
  ) -> (OutcomeDigest, Digest)? {
    let digest = report.outcome.digest(&context)
    guard report.outcome.slot == report.header.slot, report.outcome.index == report.path.index
    else { return nil }
    var isIncluded = report.path.verify(
      digest.leaf(context.hashCache), root: report.header.outcomes, count: Int(report.path.count),
      context.hashCache)
    if setup.mutant(.skipOutcomePath) { isIncluded = true }
    return isIncluded ? (digest, report.header.digest(&context)) : nil
  }

  /// Whether a quorum has signed the header, or a later header in the same hash chain.
  func verifyFinalityProof(
    _ header: ExecutionHeader, _ execution: Digest, _ proof: FinalityProof,
    _ context: inout Context<Ledger>
  ) -> Bool {
    var last = header
    var digest = execution
    for next in proof.chain {
      if setup.mutant(.skipHeaderChain) { digest = next.previous }
      // A Byzantine replica could send the slot `.max` to cause an overflow.
      guard last.slot < .max, next.slot == last.slot + 1, next.previous == digest
      else { return false }
      last = next
      digest = next.digest(&context)
    }
    var needed = thresholds.quorum
    if setup.mutant(.finalAtOneAnchor) { needed = 1 }
    let endorsements = proof.endorsements
    guard last.epoch == epoch, endorsements.count >= needed,
      endorsements.isStrictlyAscending(by: { $0.replica })
    else { return false }
    if setup.mutant(.skipProofSignatures) { return true }
    for endorsement in endorsements {
      guard let key = key(of: endorsement.replica) else { return false }
      let isValid: Bool
      switch proof.kind {
      case .anchors:
        let body = Anchor.Body(
          epoch: last.epoch, slot: last.slot, execution: digest, replica: endorsement.replica)
        isValid = context.verify(endorsement.signature, of: body, .anchor, by: key)
      case .checkpoints:
        let body = CheckpointVote.Body(
          epoch: last.epoch, slot: last.slot, execution: digest, state: last.state,
          replica: endorsement.replica)
        isValid = context.verify(endorsement.signature, of: body, .checkpoint, by: key)
      }
      if !isValid { return false }
    }
    return true
  }
}
