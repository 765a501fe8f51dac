import Cryptography
import Determinism
import Machine

// What nobody has signed who would have to. Whoever looks at signatures ignores it.
extension Replica {
  func fabrications(
    of requests: [SignedCommand], _ context: inout Context<Ledger>
  ) -> [LedgerMessage] {
    let batches = batches(of: requests, &context)
    var messages: [LedgerMessage] = []
    for batch in batches {
      for view in UInt32(0)...1 {
        messages += fabrications(about: batch, view: view, besides: batches, &context)
      }
      messages += [claim(batch, &context), .batch(batch), .slots(unproved(batch))]
    }
    for request in requests.prefix(1).map(altered) {
      messages += [.request(request)] + proposals(of: request, &context)
    }
    let changes = setup.everyone.map { replica in
      ViewChange(
        body: ViewChangeBody(
          epoch: state.epoch, newView: 1, checkpoint: nil, prepared: [], replica: replica.index),
        signature: .zero)
    }
    messages += changes.filter { $0.body.replica != index }.map { .viewChange($0) }
    if primary(of: 1) == index {
      let begin = NewViewBody(epoch: state.epoch, newView: 1, viewChanges: changes, proposals: [])
      messages.append(.newView(NewView(body: begin, signature: context.sign(begin, .newView))))
    }
    for request in requests {
      var word = receipt(refusing: request.command, &context)
      for other in others {
        word.backing = .anchor(Endorsement(replica: other, signature: .zero))
        messages.append(.outcome(word))
      }
      word.backing = .proof(FinalityProof(chain: [], kind: .anchors, endorsements: unsigned))
      messages.append(.outcome(word))
    }
    let liar = ByzantineReplica(self, [NodeID(Int(index))])
    for var ledger in ledgers(of: batches, &context) {
      for var report in ledger.lastReports(&context) {
        report.outcome = liar.falsehood(about: report, index: report.path.index)
        messages.append(.outcome(report))
      }
    }
    return messages + [.state(unreached(&context))]
  }

  /// The state at the first checkpoint as if nobody had asked for anything, for which the replica vouches alone.
  private func unreached(_ context: inout Context<Ledger>) -> Snapshot {
    var state = state
    while state.slot < UInt64(parameters.checkpointInterval) {
      let batch = Batch(slot: state.slot + 1, time: 0, epoch: state.epoch, commands: [])
      _ = state.apply(batch, hashes: [], setup: setup, crypto: &context)
    }
    let nothing = Digest.zero
    let header = ExecutionHeader(
      epoch: state.epoch, slot: state.slot, previous: nothing, batch: nothing, outcomes: nothing,
      state: nothing)
    let proof = CheckpointProof(
      epoch: state.epoch, slot: state.slot, execution: nothing, state: nothing, endorsements: [])
    return ByzantineReplica(self, [NodeID(Int(index))])
      .certified(Snapshot(state: state, header: header, proof: proof), &context)
  }

  private var others: [UInt16] { (0..<UInt16(setup.replicas)).filter { $0 != index } }

  /// What stands for a signature of everybody.
  private var unsigned: [Endorsement] {
    setup.everyone.map { Endorsement(replica: $0.index, signature: .zero) }
  }

  /// Proposals of a batch that are not the replica's to make, or that have another one's digest; and others' votes for it.
  private func fabrications(
    about batch: Batch, view: UInt32, besides batches: [Batch], _ context: inout Context<Ledger>
  ) -> [LedgerMessage] {
    let body = Proposal.Body(
      epoch: state.epoch, view: view, slot: batch.slot, batch: context.hash(batch, .batch))
    let signature = context.sign(body, .prePrepare)
    let isOwn = primary(of: view) == index
    let proposed = isOwn ? batches.filter { $0.slot == batch.slot && $0 != batch } : [batch]
    var messages: [LedgerMessage] = proposed.map {
      .prePrepare(Proposal(body: body, signature: signature, batch: $0))
    }
    for other in others {
      let vote = Ballot(
        body: Ballot.Body(
          epoch: body.epoch, view: view, slot: body.slot, batch: body.batch, replica: other),
        signature: .zero)
      if primary(of: view) != other { messages.append(.prepare(vote)) }
      messages.append(.commit(vote))
    }
    return messages
  }

  /// A VIEWCHANGE that says the replica is prepared for a batch.
  private func claim(_ batch: Batch, _ context: inout Context<Ledger>) -> LedgerMessage {
    let body = Proposal.Body(
      epoch: state.epoch, view: 0, slot: batch.slot, batch: context.hash(batch, .batch))
    let change = ViewChangeBody(
      epoch: state.epoch, newView: 1, checkpoint: nil,
      prepared: [PreparedCertificate(body: body, signature: .zero, endorsements: unsigned)],
      replica: index)
    return .viewChange(ViewChange(body: change, signature: context.sign(change, .viewChange)))
  }

  /// A slot that nobody has decided.
  private func unproved(_ batch: Batch) -> SlotTransfer {
    let record = SlotRecord(
      batch: batch, certificate: CommitCertificate(view: 0, endorsements: []),
      outcomes: batch.commands.map { _ in .none })
    return SlotTransfer(records: [record], anchors: [])
  }

  /// A command that its client has not signed.
  private func altered(_ request: SignedCommand) -> SignedCommand {
    var command = request.command
    command.clientTime &+= 1
    return SignedCommand(command: command, signature: .zero)
  }

  /// What the replica proposes of a request where it leads.
  private func proposals(
    of request: SignedCommand, _ context: inout Context<Ledger>
  ) -> [LedgerMessage] {
    let batch = Batch(slot: 1, time: 0, epoch: state.epoch, commands: [request])
    let digest = context.hash(batch, .batch)
    return (UInt32(0)...1).filter { primary(of: $0) == index }.map { view in
      let body = Proposal.Body(epoch: state.epoch, view: view, slot: 1, batch: digest)
      let signature = context.sign(body, .prePrepare)
      return .prePrepare(Proposal(body: body, signature: signature, batch: batch))
    }
  }
}
