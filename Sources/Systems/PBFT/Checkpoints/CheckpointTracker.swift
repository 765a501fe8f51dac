import NocturneKit

/// The stable checkpoint, and the votes for later checkpoints.
@Canonical
struct CheckpointTracker: Canonical {
  private(set) var stable: CheckpointProof?
  /// A peer's stable checkpoint that this replica has not reached yet.
  var ahead: CheckpointProof?
  /// The votes by slot, then by replica.
  private var votes = OrderedMap<UInt64, OrderedMap<UInt16, CheckpointVote>>()

  func hasVote(of replica: UInt16, for slot: UInt64) -> Bool {
    if let stable, stable.slot == slot {
      return stable.endorsements.contains { $0.replica == replica }
    }
    return votes[slot]?[replica] != nil
  }

  /// The slot of a replica's latest vote above the stable checkpoint.
  func lastUnstableVoteSlot(of replica: UInt16) -> UInt64? {
    votes.elements.last { $0.value[replica] != nil }?.key
  }

  func matchingSignatures(slot: UInt64, execution: Digest, state: Digest) -> [ReplicaSignature] {
    (votes[slot]?.values ?? []).filter { $0.body.execution == execution && $0.body.state == state }
      .map { ReplicaSignature(replica: $0.body.replica, signature: $0.signature) }
  }

  mutating func recordVote(_ vote: CheckpointVote) {
    let slot = vote.body.slot
    let replica = vote.body.replica
    if !hasVote(of: replica, for: slot) { votes[slot, default: OrderedMap()][replica] = vote }
  }

  /// Adds a late vote to the stable checkpoint's proof, so that a repetition can be recognised.
  mutating func addVoteToStableProof(_ vote: CheckpointVote) {
    guard let proof = stable, proof.voteBody(of: vote.body.replica) == vote.body else { return }
    stable?.endorsements = proof.endorsements.adding(vote.signature, of: vote.body.replica)
  }

  mutating func markStable(_ proof: CheckpointProof) {
    stable = proof
    if let slot = ahead?.slot, slot <= proof.slot { ahead = nil }
    votes.removeAll { $0.key <= proof.slot }
  }
}

// A quorum of matching CHECKPOINTs advances the window (Castro and Liskov, §4.3).
extension PBFTReplica {
  /// Sends the votes that have waited for ``ReplicatedApplication/lastDisposableSlot``.
  ///
  /// - Parameters:
  ///   - slot: That number's earlier value.
  ///   - context: Sends the votes.
  public mutating func voteForCheckpoints(after slot: UInt64, _ context: inout Context<S>) {
    let last = min(application.lastDisposableSlot, log.lastDurable)
    guard slot < last else { return }
    for next in slot + 1...last
    where configuration.isCheckpointSlot(next) && !checkpoints.hasVote(of: id, for: next) {
      voteForCheckpoint(next, &context)
    }
  }

  mutating func voteForCheckpoint(_ slot: UInt64, _ context: inout Context<S>) {
    guard slot > window.lowMark, slot <= application.lastDisposableSlot,
      let vote = log.signCheckpointVote(for: slot, &context)
    else { return }
    checkpoints.recordVote(vote)
    broadcast(.checkpoint(vote), &context)
    stabiliseCheckpointOnQuorum(slot, &context)
  }

  mutating func receive(
    checkpoint vote: CheckpointVote, from sender: NodeID, _ context: inout Context<S>
  ) {
    let body = vote.body
    let isRepeated = checkpoints.hasVote(of: body.replica, for: body.slot)
    if body.slot < window.lowMark || isRepeated && body.slot == window.lowMark {
      // The peer has missed the quorum's votes.
      return sendStableCheckpoint(to: sender, &context)
    }
    guard !isRepeated, configuration.isCheckpointSlot(body.slot), body.epoch == epoch,
      body.replica != id,
      configuration.verify(vote, .checkpoint, by: body.replica, &context)
    else { return }
    if body.slot == window.lowMark { return checkpoints.addVoteToStableProof(vote) }
    if body.slot > window.highMark {
      return recordPeerStoredSlot(body.slot, of: body.replica, &context)
    }
    checkpoints.recordVote(vote)
    stabiliseCheckpointOnQuorum(body.slot, &context)
  }

  mutating func receive(stableCheckpoint proof: CheckpointProof, _ context: inout Context<S>) {
    guard proof.slot > max(window.lowMark, checkpoints.ahead?.slot ?? 0),
      configuration.isValid(proof, &context)
    else { return }
    checkpoints.ahead = proof
    stabiliseCheckpointOnQuorum(proof.slot, &context)
    guard checkpoints.ahead != nil else { return }
    armResendTimer(&context)
    // Advance an exhausted window at once. Under load, the next proof would arrive before this
    // proof's slot is durable, and the replica would never vote again.
    if max(proof.slot, log.lastExecuted) > window.highMark {
      adoptCheckpoint(proof, &context)
      writeSnapshotIfDue(&context)
    }
  }

  /// Makes a checkpoint stable if it is durable here and a quorum has the same state.
  mutating func stabiliseCheckpointOnQuorum(_ slot: UInt64, _ context: inout Context<S>) {
    if slot == window.lowMark { return finaliseStableCheckpoint(&context) }
    guard configuration.isCheckpointSlot(slot), slot > window.lowMark, slot <= log.lastDurable,
      let entry = log[slot]
    else { return }
    let execution = entry.execution
    let state = entry.header.state
    if let proof = checkpoints.ahead, proof.slot == slot {
      checkpoints.ahead = nil
      if proof.execution == execution, proof.state == state {
        return makeCheckpointStable(proof, &context)
      }
    }
    let votes = checkpoints.matchingSignatures(slot: slot, execution: execution, state: state)
    guard votes.count >= configuration.quorum else { return }
    makeCheckpointStable(
      CheckpointProof(entry.header, execution: execution, endorsements: votes), &context)
  }

  private mutating func makeCheckpointStable(_ proof: CheckpointProof, _ context: inout Context<S>)
  {
    adoptCheckpoint(proof, &context)
    if mutant(.forgetsLedger) { deleteStoredSlots(through: proof.slot, &context) }
    writeSnapshotIfDue(&context)
    propose(&context)
    acceptProposals(&context)
  }

  /// Advances the window to a stable checkpoint, even if the replica must still fetch up to it.
  mutating func adoptCheckpoint(_ proof: CheckpointProof, _ context: inout Context<S>) {
    guard proof.slot > window.lowMark else { return }
    window.advanceLowMark(to: proof.slot)
    checkpoints.markStable(proof)
    logStableCheckpoint(&context)
    discardSnapshots(below: proof.slot)
    finaliseStableCheckpoint(&context)
    if proof.slot > log.lastExecuted { armResendTimer(&context) }
  }

  mutating func logStableCheckpoint(_ context: inout Context<S>) {
    if mutant(.skipWAL) { return }
    if let proof = checkpoints.stable { writeRecord(.stable(proof), &context) }
  }
}
