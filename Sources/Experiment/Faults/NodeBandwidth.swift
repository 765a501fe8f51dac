public import Determinism

/// The capacity of the network interfaces of some nodes. Each node's links share its interface.
public struct NodeBandwidth: Hashable, Sendable {
  /// The nodes.
  public var nodes: NodeSet
  /// Bytes per second that each node can receive: 0 for no limit, nil to keep the value of earlier rules.
  public var incoming: UInt64?
  /// The same for sending.
  public var outgoing: UInt64?

  /// Limits the bandwidth of some nodes.
  public init(_ nodes: NodeSet, incoming: UInt64? = nil, outgoing: UInt64? = nil) {
    (self.nodes, self.incoming, self.outgoing) = (nodes, incoming, outgoing)
  }
}
