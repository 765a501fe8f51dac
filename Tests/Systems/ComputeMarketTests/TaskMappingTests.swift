import FoundationEssentials
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneComputeMarket

@Suite("The market refines RtaTask")
struct TaskMappingTests {
  private func scenario(_ name: String, in file: String, _ overrides: [String: String] = [:]) throws
    -> Scenario
  {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let data = try Data(contentsOf: URL(filePath: "/\(root)/scenarios/market/\(file).yaml"))
    let quick = ["clients.load.commands": "12", "duration": "4 s", "settle": "1"]
    let fields = overrides.merging(TestScale.isFull || file != "rta-mutants" ? [:] : quick) {
      own, _ in own
    }
    let loaded = ScenarioFile.load(
      SourceText(name: file, bytes: Array(data)),
      overrides: fields.map { CommandLineOverride(key: $0, value: $1) },
      only: TestScale.input(nil, quick: name),
      systems: [SystemEntry.computeMarket.schema])
    return try #require(loaded.cases.first { $0.name == name }, "\(loaded.diagnostics)").scenario
  }

  private func steps(of scenario: Scenario) throws -> SpecResult {
    let run = try SystemEntry.computeMarket.checkingSpecs()
      .run(scenario, RunRequest(seed: 1, crypto: .ideal))
    return try #require(run.record.specs.first)
  }

  @Test("A run with cheats, silent workers and a missed challenge matches every action")
  func coverage() throws {
    let overrides = ["parameters.attestEvery": "600 ms", "parameters.proofDeadline": "300 ms"]
    let result = try steps(of: scenario("correct", in: "rta-mutants", overrides))
    #expect(result.firstMismatch == nil)
    #expect(result.actions.count == 13 && result.uncoveredActions == [])
  }

  @Test(
    "Replicated routers take each step once, although one executes its log again",
    .needsFullScale)
  func replicas() throws {
    let overrides = ["n": "4", "crashes": "[{node: router 1, at: 1 s, restart: 2 s}]"]
    let result = try steps(of: scenario("correct-replicated", in: "rta-mutants", overrides))
    #expect(result.firstMismatch == nil && !result.uncoveredActions.contains("Pay"))
  }

  @Test(
    "The module's guard rejects the wrong step of a mutant or a flaw",
    arguments: TestScale.sample(
      [
        ("refundsInFull", "balance'"), ("keepsChange", "balance'"), ("paysWholeEscrow", "balance'"),
        ("refundsFirstClient", "balance'"), ("escrow-published", "balance'"),
        ("burnsNothing", "burnt'"), ("reusesEpoch", "leases'"),
        ("paysDuplicates", #"phase[t] = "done""#), ("leases-published", #"phase[t] = "done""#),
        ("ignoresRealm", "Realms[w]"), ("routesToSilentWorkers", #"w \in fresh"#),
        ("ignoresStake", ">= Penalty"), ("ignoresLimit", "<= t.limit"),
        ("ignoresCost", "Ask[w] <="),
      ], quick: 2))
  func mutants(name: String, conjunct: String) throws {
    let result = try steps(of: scenario(name, in: "rta-mutants"))
    let mismatch = try #require(result.firstMismatch)
    #expect(mismatch.conjunct?.contains(conjunct) == true, "\(mismatch.reason)")
  }

  @Test(
    "A model check sees whether two tasks get their escrow",
    arguments: [("escrow", Verdict.holds), ("escrow-published", .violated)])
  func modelCheck(name: String, verdict: Verdict) throws {
    let scenario = try scenario(name, in: "rta-small")
    let request = ModelCheckRequest(
      variant: "repaired", bounds: [], properties: ["Spec:RtaTask"],
      walks: RandomWalks(seed: .standard, walks: 1, steps: 1))
    let outcome = try SystemEntry.computeMarket.explore(scenario, #require(scenario.check), request)
    #expect(outcome.record.properties.map(\.verdict) == [verdict])
  }

  @Test("A stake that does not fit 32 bits is refused")
  func refusal() throws {
    let overrides = ["parameters.stake": "3000M", "parameters.audit": "50 %", "settle": "1"]
    let large = try scenario("correct", in: "rta-mutants", overrides)
    #expect(try steps(of: large).refusals.map { $0.contains("'stake'") } == [true])
  }
}
