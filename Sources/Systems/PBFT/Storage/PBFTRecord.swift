import NocturneKit

/// The records that a replica stores.
@Canonical
@Labelled("ACCEPTED", "PREPARED", "STABLE", "SLOT", "VIEWCHANGE", "NEWVIEW", "SNAPSHOT")
public enum PBFTRecord<S: PBFTSystem>: Labelled {
  case accepted(Proposal<S>)
  case prepared(PreparedCertificate)
  case stable(CheckpointProof)
  case slot(SlotRecord<S>)
  case viewChange(ViewChange)
  case newView(NewView)
  indirect case snapshot(Snapshot<S>)

  package var epoch: UInt32 {
    switch self {
    case .accepted(let proposal): proposal.body.epoch
    case .prepared(let certificate): certificate.body.epoch
    case .stable(let proof): proof.epoch
    case .slot(let record): record.batch.epoch
    case .viewChange(let change): change.body.epoch
    case .newView(let newView): newView.body.epoch
    case .snapshot(let snapshot): snapshot.proof.epoch
    }
  }

  public var view: UInt32 {
    switch self {
    case .accepted(let proposal): proposal.body.view
    case .prepared(let certificate): certificate.body.view
    case .viewChange(let change): change.body.newView
    case .newView(let newView): newView.body.newView
    case .stable, .slot, .snapshot: 0
    }
  }

  public var slot: UInt64 {
    switch self {
    case .accepted(let proposal): proposal.body.slot
    case .prepared(let certificate): certificate.body.slot
    case .stable(let proof): proof.slot
    case .slot(let record): record.batch.slot
    case .viewChange(let change): change.body.stableSlot
    case .newView(let newView): newView.body.proposals.first?.body.slot ?? 0
    case .snapshot(let snapshot): snapshot.proof.slot
    }
  }

  var writeKind: PendingWrite.Kind {
    switch self {
    case .accepted: .accepted
    case .prepared: .prepared
    case .stable: .stable
    case .slot: .slot
    case .viewChange: .viewChange
    case .newView: .newView
    case .snapshot: .snapshot
    }
  }
}

extension StoreID {
  /// The write-ahead log, for votes, views and stable checkpoints.
  public static var wal: StoreID { StoreID(0) }
  /// The store for executed slots and snapshots.
  public static var ledger: StoreID { StoreID(1) }
}

extension PBFTConfiguration {
  /// The names of a replica's first two stores. Compaction also deletes the host's records in them.
  public static let stores = ["wal", "ledger"]
}
