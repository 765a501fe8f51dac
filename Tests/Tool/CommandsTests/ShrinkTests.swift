import NocturneCatalog
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneOutcomes
import NocturneRegistration
import NocturneReporting
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("Shrinking failing runs")
struct ShrinkTests {
  /// A scenario of the folder, with overrides and the property that breaks.
  struct Subject: Sendable, CustomStringConvertible {
    let scenario: String
    let caseName: String?
    let property: String
    var settings: [String] = []
    let seed: UInt64

    var description: String { "\(scenario) \(caseName ?? "") \(seed)" }

    /// Whether it is shrunk outside the slow suite.
    var isQuick: Bool {
      seed == 1 && ["rawBatchTime", "quorumOffByOne", "n=4", nil].contains(caseName)
    }

    var words: [String] {
      ["shrink", scenario, "--seed", "\(seed)", "--property", property]
        + (caseName.map { ["--case", $0] } ?? [])
        + settings.flatMap { ["--set", $0] }
    }

    /// Returns the original run, and the rerunner that has made it.
    func failing(budget: Int = 1_500) throws -> (FailingRun, Rerunner) {
      let arguments = try ArgumentParser.parse(words)
      let input = try LoadedScenario(scenario, arguments, Systems.all)
      var rerunner = Rerunner(input.executor(for: input.cases[0]))
      rerunner.maxRuns = budget
      let run = CandidateRunner.originalRun(
        of: input.cases[0], seed: seed, failing: property, &rerunner)
      return (try #require(run), rerunner)
    }
  }

  /// A three-phase exchange with a Twins leader, signature costs and duplicated messages.
  static let fork = [
    "quorum=2", "unsafe=true", "parameters.payloads=2", "costs={sign.3p: 2 ms, verify.3p: 3 ms}",
    "byzantine=[{nodes: replica 0, behaviours: [{kind: twins, side: [replica 3]}]}]",
    "links.default.duplicate=5 %", "expect={}",
  ]

  /// More nodes, clients and commands, and faulty links.
  static let noise = [
    "n=4", "f=1", "clients.count=3", "clients.load={rate: 20/s, commands: 20}",
    "links.default={delay: {uniform: [1 ms, 20 ms]}, loss: 1 %, duplicate: 3 %, corrupt: 1 %}",
  ]

  static let mutants: [(name: String, property: String)] = [
    ("frozenSequence", "S1"), ("showBeforeDurable", "S2"), ("finalAtOneAnchor", "S2f"),
    ("rawBatchTime", "L2"), ("skipLaneCheck", "L2c"), ("quorumOffByOne", "Agreement"),
    ("skipWAL", "Agreement"), ("skipSignatureCheck", "Validity"),
    ("skipExecutedCheck", "Integrity"),
    ("frozenFloors", "OutcomeUnique"),
  ]

  static let subjects: [Subject] =
    mutants.flatMap { mutant in
      (UInt64(1)...3).map { seed in
        Subject(
          scenario: "noc-mutants", caseName: mutant.name, property: mutant.property, seed: seed)
      }
    }
    + [
      Subject(
        scenario: "noc-mutants", caseName: "frozenSequence", property: "S1", settings: noise,
        seed: 1),
      Subject(
        scenario: "noc-mutants", caseName: "showBeforeDurable", property: "S2", settings: noise,
        seed: 1),
    ]
    + (UInt64(1)...4).map { seed in
      Subject(
        scenario: "three-phase", caseName: "n=4", property: "Agreement", settings: fork, seed: seed)
    } + [Subject(scenario: "noc-quorum-fork", caseName: nil, property: "Agreement", seed: 1)]

  /// A fork of the signed vote, among duplicated messages.
  static let vote = Subject(
    scenario: "signed-vote", caseName: "broken", property: "Agreement",
    settings: ["crypto=ideal", "links.default.duplicate=30 %"], seed: 2)

