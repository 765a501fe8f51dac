import NocturneKit
import NocturnePBFT

/// The attacks of a Byzantine node in a run. ``BehaviourDefinition/flatnet`` describes each.
@Canonical
enum FlatnetAttack: Forger {
  /// A way to misuse the node's own chain.
  @Canonical
  enum Misuse: Canonical {
    case backdate(by: Ticks)
    case futureDate(by: Ticks)
    case zeroTime
    case equivocate
    case breakChain
  }

  /// Issues the node's intents in its place. `tip` is the end of the chain that it has signed.
  case issue(Misuse, tip: ChainTip)
  case forgeIntent
  case forgeProof
  case forgeCut
  case withhold
  case falseSummary
  case badCut
  case oddCut
  case consensus(PBFTAttack<FlatnetNode>)

  typealias N = FlatnetNode
  typealias Effects = InterceptedEffects<Flatnet>

  func filterInput(_ input: Input<N.S>, at node: N, _ context: inout Context<N.S>) -> Bool {
    if case .issue = self, case .timerFired(.peer(.issue)) = input { false } else { true }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  mutating func rewriteEffects(
    _ effects: inout Effects, after input: Input<N.S>, at node: N, among colluders: NodeSet,
    _ context: inout Context<N.S>
  ) {
    switch self {
    case .issue(let misuse, var tip):
      guard case .timerFired(.peer(.issue)) = input else { return }
      node.peer.issue(misuse, after: &tip, &effects, &context)
      self = .issue(misuse, tip: tip)
    case .forgeIntent, .forgeProof:
      guard case .received(.gossip(.push(let seen, _)), _) = input,
        !colluders.contains(seen.body.origin), effects.outgoingMessages.count > 0
      else { return }
      let fake = seen.forgedSuccessor(&context)
      let messages: [GossipMessage] =
        self == .forgeIntent ? [.push(fake, hops: 1)] : node.peer.falseProofs(from: seen, fake)
      for message in messages { effects.send(.gossip(message), to: node.peer.neighbours) }
    case .forgeCut:
      guard case .timerFired(.peer(.summary)) = input else { return }
      for cut in node.forgedCuts(among: colluders, &context) {
        effects.send(.gossip(.cuts([cut])), to: node.peer.neighbours)
      }
    case .withhold: Self.withhold(&effects)
    case .falseSummary: Self.exaggerate(&effects)
    case .badCut, .oddCut: spoilProposals(&effects, node.peer, &context)
    case .consensus(var attack):
      attack.rewriteEffects(&effects, after: input, at: node, among: colluders, &context)
      self = .consensus(attack)
    }
  }

  private static func withhold(_ effects: inout Effects) {
    effects.rewriteMessages { outgoing, effects in
      switch outgoing.message {
      case .gossip(.push), .gossip(.proof), .gossip(.cuts), .gossip(.addressAck):
        effects.recordDroppedMessage(from: outgoing.receivers)
        return []
      default: return [outgoing]
      }
    }
  }

  private static func exaggerate(_ effects: inout Effects) {
    effects.rewriteMessages { outgoing, effects in
      guard case .gossip(let message) = outgoing.message else { return [outgoing] }
      let forged: [GossipMessage]
      switch message {
      case .summary(var summary):
        for index in summary.heads.indices { summary.heads[index].id.corrupt() }
        summary.heads.append(.init(origin: NodeID(0), sequence: .max, id: .zero))
        summary.convicted = [NodeID(0), NodeID(Int(UInt16.max))]
        summary.cuts = .max
        forged = [.summary(summary), .notice(cut: .max), .address(.never)]
      case .pull(let origin, _, _): forged = [.pull(origin: origin, first: .max, last: 0), message]
      case .pullCuts: forged = [.pullCuts(first: 0), .pullCuts(first: .max), message]
      case .addressAck(let address): forged = [.addressAck(address + Ticks(1))]
      case .push, .proof, .notice, .cuts, .address: return [outgoing]
      }
      return forged.map { effects.forge(outgoing, .gossip($0)) }
    }
  }

  /// Changes each proposal in one of three ways, by view and slot. Those of `oddCut` stay valid.
  private func spoilProposals(
    _ effects: inout Effects, _ peer: Peer, _ context: inout Context<N.S>
  ) {
    effects.rewriteMessages { outgoing, effects in
      guard case .consensus(.prePrepare(var proposal)) = outgoing.message,
        peer.settings.committee.primary(of: proposal.body.view) == context.me.index,
        case .intent(let intent)? = proposal.batch.commands.first(where: {
          peer.client(of: $0) != context.me
        })
      else { return [outgoing] }
      var items = proposal.batch.commands
      var tip = peer.store[context.me].stable
      switch (self, (proposal.body.slot + UInt64(proposal.body.view)) % 3) {
      case (.badCut, 1): items.append(.intent(intent.forgedSuccessor(&context)))
      case (.badCut, 2): items.append(.proof(EquivocationProof(intents: [intent, intent])))
      case (.badCut, _):
        items.append(.intent(peer.settings.makeIntent(after: &tip, at: .never, &context)))
      case (_, 1):
        for version: UInt8 in 2...3 {
          var branch = tip
          let rival = peer.settings.makeIntent(
            after: &branch, at: tip.time + Ticks(1), version: version, &context)
          items.append(.intent(rival))
        }
      case (_, 2) where items.count > 1: items.removeFirst()
      default: items += (peer.cuts.first?.batch.commands ?? []).filter { !items.contains($0) }
      }
      proposal.batch.commands = items.sorted { $0.digest(&context) < $1.digest(&context) }
      proposal.body.batch = context.hash(proposal.batch, .batch)
      proposal.signature = context.sign(proposal.body, .prePrepare)
      return [effects.forge(outgoing, .consensus(.prePrepare(proposal)))]
    }
  }
}

extension Intent {
  /// The next intent in this origin's name, under the running node's signature.
  func forgedSuccessor(_ context: inout Context<Flatnet>) -> Intent {
    var next = body
    next.sequence &+= 1
    next.previous = id(&context)
    next.time = body.time + Ticks(1)
    return Intent(signing: next, &context)
  }
}

extension Peer {
  fileprivate func issue(
    _ misuse: FlatnetAttack.Misuse, after tip: inout ChainTip,
    _ effects: inout FlatnetAttack.Effects, _ context: inout Context<S>
  ) {
    if ownTip.sequence > tip.sequence { tip = ownTip }
    let earliest = tip.time + Ticks(1)
    let time: Ticks =
      switch misuse {
      case .backdate(let span): max(earliest, context.now - span)
      case .futureDate(let span): max(earliest, context.now + span)
      case .zeroTime: tip.sequence == 0 ? .zero : max(earliest, context.now)
      case .equivocate, .breakChain: max(earliest, context.now)
      }
    var receivers = neighbours
    if misuse == .equivocate {
      var branch = tip
      let rival = settings.makeIntent(after: &branch, at: time, version: 1, &context)
      let side = NodeSet(neighbours.prefix(neighbours.count / 2))
      effects.send(.gossip(.push(rival, hops: 1)), to: side)
      receivers = neighbours.subtracting(side)
    }
    let previous = tip
    var intent = settings.makeIntent(after: &tip, at: time, &context)
    if misuse == .breakChain, previous.sequence > 0 {
      var body = intent.body
      switch context.choose(5) {
      case 0:
        body.sequence = 1
        body.previous = .zero
      case 1: body.previous.corrupt()
      case 2: body.time = previous.time
      case 3: body.sequence += 1
      default: body.sealed.reverse()
      }
      intent = Intent(signing: body, &context)
      tip.id = intent.id(&context)
    }
    effects.send(.gossip(.push(intent, hops: 1)), to: receivers)
    scheduleIntent(after: tip, &context)
  }

