import Cryptography
import Determinism
public import Machine

extension LedgerNode {
  /// A message as a replica says it: what is in its own name is signed anew, and what is in others' is as it is, if it has no
  /// signature or a true one. The commands of a batch may have those of their clients.
  public func spoken(
    _ message: LedgerMessage, _ context: inout Context<Ledger>
  ) -> LedgerMessage? {
    guard case .replica(let replica) = self else { return nil }
    switch message {
    case .prePrepare(var proposal):
      guard Self.isSayable(proposal.batch, &context) else { return nil }
      proposal.signature = context.sign(proposal.body, .prePrepare)
      return .prePrepare(proposal)
    case .prepare(let ballot):
      return .prepare(replica.spoken(ballot, .prepare, &context))
    case .commit(let ballot):
      return .commit(replica.spoken(ballot, .commit, &context))
    case .anchor(var anchor):
      anchor.body.replica = replica.index
      anchor.signature = context.sign(anchor.body, .anchor)
      return .anchor(anchor)
    case .checkpoint(var vote):
      vote.body.replica = replica.index
      vote.signature = context.sign(vote.body, .checkpoint)
      return .checkpoint(vote)
    case .viewChange(let change):
      return replica.spoken(change, &context).map { .viewChange($0) }
    case .newView(let begin): return replica.spoken(begin.body, &context).map { .newView($0) }
    case .outcome(let report): return replica.spoken(report, &context).map { .outcome($0) }
    case .deliver(let report): return replica.spoken(report, &context).map { .deliver($0) }
    case .slots(let transfer): return replica.spoken(transfer, &context).map { .slots($0) }
    case .state(var snapshot):
      guard let proof = replica.spoken(snapshot.proof, &context) else { return nil }
      snapshot.proof = proof
      return .state(snapshot)
    case .batch(let batch): return Self.isSayable(batch, &context) ? message : nil
    case .request(let request): return Self.isSayable(request, &context) ? message : nil
    case .refusal(let refusal):
      let (command, reason) = (refusal.body.command, refusal.body.reason)
      return .refusal(replica.refusal(of: command, reason, &context))
    case .fetch, .fetchBatch, .have, .want: return nil
    }
  }

  fileprivate static func isSayable(_ batch: Batch, _ context: inout Context<Ledger>) -> Bool {
    batch.commands.allSatisfy { isSayable($0, &context) }
  }

  private static func isSayable(
    _ request: SignedCommand, _ context: inout Context<Ledger>
  ) -> Bool {
    let (command, signature) = (request.command, request.signature)
    return signature == .zero
      || context.verify(signature, of: command, .command, by: command.client)
  }
}

extension Replica {
  /// A signature as the replica can say it: its own anew, another's if it is none or a true one.
  private func spoken(
    _ signature: Signature, of body: some Canonical, _ tag: Tag, by replica: UInt16,
    _ context: inout Context<Ledger>
  ) -> Signature? {
    if signature == .zero { return signature }
    if replica == index { return context.sign(body, tag) }
    guard let key = key(of: replica), context.verify(signature, of: body, tag, by: key) else {
      return nil
    }
    return signature
  }

  private func spoken<Body: Canonical>(
    _ endorsements: [Endorsement], _ tag: Tag, _ context: inout Context<Ledger>,
    of body: (UInt16) -> Body
  ) -> [Endorsement]? {
    var all = endorsements
    for (place, word) in endorsements.enumerated() {
      guard
        let signature = spoken(
          word.signature, of: body(word.replica), tag, by: word.replica, &context)
      else { return nil }
      all[place].signature = signature
    }
    return all
  }

  fileprivate func spoken(
    _ ballot: Ballot, _ tag: Tag, _ context: inout Context<Ledger>
  ) -> Ballot {
    if ballot.body.replica != index && ballot.signature == .zero { return ballot }
    let vote = ballot.body
    let body = Proposal.Body(
      epoch: vote.epoch, view: vote.view, slot: vote.slot, batch: vote.batch)
    return self.ballot(for: body, tag, &context)
  }

  // MARK: Views

