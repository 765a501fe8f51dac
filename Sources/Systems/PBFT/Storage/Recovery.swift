import NocturneKit

// Crash recovery. A restarted replica never contradicts a vote that it has logged.
extension PBFTReplica {
  mutating func start(from durable: [S.Record], _ context: inout Context<S>) {
    context.measure(.voted(slots: 0))
    peerProgress.silent = peers
    if mutant(.neverFetches) { peerProgress.silent = NodeSet() }
    // On timeout, the replica asks for the progress of the peers that have not reported it.
    if durable.isEmpty, configuration.replicaCount > 1 { armResendTimer(&context) }
    restoreState(from: durable.compactMap { S.unwrap(record: $0) }, &context)
    if !durable.isEmpty { rejoinCluster(&context) }
  }

  // MARK: Restoring the state

  /// Rebuilds the log, the view and the votes. Unlike a start, it does not contact the peers.
  package mutating func restoreState(from records: [PBFTRecord<S>], _ context: inout Context<S>) {
    var stable: CheckpointProof?
    for case .stable(let proof) in records where proof.slot > stable?.slot ?? 0 { stable = proof }
    restoreLog(from: records, stableSlot: stable?.slot ?? 0, &context)
    if let stable { restoreCheckpoint(stable) }
    emit(.logReplayed, &context)
    window.acceptedThrough = log.lastExecuted
    restoreViewAndVotes(from: records, &context)
    emit(.view(view), &context)
    emit(.height(slot: log.lastDurable), &context)
  }

  /// Executes the stored slots again. Starts from a snapshot only if that reaches a later slot.
  mutating func restoreLog(
    from records: [PBFTRecord<S>], stableSlot: UInt64, _ context: inout Context<S>
  ) {
    var slots: [SlotRecord<S>] = []
    var stored: [Snapshot<S>] = []
    for case .slot(let slot) in records { slots.append(slot) }
    for case .snapshot(let snapshot) in records { stored.append(snapshot) }
    // A backfill writes slots out of order.
    slots.sort { $0.batch.slot < $1.batch.slot }
    stored.sort { $0.proof.slot < $1.proof.slot }
    func lastReplayableSlot(from start: UInt64) -> UInt64 {
      slots.reduce(start) { $1.batch.slot == $0 + 1 ? $0 + 1 : $0 }
    }
    let best = stored.max {
      lastReplayableSlot(from: $0.proof.slot) < lastReplayableSlot(from: $1.proof.slot)
    }
    if let best, lastReplayableSlot(from: best.proof.slot) > lastReplayableSlot(from: 0) {
      install(best, &context)
      log.markSnapshotDurable(at: best.proof.slot)
    }
    for record in slots where record.batch.slot == log.lastExecuted + 1 {
      replayStoredSlot(record, &context)
      discardSnapshots(below: stableSlot)
    }
  }

  private mutating func replayStoredSlot(_ record: SlotRecord<S>, _ context: inout Context<S>) {
    let batch = record.batch
    guard let hashes = batch.commandHashesIfSorted(&context) else { return }
    let state = application.execute(batch, hashes: hashes, status, &context).state
    appendToLog(record, digest: context.hash(batch, .batch), state: state, &context)
    log.markDurable(batch.slot)
    _ = log.advanceLastDurableSlot()
    // Report the slot again: the crash may have come before the store's acknowledgement.
    emit(.executed(slot: batch.slot, execution: log.lastExecution), &context)
    emitSlotDurableEvents(batch.slot, &context)
  }

  private mutating func restoreCheckpoint(_ proof: CheckpointProof) {
    window.advanceLowMark(to: proof.slot)
    writes.loggedCheckpoint = proof.slot
    checkpoints.markStable(proof)
    discardSnapshots(below: proof.slot)
    // A checkpoint that was adopted from a peer can be ahead of the log.
    guard log[proof.slot]?.execution == proof.execution else { return }
    log.setFinalityProof(
      FinalityProof(kind: .checkpoints, endorsements: proof.endorsements), for: proof.slot)
    log.markFinal(through: proof.slot)
  }

