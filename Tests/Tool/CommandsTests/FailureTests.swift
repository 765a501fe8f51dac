import NocturneCatalog
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import Synchronization
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneRunner

/// Runs a shipped system, and notes each seed and what the console has shown before it.
private final class CountingHost: NodeHost {
  let entry = Systems.all[named: "signed-vote"]!
  let console = CapturedConsole()
  let runs = Mutex<[(seed: UInt64, output: String)]>([])
  var failure: RuntimeFailure? { nil }
  var lostProcesses: Int { 0 }

  func call(_ words: [String]) -> ExitCode {
    Command.main(
      words, console: console, systems: Registry([entry.hosted(by: self, schema: entry.schema)]))
  }

  func run(_ scenario: Scenario, _ request: RunRequest) throws(RunError) -> RunOutcome {
    runs.withLock { $0.append((request.seed, console.output)) }
    return try entry.run(scenario, request)
  }

  func endChildren() -> [Requirement] { [] }
  func identifyCode() -> [UInt8] { [] }

  func explore(_: Scenario, _: CheckSettings, _: ModelCheckRequest) -> CheckOutcome {
    preconditionFailure("no test searches")
  }

  func walk(_: Scenario, _: CheckSettings, _: [String]) -> any SteppableModel {
    preconditionFailure("no test searches")
  }
}

@Suite("The way of a failure")
final class FailureTests {
  private let folder: TemporaryFolder
  private let file: String
  private static let quickBudget = 25
  private let budget: [String] = TestScale.input([], quick: ["--budget", "\(quickBudget)"])

  init() throws {
    folder = try TemporaryFolder()
    file = try folder.file("v.yaml", StatusTests.vote)
  }

  @Test(
    "A failing seed runs three times, and the verdict comes after the first",
    arguments: [["run", "--seed", "2"], ["run", "--seeds", "1..4"], ["replay", "--seed", "2"]])
  func threeRuns(words: [String]) throws {
    let host = CountingHost()
    #expect(host.call(words + [file, "--case", "bad", "--out", folder.path + "/r"]) == .unmet)
    #expect(host.console.output.contains("← the violation"))
    #expect(host.console.errors.contains("page: "))
    let runs = host.runs.withLock { $0 }
    let outputs = runs.filter { $0.seed == 2 }.map(\.output)
    #expect(outputs.map { $0.hasPrefix("FAILED") } == [false, true, true])
    #expect(Dictionary(grouping: runs, by: \.seed).values.allSatisfy { $0.count <= 3 })
  }

  @Test("A recorded trace is that of a plain run", arguments: UInt64(1)...8)
  func trace(seed: UInt64) throws {
    var selection = ScenarioSelection(file)
    selection.caseName = "bad"
    let input = try LoadedScenario(selection, Systems.all, command: "replay")
    let recordings = Recordings(of: input)
    recordings.savesTraces = true
    let item = try recordings.report(of: input.cases[0], seed: seed)
    var report = RunReport(input, SeedRange(seed, seed), [item])
    try recordings.explain(&report, includesExpected: true)
    let plain = try input.run(input.cases[0], seed: seed, captured: 1..<1_001).captured
    #expect(recordings.trace(of: item, seed: seed, isWhole: false, form: nil) == plain)
  }

  @Test("A hunt prints its verdict before it shrinks")
  func verdictFirst() throws {
    let host = CountingHost()
    let words = ["hunt", file, "--case", "bad", "--runs", "4", "--out", folder.path + "/r"]
    #expect(host.call(words + budget) == .unmet)
    let later = host.runs.withLock { $0 }.map(\.output).filter { !$0.isEmpty }
    #expect(later.count > 20)
    #expect(Set(later) == [host.console.output.firstLine + "\n"])
  }

  @Test("The library shrinks a hunt's bug to the file that the command saves")
  func library() throws {
    let answer = nocturne(
      ["hunt", file, "--case", "bad", "--runs", "8", "--out", folder.path] + budget)
    var options = HuntOptions(runs: 8)
    options.budget = TestScale.count(options.budget, quick: Self.quickBudget)
    let error = try #require(throws: UnmetHunt.self) {
      try ScenarioRunner(systems: Systems.all).hunt(file, case: "bad", options: options)
    }
    func withoutHeader(_ text: String) -> [Substring] {
      text.split(separator: "\n").filter { !$0.hasPrefix("#") }
    }
    let saved = try error.report.violations.map {
      try fileText("\(folder.path)/v/hunt/\($0.name).yaml")
    }
    #expect(answer.exit == .unmet)
    #expect(!saved.isEmpty)
    #expect(error.shrunkScenarios.map(withoutHeader) == saved.map(withoutHeader))
    #expect(error.description.contains("← the violation"))
  }

  @Test("After its deadline, shrinking keeps the failure, and no page is drawn")
  func deadline() throws {
    var options = ShrinkOptions()
    options.deadline = Deadline(after: 0)
    let runner = ScenarioRunner(systems: Systems.all)
    let result = try runner.shrink(file, case: "bad", options: options)
    #expect(result.summary.ending == .stopped)
    #expect(result.summary.replayFailure == nil)
    let triage = Triage(of: try runner.load(ScenarioSelection(file), command: "run"))
    #expect(triage.page(of: result.scenario, at: "v.yaml", until: options.deadline) == nil)
    #expect(triage.page(of: result.scenario, at: "v.yaml")?.whiteboard != nil)
  }
}
