import Determinism
public import Machine
public import PBFT

/// The records that the ledger's nodes store, by concern.
@Flattened
public enum LedgerRecord: Labelled {
  case consensus(PBFTRecord<Ledger>)
  case local(LocalRecord)
}

/// A record that is not replicated.
@Canonical
@Labelled("REJECTSUMMARY", "CLIENT")
public enum LocalRecord: Labelled {
  case rejections(RejectSummary)
  case client(ClientSnapshot)
}
