import NocturneKit

// The prepare and commit phases. A replica logs the proposal or certificate before it votes.
extension PBFTReplica {
  // MARK: Prepare

  mutating func didLogProposal(_ slot: UInt64, in view: UInt32, _ context: inout Context<S>) {
    guard let index = window.allocateIndex(slot), window.slots[index].stage == .accepted,
      !isPaused, mayVote(in: view), let body = window.slots[index].proposal?.body, body.view == view
    else { return }
    window.slots[index].stage = .voted
    context.measure(.voted(slots: 1))
    emit(.voted(body), &context)
    sendProposalOrPrepare(at: index, isRepeated: slot <= views.lastReproposed, &context)
    if mutant(.commitWithoutPrepared) { sendCommit(at: index, &context) }
    logCertificateIfPrepared(slot, &context)
  }

  mutating func sendProposalOrPrepare(at index: Int, isRepeated: Bool, _ context: inout Context<S>)
  {
    guard !isPaused, let proposal = window.slots[index].proposal else { return }
    if !isPrimary(of: proposal.body.view) {
      let ballot = context.signed(proposal.body.voteBody(of: id), .prepare)
      window.slots[index].prepares.add(Vote(ballot))
      broadcast(.prepare(ballot), &context)
    } else if isRepeated, proposal.batch.isLarge {
      broadcast(.have(offers.makeOffer(.proposal(proposal.body))), &context)
    } else {
      broadcast(.prePrepare(proposal), &context)
    }
  }

  mutating func receive(prepare ballot: PhaseVote, from sender: NodeID, _ context: inout Context<S>)
  {
    let body = ballot.body
    if body.view < view { resendNewView(to: sender, &context) }
    guard body.view >= view || mutant(.votesInOldView), let index = window.allocateIndex(body.slot),
      !window.slots[index].prepares.hasVoted(body.replica, view: body.view)
    else {
      handleStaleVote(for: body.slot, from: sender, &context)
      return
    }
    guard body.replica != configuration.primary(of: body.view),
      isAuthentic(ballot, .prepare, &context)
    else { return }
    recordPeerView(body.view, of: body.replica, &context)
    if mutant(.forgetEarlyPrepares), window.slots[index].proposal == nil { return }
    window.slots[index].prepares.add(Vote(ballot))
    logCertificateIfPrepared(body.slot, &context)
  }

  mutating func logCertificateIfPrepared(_ slot: UInt64, _ context: inout Context<S>) {
    guard let index = window.allocateIndex(slot), window.slots[index].stage == .voted,
      !isPaused, let proposal = window.slots[index].proposal, mayVote(in: proposal.body.view)
    else { return }
    let view = proposal.body.view
    let digest = proposal.body.batch
    let count = window.slots[index].prepares.voteCount(for: digest, in: view)
    guard count >= configuration.voteQuorum - 1 else { return }
    var endorsements = window.slots[index].prepares.signatures(of: digest, in: view)
    // More than a quorum would only make the log and each VIEWCHANGE larger.
    while endorsements.count >= configuration.voteQuorum,
      let spare = endorsements.lastIndex(where: { $0.replica != id })
    {
      endorsements.remove(at: spare)
    }
    let certificate = PreparedCertificate(
      body: proposal.body, signature: proposal.signature, endorsements: endorsements)
    window.slots[index].stage = .prepared
    window.slots[index].prepared = certificate
    emit(.prepared(proposal.body), &context)
    emit(.phaseEnded(.prepare, slot: slot), &context)
    if mutant(.skipWAL) { return didLogPrepared(slot, in: view, &context) }
    writeRecord(.prepared(certificate), &context)
  }

  // MARK: Commit

  mutating func didLogPrepared(_ slot: UInt64, in view: UInt32, _ context: inout Context<S>) {
    guard let index = window.allocateIndex(slot), window.slots[index].stage == .prepared,
      mayVote(in: view), window.slots[index].proposal?.body.view == view
    else { return }
    window.slots[index].stage = .committed
    sendCommit(at: index, &context)
    if mutant(.forgetEarlyCommits) { return }
    decideIfCommitted(slot, &context)
  }

