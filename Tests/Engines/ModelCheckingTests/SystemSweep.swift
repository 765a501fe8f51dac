import NocturneDeterminism
import FoundationEssentials
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking
@testable import struct NocturneTemporalLogic.Automaton

/// Differential tests: each search runs on random systems, and is compared with a naive reference.
enum SystemSweep: String, CaseIterable, CustomTestStringConvertible {
  /// Breadth-first search in every configuration.
  case searches
  /// Symmetry reduction, against the unreduced search.
  case reductions
  /// Breadth-first search on disk, against the same search in memory.
  case spills
  /// Temporal formulas under weak and strong fairness, against `ReferenceLiveness`.
  case formulas

  var testDescription: String { rawValue }

  /// The mismatches, and counters that guard against vacuity.
  struct Tally {
    var systems = 0
    var searches = 0
    var violated = 0
    /// Counts of satisfied properties, deadlocks, fair counterexamples and effective reductions.
    var held = 0
    var stuck = 0
    var fair = 0
    var smaller = 0
    var different: [String] = []

    /// Records a mismatch between a search and the reference.
    mutating func compare<Fact: Equatable>(
      _ found: Fact, _ right: Fact, _ what: @autoclosure () -> String
    ) {
      if found != right { different.append("\(what()): \(found), and not \(right)") }
    }
  }

  /// Tests random systems with consecutive seeds.
  ///
  /// - Parameter seconds: A wall-clock limit; nil for no limit.
  func tally(systems: Int, seed: UInt64, seconds: Int? = nil) throws -> Tally {
    let deadline = seconds.map { ContinuousClock.now + .seconds($0) }
    var tally = Tally()
    var seed = seed
    while tally.systems < systems {
      if let deadline, ContinuousClock.now > deadline { break }
      switch self {
      case .searches: try Self.searches(seed, &tally)
      case .reductions: try Self.reductions(seed, &tally)
      case .spills: try Self.spills(seed, &tally)
      case .formulas: try Self.formulas(seed, &tally)
      }
      tally.systems += 1
      seed += 1
    }
    return tally
  }

  // MARK: Properties of states

  /// Generates properties, each a random Boolean function of a random subset of the propositions.
  static func properties(_ random: inout RandomStream, propositions: Int) -> [StateProperty] {
    (0..<(1 + Int(random.randomBelow(4)))).map { number in
      let reads = 1 + random.randomBelow(1 << UInt64(propositions) - 1)
      var isMet = (0..<32).map { _ in random.randomBelow(8) == 0 }
      let isSometimes = random.randomBelow(2) == 0
      if !isSometimes { isMet = isMet.map { !$0 } }
      let answers = isMet
      let condition = PropositionalFormula(reads: reads) { answers[Int($0 & reads & 31)] }
      return StateProperty("\(number)", isSometimes ? .sometimes : .always, condition)
    }
  }

  private static func searches(_ seed: UInt64, _ tally: inout Tally) throws {
    var random = RandomStream(seed: seed, name: "sweep", index: 0)
    let system = RandomSystem(
      seed: seed, states: 4 + Int(random.randomBelow(60)),
      branching: 1 + Int(random.randomBelow(5)),
      hasConstraint: random.randomBelow(3) == 0)
    let properties = properties(&random, propositions: 4)
    for stops in [false, true] {
      let slow = ReferenceSearch(system, properties, stopsAtViolation: stops)
      for (number, identity) in [
        SearchOptions.StateComparison.fingerprint64, .fingerprint128, .exact,
      ]
      .enumerated() {
        for workers in 1...2 {
          var options = SearchOptions()
          options.stateComparison = identity
          options.stopsAtViolation = stops
          options.workers = TestPool(count: workers)
          if workers > 1 {
            options.round = 8
            options.batch = 3
          }
          let fast = try ModelChecker(system).explore(properties, options)
          let name = "seed \(seed), identity \(number), \(workers) workers, stops \(stops)"
          compare(fast, with: slow, name, &tally)
          tally.violated += fast.properties.count { $0.verdict == .violated }
        }
      }
    }
  }

  /// Compares the counts and paths of a breadth-first search with the reference.
  private static func compare<System: TransitionSystem>(
    _ fast: Exploration, with slow: ReferenceSearch<System>, _ name: String, _ tally: inout Tally
  ) {
    let counts = fast.counts
    tally.held += fast.properties.count { $0.verdict == .holds }
    if fast.deadlock != nil { tally.stuck += 1 }
    tally.searches += 1
    tally.compare(
      [counts.distinct, counts.generated, counts.depth, counts.initial, counts.deadlocks],
      [
        slow.counts.distinct, slow.counts.generated, slow.counts.depth, slow.counts.initial,
        slow.counts.deadlocks,
      ], "\(name), counts")
    tally.compare(counts.actions.map(\.taken), slow.taken, "\(name), steps by action")
    tally.compare(counts.actions.map(\.distinct), slow.first, "\(name), states by action")
    tally.compare(fast.properties.map { $0.path?.states }, slow.deciding, "\(name), paths")
    tally.compare(fast.deadlock?.states, slow.deadlock, "\(name), path to the deadlock")
  }

  /// A path refutes an invariant, and is a witness of reachability.
  private static func compareVerdicts(
    _ found: Exploration, _ properties: [StateProperty], _ paths: [[[UInt32]]?], _ name: String,
    _ tally: inout Tally
  ) {
    let right: [Verdict] = zip(properties, paths).map {
      ($0.quantifier == .always) == ($1 == nil) ? .holds : .violated
    }
    tally.compare(found.properties.map(\.verdict), right, "\(name), verdicts")
  }

  // MARK: Reductions

