import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneFlatnet

@Suite("FLATNET refines MtorOrder")
struct OrderMappingTests {
  private func steps(of scenario: Scenario) throws -> SpecResult {
    let run = try SystemEntry.flatnet.checkingSpecs()
      .run(scenario, RunRequest(seed: 1, crypto: .ideal))
    return try #require(run.record.specs.first)
  }

  @Test("A run with a crash, rival intents and empty cuts matches every action")
  func coverage() throws {
    let result = try steps(
      of: FlatnetTests.scenario(
        """
        n: 5
        f: 1
        parameters: {intents: 3, every: 200 ms, together: true}
        links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
        crashes: [{node: node 1, at: 500 ms, restart: 1 s}]
        byzantine: [{nodes: node 0, behaviours: [oddCut, backdate, forgeCut]}]
        duration: 3 s
        """))
    #expect(result.firstMismatch == nil)
    #expect(result.actions.count == 6 && result.uncoveredActions == [])
  }

  @Test(
    "The module's guard rejects the wrong step of a mutant or a flaw",
    arguments: TestScale.sample(
      [
        ("order", "Learn", "Sorted(c)"), ("zeroTime", "Learn", "Sorted(c)"),
        ("execution", "Fire", "Range(log[v])"), ("forgetsFired", "Fire", "Range(fired[v])"),
        ("signatures", "Receive", #"i \in store[u]"#),
        ("skipCutValidation", "Choose", #"i \in store[i.origin]"#),
        ("ignoresChain", "Choose", "~Conflict(i, j)"),
        ("sendsBeforeDurable", "Issue", "~Conflict(i, j)"),
        ("finality", "Learn", "< Len(chosen)"), ("skipCertificate", "Learn", "< Len(chosen)"),
        ("quorumOffByOne", "Learn", "< Len(chosen)"), ("commitWithoutPrepared", "Learn", "cuts'"),
      ], quick: 5))
  func mutants(name: String, action: String, conjunct: String) throws {
    let cases = try FlatnetTests.mutantCases([:], only: name)
    let result = try steps(of: #require(cases.first).scenario)
    let mismatch = try #require(result.firstMismatch)
    #expect(mismatch.nearest?.hasPrefix(action) == true, "\(mismatch.reason)")
    #expect(mismatch.conjunct?.contains(conjunct) == true, "\(mismatch.reason)")
  }

  @Test(
    "A model check sees the order of two intents with one time",
    arguments: [("repaired", Verdict.holds), ("{order: published}", .violated)])
  func modelCheck(variant: String, verdict: Verdict) throws {
    let scenario = try FlatnetTests.scenario(
      "n: 2\nf: 0\nvariant: \(variant)\nparameters: {intents: 1, targets: node 1}\n"
        + "check: {timers: {issue: 1, cut: 1}, clock: frozen}")
    let request = ModelCheckRequest(
      variant: "repaired", bounds: [], properties: ["Spec:MtorOrder"],
      walks: RandomWalks(seed: .standard, walks: 1, steps: 1))
    let outcome = try SystemEntry.flatnet.explore(scenario, #require(scenario.check), request)
    #expect(outcome.record.properties.map(\.verdict) == [verdict])
  }

  @Test("A run whose times do not fit 32 bits is refused")
  func refusal() throws {
    let scenario = try FlatnetTests.scenario(
      "n: 2\nf: 0\nparameters: {intents: 1, summary: 600 s}\nduration: 2400 s")
    #expect(try steps(of: scenario).refusals.map { $0.contains("'duration'") } == [true])
  }
}
