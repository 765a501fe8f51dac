public import NocturneKit

// State-space reduction hints for `check --reduce hints`. A wrong hint can hide a bug. They assume
// an application that never postpones a vote or an execution.
extension PBFTReplica {
  // MARK: Irrelevant state

  /// The replica without the votes and VIEWCHANGEs that can no longer have an effect.
  public func simplified(_ omissions: OmittedState) -> Self {
    var replica = self
    if omissions.contains(.certificateSignatures) {
      replica.window.slots = window.slots.map { withoutObsoleteVotes($0) }
    }
    if omissions.isSuperset(of: [.timeoutState, .recoveryState]) {
      let mayCreateNewView = isPrimary && !views.isActive && views.pendingNewView == nil
      if !mayCreateNewView { replica.views.discardViewChanges(through: view) }
      if omissions.contains(.retransmissionState), views.isViewChangeSent {
        replica.views.ownViewChange = nil
      }
    }
    return replica
  }

  private func withoutObsoleteVotes(_ original: SlotState<S>) -> SlotState<S> {
    if original.slot == 0 { return original }
    var slot = original
    let view = slot.proposal?.body.view ?? view
    slot.prepares.removeAll { $0.view < view || $0.view == view && original.stage >= .prepared }
    if slot.decision != nil || slot.slot <= log.lastExecuted { slot.commits = VoteList() }
    if slot.slot <= log.lastFinal { slot.anchors = VoteList() }
    if slot.slot <= log.lastExecuted { slot.earlyProposal = nil }
    return slot == SlotState(slot: slot.slot) ? SlotState() : slot
  }

  // MARK: Message relevance

  /// Classifies a message by whether delivering it now could have an effect.
  public func relevance(of message: PBFTMessage<S>, isInLastView: Bool) -> MessageRelevance {
    switch message {
    case .prePrepare(let proposal): relevance(ofProposal: proposal.body)
    case .prepare(let ballot): relevance(ofPrepare: ballot.body, message)
    case .commit(let ballot): relevance(ofCommit: ballot.body, message)
    case .anchor(let anchor): relevance(ofAnchor: anchor.body, message)
    case .checkpoint(let vote): relevance(ofCheckpoint: vote.body)
    case .viewChange(let change): relevance(ofViewChange: change.body, isInLastView)
    case .newView(let newView): views.hasStarted(newView.body.newView) ? .obsolete : .actionable
    case .fetchBatch(let batchID): findBatch(batchID) != nil ? .actionable : .discarded
    case .batch(let batch): window[batch.slot]?.proposal?.batch == batch ? .obsolete : .actionable
    case .fetch(let range): range.first <= log.lastDurable ? .actionable : .discarded
    case .slots(let transfer): relevance(ofSlots: transfer)
    case .state, .have, .want: .actionable
    }
  }

  private func relevance(ofProposal body: ProposalBody) -> MessageRelevance {
    if body.view < view || body.slot <= log.lastDurable { return .obsolete }
    if !views.hasStarted(body.view) { return .buffered }
    guard let slot = window[body.slot], slot.proposal != nil else { return .actionable }
    return wouldAcceptSecondDigest(body.batch, in: slot) ? .actionable : .obsolete
  }

  private func relevance(ofPrepare body: PhaseVoteBody, _ message: PBFTMessage<S>)
    -> MessageRelevance
  {
    let view = window[body.slot]?.proposal?.body.view ?? view
    if body.view < view { return .obsolete }
    guard body.view == view, let slot = window[body.slot], slot.stage >= .voted else {
      return .buffered
    }
    if slot.stage >= .prepared || slot.prepares.hasVoted(body.replica, view: view) {
      return wouldAcceptSecondDigest(body.batch, in: slot) ? .discarded : .obsolete
    }
    let count = slot.prepares.voteCount(for: body.batch, in: view)
    return message.voteRelevance(for: body.batch, missing: configuration.voteQuorum - 1 - count)
  }

