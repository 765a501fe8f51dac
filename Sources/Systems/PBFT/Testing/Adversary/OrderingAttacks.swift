import NocturneKit

// Attacks on the pre-prepare, prepare and commit phases.
extension ByzantineReplica {
  /// Sends a conflicting proposal to some backups.
  func equivocate(
    _ effects: inout InterceptedEffects<S>, _ split: EquivocationSplit, _ context: inout Context<S>
  ) {
    effects.rewritePBFTMessages { message, outgoing, effects in
      guard let proposal = ownProposal(in: message) else { return nil }
      let side = split.secondVersionReceivers(
        from: outgoing.receivers.subtracting(colluders), view: message.view, slot: message.slot)
      if side.isEmpty {
        effects.recordIneffectiveAttack()
        return nil
      }
      let second = conflictingProposal(to: proposal, &context)
      return equivocatingMessages(
        outgoing, and: .prePrepare(second), to: side, swap: split.swap, effects)
    }
  }

  /// Equivocates: `side` gets `message`, the other receivers get `first`, and colluders get both.
  func equivocatingMessages(
    _ first: OutgoingMessage<S>, and message: PBFTMessage<S>, to side: NodeSet, swap: Ticks?,
    _ effects: InterceptedEffects<S>
  ) -> [OutgoingMessage<S>] {
    let second = effects.forge(first, pbft: message)
    let rest = first.receivers.subtracting(side)
    let immediate = [
      first.withReceivers(rest), second.withReceivers(side.union(rest.intersection(colluders))),
    ]
    guard let swap else { return immediate }
    let swapped = [first.withReceivers(side), second.withReceivers(rest.subtracting(colluders))]
    return immediate + swapped.map { effects.delayedMessage($0, by: swap) }
  }

  /// Proposes only the commands of the favoured clients. Without any, reverses each batch.
  func reorderBatches(
    _ effects: inout InterceptedEffects<S>, favouring clients: NodeSet, _ context: inout Context<S>
  ) {
    effects.rewritePBFTMessages { message, outgoing, effects in
      guard var batch = ownProposal(in: message)?.batch else { return nil }
      let favoured = batch.commands.filter {
        replica.application.client(of: $0).map(clients.contains) ?? false
      }
      let commands = clients.isEmpty ? batch.commands.reversed() : favoured
      if commands.isEmpty || commands == batch.commands {
        effects.recordIneffectiveAttack()
        return nil
      }
      batch.commands = commands
      let proposal = Proposal(signing: batch, view: message.view, &context)
      return [effects.forge(outgoing, pbft: .prePrepare(proposal))]
    }
  }

  /// Answers the primary's proposal with a conflicting proposal under this backup's signature.
  func proposeAsBackup(
    _ effects: inout InterceptedEffects<S>, after input: Input<S>, _ context: inout Context<S>
  ) {
    guard case (.prePrepare(let proposal), let sender)? = input.receivedPBFT, sender.index != id,
      sender.index == configuration.primary(of: proposal.body.view),
      !proposal.batch.commands.isEmpty
    else { return }
    effects.send(
      S.wrap(message: .prePrepare(conflictingProposal(to: proposal, &context))),
      to: replica.peers.subtracting(colluders).subtracting([sender]))
  }

  /// Sends each peer a vote for the proposal that this peer has accepted.
  ///
  /// The honest votes are withheld, because a correct replica counts only a peer's first vote.
  func voteForEachPeersProposal(
    _ effects: inout InterceptedEffects<S>, _ tag: Tag, after input: Input<S>,
    _ limiter: inout VoteRateLimiter, _ context: inout Context<S>
  ) {
    effects.replacePBFTMessages {
      $0.ballot?.tag == tag && $0.ballot?.body.replica == id ? [] : nil
    }
    guard let (message, sender) = input.receivedPBFT, replica.isPeer(sender.index),
      var proposal = message.supportedProposal
    else { return }
    proposal.epoch = replica.epoch
    // The primary's proposal counts as its PREPARE.
    if tag == .prepare, replica.isPrimary(of: proposal.view) { return }
    guard limiter.recordSendIfAllowed(voteFor: proposal, to: sender, at: context.now) else {
      return
    }
    effects.send(
      S.wrap(message: signVote(tag, for: proposal, &context)), to: [sender],
      isForged: replica.window[proposal.slot]?.proposal?.body != proposal)
  }

  /// Votes for corrupted digests. As primary, sends some backups a batch that has another digest.
  func sendWrongDigests(
    _ effects: inout InterceptedEffects<S>, _ split: EquivocationSplit, _ context: inout Context<S>
  ) {
    effects.rewritePBFTMessages { message, outgoing, effects in
      guard var proposal = ownProposal(in: message) else {
        return withCorruptedDigest(message, &context).map { [effects.forge(outgoing, pbft: $0)] }
      }
      let side = split.secondVersionReceivers(
        from: outgoing.receivers.subtracting(colluders), view: message.view, slot: message.slot)
      if side.isEmpty { effects.recordIneffectiveAttack() }
      proposal.batch = conflictingProposal(to: proposal, &context).batch
      return [
        outgoing.withReceivers(outgoing.receivers.subtracting(side)),
        effects.forge(outgoing, pbft: .prePrepare(proposal)).withReceivers(side),
      ]
    }
  }

  private func withCorruptedDigest(_ message: PBFTMessage<S>, _ context: inout Context<S>)
    -> PBFTMessage<S>?
  {
    if case (var body, let tag)? = message.ballot, body.replica == id {
      body.batch.corrupt()
      return signVote(tag, for: body.proposal, &context)
    }
    if case .anchor(var anchor) = message, anchor.body.replica == id {
      anchor.body.execution.corrupt()
      return .anchor(context.signed(anchor.body, .anchor))
    }
    if case .checkpoint(var vote) = message, vote.body.replica == id {
      vote.body.state.corrupt()
      return .checkpoint(context.signed(vote.body, .checkpoint))
    }
    return nil
  }

  /// Another valid proposal for the slot: without the last command, or with a later time.
  ///
  /// The choice depends only on the commands, so a resent proposal gets the same counterpart.
  private func conflictingProposal(to proposal: Proposal<S>, _ context: inout Context<S>)
    -> Proposal<S>
  {
    var batch = proposal.batch
    if batch.commands.count > 1, batch.commands[0].digest(&context).raw.word0 & 1 == 0 {
      batch.commands.removeLast()
    } else {
      batch.time &+= 1
    }
    return Proposal(signing: batch, view: proposal.body.view, &context)
  }

  private func ownProposal(in message: PBFTMessage<S>) -> Proposal<S>? {
    guard case .prePrepare(let proposal) = message, replica.isPrimary(of: proposal.body.view),
      !proposal.batch.commands.isEmpty
    else { return nil }
    return proposal
  }
}

extension PBFTMessage {
  /// The body and signature tag of a PREPARE or COMMIT.
  var ballot: (body: PhaseVoteBody, tag: Tag)? {
    if case .prepare(let ballot) = self { return (ballot.body, .prepare) }
    if case .commit(let ballot) = self { return (ballot.body, .commit) }
    return nil
  }

  /// The proposal that a PREPREPARE, PREPARE or COMMIT votes for.
  var supportedProposal: ProposalBody? {
    if case .prePrepare(let proposal) = self { proposal.body } else { ballot?.body.proposal }
  }
}
