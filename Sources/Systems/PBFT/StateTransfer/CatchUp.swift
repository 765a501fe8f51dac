import NocturneKit

// A replica that lags fetches decided slots. Further behind, it installs a snapshot, and then
// backfills the skipped slots.
//
// Source: Castro and Liskov, *Practical Byzantine Fault Tolerance and Proactive Recovery* (ACM TOCS
// 2002), §5.3, with the state in one piece.
extension PBFTReplica {
  // MARK: Detecting a lag

  /// The highest slot that some correct replica is known to have executed.
  var clusterHeight: UInt64 {
    max(
      peerProgress.highestConfirmedSlot(faults: configuration.faults), checkpoints.ahead?.slot ?? 0,
      window.lowMark)
  }

  mutating func recordPeerStoredSlot(
    _ slot: UInt64, of replica: UInt16, _ context: inout Context<S>
  ) {
    guard slot > peerProgress.heights[Int(replica)] else { return }
    peerProgress.heights[Int(replica)] = slot
    guard slot > log.lastExecuted, case let target = clusterHeight, target > log.lastExecuted else {
      return
    }
    armResendTimer(&context)
    // In these cases, waiting for the primary cannot help.
    if target > window.highMark || !views.isActive || window[target]?.proposal != nil {
      fetchMissingSlotsEarly(upTo: target, &context)
    }
  }

  /// Fetches at once if three or more slots are missing. For fewer, it only shortens the resend
  /// timer, because the votes may just be late.
  private mutating func fetchMissingSlotsEarly(upTo target: UInt64, _ context: inout Context<S>) {
    if log.lastExecuted >= peerProgress.overdueSlot {
      peerProgress.overdueSlot = target
      context.setTimer(pbft: .resend, after: Ticks(configuration.timeouts.resend.microseconds / 8))
    }
    guard target - log.lastExecuted >= 3 else { return }
    let requested = peerProgress.fetchTarget
    if log.lastExecuted >= requested || target >= requested.saturatingSum(with: SlotRange.maxCount)
    {
      fetchMissingSlots(&context)
    }
  }

  /// Asks silent peers for their last stored slot. This replica may have lost its disk.
  func probeSilentPeers(_ context: inout Context<S>) {
    context.broadcast(
      pbft: .fetch(SlotRange(first: 0, last: 0, view: view)), to: peerProgress.silent)
  }

  /// Records that a peer has reported its progress. A stalled replica then fetches at once.
  mutating func recordProgressReport(from peer: NodeID, _ context: inout Context<S>) {
    guard peerProgress.silent.contains(peer) else { return }
    peerProgress.silent.remove(peer)
    guard resendTimer.attempt > 0, clusterHeight > log.lastExecuted else { return }
    fetchSlots(from: peer, &context)
    restartResendTimer(&context)
  }

  // MARK: Slots

  mutating func fetchMissingSlots(_ context: inout Context<S>) {
    if mutant(.neverFetches) { return }
    let next = log.lastExecuted + 1
    let isDecided =
      window[next]?.decision != nil
      || window[next]?.commits.voteWithQuorum(quorum: configuration.voteQuorum) != nil
    guard configuration.replicaCount > 1, clusterHeight >= next || isDecided || isInStaleView else {
      return
    }
    var peer = peerProgress.rotateToNextPeer(of: id)
    // If f + 1 peers report the slot as stored, one of them is correct: skip the other peers.
    if peerProgress.highestConfirmedSlot(faults: configuration.faults) >= next {
      while peerProgress.heights[Int(peer.index)] < next {
        peer = peerProgress.rotateToNextPeer(of: id)
      }
    }
    fetchSlots(from: peer, &context)
  }

  private mutating func fetchSlots(from peer: NodeID, _ context: inout Context<S>) {
    let first = log.lastExecuted + 1
    peerProgress.fetchTarget = max(first, clusterHeight)
    let last = min(peerProgress.fetchTarget, log.lastExecuted + SlotRange.maxCount)
    // During a view change, name the previous view so that the peer sends the NEWVIEW.
    let view = views.isActive || view == 0 ? view : view - 1
    context.send(pbft: .fetch(SlotRange(first: first, last: last, view: view)), to: peer)
  }

  mutating func receive(
    slots transfer: SlotTransfer<S>, from sender: NodeID, _ context: inout Context<S>
  ) {
    guard transfer.headers.isEmpty else {
      return receive(backfill: transfer, from: sender, &context)
    }
    let before = log.lastExecuted
    for record in transfer.records where record.batch.slot == log.lastExecuted + 1 {
      guard executeFetchedSlot(record, &context) else { break }
    }
    if let proof = transfer.stable { receive(stableCheckpoint: proof, &context) }
    receive(forwardedAnchors: transfer.anchors, &context)
    resume(&context)
    if transfer == SlotTransfer() { recordProgressReport(from: sender, &context) }
    if log.lastExecuted > before, clusterHeight > log.lastExecuted { fetchMissingSlots(&context) }
  }

