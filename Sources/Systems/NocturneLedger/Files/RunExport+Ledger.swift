import NocturneKit

extension RunExport {
  static let ledger = RunExport(
    "ledger",
    about:
      "Write the ledger of one seed and case to this new folder, with real signatures, for 'audit'",
    make: ledgerFiles)

  /// Exports the final slots and proofs of the most advanced correct replica that still has slot 1.
  @Sendable
  private static func ledgerFiles(_ nodes: [FinishedNode], _ crypto: CryptoProvider) -> Content {
    var best: (replica: Replica, last: ExecutionHeader, node: FinishedNode)?
    var isCompacted = false
    var lastFinal: UInt64 = 0
    for node in nodes {
      guard let replica = (node.state as? LedgerNode)?.replica else { continue }
      let log = replica.xavier.log
      guard log.lastFinal > 0 else { continue }
      lastFinal = max(lastFinal, log.lastFinal)
      if log[1] == nil { isCompacted = true }
      guard log[1] != nil,
        let last = (1...log.lastFinal).last(where: { log[$0]?.proof != nil }).flatMap({ log[$0] })
      else { continue }
      if best.map({ ($0.last.epoch, $0.last.slot) < (last.header.epoch, last.header.slot) }) ?? true
      {
        best = (replica, last.header, node)
      }
    }
    // Refuse if a compacted log is ahead: the shorter log would look like the whole ledger.
    guard !isCompacted || best?.last.slot ?? 0 >= lastFinal else {
      return .unavailable(
        reason: "no correct replica has all final slots: snapshots have replaced the first ones",
        hint: "set 'parameters.retention' to 0, and let state transfers finish")
    }
    guard let best, let key = best.node.key else {
      return .unavailable(
        reason: "no correct replica that is up has a final slot at the end of the run",
        hint: "send commands, or run for longer")
    }
    var writer = best.replica.writeSegments(
      through: best.last.slot, stored: best.node.records as? [LedgerRecord] ?? [], crypto)
    writer.seal(slot: best.last.slot, replica: best.replica.xavier.log.replica, key: key, crypto)
    return .files(writer.files)
  }
}

extension Replica {
  /// Writes the slots up to `last`. Checkpoints and summaries come from the `stored` records.
  fileprivate func writeSegments(
    through last: UInt64, stored: [LedgerRecord], _ crypto: CryptoProvider
  ) -> SegmentWriter {
    var checkpoints = OrderedMap<UInt64, CheckpointProof>()
    for case .consensus(.stable(let proof)) in stored { checkpoints[proof.slot] = proof }
    var writer = SegmentWriter(setup.genesis)
    // The log lacks the application's results, so the events are folded again.
    var crypto = crypto
    var state = setup.application.code.map { _ in LedgerState(setup: setup, crypto: &crypto) }
    for slot in 1...last {
      guard let entry = xavier.log[slot] else { preconditionFailure("slot \(slot) is missing") }
      for resumption in epochs.resumptions where resumption.body.cut + 1 == slot {
        writer.append(.resume(resumption.certificate))
      }
      let batch = entry.record.batch
      let outcomes = state?.apply(
        batch, hashes: batch.commandHashesIfSorted(&crypto) ?? [], setup: setup, crypto: &crypto)
      if let effects = outcomes?.effects, !effects.isEmpty {
        writer.append(.results(effects.map(\.effect.result)))
      }
      writer.append(.slot(entry.record, entry.header))
      if let proof = entry.proof, proof.kind == .anchors {
        writer.append(.anchors(slot: slot, proof.endorsements))
      }
      if let proof = entry.proof, proof.kind == .checkpoints {
        writer.append(.checkpoint(slot: slot, proof.endorsements))
      } else if let proof = checkpoints[slot], proof.execution == entry.execution {
        writer.append(.checkpoint(slot: slot, proof.endorsements))
      }
    }
    for case .local(.rejections(let summary)) in stored { writer.append(.rejections(summary)) }
    return writer
  }
}
