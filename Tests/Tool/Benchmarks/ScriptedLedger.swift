import NocturneKit

@testable import NocturneLedger
@testable import NocturnePBFT

/// Makes a ledger's files with the replica's state machine and real signatures, but without a
/// simulation. Tests and benchmarks of the audit use it.
struct ScriptedLedger {
  var writer: SegmentWriter
  let setup: LedgerSetup
  var crypto: CryptoProvider
  /// The replicas that sign all certificates, in ascending order.
  var signers: [(replica: UInt16, key: SigningKey)]
  let clients: [SigningKey]
  private(set) var state: LedgerState
  /// The execution digest of the last slot.
  private(set) var execution: Digest

  /// Starts a ledger with the keys of `seed`.
  init(_ configuration: LedgerConfiguration, seed: UInt64 = 1)
    throws(LedgerConfigurationError)
  {
    crypto = CryptoProvider(mode: .full, seed: seed)
    let members = try LedgerConfiguration.cluster(configuration, cryptographer: crypto).members
    guard let replica = members[0].node.replica else { preconditionFailure("no replica") }
    setup = replica.setup
    signers = members.prefix(setup.quorum).compactMap { member in
      member.key.map { (UInt16(member.index), $0) }
    }
    clients = members.filter { $0.group == "client" }.compactMap(\.key)
    writer = SegmentWriter(setup.genesis)
    state = LedgerState(setup: setup, crypto: &crypto)
    execution = crypto.hash(setup.chain, .executionStart)
  }

  /// Appends a slot with the default workload's next command in each lane of each client.
  mutating func appendFullSlot() {
    let workload = LedgerWorkload()
    let lanes = setup.genesis.parameters.lanes
    let commands = clients.flatMap { key in
      (0..<lanes).map { lane in
        let number = state.slot * UInt64(lanes) + UInt64(lane) + 1
        let command = Command(
          client: crypto.publicKey(of: key), lane: lane, sequence: state.slot + 1,
          session: workload.sessions[0], kind: .stateTransition,
          payload: workload.payload(number: number, seed: 0))
        return SignedCommand(command: command, signature: crypto.sign(command, .command, with: key))
      }
    }
    for record in execute(commands, time: state.slot * 5_000) { writer.append(record) }
  }

  /// Executes the next slot. Returns its record, its ANCHORs and, if one is due, its checkpoint.
  mutating func execute(_ commands: [SignedCommand], time: UInt64, isResumeSlot: Bool = false)
    -> [SegmentRecord]
  {
    let slot = state.slot + 1
    let epoch = state.epoch + (isResumeSlot ? 1 : 0)
    let sorted = commands.map { (hash: $0.digest(&crypto), command: $0) }.sorted {
      $0.hash < $1.hash
    }
    let batch = Batch<Ledger>(slot: slot, time: time, epoch: epoch, commands: sorted.map(\.command))
    let proposal = ProposalBody(
      epoch: epoch, view: 0, slot: slot, batch: crypto.hash(batch, .batch))
    let commits = isResumeSlot ? [] : endorse(.commit, proposal.voteBody(of:))
    let outcomes = state.apply(batch, hashes: sorted.map(\.hash), setup: setup, crypto: &crypto)
    let record = SlotRecord(
      batch: batch, certificate: CommitCertificate(view: 0, endorsements: commits),
      outcomes: outcomes.digests)
    let header = ExecutionHeader(
      epoch: epoch, slot: slot, previous: execution, batch: proposal.batch,
      outcomes: record.outcomeMerkleTree(chain: setup.chain, nil).root,
      state: state.digest(setup: setup, crypto: &crypto))
    execution = header.digest(&crypto)
    let anchors = endorse(.anchor) {
      AnchorBody(epoch: epoch, slot: slot, execution: execution, replica: $0)
    }
    let records: [SegmentRecord] = [.slot(record, header), .anchors(slot: slot, anchors)]
    guard slot % UInt64(setup.genesis.parameters.checkpointInterval) == 0 else { return records }
    let votes = endorse(.checkpoint) {
      CheckpointBody(
        epoch: epoch, slot: slot, execution: execution, state: header.state, replica: $0)
    }
    return records + [.checkpoint(slot: slot, votes)]
  }

  private func endorse(_ tag: Tag, _ body: (UInt16) -> some Canonical) -> [ReplicaSignature] {
    signers.map {
      ReplicaSignature(
        replica: $0.replica, signature: crypto.sign(body($0.replica), tag, with: $0.key))
    }
  }

  mutating func seal() {
    writer.seal(slot: state.slot, replica: signers[0].replica, key: signers[0].key, crypto)
  }
}
