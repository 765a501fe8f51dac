public import Cryptography

/// A correct node at the end of a run.
public struct FinishedNode {
  /// The node's state, of the system's node type.
  public let state: Any
  /// The durable records of all its stores, as an array. Each has the system's record type.
  public let records: Any
  public let key: SigningKey?
}

/// Files that a system makes from the end of a run. `run --NAME FOLDER` writes them.
///
/// The run has real signatures, so that another program can verify the files.
public struct RunExport: Sendable {
  /// The files, or the reason why a run has none.
  public enum Content: Sendable {
    /// The paths are relative to the folder.
    case files([(path: String, bytes: [UInt8])])
    case unavailable(reason: String, hint: String)
  }

  /// The name of the option, and the word for the files in messages. It must differ from the
  /// program's other options.
  public let name: String
  /// The help of the option: one sentence without a full stop.
  public let about: String
  /// Makes the files from the correct nodes. The provider can sign with their keys.
  public let make: @Sendable ([FinishedNode], CryptoProvider) -> Content

  public init(
    _ name: String, about: String,
    make: @escaping @Sendable ([FinishedNode], CryptoProvider) -> Content
  ) {
    (self.name, self.about, self.make) = (name, about, make)
  }
}
