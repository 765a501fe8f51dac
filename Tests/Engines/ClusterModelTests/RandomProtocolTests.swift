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
    tally.maxStates = TestScale.count(60_000, quick: 5_000)
    for seed in UInt64(1)...TestScale.count(100, quick: 15) { try tally.compare(seed) }
    #expect(tally.different == [] && tally.smaller > 3)
    guard TestScale.isFull else { return }
    // Guards against vacuity: some protocols fail, some pass, and many are reduced.
    #expect(tally.violated > 10 && tally.compared - tally.violated > 10 && tally.smaller > 50)
  }

  @Test(
    "They are also equal with an adversary or a clock",
    arguments: [(true, false), (false, true), (true, true)])
  func environment(hasAdversary: Bool, hasClock: Bool) throws {
    let tally = try Self.compare(seeds: TestScale.count(25, quick: 2), hasAdversary, hasClock)
    #expect(tally.compared > 0 || !TestScale.isFull)
  }

  static func compare(seeds: UInt64, _ hasAdversary: Bool, _ hasClock: Bool) throws -> Tally {
    var tally = Tally()
    tally.hasAdversary = hasAdversary
    tally.hasClock = hasClock
    tally.maxStates = 5_000
    for seed in 1...seeds { try tally.compare(seed) }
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
    let tally = try RandomProtocolTests.compare(seeds: 90, hasAdversary, hasClock)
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
