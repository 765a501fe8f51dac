import NocturneKit
import NocturnePBFT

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

  static func withBrokenSignature(_ message: S.Message) -> S.Message? {
    switch message {
    case .gossip(.push(var intent, let hops)):
      intent.signature.corrupt()
      return .gossip(.push(intent, hops: hops))
    case .gossip: return nil
    case .consensus(let message): return message.withBrokenSignature.map(S.wrap(message:))
    }
  }

  /// Rival first intents, one intent for each later slot, and the proof against the rivals.
  /// A member adds PBFT's messages, and may propose the valid ones of these intents.
  ///
  /// The invalid messages are an intent in the next node's name, a false proof and an uncertified
  /// cut. A scenario's validation refuses the other types of gossip.
  func forgeries(from knowledge: AdversaryKnowledge<S>, _ context: inout Context<S>)
    -> Forgeries<S>?
  {
    // A correct first intent has the time 1 µs, and the time 0 is invalid.
    var tip = ChainTip()
    var intents = ([0] + (1...UInt64(max(2, knowledge.values))).reversed()).map { time in
      tip = ChainTip()
      return peer.settings.makeIntent(after: &tip, at: Ticks(time), &context)
    }
    let rivals = Array(intents.reversed().prefix(2))
    while tip.sequence < knowledge.lastSlot ?? 2 {
      intents.append(peer.settings.makeIntent(after: &tip, at: tip.time + Ticks(1), &context))
    }
    var items = intents.dropFirst().map(CutItem.intent)
    for message in knowledge.messages {
      if case .gossip(.proof(let proof)) = message { items.append(.proof(proof)) }
      if case .gossip(.cuts(let cuts)) = message { items += cuts.flatMap(\.batch.commands) }
    }
    var forgeries = replicaForgeries(from: knowledge, adding: items, &context) ?? Forgeries()
    forgeries.omitsLaterSlots = true
    forgeries.omitsOtherValues = true
    // Only reports read the number of hops.
    forgeries.messages += intents.map { .gossip(.push($0, hops: 1)) }
    for item in items + knowledge.messages.compactMap(Self.command(in:)) {
      switch item {
      case .intent(let intent): forgeries.messages.append(.gossip(.push(intent, hops: 1)))
      case .proof(let proof): forgeries.messages.append(.gossip(.proof(proof)))
      }
    }
    forgeries.messages.append(.gossip(.proof(EquivocationProof(intents: rivals))))
    forgeries.messages = forgeries.messages.distinct()
    let fakes = rivals.map { own in
      var body = own.body
      body.origin = NodeID((Int(context.me.index) + 1) % peer.settings.registry.count)
      return Intent(signing: body, &context)
    }
    forgeries.badlySigned += [
      .gossip(.push(fakes[1], hops: 1)), .gossip(.proof(EquivocationProof(intents: fakes))),
      .gossip(.cuts(forgedCuts(among: [], &context))),
    ]
    return forgeries
  }

  func addHostMessages(to list: inout ForgeryEnumeration<Peer>, _ context: inout Context<S>) {
    list.forgeries.messages += list.decidedSlots.map { .gossip(.cuts([$0])) }
  }

  func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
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
