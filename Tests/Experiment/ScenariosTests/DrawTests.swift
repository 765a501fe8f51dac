import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
@testable import NocturneScenarios
import NocturneTestScale
import Testing

@Suite("Random draws")
struct DrawTests {
  static let swarm = """
    name: swarm
    system: ledger
    n: 7
    let: {bad: replica 0}
    links: {default: {delay: 1 ms, loss: 1 %}}
    partitions:
      - {from: 1 s, until: 2 s, sides: [replica 0, replica 1]}
      - {from: 3 s, until: 4 s, sides: [replica 0, replica 1]}
    crashes: [{node: $bad, at: 1 s, restart: 2 s}]
    draw:
      links.default.delay: {between: [1 ms, 20 ms]}
      links.default.loss: {chance: 50 %, oneOf: [2 %, 3 %]}
      partitions.0: {chance: 50 %}
      partitions.0.sides: {split: all}
      partitions.1.from: {between: [2 s, 3 s]}
      bad: {some: replicas 1..3, count: [1, 2]}
      crashes.0.at: {between: [500 ms, 1500 ms]}
      pauses: {chance: 30 %, oneOf: [[{node: replica 5, at: 1 s, until: 2 s}]]}
    """

  static func drawn(_ text: String, by seed: UInt64) throws -> SampledCase {
    let file = ScenarioTests.load(text)
    return try #require(file.cases.first, "\(file.diagnostics.rendered)").samplingRandomFields(
      seed: seed)
  }

  @Test("Over many seeds every value occurs about as often as it should, and no other")
  func distribution() throws {
    let one = try #require(ScenarioTests.load(Self.swarm).cases.first)
    var partitionCount = 0
    var losses = [0, 0, 0]
    var victims = [Int]()
    var delays = [UInt64]()
    var pauses = 0
    let count = TestScale.count(1_000, quick: 160)
    for seed in 1...UInt64(count) {
      let scenario = try one.samplingRandomFields(seed: seed).scenario
      partitionCount += scenario.faultPlan.partitions.count - 1
      let link = scenario.linkProfile(from: NodeID(0), to: NodeID(1))
      losses[Int(link.loss.partsPerBillion / 10_000_000) - 1] += 1
      delays.append(link.delay.quantile(at: 0))
      let crash = try #require(scenario[field: "crashes"].first)
      victims.append(crash.nodes.count)
      #expect(crash.nodes.allSatisfy { (1...3).contains($0.index) })
      #expect((500_000...1_500_000).contains(crash.from.microseconds))
      #expect(scenario.faultPlan.partitions.last?.until == .seconds(4))
      if scenario.faultPlan.partitions.count == 2 {
        let sides = scenario.faultPlan.partitions[0].sides
        #expect(sides.count == 2 && sides.allSatisfy { !$0.isEmpty })
        #expect(sides[0].union(sides[1]).count == scenario.nodeCount)
        #expect(sides[0].intersection(sides[1]).isEmpty)
      }
      pauses += scenario[field: "pauses"].count
    }
    // The bounds are five standard deviations of a thousand draws, which shrink with the root.
    func isNear(_ found: Int, percent: Int, within bound: Int) -> Bool {
      abs(found - count * percent / 100) < TestScale.count(bound, quick: bound * 2 / 5)
    }
    #expect(isNear(partitionCount, percent: 50, within: 80))
    #expect(isNear(losses[0], percent: 50, within: 80))
    #expect(losses[1...].allSatisfy { isNear($0, percent: 25, within: 70) })
    #expect(isNear(victims.count { $0 == 2 }, percent: 50, within: 80) && Set(victims) == [1, 2])
    #expect(isNear(pauses, percent: 30, within: 75))
    #expect(delays.allSatisfy { (1_000...20_000).contains($0) })
    #expect(Set(delays).count > count * 9 / 10)
  }

  @Test("Passing the drawn values to `--set` reproduces the case")
  func reproducible() throws {
    let one = try #require(ScenarioTests.load(Self.swarm).cases.first)
    for seed in UInt64(1)...TestScale.count(50, quick: 6) {
      let drawn = try one.samplingRandomFields(seed: seed)
      let again = ScenarioTests.load(
        Self.swarm, drawn.drawn.map { CommandLineOverride(key: $0.name, value: $0.value) })
      let fixed = try #require(again.cases.first, "\(again.diagnostics.rendered)")
      // Draw rules for removed fields remain, without effect.
      let values = drawn.scenario.settings.filter { !$0.name.hasPrefix("draw") }
      let settings = try fixed.samplingRandomFields(seed: seed).scenario.settings
      #expect(settings.filter { !$0.name.hasPrefix("draw") } == values, "seed \(seed)")
    }
  }

  @Test("Adding a draw does not change the other draws")
  func ownStreams() throws {
    let more = Self.swarm + "\n  links.default.duplicate: {between: [0 %, 5 %]}"
    let fewer = Self.swarm.split(separator: "\n").filter { !$0.contains("bad: {some") }
      .joined(separator: "\n")
    for seed in UInt64(1)...TestScale.count(20, quick: 2) {
      let values = try Self.drawn(Self.swarm, by: seed).drawn
      #expect(
        try Self.drawn(more, by: seed).drawn.filter { $0.name != "links.default.duplicate" }
          == values)
      #expect(try Self.drawn(fewer, by: seed).drawn == values.filter { $0.name != "bad" })
    }
  }

  @Test("A field set by a case, a sweep or `--set` is not drawn")
  func pinned() throws {
    let set = [
      CommandLineOverride(key: "partitions", value: "[]"),
      CommandLineOverride(key: "links.default.loss", value: "9 %"),
    ]
    let one = try #require(ScenarioTests.load(Self.swarm, set).cases.first)
    for seed in 1...20 as ClosedRange<UInt64> {
      let drawn = try one.samplingRandomFields(seed: seed)
      #expect(drawn.scenario.faultPlan.partitions.isEmpty)
      #expect(
        drawn.scenario.linkProfile(from: NodeID(0), to: NodeID(1)).loss.partsPerBillion
          == 90_000_000)
      #expect(!drawn.drawn.contains { $0.name.hasPrefix("partitions") })
    }
    let sweep = ScenarioTests.load(Self.swarm + "\nsweep: {links.default.delay: [5 ms, 6 ms]}")
    #expect(
      try sweep.cases.map {
        try $0.samplingRandomFields(seed: 1).scenario.linkProfile(from: NodeID(0), to: NodeID(1))
          .delay
      }
        == [.constantDelay(Ticks(5_000)), .constantDelay(Ticks(6_000))])
  }

  @Test("Ranges support durations, probabilities, sizes, rates, counts and nodes")
  func ranges() throws {
    let text = """
      name: ranges
      system: ledger
      parameters: {page: 1 KiB}
      clocks: {all: {nodes: replica 0}}
      draw:
        parameters.retry: {between: [10 us, 20 us]}
        parameters.sample: {between: [1 ppm, 0.0003 %]}
        parameters.page: {between: [1 KiB, 1026 B]}
        parameters.reads: {between: [1/s, 1.002/s]}
        parameters.window: {oneOf: [16, 32]}
        clients.count: {between: [2, 4]}
        clocks.all.skew: {between: ["-2 us", 1 us]}
        clocks.all.drift: {between: ["-0.002 ppm", 0.001 ppm]}
        clocks.all.nodes: {between: [replica 1, replica 3]}
      """
    let one = try #require(ScenarioTests.load(text).cases.first)
    var seen: [String: Set<String>] = [:]
    for seed in UInt64(1)...TestScale.count(300, quick: 75) {
      for value in try one.samplingRandomFields(seed: seed).drawn {
        seen[value.name, default: []].insert(value.value)
      }
    }
    #expect(seen["parameters.retry"]?.count == 11)
    #expect(seen["parameters.page"] == ["1024 B", "1025 B", "1026 B"])
    #expect(seen["parameters.reads"] == ["1/s", "1.001/s", "1.002/s"])
    #expect(seen["clients.count"] == ["2", "3", "4"])
    #expect(seen["clocks.all.skew"] == ["\"-2 us\"", "\"-1 us\"", "0 ms", "1 us"])
    #expect(seen["clocks.all.drift"]?.count == 4)
    #expect(seen["clocks.all.nodes"] == ["replica 1", "replica 2", "replica 3"])
  }

  @Test("An invalid combination of drawn values is reported with its seed")
  func unfit() throws {
    let text = """
      name: unfit
      system: ledger
      partitions: [{from: 1 s, until: 2 s, sides: [replica 0, replica 1]}]
      draw:
        partitions.0.sides.0: {oneOf: [replica 0, replica 2]}
        partitions.0.sides.1: {oneOf: [replica 1, replica 2]}
      """
    let one = try #require(ScenarioTests.load(text).cases.first)
    var failures = 0
    for seed in 1...100 as ClosedRange<UInt64> {
      do throws(RandomSamplingError) {
        _ = try one.samplingRandomFields(seed: seed)
      } catch {
        failures += 1
        #expect(error.seed == seed)
        #expect(error.diagnostics.map(\.code) == ["overlapping-sides"])
        #expect(error.diagnostics.first?.hint?.contains("seed \(seed) draws") == true)
      }
    }
    #expect(abs(failures - 25) < 22)
  }

  @Test("The value `none` turns a mutant off")
  func noMutant() throws {
    let text = "name: a\nsystem: ledger\nmutant: rawBatchTime\n"
    let broken = try #require(ScenarioTests.load(text).cases.first).scenario
    #expect(broken.mutant == "rawBatchTime")
    let sound = ScenarioTests.load(text, [CommandLineOverride(key: "mutant", value: "none")])
    #expect(try #require(sound.cases.first).scenario.mutant == nil)
  }

  @Test("An unquoted `off` removes a field")
  func off() throws {
    let set = [
      CommandLineOverride(key: "crashes.0", value: "off"),
      CommandLineOverride(key: "links.default.loss", value: "off"),
    ]
    let file = ScenarioTests.load(Self.swarm, set)
    let scenario = try #require(file.cases.first, "\(file.diagnostics.rendered)").scenario
    #expect(scenario[field: "crashes"].isEmpty)
    #expect(scenario.linkProfile(from: NodeID(0), to: NodeID(1)).loss == .never)
  }
}
