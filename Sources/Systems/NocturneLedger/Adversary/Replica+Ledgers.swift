import Cryptography
import Determinism
import Machine

// What a replica can say of what comes of batches: it judges them by itself, whether or not anybody has decided them.
extension Replica {
  /// The replica as it would be after each ledger that some batches can make, one for every slot from the first on. Of longer
  /// ledgers there may be too many, and then there are none.
  func ledgers(of batches: [Batch], _ context: inout Context<Ledger>) -> [Replica] {
    var (all, last): ([Replica], [Replica]) = ([], [self])
    while !last.isEmpty, last.count <= Self.maxLedgers {
      last = last.flatMap { ledger in
        batches.filter { $0.slot == ledger.state.slot + 1 }.map { ledger.judging($0, &context) }
      }
      all += last
    }
    return all
  }

  /// Of how many ledgers it looks for longer ones.
  private static let maxLedgers = 8

  private func judging(_ batch: Batch, _ context: inout Context<Ledger>) -> Replica {
    var ledger = self
    let outcomes = ledger.state.apply(
      batch, hashes: batch.orderedHashes(&context) ?? [], setup: setup, crypto: &context)
    let record = SlotRecord(
      batch: batch, certificate: CommitCertificate(view: 0, endorsements: []),
      outcomes: outcomes.digests)
    ledger.archive(
      record, digest: context.hash(batch, .batch), bodies: outcomes.bodies, isAdopted: false,
      &context)
    return ledger
  }

  /// Its word for the last slot that it has judged: an ANCHOR, a CHECKPOINT where one is due, and what clients are told.
  mutating func vouch(_ context: inout Context<Ledger>) -> [LedgerMessage] {
    var messages: [LedgerMessage] = [.anchor(ownAnchor(at: archive.count - 1, &context))]
    if state.slot % UInt64(parameters.checkpointInterval) == 0,
      let vote = checkpointVote(state.slot, &context)
    {
      messages.append(.checkpoint(vote))
    }
    return messages + lastReports(&context).map { .outcome($0) }
  }

  /// What clients can be told of the last slot that it has judged.
  mutating func lastReports(_ context: inout Context<Ledger>) -> [OutcomeReport] {
    archive[archive.count - 1].bodies.compactMap { outcome in
      outcome.flatMap { report(of: $0, &context) }
    }
  }
}
