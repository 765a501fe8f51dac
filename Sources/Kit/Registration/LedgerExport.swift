public import Cryptography

/// A correct node at the end of a run.
public struct FinishedNode {
  /// The node's state, of the system's node type.
  public let state: Any
  /// The durable records of all its stores, as an array of the system's record type.
  public let records: Any
  public let key: SigningKey?

  public init(state: Any, records: Any, key: SigningKey?) {
    (self.state, self.records, self.key) = (state, records, key)
  }
}

/// The files that `run --ledger` writes, or the reason why a run has none.
public enum LedgerExport: Sendable {
  /// Makes the files from the correct nodes. The provider can sign with their keys.
  public typealias Function = @Sendable ([FinishedNode], CryptoProvider) -> LedgerExport

  /// The paths are relative to the ledger's folder.
  case files([(path: String, bytes: [UInt8])])
  case unavailable(reason: String, hint: String)
}
