import NocturneKit

/// A node of the ledger, in one of its roles. The large ones are on the heap, so a node is cheap to
/// move and to copy.
@Canonical
package enum LedgerNode: Node {
  case replica(CopyOnWrite<Replica>)
  case client(CopyOnWrite<Client>)
  /// A client that logs its requests, and resumes them after a crash.
  case durableClient(CopyOnWrite<DurableClient>)
  case governor(CopyOnWrite<Governor>)
  case observer(Shadowcat)

  package typealias S = Ledger

  /// The node's state if it is a replica. This copies it.
  var replica: Replica? { if case .replica(let replica) = self { replica.value } else { nil } }
  /// The node's state if it is a client without a log. This copies it.
  var client: Client? { if case .client(let client) = self { client.value } else { nil } }

  package mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    // Consuming `self` keeps the role uniquely referenced, which avoids copying it.
    switch consume self {
    case .replica(var replica):
      replica.value.step(input, &context)
      self = .replica(replica)
    case .client(var client):
      client.value.step(input, &context)
      self = .client(client)
    case .durableClient(var client):
      client.value.step(input, &context)
      self = .durableClient(client)
    case .governor(var governor):
      governor.value.step(input, &context)
      self = .governor(governor)
    case .observer(var observer):
      observer.step(input, &context)
      self = .observer(observer)
    }
  }

  package var factsWhenStopped: [LedgerFact] {
    switch self {
    case .client(let client): client.value.factsWhenStopped
    case .durableClient(let durable): durable.value.client.factsWhenStopped
    case .replica(let replica): replica.value.factsWhenStopped
    case .governor, .observer: []
    }
  }
}
