public import Clients
public import Faults
public import Machine

/// A node of a system that has replicas and generic clients.
@Canonical
public enum ReplicaOrClient<Replica: Forging, W: Workload>: Node where Replica.S == W.S {
  case replica(Replica)
  case client(Client<W>)

  public typealias S = W.S

  @inlinable
  public mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    // Consuming the node avoids a copy of its arrays.
    switch consume self {
    case .replica(var replica):
      replica.step(input, &context)
      self = .replica(replica)
    case .client(var client):
      client.step(input, &context)
      self = .client(client)
    }
  }
}

/// Forwards to the replica. A Byzantine client can only withhold, delay and replay messages.
extension ReplicaOrClient: Forging {
  private var replica: Replica? { if case .replica(let replica) = self { replica } else { nil } }

  public func constructions(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]
  {
    replica?.constructions(hearing: heard, &context) ?? []
  }

  public func fabrications(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    replica?.fabrications(hearing: heard, &context) ?? []
  }

  public func foreseen(_ context: inout Context<S>) -> [S.Message] {
    replica?.foreseen(&context) ?? []
  }

  public var reusesObservedSignatures: Bool { replica?.reusesObservedSignatures ?? false }

  public func makesUse(of message: S.Message) -> Bool { replica?.makesUse(of: message) ?? false }

  public mutating func overhear(
    _ message: S.Message, hearing heard: [S.Message], _ context: inout Context<S>
  ) {
    guard var replica else { return }
    replica.overhear(message, hearing: heard, &context)
    self = .replica(replica)
  }

  public static func proof(of message: S.Message) -> UInt8? { Replica.proof(of: message) }

  public func spoken(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    replica?.spoken(message, &context)
  }
}
