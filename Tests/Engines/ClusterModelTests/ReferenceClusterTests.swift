import NocturneClassics
import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTestScale
import Testing

/// Writes to two stores at its first start, and remembers the records that a restart finds.
private struct Writer: Node {
  typealias S = RandomProtocol
  var found: [UInt8] = []

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    guard case .start(let durable) = input else { return }
    found = durable.map(\.label)
    for (label, store) in [1, 0, 1, 1].enumerated() where durable.isEmpty {
      _ = context.write(RandomMessage(UInt8(label)), to: StoreID(UInt8(store)))
    }
  }

  func encode(into writer: inout CanonicalWriter) { writer.encode(found) }
  init() {}
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    found = try reader.decode()
  }
}

@Suite("Clusters against the reference model")
struct ReferenceClusterTests {
  /// The numbers of drops, duplicates, crashes and restarts.
  private static let budgets: [(Int, Int, Int, Int)] =
    [(0, 0, 0, 0), (1, 0, 0, 0), (0, 1, 0, 0), (0, 0, 1, 0)]
    + TestScale.input([(1, 1, 1, 1), (2, 0, 1, 1)], quick: [(1, 0, 1, 1)])

  static let bounds: [ClusterBounds] = NetworkSemantics.allCases.flatMap { network in
    budgets.map { budget in
      var bounds = ClusterBounds(network: network)
      if network != .set {
        bounds.drops = budget.0
        bounds.duplicates = budget.1
      }
      bounds.crashes = budget.2
      bounds.restarts = budget.3
      return bounds
    }
  }

  /// In a debug build, each budget on one network, and each network at least once.
  static let someBounds = TestScale.input(bounds, quick: [3, 6, 7, 10, 14].map { bounds[$0] })

  static func distinct<N: Node>(_ cluster: Cluster<N>, _ bounds: ClusterBounds) throws -> Int {
    let model = ClusterSystem(
      ClusterSetting(cluster, CryptoProvider(mode: .ideal, seed: 0), bounds) { "\($0)" })
    var options = SearchOptions()
    options.checksDeadlock = false
    return try ModelChecker(model).explore([], options).counts.distinct
  }

  @Test("Two-phase commit has the same state count", arguments: someBounds)
  func commit(bounds: ClusterBounds) throws {
    let cluster = AtomicCommit.makeCluster(managers: 2)
    let slow = try ReferenceCluster(cluster: cluster, bounds: bounds).count()
    #expect(try Self.distinct(cluster, bounds) == slow)
    #expect(slow > 50)
  }

  @Test("A crash keeps the first writes of each store, and faults pay for holes", arguments: 0...2)
  func stores(faults: Int) throws {
    var bounds = ClusterBounds(network: .bag)
    bounds.crashes = 2
    bounds.restarts = 2
    bounds.storeFaults = faults
    let cluster = Cluster([.init(group: "node", index: 0, node: Writer(), stores: ["a", "b"])])
    let slow = try ReferenceCluster(cluster: cluster, bounds: bounds).count()
    #expect(try Self.distinct(cluster, bounds) == slow)
    var setting = ClusterSetting(cluster, CryptoProvider(mode: .ideal, seed: 0), bounds) { "\($0)" }
    setting.propositions = [
      .init("unordered") { _, node in node.found != node.found.sorted() },
      .init("all") { _, node in node.found == [0, 1, 2, 3] },
      .init("oneHole") { _, node in node.found == [0, 3] },
      .init("twoHoles") { _, node in node.found == [3] },
    ]
    var system = ClusterSystem(setting)
    #expect(system.letters().reduce(0, |) == [0b0010, 0b0110, 0b1110][faults])
  }

  /// Most protocols are too large to be compared. The quick seeds give some that are not.
  @Test(
    "Random protocols have the same state count",
    arguments: [
      (false, false, [1, 10]), (true, false, [1, 10]), (false, true, [13, 24]),
      (true, true, [6, 9]),
    ] as [(Bool, Bool, [UInt64])])
  func random(hasAdversary: Bool, hasClock: Bool, quickSeeds: [UInt64]) throws {
    let seeds = TestScale.input(Array(1...(hasClock ? 25 : 12)), quick: quickSeeds)
    #expect(try Self.compare(seeds: seeds, hasAdversary, hasClock) >= quickSeeds.count)
  }

  /// Returns the number of the protocols that were small enough.
  static func compare(seeds: [UInt64], _ hasAdversary: Bool, _ hasClock: Bool) throws -> Int {
    var compared = 0
    for seed in seeds {
      var setting = RandomProtocol.setting(
        seed: seed, hasAdversary: hasAdversary, hasClock: hasClock)
      setting.properties = []
      setting.isFair = seed % 2 == 0
      setting.bounds.storeFaults = Int(seed % 3) / 2
      guard let fast = try RandomProtocol.stateCount(of: ClusterSystem(setting), below: 1_500)
      else { continue }
      let reference = ReferenceCluster(
        cluster: setting.cluster, bounds: setting.bounds, isFair: setting.isFair
      ).withAdversary(at: setting.cluster.members.count - 1)
      #expect(try reference.count() == fast, "seed \(seed)")
      compared += 1
    }
    return compared
  }
}

@Suite("Larger clusters against the reference model", .slow)
struct ReferenceClusterTestsSlow {
  @Test(
    "More random protocols have the same state count", arguments: [false, true], [false, true])
  func random(hasAdversary: Bool, hasClock: Bool) throws {
    let seeds: [UInt64] = Array(1...(hasClock ? 90 : 40))
    #expect(try ReferenceClusterTests.compare(seeds: seeds, hasAdversary, hasClock) >= 15)
  }

  @Test("A three-replica slot has the same state count", arguments: NetworkSemantics.allCases)
  func slot(network: NetworkSemantics) throws {
    let cluster = ThreePhaseCase.cluster(replicas: 3, quorum: 2, payloads: 2)
    let bounds = ClusterBounds(network: network)
    let slow = try ReferenceCluster(cluster: cluster, bounds: bounds).count()
    #expect(try ReferenceClusterTests.distinct(cluster, bounds) == slow)
    #expect(slow > 500)
  }
}

/// Builds small clusters of the three-phase protocol.
enum ThreePhaseCase {
  static func cluster(
    replicas: Int, quorum: Int, payloads: Int = 1, slots: UInt64 = 1,
    _ cryptographer: CryptoProvider = CryptoProvider(mode: .ideal, seed: 0)
  ) -> Cluster<ThreePhaseReplica> {
    var configuration = ThreePhase.Configuration(
      replicas: replicas, payload: 4, isSigned: false, slots: slots)
    configuration.quorum = quorum
    configuration.payloads = payloads
    return ThreePhase.makeCluster(configuration, cryptographer)
  }
}
