import NocturneKit

@testable import PBFT

extension SlotRecord {
  /// Makes a slot of view 0 without running the protocol, for tests and benchmarks.
  ///
  /// Each of `signers`, which must be ascending, signs a COMMIT. `execute` returns the outcomes of
  /// the batch, given the hashes of its commands.
  static func scripted(
    _ commands: [S.Command], slot: UInt64, time: UInt64, epoch: UInt32,
    signers: [(replica: UInt16, key: SigningKey)], _ crypto: CryptoProvider,
    execute: (Batch<S>, [Digest]) -> [S.OutcomeHash]
  ) -> (record: SlotRecord, batch: Digest) {
    var crypto = crypto
    let sorted = commands.map { (hash: $0.digest(&crypto), command: $0) }.sorted {
      $0.hash < $1.hash
    }
    let batch = Batch<S>(slot: slot, time: time, epoch: epoch, commands: sorted.map(\.command))
    let proposal = ProposalBody(
      epoch: epoch, view: 0, slot: slot, batch: crypto.hash(batch, .batch))
    let commits = signers.map {
      ReplicaSignature(
        replica: $0.replica,
        signature: crypto.sign(proposal.voteBody(of: $0.replica), .commit, with: $0.key))
    }
    let record = SlotRecord(
      batch: batch, certificate: CommitCertificate(view: 0, endorsements: commits),
      outcomes: execute(batch, sorted.map(\.hash)))
    return (record, proposal.batch)
  }
}
