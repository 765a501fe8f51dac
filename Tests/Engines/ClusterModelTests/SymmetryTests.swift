import NocturneClassics
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneClusterModel

@Suite("Symmetry reduction of clusters")
struct SymmetryTests {
  /// Returns the same system without and with symmetry reduction.
  static func both<N: Node>(
    _ cluster: Cluster<N>, _ bounds: ClusterBounds, _ groups: [NodeSet],
    _ change: (inout ClusterSetting<N>) -> Void = { _ in }
  ) -> (ClusterSystem, ClusterSystem) {
    var setting = ClusterSetting(cluster, CryptoProvider(mode: .ideal, seed: 0), bounds) { "\($0)" }
    change(&setting)
    let plain = ClusterSystem(setting)
    setting.interchangeable = groups
    return (plain, ClusterSystem(setting))
  }

  /// Returns the number of orbits (classes of symmetric states), and the sum of their sizes.
  static func orbits(_ system: ClusterSystem) -> (few: Int, all: Int) {
    var system = system
    var seen = Set<[UInt32]>()
    var waiting = [[UInt32]]()
    var all = 0
    func add(_ buffer: borrowing SuccessorBuffer) {
      for step in 0..<buffer.count {
        var row = buffer.successorState(step)
        var draft = row.mutableSpan
        system.canonicalise(&draft)
        guard seen.insert(row).inserted else { continue }
        waiting.append(row)
        all += Set(system.canonicaliser.sums).count
      }
    }
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    add(buffer)
    while let row = waiting.popLast() {
      var buffer = SuccessorBuffer(width: system.width)
      system.appendSuccessors(of: row.span, to: &buffer)
      add(buffer)
    }
    return (seen.count, all)
  }

  static func count(_ system: ClusterSystem) throws -> Int {
    var options = SearchOptions()
    options.checksDeadlock = false
    return try ModelChecker(system).explore([], options).counts.distinct
  }

  @Test(
    "The orbit sizes add up to the unreduced state count",
    arguments: ReferenceClusterTests.someBounds.map { (2, $0) }
      + TestScale.sample(NetworkSemantics.allCases, quick: 1).map {
        (3, ClusterBounds(network: $0))
      })
  func commit(managers: Int, bounds: ClusterBounds) throws {
    let (plain, symmetric) = Self.both(
      AtomicCommit.makeCluster(managers: managers), bounds, [NodeSet(0..<managers)])
    let (few, all) = Self.orbits(symmetric)
    #expect(try Self.count(plain) == all)
    #expect(try Self.count(symmetric) == few)
    #expect(symmetric.asymmetry == nil && few < all * 2 / 3)
  }

  @Test(
    "The state count equals that of a hand-written symmetric model",
    arguments: 2...TestScale.count(5, quick: 4))
  func compiled(managers: Int) throws {
    let (_, symmetric) = Self.both(
      AtomicCommit.makeCluster(managers: managers), ClusterBounds(network: .set),
      [NodeSet(0..<managers)])
    let compiled = TwoPhaseCommit(managers: managers, isSymmetric: true)
    #expect(try Self.count(symmetric) == ModelChecker(compiled).explore().counts.distinct)
  }

  @Test("Verdicts and counterexample lengths are unchanged")
  func verdicts() throws {
    for isForked in [false, true] {
      let replicas = isForked ? 4 : 3
      let (plain, symmetric) = Self.both(
        ThreePhaseCase.cluster(replicas: replicas, quorum: 2, payloads: isForked ? 2 : 1),
        ClusterBounds(network: isForked ? .bag : .set),
        [[NodeID(1), NodeID(2)]]
      ) {
        if isForked { $0.twins = [Twin(NodeID(0), side: [NodeID(3)])] }
        $0.properties = ThreePhase.formulas
      }
      let found = try [plain, symmetric].map { try ClusterPropertyTests.explore($0) }
      #expect(found.allSatisfy { $0["Agreement"]?.verdict == (isForked ? .violated : .holds) })
      #expect(found.allSatisfy { $0["Agreement"]?.path?.steps.count == (isForked ? 6 : nil) })
      #expect(found[1].counts.distinct < found[0].counts.distinct)
      #expect(symmetric.asymmetry == nil)
    }
  }

  @Test("A false symmetry declaration is detected")
  func refused() throws {
    let commit = AtomicCommit.makeCluster(managers: 3)
    let bounds = ClusterBounds(network: .set)
    func refused<N: Node>(
      _ cluster: Cluster<N>, _ group: NodeSet,
      _ change: (inout ClusterSetting<N>) -> Void = { _ in }
    ) throws -> [String] {
      let (_, symmetric) = Self.both(cluster, bounds, [group], change)
      _ = try Self.count(symmetric)
      return symmetric.asymmetry.map { [$0, $1] } ?? []
    }
    // The coordinator differs from the managers, and the leader from the backups.
    let strangers = try refused(commit, NodeSet(0..<4))
    #expect(strangers == ["manager 2", "coordinator 0"])
    let slot = ThreePhaseCase.cluster(replicas: 3, quorum: 2)
    #expect(try refused(slot, NodeSet(0..<3)) == ["replica 0", "replica 1"])
    #expect(try refused(slot, NodeSet(1..<3)) == [])
    // The managers behave alike, but a proposition singles one out.
    let one = try refused(commit, NodeSet(0..<3)) { setting in
      setting.propositions = [
        .init("second") { index, node in
          if index == 1, case .manager(let manager) = node {
            manager.state == .prepared
          } else {
            false
          }
        }
      ]
    }
    #expect(one == ["manager 0", "manager 1"])
  }

  @Test("A checkpoint restores the symmetry tables")
  func memory() throws {
    let bounds = ClusterBounds(network: .bag)
    let cluster = AtomicCommit.makeCluster(managers: 3)
    let (_, first) = Self.both(cluster, bounds, [NodeSet(0..<3)])
    let all = Self.orbits(first)
    var (_, second) = Self.both(cluster, bounds, [NodeSet(0..<3)])
    var saved = first
    let isWhole = second.restoreCheckpointData(saved.encodeCheckpointData() ?? [])
    #expect(isWhole)
    #expect(Self.orbits(second) == all && second.asymmetry == nil)
  }

  @Test("Large groups are split to limit the number of permutations")
  func permutations() {
    func orders(_ groups: [NodeSet]) -> Int {
      let all = Permutations(of: groups, among: 9).all.map(\.indices)
      #expect(Set(all).count == all.count)
      return all.count
    }
    #expect(orders([]) == 1)
    #expect(orders([NodeSet(0..<4)]) == 24)
    #expect(orders([NodeSet(0..<3), NodeSet(5..<8)]) == 36)
    #expect(orders([NodeSet(0..<6)]) == 720)
    #expect(orders([NodeSet(0..<9)]) == 720)
  }
}
