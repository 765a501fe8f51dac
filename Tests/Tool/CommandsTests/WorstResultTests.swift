import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("'report' has the worst result of its folder")
final class WorstResultTests {
  /// Each line ends in a different way, or leaves another kind of result.
  private static let lines: [(line: String, exit: ExitCode)] = [
    ("run @/v.yaml --case good", .met),
    ("hunt @/v.yaml --case bad --runs \(TestScale.count(20, quick: 4)) --budget 1", .unmet),
    ("check two-phase-commit --bounds managers=2", .met),
    ("run @/broken.yaml", .badInput),
    ("run @/v.yaml --case bad --seeds 1..6 --shard 1/1", .unmet),
    ("hunt @/v.yaml --case good --runs 5", .met),
    ("run @/v.yaml --case bad", .unmet),
    ("run @/v.yaml --case good --seeds 7..8", .met),
    ("run @/v.yaml --case good --set limits.events=3", .inconclusive),
    ("run @/v.yaml --case good --seeds 1..5 --shard 1/2", .met),
    ("hunt @/v.yaml --case bad --runs 40 --shard 1/2", .unmet),
    ("hunt @/v.yaml --case good --runs 10 --shard 1/2", .met),
    ("merge @/4", .unmet),
    ("check two-phase-commit --variant hasty --no-expect", .unmet),
    ("check two-phase-commit --states 5", .inconclusive),
    ("capacity @/c.yaml" + TestScale.input("", quick: " --set formulas.Never=false"), .unmet),
    ("spec check @/Count_good.cfg", .met),
    ("spec check @/Count_bad.cfg --json", .unmet),
    ("spec check @/Count_good.cfg --simulate --walks 2", .inconclusive),
    ("spec check @/Count.tla --config @/broken.yaml", .badInput),
    ("history check @/h.edn", .unmet),
    ("history check @/h.edn --initial 1 --limit 1", .inconclusive),
    ("replay @/v.yaml --case good", .met),
  ]

  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    _ = try folder.file("v.yaml", StatusTests.vote)
    _ = try folder.file("broken.yaml", "name: [")
    _ = try folder.file("Count.tla", SpecCommandTests.module)
    _ = try folder.file("Count_good.cfg", "SPECIFICATION Spec INVARIANT Small")
    _ = try folder.file("Count_bad.cfg", "SPECIFICATION Spec INVARIANT Tiny")
    _ = try folder.file("h.edn", HistoryCommandTests.staleRead)
    _ = try folder.file(
      "c.yaml",
      "name: c\nsystem: replicated-counter\nn: 1\nduration: 1 s\nexpect: {reply.max: at most 1 ms}")
  }

  /// Runs a command line in which `@` stands for the test's folder.
  @discardableResult
  private func call(_ line: String) -> Answer {
    nocturne(line.split(separator: " ").map { String($0).replacing("@", with: folder.path) })
  }

  private func shell(_ script: String) throws {
    let words = ["-ec", "cd \"$0\"; " + script, folder.path]
    try #require(try Subprocess(executable: "/bin/sh", arguments: words).run().exitCode == 0)
  }

  /// Expects the exit code in every format, and a sign of failure exactly if it is not 0.
  private func expect(_ exit: ExitCode, of operands: String, _ comment: String) throws {
    for format in ["html", "json", "markdown", "junit", "csv", "jsonl", "hlog"] {
      let option = ["html": "--out @/page.html", "json": "--json"][format] ?? "--format \(format)"
      let answer = call("report \(operands) \(option)")
      try #require(answer.exit == exit, "\(comment), \(format): \(answer.errors)")
      let text = format == "html" ? try fileText(folder.path + "/page.html") : answer.output
      let looksFailed =
        switch format {
        case "junit": text.contains("<failure")
        case "csv": text.contains(",false\n")
        case "json", "jsonl": text.contains(#""met":false"#)
        default: text.firstMatch(of: /PASSED|FAILED|INCONCLUSIVE/).map { $0.0 != "PASSED" } ?? false
        }
      #expect(looksFailed == (exit != .met), "\(comment), \(format)")
    }
  }

  @Test("Any two results give the worse exit code of their commands, in every format")
  func mixes() throws {
    let all = Self.lines.indices
    let pairs: [(Int, Int)] = TestScale.input(
      all.flatMap { one in all[one...].map { (one, $0) } },
      quick: [(0, 2), (1, 8), (3, 17), (9, 16), (14, 20)])
    let compared: [Int] = TestScale.input([1, 3, 4, 10, 13, 14, 15], quick: [1, 3, 14, 15])
    let used = Set(pairs.flatMap { [$0.0, $0.1] } + compared)
    for (index, (line, exit)) in Self.lines.enumerated() where used.contains(index) {
      let answer = call("\(line) --out @/\(index)")
      try #require(answer.exit == exit, "\(line): \(answer)")
    }
    // A shard that finds nothing has no verdict yet.
    let exits: [ExitCode] = Self.lines.map { line, exit in
      exit == .met && line.contains("--shard") ? .inconclusive : exit
    }
    let order: [ExitCode] = [.badInput, .unmet, .inconclusive, .met]
    for (one, other) in pairs {
      let worst = try #require(order.first { $0 == exits[one] || $0 == exits[other] })
      let comment = "\(Self.lines[one].line); \(Self.lines[other].line)"
      try shell("rm -rf mix; mkdir mix; cp -r \(one)/* mix; cp -r \(other)/* mix")
      try expect(worst, of: "@/mix", comment)
      #expect(call("report @/\(other) @/\(one) --json").exit == worst, "\(comment)")
    }
    for other in compared {
      let answer = call("report @/0 @/\(other) --compare @/0")
      let word = exits[other] == .inconclusive ? "inconclusive" : "failed"
      #expect(answer.exit == exits[other] && answer.output.hasPrefix(word), "\(answer)")
    }
  }

  @Test("A command that was killed or has failed counts until it runs again")
  func unfinished() throws {
    let hunt = "hunt @/v.yaml --case good --runs 5 --out @/r"
    call(hunt)
    let words = ["hunt", folder.path + "/./v.yaml", "--out", folder.path + "/r"]
    UnfinishedCommand(try ArgumentParser.parse(words))?.begin()
    try expect(.inconclusive, of: "@/r", "killed")
    #expect(call(hunt + " --set n=x").exit == .badInput)
    try expect(.badInput, of: "@/r", "refused")
    call(hunt)
    #expect(call("run @/mistyped.yaml --out @/r").exit != .met)
    try expect(.met, of: "@/r", "repeated")
  }

  @Test("A failed module counts until the same files pass with the same options")
  func sameQuestion() throws {
    _ = try folder.file("Count.cfg", "INIT Init NEXT Up")
    try shell("mkdir other; cp Count.tla other; cp Count_good.cfg other/Count.cfg")
    #expect(call("spec check @/Count.tla --out @/r").exit == .unmet)
    for other in [
      "other/Count.tla", "Count.tla --no-deadlock", "Count.tla --config @/Count_good.cfg",
    ] {
      #expect(call("spec check @/\(other) --out @/r").exit == .met)
    }
    #expect(call("spec check @/Mistyped.tla --out @/r").exit == .badInput)
    try expect(.unmet, of: "@/r", "other questions")
    try shell("cp Count_good.cfg Count.cfg")
    call("spec check @/other/../Count.tla --out @/r")
    try expect(.met, of: "@/r", "mended")
    try shell("rm Count.tla")
    call("spec check @/Count.tla --out @/r")
    try expect(.badInput, of: "@/r", "removed")
  }

  @Test(
    "'report' replaces its own file, also after an error, and no file of the user",
    arguments: TestScale.sample(["html", "xml", "md", "csv", "json", "jsonl", "hlog"], quick: 3))
  func ownFiles(suffix: String) throws {
    let path = "\(folder.path)/report.\(suffix)"
    call("spec check @/Count_good.cfg --out @/good")
    call("history check @/h.edn --out @/bad")
    #expect(call("report @/good --out \(path)").exit == .met)
    let green = try fileText(path)
    for (results, exit) in [("bad", ExitCode.unmet), ("missing", .badInput), ("good", .met)] {
      #expect(call("report @/\(results) --out \(path)").exit == exit)
      #expect(try (fileText(path) == green) == (exit == .met), "\(results)")
    }
    for mine in [green + "my note\n", "mine"] {
      try AtomicFile.write(mine, to: path)
      #expect(call("report @/bad --out \(path)").exit == .inputOutput)
      #expect(try fileText(path) == mine)
    }
  }

  @Test("A saved failure keeps its tests when it fails, is known, and is fixed, under any seed")
  func names() throws {
    call("hunt @/v.yaml --case bad --runs 20 --budget 1 --fail-fast 1 --jobs 1 --out @/h")
    try shell("mkdir bugs; cp h/v/hunt/*.original.yaml bugs/a.yaml")
    let saved = try fileText(folder.path + "/bugs/a.yaml")
    func night(_ seed: Int, _ old: String, _ new: String, _ exit: ExitCode) throws -> String {
      try #require(saved.contains(old) && saved.contains(/seeds: \d+/), "\(saved)")
      let text = saved.replacing(old, with: new).replacing(/seeds: \d+/, with: "seeds: \(seed)")
      _ = try folder.file("bugs/a.yaml", text)
      #expect(call("run @/bugs --out @/r").exit == exit)
      let answer = call("report @/r --format junit")
      #expect(answer.exit == exit, "\(answer)")
      return answer.output
    }
    let failed = try night(1_000, "known: false", "known: false", .unmet)
    let known = try night(2_000, "known: false", "known: true", .met)
    let fixed = try night(3_000, "votesOnce: false", "votesOnce: true", .met)
    #expect(failed.contains("'Agreement'><failure") && known.contains("'Agreement'><skipped"))
    #expect(!known.contains("<failure") && !fixed.contains(/<failure|<skipped/))
    func tests(_ xml: String) -> [Substring] { xml.matches(of: /<testcase[^>]*/).map(\.output) }
    #expect(tests(failed) == tests(known) && tests(known) == tests(fixed))
    call("run @/v.yaml --out @/r")
    #expect(Set(tests(call("report @/r --format junit").output)).isSuperset(of: tests(fixed)))
  }
}
