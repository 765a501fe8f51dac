import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// Each of n replicas counts 1 `start`, n `greetings` and 0 to 9 `dice`. So the sums are n and n².
private enum Census: System {
  @Canonical @Labelled
  enum Message: Labelled { case unused }
  @Canonical @Labelled @Facts
  enum Fact: Facts { case started(count: Int) }

  @Canonical
  struct Replica: Forging {
    let count: Int

    mutating func step(_ input: Input<Census>, _ context: inout Context<Census>) {
      context.measure(.count("starts"))
      context.measure(.count("greetings", by: UInt32(count)))
      let pips = UInt32(context.choose(10))
      context.measure(.count("dice", by: pips))
      context.observe(.started(count: count))
    }

    func signableMessages(given _: [Message], _: inout Context<Census>) -> [Message] { [] }
  }

  static let entry = SystemEntry(
    replicated: "census", about: "", replica: { _, keys in Replica(count: keys.count) }
  ).reporting(counters: ["starts", "greetings", "dice", "others"])
}

/// A scenario of `Census`, and the folder of its results.
private struct CensusScenario: ~Copyable {
  let folder: TemporaryFolder
  let file, results: String

  init(_ text: String) throws {
    let folder = try TemporaryFolder()
    file = try folder.file("census.yaml", "name: census\nsystem: census\ncrypto: ideal\n" + text)
    results = folder.path + "/results"
    self.folder = folder
  }

  func command(_ words: String...) -> Answer { command(words) }

  func command(_ words: [String]) -> Answer {
    let console = CapturedConsole()
    let exit = Command.main(words, console: console, systems: [Census.entry])
    return (
      exit, console.output.split(whereSeparator: \.isWhitespace).joined(separator: " "),
      console.errors
    )
  }

  func run(_ options: String...) -> Answer { command(["run", file, "--out", results] + options) }

  /// The exit code and the page of `report`.
  func page() throws -> (exit: ExitCode, html: String) {
    let path = folder.path + "/page.html"
    return (command("report", results, "--out", path).exit, try fileText(path))
  }
}

@Suite("The figures of a paper")
struct PaperFigureTests {
  private static func paper(_ figure: String, says: String, _ mark: String) -> String {
    "paper: {\(figure): {says: \(says), source: Census 1, mark: \(mark), why: our reason}}\n"
  }

  @Test(
    "Every report shows a mark if and only if the run confirms it",
    arguments: [
      ("chosen", "follows from inputs that we chose"), ("emerges", "emerges"),
      ("contradicted", "contradicted"),
    ],
    TestScale.sample(
      [("16", true), ("15 +- 1", true), ("above 16", false), ("20 +- 3", false), ("9", false)],
      quick: 2))
  func marks(mark: (word: String, text: String), paper: (says: String, agrees: Bool)) throws {
    let scenario = try CensusScenario(Self.paper("counters.greetings", says: paper.says, mark.word))
    let isConfirmed = paper.agrees != (mark.word == "contradicted")
    let exit = isConfirmed ? ExitCode.met : .unmet
    let summary = scenario.run()
    let full = scenario.run("--verbose")
    let json = scenario.run("--json")
    let replay = scenario.command("replay", scenario.results + "/census/main/default/1")
    let page = try scenario.page()
    #expect([summary.exit, full.exit, json.exit, replay.exit, page.exit].allSatisfy { $0 == exit })
    for text in [summary.output, full.output, replay.output, page.html] {
      #expect(text.contains("Census 1 says"))
      #expect(text.contains(mark.text) == isConfirmed)
      #expect(text.contains("NOT CONFIRMED") != isConfirmed)
    }
    for text in [full.output, json.output, page.html] {
      #expect(text.contains("our reason") == isConfirmed)
    }
    #expect(json.output.contains(isConfirmed ? "\"mark\":\"\(mark.text)\"" : "\"mark\":null"))
    let junit = scenario.command("report", scenario.results, "--format", "junit").output
    #expect(junit.contains("paper counters.greetings'><failure") != isConfirmed)
  }

  @Test("A figure without a value confirms no mark", arguments: ["emerges", "contradicted"])
  func missingValue(mark: String) throws {
    let answer = try CensusScenario(Self.paper("counters.starts/others", says: "1", mark)).run()
    #expect(answer.exit == .unmet && answer.output.contains("the figure has no value"))
  }

  @Test(
    "Seeds that differ confirm no mark, in shards too",
    arguments: TestScale.sample(["emerges", "contradicted"], quick: 1))
  func seeds(mark: String) throws {
    // The four dice give 0 to 36, and 18 on average.
    let scenario = try CensusScenario(
      "seeds: 1..20\n" + Self.paper("counters.dice", says: "at least 18", mark))
    for shard in ["1/2", "2/2"] { _ = scenario.run("--shard", shard) }
    let merged = scenario.command("merge", scenario.results, "--out", scenario.results)
    #expect(merged.exit == .unmet && merged.output.contains("NOT CONFIRMED"))
    let says = mark == "emerges" ? "at most 36" : "above 36"
    #expect(scenario.run("--set", "paper.counters.dice.says=\(says)").exit == .met)
  }

  @Test("A case replaces single fields, and --set changes the verdict")
  func cases() throws {
    let scenario = try CensusScenario(
      Self.paper("counters.starts", says: "4", "chosen") + """
        cases:
          - {name: four}
          - {name: seven, set: {n: 7}, paper: {counters.starts: {mark: contradicted}}}
        """)
    #expect(scenario.run().exit == .met)
    #expect(scenario.run("--set", "n=4").exit == .unmet)
    #expect(scenario.run("--set", "n=4", "--set", "paper=off").exit == .met)
  }