  /// A VIEWCHANGE of its own, or one of another that nobody has signed.
  fileprivate func spoken(
    _ change: ViewChange, _ context: inout Context<Ledger>
  ) -> ViewChange? {
    var body = change.body
    if let checkpoint = body.checkpoint {
      guard let proof = spoken(checkpoint, &context) else { return nil }
      body.checkpoint = proof
    }
    for place in body.prepared.indices {
      guard let certificate = spoken(body.prepared[place], &context) else { return nil }
      body.prepared[place] = certificate
    }
    if body.replica != index, change.signature == .zero {
      return ViewChange(body: body, signature: .zero)
    }
    body.replica = index
    return ViewChange(body: body, signature: context.sign(body, .viewChange))
  }

  private func spoken(
    _ certificate: PreparedCertificate, _ context: inout Context<Ledger>
  ) -> PreparedCertificate? {
    let body = certificate.body
    let signature = spoken(
      certificate.signature, of: body, .prePrepare, by: primary(of: body.view), &context)
    let endorsements = spoken(certificate.endorsements, .prepare, &context) {
      Ballot.Body(
        epoch: body.epoch, view: body.view, slot: body.slot, batch: body.batch, replica: $0)
    }
    guard let signature, let endorsements else { return nil }
    return PreparedCertificate(body: body, signature: signature, endorsements: endorsements)
  }

  /// A NEWVIEW with the VIEWCHANGEs that others have signed.
  fileprivate func spoken(
    _ begin: NewViewBody, _ context: inout Context<Ledger>
  ) -> NewView? {
    var body = begin
    for place in body.viewChanges.indices where body.viewChanges[place].signature != .zero {
      var change = body.viewChanges[place]
      if change.body.replica == index {
        guard let own = spoken(change, &context) else { return nil }
        change = own
      } else {
        guard let key = key(of: change.body.replica),
          context.verify(change.signature, of: change.body, .viewChange, by: key)
        else { return nil }
      }
      body.viewChanges[place] = change
    }
    for place in body.proposals.indices {
      body.proposals[place].signature = context.sign(body.proposals[place].body, .prePrepare)
    }
    return NewView(body: body, signature: context.sign(body, .newView))
  }

  // MARK: Slots

  /// A report under its own word, or under a proof that others have signed.
  fileprivate func spoken(
    _ report: OutcomeReport, _ context: inout Context<Ledger>
  ) -> OutcomeReport? {
    var report = report
    switch report.backing {
    case .anchor(let word):
      if word.signature != .zero {
        let liar = ByzantineReplica(self, [NodeID(Int(index))])
        report.backing = .anchor(liar.endorsement(of: report.header, &context))
      }
    case .proof(var proof):
      let last = proof.chain.last ?? report.header
      let execution = last.digest(&context)
      guard
        let endorsements = spoken(
          proof.endorsements, .anchor, &context,
          of: {
            Anchor.Body(epoch: last.epoch, slot: last.slot, execution: execution, replica: $0)
          })
      else { return nil }
      proof.endorsements = endorsements
      report.backing = .proof(proof)
    }
    return report
  }

  fileprivate func spoken(
    _ proof: CheckpointProof, _ context: inout Context<Ledger>
  ) -> CheckpointProof? {
    guard
      let endorsements = spoken(proof.endorsements, .checkpoint, &context, of: proof.body(of:))
    else { return nil }
    var proof = proof
    proof.endorsements = endorsements
    return proof
  }

  fileprivate func spoken(
    _ transfer: SlotTransfer, _ context: inout Context<Ledger>
  ) -> SlotTransfer? {
    var transfer = transfer
    guard transfer.anchors.isEmpty else { return nil }
    if let stable = transfer.stable {
      guard let proof = spoken(stable, &context) else { return nil }
      transfer.stable = proof
    }
    for place in transfer.records.indices {
      let (batch, certificate) = (
        transfer.records[place].batch, transfer.records[place].certificate
      )
      let digest = context.hash(batch, .batch)
      guard LedgerNode.isSayable(batch, &context),
        let endorsements = spoken(
          certificate.endorsements, .commit, &context,
          of: {
            Ballot.Body(
              epoch: batch.epoch, view: certificate.view, slot: batch.slot, batch: digest,
              replica: $0)
          })
      else { return nil }
      transfer.records[place].certificate.endorsements = endorsements
    }
    return transfer
  }
}
