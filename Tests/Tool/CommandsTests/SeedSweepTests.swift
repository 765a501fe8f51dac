import NocturneDeterminism
import NocturneOutcomes
import NocturneReporting
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Seed sweeps")
final class SeedSweepTests {
  private let folder: TemporaryFolder
  private let file: String
  /// The end of a sweep in which several seeds of the broken vote fail.
  private let lastSeed = TestScale.count(60, quick: 30)

  private let broken = "parameters.votesOnce=false"

  /// Correct as written. If the replicas vote twice, seeds 2, 8, 11, 12 and others fork.
  static let scenario = """
    name: swarm
    system: signed-vote
    crypto: ideal
    formulas: {Agreement: "G (count v: decided(value: v) <= 1)", Valid: "G !decided(value: 7)"}
    links:
      default: {delay: {uniform: [1 ms, 20 ms]}}
      leader: {from: replica 0, delay: 1 ms}
    byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
    crashes: [{node: replica 3, at: 1 s}]
    draw:
      crashes.0: {chance: 50 %}
      links.leader.delay: {between: [1 ms, 2 ms]}
    """

  init() throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "swarm.yaml")
    try AtomicFile.write(Self.scenario, to: file)
    self.folder = folder
    self.file = file
  }

  private func run(_ words: String...) -> (exit: ExitCode, output: String, errors: String) {
    let console = CapturedConsole()
    let exit = Command.main(
      ["run", file, "--out", Path.join(folder.path, "results")] + words, console: console)
    return (exit, console.output, console.errors)
  }

  @Test("One job and several give the same document")
  func jobs() {
    let words = [
      "--seeds", "1..\(TestScale.count(lastSeed, quick: 12))", "--each", "--json", "--set", broken,
    ]
    let documents = TestScale.input([1, 2, 5], quick: [1, 5]).map { jobs in
      let console = CapturedConsole()
      _ = Command.main(
        ["run", file, "--jobs", "\(jobs)", "--out", folder.path] + words, console: console)
      return console.output
    }
    #expect(Set(documents).count == 1)
    #expect(documents[0].contains("\"drawn\":{\"crashes.0\":\"off\""))
  }

  @Test("'--fail-fast' stops at the same seed for any number of jobs")
  func failFast() throws {
    let all = run("--seeds", "1..\(lastSeed)", "--json", "--set", broken)
    #expect(all.exit == .unmet)
    let failing = all.output.split(separator: "{\"seed\":").dropFirst()
      .compactMap { $0.split(separator: ",").first.flatMap { UInt64($0) } }
    try #require(failing.count > 5)
    var documents: [String] = []
    for jobs in ["1", "3"] {
      let some = run(
        "--seeds", "1..\(lastSeed)", "--json", "--set", broken, "--fail-fast", "2",
        "--jobs", jobs)
      #expect(some.exit == .unmet)
      #expect(some.output.contains("\"to\":\(lastSeed),\"count\":\(failing[1]),"))
      #expect(some.output.contains("\"complete\":false"))
      #expect(some.output.contains("\"violations\":2,"))
      #expect(!some.output.contains("{\"seed\":\(failing[2]),"))
      documents.append(some.output)
    }
    #expect(documents[0] == documents[1])
    let sound = run("--seeds", "1..\(lastSeed)", "--json", "--fail-fast", "2")
    #expect(sound.exit == .met && sound.output.contains("\"complete\":true"))
  }

  @Test(
    "Each case reports its own number of runs; an interrupted case is inconclusive"
  )
  func alone() throws {
    var report = RunReport(
      scenario: "two", reference: "two", scenarioDigest: "", variant: "repaired", crypto: "ideal",
      seeds: SeedRange(1, 20),
      cases: [("a", UInt64(20)), ("b", 10)].map { name, runs in
        var item = CaseReport(name: name, parameters: [])
        item.runs = runs
        return item
      })
    report.hasFailedFast = true
    let text = FullReport(report).text
    #expect(text.contains("1 to 20, 10 to 20 runs of each case\n"))
    #expect(text.contains("Limits: 10 to 20 seeds of each case are samples;"))
    let whole = ScenarioRun.extractCase(report, 0)
    #expect(whole.runs == 20 && !whole.hasFailedFast && whole.outcome == .met)
    #expect(FullReport(whole).text.contains("1 to 20, 20 runs\n"))
    let part = ScenarioRun.extractCase(report, 1)
    #expect(part.runs == 10 && part.hasFailedFast)
    report.isInterrupted = true
    #expect(ScenarioRun.extractCase(report, 0).outcome == .met, "it had ended before")
    #expect(ScenarioRun.extractCase(report, 1).outcome == .inconclusive)
  }

  @Test("A seed draws the same values alone, in a sweep and in a replay")
  func reproducible() throws {
    let sweep = run("--seeds", "1..8", "--each", "--json").output
    for seed in TestScale.sample(Array(1...8), quick: 3) {
      let alone = run("--seed", "\(seed)", "--each", "--json").output
      let part = try #require(
        alone.split(separator: "\"each\":[").last?.split(separator: "]").first)
      #expect(sweep.contains(part))
    }
    let text = run("--seed", "2", "--verbose").output
    #expect(text.contains("Drawn from the seed"))
    let console = CapturedConsole()
    _ = Command.main(["replay", file, "--seed", "2", "--verbose"], console: console)
    #expect(console.output == text)
    let settings = try String(
      decoding: FileSystem.content(
        of: Path.join(folder.path, "results/swarm/main/default/2/run.txt")), as: UTF8.self)
    let delay = try #require(
      text.split(separator: "\n").first { $0.contains("  links.leader.delay ") })
    let value = try #require(delay.split(separator: " ").dropFirst().first)
    #expect(settings.contains("links.leader.delay = \(value) ms"))
  }

  @Test("Three failing seeds of a sweep get their own folders")
  func kept() throws {
    _ = run("--seeds", "1..\(lastSeed)", "--set", broken)
    let names = try FileSystem.entryNames(
      in: Path.join(folder.path, "results/swarm/main/\(broken)"))
    #expect(names.count == 4 && names.contains("1-\(lastSeed)"))
  }

  @Test("An uncaught canary fails the sweep")
  func canary() throws {
    let canary =
      "canary: {set: {parameters.votesOnce: false}, seeds: 1..\(TestScale.count(30, quick: 12)), breaks: Agreement}\n"
    try AtomicFile.write(Self.scenario + "\n" + canary, to: file)
    let caught = run("--seeds", "1..3", "--verbose")
    #expect(caught.exit == .met)
    #expect(caught.output.contains("Canary caught: \(broken) violates Agreement with seed "))
    let single = run("--seed", "1")
    #expect(single.exit == .met && !single.output.contains("anary"), "one seed is not a sweep")
    // The same canary, of a property that the second vote does not break.
    try AtomicFile.write(
      Self.scenario + "\n" + canary.replacing("Agreement", with: "Valid"), to: file)
    let missed = run("--seeds", "1..3", "--verbose")
    #expect(missed.exit == .unmet)
    #expect(missed.output.contains("CANARY NOT CAUGHT: \(broken)"))
    #expect(run("--seeds", "1..3").output.contains("The canary \(broken) should fail"))
    let document = run("--seeds", "1..3", "--json").output
    #expect(document.contains("\"canaries\":[{\"case\":\"default\",\"set\":\"\(broken)\","))
    #expect(document.contains("\"caught\":false,\"seed\":null"))
    #expect(document.contains("\"met\":false,\"cases\""))
  }

  @Test("Invalid drawn values stop the sweep with a diagnostic")
  func unfit() throws {
    let text = """
      name: unfit
      system: nocturne
      duration: 3 s
      partitions: [{from: 1 s, until: 2 s, sides: [replica 0, replica 1]}]
      draw:
        partitions.0.sides.0: {oneOf: [replica 0, replica 2]}
        partitions.0.sides.1: {oneOf: [replica 1, replica 2]}
      """
    try AtomicFile.write(text, to: file)
    let result = run("--seeds", "1..40")
    #expect(result.exit == .badInput)
    #expect(result.errors.contains("[overlapping-sides]"))
    #expect(result.errors.contains("draws values that do not fit together"))
  }
}
