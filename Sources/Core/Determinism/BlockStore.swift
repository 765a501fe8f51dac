/// Storage for named blocks of bytes, such as checkpoints or states spilled to disk.
///
/// The caller supplies the implementation, so that engines never open files.
public protocol BlockStore: Sendable {
  /// Atomically creates or replaces a block. Names use lower-case letters, digits and hyphens.
  func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError)

  func read(_ name: String) throws(BlockStoreError) -> [UInt8]
}

/// A failure to read or write a block.
public enum BlockStoreError: Error, Hashable, Sendable {
  /// No block has this name.
  case missing(String)
  /// The underlying storage reported an error.
  case ioFailure(name: String, reason: String)
}