  private mutating func restoreViewAndVotes(
    from records: [PBFTRecord<S>], _ context: inout Context<S>
  ) {
    var newView: NewView?
    var change: ViewChange?
    for case .newView(let next) in records where next.body.newView > newView?.body.newView ?? 0 {
      newView = next
    }
    for case .viewChange(let next) in records where next.body.newView > change?.body.newView ?? 0 {
      change = next
    }
    if mutant(.forgetsViewOnRestart) {
      newView = nil
      change = nil
    }
    if let newView {
      for record in records where record.view < newView.body.newView {
        restoreEarlierViewVote(record)
      }
      enterView(newView, &context)
    }
    for record in records where record.view == view { restoreCurrentViewVote(record, &context) }
    if let change, change.body.newView > view {
      leaveView(for: change.body.newView, &context)
      views.markViewChangeSent(change)
    }
  }

  /// Restores a batch or prepared certificate of an earlier view, which view changes still need.
  private mutating func restoreEarlierViewVote(_ record: PBFTRecord<S>) {
    if case .accepted(let proposal) = record, let index = window.allocateIndex(record.slot) {
      window.slots[index].leaveView()
      window.slots[index].proposal = proposal
      window.slots[index].isRestored = true
    } else if case .prepared(let certificate) = record,
      let index = window.allocateIndex(record.slot),
      window.slots[index].prepared?.body.view ?? 0 <= record.view
    {
      window.slots[index].prepared = certificate
    }
  }

  /// Restores a vote of the current view. A logged vote may have been sent, so it counts as sent.
  ///
  /// Of two proposals for a slot, the later counts. A restart had dropped the earlier one,
  /// so its vote was never sent.
  private mutating func restoreCurrentViewVote(_ record: PBFTRecord<S>, _ context: inout Context<S>)
  {
    if case .accepted(let proposal) = record, let index = window.allocateIndex(record.slot),
      window.slots[index].stage == .open || window.slots[index].proposal?.body != proposal.body,
      let hashes = proposal.batch.commandHashesIfSorted(&context)
    {
      window.slots[index].proposal = proposal
      window.slots[index].hashes = hashes
      window.slots[index].stage = .voted
      window.slots[index].isRestored = true
    } else if case .prepared(let certificate) = record,
      let index = window.allocateIndex(record.slot),
      window.slots[index].stage == .voted, window.slots[index].proposal?.body == certificate.body
    {
      window.slots[index].stage = .committed
      window.slots[index].prepared = certificate
      for vote in certificate.endorsements {
        let ballot = PhaseVote(
          body: certificate.body.voteBody(of: vote.replica), signature: vote.signature)
        window.slots[index].prepares.add(Vote(ballot))
      }
    }
  }

  // MARK: Rejoining the cluster

  private mutating func rejoinCluster(_ context: inout Context<S>) {
    while let index = window.allocateIndex(window.acceptedThrough + 1),
      window.slots[index].stage != .open
    {
      window.acceptedThrough += 1
    }
    if isPrimary, views.isActive, let newView = views.lastNewView {
      broadcast(.newView(newView), &context)
      acceptOwnReproposals(&context)
    }
    resendUnfinishedWork(&context)
    applyRestoredVotes(&context)
    fetchSlotsFromAllPeers(&context)
    armResendTimer(&context)
    acceptProposals(&context)
  }

  /// Counts the restored votes. In a cluster of one replica, they are a quorum.
  private mutating func applyRestoredVotes(_ context: inout Context<S>) {
    for slot in acceptedUnexecutedSlots {
      logCertificateIfPrepared(slot, &context)
      decideIfCommitted(slot, &context)
    }
    let last = log.lastDurable
    if last > log.lastFinal, let index = window.allocateIndex(last),
      let anchor = log.signAnchor(for: last, &context)
    {
      window.slots[index].anchors.add(Vote(anchor))
      finaliseIfStoredByQuorum(last, &context)
    }
    voteForCheckpoint(last - last % configuration.checkpointInterval, &context)
  }

  private func fetchSlotsFromAllPeers(_ context: inout Context<S>) {
    if mutant(.neverFetches) { return }
    let last = log.lastExecuted
    broadcast(.fetch(SlotRange(first: last + 1, last: last + SlotRange.maxCount)), &context)
  }
}
