import NocturneKit

/// The application's state after a checkpoint slot.
@Canonical
struct CheckpointState<S: PBFTSystem>: Canonical {
  let state: S.State
  let header: ExecutionHeader
}

/// The states that a replica keeps in memory for state transfer and log compaction.
@Canonical
struct SnapshotCache<S: PBFTSystem>: Canonical {
  /// Ascending by slot.
  var states: [CheckpointState<S>] = []
  /// A peer's snapshot that is installed but not yet durable.
  var incoming: Snapshot<S>?

  subscript(slot: UInt64) -> CheckpointState<S>? { states.first { $0.header.slot == slot } }
}

// Log compaction: snapshots replace old slots, and stable checkpoints replace old votes.
extension PBFTReplica {
  /// The number of slots between stored snapshots; 0 without compaction.
  private var compactionInterval: UInt64 {
    configuration.retention * configuration.checkpointInterval
  }

  /// A predicate: whether the log will be compacted at a slot.
  private var isCompactionPoint: (UInt64) -> Bool {
    { [interval = compactionInterval, base = log.base] slot in
      interval > 0 && slot > base && (slot - base) % interval == 0
    }
  }

  /// Discards the states below a slot, except those that compaction still needs.
  mutating func discardSnapshots(below slot: UInt64) {
    snapshots.states.removeAll { [isCompactionPoint] in
      $0.header.slot < slot && !isCompactionPoint($0.header.slot)
    }
  }

  /// Writes the latest snapshot that is a full compaction interval below the stable checkpoint.
  mutating func writeSnapshotIfDue(_ context: inout Context<S>) {
    let due = snapshots.states.last {
      let slot = $0.header.slot
      return isCompactionPoint(slot) && slot + compactionInterval <= window.lowMark
        && slot <= log.lastFinal
    }
    guard let due, !writes.contains(.snapshot), let entry = log[due.header.slot] else { return }
    let snapshot = Snapshot<S>(
      state: due.state, header: due.header,
      proof: CheckpointProof(due.header, execution: entry.execution),
      replies: application.cacheReplies(for: due.state, &log, &context))
    writeRecord(.snapshot(snapshot), &context)
  }

  /// Deletes the slots that a durable snapshot replaces.
  mutating func compactLog(through slot: UInt64, _ context: inout Context<S>) {
    guard slot > log.base, slot <= window.lowMark, slot < log.lastDurable else { return }
    deleteStoredSlots(through: slot, &context)
    log.compact(through: slot)
    emit(.logTruncated, &context)
    discardSnapshots(below: window.lowMark)
    writeSnapshotIfDue(&context)
  }

  func deleteStoredSlots(through slot: UInt64, _ context: inout Context<S>) {
    if let ticket = log[slot]?.ticket { context.deleteRecords(upTo: ticket, in: .ledger) }
  }

  /// Truncates the write-ahead log before a checkpoint's record, or the oldest record still needed.
  mutating func truncateWAL(before checkpoint: WriteTicket, _ context: inout Context<S>) {
    guard configuration.retention > 0 else { return }
    var oldestNeeded = checkpoint
    for slot in window.slots where slot.slot > window.lowMark {
      if slot.isRestored { return }
      if let ticket = slot.firstWrite { oldestNeeded = min(oldestNeeded, ticket) }
    }
    for write in writes.all where write.kind.store == .wal && !write.hasFailed {
      oldestNeeded = min(oldestNeeded, write.ticket)
    }
    // The records of a long-lived view would block truncation, so they are copied forward.
    if views.lastNewView != nil || views.ownViewChange != nil {
      guard let viewRecord = writes.viewRecord else { return relogViewChangeRecords(&context) }
      if viewRecord < oldestNeeded {
        relogViewChangeRecords(&context)
        oldestNeeded = viewRecord
      }
    }
    if oldestNeeded.number > 0 {
      context.deleteRecords(upTo: WriteTicket(oldestNeeded.number - 1), in: .wal)
    }
  }

  private mutating func relogViewChangeRecords(_ context: inout Context<S>) {
    guard !writes.contains(.viewCopy) else { return }
    if let newView = views.lastNewView { writeRecord(.newView(newView), as: .viewCopy, &context) }
    if let change = views.ownViewChange, !views.isActive {
      writeRecord(.viewChange(change), as: .viewCopy, &context)
    }
  }
}
