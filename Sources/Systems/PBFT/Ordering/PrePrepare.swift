import NocturneKit

// The pre-prepare phase: the primary proposes batches, and backups accept them in slot order.
extension PBFTReplica {
  /// As primary, proposes pending commands while the window has room. Call it on new commands.
  public mutating func propose(_ context: inout Context<S>) {
    guard isPrimary, views.isActive, !isPaused, application.hasPendingCommands else { return }
    while application.hasPendingCommands, let index = advanceToNextProposalSlot() {
      let byteLimit = slowStartBudget
      if byteLimit <= 0 { break }
      window.acceptedThrough += 1
      // Skip a slot that was proposed before a crash.
      if window.slots[index].stage != .open { continue }
      let chosen = application.takeCommands(byteLimit: byteLimit, &context).sorted {
        $0.hash < $1.hash
      }
      let batch = Batch<S>(
        slot: window.acceptedThrough, time: context.now.microseconds, epoch: epoch,
        commands: chosen.map { $0.command })
      let proposal = Proposal(signing: batch, view: view, &context)
      acceptAndLogProposal(proposal, hashes: chosen.map { $0.hash }, at: index, &context)
    }
    context.measure(.saturated("window", application.hasPendingCommands))
  }

  /// The bytes of large commands that the primary may still propose.
  ///
  /// A new primary has a backlog. Sent at once, it would delay the votes until this view fails too.
  /// The budget doubles with every second fresh slot that the view executes.
  private var slowStartBudget: Int {
    let done = max(log.lastExecuted, window.lowMark, views.lastReproposed)
    let freshSlots = done - views.lastReproposed
    guard view > 0, freshSlots < 32 else { return .max }
    var budget = 16_384 << Int(freshSlots / 2)
    for slot in done..<max(done, window.acceptedThrough) {
      for command in window[slot + 1]?.proposal?.batch.commands ?? [] {
        budget -= command.largePayloadSize
      }
    }
    return budget
  }

  mutating func receive(proposal: Proposal<S>, from sender: NodeID, _ context: inout Context<S>) {
    let body = proposal.body
    let index = window.allocateIndex(body.slot)
    let isAwaited =
      index.map { window.slots[$0].stage == .open && window.slots[$0].reproposal?.body == body }
      ?? false
    if body.view < view { resendNewView(to: sender, &context) }
    if !isAwaited, views.hasStarted(body.view) || index == nil,
      handleStaleVote(for: body.slot, from: sender, &context)
    {
      return
    }
    guard let index, body.epoch == epoch, body.view >= view, !isPrimary(of: body.view),
      isAuthentic(proposal, from: sender, &context)
    else { return }
    if body.view > view {
      recordPeerView(body.view, of: configuration.primary(of: body.view), &context)
    } else if views.isActive {
      recordProposal(proposal, at: index, &context)
    } else {
      window.slots[index].earlyProposal = proposal
    }
  }

  private func isAuthentic(
    _ proposal: Proposal<S>, from sender: NodeID, _ context: inout Context<S>
  ) -> Bool {
    var signer = configuration.primary(of: proposal.body.view)
    if mutant(.acceptsAnyPrimary) { signer = sender.index }
    guard
      configuration.verify(proposal.signature, of: proposal.body, .prePrepare, by: signer, &context)
    else { return false }
    if mutant(.skipBatchDigest) { return true }
    return context.hash(proposal.batch, .batch) == proposal.body.batch
  }

  /// Keeps the current view's first proposal for a slot, unless it contradicts the NEWVIEW.
  mutating func recordProposal(_ proposal: Proposal<S>, at index: Int, _ context: inout Context<S>)
  {
    let body = proposal.body
    guard body.slot > views.lastReproposed || window.slots[index].reproposal?.body == body else {
      return
    }
    guard window.slots[index].stage == .open, window.slots[index].proposal == nil else {
      if mutant(.acceptsTwoDigests) { acceptConflictingProposal(proposal, at: index, &context) }
      return
    }
    window.slots[index].proposal = proposal
    acceptProposals(&context)
    // The COMMITs may have arrived first.
    decideIfCommitted(body.slot, &context)
  }

  /// As a backup, validates and accepts the waiting proposals in slot order.
  mutating func acceptProposals(_ context: inout Context<S>) {
    if mutant(.passiveAfterFetch), log.entries.contains(where: { $0.isFetched }) { return }
    while isActiveBackup, !isPaused, let index = advanceToNextProposalSlot() {
      if window.slots[index].stage == .open {
        guard let proposal = window.slots[index].proposal else { return }
        switch validate(proposal, &context) {
        case (.accept, let hashes):
          acceptAndLogProposal(proposal, hashes: hashes, at: index, &context)
        case (.wait, _): return armResendTimer(&context)
        case (.reject, _): return suspectPrimary(&context)
        }
      }
      window.acceptedThrough += 1
    }
  }

  /// The window index of the next slot that needs a proposal; nil if the window is full.
  ///
  /// Executed slots are skipped, unless the NEWVIEW proposes them again: peers may need the votes.
  private mutating func advanceToNextProposalSlot() -> Int? {
    var last = max(window.acceptedThrough, window.lowMark)
    if last >= views.lastReproposed { last = max(last, log.lastExecuted) }
    window.acceptedThrough = last
    return window.allocateIndex(last + 1)
  }

  private mutating func validate(_ proposal: Proposal<S>, _ context: inout Context<S>) -> (
    Validation, hashes: [Digest]
  ) {
    let batch = proposal.batch
    let isFresh = proposal.body.slot > views.lastReproposed
    // A wrong time does not prove the primary faulty: the local clock may be wrong.
    if isFresh, !acceptBatchTimestamp(Ticks(batch.time), now: context.now) { return (.wait, []) }
    guard batch.slot == proposal.body.slot, batch.epoch == proposal.body.epoch,
      !batch.commands.isEmpty || !isFresh, let hashes = batch.commandHashesIfSorted(&context)
    else { return (.reject, []) }
    return (application.validate(batch, isFresh: isFresh, &context), hashes)
  }

  /// Whether a batch's time is close enough to the local clock.
  ///
  /// After a view change a batch may be older by the request timeout, which grows to cover the
  /// network delay. The bound for the future is fixed: such a time would affect all later slots.
  private mutating func acceptBatchTimestamp(_ time: Ticks, now: Ticks) -> Bool {
    let lateness = now - time - configuration.clockTolerance
    if lateness == .zero { return time - now <= configuration.clockTolerance }
    guard view > 0, lateness <= backoff.requestTimeout(configuration.timeouts) else { return false }
    backoff.updateLongestWait(wait: lateness)
    return true
  }

  /// Accepts a proposal for this view and slot. The replica votes once the proposal is logged.
  mutating func acceptAndLogProposal(
    _ proposal: Proposal<S>, hashes: [Digest], at index: Int, _ context: inout Context<S>
  ) {
    let body = proposal.body
    window.slots[index].proposal = proposal
    window.slots[index].hashes = hashes
    window.slots[index].stage = .accepted
    emit(.phaseEnded(isPrimary ? .queue : .prePrepare, slot: body.slot), &context)
    armResendTimer(&context)
    if mutant(.skipWAL) { return didLogProposal(body.slot, in: body.view, &context) }
    writeRecord(.accepted(proposal), &context)
  }
}
