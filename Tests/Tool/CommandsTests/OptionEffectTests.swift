import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// Adds every option of the table to command lines of every kind. `@` stands for the test's folder.
@Suite("Every option takes effect or is refused")
struct OptionEffectTests {
  private static let lines = [
    "run @/v.yaml --out @/o", "run @/v.yaml --json --out @/o", "run @/v.yaml --emit digests",
    "run @/v.yaml --shard 1/2 --out @/o", "replay @/v.yaml --case bad",
    "replay @/v.yaml --case bad --json",
    "replay @/r/v/main/good/1-4", "merge @/s --out @/o", "report @/r --out @/o/report",
    "report @/r --compare @/r", "results list --out @/r", "shrink @/v.yaml --case bad --budget 3",
    "check two-phase-commit --out @/o",
    "check two-phase-commit --search random --walks 5 --out @/o",
    "check two-phase-commit --graph @/o/g.dot",
    "check two-phase-commit --explore", "list --mutants", "list --mutants --json",
    "list --propositions three-phase",
    "new scenario a --folder @/o", "ltl check G!p", "ltl eval G!p --cycle -",
    "ledger @/s", "ltl eval G!p --finite p", "ltl equivalent G!p q",
    "ltl batch @/t.csv", "audit @/s", "history check @/h.edn", "claims MTR-037",
    "hunt @/v.yaml --case known --runs 40 --out @/o",
    "capacity @/c.yaml --report --out @/o",
    "explain S2f", "spec parse @/Count.tla", "spec check @/Count.tla",
  ]

  /// Values that differ from the defaults. Options without one get a value by their form.
  private static let values = [
    "seeds": "2..3", "case": "good", "set": "n=5", "variant": "published", "bounds": "managers=2",
    "emit": "marks",
    "shard": "1/2", "property": "Consistent", "memory": "1 MiB", "time": "1 min", "states": "5",
    "compare": "@/r",
    "checkpoint-every": "1 s", "seed": "3", "dialect": "spin",
    "propositions": "three-phase", "parameters": "three-phase",
  ]

  /// Options whose effect these lines cannot show, with the start of those lines. Other tests cover
  /// them.
  private static let unseen = [
    "jobs": "", "workers": "check two-phase-commit --out|spec check",
    "spill": "check two-phase-commit --out|spec check",  // Speed and memory.
    "quiet": "run @/v.yaml --json",  // Progress on a terminal.
    "states": "spec check", "memory": "spec check", "time": "spec check",  // Large models.
    "verbose": "replay",  // Violations.
    "json": "ltl batch",  // Errors; the answers are always JSON.
  ]

  private func words(_ option: Option) -> [String] {
    if option.kind == .flag { return ["--" + option.name] }
    let value =
      switch option.form {
      case .word(let words), .words(let words): words[words.count - 1]
      case .path: "@/o/" + option.name
      case .letters: "p"
      default: "1"
      }
    return ["--" + option.name, Self.values[option.name] ?? value]
  }

  private func contents(_ path: String) -> [String] {
    guard let names = try? FileSystem.entryNames(in: path) else {
      return [(try? fileText(path)) ?? ""]
    }
    return names.flatMap { [$0] + contents(path + "/" + $0) }
  }

  @Test(
    "An option changes the exit code, the output or the files",
    arguments: TestScale.input(
      lines,
      quick: ["run @/v.yaml --emit digests", "ltl eval G!p --cycle -", "history check @/h.edn"]))
  func effect(line: String) throws {
    let folder = try TemporaryFolder()
    let root = folder.path
    let known = "{name: known, set: {parameters.votesOnce: false}, expect: {Agreement: violated}}"
    let file = try folder.file(
      "v.yaml", StatusTests.vote.replacing("cases: [", with: "cases: [\(known), "))
    _ = try folder.file(
      "c.yaml",
      "name: c\nsystem: replicated-counter\nn: 1\nduration: 1 s\nexpect: {reply.max: at most 1 ms}")
    _ = try folder.file("t.csv", "formula,prefix,cycle\nG!p,p,p\n")
    _ = try folder.file("h.edn", HistoryCommandTests.staleRead)
    _ = try folder.file("Count.tla", SpecCommandTests.module)
    _ = try folder.file("Count.cfg", "\\* expect: verdict=deadlock\nSPECIFICATION Spec")
    if line.contains("@/r") { _ = nocturne(["run", file, "--out", root + "/r"]) }
    if line.contains("@/s") { _ = nocturne(["run", file, "--shard", "1/1", "--out", root + "/s"]) }
    func observe(_ words: [String]) throws -> [String] {
      try FileSystem.remove(root + "/o")
      let answer = nocturne(words.map { $0.replacing("@", with: root) })
      return ["\(answer.exit)", answer.output, answer.errors] + contents(root + "/o")
    }
    let base = line.split(separator: " ").map(String.init)
    let plain = try observe(base)
    try #require(["met", "unmet", "inconclusive"].contains(plain[0]), "\(plain[2])")
    try #require(try observe(base) == plain, "the line alone must always give the same")
    for option in Program.shipped.options(of: try ArgumentParser.parse(base).command) {
      // The second process of `--verify` would be this test program.
      let starts = Self.unseen[option.name]?.split(separator: "|", omittingEmptySubsequences: false)
      if option.name == "verify" || starts?.contains(where: line.hasPrefix) == true { continue }
      let isIgnored = try observe(base + words(option)) == plain
      #expect(!isIgnored, "--\(option.name)")
    }
  }

  @Test("Every command with options is walked, unless it measures time or needs Go")
  func coverage() {
    for command in Command.allCases
    where Program.shipped.options(of: command).count > 1 && ![.bench, .build].contains(command) {
      #expect(Self.lines.contains { $0.hasPrefix(command.rawValue + " ") }, "\(command)")
    }
  }

  @Test("An override wins over the values of 'check.with'")
  func override() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("v.yaml", "name: v\nsystem: signed-vote\ncheck: {with: {n: 4}}")
    let graph = folder.path + "/g.dot"
    _ = nocturne(["check", file, "--set", "n=5", "--graph", graph, "--states", "1"])
    #expect(try fileText(graph).contains("replica 4"))
  }
}
