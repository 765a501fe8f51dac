import NocturneCryptography
import NocturneDeterminism
import NocturneQuorums
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

@Suite("Proofs of a fork")
struct ForkProofTests {
  let harness: NodeHarness
  let configuration: PBFTConfiguration
  let red = MonitorTests.digest(1)
  let blue = MonitorTests.digest(2)

  init() throws {
    harness = try NodeHarness(LedgerConfiguration())
    configuration = try #require(harness.nodes[0].consensus).configuration
  }

  func votes(_ body: ProposalBody, _ tag: NocturneCryptography.Tag, by signers: [Int])
    -> [ReplicaSignature]
  {
    signers.map {
      ReplicaSignature(
        replica: UInt16($0), signature: harness.sign(body.voteBody(of: UInt16($0)), tag, by: $0))
    }
  }

  func commits(_ batch: Digest, view: UInt32 = 0, slot: UInt64 = 1, by signers: [Int])
    -> SlotCertificate
  {
    let body = ProposalBody(epoch: 0, view: view, slot: slot, batch: batch)
    return SlotCertificate(
      kind: .commits, epoch: 0, slot: slot, digest: batch, view: view,
      endorsements: votes(body, .commit, by: signers))
  }

  /// A certificate of view 0, whose primary is replica 0.
  func prepared(_ batch: Digest, by backups: [Int]) -> PreparedCertificate {
    let body = ProposalBody(epoch: 0, view: 0, slot: 1, batch: batch)
    return PreparedCertificate(
      body: body, signature: harness.sign(body, .prePrepare, by: 0),
      endorsements: votes(body, .prepare, by: backups))
  }

  func culprits(
    _ one: SlotCertificate, _ other: SlotCertificate, _ changes: [ViewChange] = [],
    in configuration: PBFTConfiguration? = nil
  ) -> [UInt16]? {
    var crypto = harness.cryptographer
    return (configuration ?? self.configuration)
      .culprits(of: ForkProof(one, other, viewChanges: changes), &crypto)?.map(\.index)
  }

  @Test("Within one view, the common signers are faulty")
  func oneView() {
    #expect(culprits(commits(red, by: [0, 1, 2]), commits(blue, by: [0, 1, 3])) == [0, 1])
  }

  @Test("Two quorums of ANCHORs name their common signers")
  func anchors() {
    let certificates = [(red, [0, 1, 2]), (blue, [1, 2, 3])].map { digest, signers in
      SlotCertificate(
        kind: .anchors, epoch: 0, slot: 1, digest: digest,
        endorsements: signers.map {
          ReplicaSignature(
            replica: UInt16($0), signature: harness.anchor(1, digest, by: $0).signature)
        })
    }
    #expect(culprits(certificates[0], certificates[1]) == [1, 2])
    #expect(culprits(certificates[0], commits(blue, by: [0, 1, 2])) == nil)
  }

  @Test("Certificates that agree, are of different slots or lack a quorum prove nothing")
  func invalid() {
    let genuine = commits(red, by: [0, 1, 2])
    var unsigned = genuine
    unsigned.digest = blue
    for other in [
      commits(red, view: 1, by: [1, 2, 3]), commits(blue, slot: 2, by: [0, 1, 2]),
      commits(blue, by: [0, 1]), commits(blue, by: [0, 1, 1]), unsigned,
    ] {
      #expect(culprits(genuine, other) == nil)
    }
  }

  @Test("A proof of an earlier epoch proves nothing")
  func oldEpoch() {
    let next = configuration.inEpoch(1, after: 0, without: [])
    #expect(culprits(commits(red, by: [0, 1, 2]), commits(blue, by: [0, 1, 3]), in: next) == nil)
  }

  // Replica 2 is correct: it commits red in view 0, and blue in view 1, as the NEWVIEW says.
  @Test("Across views, only those who contradict their COMMIT are faulty")
  func acrossViews() {
    let first = commits(red, by: [0, 1, 2])
    let second = commits(blue, view: 1, by: [1, 2, 3])
    #expect(culprits(first, second) == [])
    #expect(culprits(second, first, [0, 1, 3].map { harness.viewChange(1, by: $0) }) == [0, 1])
    let honest = harness.viewChange(1, by: 2, prepared: [prepared(red, by: [1, 2])])
    #expect(culprits(first, second, [honest]) == [])
    let rival = harness.viewChange(1, by: 3, prepared: [prepared(blue, by: [1, 3])])
    #expect(culprits(first, second, [honest, rival]) == [0, 1])
    #expect(culprits(first, second, [harness.viewChange(1, by: 2).withBrokenSignature]) == [])
  }

  @Test("The members of a later epoch take turns, and their quorums intersect", arguments: 4...13)
  func membership(replicas: Int) {
    let keys = Array(repeating: harness.publicKey(0), count: replicas)
    for removed in (1..<replicas).map({ count in (0..<count).map { UInt16($0 * replicas / count) } }
    ) {
      let next = PBFTConfiguration(keys: keys, faults: (replicas - 1) / 3).inEpoch(
        1, after: 0, without: removed)
      let members = next.replicas.map(\.index)
      #expect(members.count == replicas - removed.count)
      #expect((0..<UInt32(2 * members.count)).map(next.primary(of:)) == members + members)
      #expect(
        2 * next.quorum - members.count > next.faults && next.quorum <= members.count - next.faults)
    }
  }
}