  @Test(
    "Converting a run into a schedule preserves the violation",
    arguments: TestScale.sample(subjects, quick: 3))
  func script(subject: Subject) throws {
    let (run, trial) = try subject.failing()
    var shrinker = Shrinker(run, trial)
    guard run.steps == nil else { return }
    shrinker.makeSchedule(ofAtMost: .max)
    #expect(shrinker.best.steps != nil)
    #expect(shrinker.best.violation.explanation == run.violation.explanation)
    // With CPU costs, the violation is observed after its step.
    let steps = run.entries.filter { $0.event <= run.violation.step }
    #expect(shrinker.best.entries.count <= steps.count)
    #expect(shrinker.best.scenario.links.allSatisfy { $0.loss ?? .never == .never })
  }

  @Test(
    "A shrunk run is a scenario that passes, and smaller",
    arguments: TestScale.input(subjects.filter(\.isQuick), quick: [vote]))
  func shrunk(subject: Subject) throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "shrunk.yaml")
    let console = CapturedConsole()
    let budget = "\(TestScale.count(1_500, quick: 100))"
    let exit = Command.main(subject.words + ["--out", file, "--budget", budget], console: console)
    #expect(exit == .met, "\(console.errors)")
    let again = CapturedConsole()
    #expect(Command.main(["run", file, "--quiet", "--out", folder.path], console: again) == .met)
    #expect(again.output.hasPrefix("verdict: \(subject.property) violated\n"), "\(again.errors)")
    let replay = CapturedConsole()
    #expect(Command.main(["replay", file], console: replay) == .met)