  /// Returns false if the record is invalid, or if the application cannot execute it yet.
  private mutating func executeFetchedSlot(_ record: SlotRecord<S>, _ context: inout Context<S>)
    -> Bool
  {
    let batch = record.batch
    let digest = context.hash(batch, .batch)
    guard let hashes = batch.commandHashesIfSorted(&context), batch.epoch == epoch,
      configuration.hasCommitCertificate(record, digest: digest, &context)
    else { return false }
    let decision = DecidedBatch(
      value: HashedBatch(digest: digest, batch: batch), commandHashes: hashes,
      certificate: record.certificate)
    emit(.decided(slot: batch.slot, batch: digest), &context)
    guard application.canExecute(batch, &context) else {
      // Keep the decision for `resume`. A slot outside the window is fetched again.
      if let index = window.allocateIndex(batch.slot) { window.slots[index].decision = decision }
      return false
    }
    execute(decision, isFetched: true, &context)
    return true
  }

  // MARK: Snapshots

  mutating func receive(snapshot: Snapshot<S>, _ context: inout Context<S>) {
    guard snapshot.proof.slot > log.lastExecuted, snapshots.incoming == nil,
      isValid(snapshot, &context)
    else { return }
    install(snapshot, &context)
    snapshots.incoming = snapshot
    emit(.executed(slot: log.lastExecuted, execution: log.lastExecution), &context)
    updateRequestTimer(&context)
    adoptCheckpoint(snapshot.proof, &context)
    restartResendTimer(&context)
    writeRecord(.snapshot(snapshot), &context)
    resume(&context)
    if clusterHeight > log.lastExecuted { fetchMissingSlots(&context) }
  }

  private func isValid(_ snapshot: Snapshot<S>, _ context: inout Context<S>) -> Bool {
    guard snapshot.isConsistent, configuration.isValid(snapshot.proof, &context) else {
      return false
    }
    if mutant(.transferUnchecked) { return true }
    return snapshot.hasCertifiedHeader(&context)
      && application.digest(of: snapshot.state, &context) == snapshot.proof.state
  }

  mutating func install(_ snapshot: Snapshot<S>, _ context: inout Context<S>) {
    log.skip(to: snapshot.proof, keepsHistory: configuration.retention == 0)
    snapshots = SnapshotCache(states: [.init(state: snapshot.state, header: snapshot.header)])
    application.install(snapshot, status)
    emit(.logTruncated, &context)
  }

  mutating func didStoreSnapshot(at slot: UInt64, _ context: inout Context<S>) {
    emit(.snapshotStored(slot: slot), &context)
    guard let proof = snapshots.incoming?.proof, proof.slot == slot else {
      return compactLog(through: slot, &context)
    }
    snapshots.incoming = nil
    log.markSnapshotDurable(at: slot)
    emit(.durable(slot: slot, execution: proof.execution), &context)
    emit(.height(slot: slot), &context)
    announceDurableSlots(&context)
    requestSkippedSlots(from: NodeID(Int(id) + 1), &context)
  }

  // MARK: Backfill

  /// The first slot that a state transfer skipped; nil if there is nothing to backfill.
  var firstSlotOfGap: UInt64? {
    let held = UInt64(log.entriesBeforeGap.count)
    return configuration.retention == 0 && held < log.base ? held + 1 : nil
  }

  /// Asks a peer for slots that a state transfer skipped, newest first. By default peers take
  /// turns.
  mutating func requestSkippedSlots(from preferred: NodeID? = nil, _ context: inout Context<S>) {
    guard snapshots.incoming == nil, let gapStart = firstSlotOfGap else { return }
    let first = max(gapStart, log.base - min(log.base, SlotRange.maxCount) + 1)
    let peer =
      if let preferred, isPeer(preferred.index) { preferred } else {
        peerProgress.rotateToNextPeer(of: id)
      }
    let range = SlotRange(first: first, last: log.base, view: view, wantsHeaders: true)
    context.send(pbft: .fetch(range), to: peer)
    armResendTimer(&context)
  }

  /// Verifies old slots by following the hash chain backwards from the base of the log.
  private mutating func receive(
    backfill transfer: SlotTransfer<S>, from sender: NodeID, _ context: inout Context<S>
  ) {
    guard transfer.records.count == transfer.headers.count, let gapStart = firstSlotOfGap else {
      return
    }
    var verified: [LogEntry<S>] = []
    var slot = log.base
    var execution = log.baseExecution
    for (record, header) in zip(transfer.records, transfer.headers).reversed()
    where slot >= gapStart {
      let digest = context.hash(record.batch, .batch)
      guard record.batch.slot == slot, header.slot == slot, header.digest(&context) == execution,
        header.batch == digest,
        // After a fork the two parts do not fit. The gap then stays open, and is fetched again.
        slot > gapStart
          || header.previous == log.entriesBeforeGap.last?.execution ?? header.previous,
        header.outcomes
          == record.outcomeMerkleTree(chain: configuration.chain, context.hashCache).root,
        // Earlier epochs certified the slots up to `origin`, and the governors the next one.
        epoch > 0 && slot <= configuration.origin + 1
          || configuration.hasCommitCertificate(record, digest: digest, &context)
      else { break }
      verified.append(
        LogEntry(record: record, header: header, execution: execution, isFetched: true))
      writeRecord(.slot(record), &context)
      slot -= 1
      execution = header.previous
    }
    if verified.isEmpty { return }
    log.prepend(verified.reversed())
    requestSkippedSlots(from: sender, &context)
  }
}
