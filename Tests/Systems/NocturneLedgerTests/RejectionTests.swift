import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneQuorums
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

@Suite("Rejected requests")
struct RejectionTests {
  @Test("One summary covers all rejected requests of an interval")
  func summary() throws {
    var harness = try ReplicaTests.harness(4)
    guard let replica = harness.nodes[0].replica else { return #expect(Bool(false)) }
    var bad = harness.request(4)
    bad.signature = Signature(bytes: Array(repeating: 0, count: 64))
    var tree = MerkleAccumulator()
    var effects: [Effect<Ledger>] = []
    for _ in 0..<3 {
      effects += harness.effects(0, .received(.client(.request(bad)), from: NodeID(4)))
      tree.append(
        MerkleTree.outcomeLeaf(
          kind: RequestNack.Reason.badSignature.rawValue, hash: harness.hash(bad)))
    }
    let timers = effects.filter { if case .setTimer(.summary, _) = $0 { true } else { false } }
    #expect(timers == [.setTimer(.summary, after: .seconds(10))])
    #expect(summaries(effects) == [])
    let first = summaries(harness.effects(0, .timerFired(.summary)))
    let root = tree.root(in: DomainSeparator(chain: replica.xavier.application.setup.chain))
    #expect(
      first == [RejectionSummaryBody(epoch: 0, replica: 0, interval: 0, count: 3, root: root)])
    // This holds even if the interval is not over by the clock.
    _ = harness.effects(0, .received(.client(.request(bad)), from: NodeID(4)))
    let second = summaries(harness.effects(0, .timerFired(.summary)))
    #expect(second.map(\.interval) == [1] && second.map(\.count) == [1])
  }

  private func summaries(_ effects: [Effect<Ledger>]) -> [RejectionSummaryBody] {
    effects.compactMap {
      if case .write(.local(.rejections(let summary)), _, _) = $0 { summary.body } else { nil }
    }
  }
}
