import NocturneDeterminism

/// Lets a breadth-first search continue on disk when it reaches ``SearchLimits/bytes``.
///
/// Verdicts, paths and state counts are unchanged. The system's own tables stay in memory.
package struct SpillOptions: Sendable {
  /// The store for spilled data. The search needs exclusive use of it.
  package let store: any ScratchStore
  /// Called between rounds with the number of bytes on disk.
  package let onProgress: @Sendable (_ bytes: Int) -> Void

  package init(
    _ store: any ScratchStore, onProgress: @escaping @Sendable (_ bytes: Int) -> Void = { _ in }
  ) {
    self.store = store
    self.onProgress = onProgress
  }
}

/// An error in spilling a search to disk.
public enum SpillError: Error, Hashable, Sendable {
  /// A block cannot be read, written or removed.
  case store(BlockStoreError)
  /// The named block is corrupt.
  case damaged(String)
  /// Another search option rules out spilling. The string gives the reason.
  case unavailable(String)
}