  mutating func sendCommit(at index: Int, _ context: inout Context<S>) {
    guard let body = window.slots[index].proposal?.body else { return }
    let ballot = context.signed(body.voteBody(of: id), .commit)
    if needsCommits(of: body.view, at: index) { window.slots[index].commits.add(Vote(ballot)) }
    broadcast(.commit(ballot), &context)
  }

  mutating func receive(commit ballot: PhaseVote, from sender: NodeID, _ context: inout Context<S>)
  {
    let body = ballot.body
    if body.view < view { resendNewView(to: sender, &context) }
    guard let index = window.allocateIndex(body.slot), isNewCommit(body, at: index) else {
      handleStaleVote(for: body.slot, from: sender, &context)
      return
    }
    guard isAuthentic(ballot, .commit, &context) else { return }
    recordPeerView(body.view, of: body.replica, &context)
    guard needsCommits(of: body.view, at: index) else { return }
    if mutant(.countRepeatedCommits) { window.slots[index].commits.addDuplicate(Vote(ballot)) }
    window.slots[index].commits.add(Vote(ballot))
    decideIfCommitted(body.batch, in: body.view, at: index, &context)
  }

  private func needsCommits(of view: UInt32, at index: Int) -> Bool {
    if mutant(.votesInOldView) { return true }
    guard case .none = window.slots[index].decision else { return false }
    return window.slots[index].slot > log.lastExecuted
      && (view >= self.view || view >= views.latestNewView)
  }

  private func isNewCommit(_ body: PhaseVoteBody, at index: Int) -> Bool {
    if mutant(.countRepeatedCommits) { return true }
    return !window.slots[index].commits.hasVoted(body.replica, view: body.view)
  }

  // MARK: Decide

  mutating func decideIfCommitted(_ slot: UInt64, _ context: inout Context<S>) {
    guard slot > log.lastExecuted, let index = window.allocateIndex(slot),
      let vote = window.slots[index].commits.voteWithQuorum(quorum: configuration.voteQuorum)
    else { return }
    decideIfCommitted(vote.digest, in: vote.view, at: index, &context)
  }

  /// A quorum of COMMITs from any one view decides the slot, even if this replica voted otherwise.
  private mutating func decideIfCommitted(
    _ digest: Digest, in view: UInt32, at index: Int, _ context: inout Context<S>
  ) {
    let slot = window.slots[index].slot
    guard slot > log.lastExecuted, window.slots[index].decision == nil else { return }
    var count = window.slots[index].commits.voteCount(for: digest, in: view)
    if mutant(.countEveryCommit) {
      count = window.slots[index].commits.votes.count { $0.view == view }
    }
    guard count >= configuration.voteQuorum else { return }
    // Without the batch, the resend timer fetches the slot.
    guard let value = window.slots[index].batch(withDigest: digest) else {
      return armResendTimer(&context)
    }
    let cached =
      window.slots[index].proposal?.body.batch == digest ? window.slots[index].hashes : []
    guard let hashes = cached.isEmpty ? value.batch.commandHashesIfSorted(&context) : cached else {
      return
    }
    let certificate = CommitCertificate(
      view: view, endorsements: window.slots[index].commits.signatures(of: digest, in: view))
    window.slots[index].decision = DecidedBatch(
      value: value, commandHashes: hashes, certificate: certificate)
    window.slots[index].commits = VoteList()
    emit(.decided(slot: slot, batch: digest), &context)
    emit(.phaseEnded(.commit, slot: slot), &context)
    context.measure(.decided(slot: slot))
    executeDecidedSlots(&context)
    // A new primary limits its bytes in flight. This decision may make room for a proposal.
    if self.view > 0 { propose(&context) }
  }

  private func mayVote(in view: UInt32) -> Bool {
    if mutant(.votesInOldView) { return true }
    return views.isActive && view == self.view
  }

  private func isAuthentic(_ ballot: PhaseVote, _ tag: Tag, _ context: inout Context<S>) -> Bool {
    ballot.body.epoch == epoch && ballot.body.replica != id
      && configuration.verify(ballot, tag, by: ballot.body.replica, &context)
  }
}
