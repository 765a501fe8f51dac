import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneClusterModel

/// The formulas of one comparison.
private enum Formulas: CaseIterable {
  /// One depends on the order of the facts, so each fact is a step.
  case ordered
  /// An invariant that reads every fact and never fails, so that no set of facts may be missing.
  case tautology
  case invariants

  func draw(_ random: inout RandomStream) -> [Property<RandomFact>] {
    let texts =
      switch self {
      case .ordered: ["!a W (b & !c)", Self.invariant(&random)]
      case .tautology: ["G (count m: a(m) + count m: b(m) + count m: c(m) >= 0)"]
      case .invariants: (0...random.randomBelow(4)).map { _ in Self.invariant(&random) }
      }
    let file = texts.enumerated().map { "property P\($0) = \($1)\n" }.joined()
    return PropertyFile<RandomProjection>(SourceText(name: "drawn", text: file)).all
  }

  /// Some of them fail only while a fact is missing, and hold again later.
  private static func invariant(_ random: inout RandomStream) -> String {
    var names = RandomFact.labels
    random.shuffle(&names)
    let p = names[0]
    let q = names[1]
    let r = names[2]
    let shapes = [
      "G !(\(p) & \(q))", "G (\(p) -> \(q))", "G (\(p) & \(q) -> \(r))", "G (\(p) -> G !\(q))",
      "G (\(p)(0) & \(q)(1) -> (\(p)(1) | \(r)))", "G (count n: \(p)(n) <= 1)",
      "G (count n: \(p)(n) <= count n: \(q)(n) + 1)", "G (\(p)(1) -> O \(q)(0))",
      "forall n: G (\(p)(n) -> G !\(q)(n))", "forall n: G (\(p)(n) & \(r) -> \(q)(n))",
      "forall n, m in 0..1: G (\(p)(n) & \(q)(m) -> n = m)",
    ]
    return shapes[Int(random.randomBelow(UInt64(shapes.count)))]
  }
}

/// Compares the set search with the plain one on random protocols.
private struct Comparison {
  private struct Result {
    let exploration: Exploration
    let system: ClusterSystem

    /// A monitor state has all facts so far, and what the properties know of their order.
    var factSets: Set<Fingerprint128> {
      var copy = system
      copy.refreshCache()
      return Set(copy.cache.monitorKeys)
    }

    var verdicts: [String] {
      exploration.properties.map { "\($0.verdict), \(system.isExercised($0.name) == true)" }
    }
  }

  private var compared = 0
  private var violated = 0
  private var smaller = 0
  private var beyondBounds = 0
  private var forged = 0
  private var gaveUp = 0
  /// The verdicts that were compared with the facts in the local states.
  private var latchedVerdicts = 0

  /// Returns the number of verdicts with the facts in the local states.
  @discardableResult
  static func run(count: Int, from first: UInt64, after chosen: [UInt64] = []) throws -> Int {
    var all = Self()
    for seed in chosen { try all.compare(seed) }
    for seed in first... {
      try all.compare(seed)
      if all.compared == count { break }
    }
    #expect(all.gaveUp <= count / 50, "\(all)")
    #expect(all.violated > count / 10 && all.violated < count * 9 / 10, "\(all)")
    #expect(all.smaller > count / 2 && all.forged > count / 10 && all.beyondBounds > 0, "\(all)")
    return all.latchedVerdicts
  }

  private func formulas(_ seed: UInt64) -> Formulas {
    Formulas.allCases[Int(min(seed % 4, 2))]
  }

  private func makeSetting(_ seed: UInt64) -> ClusterSetting<RandomNode> {
    var random = RandomStream(seed: seed, name: "bounds", index: 0)
    var setting = RandomProtocol.setting(seed: seed, hasAdversary: random.randomBelow(4) == 0)
    switch random.randomBelow(12) {
    case 0: setting.bounds.storeFaults = 1
    case 1: setting.bounds.crashes += 1
    case 2:
      setting.bounds.crashes = 2
      setting.bounds.restarts = 2
      setting.bounds.crashing = [NodeID(0)]
    case 3: setting.bounds.undelivered = [0]
    case 4: setting.bounds.adversary.perTypeViewSlot = 1
    case 5 where setting.bounds.network != .set: setting.bounds.duplicates += 1
    case 6: setting.bounds.hasSlowWrites = false
    case 7: setting.bounds.adversary.sendsEarly = false
    default: break
    }
    setting.properties = formulas(seed).draw(&random)
    let isLatched = setting.properties.allSatisfy { $0.formula?.isLatchedInvariant == true }
    #expect(isLatched == (formulas(seed) != .ordered), "seed \(seed)")
    return setting
  }

