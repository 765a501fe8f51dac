import NocturneKit

extension Replica: CertificateForging {
  static func vote(in message: HotStuff.Message) -> Signed<Ballot>? {
    if case .vote(let vote) = message { vote } else { nil }
  }

  static func certificates(in message: HotStuff.Message) -> [Certificate] {
    if case .newView(_, let certificate) = message { return [certificate] }
    return block(in: message).map { [$0.justify] } ?? []
  }

  private static func block(in message: HotStuff.Message) -> Block? {
    switch message {
    case .propose(let proposal): proposal.body
    case .block(_, let block): block
    default: nil
    }
  }

  /// An empty batch, the first request of the first client, and a request that no client sends.
  private var guessedBatches: [[Command]] {
    [[]] + (settings.clients == 0 ? [] : [1, 1 << 39].map { [Command(id: $0, lane: 0)] })
  }

  /// A proposal and a vote for each block of a view that extends the certificate.
  private func proposals(
    extending certificate: Certificate, in view: UInt32, _ batches: [[Command]],
    _ context: inout Context<HotStuff>
  ) -> [HotStuff.Message] {
    blocks(extending: certificate, in: view, batches).flatMap { block -> [HotStuff.Message] in
      let vote = context.signed(Ballot(view: view, block: block.digest(&context)))
      let isLeader = settings.leader(of: view) == context.me
      return [.vote(vote)] + (isLeader ? [.propose(context.signed(block))] : [])
    }
  }

  private func blocks(extending certificate: Certificate, in view: UInt32, _ batches: [[Command]])
    -> [Block]
  {
    batches.flatMap { batch in
      (0..<UInt16(min(settings.values, 2))).map {
        Block(view: view, justify: certificate, value: $0, batch: batch)
      }
    }
  }

  /// The messages of this view and the last that extend the highest certificate, or the one before.
  func signableMessages(given _: [HotStuff.Message], _ context: inout Context<HotStuff>)
    -> [HotStuff.Message]
  {
    let earlier = blocks[highest.body.block]?.justify ?? highest
    var messages: [HotStuff.Message] = []
    for certificate in [highest] + (earlier == highest ? [] : [earlier]) {
      for view in max(pacemaker.view, 1) - 1...pacemaker.view where view > certificate.body.view {
        messages.append(.newView(leaving: view, certificate))
        messages += proposals(extending: certificate, in: view, guessedBatches, &context)
      }
    }
    return messages
  }

  // MARK: Under `check`

  /// The views within the bounds; at most 16 unless the scenario sets `check.views`.
  private func views(_ knowledge: AdversaryKnowledge<HotStuff>) -> Range<UInt32> {
    1..<max(1, min(settings.lastView + 1, knowledge.views ?? 17))
  }

  private func commands(_ knowledge: AdversaryKnowledge<HotStuff>) -> [Command] {
    let commands = knowledge.messages.flatMap { message in
      if case .request(let command, _, _) = message { return [command] }
      return Self.block(in: message)?.batch ?? []
    }
    return commands.filter { $0.id != 1 << 39 }.distinct()
  }

  /// The messages that extend the genesis, votes for overheard blocks, BLOCKs and replies.
  func forgeriesWithoutCertificates(
    from knowledge: AdversaryKnowledge<HotStuff>, _ context: inout Context<HotStuff>
  ) -> Forgeries<HotStuff> {
    let views = views(knowledge)
    let commands = commands(knowledge)
    var messages = messages(using: Certificate(.genesis), from: knowledge, &context)
    let blocks = knowledge.messages.compactMap(Self.block)
    let ballots =
      blocks.map { Ballot(view: $0.view, block: $0.digest(&context)) }
      + knowledge.messages.compactMap(Self.vote).map(\.body)
    messages += ballots.filter { views.contains($0.view) }.map { .vote(context.signed($0)) }
    messages += answers(to: knowledge, from: blocks, &context)
    for command in commands {
      messages += views.map {
        .reply(request: command.id, slot: UInt64($0), payload: settings.reply)
      }
    }
    var forgeries = Forgeries<HotStuff>(messages)
    forgeries.omitsLaterViews = views.upperBound <= settings.lastView
    if settings.values > 2 { forgeries.omission = "a block may have more than 2 values" }
    if commands.count > 2 { forgeries.omission = "there are more than 2 requests to combine" }
    return forgeries
  }

  /// A NEWVIEW of each view, a FETCH, and the messages for each block that extends the certificate.
  func messages(
    using certificate: Certificate, from knowledge: AdversaryKnowledge<HotStuff>,
    _ context: inout Context<HotStuff>
  ) -> [HotStuff.Message] {
    let batches = (guessedBatches + commands(knowledge).sequencesOfUpToTwo).distinct()
    // A replica only copies the view of a FETCH into its answer.
    var messages: [HotStuff.Message] =
      certificate.body == .genesis ? [] : [.fetch(view: 1, certificate.body.block)]
    for view in views(knowledge) {
      messages.append(.newView(leaving: view, certificate))
      guard view > certificate.body.view else { continue }
      messages += proposals(extending: certificate, in: view, batches, &context)
      messages += answers(
        to: knowledge, from: blocks(extending: certificate, in: view, batches), &context)
    }
    return messages
  }

  /// A replica needs a block only after it has asked all replicas for it.
  private func answers(
    to knowledge: AdversaryKnowledge<HotStuff>, from blocks: [Block],
    _ context: inout Context<HotStuff>
  ) -> [HotStuff.Message] {
    knowledge.messages.flatMap { message -> [HotStuff.Message] in
      guard case .fetch(let view, let digest) = message else { return [] }
      return blocks.filter { $0.digest(&context) == digest }.map { .block(view: view, $0) }
    }
  }

  func signedForInjection(
    _ message: HotStuff.Message, given _: [HotStuff.Message], _ context: inout Context<HotStuff>
  ) -> HotStuff.Message? {
    switch message {
    case .propose(let proposal): .propose(context.signed(proposal.body))
    case .vote(let vote): .vote(context.signed(vote.body))
    default: message
    }
  }
}