  private func relevance(ofCommit body: PhaseVoteBody, _ message: PBFTMessage<S>)
    -> MessageRelevance
  {
    if body.slot <= log.lastExecuted || window[body.slot]?.decision != nil { return .obsolete }
    guard let slot = window[body.slot], slot.batch(withDigest: body.batch) != nil else {
      return .buffered
    }
    if slot.commits.hasVoted(body.replica, view: body.view) {
      return wouldAcceptSecondDigest(body.batch, in: slot) ? .discarded : .obsolete
    }
    let count = slot.commits.voteCount(for: body.batch, in: body.view)
    return message.voteRelevance(for: body.batch, missing: configuration.voteQuorum - count)
  }

  private func relevance(ofAnchor body: AnchorBody, _ message: PBFTMessage<S>) -> MessageRelevance {
    if body.slot <= log.lastFinal { return .obsolete }
    guard body.slot <= log.lastDurable, let slot = window[body.slot] else { return .buffered }
    if slot.anchors.hasVoted(body.replica) { return .obsolete }
    let count = slot.anchors.voteCount(for: body.execution)
    return message.voteRelevance(for: body.execution, missing: configuration.anchorQuorum - count)
  }

  private func relevance(ofCheckpoint body: CheckpointBody) -> MessageRelevance {
    if body.slot <= window.lowMark { return .obsolete }
    if body.slot > log.lastDurable { return .buffered }
    if checkpoints.hasVote(of: body.replica, for: body.slot) { return .obsolete }
    let votes = checkpoints.matchingSignatures(
      slot: body.slot, execution: body.execution, state: body.state)
    let subject = body.execution.raw.word0 ^ body.state.raw.word1.stableHash
    return .vote(subject: subject, missing: configuration.quorum - votes.count)
  }

  /// Backups only count VIEWCHANGEs. Their content matters only to the new primary.
  private func relevance(ofViewChange body: ViewChangeBody, _ isInLastView: Bool)
    -> MessageRelevance
  {
    let newView = body.newView
    if views.hasStarted(newView) || newView == view && views.pendingNewView != nil {
      return .obsolete
    }
    if let last = views.viewChange(of: body.replica), last.body.newView >= newView {
      return .obsolete
    }
    var content = UInt64(newView).stableHash
    if isPrimary(of: newView) {
      for prepared in body.prepared.map({ $0.body }) {
        content ^= prepared.batch.raw.word0 ^ prepared.slot << 32 ^ UInt64(prepared.view)
        content = content.stableHash
      }
      content ^= body.stableSlot
    }
    if newView > view {
      let count = views.viewChanges.count { $0.body.newView > view }
      return .vote(subject: 0, kind: content, missing: configuration.faults + 1 - count)
    }
    if isPrimary {
      let count = views.currentViewChanges.count
      return .vote(subject: 1, kind: content, missing: configuration.viewChangeQuorum - count)
    }
    // A backup needs the quorum only to start its timer.
    if isInLastView || views.isViewChangeTimerSet { return .obsolete }
    let count = views.viewChanges.count { $0.body.newView >= view }
    return .vote(subject: 1, missing: configuration.quorum - count)
  }

  private func relevance(ofSlots transfer: SlotTransfer<S>) -> MessageRelevance {
    // Only Byzantine replicas send records alone. If the batches are known here, the COMMITs in
    // their certificates have the same effect, and those are already in flight.
    let holdsBatches = transfer.records.allSatisfy { record in
      guard record.batch.slot > log.lastExecuted, let slot = window[record.batch.slot] else {
        return false
      }
      return slot.proposal?.batch == record.batch
        || slot.oldBatches.contains { $0.batch == record.batch }
    }
    if holdsBatches, transfer == SlotTransfer(records: transfer.records) { return .buffered }
    let isNew =
      !transfer.headers.isEmpty || transfer.records.contains { $0.batch.slot > log.lastExecuted }
      || transfer.anchors.contains { $0.body.slot > log.lastFinal }
      || (transfer.stable?.slot ?? 0) > window.lowMark
    return isNew ? .actionable : .obsolete
  }

