import NocturneCatalog
import NocturneScenarios
import NocturneOutcomes
import NocturneRunner
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneReporting

@Suite("The report of check")
struct CheckReportTests {
  /// The case `safe` has a few hundred states, `tiny` has a few, and `fork` violates Agreement.
  private static let scenario = """
    name: mixed
    system: three-phase
    n: 3
    f: 0
    quorum: 2
    unsafe: true
    parameters: {slots: 1, payload: 8 B, payloads: 2}
    check: {timers: 0, clock: frozen}
    cases:
      - {name: safe}
      - name: fork
        set: {properties: [Agreement], check.byzantine: {nodes: replica 0}, check.expect: {Agreement: violated}}
      - {name: tiny, set: {n: 1, quorum: 1}}
    """

  private func check(_ words: String..., extraCase: String = "") throws -> Answer {
    let folder = try TemporaryFolder()
    let file = try folder.file("mixed.yaml", Self.scenario + "\n  " + extraCase)
    return nocturne(["check", file] + words)
  }

  @Test(
    "The verdict comes first, and a fork of the ledger names its two batches and replays",
    .needsFullScale)
  func fork() throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let answer = nocturne([
      "check", "noc-pipeline", "--case", "small-quorum", "--out", folder.path, "--save", saved,
    ])
    #expect(answer.exit == .met && answer.output.contains("Agreement violated"))
    let lines = answer.output.split(separator: "\n")
    #expect(lines[0] == "EXPECTED FAILURE noc-pipeline, case small-quorum")
    #expect(lines[1].contains("replicas 1 and 2 decided different batches for slot 1"))
    #expect(lines.count { $0.hasSuffix("← here") } == 2)
    let results = folder.path + "/noc-pipeline/repaired/small-quorum/check/"
    let page = try fileText(results + "report.html")
    let report = try fileText(results + "report.txt")
    for text in [answer.output, page, report] {
      #expect(text.contains("slot 1 batch A from replica 0") && text.contains("batch: B)"))
    }
    #expect(page.contains(">replica 2</text>") && page.contains("<g class='Byzantine'>"))
    #expect(report.contains("new states") && !answer.output.contains("new states"))
    // The primary's forgeries contain requests that clients have signed.
    let run = nocturne(["run", saved, "--quiet", "--out", folder.path])
    #expect(run.exit == .met && run.output.contains("Agreement violated"), "\(run.errors)")
    let unsigned = nocturne(["run", saved, "--seed", "1", "--out", folder.path])
    #expect(unsigned.exit == .badInput && unsigned.errors.contains("cannot forge"))
  }

  @Test(
    "The answer fits on one screen",
    arguments: TestScale.input(
      [
        ("check noc-quorum-fork", ExitCode.unmet), ("check noc-pipeline --case one-view", .met),
        ("check philosophers --bounds seats=7", .met),
        ("check noc-pipeline --case lost-message --set check.heals=false", .inconclusive),
        ("spec check Projection", .met),
      ], quick: [("check three-phase-forks --case one-of-three", .met)]))
  func oneScreen(line: String, exit: ExitCode) {
    let answer = nocturne(line.split(separator: " ").map(String.init))
    #expect(answer.exit == exit, "\(answer)")
    #expect((10...40).contains(answer.output.count { $0 == "\n" }), "\(answer)")
  }

  @Test("Without --case all cases are checked, and the worst decides the exit code")
  func allCases() throws {
    let all = try check()
    #expect(all.exit == .met && all.output.hasPrefix("PASSED mixed, 3 cases: 2 proofs"))
    let limited = try check("--states", "10")
    #expect(
      limited.exit == .inconclusive && limited.output.hasPrefix("INCONCLUSIVE mixed, 3 cases"))
    #expect(
      limited.output.contains(/safe +INCONCLUSIVE/) && limited.output.contains(/tiny +passed/))
    let undecided = "- {name: short, set: {check.limits.states: 10}}"
    #expect(try check("--no-expect", extraCase: undecided).exit == .unmet)
    let mixed = "{check.byzantine: {nodes: 1}, byzantine: [{nodes: 0, behaviours: [silent]}]}"
    let refused = try check(extraCase: "- {name: both, set: \(mixed)}")
    #expect(
      refused.exit == .badInput && refused.output.contains(/both +INCONCLUSIVE/))
  }

  @Test("No unfinished case is omitted for lack of room", .needsFullScale)
  func manyUnfinishedCases() throws {
    let cases = (1...Screen.height + 1).map {
      "- {name: short\($0), set: {check.limits.states: 2}}"
    }
    let answer = try check(extraCase: cases.joined(separator: "\n  "))
    #expect(answer.output.matches(of: /short\d+ +INCONCLUSIVE/).count == cases.count)
  }

  @Test("Several cases give one JSON document")
  func json() throws {
    let all = try check("--json", "--no-expect").output
    #expect(all.split(separator: "\n").count == 1 && all.contains(#""exit":1,"#))
    #expect(
      all.contains(#""case":"safe","met":true"#) && all.contains(#""case":"fork","met":false"#))
    #expect(try check("--json", "--case", "tiny").output.contains(#""cases""#) == false)
  }

  @Test("--reduce overrides the scenario's reduction")
  func reduction() throws {
    let reduced = "- {name: few, set: {check.reduce: por}}"
    #expect(try check("--case", "few", extraCase: reduced).output.contains("reduced by por"))
    #expect(
      try check("--case", "few", "--reduce", "none", extraCase: reduced).output.contains(
        "bfs, complete"))
  }

  @Test("A library call throws unless all expectations are met, and its command reproduces that")
  func library() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("mixed.yaml", Self.scenario)
    let runner = ScenarioRunner(systems: Systems.all, models: Models.all)
    #expect(try runner.check(file).map(\.caseName) == ["safe", "fork", "tiny"])
    let model = try runner.check("two-phase-commit", options: .init(bounds: ["managers": 3]))
    #expect(model[0].counts.distinct == 288)
    let unmet = #expect(throws: UnmetCheck.self) {
      try runner.check(file, case: "fork", set: ["quorum": "3"])
    }
    let undecided = #expect(throws: UnmetCheck.self) {
      try runner.check(file, options: .init(maxStates: 10))
    }
    for (error, exit) in [(unmet, ExitCode.unmet), (undecided, .inconclusive)] {
      let command = try #require(error?.description.firstMatch(of: /replay: nocturne (.*)/)).1
      #expect(nocturne(command.split(separator: " ").map(String.init)).exit == exit)
    }
    #expect(throws: RunFailure.self) { try runner.check("peterson", case: "fork") }
  }
}