    // The result is valid, and within the known size.
    let (run, _) = try subject.failing()
    let text = String(decoding: try FileSystem.content(of: file), as: UTF8.self)
    let result = ScenarioFile.load(
      SourceText(name: file, text: text), systems: Systems.all.schemas)
    let scenario = try #require(result.cases.first).scenario
    #expect(result.diagnostics.isEmpty)
    let steps = try #require(scenario.schedule).steps
    #expect(steps.count <= run.entries.count)
    let name = subject.caseName ?? "noc-quorum-fork"
    let sizes = subject.settings == Self.noise ? Self.largestWithLoss : Self.largest
    let size = sizes["\(name) \(subject.seed)"] ?? sizes[name] ?? 0
    #expect(steps.count <= size, "\(steps.count) steps")
    #expect(scenario.nodeCount <= run.scenario.nodeCount)
    let second = try ScenarioRunner(systems: Systems.all).shrink(file).summary
    #expect(second.after == second.before, "a second shrink removes nothing")
  }

  /// The maximum length of each shrunk schedule. On reliable links it skips no message or timer.
  private static let largest = [
    "frozenSequence": 13, "showBeforeDurable": 5, "finalAtOneAnchor": 18, "rawBatchTime": 10,
    "skipLaneCheck": 10, "quorumOffByOne": 30, "skipWAL": 12, "skipSignatureCheck": 5,
    "skipExecutedCheck": 18, "frozenFloors": 35, "n=4": 24, "broken": 10,
    // This fork is shorter only with three replicas, which tolerate no Byzantine one.
    "n=4 2": 26, "noc-quorum-fork": 32,
    // With this seed, only the second pair of requests arrives out of order.
    "skipLaneCheck 3": 24,
  ]
  /// These begin with f = 1, so they keep four replicas.
  private static let largestWithLoss = ["frozenSequence": 34, "showBeforeDurable": 24]

  @Test("Of a shrunk schedule no step can be left out")
  func minimal() throws {
    let noisy = try #require(Self.subjects.first { $0.settings == Self.noise })
    let subject = TestScale.input(noisy, quick: Self.vote)
    var (run, rerunner) = try subject.failing(budget: TestScale.count(1_500, quick: 150))
    var shrinker = Shrinker(run, rerunner)
    var trial = CandidateRunner(for: run, rerunner)
    trial.maxEvents = .max
    shrinker.shrink()
    #expect(shrinker.isFinished)
    let steps = try #require(shrinker.best.steps)
    #expect(steps.count < run.entries.count)
    trial.seed = shrinker.best.seed
    for position in steps.indices {
      var fewer = steps
      fewer.remove(at: position)
      run = shrinker.best
      let still = trial.reproduceFailure(run.scenario, fewer)
      #expect(still == nil, "step \(position + 1)")
    }
  }

  @Test(
    "A cluster shrinks only to the fewest replicas for an f of at least 1",
    arguments: [
      ("n: 10", [4, 7]), ("n: 4", []), ("n: 6", [4]), ("n: 6\nf: 1", []), ("n: 3", [2]),
      ("n: 13\nassumes: {resilience: 5f + 1}", [6, 11]),
      ("n: 9\nf: 1\nassumes: {resilience: 5f - 1}", [4]),
    ])
  func clusters(fields: String, sizes: [Int]) throws {
    let source = SourceText(name: "a", text: "name: a\nsystem: signed-vote\n" + fields)
    let scenario = try #require(ScenarioFile.load(source, systems: Systems.all.schemas).cases.first)
    #expect(scenario.scenario.smallerClusters.map(\.replicas) == sizes)
  }

  @Test("A small budget gives a partial result, marked incomplete")
  func budget() throws {
    let subject = try #require(Self.subjects.first { $0.caseName == "frozenFloors" })
    let console = CapturedConsole()
    let exit = Command.main(subject.words + ["--budget", "12", "--json"], console: console)
    #expect(exit == .met)
    #expect(console.output.contains(#""complete":false"#))
    #expect(console.output.contains(#""property":"OutcomeUnique""#))
  }

  @Test("A formula that was written over several lines is one comment in the file")
  func longFormula() throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "small.yaml")
    let words = ["shrink", "noc-mutants-views", "--case", "carriesLowestView", "--property", "S5"]
    let console = CapturedConsole()
    let options: [String] = TestScale.input(
      ["--budget", "8"], quick: ["--budget", "1", "--crypto", "ideal"])
    #expect(Command.main(words + options + ["--out", file], console: console) == .met)
    let again = CapturedConsole()
    #expect(Command.main(["run", file, "--quiet", "--out", folder.path], console: again) == .met)
    #expect(again.output.hasPrefix("verdict: S5 violated\n"), "\(again.errors)")
  }

  @Test(
    "A partial result is never larger than the original",
    arguments: TestScale.input([1, 2, 3, 5, 8, 40, 60, 80], quick: [8]))
  func stopped(budget: Int) throws {
    var subject = try #require(Self.subjects.first { $0.caseName == "frozenFloors" })
    subject.settings = TestScale.input([], quick: ["crypto=ideal", "clients.load.commands=4"])
    let (run, trial) = try subject.failing(budget: budget)
    var shrinker = Shrinker(run, trial)
    shrinker.shrink()
    #expect(!shrinker.isFinished)
    #expect(shrinker.best.size.steps <= run.size.steps, "\(shrinker.best.size) of \(run.size)")

    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "small.yaml")
    let console = CapturedConsole()
    let words = subject.words + ["--budget", "\(budget)", "--out", file]
    #expect(Command.main(words, console: console) == .met)
    #expect(console.output.contains("has used up its budget"))
    #expect(!console.output.contains("No schedule reproduces"))
    let text = String(decoding: try FileSystem.content(of: file), as: UTF8.self)
    #expect(text.contains("has used up its budget") && !text.contains("has ended"))
  }

  @Test("The default property is the required violation")
  func choice() {
    let console = CapturedConsole()
    let words = [
      "shrink", "noc-mutants", "--case", "quorumOffByOne", "--seed", "1", "--json", "--budget", "5",
    ]
    #expect(Command.main(words, console: console) == .met)
    #expect(console.output.contains(#""property":"Agreement""#))
    let before = #""before":{"nodes":6,"faults":1,"steps":38,"messages":26}"#
    #expect(console.output.contains(before))
  }
}

@Suite("Shrinking more failing runs", .slow)
struct ShrinkTestsSlow {
  @Test(
    "A shrunk run is a scenario that passes, and smaller",
    arguments: ShrinkTests.subjects.filter { !$0.isQuick })
  func shrunk(subject: ShrinkTests.Subject) throws { try ShrinkTests().shrunk(subject: subject) }
}
