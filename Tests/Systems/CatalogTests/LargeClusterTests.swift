import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneRegistration
import NocturneScenarios
import NocturneSimulation
import Testing

/// Flooding: node 0 starts a rumour, and every node passes it on once.
private enum Gossip: System {
  typealias Message = NoTimerOrRecord
  typealias Timer = NoTimerOrRecord
  typealias Record = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord

  /// A circulant graph of degree 8.
  static func cluster(_ size: Int) -> Cluster<GossipNode> {
    Cluster(
      (0..<size).map { index in
        let peers = [1, 7, 83, 601].flatMap { [index + $0, index - $0 + 601 * size] }
        let node = GossipNode(peers: NodeSet(peers.map { NodeID($0 % size) }))
        return .init(group: "peer", index: index, node: node)
      })
  }

  static let entry: SystemEntry = {
    var schema = SystemSchema(name: "gossip", about: "Flooding")
    schema.groups = [.init("peer", "peers", count: .fixed(4_096))]
    return SystemEntry(
      schema, Blueprint(properties: []) { scenario, _ in cluster(scenario.nodeCount) })
  }()
}

@Canonical
private struct GossipNode: Node {
  let peers: NodeSet
  var hasHeard = false

  mutating func step(_ input: Input<Gossip>, _ context: inout Context<Gossip>) {
    if case .start = input, context.me != NodeID(0) { return }
    if !hasHeard { context.broadcast(NoTimerOrRecord(), to: peers) }
    hasHeard = true
  }
}

@Suite("Thousands of nodes")
struct LargeClusterTests {
  private func load(_ more: String) -> ScenarioFile {
    let text = "name: rumour\nsystem: gossip\nlinks: {default: {delay: 1 ms}}\n" + more
    return ScenarioFile.load(
      SourceText(name: "rumour.yaml", text: text), systems: [Gossip.entry.schema])
  }

  @Test("A rumour reaches 4,096 nodes of degree 8, whose links take under 1 KiB a node")
  func flood() {
    let simulator = Simulator(
      Gossip.cluster(4_096), cryptographer: CryptoProvider(mode: .ideal, seed: 1),
      plan: SimulationPlan(seed: 1), properties: [])
    let record = simulator.finish(simulator.run())
    let bytes = simulator.linkBytes
    #expect(record.messages.delivered == 32_768)
    #expect(bytes <= 4_096 << 10)
  }

  @Test("A partition closes links that are first used while it lasts")
  func partition() throws {
    let file = load(
      "partitions: [{from: 1 us, sides: [[peers 0..2999, peers 3001..4095], [peer 3000]]}]")
    let scenario = try #require(file.cases.first).scenario
    let messages = try Gossip.entry.run(scenario, RunRequest(seed: 1, crypto: .ideal)).record
      .messages
    #expect(messages.sent == 32_760)
    #expect(messages.drops[MessageStatistics.DropReason.partition.rawValue] == 8)
  }

  @Test(
    "A system without replicas and clients has no fields for them",
    arguments: ["n: 4", "f: 1", "quorum: 3", "clients: {}"])
  func fields(line: String) {
    #expect(load(line).diagnostics.map(\.code) == ["unknown-field"])
  }
}
