import NocturneKit

// Answers to peers that lag.
extension PBFTReplica {
  mutating func receive(fetch range: SlotRange, from sender: NodeID, _ context: inout Context<S>) {
    guard configuration.isReplica(sender) else { return }
    if range.view < view { resendNewView(to: sender, &context) }
    if range.last == 0 { return sendLastStoredSlot(to: sender, &context) }
    sendSlots(range, to: sender, &context)
  }

  /// Answers a repeated vote for a durable slot with the slot itself.
  ///
  /// - Returns: Whether the slot is finished here, so that the vote can be dropped.
  @discardableResult
  mutating func handleStaleVote(for slot: UInt64, from sender: NodeID, _ context: inout Context<S>)
    -> Bool
  {
    guard slot <= log.lastDurable else { return slot <= window.lowMark }
    sendSlots(SlotRange(first: slot, last: slot), to: sender, &context)
    return true
  }

  /// Reports the last stored slot to a peer. Without one, sends the checkpoint and an empty SLOTS.
  private mutating func sendLastStoredSlot(to peer: NodeID, _ context: inout Context<S>) {
    if let anchor = log.signAnchor(for: log.lastDurable, &context) {
      return context.send(pbft: .anchor(anchor), to: peer)
    }
    sendStableCheckpoint(to: peer, &context)
    context.send(pbft: .slots(SlotTransfer()), to: peer)
  }

  /// Sends the durable slots of a range. Large slots are only announced, unless `isWanted`.
  private mutating func sendSlots(
    _ range: SlotRange, to peer: NodeID, isWanted: Bool = false, _ context: inout Context<S>
  ) {
    let last = min(range.last, log.lastDurable)
    guard configuration.isReplica(peer), range.first > 0, range.first <= last else { return }
    let count = min(last - range.first + 1, SlotRange.maxCount)
    // A copy, because a slice would make the next change to the log copy all entries.
    let entries = Array(log.entries.dropFirst(log.index(of: range.first) ?? 0).prefix(Int(count)))
    if !isWanted, entries.contains(where: { $0.record.batch.isLarge }) {
      let offered = SlotRange(first: range.first, last: last, wantsHeaders: range.wantsHeaders)
      return context.send(pbft: .have(offers.makeOffer(.slots(offered))), to: peer)
    }
    if !range.wantsHeaders, let snapshot = snapshot(forPeerMissing: range.first) {
      return context.send(pbft: .state(snapshot), to: peer)
    }
    guard range.first > log.base else { return }
    var transfer = SlotTransfer(records: entries.map { $0.record }, stable: checkpoints.stable)
    if range.wantsHeaders {
      transfer.headers = entries.map { $0.header }
    } else {
      transfer.anchors = anchorsToForward(from: range.first + count - 1, &context)
    }
    context.send(pbft: .slots(transfer), to: peer)
  }

  /// The stable snapshot, if `slot` is compacted or is a whole window below the checkpoint.
  private func snapshot(forPeerMissing slot: UInt64) -> Snapshot<S>? {
    slot <= log.base || window.lowMark >= slot.saturatingSum(with: configuration.window)
      ? stableSnapshot : nil
  }

  mutating func sendAnchors(from slot: UInt64, to peer: NodeID, _ context: inout Context<S>) {
    guard configuration.isReplica(peer) else { return }
    let transfer = SlotTransfer<S>(
      anchors: anchorsToForward(from: slot, &context), stable: checkpoints.stable)
    context.send(pbft: .slots(transfer), to: peer)
  }

  func sendStableCheckpoint(to peer: NodeID, _ context: inout Context<S>) {
    guard configuration.isReplica(peer), let proof = checkpoints.stable else { return }
    context.send(pbft: .slots(SlotTransfer(stable: proof)), to: peer)
  }

  /// A quorum's ANCHORs for the nearest slot from `first` on, or else this replica's latest ANCHOR.
  private mutating func anchorsToForward(from first: UInt64, _ context: inout Context<S>)
    -> [Anchor]
  {
    guard first > log.base, log.lastDurable > log.base else { return [] }
    for slot in first..<first + SlotRange.maxCount {
      guard let proof = log[slot]?.proof, proof.kind == .anchors,
        let own = log.signAnchor(for: slot, &context)
      else { continue }
      return proof.endorsements.adding(own.signature, of: id).map {
        Anchor(body: own.body.naming($0.replica), signature: $0.signature)
      }
    }
    return log.signAnchor(for: log.lastDurable, &context).map { [$0] } ?? []
  }

  // MARK: Offers

  /// Asks for offered data that is missing here. An offer of an old proposal is a stale vote.
  mutating func receive(have offer: DataOffer, from sender: NodeID, _ context: inout Context<S>) {
    switch offer.subject {
    case .request: return
    case .proposal(let body):
      if body.view < view { resendNewView(to: sender, &context) }
      let slot = window[body.slot]
      if body.view < view || body.slot <= window.lowMark
        || slot?.proposal != nil && body.view == view
      {
        handleStaleVote(for: body.slot, from: sender, &context)
        return
      }
      // A backup that is logging the NEWVIEW will use the batch that it holds.
      if views.pendingNewView != nil, slot?.batch(withDigest: body.batch) != nil { return }
    case .batch(let batchID):
      guard window[batchID.slot]?.isMissingBatch == true else { return }
    case .slots(let range):
      let needed = range.wantsHeaders ? log.base : log.lastExecuted + 1
      guard range.first <= needed, needed <= range.last else { return }
    }
    context.send(pbft: .want(offer), to: sender)
  }

  mutating func receive(want offer: DataOffer, from sender: NodeID, _ context: inout Context<S>) {
    guard configuration.isReplica(sender), offers.markServedIfNew(offer, from: sender) else {
      return
    }
    switch offer.subject {
    case .request: return
    case .proposal(let body):
      // A proposal must not be sent before it is logged.
      guard !isPaused, let slot = window[body.slot], slot.stage >= .voted,
        let proposal = slot.proposal,
        proposal.body == body
      else { return }
      context.send(pbft: .prePrepare(proposal), to: sender)
    case .batch(let batchID):
      if let batch = findBatch(batchID) { context.send(pbft: .batch(batch), to: sender) }
    case .slots(let range): sendSlots(range, to: sender, isWanted: true, &context)
    }
  }
}