  private func search(_ seed: UInt64, _ delivery: SetDelivery?) throws -> Result {
    var options = SearchOptions()
    options.checksDeadlock = false
    options.stopsAtViolation = false
    // The limit is checked between rounds.
    options.round = TestScale.count(options.round, quick: 128)
    options.limits.states = delivery == nil ? TestScale.count(10_000, quick: 400) : 100_000
    let system = ClusterSystem(makeSetting(seed))
    let exploration =
      try delivery.map { try system.exploreSets($0, options) }
      ?? ModelChecker(system).explore(system.stateProperties, options)
    for (index, property) in exploration.properties.enumerated() {
      var copy = system
      guard let last = property.path?.last else { continue }
      let letter = copy.truePropositions(in: last.span)
      #expect(letter >> index & 1 == 1, "seed \(seed): the run violates nothing")
    }
    return Result(exploration: exploration, system: system)
  }

  private mutating func compare(_ seed: UInt64) throws {
    let plain = try search(seed, nil)
    let bounds = makeSetting(seed).bounds
    guard plain.exploration.isComplete else { return }
    let sets = try search(seed, bounds.network == .set ? .repeated : .exact)
    // `check` would go back to the plain search.
    if sets.system.setObstacle == .endlessStates { return gaveUp += 1 }
    #expect(sets.exploration.isComplete, "seed \(seed)")
    // After a violation, only the plain search remembers in which order the facts came.
    let hasSameMonitors = formulas(seed) != .invariants
    if hasSameMonitors { #expect(sets.factSets == plain.factSets, "seed \(seed)") }
    if formulas(seed) != .ordered { latchedVerdicts += sets.verdicts.count }
    #expect(sets.verdicts == plain.verdicts, "seed \(seed)")
    // A message that waits at a node that is down is withheld only in the set search.
    #expect(
      Set(sets.system.record.limits).isSuperset(of: plain.system.record.limits), "seed \(seed)")
    compared += 1
    violated += plain.exploration.properties.contains { $0.path != nil } ? 1 : 0
    smaller += sets.exploration.counts.distinct < plain.exploration.counts.distinct ? 1 : 0
    forged += bounds.adversary.isActive ? 1 : 0
    guard bounds.network == .bag else { return }
    // With any duplication there are more runs. Only those within the bounds may refute.
    let repeated = try search(seed, .repeated)
    if case .runBeyondBounds = repeated.system.setObstacle { beyondBounds += 1 }
    if repeated.exploration.isComplete, hasSameMonitors {
      #expect(repeated.factSets.isSuperset(of: plain.factSets), "seed \(seed)")
    }
    for (one, other) in zip(repeated.exploration.properties, plain.exploration.properties) {
      #expect([.inconclusive, other.verdict].contains(one.verdict), "seed \(seed)")
    }
  }
}

/// Has only what a user must write, and `isStateless`.
private struct UnencodedProjection: FactProjection {
  static let schema = RandomProjection.schema
  static let isStateless = true

  mutating func project(
    _ fact: RandomFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.insert(Int(fact.label), FactValues(UInt64(fact.node)))
  }
}

@Suite("The set search")
struct SetSearchTests {
  @Test("It reaches the facts and the verdicts of the plain search")
  func few() throws {
    // Seed 200 is the first whose set search finds a run beyond the bounds.
    try Comparison.run(
      count: TestScale.count(150, quick: 16), from: 1, after: [200])
  }

  @Test("A stateless projection need not encode its state")
  func projectionWithoutEncoding() throws {
    let text = SourceText(name: "apart", text: "property Apart = G !(a & b)")
    let verdicts = try [
      PropertyFile<RandomProjection>(text).all, PropertyFile<UnencodedProjection>(text).all,
    ].map { properties in
      try (1...8).map { (seed: UInt64) in
        var setting = RandomProtocol.setting(seed: seed)
        setting.properties = properties
        var options = SearchOptions()
        options.checksDeadlock = false
        options.limits.states = 3_000
        return try ClusterSystem(setting).exploreSets(.repeated, options).properties[0].verdict
      }
    }
    #expect(verdicts[0].contains(.violated))
    #expect(verdicts[0] == verdicts[1])
  }
}

@Suite("The set search, on many protocols", .slow)
struct SetSearchTestsSlow {
  @Test("2,000 random protocols")
  func many() throws { #expect(try Comparison.run(count: 2_000, from: 1_000) >= 1_000) }
}
