import NocturneDeterminism

/// Configures the checkpoints from which another process can resume a breadth-first search.
///
/// A search is also saved when it ends, so it can be resumed with higher limits. Saving is atomic:
/// the `head` block lists the other blocks and is written last. The previous checkpoint stays
/// intact until then.
public struct CheckpointOptions: Sendable {
  public let store: any BlockStore
  /// Decides between rounds whether to save, given the number of states found since the last
  /// checkpoint. It may read the clock.
  public let isDue: @Sendable (_ states: Int) -> Bool
  /// Called after each checkpoint is written.
  public let onSave: @Sendable () -> Void

  package init(
    _ store: any BlockStore, isDue: @escaping @Sendable (_ states: Int) -> Bool,
    onSave: @escaping @Sendable () -> Void = {}
  ) {
    self.store = store
    self.isDue = isDue
    self.onSave = onSave
  }
}

/// An error in saving or resuming a search.
public enum CheckpointError: Error, Hashable, Sendable {
  /// A block is missing or cannot be read.
  case store(BlockStoreError)
  /// A block cannot be written. The previous checkpoint is intact.
  case writeFailed(BlockStoreError)
  /// The named block is corrupt or has an unknown format.
  case damaged(String)
  /// The checkpoint belongs to a different system, properties or options.
  ///
  /// - Parameter subject: The saved ``SearchOptions/subject``.
  case mismatch(subject: String)
  /// Only temporal formulas are checked, and that search has no checkpoints.
  case unsupportedForTemporalSearch
  /// The search uses compound steps, and that search has no checkpoints.
  case unsupportedForCompoundSearch
}
