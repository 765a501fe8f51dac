import NocturneKit

/// The attacks of the ledger's Byzantine nodes in a run.
@Canonical
package enum LedgerAttack: Forger {
  case consensus(PBFTAttack<LedgerNode>)
  /// A replica sends false outcomes to clients.
  case forgeReceipt
  /// A client sends unauthenticated requests.
  case spamRequests(RequestSpam)
  /// With each command, a client sends two more: with the next and with the same sequence number.
  case doubleSubmit
  case operators(OperatorAttack)
  case reads(ReadAttack)

  package mutating func rewriteEffects(
    _ effects: inout InterceptedEffects<Ledger>, after input: Input<Ledger>, at node: LedgerNode,
    among colluders: NodeSet, _ context: inout Context<Ledger>
  ) {
    switch self {
    case .consensus(var attack):
      self = .forgeReceipt  // Leaves `attack` as the only reference, which avoids a copy.
      attack.rewriteEffects(&effects, after: input, at: node, among: colluders, &context)
      self = .consensus(attack)
    case .forgeReceipt:
      guard effects.sendsMessages, let xavier = node.consensus else { return }
      ByzantineReplica(xavier, colluders: colluders).forgeOutcomes(&effects, &context)
    case .spamRequests(var spam):
      guard let client = node.client else { return }
      for _ in 0..<spam.consumeDueRequestCount(at: context.now) {
        effects.send(.client(.request(spam.nextRequest(of: client))), to: client.setup.allReplicas)
      }
      self = .spamRequests(spam)
    case .doubleSubmit:
      guard let client = node.client else { return }
      Self.submitConflictingCommands(&effects, as: client.key, &context)
    case .operators(let attack):
      attack.rewriteEffects(&effects, after: input, at: node, among: colluders, &context)
    case .reads(let attack): attack.rewrite(&effects, at: node, &context)
    }
  }

  private static func submitConflictingCommands(
    _ effects: inout InterceptedEffects<Ledger>, as key: PublicKey, _ context: inout Context<Ledger>
  ) {
    effects.rewriteMessages { outgoing, effects in
      guard let command = LedgerNode.command(in: outgoing.message)?.command, command.client == key
      else { return [outgoing] }
      var successor = command
      var conflicting = command
      successor.sequence &+= 1
      conflicting.clientTime &+= 1
      let forged = [successor, conflicting].map {
        effects.forge(outgoing, .client(.request($0.signed(&context))))
      }
      return [forged[0], outgoing, forged[1]]
    }
  }
}

/// The state of a client that floods the replicas at a fixed rate.
@Canonical
package struct RequestSpam: Canonical {
  /// The maximum number of requests in one step, however long the client was idle.
  static let maxBurst: UInt64 = 1_000

  private let interval: Ticks
  private var sentUntil = Ticks.zero
  private var count: UInt64 = 0

  /// An interval of zero counts as one microsecond.
  init(every interval: Ticks) { self.interval = interval }

  /// The number of requests that have become due since the last call.
  mutating func consumeDueRequestCount(at now: Ticks) -> UInt64 {
    let interval = max(interval, Ticks(1))
    let due = (now - sentUntil).microseconds / interval.microseconds
    sentUntil = sentUntil + interval * due
    return min(due, Self.maxBurst)
  }

  /// An unsigned request. Every third also has an unknown key, and every third an invalid lane.
  mutating func nextRequest(of client: Client) -> SignedCommand {
    count &+= 1
    // No lane reaches these sequence numbers, so the request never looks like a retry.
    var command = Command(
      client: client.key, lane: 0, sequence: .max - count, session: client.workload.sessions[0],
      kind: .stateTransition, payload: [])
    if count % 3 == 0 {
      command.client = PublicKey(bytes: Array(repeating: UInt8(count & 0xff), count: 32))
    }
    if count % 3 == 2 { command.lane = .max }
    return SignedCommand(command: command, signature: .zero)
  }
}
