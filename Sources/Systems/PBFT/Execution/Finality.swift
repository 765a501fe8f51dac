import NocturneKit

// A slot is final once a quorum reports, by ANCHOR messages, that it has stored the same result.
extension PBFTReplica {
  mutating func receive(anchor: Anchor, from sender: NodeID, _ context: inout Context<S>) {
    let body = anchor.body
    guard body.epoch == epoch, isPeer(body.replica) else { return }
    let index = window.allocateIndex(body.slot)
    let isRepeated =
      index.map { window.slots[$0].anchors.hasVoted(body.replica) }
      ?? (body.slot <= peerProgress.heights[Int(body.replica)])
    if isRepeated {
      recordProgressReport(from: sender, &context)
      // A peer repeats its ANCHOR when it has missed those of the quorum.
      if body.slot <= log.lastFinal { sendAnchors(from: body.slot, to: sender, &context) }
      return
    }
    guard configuration.verify(anchor, .anchor, by: body.replica, &context) else { return }
    recordPeerStoredSlot(body.slot, of: body.replica, &context)
    recordProgressReport(from: sender, &context)
    guard let index else { return }
    window.slots[index].anchors.add(Vote(anchor))
    finaliseIfStoredByQuorum(body.slot, &context)
  }

  /// Handles ANCHORs that a peer forwards. They show their signers' progress, and a quorum of them
  /// makes a slot final.
  mutating func receive(forwardedAnchors anchors: [Anchor], _ context: inout Context<S>) {
    for anchor in anchors {
      let replica = anchor.body.replica
      let slot = anchor.body.slot
      guard isPeer(replica), anchor.body.epoch == epoch, slot > peerProgress.heights[Int(replica)],
        configuration.verify(anchor, .anchor, by: replica, &context)
      else { continue }
      recordPeerStoredSlot(slot, of: replica, &context)
    }
    guard let body = anchors.first?.body, body.slot > log.lastFinal, body.epoch == epoch,
      log[body.slot]?.execution == body.execution,
      anchors.allSatisfy({ $0.body.slot == body.slot && $0.body.execution == body.execution })
    else { return }
    let endorsements = anchors.map {
      ReplicaSignature(replica: $0.body.replica, signature: $0.signature)
    }
    guard
      configuration.verifyQuorum(
        endorsements, size: configuration.anchorQuorum, .anchor, &context, body: body.naming)
    else { return }
    log.setFinalityProof(FinalityProof(kind: .anchors, endorsements: endorsements), for: body.slot)
    finaliseIfStoredByQuorum(body.slot, &context)
  }

  mutating func finaliseIfStoredByQuorum(_ slot: UInt64, _ context: inout Context<S>) {
    guard slot > log.lastFinal, slot <= log.lastDurable, let entry = log.index(of: slot) else {
      return
    }
    if let proof = log.entries[entry].proof { return finaliseSlots(through: slot, proof, &context) }
    let execution = log.entries[entry].execution
    guard let index = window.allocateIndex(slot),
      window.slots[index].anchors.voteCount(for: execution) >= configuration.anchorQuorum
    else { return }
    let endorsements = window.slots[index].anchors.signatures(of: execution)
    finaliseSlots(
      through: slot, FinalityProof(kind: .anchors, endorsements: endorsements), &context)
  }

  mutating func finaliseStableCheckpoint(_ context: inout Context<S>) {
    guard let stable = checkpoints.stable, stable.slot > log.lastFinal,
      stable.slot <= log.lastDurable,
      log[stable.slot]?.execution == stable.execution
    else { return }
    let proof = FinalityProof(kind: .checkpoints, endorsements: stable.endorsements)
    finaliseSlots(through: stable.slot, proof, &context)
  }

  private mutating func finaliseSlots(
    through last: UInt64, _ proof: FinalityProof, _ context: inout Context<S>
  ) {
    let first = max(log.lastFinal, log.base) + 1
    log.setFinalityProof(proof, for: last)
    log.markFinal(through: last)
    for slot in first...last {
      emit(.phaseEnded(.anchor, slot: slot), &context)
      application.didFinalise(slot, isCatchingUp: isCatchingUp(at: slot), &log, &context)
    }
  }
}