  @Test("A shrunk scenario has no figures of a paper and no scaling")
  func shrinking() throws {
    let scenario = try CensusScenario(
      Self.paper("counters.starts", says: "7", "chosen") + """
        formulas: {Never: "G !started(count: _)"}
        sweep: {n: [4, 7, 10]}
        scaling: {against: n, figures: {counters.starts: {exponent: 1}}}
        """)
    let path = scenario.folder.path + "/small.yaml"
    let answer = scenario.command(
      "shrink", scenario.file, "--case", "n=7", "--seed", "1", "--out", path)
    #expect(answer.exit == .met, "\(answer.errors)")
    let text = try fileText(path)
    #expect(!text.contains("paper:") && !text.contains("scaling:"))
  }
}

@Suite("Scaling")
struct ScalingTests {
  private static func scaling(_ figure: String, _ exponent: String) -> String {
    """
    sweep: {n: [4, 8, 16]}
    scaling: {against: n, figures: {\(figure): {exponent: \(exponent), paper: log n}}}

    """
  }

  @Test(
    "The fitted exponent decides the exit code of run and report",
    arguments: TestScale.sample(
      [
        ("counters.starts", "1", 1_000, true), ("counters.greetings", "1.9 +- 0.1", 2_000, true),
        ("counters.starts/greetings", "at most -1", -1_000, true),
        ("counters.greetings", "1.0 +- 0.999", 2_000, false),
        ("counters.starts", "above 1", 1_000, false),
        ("counters.starts/greetings", "1", -1_000, false),
      ], quick: 2))
  func exponents(figure: String, expected: String, fitted: Int, isMet: Bool) throws {
    let scenario = try CensusScenario(Self.scaling(figure, expected))
    let json = scenario.run("--json")
    let page = try scenario.page()
    #expect(json.exit == (isMet ? .met : .unmet) && page.exit == json.exit)
    #expect(json.output.contains("\"exponentMilli\":\(fitted),"))
    // From n = 4 to 16, log n doubles.
    #expect(json.output.contains("\"paperExponentMilli\":500,"))
    #expect(page.html.contains("log-log") && page.html.contains("log n: exponent 0.500"))
    #expect(scenario.run().output.contains("but the scenario expects") != isMet)
    let folder = scenario.results + "/census/main/n=8/1"
    #expect(scenario.command("replay", folder).exit == json.exit)
  }

  @Test("Each named case has its own curve and exponent")
  func cases() throws {
    let scenario = try CensusScenario(
      Self.scaling("counters.starts", "1") + """
        cases:
          - {name: right}
          - {name: wrong, scaling: {figures: {counters.starts: {exponent: 2}}}}
        """)
    let answer = scenario.run()
    #expect(answer.exit == .unmet)
    #expect(answer.output.contains("(wrong) has the exponent 1.000 for n = 4 to 16, but"))
    #expect(answer.output.contains("(right) has the exponent 1.000 for n = 4 to 16; the paper"))
    #expect(scenario.run("--set", "scaling.figures.counters.starts.exponent=1").exit == .met)
  }

  @Test("Too few points are not checked, until report joins them")
  func fewPoints() throws {
    let text = Self.scaling("counters.starts", "2")
    let scenario = try CensusScenario(text)
    let other = try CensusScenario(text)
    let answers =
      ["n=4", "n=8", "n=16"].map { scenario.run("--case", $0) }
      + [other.run("--set", "n=7"), other.run("--set", "sweep.n=[4, 7]", "--quiet")]
    for answer in answers {
      #expect(answer.exit == .inconclusive)
      #expect(!answer.output.contains("PASSED"))
    }
    #expect(try scenario.page().exit == .unmet)
  }

  @Test("A figure that is 0 has no exponent, and a limit leaves it undecided")
  func noExponent() throws {
    let zero = try CensusScenario(Self.scaling("counters.others", "0 +- 1")).run()
    #expect(zero.exit == .unmet && zero.output.contains("no positive value in case n=4"))
    let scenario = try CensusScenario(Self.scaling("counters.starts", "1"))
    #expect(scenario.run("--set", "limits.events=9").exit == .inconclusive)
  }

  @Test(
    "Mistakes get a diagnostic",
    arguments: [
      ("sweep={}", "conflicting-fields"), ("scaling.against=f", "conflicting-fields"),
      ("scaling.figures={}", "no-effect"), ("scaling.figures={a: {}}", "unknown-expectation"),
      ("scaling.figures.counters.starts.exponent=fast", "bad-value"),
      ("scaling.figures.counters.starts.paper=log", "unknown-word"),
      ("scaling.figures.counters.starts/dice.paper=n", "missing-field"),
      ("paper={events: {says: 1}}", "missing-field"),
    ])
  func diagnostics(setting: String, code: String) throws {
    let answer = try CensusScenario(Self.scaling("counters.starts", "1")).run("--set", setting)
    #expect(answer.exit == .badInput && answer.errors.contains("[\(code)]"), "\(answer.errors)")
  }

  @Test(
    "A sweep that no line can be fitted to is refused",
    arguments: [("n", "[4, 8]", "out-of-range"), ("duration", "[1 s, 2 s, 3 s]", "bad-value")])
  func sweeps(field: String, values: String, code: String) throws {
    let answer = try CensusScenario(
      "sweep: {\(field): \(values)}\nscaling: {against: \(field), figures: {events: {exponent: 1}}}"
    ).run()
    #expect(answer.exit == .badInput && answer.errors.contains("[\(code)]"), "\(answer.errors)")
  }
}
