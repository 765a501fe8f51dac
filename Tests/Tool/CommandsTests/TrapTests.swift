import NocturneHost
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Traps and the worker process")
final class TrapTests {
  private let folder: TemporaryFolder
  private let location =
    "replica 1 trapped at step 5 of seed 17, on the input: counted total 1 from replica 0"
  private let formula = "formulas: {Never: 'G !counted(total: 1)'}"

  init() throws { folder = try TemporaryFolder() }

  private func scenario(_ system: String, _ fields: String = "") throws -> String {
    try folder.file(
      "\(system).yaml", "name: \(system)\nsystem: \(system)\ncrypto: ideal\nseeds: 1..50\n" + fields
    )
  }

  @Test(
    "A sweep names the seeds that trap, and keeps the others",
    arguments: ["overflow", "recursion"], TestScale.sample(["3", "1"], quick: 1))
  func sweep(system: String, jobs: String) throws {
    let words =
      try [
        "run", scenario("small"), scenario(system), "--jobs", jobs, "--out", folder.path,
      ] + TestScale.input([], quick: ["--seeds", "16..31"])
    let outcome = try runFixtureProgram(words, backtrace: system == "overflow")
    #expect(outcome.exitCode == 1)
    let others = TestScale.count(48, quick: 14)
    for text in [location, "\(others) ran to the end, 2 trapped", "--seed 17"] {
      #expect(outcome.outputText.contains(text))
    }
    let hasLine = outcome.outputText.contains(/arithmetic\s+overflow\s+in\s+Fragile\.swift:15/)
    #expect(hasLine == (system == "overflow"))
    #expect(outcome.outputText.ranges(of: "small, seeds").count == 1, "no output is repeated")
    #expect(outcome.errorText.ranges(of: "starting again").count == 1)
    #expect(
      try runFixtureProgram(["report", folder.path, "--out", folder.path + "/r.html"]).exitCode == 1
    )
  }

  @Test("A single run names its trap, its story and its replay command")
  func singleRun() throws {
    let file = try scenario("overflow")
    let outcome = try runFixtureProgram(["replay", file, "--seed", "17"], backtrace: false)
    #expect(outcome.exitCode == 1 && outcome.outputText.contains(location))
    #expect(outcome.outputText.contains(/r0 sends counted(.|\n)*r1 .*traps/), "it has a story")
    #expect(outcome.outputText.contains("replay: nocturne replay \(file) --seed 17"))
  }

  @Test("A trap is shrunk to a file that traps again")
  func shrinking() throws {
    let file = folder.path + "/shrunk.yaml"
    let words = try [
      "shrink", scenario("overflow"), "--seed", "17", "--budget", "30", "--out", file,
    ]
    #expect(try runFixtureProgram(words, backtrace: false).exitCode == 0)
    let again = try runFixtureProgram(["run", file, "--out", folder.path], backtrace: false)
    #expect(again.exitCode == 1 && again.outputText.contains("replica 1 trapped"))
  }

  @Test("A hunt finds what a trap needs, and tells its shrunk run")
  func huntedTrap() throws {
    let file = try scenario(
      "restless", "duration: 200 ms\nformulas: {Heard: 'F counted(total: 1)'}")
    let words = ["hunt", file, "--runs", "100", "--budget", "40", "--json", "--out", folder.path]
    let outcome = try runFixtureProgram(words, backtrace: false)
    let bugs = try JSON(parsing: Array(outcome.outputText.utf8.filter { $0 != 10 }))
      .values(at: "violations.*").filter { $0.texts(at: "property") == ["NoTrap"] }
    let bug = try #require(bugs.first)
    #expect(outcome.exitCode == 1 && bug.texts(at: "needs.*").count == 1)
    #expect(bug.texts(at: "explanation")[0].contains(/counts backwards in Fragile\.swift:\d+/))
  }

  @Test("The message and the lines come from what Swift prints")
  func site() {
    func site(_ printed: [Substring], _ reason: String, _ frames: String...) -> TrapSite {
      let report =
        ["*** \(reason) ***", "", "Thread 2 crashed:", ""] + frames + ["", "Registers:"]
      return TrapSite(printed: printed, backtrace: report.joined(separator: "\n"))
    }
    let step = "  1 [ra] 0x55a0 Replica.step(_:_:) + 480 in tool at /a b/Replica.swift:15:9"
    let engine = "  2 [ra] 0x55b0 f() + 4 in tool at /n/SimulatedNodes+Steps.swift:39:18"
    let inner = "  0 [inlined] [system] 0x55a0 specialized Array.subscript.getter in tool at //<c>"
    let crash = "Program crashed: Illegal instruction"
    let sites = [
      site([], "Swift runtime failure: arithmetic overflow", inner, step, engine),
      site(["log", "Swift/Array.swift:692: Fatal error: Index out of range"], crash, inner, step),
      site([], crash, inner, step, engine),
      site([], crash, step, step, "...", "52000 [ra] 0x1 main + 1 in tool at /n/main.swift:3"),
      TrapSite(printed: ["Own/Replica.swift:15: Precondition failed: no vote"], backtrace: ""),
    ]
    #expect(sites.allSatisfy { $0.places == ["Replica.swift:15"] })
    #expect(
      sites.map(\.message) == [
        "arithmetic overflow", "Index out of range", "a check has failed in Array.subscript.getter",
        "stack overflow", "Precondition failed: no vote",
      ])
  }

  @Test("Shrinking skips the candidates that trap")
  func candidates() throws {
    let outcome = try runFixtureProgram(["shrink", scenario("small", "n: 6\n" + formula)])
    #expect(outcome.exitCode == 0 && outcome.outputText.contains("nodes: 6 before, 4 after"))
  }

  @Test("A search that traps fails with a diagnostic", arguments: ["1", "3"])
  func search(workers: String) throws {
    let file = try scenario("small", "n: 2\n" + formula)
    let words = ["check", file, "--workers", workers, "--json", "--out", folder.path]
    let outcome = try runFixtureProgram(words, backtrace: false)
    #expect(outcome.exitCode == 1 && outcome.outputText.contains(#""code":"trapped""#))
    #expect(outcome.errorText.contains("replay: nocturne check \(file)"))
  }

  @Test("A search that traps keeps the other cases, and no earlier pass hides it")
  func storedSearch() throws {
    func check(n: Int, _ options: String...) throws -> Int {
      let fields =
        "cases: [{name: a, set: {n: \(n)}}, {name: b}]\ncheck: {budgets: {duplicate: 0}}\n"
        + formula.replacing("1", with: "2")
      return try runFixtureProgram(
        ["check", scenario("small", fields), "--out", folder.path] + options, backtrace: false
      ).exitCode
    }
    func storedExitCodes() -> [Int32] {
      ResultRow.all(below: folder.path, { _ in }).map(\.exit.rawValue).sorted()
    }
    #expect(try check(n: 4, "--case", "a") == 0)
    #expect(try check(n: 2, "--case", "a") == 1)
    // The earlier pass, the error of the command, and the search that it has left unfinished.
    #expect(storedExitCodes() == [0, 1, 2])
    #expect(try check(n: 2) == 1)
    #expect(storedExitCodes() == [0, 0, 1, 2])
  }

  /// An orphaned worker would keep the output pipe open, and would finish its sweep.
  @Test("A signal to the supervisor stops the worker", arguments: [("TERM", 2), ("KILL", 137)])
  func signal(name: String, exitCode: Int) throws {
    let script = """
      "$0" run "$1" --seeds 1..1000000 --jobs 1 --out "$2" &
      until [ -e "$2"/small/*.plan.bin ] || ! kill -0 $!; do sleep 0.05; done
      kill -\(name) $!; wait $!
      """
    let arguments = try ["-c", script, fixtureProgram(), scenario("small"), folder.path]
    let outcome = try Subprocess(executable: "/bin/bash", arguments: arguments).run()
    #expect(outcome.exitCode == exitCode && !outcome.outputText.contains("are met"))
    #expect(outcome.errorText.contains("interrupted") == (name == "TERM"))
  }
}
