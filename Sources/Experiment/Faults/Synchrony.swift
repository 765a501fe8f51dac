public import Determinism

/// Partial synchrony: after the global stabilisation time (GST), delays are bounded.
///
/// It applies to links between correct nodes. A message sent before ``from`` can suffer any fault;
/// if it is lost, the protocol must resend it. If it is still in flight at GST, it arrives within
/// ``bound`` of GST.
///
/// A message sent at ``from`` or later is never lost, duplicated, corrupted or held back, even by a
/// partition. Its delay is drawn as usual, and capped at ``bound``. A node that is down, paused or
/// busy still takes no input.
///
/// - Source: Dwork, Lynch and Stockmeyer, *Consensus in the Presence of Partial Synchrony* (JACM
///   1988), §2.3.
public struct Synchrony: Equatable, Sendable {
  /// The instant, GST.
  public var from: Ticks
  /// The longest delay from then on, Δ.
  public var bound: Ticks
  /// The nodes between which it holds, as far as they are correct; nil for all.
  public var nodes: NodeSet?

  /// A bound from an instant on.
  public init(from: Ticks, bound: Ticks, among nodes: NodeSet? = nil) {
    self.from = from
    self.bound = bound
    self.nodes = nodes
  }
}
