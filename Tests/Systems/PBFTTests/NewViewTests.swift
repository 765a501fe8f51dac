import NocturneCryptography
import NocturneKit
import Testing

@testable import NocturnePBFT

@Suite("A NEWVIEW whose VIEWCHANGEs have different checkpoints")
struct NewViewTests {
  /// The stable slots of replicas 0 to 2. The highest is in each position; 0 is no checkpoint.
  private static let checkpoints: [[UInt64]] = [[48, 16, 32], [16, 48, 32], [0, 32, 48]]

  private let crypto = CryptoProvider(mode: .ideal, seed: 1)
  private let keys: [SigningKey]
  private var node: ToyNode

  init() {
    keys = (0..<4).map { [crypto] in crypto.makeKey(role: "replica", index: $0) }
    let configuration = PBFTConfiguration(keys: keys.map(crypto.publicKey), faults: 1)
    node = ToyNode(consensus: PBFTReplica(configuration, id: 3, application: ToyApplication()))
  }

  /// The names of the records that the backup writes.
  private mutating func step(_ input: Input<Toy>) -> [String] {
    node.effects(of: input, as: NodeID(3), with: crypto, key: keys[3]).compactMap {
      if case .write(let record, _, _) = $0 { record.labelText } else { nil }
    }
  }

  private func signed<Body>(_ body: Body, _ tag: NocturneCryptography.Tag, by replica: UInt16)
    -> Signed<Body>
  {
    Signed(body: body, signature: crypto.sign(body, tag, with: keys[Int(replica)]))
  }

  private func endorsements(
    of replicas: [UInt16], _ tag: NocturneCryptography.Tag, _ body: (UInt16) -> some Canonical
  ) -> [ReplicaSignature] {
    replicas.map {
      ReplicaSignature(replica: $0, signature: crypto.sign(body($0), tag, with: keys[Int($0)]))
    }
  }

  /// Slots 40 and 50 have prepared batches, and every other slot gets the null batch.
  private func proposal(slot: UInt64, view: UInt32) -> ProposalBody {
    let batch: Batch<Toy> =
      slot == 40 || slot == 50
      ? Batch(slot: slot, time: 0, epoch: 0, commands: [.init(item: 1)])
      : .null(slot: slot, epoch: 0)
    return ProposalBody(epoch: 0, view: view, slot: slot, batch: crypto.hash(batch, .batch))
  }

  private func viewChange(of replica: UInt16, stable: UInt64) -> ViewChange {
    var proof = CheckpointProof(
      epoch: 0, slot: stable, execution: .zero, state: .zero, endorsements: [])
    proof.endorsements = endorsements(of: [0, 1, 2], .checkpoint, proof.voteBody)
    let prepared = [UInt64(40), 50].filter { $0 > stable }.map { slot in
      let body = proposal(slot: slot, view: 0)
      return PreparedCertificate(
        body: body, signature: crypto.sign(body, .prePrepare, with: keys[0]),
        endorsements: endorsements(of: [1, 2], .prepare, body.voteBody))
    }
    let body = ViewChangeBody(
      epoch: 0, newView: 1, checkpoint: stable > 0 ? proof : nil, prepared: prepared,
      replica: replica)
    return signed(body, .viewChange, by: replica)
  }

  /// A NEWVIEW of replica 1 that proposes the slots after `low` again.
  private func newView(_ checkpoints: [UInt64], after low: UInt64) -> Input<Toy> {
    let body = NewViewBody(
      epoch: 0, newView: 1,
      viewChanges: checkpoints.enumerated().map { viewChange(of: UInt16($0), stable: $1) },
      proposals: (low + 1...50).map { signed(proposal(slot: $0, view: 1), .prePrepare, by: 1) })
    return .received(.consensus(.newView(signed(body, .newView, by: 1))), from: NodeID(1))
  }

  @Test("Only the highest one can be its start, and the backup adopts it", arguments: checkpoints)
  mutating func highest(checkpoints: [UInt64]) {
    for low in checkpoints where low < 48 {
      #expect(step(newView(checkpoints, after: low)) == [], "after slot \(low)")
    }
    #expect(step(newView(checkpoints, after: 48)) == ["NEWVIEW"])
    #expect(step(.stored(WriteTicket(0))).contains("STABLE"))
    #expect(node.consensus?.checkpoints.stable?.slot == 48)
    #expect(node.consensus?.window.lowMark == 48)
  }
}
