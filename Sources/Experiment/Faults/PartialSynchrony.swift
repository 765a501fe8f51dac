import NocturneDeterminism

/// Partial synchrony: after the global stabilisation time (GST), delays are bounded.
///
/// The bound applies to links between correct nodes. A message sent before GST can suffer any
/// fault; if it is lost, the protocol must resend it. If it is still in flight at GST, it arrives
/// within ``bound`` of GST.
///
/// A message sent at or after GST is never lost, duplicated, corrupted or held back, even by a
/// partition. Its random delay is capped at ``bound``. A node that is down, paused or busy still
/// handles no input.
///
/// - Source: Dwork, Lynch and Stockmeyer, *Consensus in the Presence of Partial Synchrony* (JACM
///   1988), §2.3.
package struct PartialSynchrony: Equatable, Sendable {
  /// The global stabilisation time.
  package var from: Ticks
  /// The maximum message delay after GST, Δ.
  package var bound: Ticks
  /// Restricts the bound to links between these nodes; nil means all correct nodes.
  package var nodes: NodeSet?

  package init(from: Ticks, bound: Ticks, among nodes: NodeSet? = nil) {
    self.from = from
    self.bound = bound
    self.nodes = nodes
  }
}
