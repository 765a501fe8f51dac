import NocturneCatalog
import NocturneDeterminism
import NocturneOutcomes
import NocturneRegistration
import NocturneReporting
import NocturneScenarios
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneRunner

@Suite("Where a hunt spends its runs")
struct HuntAimTests {
  private let runner = ScenarioRunner(systems: Systems.all)

  private func caseWithWorlds(
    _ scenario: String, named name: String? = nil, set: KeyValuePairs<String, String> = [:]
  ) throws -> HuntedCase {
    let selection = try ScenarioSelection(scenario, name, nil, set, nil, checksSpecs: false)
    let input = try runner.load(selection, command: "hunt")
    var hunted = try HuntedCase(input.cases[0], of: input, strategies: [.swarm])
    hunted.makeSmallWorlds()
    return hunted
  }

  private func caseWithPassingFaults() throws -> HuntedCase {
    if TestScale.isFull { return try caseWithWorlds("all-faults", named: "n4") }
    return try caseWithWorlds(
      "tendermint",
      set: [
        "crashes": "[{node: replica 1, at: 20 ms, restart: 50 ms}]", "liveness": "{after: 1 s}",
        "byzantine": "[{nodes: replica 3, behaviours: [silent]}]",
      ])
  }

  @Test("Some runs use a smaller cluster, and the report says so")
  func fewerReplicas() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("a.yaml", "name: a\nsystem: tendermint\nn: 7\nduration: 1 s\n")
    let report = try runner.huntReport(
      file, options: HuntOptions(runs: TestScale.count(12, quick: 4)))
    #expect(report.text.contains("used a smaller scenario, with 4 replicas"), "\(report.text)")
  }

  @Test("A small world has none of its case's passing faults, and progress is due there no earlier")
  func smallWorlds() throws {
    let hunted = try caseWithPassingFaults()
    let whole = hunted.scenarioCase.scenario
    #expect(hunted.worlds.count == TestScale.count(6, quick: 1))
    for small in hunted.worlds.map(\.scenario) {
      #expect(small.faults.allSatisfy { $0.isEndless || $0.field == "byzantine" })
      #expect(small.liveness == nil)
      #expect(small.duration * small.settle >= whole.duration * whole.settle)
    }
    #expect(
      hunted.worlds.count { $0.scenario.duration < .seconds(3) } >= TestScale.count(4, quick: 1))
  }

  @Test(
    "A formula that waits is not checked without the scenario's own faults",
    arguments: TestScale.sample(
      [
        """
        crashes: [{node: replica 1, at: 20 ms, restart: 50 ms}]
        draw: {crashes.0.at: {between: [10 ms, 30 ms]}}
        formulas: {Own: "F crashed(node: 1)"}
        """,
        """
        byzantine: [{nodes: replica 3, behaviours: [silent]}]
        formulas: {Own: "F voted(replica: 1)"}
        """,
      ], quick: 1))
  func formulaThatReliesOnFaults(faults: String) throws {
    let folder = try TemporaryFolder()
    let text = """
      name: a
      system: tendermint
      parameters: {timeout: 50 ms, timeoutStep: 10 ms, askAll: true}
      clients: {load: {model: closed, commands: 1}}
      assumes: {clients: {byzantine: 0, dead: 0}}
      links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
      duration: 5 s
      \(faults)
      """
    let options = HuntOptions(runs: TestScale.count(60, quick: 10))
    let report = try runner.huntReport(try folder.file("a.yaml", text), options: options)
    #expect(report.isMet && report.smallRuns > 0, "\(report.text)")
    #expect(report.coverage.unreached(.omitted) == ["Own"])
  }

  @Test("A formula that a small world meets without faults is checked there")
  func formulaOfAnyRun() throws {
    let text = """
      name: a
      system: tendermint
      links: {default: {loss: 1 %}}
      duration: 5 s
      formulas: {Own: "F decided", Crash: "F crashed(node: 1)"}
      """
    let folder = try TemporaryFolder()
    let file = try folder.file("a.yaml", text)
    let world = try #require(caseWithWorlds(file).worlds.first)
    #expect(world.leftOut == ["Crash"] && world.scenario.properties.contains("Own"))
  }

  @Test("A small run that its faults lengthen keeps the bound of its case")
  func bound() throws {
    let hunted = try caseWithPassingFaults()
    let whole = hunted.scenarioCase.scenario
    let world = try #require(hunted.worlds.min { $0.scenario.duration < $1.scenario.duration })
    var run = world.scenario
    run.lengthen(by: .seconds(10))
    world.adjustBound(of: &run)
    let bound = (whole.duration + .seconds(10)) * whole.settle
    #expect((bound..<bound + run.duration).contains(run.duration * run.settle))
  }

  @Test("A behaviour of a further role is tried by itself, early", .needsFullScale)
  func singleAttack() throws {
    let folder = try TemporaryFolder()
    let text = """
      name: a
      system: compute-market
      n: 4
      parameters: {workers: 3, heartbeat: 400 ms}
      clients: {count: 1, load: {rate: 2/s, commands: 3}}
      links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
      crypto: ideal
      duration: 5 s
      mutant: skipsCertificate
      properties: [R11]
      """
    var options = HuntOptions(runs: 120)
    options.failFast = 1
    let report = try runner.huntReport(try folder.file("a.yaml", text), options: options)
    #expect(report.violations.map(\.property) == ["R11"])
  }

  @Test("Faults are aimed at the whole run, and not at timers that only poll")
  func profile() throws {
    let selection = try ScenarioSelection("hotstuff", nil, nil, [:], nil, checksSpecs: false)
    let input = try runner.load(selection, command: "hunt")
    let scenario = input.cases[0].scenario
    var outcome = try input.run(input.cases[0], RunProfile.request(seed: 1))
    outcome.captured = (1...9_000).map {
      TraceEntry(
        step: $0, microseconds: $0, action: $0 <= 3_000 ? "timer" : "deliver", node: "", label: "")
    }
    let times = RunProfile(outcome, scenario, input.system(of: scenario).schema).times
    #expect(times.count { (1...3_000).contains($0) } <= 4)
    #expect(times.count { $0 > 6_000 } > times.count * 49 / 100 && times.last == 9_000)
  }
}
