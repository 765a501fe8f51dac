import NocturneKit

/// The attacks of a service's Byzantine replica: those of PBFT, and wrong replies.
@Canonical
enum ServiceAttack<M: StateMachine>: Forger {
  case consensus(PBFTAttack<ServiceNode<M>>)
  case forgeReply

  typealias N = ServiceNode<M>

  mutating func rewriteEffects(
    _ effects: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet, _ context: inout Context<N.S>
  ) {
    switch self {
    case .consensus(var attack):
      attack.rewriteEffects(&effects, after: input, at: node, among: colluders, &context)
      self = .consensus(attack)
    case .forgeReply:
      effects.rewriteMessages { outgoing, effects in
        guard case .reply(var reply, _) = outgoing.message else { return [outgoing] }
        reply.result = M.falsify(reply.result)
        return [effects.forge(outgoing, .signed(reply, &context))]
      }
    }
  }
}

extension ServiceApplication: AttackableApplication {
  /// The state without its reply cache.
  func falsify(_ state: S.State, asOf slot: UInt64) -> S.State {
    ServiceState(machine: state.machine)
  }

  func isInjectable(_ command: S.Command, _ context: inout Context<S>) -> Bool {
    isAuthentic(command, &context)
  }
}

extension ServiceNode: PBFTNode {
  typealias Forgery = ServiceAttack<M>

  var consensus: PBFTReplica<ServiceApplication<M>>? {
    get { if case .replica(let replica) = self { replica } else { nil } }
    set { if let newValue { self = .replica(newValue) } }
  }

  static func command(in message: S.Message) -> S.Command? {
    if case .request(let request) = message { request } else { nil }
  }

  /// Allows one slot per request, and any request in any slot, also repeatedly.
  static func commandsBySlot(given observed: [S.Message]) -> [[S.Command]]? {
    let requests = distinctCommands(in: observed)
    return requests.count <= 2 ? requests.map { _ in requests } : nil
  }

  /// Returns all that a Byzantine replica can sign: PBFT's messages, and two replies per request.
  /// One reply has the result of the service's initial state, the other a falsified result.
  func signableMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    guard let adversary, let requests = Self.commandsBySlot(given: observed) else { return [] }
    var messages = adversary.signableMessages(requests, &context).map(S.wrap(message:))
    for request in Self.distinctCommands(in: observed) {
      var machine = adversary.replica.application.state.machine
      let result = machine.apply(request.body.operation)
      messages += [result, M.falsify(result)].map {
        .signed(ClientReply(request: request.body.id, replica: context.me, result: $0), &context)
      }
    }
    return messages
  }

  func signedForInjection(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    switch message {
    case .request: nil
    case .reply(let reply, _): reply.replica == context.me ? .signed(reply, &context) : nil
    case .consensus(let message): adversary?.signAgain(message, &context).map(S.wrap(message:))
    }
  }
}
