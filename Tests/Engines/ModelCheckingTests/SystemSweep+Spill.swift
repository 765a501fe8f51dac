import NocturneDeterminism
import NocturneTemporalLogic

@testable import NocturneModelChecking

extension SystemSweep {
  /// Describes a result for comparison, without its memory and disk use.
  static func summary(_ exploration: Exploration) -> String {
    var counts = exploration.counts
    counts.tableBytes = 0
    counts.linkBytes = 0
    counts.frontierBytes = 0
    counts.spilledBytes = 0
    return "\(counts) \(exploration.properties) \(String(describing: exploration.deadlock)) "
      + "\(String(describing: exploration.limit)) \(exploration.isComplete)"
  }

  static func spills(_ seed: UInt64, _ tally: inout Tally) throws {
    var random = RandomStream(seed: seed, name: "sweep", index: 4)
    var options = SearchOptions()
    options.stopsAtViolation = random.randomBelow(2) == 0
    options.stateComparison = random.randomBelow(3) == 0 ? .fingerprint128 : .fingerprint64
    options.round = 1 + Int(random.randomBelow(16))
    options.batch = 1 + Int(random.randomBelow(4))
    if random.randomBelow(4) == 0 { options.limits.states = Int(random.randomBelow(60)) }
    if random.randomBelow(8) == 0 { options.limits.depth = 1 + Int(random.randomBelow(6)) }
    if random.randomBelow(2) == 0 {
      let system = RandomSystem(
        seed: seed, states: 4 + Int(random.randomBelow(400)),
        branching: 1 + Int(random.randomBelow(5)),
        hasConstraint: random.randomBelow(3) == 0)
      let properties = properties(&random, propositions: 4)
      try spill(system, properties, options, "seed \(seed), system", &random, &tally)
    } else {
      let program = RandomProgram(
        seed: seed, processes: 2 + Int(random.randomBelow(3)),
        locals: 2 + Int(random.randomBelow(3)),
        isSymmetric: random.randomBelow(2) == 0, rarity: 2 + Int(random.randomBelow(7)))
      options.usesSymmetry = random.randomBelow(2) == 0
      let properties = properties(&random, propositions: 5)
      try spill(program, properties, options, "seed \(seed), program", &random, &tally)
    }
  }

  private static func spill<System: TransitionSystem>(
    _ system: System, _ properties: [StateProperty], _ options: SearchOptions, _ name: String,
    _ random: inout RandomStream, _ tally: inout Tally
  ) throws {
    let checker = ModelChecker(system)
    let plain = try checker.explore(properties, options)
    tally.violated += plain.properties.count { $0.verdict == .violated }
    // An empty table takes 32 KiB, so a lower limit spills in every round.
    let tight = Int(random.randomBelow(60_000))
    for limit in [0, tight] {
      for workers in 1...2 {
        var options = options
        let scratch = MemoryScratch()
        options.spill = SpillOptions(scratch)
        options.limits.bytes = limit
        options.workers = TestPool(count: workers, isReversed: random.randomBelow(2) == 0)
        let spilled = try checker.explore(properties, options)
        tally.searches += 1
        tally.compare(
          summary(spilled), summary(plain), "\(name), \(limit) bytes, \(workers) workers")
      }
    }
  }
}
