import NocturneKit

/// The governors' decision to begin a new epoch after a fork. This is the part that they sign.
@Canonical
package struct ResumeBody: Hashable, Canonical {
  /// The new epoch.
  package var epoch: UInt32
  /// The trusted starting point: a stable checkpoint, or 0 for the genesis.
  package var baseSlot: UInt64
  package var baseExecution: Digest
  /// The last slot that the new epoch keeps.
  package var cut: UInt64
  package var cutExecution: Digest
  /// The digest of the batch in slot `cut + 1`. It holds the commands that were cut.
  package var batch: Digest
  /// The replicas that this fork or an earlier one has shown to be faulty, ascending.
  package var removed: [UInt16]
}

/// A ``ResumeBody`` with the governors' signatures.
@Canonical
package struct ResumeCertificate: Hashable, Canonical {
  package var body: ResumeBody
  /// Ascending by governor index.
  package var endorsements: [ReplicaSignature]

  /// Whether at least `needed` governors have signed; by default the threshold of the genesis.
  func isSigned(by needed: Int? = nil, _ setup: LedgerSetup, _ context: inout Context<Ledger>)
    -> Bool
  {
    let governors = setup.genesis.governorKeys
    var needed = needed ?? max(1, Int(setup.genesis.governorThreshold))
    if setup.mutant(.resumesOnOneSignature) { needed = 1 }
    return endorsements.count >= needed && endorsements.isStrictlyAscending(by: \.replica)
      && endorsements.allSatisfy {
        guard let key = governors.element(at: Int($0.replica)) else { return false }
        return context.verify($0.signature, of: body, .resume, by: key)
      }
  }
}

/// A RESUME: the certificate, and all that a replica needs to verify it and to begin the epoch.
@Canonical
package struct Resumption: Canonical {
  package var certificate: ResumeCertificate
  /// The fork that ended the previous epoch.
  package var proof: ForkProof
  /// The state at the base; nil for the genesis.
  package var base: Snapshot<Ledger>?
  /// The slots after the base. The last is the *resume slot*, `cut + 1`.
  package var records: [SlotRecord<Ledger>]

  var body: ResumeBody { certificate.body }

  /// The records from which Xavier recovers the first state of the epoch.
  var consensusRecords: [PBFTRecord<Ledger>] {
    (base.map { [.snapshot($0)] } ?? []) + records.map { .slot($0) }
  }
}

/// The resumptions that a replica or governor has accepted. Element `e` begins epoch `e + 1`.
@Canonical
struct Epochs: Canonical {
  let setup: LedgerSetup
  var resumptions: [Resumption] = []

  var current: UInt32 { UInt32(resumptions.count) }
  var last: Resumption? { resumptions.last }
  var configuration: PBFTConfiguration { setup.consensus(after: last?.body) }

  /// The members and quorum of an epoch; nil for a future epoch.
  func configuration(of epoch: UInt32) -> PBFTConfiguration? {
    epoch <= current ? setup.consensus(after: resumptions.element(at: Int(epoch) - 1)?.body) : nil
  }

  /// The replicas removed so far, plus these culprits; nil if no member would be left.
  func removed(adding culprits: NodeSet) -> [UInt16]? {
    let members = configuration.replicas.subtracting(culprits)
    return members.isEmpty ? nil : setup.allReplicas.subtracting(members).map(\.index)
  }

  /// Whether a resumption can begin the next epoch. The governors' signatures are not checked.
  func isValidSuccessor(_ next: Resumption, _ context: inout Context<Ledger>) -> Bool {
    let body = next.body
    guard body.epoch == current + 1, body.cut < next.proof.slot,
      body.cut >= last.map({ $0.body.cut + 1 }) ?? 0,
      let culprits = configuration.culprits(of: next.proof, &context),
      body.removed == removed(adding: culprits),
      var replay = Replay(from: next.base, self, &context),
      (replay.slot, replay.execution) == (body.baseSlot, body.baseExecution),
      next.records.dropLast().allSatisfy({ replay.verify($0, &context) }),
      (replay.slot, replay.execution) == (body.cut, body.cutExecution),
      let resumeSlot = next.records.last, resumeSlot.batch.epoch == body.epoch,
      context.hash(resumeSlot.batch, .batch) == body.batch,
      resumeSlot.batch.commands.allSatisfy({ $0.hasValidSignature(&context) })
    else { return false }
    return replay.execute(resumeSlot.batch, &context).map {
      resumeSlot == SlotRecord(uncertified: resumeSlot.batch, outcomes: $0)
    } == true
  }
}
