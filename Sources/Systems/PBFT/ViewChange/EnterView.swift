import NocturneKit

// The second half of a view change: NEWVIEW (Castro and Liskov, §4.4).
extension PBFTReplica {
  /// The PREPREPAREs that a NEWVIEW with these VIEWCHANGEs must contain.
  ///
  /// They cover the slots from the highest checkpoint to the last prepared slot. Each slot gets
  /// the batch that was prepared in the highest view, or else the null batch.
  mutating func computeReproposals(
    for newView: UInt32, from changes: [ViewChange], _ context: inout Context<S>
  ) -> [ProposalBody] {
    if mutant(.noPreparedCarry) { return [] }
    let lowMark = changes.highestCheckpoint?.slot ?? configuration.origin
    var prepared = OrderedMap<UInt64, [ProposalBody]>()
    for certificate in changes.flatMap({ $0.body.prepared }) where certificate.body.slot > lowMark {
      prepared[certificate.body.slot, default: []].append(certificate.body)
    }
    guard let last = prepared.last?.key else { return [] }
    return (lowMark + 1...last).map { slot in
      guard let candidates = prepared[slot], let chosen = highestViewProposal(among: candidates)
      else {
        return ProposalBody(for: .null(slot: slot, epoch: epoch), view: newView, &context)
      }
      emit(.resolved(view: newView, chosen: chosen, candidates: candidates), &context)
      return ProposalBody(epoch: epoch, view: newView, slot: slot, batch: chosen.batch)
    }
  }

  /// Picks the highest view. The candidates are in the order of the replicas that sent them.
  private func highestViewProposal(among candidates: [ProposalBody]) -> ProposalBody? {
    if mutant(.prefersOwnBatch),
      let own = candidates.first(where: { $0 == window[$0.slot]?.prepared?.body })
    {
      return own
    }
    var view = candidates.map { $0.view }.max()
    if mutant(.carriesLowestView) { view = candidates.map { $0.view }.min() }
    let tied = candidates.filter { $0.view == view }
    return S.breaksTiesByDigest ? tied.min { $0.batch < $1.batch } : tied.first
  }

  mutating func makeNewView(
    _ newView: UInt32, from changes: [ViewChange], _ context: inout Context<S>
  ) -> NewView {
    let proposals = computeReproposals(for: newView, from: changes, &context).map {
      context.signed($0, .prePrepare)
    }
    let body = NewViewBody(
      epoch: epoch, newView: newView, viewChanges: changes, proposals: proposals)
    return context.signed(body, .newView)
  }

  mutating func createNewViewOnQuorum(_ context: inout Context<S>) {
    guard isPrimary, !isPaused, views.pendingNewView == nil, views.isViewChangeSent else { return }
    let changes = views.currentViewChanges
    guard changes.count >= configuration.viewChangeQuorum else { return }
    logNewView(makeNewView(view, from: changes, &context), &context)
  }

  mutating func receive(newView: NewView, _ context: inout Context<S>) {
    if mutant(.neverViewChange) { return }
    let number = newView.body.newView
    guard !views.hasStarted(number), views.pendingNewView?.body.newView != number,
      !isPrimary(of: number), isValid(newView, &context)
    else { return }
    if number > view { leaveView(for: number, &context) }
    logNewView(newView, &context)
  }

  private mutating func isValid(_ newView: NewView, _ context: inout Context<S>) -> Bool {
    let body = newView.body
    let changes = newView.body.viewChanges
    let primary = configuration.primary(of: body.newView)
    guard body.epoch == epoch, configuration.verify(newView, .newView, by: primary, &context),
      changes.count >= configuration.viewChangeQuorum,
      changes.isStrictlyAscending(by: { $0.body.replica })
    else { return false }
    for change in changes {
      let isVerified = views.viewChange(of: change.body.replica) == change
      guard change.body.newView == body.newView,
        isVerified || configuration.isValid(change, &context)
      else { return false }
    }
    if mutant(.newViewUnchecked) { return true }
    let expected = computeReproposals(for: body.newView, from: changes, &context)
    return body.proposals.count == expected.count
      && zip(body.proposals, expected).allSatisfy {
        $0.body == $1 && configuration.verify($0, .prePrepare, by: primary, &context)
      }
  }

  /// Logs the NEWVIEW before any vote of its view, so that recovery finds both.
  mutating func logNewView(_ newView: NewView, _ context: inout Context<S>) {
    views.accept(newView)
    // The NEWVIEW proposes again whatever an earlier view may have decided.
    if !mutant(.votesInOldView) { window.forgetCommits(below: view) }
    restartResendTimer(&context)
    if mutant(.skipWAL) { return didLogNewView(newView.body.newView, &context) }
    writeRecord(.newView(newView), &context)
  }

