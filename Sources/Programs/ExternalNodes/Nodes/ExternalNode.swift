import NocturneKit

/// A replica in the child process, or one of Nocturne's own clients.
@Canonical
enum ExternalNode: Forging {
  case replica(ExternalReplica)
  case client(Client<ExternalWorkload>)
  case attemptingClient(AttemptingClient)
  case clientProgram(ClientProgram)

  typealias S = External

  mutating func step(_ input: Input<External>, _ context: inout Context<External>) {
    if case .received(let message, _) = input, message.isReply,
      let request = client?.workload.request(ofError: message)
    {
      context.measure(.errorAnswer(request: request))
    }
    switch consume self {
    case .replica(var replica):
      replica.step(input, &context)
      self = .replica(replica)
    case .client(var client):
      // After a failure of the child, a client would retry for ever.
      if !client.workload.session.hasFailed { client.step(input, &context) }
      self = .client(client)
    case .attemptingClient(var node):
      if !node.client.workload.session.hasFailed { node.step(input, &context) }
      self = .attemptingClient(node)
    case .clientProgram(var node):
      if !node.load.client.workload.session.hasFailed { node.step(input, &context) }
      self = .clientProgram(node)
    }
  }

  var factsWhenStopped: [External.Fact] { client?.factsWhenStopped ?? [] }

  private var client: Client<ExternalWorkload>? {
    switch self {
    case .replica: nil
    case .client(let client): client
    case .attemptingClient(let node): node.client
    case .clientProgram(let node): node.load.client
    }
  }

  func kernelAfterCrash(_ context: inout Context<External>) -> Self? {
    program?.kernelAfterCrash(&context).map(Self.replica)
  }

  /// The part of the node that is in a child process.
  var program: ExternalReplica? {
    if case .clientProgram(let node) = self { node.program } else { replica }
  }

  private var replica: ExternalReplica? {
    if case .replica(let replica) = self { replica } else { nil }
  }

  func signableMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    replica?.signableMessages(given: observed, &context) ?? []
  }

  func signedMutation(
    _ changed: S.Message, of original: S.Message, given observed: [S.Message],
    _ context: inout Context<S>
  ) -> S.Message? {
    replica?.signedMutation(changed, of: original, given: observed, &context)
  }

  func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
    replica?.signedForInjection(message, given: observed, &context)
  }
}
