public import Machine

/// A participant of the ledger.
@Canonical
public enum LedgerNode: Node {
  /// Orders, judges and keeps.
  case replica(Replica)
  /// Asks.
  case client(Client)
  /// Asks, and knows after a crash what it has asked for.
  case durableClient(DurableClient)

  /// The system.
  public typealias S = Ledger

  /// Takes one input.
  public mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    // The role is taken out and put back, so that its arrays stay unshared.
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
    }
  }
}