  mutating func didLogNewView(_ number: UInt32, _ context: inout Context<S>) {
    guard number == view, let newView = views.pendingNewView else { return }
    stopViewChangeTimer(&context)
    let early = window.slots.compactMap { $0.earlyProposal }.filter { $0.body.view == number }
    enterView(newView, &context)
    emit(.view(number), &context)
    context.measure(.saturated("window", false))
    application.didEnterView(status, &context)
    if isPrimary {
      broadcast(.newView(newView), &context)
      acceptOwnReproposals(&context)
      fetchMissingBatches(&context)
      propose(&context)
    } else {
      updateRequestTimer(&context)
      for proposal in early.sorted(by: { $0.body.slot < $1.body.slot }) {
        if let index = window.allocateIndex(proposal.body.slot) {
          recordProposal(proposal, at: index, &context)
        }
      }
      acceptProposals(&context)
    }
    for slot in window.lowMark + 1...window.highMark { decideIfCommitted(slot, &context) }
  }

  /// Adopts the view, the checkpoint and the PREPREPAREs of a NEWVIEW.
  mutating func enterView(_ newView: NewView, _ context: inout Context<S>) {
    views.enterView(newView)
    if let proof = newView.body.viewChanges.highestCheckpoint { adoptCheckpoint(proof, &context) }
    window.leaveView()
    window.acceptedThrough = window.lowMark
    for reproposal in newView.body.proposals {
      let body = reproposal.body
      guard let index = window.allocateIndex(body.slot) else { continue }
      window.slots[index].reproposal = reproposal
      let null = Batch<S>.null(slot: body.slot, epoch: body.epoch)
      if let batch = findBatch(BatchID(slot: body.slot, batch: body.batch)) {
        window.slots[index].attachReproposedBatch(batch)
      } else if context.hash(null, .batch) == body.batch {
        window.slots[index].attachReproposedBatch(null)
      }
    }
  }

  /// As primary, accepts the PREPREPAREs of its own NEWVIEW whose batches it holds.
  mutating func acceptOwnReproposals(_ context: inout Context<S>) {
    guard isPrimary, views.isActive, views.lastReproposed > window.lowMark else { return }
    for slot in window.lowMark + 1...views.lastReproposed {
      guard let index = window.allocateIndex(slot), window.slots[index].stage == .open,
        let proposal = window.slots[index].proposal, window.slots[index].reproposal != nil,
        let hashes = proposal.batch.commandHashesIfSorted(&context)
      else { continue }
      application.didRepropose(proposal.batch, hashes: hashes)
      acceptAndLogProposal(proposal, hashes: hashes, at: index, &context)
    }
    window.acceptedThrough = max(window.acceptedThrough, views.lastReproposed)
  }

  // MARK: Missing batches

  func fetchMissingBatches(_ context: inout Context<S>) {
    for index in window.slots.indices where window.slots[index].isMissingBatch {
      guard let body = window.slots[index].reproposal?.body else { continue }
      broadcast(.fetchBatch(BatchID(slot: body.slot, batch: body.batch)), &context)
    }
  }

  func receive(fetchBatch batchID: BatchID, from sender: NodeID, _ context: inout Context<S>) {
    guard configuration.isReplica(sender), let batch = findBatch(batchID) else { return }
    context.send(
      pbft: batch.isLarge ? .have(offers.makeOffer(.batch(batchID))) : .batch(batch), to: sender)
  }

  mutating func receive(batch: Batch<S>, _ context: inout Context<S>) {
    guard let index = window.allocateIndex(batch.slot), window.slots[index].isMissingBatch,
      let body = window.slots[index].reproposal?.body, batch.epoch == body.epoch,
      context.hash(batch, .batch) == body.batch
    else { return }
    window.slots[index].attachReproposedBatch(batch)
    acceptOwnReproposals(&context)
    acceptProposals(&context)
    decideIfCommitted(batch.slot, &context)
  }

  func findBatch(_ batchID: BatchID) -> Batch<S>? {
    if let found = window[batchID.slot]?.batch(withDigest: batchID.batch) { return found.batch }
    guard let entry = log[batchID.slot], entry.header.batch == batchID.batch else { return nil }
    return entry.record.batch
  }

  // MARK: Peers in other views

  /// Sends the NEWVIEW to a peer in an older view, at most once for each resend interval.
  mutating func resendNewView(to peer: NodeID, _ context: inout Context<S>) {
    if mutant(.neverResendsNewView) { return }
    guard views.isActive, let newView = views.lastNewView, views.resendAllowance.contains(peer)
    else { return }
    views.resendAllowance.remove(peer)
    armResendTimer(&context)
    context.send(pbft: .newView(newView), to: peer)
  }

  mutating func recordPeerView(_ view: UInt32, of replica: UInt16, _ context: inout Context<S>) {
    guard view > max(self.view, views.peerViews[Int(replica)]) else { return }
    views.peerViews[Int(replica)] = view
    if isInStaleView { armResendTimer(&context) }
  }

  /// Whether at least one correct peer is in a later view.
  var isInStaleView: Bool { views.peerViews.count { $0 > view } > configuration.faults }
}
