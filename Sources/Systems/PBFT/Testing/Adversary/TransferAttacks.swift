import NocturneKit

// Attacks on checkpoints and state transfer.
extension ByzantineReplica {
  /// Presents an old checkpoint, or none, as its stable checkpoint.
  func claimStaleCheckpoint(
    _ old: CheckpointProof?, _ effects: inout InterceptedEffects<S>, _ context: inout Context<S>
  ) {
    effects.replacePBFTMessages { message in
      if var body = ownViewChange(in: message), body.checkpoint != old {
        body.checkpoint = old
        body.prepared.removeAll { $0.body.slot > (old?.slot ?? 0) + configuration.window }
        return [.viewChange(context.signed(body, .viewChange))]
      }
      guard case .slots(var transfer) = message, transfer.stable != old else { return nil }
      transfer.stable = old
      return [.slots(transfer)]
    }
  }

  /// Falsifies the slots, states and batches that it serves. Also sends a false slot with each
  /// COMMIT, and a false state with each CHECKPOINT.
  func falsifyStateTransfers(_ effects: inout InterceptedEffects<S>, _ context: inout Context<S>) {
    effects.rewritePBFTMessages { message, outgoing, effects in
      switch message {
      case .slots(let transfer) where !transfer.records.isEmpty:
        return falsify(transfer, &context).map { effects.forge(outgoing, pbft: $0) }
      case .state(let snapshot):
        let forged = falsify(snapshot)
        return [signAsColluders(forged, &context), forged].map {
          effects.forge(outgoing, pbft: .state($0))
        }
      case .batch(var batch) where !batch.commands.isEmpty:
        batch.time &+= 1
        return [effects.forge(outgoing, pbft: .batch(batch))]
      case .commit(let ballot) where ballot.body.replica == id:
        guard let batch = replica.window[message.slot]?.proposal?.batch, !batch.commands.isEmpty
        else { return nil }
        let transfer = SlotTransfer(records: [SlotRecord(unexecuted: batch, view: message.view)])
        return [outgoing] + falsify(transfer, &context).map { effects.forge(outgoing, pbft: $0) }
      case .checkpoint(let vote) where vote.body.replica == id && !outgoing.receivers.isEmpty:
        guard let forged = forgeCheckpoint(after: message.slot, &context) else { return nil }
        // Attack one replica at a time, so that the others can continue.
        let receivers = Array(outgoing.receivers)
        let round = message.slot / configuration.checkpointInterval
        let victim = receivers[Int(round % UInt64(receivers.count))]
        return [outgoing, effects.forge(outgoing.withReceivers([victim]), pbft: .state(forged))]
      default: return nil
      }
    }
  }

  /// Returns two transfers of altered batches that the colluders have signed. The first fills its
  /// certificates with invalid signatures.
  private func falsify(_ genuine: SlotTransfer<S>, _ context: inout Context<S>) -> [PBFTMessage<S>]
  {
    [true, false].map { isPadded in
      var transfer = genuine
      for (index, var record) in genuine.records.enumerated() {
        record.batch.time &+= 1
        let body = ProposalBody(for: record.batch, view: record.certificate.view, &context)
        let commits = colluderSignatures(.commit, &context, body: body.voteBody)
        record.certificate.endorsements = isPadded ? paddedWithInvalidSignatures(commits) : commits
        transfer.records[index] = record
      }
      return .slots(transfer)
    }
  }

  /// Puts a wrong state under the snapshot's header and proof.
  func falsify(_ genuine: Snapshot<S>) -> Snapshot<S> {
    var snapshot = genuine
    snapshot.state = replica.application.falsify(genuine.state, asOf: genuine.header.slot)
    return snapshot
  }

  /// Returns the snapshot with a header that matches its state, signed by the colluders alone.
  func signAsColluders(_ original: Snapshot<S>, _ context: inout Context<S>) -> Snapshot<S> {
    var snapshot = original
    snapshot.header.state = replica.application.digest(of: snapshot.state, &context) ?? .zero
    let proof = CheckpointProof(snapshot.header, execution: snapshot.header.digest(&context))
    snapshot.proof = proof
    snapshot.proof.endorsements = colluderSignatures(.checkpoint, &context, body: proof.voteBody)
    return snapshot
  }

  /// A snapshot of the next checkpoint, which no replica has reached.
  private func forgeCheckpoint(after slot: UInt64, _ context: inout Context<S>) -> Snapshot<S>? {
    guard let saved = replica.snapshots[slot] else { return nil }
    var header = saved.header
    header.slot += configuration.checkpointInterval
    let snapshot = Snapshot<S>(
      state: saved.state, header: header, proof: CheckpointProof(header, execution: .zero))
    return signAsColluders(falsify(snapshot), &context)
  }
}
