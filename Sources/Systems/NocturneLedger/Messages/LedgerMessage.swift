public import Machine

/// Everything that replicas and clients send to each other.
@Canonical
@Labelled(
  "REQUEST", "PREPREPARE", "PREPARE", "COMMIT", "ANCHOR", "CHECKPOINT", "FETCH", "SLOTS", "NACK",
  "OUTCOME", "DELIVER", "VIEWCHANGE", "NEWVIEW", "STATE", "FETCHBATCH", "BATCH", "HAVE", "WANT")
public enum LedgerMessage: Labelled {
  /// A client's command, from the client or relayed by a replica.
  case request(SignedCommand)
  /// PREPREPARE: the primary's proposal.
  case prePrepare(Proposal)
  /// PREPARE: a backup accepts the proposal.
  case prepare(Ballot)
  /// COMMIT: a replica saw a quorum accept it.
  case commit(Ballot)
  /// ANCHOR: the slot is durable with a replica.
  case anchor(Anchor)
  /// CHECKPOINT: the state of a replica at a checkpoint slot.
  case checkpoint(CheckpointVote)
  /// FETCH: asks for slots.
  case fetch(SlotRange)
  /// SLOTS: gives slots.
  case slots(SlotTransfer)
  /// NACK: a request was not taken.
  case refusal(Refusal)
  /// OUTCOME: to the client of the command.
  indirect case outcome(OutcomeReport)
  /// DELIVER: to a subscriber of the session.
  indirect case deliver(OutcomeReport)
  /// VIEWCHANGE: a replica leaves the views below a new one.
  case viewChange(ViewChange)
  /// NEWVIEW: the new primary begins its view.
  case newView(NewView)
  /// STATE: the state at a stable checkpoint.
  indirect case state(Snapshot)
  /// FETCHBATCH: asks for a batch by its digest.
  case fetchBatch(BatchName)
  /// BATCH: gives a batch.
  case batch(Batch)
  /// HAVE: offers a large body.
  indirect case have(Offer)
  /// WANT: asks for an offered body.
  indirect case want(Offer)

  /// The view of a proposal or vote; otherwise 0.
  public var view: UInt32 {
    switch self {
    case .prePrepare(let proposal): proposal.body.view
    case .prepare(let ballot), .commit(let ballot): ballot.body.view
    case .viewChange(let change): change.body.newView
    case .newView(let begin): begin.body.newView
    case .request, .anchor, .checkpoint, .fetch, .slots, .refusal, .outcome, .deliver, .state,
      .fetchBatch, .batch, .have, .want:
      0
    }
  }

  /// The slot that it speaks of, the first of several; otherwise 0.
  public var slot: UInt64 {
    switch self {
    case .prePrepare(let proposal): proposal.body.slot
    case .prepare(let ballot), .commit(let ballot): ballot.body.slot
    case .anchor(let anchor): anchor.body.slot
    case .checkpoint(let vote): vote.body.slot
    case .fetch(let range): range.first
    case .slots(let transfer): transfer.records.first?.batch.slot ?? 0
    case .outcome(let report), .deliver(let report): report.header.slot
    case .viewChange(let change): change.body.stableSlot
    case .newView(let begin): begin.body.proposals.first?.body.slot ?? 0
    case .state(let snapshot): snapshot.proof.slot
    case .fetchBatch(let name): name.slot
    case .batch(let batch): batch.slot
    case .request, .refusal, .have, .want: 0
    }
  }
}
