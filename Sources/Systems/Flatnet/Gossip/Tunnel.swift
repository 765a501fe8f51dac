import NocturneKit

/// The inbound connection of a node behind NAT. Each new tunnel has a new public address (§3.3).
///
/// Messages carry no address here. Instead the node drops what a neighbour sends, until that
/// neighbour has acknowledged the current address.
@Canonical
struct Tunnel: Canonical {
  /// The time at which the tunnel opened, which serves as its address; nil during the setup.
  var address: Ticks?
  /// The neighbours that know the address.
  var informed = NodeSet()
  /// Whether this tunnel replaces an earlier one. Only a mutant reads it.
  var hasChanged = false
}

extension Peer {
  /// Drops the tunnel, at a start or at the end of its lifetime, and begins to set up the next.
  mutating func closeTunnel(_ context: inout Context<S>) {
    tunnel = Tunnel(hasChanged: tunnel?.address != nil)
    context.setTimer(.peer(.tunnel), after: settings.tunnelSetup)
  }

  mutating func tunnelTimerFired(_ context: inout Context<S>) {
    guard tunnel?.address == nil else { return closeTunnel(&context) }
    tunnel?.address = context.now
    context.measure(.count("tunnels"))
    announceAddress(&context)
    if settings.tunnelLifetime > .zero {
      context.setTimer(.peer(.tunnel), after: settings.tunnelLifetime)
    }
  }

  func announceAddress(_ context: inout Context<S>) {
    guard let tunnel, let address = tunnel.address else { return }
    if mutant(.keepsAddressSecret), tunnel.hasChanged { return }
    let uninformed = neighbours.subtracting(tunnel.informed)
    if !uninformed.isEmpty { context.broadcast(.gossip(.address(address)), to: uninformed) }
  }

  /// Whether a message reaches the node.
  mutating func passesTunnel(
    _ message: GossipMessage, from sender: NodeID, _ context: inout Context<S>
  ) -> Bool {
    if case .address = message { return true }
    if case .addressAck(let address) = message, address == tunnel?.address {
      tunnel?.informed.insert(sender)
    }
    if tunnel?.informed.contains(sender) == true { return true }
    context.log("the message went to an old address")
    context.measure(.count("misaddressed"))
    return false
  }
}
