import NocturneCryptography

/// A node at the end of a run.
package struct FinishedNode {
  /// The node's state, of the system's node type.
  package let state: Any
  /// The durable records of all its stores, as an array. Each has the system's record type.
  package let records: Any
  package let key: SigningKey?
}

/// Files that a system makes from the end of a run. `run --NAME FOLDER` writes them.
///
/// The run has real signatures, so that another program can verify the files.
package struct RunExport: Sendable {
  /// The files, or the reason why a run has none.
  package enum Content: Sendable {
    /// The paths are relative to the folder.
    case files([(path: String, bytes: [UInt8])])
    case unavailable(reason: String, hint: String)
  }

  /// The name of the option, and the word for the files in messages. It must differ from the
  /// program's other options.
  package let name: String
  /// The help of the option: one sentence without a full stop.
  package let about: String
  /// If false, it gets only the correct nodes.
  package let includesByzantine: Bool
  /// Makes the files from the nodes. The provider can sign with their keys.
  package let make: @Sendable ([FinishedNode], CryptoProvider) -> Content

  package init(
    _ name: String, about: String, includesByzantine: Bool = false,
    make: @escaping @Sendable ([FinishedNode], CryptoProvider) -> Content
  ) {
    self.name = name
    self.about = about
    self.includesByzantine = includesByzantine
    self.make = make
  }
}
