import NocturneDeterminism
import NocturneMachine
import NocturneTestScale
import Testing

@testable import NocturneClusterModel

/// A random node whose encoding shows only some bits of its state.
private struct MaskedNode: Node {
  var node: RandomNode
  let shownBits: UInt8

  init(_ node: RandomNode, shownBits: UInt8) {
    self.node = node
    self.shownBits = shownBits
  }

  mutating func step(_ input: Input<RandomProtocol>, _ context: inout Context<RandomProtocol>) {
    node.step(input, &context)
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(node.state & shownBits)
    writer.put(node.outputsLeft)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) { throw .truncated(at: 0) }
}

@Suite("The test of merged states")
struct MergeTestTests {
  /// Searches a random protocol. Returns the values of the bits `seen` that each node has reached.
  private func search(seed: UInt64, encoding shown: UInt8, seen: UInt8) throws
    -> (reached: Set<[Int]>, verdict: MergeVerdict)?
  {
    let plain = RandomProtocol.setting(seed: seed)
    let cluster = Cluster<MaskedNode>(
      plain.cluster.members.enumerated().map {
        .init(
          group: "node", index: $0, node: MaskedNode($1.node, shownBits: shown), stores: ["log"])
      })
    let system = ClusterSystem(
      ClusterSetting(cluster, plain.cryptographer, plain.bounds) { "\($0)" })
    let limit = TestScale.count(5_000, quick: 1_500)
    guard try RandomProtocol.stateCount(of: system, below: limit) != nil else { return nil }
    let snapshots = try #require(system.shared { $0.typed.values as? NodeValues<MaskedNode> })
      .snapshots.values
    let reached = snapshots.compactMap { snapshot in
      snapshot.node.map {
        [Int(snapshot.nodeIndex), Int($0.node.state & seen), Int($0.node.outputsLeft)]
      }
    }
    // Told to stop, the test still takes its first thousand steps.
    return (Set(reached), system.testMergedStates { !TestScale.isFull })
  }

  @Test("It accepts each complete encoding, and refuses each that has changed the search")
  func agreesWithFullSearch() throws {
    var changed = 0
    for seed in 1...UInt64(TestScale.count(150, quick: 6)) {
      let shown = ~(UInt8(1) << UInt8(seed % 4))
      guard let whole = try search(seed: seed, encoding: .max, seen: shown),
        let masked = try search(seed: seed, encoding: shown, seen: shown)
      else { continue }
      if case .agrees(_?) = whole.verdict {} else { Issue.record("seed \(seed): \(whole.verdict)") }
      guard whole.reached != masked.reached else { continue }
      changed += 1
      if case .incomplete = masked.verdict {} else { Issue.record("seed \(seed) has passed") }
    }
    #expect(changed > 0)
  }
}
