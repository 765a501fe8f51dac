import NocturneKit

/// The records that the ledger's nodes write to their stores.
@Flattened
package enum LedgerRecord: Labelled {
  case consensus(PBFTRecord<Ledger>)
  case local(LocalRecord)
  case reads(ReadRecord)
}

/// A record that is not replicated.
@Canonical
@Labelled("REJECTSUMMARY", "CLIENT", "HALTPROOF", "RESUME")
package enum LocalRecord: Labelled {
  case rejections(RejectionSummary)
  case client(ClientSnapshot)
  indirect case halt(ForkProof)
  /// With `keepsHistory`, the replica keeps its own slot records up to the resumption's base.
  indirect case resume(Resumption, keepsHistory: Bool)
}

extension StoreID {
  /// The store for halts and resurrections. Log compaction never deletes from it.
  static var epochs: StoreID { StoreID(2) }
  /// The store for read models.
  static var views: StoreID { StoreID(3) }
}
