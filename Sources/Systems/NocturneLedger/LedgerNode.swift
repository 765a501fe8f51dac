public import NocturneKit

/// A node of the ledger, in one of its roles.
@Canonical
public enum LedgerNode: Node {
  case replica(Replica)
  case client(Client)
  /// A client that logs its requests, and resumes them after a crash.
  case durableClient(DurableClient)
  case governor(Governor)
  case observer(Shadowcat)

  public typealias S = Ledger

  public mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    // Consuming `self` keeps the role's arrays uniquely referenced, which avoids copying them.
    switch consume self {
    case .replica(var replica):
      replica.step(input, &context)
      self = .replica(replica)
    case .client(var client):
      client.step(input, &context)
      self = .client(client)
    case .durableClient(var client):
      client.step(input, &context)
      self = .durableClient(client)
    case .governor(var governor):
      governor.step(input, &context)
      self = .governor(governor)
    case .observer(var observer):
      observer.step(input, &context)
      self = .observer(observer)
    }
  }
}
