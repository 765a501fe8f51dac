public import Determinism

/// The capacity of the network interfaces of some nodes. Each node's links share its interface.
public struct NodeBandwidth: Hashable, Sendable {
  public var nodes: NodeSet
  /// Inbound bytes per second. 0 means unlimited; nil keeps the value of earlier rules.
  public var incoming: UInt64?
  /// Outbound bytes per second. 0 means unlimited; nil keeps the value of earlier rules.
  public var outgoing: UInt64?

  public init(_ nodes: NodeSet, incoming: UInt64? = nil, outgoing: UInt64? = nil) {
    (self.nodes, self.incoming, self.outgoing) = (nodes, incoming, outgoing)
  }
}
