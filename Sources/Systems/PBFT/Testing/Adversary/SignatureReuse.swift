public import NocturneKit

// Under `check`, a Byzantine replica collects its peers' votes, completes certificates with its own
// signature, and sends valid and invalid messages built on them. The wrapped replica does not run;
// its window only stores the collected votes.
extension ByzantineReplica {
  /// A replica that has executed up to a final slot, with the slot's proof.
  public typealias FinalisedExecution = (replica: PBFTReplica<Application>, proof: FinalityProof)

  func canReuseSignature(_ message: PBFTMessage<S>) -> Bool {
    switch message {
    case .prePrepare, .prepare: message.view == 0
    case .commit, .anchor, .checkpoint: true
    case .viewChange: message.view == 1 && replica.isPrimary(of: 1)
    case .newView, .fetchBatch, .batch, .fetch, .slots, .state, .have, .want: false
    }
  }

  /// Stores a vote, and sends the messages that it makes possible.
  ///
  /// - Returns: A finality proof that the vote completes. The host can forge replies with it.
  public mutating func collectVoteAndForge(
    _ message: PBFTMessage<S>, _ commands: CommandsBySlot, _ context: inout Context<S>
  ) -> FinalisedExecution? {
    switch message {
    case .prePrepare, .prepare: forgeViewChanges(from: message, &context)
    case .commit(let ballot): forgeSlotTransfer(from: ballot, commands, &context)
    case .anchor(let anchor): return forgeFinalityProof(anchor: anchor, commands, &context)
    case .checkpoint(let vote): forgeStateTransfers(from: vote, commands, &context)
    case .viewChange(let change): forgeNewViews(from: change, &context)
    case .newView, .fetchBatch, .batch, .fetch, .slots, .state, .have, .want: break
    }
    return nil
  }

  // MARK: View change

  private var preparedCertificates: [PreparedCertificate] {
    replica.window.slots.compactMap { $0.prepared }
  }

  /// Collects a PREPREPARE or PREPARE. Once the slot is prepared in view 0, sends every VIEWCHANGE
  /// and NEWVIEW that can contain the certificate.
  private mutating func forgeViewChanges(from message: PBFTMessage<S>, _ context: inout Context<S>)
  {
    guard let index = replica.window.allocateIndex(message.slot),
      replica.window.slots[index].prepared == nil
    else { return }
    if case .prepare(let ballot) = message {
      replica.window.slots[index].prepares.add(Vote(ballot))
    }
    if case .prePrepare(let proposal) = message {
      replica.window.slots[index].reproposal = Signed(
        body: proposal.body, signature: proposal.signature)
    }
    guard let certificate = completePreparedCertificate(replica.window.slots[index], &context)
    else {
      return
    }
    for others in preparedCertificates.subsets(limit: 4) {
      replica.broadcast(
        .viewChange(makeViewChange(prepared: others + [certificate], &context)), &context)
    }
    replica.window.slots[index].prepared = certificate
    replica.window.slots[index].prepares = VoteList()
    replica.window.slots[index].reproposal = nil
    guard replica.isPrimary(of: 1) else { return }
    let own = makeViewChange(prepared: preparedCertificates, &context)
    sendNewViews(including: [own], choosingFrom: replica.views.viewChanges, &context)
  }

  /// Completes a prepared certificate with this replica's PREPREPARE or PREPARE, if possible.
  private func completePreparedCertificate(_ slot: SlotState<S>, _ context: inout Context<S>)
    -> PreparedCertificate?
  {
    for vote in slot.prepares.votes {
      let body = ProposalBody(epoch: replica.epoch, view: 0, slot: slot.slot, batch: vote.digest)
      let isPrimary = replica.isPrimary(of: 0)
      guard let proposal = isPrimary ? context.signed(body, .prePrepare) : slot.reproposal,
        proposal.body == body
      else { continue }
      var prepares = slot.prepares.signatures(of: vote.digest)
      if !isPrimary {
        prepares = prepares.adding(context.sign(body.voteBody(of: id), .prepare), of: id)
      }
      if prepares.count >= configuration.voteQuorum - 1 {
        return PreparedCertificate(
          body: body, signature: proposal.signature, endorsements: prepares)
      }
    }
    return nil
  }

  private mutating func forgeNewViews(from change: ViewChange, _ context: inout Context<S>) {
    let earlier = replica.views.viewChanges
    replica.views.recordViewChange(change)
    let empty = makeViewChange(prepared: [], &context)
    sendNewViews(including: [change], choosingFrom: earlier + [empty], &context)
    if preparedCertificates.isEmpty { return }
    let full = makeViewChange(prepared: preparedCertificates, &context)
    sendNewViews(including: [change, full], choosingFrom: earlier, &context)
  }

  /// Sends NEWVIEWs from each quorum of VIEWCHANGEs, or one fewer, with and without PREPREPAREs.
  private func sendNewViews(
    including required: [ViewChange], choosingFrom optional: [ViewChange],
    _ context: inout Context<S>
  ) {
    for subset in optional.subsets(limit: 8) {
      let changes = (subset + required).sorted { $0.body.replica < $1.body.replica }
      guard (0...1).contains(configuration.quorum - changes.count) else { continue }
      let bare = NewViewBody(epoch: replica.epoch, newView: 1, viewChanges: changes, proposals: [])
      replica.broadcast(.newView(context.signed(bare, .newView)), &context)
      let complete = makeNewView(1, from: changes, &context)
      if complete.body != bare { replica.broadcast(.newView(complete), &context) }
    }
  }

