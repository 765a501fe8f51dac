public import NocturneKit

// Extends PBFT's adversary to the messages between replicas and clients.
extension LedgerNode: PBFTNode {
  public typealias Forgery = LedgerAttack

  public var consensus: Xavier? {
    get { if case .replica(let replica) = self { replica.xavier } else { nil } }
    set {
      guard let newValue, case .replica(var replica) = self else { return }
      replica.xavier = newValue
      self = .replica(replica)
    }
  }

  public static func command(in message: LedgerMessage) -> SignedCommand? {
    if case .client(.request(let request)) = message { request } else { nil }
  }

  public static func withBrokenSignature(_ message: LedgerMessage) -> LedgerMessage? {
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

  public func impersonations(of message: LedgerMessage, as other: NodeID) -> [LedgerMessage] {
    guard let adversary, adversary.replica.configuration.isReplica(other) else { return [] }
    if case .consensus(let message) = message {
      return adversary.impersonate(other, in: message).map { .consensus($0) }
    }
    guard case .client(.outcome(var report)) = message, case .anchor(let own) = report.backing
    else { return [] }
    report.backing = .anchor(ReplicaSignature(replica: other.index, signature: own.signature))
    return [.client(.outcome(report))]
  }

  public func signableMessages(given observed: [LedgerMessage], _ context: inout Context<Ledger>)
    -> [LedgerMessage]
  {
    guard let adversary, let commands = Self.commandsBySlot(given: observed) else { return [] }
    return adversary.signableMessages(commands, &context).map(LedgerMessage.consensus)
      + adversary.signableReplies(commands, &context).map(LedgerMessage.client)
  }

  public func badlySignedMessages(given observed: [LedgerMessage], _ context: inout Context<Ledger>)
    -> [LedgerMessage]
  {
    guard let adversary, let commands = Self.commandsBySlot(given: observed) else { return [] }
    var messages = adversary.badlySignedMessages(commands, &context).map(LedgerMessage.consensus)
    if var unsigned = commands.first?.first {
      unsigned.command.clientTime &+= 1
      unsigned.signature = .zero
      messages.append(.client(.request(unsigned)))
      messages += adversary.signProposals(of: unsigned, &context).map(LedgerMessage.consensus)
    }
    return messages + adversary.badlySignedReplies(commands, &context).map(LedgerMessage.client)
  }

  public func predictedMessages(_ context: inout Context<Ledger>) -> [LedgerMessage] {
    if case .client(let client) = self { client.predictNextRequests(&context) } else { [] }
  }

  public mutating func intercept(
    _ message: LedgerMessage, given observed: [LedgerMessage], _ context: inout Context<Ledger>
  ) {
    guard var adversary, case .consensus(let message) = message else { return }
    let commands = Self.commandsBySlot(given: observed) ?? []
    if let final = adversary.collectVoteAndForge(message, commands, &context) {
      adversary.sendTrueAndForgedOutcomes(final, &context)
    }
    consensus = adversary.replica
  }

  public static func certificateKind(of message: LedgerMessage) -> UInt8? {
    switch message {
    case .consensus(let message): message.certificateKind
    case .client(.outcome(let report)), .client(.deliver(let report)):
      if case .proof(let proof) = report.backing, proof.endorsements.isSignedBySeveral {
        0
      } else {
        nil
      }
    case .client(.request), .client(.refusal), .operators, .reads: nil
    }
  }

  public func signedForInjection(_ message: LedgerMessage, _ context: inout Context<Ledger>)
    -> LedgerMessage?
  {
    switch message {
    case .consensus(let message): adversary?.signAgain(message, &context).map { .consensus($0) }
    case .client(let message): adversary?.signAgain(message, &context).map { .client($0) }
    case .operators: nil  // Behaviours forge these; a schedule cannot.
    case .reads(let message): adversary?.signAgain(message, &context).map { .reads($0) }
    }
  }
}

extension Pipeline: AttackableApplication {
  /// Corrupts the head of each session of the genesis.
  public func falsify(_ genuine: LedgerState, asOf slot: UInt64) -> LedgerState {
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

  public func client(of request: SignedCommand) -> NodeID? {
    setup.node(withKey: request.command.client)
  }

  public func isInjectable(_ request: SignedCommand, _ context: inout Context<Ledger>) -> Bool {
    request.signature == .zero || request.hasValidSignature(&context)
  }
}
