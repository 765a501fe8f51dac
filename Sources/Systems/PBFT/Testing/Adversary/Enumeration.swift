public import NocturneKit

// The messages that a Byzantine replica may send under `check`, in views 0 and 1.
extension ByzantineReplica {
  /// The commands that may be proposed in each slot, from slot 1.
  public typealias CommandsBySlot = [[S.Command]]

  /// The messages that need no other replica's signature: proposals and votes for every possible
  /// batch, an empty VIEWCHANGE, and ANCHORs and CHECKPOINTs for every possible execution.
  public func signableMessages(_ commands: CommandsBySlot, _ context: inout Context<S>)
    -> [PBFTMessage<S>]
  {
    var messages: [PBFTMessage<S>] = []
    for batch in possibleBatches(commands, &context) {
      for view in UInt32(0)...1 {
        let body = ProposalBody(for: batch, view: view, &context)
        if replica.isPrimary(of: view) {
          messages.append(.prePrepare(Proposal(signing: batch, view: view, &context)))
        } else {
          messages.append(signVote(.prepare, for: body, &context))
        }
        messages.append(signVote(.commit, for: body, &context))
      }
    }
    messages.append(.viewChange(makeViewChange(prepared: [], &context)))
    for var log in possibleExecutions(commands, &context).map({ $0.log }) {
      let slot = log.lastExecuted
      if let anchor = log.signAnchor(for: slot, &context) { messages.append(.anchor(anchor)) }
      if configuration.isCheckpointSlot(slot),
        let vote = log.signCheckpointVote(for: slot, &context)
      {
        messages.append(.checkpoint(vote))
      }
    }
    return messages
  }

  /// Messages that a correct replica rejects, because a signature or digest is missing or wrong.
  public func badlySignedMessages(_ commands: CommandsBySlot, _ context: inout Context<S>)
    -> [PBFTMessage<S>]
  {
    let batches = possibleBatches(commands, &context)
    var messages: [PBFTMessage<S>] = []
    for batch in batches {
      for view in UInt32(0)...1 {
        messages += invalidVotes(for: batch, in: view, among: batches, &context)
      }
      let unsigned = PreparedCertificate(
        body: ProposalBody(for: batch, view: 0, &context), signature: .zero,
        endorsements: paddedWithInvalidSignatures([]))
      messages.append(.viewChange(makeViewChange(prepared: [unsigned], &context)))
      messages += [.batch(batch), .slots(SlotTransfer(records: [SlotRecord(unexecuted: batch)]))]
    }
    let changes = configuration.replicas.map {
      let body = ViewChangeBody(epoch: replica.epoch, newView: 1, prepared: [], replica: $0.index)
      return ViewChange(body: body, signature: .zero)
    }
    messages += changes.filter { $0.body.replica != id }.map { .viewChange($0) }
    if replica.isPrimary(of: 1) {
      messages.append(.newView(makeNewView(1, from: changes, &context)))
    }
    return messages + [.state(forgeFirstCheckpoint(&context))]
  }

  /// Proposals of one command for slot 1, in the views that this replica leads.
  public func signProposals(of command: S.Command, _ context: inout Context<S>) -> [PBFTMessage<S>]
  {
    let batch = Batch<S>(slot: 1, time: 0, epoch: replica.epoch, commands: [command])
    return (0...1).filter(replica.isPrimary(of:)).map {
      .prePrepare(Proposal(signing: batch, view: $0, &context))
    }
  }

  /// Returns a copy of the replica for each sequence of batches that it could execute. The search
  /// stops after the first slot with more than 8 sequences.
  public func possibleExecutions(_ commands: CommandsBySlot, _ context: inout Context<S>)
    -> [PBFTReplica<Application>]
  {
    let batches = possibleBatches(commands, &context)
    var all: [PBFTReplica<Application>] = []
    var frontier = [replica]
    while (1...8).contains(frontier.count) {
      frontier = frontier.flatMap { replica in
        batches.filter { $0.slot == replica.log.lastExecuted + 1 }.map {
          replica.speculativelyExecuting($0, &context)
        }
      }
      all += frontier
    }
    return all
  }

