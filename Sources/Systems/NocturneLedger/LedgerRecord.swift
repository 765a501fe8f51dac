public import Machine

/// What replicas write: votes and the stable checkpoint to the store `wal`, slots and summaries to
/// `ledger`; and what clients write that may crash, to a `wal` of their own.
@Canonical
@Labelled(
  "ACCEPTED", "PREPARED", "STABLE", "SLOT", "VIEWCHANGE", "NEWVIEW", "SNAPSHOT", "REJECTSUMMARY",
  "CLIENT")
public enum LedgerRecord: Labelled {
  /// The proposal that the replica accepted, or made.
  case accepted(Proposal)
  /// A quorum accepted the proposal.
  case prepared(PreparedCertificate)
  /// The checkpoint above which the window stands.
  case stable(CheckpointProof)
  /// A judged slot.
  case slot(SlotRecord)
  /// The replica left the views below a new one.
  case viewChange(ViewChange)
  /// A view has begun.
  case newView(NewView)
  /// The state from which the slots that follow go on.
  indirect case snapshot(Snapshot)
  /// What the replica rejected unjudged during an interval.
  case rejections(RejectSummary)
  /// What a client has asked for.
  case client(ClientSnapshot)

  /// The view of a vote; otherwise 0.
  public var view: UInt32 {
    switch self {
    case .accepted(let proposal): proposal.body.view
    case .prepared(let certificate): certificate.body.view
    case .viewChange(let change): change.body.newView
    case .newView(let begin): begin.body.newView
    case .stable, .slot, .snapshot, .rejections, .client: 0
    }
  }

  /// The slot that it is about.
  public var slot: UInt64 {
    switch self {
    case .accepted(let proposal): proposal.body.slot
    case .prepared(let certificate): certificate.body.slot
    case .stable(let proof): proof.slot
    case .slot(let record): record.batch.slot
    case .viewChange(let change): change.body.stableSlot
    case .newView(let begin): begin.body.proposals.first?.body.slot ?? 0
    case .snapshot(let snapshot): snapshot.proof.slot
    case .rejections, .client: 0
    }
  }
}
