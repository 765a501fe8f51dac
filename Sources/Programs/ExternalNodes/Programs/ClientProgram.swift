import NocturneKit

/// A node of a client's role. Nocturne makes the requests and records the history, and the program
/// performs each with its client library. The two talk over the node's link to itself.
@Canonical
struct ClientProgram: Canonical {
  var program: ExternalReplica
  var load: AttemptingClient
  var hasBegun = false

  mutating func step(_ input: Input<External>, _ context: inout Context<External>) {
    switch input {
    case .received(let message, _) where message.isReply: load.step(input, &context)
    case .timerFired(.client): load.step(input, &context)
    default: program.step(input, &context)
    }
    if program.isRunning, !hasBegun {
      hasBegun = true
      load.step(.start(durable: []), &context)
    }
  }
}