  // MARK: Commutativity

  /// Whether the moment at which a write completes is irrelevant.
  ///
  /// Nothing is sent for a slot before it is durable. So a slow write of a slot is equivalent to a
  /// late decision, and a crash during the write to a crash before the decision.
  ///
  /// - Parameters:
  ///   - ticket: The write.
  ///   - assumptions: The bounds on the rest of the run.
  ///   - votesCommute: False if the application depends on the timing of votes.
  public func commutativity(
    ofWrite ticket: WriteTicket, _ assumptions: SearchAssumptions, votesCommute: Bool = true
  ) -> Commutativity {
    guard let kind = writes.all.first(where: { $0.ticket == ticket })?.kind else { return .never }
    let isInLastView = assumptions.isInLastView
    let commutes =
      switch kind {
      case .slot: true
      case .accepted, .prepared: views.isActive && votesCommute
      case .newView: isInLastView
      case .viewChange: isInLastView && !isPrimary
      case .stable, .snapshot, .viewCopy: isInLastView && views.isActive && !assumptions.mayCrash
      }
    guard commutes else { return .never }
    if mutant(.showBeforeDurable) { return .unlessObserved }
    return kind == .slot && !isInLastView ? .always : .unlessObserved
  }

  /// Whether the moment at which a message arrives is irrelevant.
  ///
  /// Without Byzantine nodes a slot has one proposal, and holding its batch matters only to a later
  /// primary. Preparing and deciding affect later views, so they commute only in the last view.
  public func deliveryCommutes(_ message: PBFTMessage<S>, _ assumptions: SearchAssumptions) -> Bool
  {
    let (isInLastView, allCorrect) = (assumptions.isInLastView, assumptions.byzantineCount == 0)
    if mutant(.votesInOldView), case .newView = message { return false }
    return switch message {
    case .anchor: true
    case .fetchBatch(let batchID): findBatch(batchID) != nil
    case .prePrepare: views.isActive && allCorrect && !mayBecomePrimary(assumptions)
    case .prepare: views.isActive && isInLastView
    case .commit: views.isActive && isInLastView && allCorrect && message.view == view
    case .batch: views.isActive && isInLastView && allCorrect
    case .newView: !views.isActive && isInLastView && allCorrect
    case .checkpoint, .viewChange, .fetch, .slots, .state, .have, .want: false
    }
  }

  /// Whether the replica leads a view that can still start within the search's bounds.
  public func mayBecomePrimary(_ assumptions: SearchAssumptions) -> Bool {
    let end = view + 1 + min(assumptions.viewsLeft, UInt32(configuration.replicaCount))
    return (view + (views.isActive ? 1 : 0)..<end).contains { isPrimary(of: $0) }
  }

  /// Whether the replica is primary, and an unexecuted slot may hold a matching command.
  public func mayBeProposingCommand(where matches: (S.Command) -> Bool) -> Bool {
    guard isPrimary, views.isActive else { return false }
    return window.slots.contains {
      $0.slot > log.lastExecuted
        && ($0.proposal?.batch.commands.contains(where: matches) ?? $0.isMissingBatch)
    }
  }
}

extension PBFTMessage {
  /// Whether the message has the same effect from any sender.
  public var isSenderIndependent: Bool {
    if case .slots(let transfer) = self { transfer.headers.isEmpty } else { false }
  }

  fileprivate func voteRelevance(for digest: Digest, missing: Int) -> MessageRelevance {
    let round = UInt64(label) << 56 ^ UInt64(view) << 32 ^ slot
    return .vote(subject: digest.raw.word0 ^ round.stableHash, missing: missing)
  }
}
