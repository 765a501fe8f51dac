import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import Synchronization
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking

/// The name is no part of the label, because symmetric messages must have the same type.
private struct Name: Labelled {
  static let labels = ["name"]
  var label: UInt8 { 0 }
  let index: UInt8

  init(_ index: UInt8) { self.index = index }
  func encode(into writer: inout CanonicalWriter) { writer.put(index) }
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) { index = try reader.take() }
}

/// After a timeout, each node sends its name to the last node.
private enum Names: System {
  typealias Message = Name
  typealias Timer = RandomTimer
  typealias Record = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord
}

private struct NamedNode: Forging {
  typealias S = Names
  let last: UInt8
  /// The names of other nodes that it has received, as a bit set.
  var heard: UInt8 = 0
  /// Whether it heard a name at the second tick or later.
  var isLate = false

  init(last: UInt8) { self.last = last }

  mutating func step(_ input: Input<Names>, _ context: inout Context<Names>) {
    switch input {
    case .start: context.setTimer(RandomTimer(), after: .milliseconds(1))
    case .timerFired: context.send(Name(UInt8(context.me.index)), to: NodeID(Int(last)))
    case .received(let name, _) where name.index != context.me.index:
      heard |= 1 << name.index
      if context.now >= .milliseconds(2) { isLate = true }
    default: break
    }
  }

  func signableMessages(given observed: [Name], _ context: inout Context<Names>)
    -> [Name]
  { [] }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(last)
    writer.put(heard)
    writer.encode(isLate)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    last = try reader.take()
    heard = try reader.take()
    isLate = try reader.decode()
  }
}

private final class MemoryBlocks: BlockStore {
  private let blocks = Mutex<[String: [UInt8]]>([:])

  func write(_ bytes: [UInt8], to name: String) { blocks.withLock { $0[name] = bytes } }

  func read(_ name: String) throws(BlockStoreError) -> [UInt8] {
    guard let bytes = blocks.withLock({ $0[name] }) else { throw .missing(name) }
    return bytes
  }
}

@Suite("Searches with an adversary or a clock")
struct EnvironmentTests {
  struct Case: Sendable {
    /// The number of interchangeable nodes. One more node follows them.
    var peers = 2
    var hasAdversary = true
    var hasClock = false
    var perTypeViewSlot: Int?

    func system(isSymmetric: Bool) -> ClusterSystem {
      var bounds = ClusterBounds(network: .bag)
      if hasClock { bounds.clock = SteppedClock(step: .milliseconds(1), until: .milliseconds(2)) }
      if hasAdversary { bounds.adversary.nodes = [NodeID(peers)] }
      bounds.adversary.perTypeViewSlot = perTypeViewSlot
      let node = NamedNode(last: UInt8(peers))
      var setting = ClusterSetting(
        Cluster((0...peers).map { .init(group: "node", index: $0, node: node) }),
        CryptoProvider(mode: .ideal, seed: 0), bounds
      ) { "\($0)" }
      setting.addAdversary(Adversary(setting.cluster, setting.cryptographer, bounds))
      setting.propositions = [
        .init("two") { _, node in node.heard.nonzeroBitCount == 2 },
        .init("late") { _, node in node.isLate },
      ]
      setting.modelProperties = [
        ModelProperty("Two", .sometimes, "two", about: "a node hears two names"),
        ModelProperty("Late", .sometimes, "late", about: "a node hears a name late"),
      ]
      if isSymmetric { setting.interchangeable = [NodeSet(0..<peers)] }
      return ClusterSystem(setting)
    }
  }

  private static var options: SearchOptions {
    var options = SearchOptions()
    options.checksDeadlock = false
    options.stopsAtViolation = false
    options.round = 4
    options.batch = 2
    return options
  }

  private static func outcomes(_ result: Exploration, _ system: ClusterSystem) -> String {
    let paths = result.properties.map { "\($0.verdict) \($0.path?.steps.count ?? 0)" }
    return "\(paths) \(system.record.limits)"
  }

  @Test(
    "Symmetry keeps one state of each orbit, and the same outcomes",
    arguments: [
      Case(peers: 3), Case(peers: 3, hasAdversary: false, hasClock: true), Case(hasClock: true),
    ])
  func symmetry(explored: Case) throws {
    let systems = [false, true].map(explored.system)
    let results = try systems.map { try ModelChecker($0).explore($0.stateProperties, Self.options) }
    #expect(Self.outcomes(results[0], systems[0]) == Self.outcomes(results[1], systems[1]))
    #expect(results[0]["Two"]?.verdict == .holds)
    #expect((results[0]["Late"]?.verdict == .holds) == explored.hasClock)
    let (few, all) = SymmetryTests.orbits(systems[1])
    #expect(results.map(\.counts.distinct) == [all, few])
    #expect(systems[1].asymmetry == nil && few < all * 2 / 3)
  }

  /// Stops several times, and resumes with a new system, which knows only the checkpoint.
  private static func expectSameAfterResuming(_ makeSystem: () -> ClusterSystem) throws -> Int {
    var system = makeSystem()
    var options = options
    var pauses = 0
    let properties = system.stateProperties
    let whole = try ModelChecker(system).explore(properties, options)
    let expected = outcomes(whole, system)
    let store = MemoryBlocks()
    let pause = max(9, whole.counts.distinct / 8)
    options.checkpoints = CheckpointOptions(store, isDue: { _ in false })
    options.limits.states = pause
    system = makeSystem()
    var result = try ModelChecker(system).explore(properties, options)
    while result.limit == .states {
      system = makeSystem()
      pauses += 1
      options.limits.states += pause
      result = try ModelChecker(system).resume(from: store, properties, options)
    }
    #expect(outcomes(result, system) == expected)
    #expect(result.counts.distinct == whole.counts.distinct)
    #expect(result.counts.actions == whole.counts.actions)
    return pauses
  }

  @Test(
    "A resumed search equals an uninterrupted one",
    arguments: [(false, 1), (true, nil)] as [(Bool, Int?)]
      + TestScale.input([(false, nil), (true, 1)], quick: []))
  func resumed(isSymmetric: Bool, perTypeViewSlot: Int?) throws {
    let explored = Case(hasClock: true, perTypeViewSlot: perTypeViewSlot)
    #expect(try Self.expectSameAfterResuming { explored.system(isSymmetric: isSymmetric) } > 3)
  }

  @Test(
    "A resumed search of a random protocol reaches the same limits", .needsFullScale)
  func resumedAtRandom() throws {
    var pauses = 0
    var kinds = Set<ReachedLimit.Kind>()
    for seed in UInt64(1)...20 {
      let makeSystem = {
        ClusterSystem(RandomProtocol.setting(seed: seed, hasAdversary: true, hasClock: true))
      }
      let system = makeSystem()
      guard try RandomProtocol.stateCount(of: system, below: 2_000) != nil else { continue }
      kinds.formUnion(system.record.limits.map(\.kind))
      pauses += try Self.expectSameAfterResuming(makeSystem)
    }
    #expect(pauses > 20 && kinds.isSuperset(of: [.clock, .timers, .relay]))
  }
}
