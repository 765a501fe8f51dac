import ClusterModel
import Machine
import ModelChecking
import TemporalLogic
import Testing

@Suite("Random protocols, with and without reduction")
struct RandomProtocolTests {
  /// The totals over all compared protocols.
  struct Tally {
    var (compared, violated) = (0, 0)
    /// The number of protocols that had fewer states with the reduction.
    var smaller = 0
    var different: [String] = []

    /// Protocols that exceed the state limit are skipped.
    private static var options: SearchOptions {
      var options = SearchOptions()
      (options.checksDeadlock, options.stopsAtViolation) = (false, false)
      options.limits.states = 60_000
      return options
    }

    mutating func compare(_ seed: UInt64) throws {
      let model = ClusterSystem(RandomProtocol.setting(seed: seed))
      var options = Self.options
      let whole = try ModelChecker(model).explore(model.stateProperties, options)
      if whole.limit != nil { return }
      options.usesPartialOrderReduction = true
      let reduced = try ModelChecker(model).explore(model.stateProperties, options)
      if reduced.counts.distinct < whole.counts.distinct { smaller += 1 }
      func found(_ exploration: Exploration) -> [String] {
        exploration.properties.map { "\($0.name) \($0.verdict) \($0.path?.steps.count ?? 0)" }
      }
      note(seed, found(whole), found(reduced))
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
    for seed in UInt64(1)...100 { try tally.compare(seed) }
    #expect(tally.different == [])
    // Guards against vacuity: some protocols fail, some pass, and many are reduced.
    #expect(tally.violated > 10 && tally.compared - tally.violated > 10 && tally.smaller > 50)
  }

  @Test("A wrong hint does not hide a shallow violation")
  func wrong() throws {
    var violated = 0
    for seed in UInt64(1)...100 {
      var setting = RandomProtocol.setting(seed: seed)
      setting.hints = ReductionHints(
        relevance: { _, _, _, _ in .obsolete }, commutativity: { _, _, _ in .never })
      let model = ClusterSystem(setting)
      var options = SearchOptions()
      (options.checksDeadlock, options.stopsAtViolation) = (false, false)
      options.limits.states = 1_000
      let whole = try ModelChecker(model).explore(model.stateProperties, options)
      if whole.limit != nil { continue }
      options.usesPartialOrderReduction = true
      let reduced = try ModelChecker(model).explore(model.stateProperties, options)
      let found = reduced.properties.contains { $0.verdict == .violated }
      #expect(found == whole.properties.contains { $0.verdict == .violated }, "seed \(seed)")
      #expect(!reduced.properties.contains { $0.verdict == .holds && $0.path == nil })
      if found { violated += 1 }
    }
    #expect(violated > 0)
  }
}

@Suite("A thousand random protocols")
struct RandomProtocolTestsSlow {
  @Test("Verdicts and path lengths are equal")
  func many() throws {
    var tally = RandomProtocolTests.Tally()
    for seed in UInt64(1)...1_000 { try tally.compare(seed) }
    #expect(tally.different == [])
    #expect(tally.compared >= 667)
  }
}
