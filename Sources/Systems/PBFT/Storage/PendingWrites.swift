import NocturneKit

/// A write that is in flight, or that has failed and must be retried.
@Canonical
struct PendingWrite: Canonical {
  enum Kind: UInt8, Canonical {
    case accepted, prepared, slot, stable, viewChange, newView, snapshot
    /// A second copy of a VIEWCHANGE or NEWVIEW, which lets the write-ahead log be truncated.
    case viewCopy

    var store: StoreID { self == .slot || self == .snapshot ? .ledger : .wal }
  }

  let ticket: WriteTicket
  let kind: Kind
  let slot: UInt64
  let view: UInt32
  var hasFailed = false
}

/// A replica's unfinished writes, oldest first.
@Canonical
struct PendingWrites: Canonical {
  private(set) var all: [PendingWrite] = []
  /// The durable record from which recovery would restore the view. Truncation must keep it.
  var viewRecord: WriteTicket?
  /// The slot of the last durable checkpoint record. Recovery starts the window there.
  var loggedCheckpoint: UInt64 = 0

  func contains(_ kind: PendingWrite.Kind) -> Bool { all.contains { $0.kind == kind } }

  func hasFailedVote(above slot: UInt64) -> Bool {
    all.contains {
      $0.hasFailed && $0.slot > slot && ($0.kind == .accepted || $0.kind == .prepared)
    }
  }

  mutating func add(_ write: PendingWrite) { all.append(write) }

  mutating func remove(_ ticket: WriteTicket) -> PendingWrite? {
    all.firstIndex { $0.ticket == ticket }.map { all.remove(at: $0) }
  }

  mutating func removeAll(in store: StoreID) { all.removeAll { $0.kind.store == store } }

  /// Marks a write for a retry. Returns false if the write is not one of PBFT's.
  mutating func markFailed(_ ticket: WriteTicket) -> Bool {
    guard let index = all.firstIndex(where: { $0.ticket == ticket }) else { return false }
    all[index].hasFailed = true
    return true
  }

  mutating func removeFailed() -> [PendingWrite] {
    defer { all.removeAll { $0.hasFailed } }
    return all.filter { $0.hasFailed }
  }
}

extension PBFTReplica {
  /// Starts a write. The protocol continues in `writeCompleted`.
  mutating func writeRecord(
    _ record: PBFTRecord<S>, as kind: PendingWrite.Kind? = nil, _ context: inout Context<S>
  ) {
    let kind = kind ?? record.writeKind
    let slot = record.slot
    let ticket = context.write(S.wrap(record: record), to: kind.store)
    writes.add(PendingWrite(ticket: ticket, kind: kind, slot: slot, view: record.view))
    if kind == .slot { log.setWriteTicket(ticket, for: slot) }
    if kind == .accepted || kind == .prepared, let index = window.allocateIndex(slot),
      window.slots[index].firstWrite == nil
    {
      window.slots[index].firstWrite = ticket
    }
  }

  mutating func writeCompleted(_ ticket: WriteTicket, _ context: inout Context<S>) {
    guard var write = writes.remove(ticket) else { return }
    let recoveredHighMark =
      max(writes.loggedCheckpoint, configuration.origin) + configuration.window
    switch write.kind {
    case .accepted where write.slot > recoveredHighMark,
      .prepared where write.slot > recoveredHighMark:
      // The checkpoint is not durable yet, so recovery would drop this record. The vote must wait.
      write.hasFailed = true
      writes.add(write)
      armResendTimer(&context)
    case .accepted: didLogProposal(write.slot, in: write.view, &context)
    case .prepared: didLogPrepared(write.slot, in: write.view, &context)
    case .slot: didStoreSlot(write.slot, &context)
    case .stable:
      writes.loggedCheckpoint = write.slot
      truncateWAL(before: ticket, &context)
      // With several cores, a vote's write can overtake this one. It need not wait for the timer.
      if writes.hasFailedVote(above: recoveredHighMark) { retryFailedWrites(&context) }
    case .snapshot: didStoreSnapshot(at: write.slot, &context)
    case .viewChange:
      if views.lastNewView == nil { writes.viewRecord = ticket }
      didLogViewChange(to: write.view, &context)
    case .newView:
      if write.view == view { writes.viewRecord = ticket }
      didLogNewView(write.view, &context)
    case .viewCopy:
      if write.view == views.lastNewView?.body.newView ?? 0 { writes.viewRecord = ticket }
    }
  }

  /// Repeats the failed writes that are still needed.
  mutating func retryFailedWrites(_ context: inout Context<S>) {
    for failed in writes.removeFailed() {
      switch failed.kind {
      case .accepted:
        if let slot = window[failed.slot], slot.stage == .accepted, let proposal = slot.proposal {
          writeRecord(.accepted(proposal), &context)
        }
      case .prepared:
        if let slot = window[failed.slot], slot.stage == .prepared, let prepared = slot.prepared {
          writeRecord(.prepared(prepared), &context)
        }
      case .slot: if let entry = log[failed.slot] { writeRecord(.slot(entry.record), &context) }
      case .stable: logStableCheckpoint(&context)
      case .snapshot:
        if let snapshot = snapshots.incoming { writeRecord(.snapshot(snapshot), &context) }
      case .viewChange: if failed.view == view, !views.isActive { logViewChange(&context) }
      case .newView: if let newView = views.pendingNewView { logNewView(newView, &context) }
      case .viewCopy: break  // The next stable checkpoint makes a new copy.
      }
    }
  }
}
