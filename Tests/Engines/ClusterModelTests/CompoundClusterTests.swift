import NocturneClassics
import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Clusters in compound steps")
struct CompoundClusterTests {
  /// The results of one model without and with partial-order reduction.
  struct Comparison {
    let single: Exploration
    let compound: Exploration

    init(_ model: ClusterSystem) throws {
      func explore(reduces: Bool) throws -> Exploration {
        var options = SearchOptions()
        options.checksDeadlock = false
        options.stopsAtViolation = false
        options.usesPartialOrderReduction = reduces
        return try ModelChecker(model).explore(model.stateProperties, options)
      }
      single = try explore(reduces: false)
      compound = try explore(reduces: true)
    }

    /// Expects the same verdicts and path lengths from both searches.
    func expectAgreement() {
      #expect(single.isComplete && compound.isComplete)
      #expect(compound.properties.map(\.verdict) == single.properties.map(\.verdict))
      #expect(
        compound.properties.map { $0.path?.steps.count }
          == single.properties.map { $0.path?.steps.count })
      #expect(compound.counts.distinct <= single.counts.distinct)
    }
  }

  static func commit(_ bounds: ClusterBounds, preparedNeeded: Int?) -> ClusterSystem {
    var setting = ClusterSetting(
      AtomicCommit.makeCluster(managers: 2, preparedNeeded: preparedNeeded),
      CryptoProvider(mode: .ideal, seed: 0), bounds
    ) { "\($0)" }
    setting.properties = AtomicCommit.properties
    return ClusterSystem(setting)
  }

  static func slot(
    _ bounds: ClusterBounds, replicas: Int, quorum: Int, side: [Int]? = nil, slots: UInt64 = 1
  ) -> ClusterSystem {
    let cryptographer = CryptoProvider(mode: .ideal, seed: 0)
    let payloads = side == nil ? 1 : 2
    var setting = ClusterSetting(
      ThreePhaseCase.cluster(
        replicas: replicas, quorum: quorum, payloads: payloads, slots: slots, cryptographer),
      cryptographer, bounds
    ) { "\($0)" }
    if let side { setting.twins = [Twin(NodeID(0), side: NodeSet(side.map { NodeID($0) }))] }
    setting.properties = ThreePhase.formulas
    return ClusterSystem(setting)
  }

  @Test("The interning tables count towards the memory limit", arguments: [false, true])
  func memory(reduces: Bool) throws {
    let model = Self.slot(ClusterBounds(network: .set), replicas: 3, quorum: 3)
    var options = SearchOptions()
    options.checksDeadlock = false
    options.usesPartialOrderReduction = reduces
    let whole = try ModelChecker(model).explore(model.stateProperties, options)
    #expect(whole.isComplete)
    options.limits.bytes = whole.counts.bytes + 1_000
    let stopped = try ModelChecker(model).explore(model.stateProperties, options)
    #expect(stopped.limit == .memory)
  }

  @Test(
    "Two-phase commit: verdicts and path lengths are equal",
    arguments: ReferenceClusterTests.someBounds)
  func commit(bounds: ClusterBounds) throws {
    try Comparison(Self.commit(bounds, preparedNeeded: nil)).expectAgreement()
    // Both searches must catch a commit with one vote too few.
    let earlyCommit = try Comparison(Self.commit(bounds, preparedNeeded: 1))
    earlyCommit.expectAgreement()
    #expect(earlyCommit.single["Consistent"]?.verdict == .violated)
  }

  @Test(
    "Three-phase slot: verdicts and path lengths are equal", arguments: ReferenceClusterTests.bounds
  )
  func slot(bounds: ClusterBounds) throws {
    // Fault budgets multiply the states, so use only two replicas.
    try Comparison(Self.slot(bounds, replicas: 2, quorum: 2)).expectAgreement()
  }

  @Test(
    "The reduced search finds a shortest fork",
    arguments: TestScale.input(NetworkSemantics.allCases, quick: [.fifo]))
  func forks(network: NetworkSemantics) throws {
    let forked = try Comparison(
      Self.slot(ClusterBounds(network: network), replicas: 3, quorum: 2, side: [2]))
    forked.expectAgreement()
    #expect(forked.single["Agreement"]?.verdict == .violated)
    #expect(forked.compound.counts.distinct * 4 < forked.single.counts.distinct)
  }

  @Test("A move that changes a proposition is visible")
  func propositions() throws {
    var setting = ClusterSetting(
      AtomicCommit.makeCluster(managers: 3), CryptoProvider(mode: .ideal, seed: 0),
      ClusterBounds(network: .bag)
    ) { "\($0)" }
    // The second vote has no effect on other nodes.
    setting.propositions = [
      .init("two") { _, node in
        if case .coordinator(let coordinator) = node {
          coordinator.prepared.count == 2
        } else {
          false
        }
      }
    ]
    setting.modelProperties = [
      ModelProperty("Two", .sometimes, "two", about: "the coordinator has two votes")
    ]
    let both = try Comparison(ClusterSystem(setting))
    both.expectAgreement()
    #expect(both.compound["Two"]?.path?.steps.count == 4)
  }
}
