import NocturneKit

// Extends PBFT's adversary to the messages between replicas and clients.
extension LedgerNode: PBFTNode {
  package typealias Forgery = LedgerAttack

  package var consensus: Xavier? {
    if case .replica(let replica) = self { replica.value.xavier } else { nil }
  }

  package static func command(in message: LedgerMessage) -> SignedCommand? {
    if case .client(.request(let request)) = message { request } else { nil }
  }

  package static func withBrokenSignature(_ message: LedgerMessage) -> LedgerMessage? {
    switch message {
    case .consensus(let message): return message.withBrokenSignature.map { .consensus($0) }
    case .reads(let message): return .reads(message.withBrokenSignature)
    case .client(.request(var request)):
      request.signature.corrupt()
      return .client(.request(request))
    case .client(.refusal(let refusal)): return .client(.refusal(refusal.withBrokenSignature))
    case .client(.outcome(let report)): return .client(.outcome(report.withBrokenSignatures))
    case .client(.deliver(let report)): return .client(.deliver(report.withBrokenSignatures))
    case .operators(let message): return message.withBrokenSignature.map { .operators($0) }
    }
  }

  package func impersonations(of message: LedgerMessage, as other: NodeID) -> [LedgerMessage] {
    guard let adversary, adversary.replica.configuration.isReplica(other) else { return [] }
    if case .consensus(let message) = message {
      return adversary.impersonate(other, in: message).map { .consensus($0) }
    }
    guard case .client(.outcome(var report)) = message, case .anchor(let own) = report.backing
    else { return [] }
    report.backing = .anchor(ReplicaSignature(replica: other.index, signature: own.signature))
    return [.client(.outcome(report))]
  }

  /// Adds requests, NACKs and outcomes. A scenario's validation refuses the other types.
  package func addHostMessages(
    to list: inout ForgeryEnumeration<Pipeline>, _ context: inout Context<Ledger>
  ) {
    // A correct replica may pass an unsigned request back inside a batch.
    for request in list.commands where request.signature != .zero {
      list.forgeries.messages.append(.client(.request(request)))
      if request.isLarge {
        list.forgeries.messages.append(
          ServedOffers().retransmissionMessage(request, request.digest(&context)))
      }
      var unsigned = request
      unsigned.command.clientTime &+= 1
      unsigned.signature = .zero
      list.forgeries.badlySigned.append(.client(.request(unsigned)))
      list.addProposals(ofInvalid: unsigned, &context)
    }
    let replies = list.adversary.possibleReplies(list, &context)
    list.forgeries.messages += replies.valid.map(LedgerMessage.client)
    list.forgeries.badlySigned += replies.invalid.map(LedgerMessage.client)
  }

  package func signedForInjection(
    _ message: LedgerMessage, given observed: [LedgerMessage], _ context: inout Context<Ledger>
  )
    -> LedgerMessage?
  {
    if case .observer = self { return nil }  // It has no key.
    return switch message {
    case .client(.request(let request)) where consensus == nil:
      .client(.request(request.command.signed(&context)))
    case .consensus(let message): adversary?.signAgain(message, &context).map { .consensus($0) }
    case .client(let message): adversary?.signAgain(message, &context).map { .client($0) }
    case .operators: nil  // Behaviours forge these; a schedule cannot.
    case .reads(let message): adversary?.signAgain(message, &context).map { .reads($0) }
    }
  }
}

extension Pipeline: AttackableApplication {
  /// Corrupts the head of each session of the genesis.
  package func falsify(_ genuine: LedgerState, asOf slot: UInt64) -> LedgerState {
    var state = genuine
    state.slot = slot
    state.lastTime &+= 1
    for name in setup.genesis.sessions.map(\.name) {
      guard case (let domain, var session)? = state.findSession(name) else { continue }
      session.head.hash.corrupt()
      state.domains[domain].entries[.session(name)] = .session(session)
    }
    return state
  }

  package func client(of request: SignedCommand) -> NodeID? {
    setup.node(withKey: request.command.client)
  }

  package func isInjectable(_ request: SignedCommand, _ context: inout Context<Ledger>) -> Bool {
    request.signature == .zero || request.hasValidSignature(&context)
  }
}
