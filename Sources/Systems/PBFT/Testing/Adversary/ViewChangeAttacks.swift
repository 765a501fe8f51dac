import NocturneKit

// Attacks on the view change.
extension ByzantineReplica {
  // MARK: VIEWCHANGE

  /// Omits its prepared certificates. Its NEWVIEW uses the VIEWCHANGEs with fewest certificates.
  func hidePreparedCertificates(_ effects: inout InterceptedEffects<S>, _ context: inout Context<S>)
  {
    effects.replacePBFTMessages { message in
      if let body = ownViewChange(in: message), !body.prepared.isEmpty {
        return [.viewChange(viewChangeWithoutPrepared(body, &context))]
      }
      guard let honest = ownNewView(in: message) else { return nil }
      let forged = newViewWithFewestPrepared(honest, size: configuration.quorum, &context)
      return forged.body == honest ? nil : [.newView(forged)]
    }
  }

  /// Claims to have prepared other batches in the previous view, and serves those batches.
  func forgePreparedCertificates(
    _ effects: inout InterceptedEffects<S>, after input: Input<S>,
    _ claimed: inout OrderedMap<UInt64, Batch<S>>, _ context: inout Context<S>
  ) {
    effects.replacePBFTMessages { message in
      guard var body = ownViewChange(in: message), !body.prepared.isEmpty, body.newView > 0 else {
        return nil
      }
      for (index, genuine) in body.prepared.enumerated() {
        guard let forged = forgeCertificate(against: genuine.body, view: body.newView - 1, &context)
        else { continue }
        body.prepared[index] = forged.certificate
        claimed[forged.batch.slot] = forged.batch
      }
      return [.viewChange(context.signed(body, .viewChange))]
    }
    guard case (.fetchBatch(let wanted), let sender)? = input.receivedPBFT,
      let batch = claimed[wanted.slot],
      context.hash(batch, .batch) == wanted.batch
    else { return }
    effects.send(S.wrap(message: .batch(batch)), to: [sender])
  }

  /// A prepared certificate for a conflicting batch, signed by the colluders alone.
  private func forgeCertificate(
    against genuine: ProposalBody, view: UInt32, _ context: inout Context<S>
  ) -> (certificate: PreparedCertificate, batch: Batch<S>)? {
    guard var batch = replica.window[genuine.slot]?.batch(withDigest: genuine.batch)?.batch else {
      return nil
    }
    var body = genuine
    // Search for a lower digest, which wins a tie between certificates of one view.
    for _ in 0..<32 where body.batch >= genuine.batch {
      batch.time &+= 1
      body = ProposalBody(for: batch, view: view, &context)
    }
    let prepares = colluderSignatures(
      .prepare, except: configuration.primary(of: view), &context, body: body.voteBody)
    let signature = context.sign(body, .prePrepare)
    return (PreparedCertificate(body: body, signature: signature, endorsements: prepares), batch)
  }

  func spamViewChange(
    _ effects: inout InterceptedEffects<S>, _ spam: inout ViewChangeSpam,
    _ context: inout Context<S>
  ) {
    if let last = spam.lastTime, context.now - last < spam.minInterval { return }
    spam.lastTime = context.now
    let view = max(spam.lastView, replica.view)
    guard view < .max else { return }
    spam.lastView = view + 1
    let body = ViewChangeBody(
      epoch: replica.epoch, newView: view + 1, checkpoint: replica.checkpoints.stable, prepared: [],
      replica: id)
    effects.send(S.wrap(message: .viewChange(context.signed(body, .viewChange))), to: replica.peers)
  }

  // MARK: NEWVIEW

  /// Replaces its NEWVIEW by three invalid versions: with unsigned VIEWCHANGEs, with too few
  /// VIEWCHANGEs, and without PREPREPAREs.
  func forgeNewViews(_ effects: inout InterceptedEffects<S>, _ context: inout Context<S>) {
    effects.replacePBFTMessages { message in
      guard var body = ownNewView(in: message) else { return nil }
      let unsigned = body.viewChanges.map { viewChangeWithoutPrepared($0.body, &context) }
      let first = makeNewView(body.newView, from: unsigned, &context)
      let second = newViewWithFewestPrepared(body, size: configuration.quorum - 1, &context)
      body.proposals = []
      return [.newView(first), .newView(second), .newView(context.signed(body, .newView))]
    }
  }

  func equivocateNewView(
    _ effects: inout InterceptedEffects<S>, _ split: EquivocationSplit, _ context: inout Context<S>
  ) {
    effects.rewritePBFTMessages { message, outgoing, effects in
      guard let honest = ownNewView(in: message) else { return nil }
      let second = conflictingNewView(to: honest, &context)
      let side = split.secondVersionReceivers(
        from: outgoing.receivers.subtracting(colluders), view: honest.newView, slot: 0)
      if side.isEmpty || second.body == honest {
        effects.recordIneffectiveAttack()
        return nil
      }
      return equivocatingMessages(
        outgoing, and: .newView(second), to: side, swap: split.swap, effects)
    }
  }

  /// A valid NEWVIEW with other batches if possible; otherwise an invalid one with null batches.
  private func conflictingNewView(to honest: NewViewBody, _ context: inout Context<S>) -> NewView {
    let valid = newViewWithFewestPrepared(honest, size: configuration.quorum, &context)
    if valid.body.proposals.map(\.body.batch) != honest.proposals.map(\.body.batch) { return valid }
    var body = honest
    body.proposals = honest.proposals.map {
      let null = Batch<S>.null(slot: $0.body.slot, epoch: $0.body.epoch)
      return context.signed(ProposalBody(for: null, view: $0.body.view, &context), .prePrepare)
    }
    return context.signed(body, .newView)
  }

  /// Rebuilds a NEWVIEW from the `size` VIEWCHANGEs that reveal the fewest prepared slots.
  private func newViewWithFewestPrepared(
    _ honest: NewViewBody, size: Int, _ context: inout Context<S>
  )
    -> NewView
  {
    let colluding = honest.viewChanges.filter { isColluder($0.body.replica) }.map {
      viewChangeWithoutPrepared($0.body, &context)
    }
    let others = honest.viewChanges.filter { !isColluder($0.body.replica) }.sorted {
      $0.body.prepared.count < $1.body.prepared.count
    }
    let chosen = colluding + others.prefix(max(0, size - colluding.count))
    return makeNewView(
      honest.newView, from: chosen.sorted { $0.body.replica < $1.body.replica }, &context)
  }

  /// Strips a VIEWCHANGE of its prepared certificates. Only a colluder's gets a valid signature.
  private func viewChangeWithoutPrepared(_ original: ViewChangeBody, _ context: inout Context<S>)
    -> ViewChange
  {
    var body = original
    body.prepared = []
    guard isColluder(body.replica) else { return ViewChange(body: body, signature: .zero) }
    return ViewChange(
      body: body, signature: context.sign(body, .viewChange, as: NodeID(Int(body.replica))))
  }

  private func isColluder(_ replica: UInt16) -> Bool { colluders.contains(NodeID(Int(replica))) }

  func ownViewChange(in message: PBFTMessage<S>) -> ViewChangeBody? {
    guard case .viewChange(let change) = message, change.body.replica == id else { return nil }
    return change.body
  }

  private func ownNewView(in message: PBFTMessage<S>) -> NewViewBody? {
    guard case .newView(let newView) = message, replica.isPrimary(of: message.view) else {
      return nil
    }
    return newView.body
  }
}
