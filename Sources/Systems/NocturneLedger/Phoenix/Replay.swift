import NocturneKit

/// Executes slots again from a trusted state, and verifies their certificates.
struct Replay {
  private let epochs: Epochs
  private var state: LedgerState
  /// The execution digest after ``slot``.
  private(set) var execution: Digest

  var slot: UInt64 { state.slot }
  private var setup: LedgerSetup { epochs.setup }

  /// Starts at a stable checkpoint, or at the genesis for nil. Fails if no quorum has certified the
  /// snapshot.
  init?(from snapshot: Snapshot<Ledger>?, _ epochs: Epochs, _ context: inout Context<Ledger>) {
    self.epochs = epochs
    guard let snapshot else {
      state = LedgerState(setup: epochs.setup, crypto: &context)
      execution = epochs.setup.consensus.genesisExecution
      return
    }
    let proof = snapshot.proof
    guard snapshot.isConsistent, snapshot.hasCertifiedHeader(&context),
      epochs.configuration(of: proof.epoch)?.isValid(proof, &context) == true,
      snapshot.state.digestIfWellFormed(setup: epochs.setup, &context) == proof.state
    else { return nil }
    state = snapshot.state
    execution = proof.execution
  }

  /// Executes the next slot. Returns false if its certificate or its outcomes are wrong.
  mutating func verify(_ record: SlotRecord<Ledger>, _ context: inout Context<Ledger>) -> Bool {
    let batch = record.batch
    let digest = context.hash(record.batch, .batch)
    let isCertified =
      batch.epoch == state.epoch
      ? epochs.configuration(of: batch.epoch)?.hasCommitCertificate(
        record, digest: digest, &context) == true
      : epochs.resumptions.element(at: Int(state.epoch))?.body.batch == digest
    return isCertified && execute(batch, &context) == record.outcomes
  }

  /// Executes a batch without checking a certificate. Returns its outcomes; nil if the batch is
  /// unsorted, or not for the next slot.
  mutating func execute(_ batch: Batch<Ledger>, _ context: inout Context<Ledger>)
    -> [OutcomeDigest]?
  {
    guard batch.slot == slot + 1, let hashes = batch.commandHashesIfSorted(&context) else {
      return nil
    }
    let outcomes = state.apply(batch, hashes: hashes, setup: setup, crypto: &context).digests
    let record = SlotRecord(uncertified: batch, outcomes: outcomes)
    execution = ExecutionHeader(
      epoch: batch.epoch, slot: slot, previous: execution, batch: context.hash(batch, .batch),
      outcomes: record.outcomeMerkleTree(chain: setup.chain, context.hashCache).root,
      state: state.digest(setup: setup, crypto: &context)
    ).digest(&context)
    return outcomes
  }
}
