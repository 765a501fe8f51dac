import NocturneKit

/// A client for a system that cannot recognise a repeated request.
///
/// Each attempt has its own number, goes to one replica, and is an operation of its own in the
/// history. An attempt without a definite result may take effect at any later time.
///
/// - Source: the results `:ok`, `:fail` and `:info` of Jepsen's clients.
@Canonical
struct AttemptingClient: Canonical {
  /// An attempt's number is that of its request, plus this for each earlier attempt.
  static let stride: UInt64 = 1_000_000_000

  @Canonical
  fileprivate struct Request: Canonical {
    let operation: Payload
    var attempt: UInt64
    /// The index of the replica that has got the latest attempt.
    var replica: Int
    /// The failures since the last timeout. Once all replicas have failed, it waits for the next.
    var failures = 0
  }

  private(set) var client: Client<ExternalWorkload>
  private var requests = OrderedMap<UInt64, Request>()
  /// The index of the replica that has answered last.
  private var contact = 0

  init(_ client: Client<ExternalWorkload>) { self.client = client }

  private var replicas: [NodeID] { client.configuration.replicas }

  mutating func step(_ input: Input<External>, _ context: inout Context<External>) {
    guard case .received(let message, let sender) = input else {
      return stepClient(input, answering: 0, &context)
    }
    let parts = message.body.json.parts
    guard message.isReply, parts.count > 1, let attempt = parts[0].number else { return }
    let number = attempt % Self.stride
    if parts.count == 2 {
      contact = replicas.firstIndex(of: sender) ?? contact
      var reply = External.Message.reply(to: number, Payload(parts[1]))
      reply.slot = message.slot
      return stepClient(.received(reply, from: sender), answering: attempt, &context)
    }
    if parts[2].isString("failed") { context.observe(.failed(attempt: attempt)) }
    guard var request = requests[number], request.attempt == attempt else { return }
    request.failures += 1
    if request.failures < replicas.count { tryAgain(request, &context) }
  }

  /// Lets the plain client take a step, and turns its requests and repetitions into attempts.
  private mutating func stepClient(
    _ input: Input<External>, answering attempt: UInt64, _ context: inout Context<External>
  ) {
    let mark = context.count
    client.step(input, &context)
    for effect in context.removeEffects(since: mark) {
      switch effect {
      case .send(let message, _), .broadcast(let message, _):
        let parts = message.body.json.parts
        let number = parts[1].number ?? 0
        if var request = requests[number] {
          request.failures = 0
          tryAgain(request, &context)
        } else {
          send(Request(operation: Payload(parts[2]), attempt: number, replica: contact), &context)
        }
      case .observe(.answered(let number, let operation, let result), _):
        requests[number] = nil
        context.observe(.answered(request: attempt, operation: operation, result: result))
      default: context.perform(effect)
      }
    }
  }

  private mutating func tryAgain(_ earlier: Request, _ context: inout Context<External>) {
    var request = earlier
    request.attempt += Self.stride
    request.replica = (request.replica + 1) % replicas.count
    context.observe(.invoked(request: request.attempt, operation: request.operation))
    send(request, &context)
  }

  private mutating func send(_ request: Request, _ context: inout Context<External>) {
    requests[request.attempt % Self.stride] = request
    context.send(
      .request(request.attempt, from: context.me, request.operation), to: replicas[request.replica])
  }
}
