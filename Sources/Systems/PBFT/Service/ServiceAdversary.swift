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
    if case .replica(let replica) = self { replica } else { nil }
  }

  static func command(in message: S.Message) -> S.Command? {
    if case .request(let request) = message { request } else { nil }
  }

  /// Adds each request, and replies with a true and a falsified result of each execution.
  func addHostMessages(
    to list: inout ForgeryEnumeration<ServiceApplication<M>>, _ context: inout Context<S>
  ) {
    var results = list.executions.flatMap(\.application.state.replies.values).map {
      ClientReply(request: $0.request, replica: context.me, result: $0.result)
    }
    for request in list.commands {
      list.forgeries.messages.append(.request(request))
      var machine = list.adversary.replica.application.state.machine
      let result = machine.apply(request.body.operation)
      results.append(ClientReply(request: request.body.id, replica: context.me, result: result))
    }
    for var reply in results.distinct() {
      list.forgeries.messages.append(.signed(reply, &context))
      reply.result = M.falsify(reply.result)
      list.forgeries.messages.append(.signed(reply, &context))
    }
  }

  func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
    switch message {
    case .request(let request):
      .request(ServiceRequest(body: request.body, signature: context.sign(request.body, .command)))
    case .reply(let reply, _): reply.replica == context.me ? .signed(reply, &context) : nil
    case .consensus(let message): adversary?.signAgain(message, &context).map(S.wrap(message:))
    }
  }
}
