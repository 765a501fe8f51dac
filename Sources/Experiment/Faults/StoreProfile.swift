import NocturneDeterminism

/// The write latency and integrity protection of a store.
package struct StoreProfile: Equatable, Sendable {
  /// The time until a write is durable and acknowledged.
  ///
  /// Writes are pipelined and acknowledged in order.
  package var delay: Sampler
  /// The time of a write that only changes the page cache of a node's files.
  package var writeDelay: Sampler = .instant
  /// The bytes that those files may take; nil if the scenario gives no size.
  package var size: Int?
  /// Whether records have checksums.
  ///
  /// With checksums, a restart drops corrupted and torn records. Without them, the node gets every
  /// record that still decodes, even if it is corrupted.
  package var hasChecksums: Bool

  package init(delay: Sampler = .instant, hasChecksums: Bool = true) {
    self.delay = delay
    self.hasChecksums = hasChecksums
  }
}
