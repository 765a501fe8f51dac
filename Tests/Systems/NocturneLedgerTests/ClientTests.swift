import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
@testable import NocturneLedger
@testable import NocturnePBFT
import Testing

@Suite("A client by itself")
struct ClientTests {
  /// Runs one command through four replicas, and returns their replies.
  static func reports() throws -> (harness: NodeHarness, reports: [OutcomeReport]) {
    let run = try ClusterRun(NormalCaseTests.configuration(replicas: 4, commands: 1))
    try run.complete(1)
    let reports = run.delivered.compactMap {
      if case .client(.outcome(let report)) = $0 { report } else { nil }
    }
    var harness = try NodeHarness(NormalCaseTests.configuration(replicas: 4, commands: 1))
    _ = harness.effects(4, .start(durable: []))
    return (harness, reports)
  }

  @Test("At start it signs a command, sends it to the primary and sets a retry timer")
  func start() throws {
    var harness = try NodeHarness(NormalCaseTests.configuration(replicas: 4, commands: 2))
    let effects = harness.effects(4, .start(durable: []))
    guard effects.count == 7, case .send(.client(.request(let signed)), NodeID(0)) = effects[6]
    else {
      Issue.record("\(effects)")
      return
    }
    #expect(signed.signature == harness.sign(signed.command, Tag("cmd"), by: 4))
    #expect(
      effects == [
        .observe(.joined(client: harness.publicKey(4)), .latch),
        .observe(.cluster(replicas: 4, faults: 1, quorum: 3), .latch),
        .observe(.offered(request: 1), .latch),
        .observe(.submitted(request: 1, command: harness.hash(signed)), .latch),
        .observe(.admitted(request: 1), .latch),
        .setTimer(.retry(lane: 0), after: .milliseconds(400)),
        .send(.client(.request(signed)), to: NodeID(0)),
      ])
    let everyone: NodeSet = [NodeID(0), NodeID(1), NodeID(2), NodeID(3)]
    #expect(
      harness.effects(4, .timerFired(.retry(lane: 0))) == [
        .broadcast(.client(.request(signed)), to: everyone),
        .setTimer(.retry(lane: 0), after: .milliseconds(800)),
      ])
  }

  @Test("f + 1 matching replies make an outcome committed, and a quorum of anchors final")
  func acceptsProvenOutcomes() throws {
    var (harness, reports) = try Self.reports()
    let committed = reports.filter { $0.level == .committed }
    let final = try #require(reports.first { $0.level == .final })
    #expect(committed.count == 4)
    func take(_ report: OutcomeReport) -> [Effect<Ledger>] {
      harness.effects(4, .received(.client(.outcome(report)), from: NodeID(0)))
    }
    #expect(take(committed[0]) == [])
    #expect(take(committed[0]) == [], "one replica's word twice is one word")
    let shown = take(committed[1])
    guard shown.count == 1, case .observe(.shown(let showing), .latch) = shown[0] else {
      Issue.record("\(shown)")
      return
    }
    #expect(take(committed[2]) == [])
    #expect(
      take(final) == [
        .observe(.shownFinal(showing, durable: 2), .latch), .cancelTimer(.retry(lane: 0)),
      ])
    #expect(take(final) == [], "the lane is free")
  }

  @Test("A header chain whose slot number overflows is rejected")
  func lastSlot() throws {
    var (harness, reports) = try Self.reports()
    var forged = try #require(reports.first { $0.level == .final })
    guard case .event(var event) = forged.outcome, case .proof(var proof) = forged.backing else {
      Issue.record("a command without an event")
      return
    }
    event.slot = .max
    forged.outcome = .event(event)
    forged.header.slot = .max
    var crypto = harness.cryptographer
    forged.header.outcomes =
      MerkleTree(
        of: [forged.outcome.digest(&crypto).leaf],
        in: DomainSeparator(chain: forged.header.previous)
      ).root
    var next = forged.header
    next.slot = 0
    next.previous = forged.header.digest(&crypto)
    proof.chain = [next]
    forged.backing = .proof(proof)
    #expect(harness.effects(4, .received(.client(.outcome(forged)), from: NodeID(0))) == [])
  }

  @Test("It rejects replies with invalid proofs")
  func rejectsInvalidProofs() throws {
    var (harness, reports) = try Self.reports()
    let committed = try #require(reports.first { $0.level == .committed })
    let final = try #require(reports.first { $0.level == .final })
    guard case .event(var event) = final.outcome, case .proof(let proof) = final.backing,
      case .anchor(let anchor) = committed.backing
    else {
      Issue.record("a command without an event")
      return
    }
    var forgeries = [OutcomeReport](repeating: final, count: 7)
    event.time += 1
    forgeries[0].outcome = .event(event)
    forgeries[1].header.state = .zero
    forgeries[2].path = MerklePath(index: 0, count: 2, siblings: [.zero])
    forgeries[3].backing = .proof(
      FinalityProof(
        chain: [], kind: .anchors, endorsements: Array(proof.endorsements.dropLast())))
    forgeries[4].backing = .proof(
      FinalityProof(
        chain: [], kind: .anchors,
        endorsements: Array(repeating: proof.endorsements[0], count: 3)))
    forgeries[5].backing = .proof(
      FinalityProof(chain: [], kind: .checkpoints, endorsements: proof.endorsements))
    forgeries[6].backing = .anchor(
      ReplicaSignature(replica: (anchor.replica + 1) % 4, signature: anchor.signature))
    for forged in forgeries {
      #expect(harness.effects(4, .received(.client(.outcome(forged)), from: NodeID(0))) == [])
    }
    #expect(!harness.effects(4, .received(.client(.outcome(final)), from: NodeID(0))).isEmpty)
  }
}