  /// Every non-empty subset of each slot's commands. A single command also gets a conflicting
  /// batch: with the previous slot's commands, or with a later time.
  func possibleBatches(_ commands: CommandsBySlot, _ context: inout Context<S>) -> [Batch<S>] {
    var batches: [Batch<S>] = []
    for (index, (current, previous)) in zip(commands, [[]] + commands).enumerated() {
      func addBatch(_ commands: [S.Command], delay: UInt64 = 0) {
        let sorted = commands.sorted { $0.digest(&context) < $1.digest(&context) }
        batches.append(
          Batch(
            slot: UInt64(index + 1), time: context.now.microseconds + delay, epoch: replica.epoch,
            commands: sorted))
      }
      for subset in current.subsets().dropFirst() { addBatch(subset) }
      if current.count == 1 { addBatch(previous + current, delay: previous.isEmpty ? 1 : 0) }
    }
    return batches
  }

  /// This replica's VIEWCHANGE for view 1.
  func makeViewChange(prepared: [PreparedCertificate], _ context: inout Context<S>) -> ViewChange {
    let sorted = prepared.sorted { $0.body.slot < $1.body.slot }
    return context.signed(
      ViewChangeBody(epoch: replica.epoch, newView: 1, prepared: sorted, replica: id), .viewChange)
  }

  /// Proposals by a backup or with a swapped batch, and unsigned votes in the peers' names.
  private func invalidVotes(
    for batch: Batch<S>, in view: UInt32, among batches: [Batch<S>], _ context: inout Context<S>
  ) -> [PBFTMessage<S>] {
    let signed = Proposal(signing: batch, view: view, &context)
    let attached =
      replica.isPrimary(of: view)
      ? batches.filter { $0.slot == batch.slot && $0 != batch } : [batch]
    let unsigned = Proposal(body: signed.body, signature: .zero, batch: batch)
    return attached.map {
      .prePrepare(Proposal(body: signed.body, signature: signed.signature, batch: $0))
    }
      + replica.peers.flatMap { impersonate($0, in: .prePrepare(unsigned)) }
  }

  /// Returns a forged snapshot of the first checkpoint, as if no command had been executed.
  private func forgeFirstCheckpoint(_ context: inout Context<S>) -> Snapshot<S> {
    var scratch = replica
    for slot in 1...configuration.checkpointInterval {
      scratch = scratch.speculativelyExecuting(.null(slot: slot, epoch: replica.epoch), &context)
    }
    let header = ExecutionHeader(
      epoch: replica.epoch, slot: scratch.log.lastExecuted, previous: .zero, batch: .zero,
      outcomes: .zero, state: .zero)
    let proof = CheckpointProof(header, execution: .zero)
    return signAsColluders(
      Snapshot(state: scratch.application.state, header: header, proof: proof), &context)
  }
}

extension PBFTReplica {
  /// A copy that has executed an undecided batch.
  fileprivate func speculativelyExecuting(_ batch: Batch<S>, _ context: inout Context<S>) -> Self {
    var copy = self
    var record = SlotRecord(unexecuted: batch)
    let hashes = batch.commands.map { $0.digest(&context) }
    let result = copy.application.execute(batch, hashes: hashes, status, &context)
    record.outcomes = result.outcomes
    copy.appendToLog(record, digest: context.hash(batch, .batch), state: result.state, &context)
    return copy
  }
}

extension Array {
  /// All subsets of the first `limit` elements, beginning with the empty set.
  func subsets(limit: Int = .max) -> [[Element]] {
    prefix(limit).reduce([[]]) { subsets, element in subsets + subsets.map { $0 + [element] } }
  }
}
