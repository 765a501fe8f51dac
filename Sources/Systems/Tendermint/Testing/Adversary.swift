import NocturneKit

/// The messages that a Byzantine replica can sign.
extension Replica: CertificateForging {
  /// Two blocks of this replica. With clients, a third has a request that no client has signed.
  private func ownBlocks(of requests: [Signed<Request>], _ context: inout Context<Consensus>)
    -> [Block]
  {
    let blocks = [0, 1].map { Block(author: context.me, nonce: $0, requests: requests) }
    if application.keys.clients.isEmpty { return blocks }
    let forged = context.signed(Request(id: 0, lane: .max, sequence: 1))
    return blocks + [Block(author: context.me, nonce: 0, requests: requests + [forged])]
  }

  /// The votes for some values and for nil, a WISH for the next round, and the proposals of blocks.
  private func signedMessages(
    _ height: UInt64, _ round: UInt32, blocks: [Block], values: [Digest], validRounds: [UInt32],
    _ context: inout Context<Consensus>
  ) -> [Consensus.Message] {
    var messages = [Vote.Kind.prevote, .precommit].flatMap { kind in
      (values + [nil]).map { value in
        Consensus.Message.vote(
          context.signed(Vote(kind: kind, height: height, round: round, value: value)))
      }
    }
    messages.append(.wish(context.signed(Wish(height: height, round: round + 1))))
    guard proposer(height, round) == context.me else { return messages }
    for block in blocks {
      // The proposer may claim a valid round without the prevotes that prove it.
      for validRound in validRounds {
        let proposal = Proposal(
          height: height, round: round, block: block, validRound: validRound, prevotes: nil)
        messages.append(.proposal(context.signed(proposal)))
      }
    }
    return messages
  }

  /// The messages of this round, for the replica's own blocks and the proposed ones.
  func signableMessages(given _: [Consensus.Message], _ context: inout Context<Consensus>)
    -> [Consensus.Message]
  {
    guard round > 0 else { return [] }
    var blocks = ownBlocks(of: Array(application.mempool.prefix(settings.batch)), &context)
    for proposal in messages[round].proposals where !blocks.contains(proposal.block) {
      blocks.append(proposal.block)
    }
    return signedMessages(
      height, round, blocks: blocks, values: blocks.map { $0.id(&context) },
      validRounds: round == 1 ? [0] : [0, round - 1], &context)
  }

  // MARK: Under `check`

  static func vote(in message: Consensus.Message) -> Signed<Vote>? {
    if case .vote(let vote) = message, vote.body.value != nil { vote } else { nil }
  }

  static func certificates(in message: Consensus.Message) -> [QuorumCertificate<Vote>] {
    switch message {
    case .proposal(let proposal): proposal.body.prevotes.map { [$0] } ?? []
    case .polka(let polka): [polka.certificate]
    case .decisions(let decisions, _, _): decisions.map(\.certificate)
    default: []
    }
  }

  private static func blocks(in message: Consensus.Message) -> [Block] {
    switch message {
    case .proposal(let proposal): [proposal.body.block]
    case .polka(let polka): [polka.block]
    case .decisions(let decisions, _, _): decisions.map(\.block)
    default: []
    }
  }

  private func rounds(_ knowledge: AdversaryKnowledge<Consensus>) -> Range<UInt32> {
    1..<max(1, knowledge.views ?? 3)
  }

  private func heights(_ knowledge: AdversaryKnowledge<Consensus>) -> Range<UInt64> {
    1..<min(settings.lastHeight, knowledge.lastSlot ?? 2).saturatingSum(with: 1)
  }

  private func requests(_ knowledge: AdversaryKnowledge<Consensus>) -> [Signed<Request>] {
    let requests = knowledge.messages.flatMap { message in
      if case .request(let request) = message { return [request] }
      return Self.blocks(in: message).flatMap(\.requests)
    }
    return requests.filter { $0.body.lane != .max }.distinct()
  }

  /// The replica's own blocks, the overheard ones, and the empty blocks of the height's proposers.
  private func knownBlocks(
    at height: UInt64, _ knowledge: AdversaryKnowledge<Consensus>,
    _ context: inout Context<Consensus>
  ) -> [Block] {
    let own = requests(knowledge).sequencesOfUpToTwo.flatMap { ownBlocks(of: $0, &context) }
    let empty = rounds(knowledge).map {
      Block(author: proposer(height, $0), nonce: 0, requests: [])
    }
    return (own + empty + knowledge.messages.flatMap(Self.blocks)).distinct()
  }

  func forgeriesWithoutCertificates(
    from knowledge: AdversaryKnowledge<Consensus>, _ context: inout Context<Consensus>
  ) -> Forgeries<Consensus> {
    let requests = requests(knowledge)
    var forgeries = Forgeries<Consensus>(requests.map { .request($0) })
    let votes = knowledge.messages.compactMap(Self.vote).map(\.body)
    for height in heights(knowledge) {
      let blocks = knownBlocks(at: height, knowledge, &context)
      let named = votes.filter { $0.height == height }.compactMap(\.value)
      let values = (blocks.map { $0.id(&context) } + named).distinct()
      forgeries.messages.append(.wish(context.signed(Wish(height: height, round: 1))))
      for round in rounds(knowledge) {
        forgeries.messages += signedMessages(
          height, round, blocks: blocks, values: values, validRounds: Array(0..<round), &context)
      }
      for request in requests {
        for position in 1...UInt64(requests.count) {
          let reply = ClientReply(
            request: request.body.id, replica: context.me, result: position, slot: height)
          forgeries.messages.append(.reply(reply, context.sign(reply, .reply)))
        }
      }
    }
    forgeries.omitsLaterViews = true
    forgeries.omitsLaterSlots = heights(knowledge).last != settings.lastHeight
    if settings.values > 2 { forgeries.omission = "a block may have more than 2 values" }
    if requests.count > 2 { forgeries.omission = "there are more than 2 requests to combine" }
    return forgeries
  }

  /// A decision, or a POLKA and the proposals of later rounds. Decisions are sent one by one.
  func messages(
    using certificate: QuorumCertificate<Vote>, from knowledge: AdversaryKnowledge<Consensus>,
    _ context: inout Context<Consensus>
  ) -> [Consensus.Message] {
    let vote = certificate.body
    guard heights(knowledge).contains(vote.height), rounds(knowledge).contains(vote.round),
      let block = knownBlocks(at: vote.height, knowledge, &context)
        .first(where: { $0.id(&context) == vote.value })
    else { return [] }
    let certified = CertifiedBlock(block: block, certificate: certificate)
    if vote.kind == .precommit {
      return [.decisions([certified], round: vote.round, hasMore: false)]
    }
    var messages: [Consensus.Message] = [.polka(certified)]
    for round in rounds(knowledge)
    where round > vote.round && proposer(vote.height, round) == context.me {
      let proposal = Proposal(
        height: vote.height, round: round, block: block, validRound: vote.round,
        prevotes: certificate)
      messages.append(.proposal(context.signed(proposal)))
    }
    return messages
  }

  func signedForInjection(
    _ message: Consensus.Message, given _: [Consensus.Message], _ context: inout Context<Consensus>
  ) -> Consensus.Message? {
    switch message {
    case .proposal(let proposal): .proposal(context.signed(proposal.body))
    case .vote(let vote): .vote(context.signed(vote.body))
    case .wish(let wish): .wish(context.signed(wish.body))
    case .reply(let reply, _): .reply(reply, context.sign(reply, .reply))
    case .polka, .decisions, .request, .fetch: message
    }
  }
}
