import NocturneClients
import NocturneCryptography
import NocturneDeterminism
import NocturneQuorums

@testable import NocturneLedger
@testable import NocturnePBFT

/// Random messages and records.
extension Samples {
  mutating func message(_ label: Int) -> LedgerMessage {
    if let message = readMessage(LedgerMessage.labels[label]) { return .reads(message) }
    switch label {
    case 0: return .client(.request(signedCommand()))
    case 1:
      let slot: UInt64 = number()
      let epoch: UInt32 = number()
      return .consensus(
        .prePrepare(
          Proposal<Ledger>(
            body: .init(epoch: epoch, view: number(), slot: slot, batch: digest()),
            signature: signature(), batch: batch(slot: slot, epoch: epoch))))
    case 2: return .consensus(.prepare(ballot()))
    case 3: return .consensus(.commit(ballot()))
    case 4: return .consensus(.anchor(anchor()))
    case 5:
      return .consensus(
        .checkpoint(
          CheckpointVote(
            body: .init(
              epoch: number(), slot: number(), execution: digest(), state: digest(),
              replica: number()), signature: signature())))
    case 6:
      let first: UInt64 = number()
      return .consensus(.fetch(SlotRange(first: first, last: first | 3)))
    case 7:
      let first = UInt64(1 + below(50))
      return .consensus(
        .slots(
          SlotTransfer<Ledger>(
            records: (0..<below(3)).map { record(slot: first + UInt64($0)) },
            anchors: list(2) { $0.anchor() })))
    case 8:
      return .client(
        .refusal(
          RequestNack(
            body: .init(
              epoch: number(), command: digest(), reason: RequestNack.Reason.allCases[below(6)],
              mode: number(), replica: number()), signature: signature())))
    case 9: return .client(.outcome(report()))
    case 10: return .client(.deliver(report()))
    case 11: return .consensus(.viewChange(viewChange()))
    case 12: return .consensus(.newView(newView()))
    case 13: return .consensus(.state(snapshot()))
    case 14: return .consensus(.fetchBatch(BatchID(slot: number(), batch: digest())))
    case 15: return .consensus(.batch(batch()))
    case 16: return .consensus(.have(offer()))
    case 17: return .consensus(.want(offer()))
    default: return .operators(operatorMessage(LedgerMessage.labels[label]))
    }
  }

  private mutating func offer() -> DataOffer {
    let first: UInt64 = number()
    let subjects: [DataOffer.ContentID] = [
      .request(LaneKey(command()), digest()),
      .proposal(.init(epoch: 0, view: number(), slot: first, batch: digest())),
      .batch(BatchID(slot: first, batch: digest())),
      .slots(SlotRange(first: first, last: max(first, number()), wantsHeaders: flag())),
    ]
    return DataOffer(subject: subjects[below(4)], serial: number())
  }

  mutating func proof(slot: UInt64? = nil) -> CheckpointProof {
    CheckpointProof(
      epoch: number(), slot: slot ?? number(), execution: digest(), state: digest(),
      endorsements: endorsements())
  }

  mutating func prepared(slot: UInt64? = nil) -> PreparedCertificate {
    PreparedCertificate(
      body: .init(epoch: number(), view: number(), slot: slot ?? number(), batch: digest()),
      signature: signature(), endorsements: endorsements())
  }

  mutating func viewChange(replica: UInt16? = nil) -> ViewChange {
    let proof = flag() ? proof(slot: 1 + number() / 2) : nil
    return ViewChange(
      body: .init(
        epoch: number(), newView: number(), checkpoint: proof,
        prepared: ascending(3) { $0.number() as UInt64 }.map { prepared(slot: $0) },
        replica: replica ?? number()), signature: signature())
  }

  mutating func newView() -> NewView {
    let changes = ascending(3) { $0.number() as UInt16 }.map { viewChange(replica: $0) }
    let slots = ascending(3) { $0.number() as UInt64 }
    return NewView(
      body: .init(
        epoch: number(), newView: number(), viewChanges: changes,
        proposals: slots.map { slot in
          Signed(
            body: .init(epoch: number(), view: number(), slot: slot, batch: digest()),
            signature: signature())
        }), signature: signature())
  }

  mutating func genesis() -> Genesis {
    Genesis(
      replicas: 4, faults: 1, replicaKeys: (0..<4).map { _ in key() }, clientKeys: [key()],
      governorKeys: [], governorThreshold: 0,
      sessions: [GenesisSession(name: Name(known: "s"), domain: Name(known: "d"))],
      domains: [GenesisDomain(name: Name(known: "d"))], parameters: GenesisParameters())
  }

  /// The state before slot 1, as if it were one of a checkpoint.
  mutating func snapshot() -> Snapshot<Ledger> {
    var crypto = CryptoProvider(mode: .ideal, seed: 1)
    let state = LedgerState(setup: LedgerSetup(genesis: genesis()), crypto: &crypto)
    var proof = proof(slot: 0)
    var header = header(slot: 0)
    proof.epoch = 0
    header.epoch = 0
    return Snapshot<Ledger>(state: state, header: header, proof: proof)
  }

  /// The snapshot of a client with pending requests.
  mutating func clientSnapshot() -> ClientSnapshot {
    var workload = LedgerWorkload()
    workload.lanes = 2
    let setup = LedgerSetup(genesis: genesis())
    var client = Client(setup: setup, index: 0, workload: workload)
    client.load.offered = number()
    client.load.sent = number()
    for lane in client.lanes.indices {
      client.lanes[lane].sequence = number()
      client.lanes[lane].open = list(2) {
        PendingRequest(number: $0.number(), hash: $0.digest(), signed: $0.signedCommand())
      }
    }
    for session in ascending(3, { $0.name() }) {
      client.cursors[session] = DeliveryCursor()
      client.cursors[session]?.sequence = number()
    }
    return ClientSnapshot(of: client)
  }

  mutating func stored(_ label: Int) -> LedgerRecord {
    if LedgerRecord.labels[label] == "READVIEW" { return .reads(.view(readView())) }
    switch label {
    case 0:
      let slot: UInt64 = number()
      let epoch: UInt32 = number()
      return .consensus(
        .accepted(
          Proposal<Ledger>(
            body: .init(epoch: epoch, view: number(), slot: slot, batch: digest()),
            signature: signature(), batch: batch(slot: slot, epoch: epoch))))
    case 1: return .consensus(.prepared(prepared()))
    case 2: return .consensus(.stable(proof()))
    case 3: return .consensus(.slot(record()))
    case 4: return .consensus(.viewChange(viewChange()))
    case 5: return .consensus(.newView(newView()))
    case 6: return .consensus(.snapshot(snapshot()))
    case 8: return .local(.client(clientSnapshot()))
    case 9: return .local(.halt(forkProof()))
    case 10: return .local(.resume(resumption(), keepsHistory: flag()))
    default:
      return .local(
        .rejections(
          RejectionSummary(
            body: .init(
              epoch: number(), replica: number(), interval: number(), count: number(),
              root: digest()), signature: signature())))
    }
  }
}