  private static func reductions(_ seed: UInt64, _ tally: inout Tally) throws {
    var random = RandomStream(seed: seed, name: "sweep", index: 1)
    let isSymmetric = random.randomBelow(2) == 0
    let program = RandomProgram(
      seed: seed, processes: 2 + Int(random.randomBelow(2)), locals: 2 + Int(random.randomBelow(3)),
      isSymmetric: isSymmetric, rarity: 2 + Int(random.randomBelow(7)))
    let properties =
      random.randomBelow(4) == 0
      ? properties(&random, propositions: 5) : ReductionTests.properties(&random)
    let slow = ReferenceSearch(program, properties, stopsAtViolation: false)
    let orbits = ReferenceSearch(Quotient(program), properties, stopsAtViolation: false)
    for symmetry in [false, true] {
      if symmetry && !isSymmetric { continue }
      let reference = symmetry ? (orbits.counts, orbits.deciding) : (slow.counts, slow.deciding)
      for workers in 1...2 {
        var options = ReductionTests.options(symmetry: symmetry)
        options.stateComparison =
          [.fingerprint64, .fingerprint128, .exact][Int(random.randomBelow(3))]
        options.workers = TestPool(count: workers)
        if workers > 1 {
          options.round = 8
          options.batch = 3
        }
        let less = try ModelChecker(program).explore(properties, options)
        let name = "seed \(seed), symmetry \(symmetry), \(workers) workers"
        tally.searches += 1
        tally.violated += less.properties.count { $0.verdict == .violated }
        compareVerdicts(less, properties, slow.deciding, name, &tally)
        if less.deadlock != nil { tally.stuck += 1 }
        tally.compare(less.deadlock != nil, slow.deadlock != nil, "\(name), deadlock")
        if less.counts.distinct * 8 < slow.counts.distinct * 7 { tally.smaller += 1 }
        tally.compare(
          [less.counts.distinct, less.counts.generated, less.counts.depth],
          [reference.0.distinct, reference.0.generated, reference.0.depth], "\(name), counts")
        tally.compare(
          less.properties.map { $0.path?.states.count }, slow.deciding.map { $0?.count },
          "\(name), lengths")
      }
    }
  }

  // MARK: Formulas

  private static func formulas(_ seed: UInt64, _ tally: inout Tally) throws {
    var random = RandomStream(seed: seed, name: "sweep", index: 2)
    var formulas = RandomFormula()
    let property = formulas.property(&random)
    let automaton = try automaton(against: property)
    // Shrink the system until the product fits the reference's limit of 64 states.
    for states in [30, 16, 8, 3, 1] {
      var system = RandomSystem(seed: seed, states: states, branching: 3)
      system.letters = system.letters.map { $0 | random.randomBelow(8) }
      if random.randomBelow(2) == 0 { system.keepUpperHalf() }
      system.addRandomFairness(&random)
      let stuttering: StutteringPolicy = random.randomBelow(2) == 0 ? .inDeadlocks : .everywhere
      guard let slow = ReferenceLiveness(system, automaton, stuttering) else { continue }
      let fast = try ModelChecker(system).checkTemporal([property], stuttering: stuttering)
      compareVerdict(fast, isViolated: slow.hasRun(), "seed \(seed), \(states) states", &tally)
      return
    }
  }

  private static func automaton(against property: TemporalProperty) throws -> Automaton {
    var opposites = property.store
    let opposite = opposites.make(.not, property.formula)
    return try #require(Automaton.translate(opposite, in: opposites))
  }

  private static func compareVerdict(
    _ outcome: Exploration, isViolated: Bool, _ name: String, _ tally: inout Tally
  ) {
    let verdict = outcome.properties[0].verdict
    tally.searches += 1
    if isViolated { tally.violated += 1 } else { tally.held += 1 }
    if outcome.properties[0].path?.fairness.isEmpty == false { tally.fair += 1 }
    tally.compare(verdict, isViolated ? .violated : .holds, name)
  }
}

@Suite("Searches of random systems")
struct SystemSweepTests {
  @Test("Each search agrees with its reference", arguments: SystemSweep.allCases)
  func same(sweep: SystemSweep) throws {
    let divisor = TestScale.count(1, quick: 5)
    let tally = try sweep.tally(systems: (sweep == .spills ? 60 : 300) / divisor, seed: 1)
    #expect(tally.different == [])
    // Guards against vacuity.
    let seen: [Int] =
      switch sweep {
      case .searches: [tally.violated, tally.held, tally.stuck]
      case .reductions: [tally.violated, tally.stuck, tally.smaller]
      case .spills: [tally.violated]
      case .formulas: [tally.violated, tally.held, tally.fair]
      }
    for count in seen { #expect(count > 20 / divisor, "\(tally)") }
  }
}

/// Run by `.ci/long systems`, which may set a time limit for each sweep.
@Suite("Searches of many random systems", .slow)
struct SystemSweepTestsSlow {
  @Test("Each search agrees with its reference", arguments: SystemSweep.allCases)
  func same(sweep: SystemSweep) throws {
    let seconds = ProcessInfo.processInfo.environment["NOCTURNE_SYSTEMS_SECONDS"].flatMap(Int.init)
    let systems = ProcessInfo.processInfo.environment["NOCTURNE_SYSTEMS"].flatMap(Int.init) ?? 2_000
    let tally = try sweep.tally(systems: systems, seed: 1_000_000, seconds: seconds)
    #expect(tally.different == [])
    #expect(seconds != nil || tally.systems == systems)
    print(
      "sweep \(sweep.rawValue): \(tally.systems) systems, \(tally.searches) searches, "
        + "\(tally.violated) violations, \(tally.different.count) differ")
  }
}
