import NocturneDeterminism

/// The capacity of the network interfaces of some nodes. Each node's links share its interface.
package struct NodeBandwidth: Hashable, Sendable {
  package var nodes: NodeSet
  /// Inbound bytes per second. 0 means unlimited; nil keeps the value of earlier rules.
  package var incoming: UInt64?
  /// Outbound bytes per second. 0 means unlimited; nil keeps the value of earlier rules.
  package var outgoing: UInt64?

  package init(_ nodes: NodeSet, incoming: UInt64? = nil, outgoing: UInt64? = nil) {
    self.nodes = nodes
    self.incoming = incoming
    self.outgoing = outgoing
  }
}
