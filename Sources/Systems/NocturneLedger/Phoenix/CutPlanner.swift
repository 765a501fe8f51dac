import NocturneKit

/// A REPORT: the log of a halted replica. All of it is verifiable, so it needs no signature.
@Canonical
package struct HaltReport: Canonical {
  package var proof: ForkProof
  /// The state at the replica's stable checkpoint.
  package var snapshot: Snapshot<Ledger>?
  /// The slots of this epoch that the replica holds.
  package var records: [SlotRecord<Ledger>]
  /// Evidence for a conflict that only the comparison of the reports reveals.
  package var viewChanges: [ViewChange]
}

/// Decides from the reports where the ledger continues.
///
/// The *cut* is the last slot before the first conflict. Every certified slot up to it is kept,
/// final or not: a replica loses its proofs of finality in a crash, but not its records.
struct CutPlanner {
  private let epochs: Epochs
  private let reports: [HaltReport]
  /// The certified records by slot, then by batch digest.
  private var certified = OrderedMap<UInt64, OrderedMap<Digest, SlotRecord<Ledger>>>()

  /// - Precondition: The proof of each report is valid.
  init(_ reports: [HaltReport], _ epochs: Epochs, _ context: inout Context<Ledger>) {
    self.reports = reports
    self.epochs = epochs
    let configuration = epochs.configuration
    for record in reports.flatMap(\.records) {
      let slot = record.batch.slot
      let digest = context.hash(record.batch, .batch)
      guard certified[slot]?[digest] == nil,
        configuration.isValid(SlotCertificate(committing: record, digest: digest), &context)
      else { continue }
      certified[slot, default: OrderedMap()][digest] = record
    }
  }

  /// The proof of the earliest conflict, and the replicas that it shows to be faulty.
  func firstFork(_ context: inout Context<Ledger>) -> (proof: ForkProof, culprits: NodeSet)? {
    var proofs = reports.map(\.proof)
    if let rivals = certified.first(where: { $0.value.count > 1 })?.value.elements {
      let certificates = rivals.map { SlotCertificate(committing: $0.value, digest: $0.key) }
      proofs.append(ForkProof(certificates[0], certificates[1], viewChanges: []))
    }
    let evidence = reports.flatMap(\.viewChanges)
    let forks = proofs.map { $0.adding(evidence) }.compactMap { proof in
      epochs.configuration.culprits(of: proof, &context).map { (proof: proof, culprits: $0) }
    }
    return forks.min { ($0.proof.slot, $1.culprits.count) < ($1.proof.slot, $0.culprits.count) }
  }

  /// The resumption without signatures; nil if the reports lack a slot below the conflict.
  func draft(_ proof: ForkProof, removing removed: [UInt16], _ context: inout Context<Ledger>)
    -> Resumption?
  {
    var conflict = proof.slot
    if epochs.setup.mutant(.resumesFromGenesis) { conflict = 1 }
    let base = latestBase(below: conflict, &context)
    guard var replay = Replay(from: base, epochs, &context) else { return nil }
    let baseSlot = replay.slot
    let baseExecution = replay.execution
    var records: [SlotRecord<Ledger>] = []
    while replay.slot + 1 < conflict {
      let slot = replay.slot + 1
      // The last resume slot comes first: a view change may have certified a null batch there.
      guard
        var record = epochs.last?.records.first(where: { $0.batch.slot == slot })
          ?? certified[slot]?.first?.value,
        let outcomes = replay.execute(record.batch, &context)
      else { break }
      // A certificate does not cover the outcomes, so the reported outcomes are not trusted.
      record.outcomes = outcomes
      records.append(record)
    }
    let cut = replay.slot
    let cutExecution = replay.execution
    // A missing slot was never decided, unless a checkpoint has passed it.
    guard cut + 1 == conflict || latestBase(below: .max, &context)?.proof.slot ?? 0 <= cut else {
      return nil
    }
    let batch = Batch<Ledger>(
      slot: cut + 1, time: 0, epoch: epochs.current + 1, commands: commands(after: cut, &context))
    guard let receipts = replay.execute(batch, &context) else { return nil }
    let body = ResumeBody(
      epoch: batch.epoch, baseSlot: baseSlot, baseExecution: baseExecution, cut: cut,
      cutExecution: cutExecution, batch: context.hash(batch, .batch), removed: removed)
    return Resumption(
      certificate: ResumeCertificate(body: body, endorsements: []), proof: proof, base: base,
      records: records + [SlotRecord(uncertified: batch, outcomes: receipts)])
  }

  /// The latest certified snapshot below a slot; nil for the genesis.
  private func latestBase(below slot: UInt64, _ context: inout Context<Ledger>) -> Snapshot<Ledger>?
  {
    reports.compactMap(\.snapshot).filter {
      $0.proof.slot < slot && $0.proof.epoch == epochs.current
    }
    .sorted { $0.proof.slot > $1.proof.slot }
    .first { Replay(from: $0, epochs, &context) != nil } ?? epochs.last?.base
  }

  /// The commands that the cut removes, sorted by hash. If one batch cannot hold all, it takes
  /// those of the earliest slots.
  private func commands(after cut: UInt64, _ context: inout Context<Ledger>) -> [SignedCommand] {
    if epochs.setup.mutant(.cutsWithoutReceipts) { return [] }
    var commands = OrderedMap<Digest, SignedCommand>()
    for command in certified.filter({ $0.key > cut }).flatMap(\.value.values).flatMap(
      \.batch.commands)
    where commands.count < Batch<Ledger>.commandLimit && command.hasValidSignature(&context) {
      commands[command.digest(&context)] = command
    }
    return commands.values
  }
}
