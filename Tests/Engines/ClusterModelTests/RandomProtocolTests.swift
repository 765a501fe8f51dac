import NocturneClusterModel
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Random protocols, with and without reduction")
struct RandomProtocolTests {
  /// The totals over all compared protocols.
  struct Tally {
    var compared = 0
    var violated = 0
    /// The number of protocols that had fewer states with the reduction.
    var smaller = 0
    var different: [String] = []
    var hasAdversary = false
    var hasClock = false
    var maxStates = 60_000

    /// Protocols that exceed the state limit are skipped.
    private var options: SearchOptions {
      var options = SearchOptions()
      options.checksDeadlock = false
      options.stopsAtViolation = false
      options.limits.states = maxStates
      return options
    }

    mutating func compare(_ seed: UInt64) throws {
      // Each search has its own system, which records the limits that it reaches.
      func explore(reduces: Bool) throws -> (result: Exploration, found: [String]) {
        let model = ClusterSystem(
          RandomProtocol.setting(seed: seed, hasAdversary: hasAdversary, hasClock: hasClock))
        var options = options
        options.usesPartialOrderReduction = reduces
        let result = try ModelChecker(model).explore(model.stateProperties, options)
        let found = result.properties.map {
          "\($0.name) \($0.verdict) \($0.path?.steps.count ?? 0)"
        }
        return (result, found + model.record.limits.map { "\($0)" })
      }
      let whole = try explore(reduces: false)
      if whole.result.limit != nil { return }
      let reduced = try explore(reduces: true)
      if reduced.result.counts.distinct < whole.result.counts.distinct { smaller += 1 }
      // The reduction looks ahead of moves that it may not take, so it can name a further delay.
      let found = reduced.found.filter { whole.found.contains($0) || !$0.contains("roundedDelay") }
      note(seed, whole.found, found)
    }

    private mutating func note(_ seed: UInt64, _ whole: [String], _ reduced: [String]) {
      compared += 1
      if whole.contains(where: { $0.contains("violated") }) { violated += 1 }
      if whole != reduced { different.append("seed \(seed): \(whole), reduced \(reduced)") }
    }
  }

  @Test("Verdicts and path lengths are equal")
  func few() throws {
    var tally = Tally()
    // All quick seeds give protocols that are small enough to be compared.
    let seeds: [UInt64] = TestScale.input(
      Array(1...100), quick: [1, 2, 6, 8, 9, 10, 13, 14, 18, 22])
    for seed in seeds { try tally.compare(seed) }
    #expect(tally.different == [])
    // Guards against vacuity: some protocols fail, some pass, and many are reduced.
    #expect(min(tally.violated, tally.compared - tally.violated) > seeds.count / 10)
    #expect(tally.smaller > seeds.count / 2)
  }

  @Test(
    "They are also equal with an adversary or a clock",
    arguments: [(true, false, [1, 10]), (false, true, [1, 13]), (true, true, [6, 9, 10])]
      as [(Bool, Bool, [UInt64])])
  func environment(hasAdversary: Bool, hasClock: Bool, quickSeeds: [UInt64]) throws {
    let seeds = TestScale.input(Array(1...25), quick: quickSeeds)
    #expect(try Self.compare(seeds: seeds, hasAdversary, hasClock).compared >= quickSeeds.count)
  }

  static func compare(seeds: [UInt64], _ hasAdversary: Bool, _ hasClock: Bool) throws -> Tally {
    var tally = Tally()
    tally.hasAdversary = hasAdversary
    tally.hasClock = hasClock
    tally.maxStates = 5_000
    for seed in seeds { try tally.compare(seed) }
    #expect(tally.different == [])
    return tally
  }
}

@Suite("A thousand random protocols", .slow)
struct RandomProtocolTestsSlow {
  @Test(
    "Verdicts are equal with an adversary or a clock",
    arguments: [(true, false), (false, true), (true, true)])
  func environment(hasAdversary: Bool, hasClock: Bool) throws {
    let tally = try RandomProtocolTests.compare(seeds: Array(1...90), hasAdversary, hasClock)
    #expect(tally.violated > 3 && tally.compared - tally.violated > 3 && tally.smaller > 15)
  }

  @Test("Verdicts and path lengths are equal")
  func many() throws {
    var tally = RandomProtocolTests.Tally()
    for seed in UInt64(1)...1_000 { try tally.compare(seed) }
    #expect(tally.different == [])
    #expect(tally.compared >= 667)
  }
}