  /// Pairs that prove nothing: one intent twice, a forged rival, and two intents of one chain.
  fileprivate func falseProofs(from seen: Intent, _ fake: Intent) -> [GossipMessage] {
    var rival = fake
    rival.body.sequence = seen.body.sequence
    let before = store.index(seen.body.origin, seen.body.sequence &- 1)
    let pairs = [[seen], [seen, seen], [seen, rival]]
    return (pairs + (before.map { [[store.intents[$0].intent, seen]] } ?? [])).map {
      .proof(EquivocationProof(intents: $0))
    }
  }
}

extension FlatnetNode {
  /// Empty cuts with the next number: with the colluders' COMMITs, and with an old certificate.
  func forgedCuts(among colluders: NodeSet, _ context: inout Context<S>) -> [Cut] {
    let batch = Batch<S>(slot: UInt64(peer.cuts.count) + 1, time: 0, epoch: 0, commands: [])
    var signed = Cut(uncertified: batch, outcomes: [])
    var copied = peer.cuts.last
    copied?.batch = batch
    copied?.outcomes = []
    if let consensus {
      let adversary = ByzantineReplica(consensus, colluders: colluders)
      let empty = SlotCertificate(committing: signed, digest: context.hash(batch, .batch))
      signed.certificate.endorsements = adversary.colluderCommits(for: empty, &context)
    }
    return [signed] + (copied.map { [$0] } ?? [])
  }
}
