import NocturneKit

/// The public end of the workers' tunnels. It forwards messages, and nobody trusts it.
@Canonical
struct Relay: Canonical {
  let roles: Roles
  /// The address of each worker's tunnel.
  var addresses: OrderedMap<NodeID, UInt64>
  var flooded = NodeSet()
  var watchers = NodeSet()

  mutating func step(_ input: Input<Market>, _ context: inout Context<Market>) {
    guard case .received(let message, let sender) = input else { return }
    switch message {
    case .command:
      if !flooded.contains(sender) { context.sendToRouters(message, roles) }
    case .offer(let offer, _):
      guard !flooded.contains(sender), roles.clientCount > 0 else { return }
      context.send(message, to: roles.client(of: offer.lease.task))
    case .notice(_, _, let worker): forward(message, to: worker, &context)
    case .input(let sealed, _): forward(message, to: sealed.worker, &context)
    case .tunnel(let message): handle(message, from: sender, &context)
    case .consensus: break
    }
  }

  private func forward(
    _ message: MarketMessage, to worker: NodeID, _ context: inout Context<Market>
  ) {
    if roles.isWorker(worker), !flooded.contains(worker) { context.send(message, to: worker) }
  }

  private mutating func handle(
    _ message: TunnelMessage, from sender: NodeID, _ context: inout Context<Market>
  ) {
    switch message {
    case .open(let address):
      guard let old = addresses[sender], old != address else { return }
      addresses[sender] = address
      flooded.remove(sender)
      for watcher in watchers {
        context.send(.tunnel(.address(worker: sender, address: address)), to: watcher)
      }
    case .watch:
      guard watchers.insert(sender) else { return }
      for tunnel in addresses {
        context.send(.tunnel(.address(worker: tunnel.key, address: tunnel.value)), to: sender)
      }
    case .flood(let worker, let address):
      if addresses[worker] == address { flooded.insert(worker) }
    case .address: break
    }
  }
}
