import NocturneClients
import NocturneFaults
import NocturneMachine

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

  public var factsWhenStopped: [S.Fact] {
    if case .client(let client) = self { client.factsWhenStopped } else { [] }
  }
}

/// Forwards to the replica. A Byzantine client forges nothing, but can sign changed requests.
extension ReplicaOrClient: Forging {
  private var replica: Replica? { if case .replica(let replica) = self { replica } else { nil } }

  public func signableMessages(
    given observed: [S.Message], _ context: inout Context<S>
  ) -> [S.Message] {
    replica?.signableMessages(given: observed, &context) ?? []
  }

  public func forgeries(from knowledge: AdversaryKnowledge<S>, _ context: inout Context<S>)
    -> Forgeries<S>?
  {
    replica?.forgeries(from: knowledge, &context)
  }

  public func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
    if case .client(let client) = self { return client.workload.signedAgain(message, &context) }
    return replica?.signedForInjection(message, given: observed, &context)
  }

  public func signedMutation(
    _ changed: S.Message, of original: S.Message, given observed: [S.Message],
    _ context: inout Context<S>
  ) -> S.Message? {
    guard let replica else { return signedForInjection(changed, given: observed, &context) }
    return replica.signedMutation(changed, of: original, given: observed, &context)
  }
}
