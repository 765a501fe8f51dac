import NocturneKit

// A schedule can inject a message at a Byzantine replica. The replica renews its own signatures.
// Each signature of another node must be valid or zero; otherwise the result is nil.
extension ByzantineReplica {
  public func signAgain(_ message: PBFTMessage<S>, _ context: inout Context<S>) -> PBFTMessage<S>? {
    switch message {
    case .prePrepare(var proposal):
      guard isInjectable(proposal.batch, &context) else { return nil }
      proposal.signature = context.sign(proposal.body, .prePrepare)
      return .prePrepare(proposal)
    case .prepare(let ballot), .commit(let ballot):
      if ballot.body.replica != id, ballot.signature == .zero { return message }
      return message.ballot.map { signVote($0.tag, for: $0.body.proposal, &context) }
    case .anchor(var anchor):
      anchor.body.replica = id
      return .anchor(context.signed(anchor.body, .anchor))
    case .checkpoint(var vote):
      vote.body.replica = id
      return .checkpoint(context.signed(vote.body, .checkpoint))
    case .viewChange(let change): return signAgain(change, &context).map { .viewChange($0) }
    case .newView(let newView): return signAgain(newView.body, &context).map { .newView($0) }
    case .batch(let batch): return isInjectable(batch, &context) ? message : nil
    case .slots(let transfer): return signAgain(transfer, &context).map { .slots($0) }
    case .state(var snapshot):
      guard let proof = signAgain(snapshot.proof, &context) else { return nil }
      snapshot.proof = proof
      return .state(snapshot)
    case .fetch, .fetchBatch, .have, .want: return nil
    }
  }

  package func signAgain<Body: Canonical>(
    _ endorsements: [ReplicaSignature], _ tag: Tag, _ context: inout Context<S>,
    body: (_ replica: UInt16) -> Body
  ) -> [ReplicaSignature]? {
    var renewed = endorsements
    for (index, vote) in endorsements.enumerated() where vote.signature != .zero {
      if vote.replica == id {
        renewed[index].signature = context.sign(body(id), tag)
      } else if !configuration.verify(
        vote.signature, of: body(vote.replica), tag, by: vote.replica, &context)
      {
        return nil
      }
    }
    return renewed
  }

  private func isInjectable(_ batch: Batch<S>, _ context: inout Context<S>) -> Bool {
    batch.commands.allSatisfy { replica.application.isInjectable($0, &context) }
  }

  private func signAgain(_ change: ViewChange, _ context: inout Context<S>) -> ViewChange? {
    var body = change.body
    body.checkpoint = body.checkpoint.flatMap { signAgain($0, &context) }
    body.prepared = body.prepared.compactMap { signAgain($0, &context) }
    guard body.checkpoint?.slot == change.body.checkpoint?.slot,
      body.prepared.count == change.body.prepared.count
    else { return nil }
    if body.replica != id, change.signature == .zero {
      return ViewChange(body: body, signature: .zero)
    }
    body.replica = id
    return context.signed(body, .viewChange)
  }

  private func signAgain(_ certificate: PreparedCertificate, _ context: inout Context<S>)
    -> PreparedCertificate?
  {
    let body = certificate.body
    let primary = ReplicaSignature(
      replica: configuration.primary(of: body.view), signature: certificate.signature)
    guard
      let signature = signAgain([primary], .prePrepare, &context, body: { _ in body })?[0]
        .signature,
      let prepares = signAgain(certificate.endorsements, .prepare, &context, body: body.voteBody)
    else { return nil }
    return PreparedCertificate(body: body, signature: signature, endorsements: prepares)
  }

  private func signAgain(_ original: NewViewBody, _ context: inout Context<S>) -> NewView? {
    var body = original
    for (index, change) in original.viewChanges.enumerated() where change.signature != .zero {
      let author = change.body.replica
      if author == id {
        guard let own = signAgain(change, &context) else { return nil }
        body.viewChanges[index] = own
      } else if !configuration.verify(
        change.signature, of: change.body, .viewChange, by: author, &context)
      {
        return nil
      }
    }
    body.proposals = original.proposals.map { context.signed($0.body, .prePrepare) }
    return context.signed(body, .newView)
  }

  private func signAgain(_ original: CheckpointProof, _ context: inout Context<S>)
    -> CheckpointProof?
  {
    signAgain(original.endorsements, .checkpoint, &context, body: original.voteBody)
      .map(original.endorsed)
  }

  private func signAgain(_ original: SlotTransfer<S>, _ context: inout Context<S>)
    -> SlotTransfer<S>?
  {
    var transfer = original
    transfer.stable = original.stable.flatMap { signAgain($0, &context) }
    guard transfer.anchors.isEmpty, transfer.stable?.slot == original.stable?.slot else {
      return nil
    }
    for (index, record) in original.records.enumerated() {
      let body = ProposalBody(for: record.batch, view: record.certificate.view, &context)
      guard isInjectable(record.batch, &context),
        let commits = signAgain(
          record.certificate.endorsements, .commit, &context, body: body.voteBody)
      else { return nil }
      transfer.records[index].certificate.endorsements = commits
    }
    return transfer
  }
}
