import NocturneKit
import PBFT

extension Peer: AttackableApplication {
  func falsify(_ state: UInt64, asOf slot: UInt64) -> UInt64 { slot + 1 }

  func client(of command: CutItem) -> NodeID? {
    if case .intent(let intent) = command { intent.body.origin } else { nil }
  }

  func isInjectable(_ command: CutItem, _ context: inout Context<S>) -> Bool {
    client(of: command) == context.me
  }
}

// The messages that the adversary of `check` can send, and that a schedule can inject.
extension FlatnetNode: PBFTNode {
  typealias Forgery = FlatnetAttack

  static func command(in message: S.Message) -> CutItem? {
    if case .gossip(.push(let intent, _)) = message { .intent(intent) } else { nil }
  }

  /// Empty, because no node sends an intent at its start. The adversary proposes only its own.
  static func commandsBySlot(given observed: [S.Message]) -> [[CutItem]]? { [] }

  static func withBrokenSignature(_ message: S.Message) -> S.Message? {
    switch message {
    case .gossip(.push(var intent, let hops)):
      intent.signature.corrupt()
      return .gossip(.push(intent, hops: hops))
    case .gossip: return nil
    case .consensus(let message): return message.withBrokenSignature.map(S.wrap(message:))
    }
  }

  /// The node's first intent with the times 0, 1 and 2 µs. A correct first intent has 1 µs.
  private func firstIntents(_ context: inout Context<S>) -> [Intent] {
    (UInt64(0)...2).map { time in
      var tip = ChainTip()
      return peer.settings.makeIntent(after: &tip, at: Ticks(time), &context)
    }
  }

  /// Three rival intents. A member adds PBFT's messages for a first cut with the two valid ones.
  func signableMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    let intents = firstIntents(&context)
    let votes = adversary?.signableMessages([intents.dropFirst().map(CutItem.intent)], &context)
    return intents.map { .gossip(.push($0, hops: 1)) } + (votes ?? []).map(S.wrap(message:))
  }

  /// An intent in the next node's name, a false proof, an uncertified cut, and PBFT's forgeries.
  func badlySignedMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message]
  {
    let intents = firstIntents(&context)
    let fakes = intents.dropFirst().map { own in
      var body = own.body
      body.origin = NodeID((Int(context.me.index) + 1) % peer.settings.registry.count)
      return Intent(signing: body, &context)
    }
    let gossip: [GossipMessage] = [
      .push(fakes[1], hops: 1), .proof(EquivocationProof(intents: fakes)),
      .cuts(forgedCuts(among: [], &context)),
    ]
    let votes = adversary?.badlySignedMessages([intents.dropFirst().map(CutItem.intent)], &context)
    return gossip.map(S.Message.gossip) + (votes ?? []).map(S.wrap(message:))
  }

  func signedForInjection(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    switch message {
    case .gossip(.push(let intent, let hops)):
      return .gossip(.push(Intent(signing: intent.body, &context), hops: hops))
    case .gossip(.proof(let proof)):
      let intents = proof.intents.map { Intent(signing: $0.body, &context) }
      return .gossip(.proof(EquivocationProof(intents: intents)))
    case .gossip(.cuts(let cuts)):
      return cuts.allSatisfy(\.certificate.endorsements.isEmpty) ? message : nil
    case .gossip: return message
    case .consensus(let message):
      return adversary?.signAgain(message, &context).map(S.wrap(message:))
    }
  }
}
