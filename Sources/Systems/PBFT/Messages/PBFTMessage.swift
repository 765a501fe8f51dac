import NocturneKit

/// The messages between replicas.
@Canonical
@Labelled(
  "PREPREPARE", "PREPARE", "COMMIT", "ANCHOR", "CHECKPOINT", "VIEWCHANGE", "NEWVIEW", "FETCHBATCH",
  "BATCH", "FETCH", "SLOTS", "STATE", "HAVE", "WANT")
public enum PBFTMessage<S: PBFTSystem>: Labelled {
  case prePrepare(Proposal<S>)
  case prepare(PhaseVote)
  case commit(PhaseVote)

  case anchor(Anchor)
  case checkpoint(CheckpointVote)

  case viewChange(ViewChange)
  case newView(NewView)
  /// Asks for a batch that a NEWVIEW names by its digest.
  case fetchBatch(BatchID)
  case batch(Batch<S>)

  /// Asks for decided slots. The answer is SLOTS, or STATE if the sender is far behind.
  case fetch(SlotRange)
  case slots(SlotTransfer<S>)
  indirect case state(Snapshot<S>)

  indirect case have(DataOffer)
  indirect case want(DataOffer)

  public var view: UInt32 {
    switch self {
    case .prePrepare(let proposal): proposal.body.view
    case .prepare(let ballot), .commit(let ballot): ballot.body.view
    case .viewChange(let change): change.body.newView
    case .newView(let newView): newView.body.newView
    case .anchor, .checkpoint, .fetchBatch, .batch, .fetch, .slots, .state, .have, .want: 0
    }
  }

  public var slot: UInt64 {
    switch self {
    case .prePrepare(let proposal): proposal.body.slot
    case .prepare(let ballot), .commit(let ballot): ballot.body.slot
    case .anchor(let anchor): anchor.body.slot
    case .checkpoint(let vote): vote.body.slot
    case .viewChange(let change): change.body.stableSlot
    case .newView(let newView): newView.body.proposals.first?.body.slot ?? 0
    case .fetchBatch(let id): id.slot
    case .batch(let batch): batch.slot
    case .fetch(let range): range.first
    case .slots(let transfer): transfer.records.first?.batch.slot ?? 0
    case .state(let snapshot): snapshot.proof.slot
    case .have, .want: 0
    }
  }
}

/// A replica's timers. ``PBFTTimeouts`` has their durations.
@Canonical
@Labelled("resend", "request", "view-change")
public enum PBFTTimer: Labelled {
  case resend, request, viewChange
}
