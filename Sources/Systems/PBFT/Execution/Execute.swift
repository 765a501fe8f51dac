import NocturneKit

// Decided slots are executed in order and stored. An ANCHOR message then reports this to the peers.
extension PBFTReplica {
  mutating func executeDecidedSlots(_ context: inout Context<S>) {
    while let index = window.allocateIndex(log.lastExecuted + 1),
      let decision = window.slots[index].decision
    {
      guard application.canExecute(decision.value.batch, &context) else {
        return armResendTimer(&context)
      }
      execute(decision, isFetched: false, &context)
    }
  }

  mutating func execute(_ decision: DecidedBatch<S>, isFetched: Bool, _ context: inout Context<S>) {
    var batch = decision.value.batch
    if mutant(.ownClock), !isFetched { batch.time = context.now.microseconds }
    if mutant(.ownClockOnTransfer), isFetched { batch.time = context.now.microseconds }
    let result = application.execute(batch, hashes: decision.commandHashes, status, &context)
    let record = SlotRecord(
      batch: decision.value.batch, certificate: decision.certificate, outcomes: result.outcomes)
    appendToLog(
      record, digest: decision.value.digest, state: result.state, isFetched: isFetched, &context)
    updateBackoff(after: decision, at: context.now)
    updateRequestTimer(&context)
    emit(.executed(slot: batch.slot, execution: log.lastExecution), &context)
    armResendTimer(&context)
    writeRecord(.slot(record), &context)
    if mutant(.showBeforeDurable) { announceStoredSlot(batch.slot, &context) }
  }

  /// Extends the hash chain by the slot that the application has just executed.
  mutating func appendToLog(
    _ record: SlotRecord<S>, digest: Digest, state: Digest, isFetched: Bool = false,
    _ context: inout Context<S>
  ) {
    let header = ExecutionHeader(
      epoch: record.batch.epoch, slot: log.lastExecuted + 1, previous: log.lastExecution,
      batch: digest,
      outcomes: record.outcomeMerkleTree(chain: configuration.chain, context.hashCache).root,
      state: state
    )
    log.append(
      LogEntry(
        record: record, header: header, execution: header.digest(&context), isFetched: isFetched))
    let needsSnapshots = configuration.replicaCount > 1 || configuration.retention > 0
    if needsSnapshots, configuration.isCheckpointSlot(header.slot) {
      snapshots.states.append(CheckpointState(state: application.state, header: header))
    }
  }

  private mutating func updateBackoff(after decision: DecidedBatch<S>, at now: Ticks) {
    guard backoff.doublings > 0 else { return }
    // If the view decided another batch than its primary sent here, the primary has equivocated.
    if decision.certificate.view == view, let proposal = window[log.lastExecuted]?.proposal,
      proposal.body.batch != decision.value.digest
    {
      backoff.useInitialTimeouts()
    }
    if isActiveBackup {
      backoff.shrinkTimeoutsIfFast(
        timerStart: views.requestTimerStart, at: now, configuration.timeouts)
    }
  }

  mutating func didStoreSlot(_ slot: UInt64, _ context: inout Context<S>) {
    log.markDurable(slot)
    // A state transfer may have passed the slot while it was being written.
    guard slot > log.base else { return emitSlotDurableEvents(slot, &context) }
    if slot <= log.lastDurable, let backfilled = log[slot] {
      emit(.durable(slot: slot, execution: backfilled.execution), &context)
    }
    announceDurableSlots(&context)
  }

  mutating func announceDurableSlots(_ context: inout Context<S>) {
    let before = log.lastDurable
    while log.advanceLastDurableSlot() {
      let slot = log.lastDurable
      emitSlotDurableEvents(slot, &context)
      announceStoredSlot(slot, &context)
      finaliseIfStoredByQuorum(slot, &context)
      stabiliseCheckpointOnQuorum(slot, &context)
    }
    if log.lastDurable > before { emit(.height(slot: log.lastDurable), &context) }
  }

  mutating func emitSlotDurableEvents(_ slot: UInt64, _ context: inout Context<S>) {
    guard let execution = log.entryIncludingBeforeGap(slot)?.execution else { return }
    emit(.phaseEnded(.store, slot: slot), &context)
    emit(.durable(slot: slot, execution: execution), &context)
  }

  /// Reports a stored slot to the peers and the application. Sends a CHECKPOINT if one is due.
  private mutating func announceStoredSlot(_ slot: UInt64, _ context: inout Context<S>) {
    if mutant(.showBeforeDurable), slot <= log.lastDurable { return }
    if !isCatchingUp(at: slot), let anchor = log.signAnchor(for: slot, &context) {
      if let index = window.allocateIndex(slot) { window.slots[index].anchors.add(Vote(anchor)) }
      emit(.anchored(slot: slot, execution: anchor.body.execution), &context)
      broadcast(.anchor(anchor), &context)
      application.didCommit(slot, &log, &context)
    }
    if configuration.isCheckpointSlot(slot) { voteForCheckpoint(slot, &context) }
  }

  /// Whether the slot is of an earlier epoch, or was fetched and the cluster is already past it.
  func isCatchingUp(at slot: UInt64) -> Bool {
    if slot <= configuration.origin { return true }
    guard let index = log.index(of: slot) else { return false }
    return log.entries[index].isFetched && slot < clusterHeight
  }
}