  // MARK: Slots and checkpoints

  /// Once a commit certificate is complete, sends the slot to all peers.
  private mutating func forgeSlotTransfer(
    from ballot: PhaseVote, _ commands: CommandsBySlot, _ context: inout Context<S>
  ) {
    let body = ballot.body
    guard let index = replica.window.allocateIndex(body.slot),
      replica.window.slots[index].decision == nil
    else { return }
    replica.window.slots[index].commits.add(Vote(ballot))
    let votes = replica.window.slots[index].commits.signatures(of: body.batch, in: body.view)
    guard votes.count >= configuration.voteQuorum - 1,
      let batch = possibleBatches(commands, &context).first(where: {
        context.hash($0, .batch) == body.batch
      })
    else { return }
    let own = context.sign(body.proposal.voteBody(of: id), .commit)
    let record = SlotRecord(unexecuted: batch, view: body.view, commits: votes.adding(own, of: id))
    replica.window.slots[index].commits = VoteList()
    replica.window.slots[index].decision = DecidedBatch(
      value: HashedBatch(digest: body.batch, batch: batch), commandHashes: [],
      certificate: record.certificate)
    replica.broadcast(.slots(SlotTransfer(records: [record])), &context)
  }

  private mutating func forgeFinalityProof(
    anchor: Anchor, _ commands: CommandsBySlot, _ context: inout Context<S>
  )
    -> FinalisedExecution?
  {
    let body = anchor.body
    guard let index = replica.window.allocateIndex(body.slot),
      replica.window.slots[index].stage == .open
    else { return nil }
    replica.window.slots[index].anchors.add(Vote(anchor))
    let votes = replica.window.slots[index].anchors.signatures(of: body.execution)
    guard votes.count >= configuration.anchorQuorum - 1,
      var executed = findExecution(body.execution, commands, &context),
      let own = executed.log.signAnchor(for: body.slot, &context)
    else { return nil }
    replica.window.slots[index].anchors = VoteList()
    // Here the stage only records that the proof is complete.
    replica.window.slots[index].stage = .committed
    return (
      executed, FinalityProof(kind: .anchors, endorsements: votes.adding(own.signature, of: id))
    )
  }

  /// Once a checkpoint is stable, sends its proof: alone, with the state, and with a wrong state.
  private mutating func forgeStateTransfers(
    from vote: CheckpointVote, _ commands: CommandsBySlot, _ context: inout Context<S>
  ) {
    let body = vote.body
    guard body.slot > replica.checkpoints.stable?.slot ?? 0 else { return }
    replica.checkpoints.recordVote(vote)
    let votes = replica.checkpoints.matchingSignatures(
      slot: body.slot, execution: body.execution, state: body.state)
    guard votes.count >= configuration.quorum - 1,
      let executed = findExecution(body.execution, commands, &context),
      let header = executed.log[body.slot]?.header
    else { return }
    var proof = CheckpointProof(header, execution: body.execution)
    proof.endorsements = votes.adding(context.sign(proof.voteBody(of: id), .checkpoint), of: id)
    replica.checkpoints.markStable(proof)
    let snapshot = Snapshot<S>(state: executed.application.state, header: header, proof: proof)
    replica.broadcast(.slots(SlotTransfer(stable: proof)), &context)
    replica.broadcast(.state(snapshot), &context)
    replica.broadcast(.state(falsify(snapshot)), &context)
  }

  private func findExecution(
    _ digest: Digest, _ commands: CommandsBySlot, _ context: inout Context<S>
  )
    -> PBFTReplica<Application>?
  {
    possibleExecutions(commands, &context).first { $0.log.lastExecution == digest }
  }
}

extension PBFTMessage {
  /// A key that groups messages with validly signed certificates; nil for other messages.
  ///
  /// A NEWVIEW's key depends on its number of VIEWCHANGEs, and on whether it omits PREPREPAREs.
  public var certificateKind: UInt8? {
    let certificates: [[ReplicaSignature]]
    switch self {
    case .viewChange(let change): certificates = change.body.prepared.map { $0.endorsements }
    case .state(let snapshot): certificates = [snapshot.proof.endorsements]
    case .slots(let transfer):
      certificates =
        transfer.records.map { $0.certificate.endorsements }
        + (transfer.stable.map { [$0.endorsements] } ?? [])
    case .newView(let newView):
      let changes = newView.body.viewChanges
      guard changes.count < 128, changes.allSatisfy({ $0.signature != .zero }) else { return nil }
      let omits = newView.body.proposals.isEmpty && changes.contains { !$0.body.prepared.isEmpty }
      return UInt8(changes.count) << 1 | (omits ? 1 : 0)
    default: return nil
    }
    return !certificates.isEmpty && certificates.allSatisfy { $0.isSignedBySeveral } ? 0 : nil
  }
}

extension [ReplicaSignature] {
  /// Whether there are at least two signatures, and none is the adversary's zero placeholder.
  public var isSignedBySeveral: Bool { count > 1 && allSatisfy { $0.signature != .zero } }
}
