import NocturneCatalog
import NocturneDiagnostics
import NocturneFaults
import NocturneRegistration
import NocturneScenarios
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Shrinking liveness failures")
struct ShrinkLivenessTests {
  /// A failing run, and how small it becomes.
  struct Subject: Sendable, CustomStringConvertible {
    let words: [String]
    let property: String
    let verdict: String
    /// The maximum length of the shrunk schedule.
    let steps: Int
    /// Whether the repaired ledger meets the deadline for any GST.
    var isFair = true

    var description: String { "\(words.joined(separator: " ")) \(property)" }

    static func allFaults(
      _ mutant: String, _ seed: UInt64, _ property: String, _ verdict: String, steps: Int,
      _ more: String...
    ) -> Subject {
      let file = Path.join(
        ReferenceTests.root, "Tests/Fixtures/ScenarioFiles/Runs/consensus-faults.yaml")
      return Subject(
        words: [file, "--case", "n4", "--seed", "\(seed)", "--set", "mutant=\(mutant)"] + more,
        property: property, verdict: verdict, steps: steps)
    }
  }

  static let subjects: [Subject] = [
    .allFaults("neverRetry", 4, "L1t", "violated", steps: 2),
    .allFaults("neverRetry", 4, "L1", "presumably-violated", steps: 2),
    .allFaults("neverViewChange", 4, "L1t", "violated", steps: 60),
    // A schedule loses the messages in flight at GST, so the links must allow loss.
    .allFaults(
      "noViewTimer", 22, "L1t", "violated", steps: 200, "--set", "links.default.loss=0.01 %"),
    Subject(
      words: ["noc-mutants", "--case", "unboundedBackoff", "--seed", "1"], property: "L1t",
      verdict: "violated", steps: 7, isFair: false),
  ]

  /// A single replica, whose client sends each request only once over a lossy link.
  static let shortRun = Subject(
    words: [
      "noc-mutants", "--case", "neverRetry", "--seed", "1", "--crypto", "ideal", "--budget", "60",
      "--set", "clients.load.commands=3", "--set", "liveness={after: 2 s, within: 2 s}",
      "--set", "duration=5 s",
    ], property: "L1", verdict: "presumably-violated", steps: 2)

  @Test(
    "The schedule ends at GST, and the repaired ledger recovers from there",
    arguments: [TestScale.input(subjects[0], quick: shortRun)])
  func healed(subject: Subject) throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "shrunk.yaml")
    let console = CapturedConsole()
    let words = ["shrink"] + subject.words + ["--property", subject.property, "--out", file]
    #expect(Command.main(words, console: console) == .met, "\(console.errors)")
    let again = CapturedConsole()
    #expect(Command.main(["run", file, "--quiet", "--out", folder.path], console: again) == .met)
    let line = "verdict: \(subject.property) \(subject.verdict)\n"
    #expect(again.output.hasPrefix(line), "\(again.errors)")

    let text = String(decoding: try FileSystem.content(of: file), as: UTF8.self)
    let result = ScenarioFile.load(
      SourceText(name: file, text: text), systems: Systems.all.schemas)
    #expect(result.diagnostics.isEmpty)
    let schedule = try #require(result.cases.first?.scenario.schedule, "\(text)")
    #expect(schedule.steps.last?.action == .heal)
    #expect(schedule.continuesAfterLastStep)
    #expect(schedule.steps.count <= subject.steps, "\(schedule.steps.count) steps in\n\(text)")

    guard subject.isFair else { return }
    // The mutant must cause the failure, not the schedule.
    let repaired = CapturedConsole()
    let mended = ["run", file, "--quiet", "--set", "mutant=none", "--out", folder.path]
    #expect(Command.main(mended, console: repaired) == .unmet)
    #expect(repaired.output.hasPrefix("verdict: \(subject.property) holds\n"), "\(text)")
  }

  @Test("Without a liveness phase, a missed deadline shrinks to a run that only the mutant fails")
  func deadline() throws {
    let count = TestScale.count(2, quick: 1)
    let folder = try TemporaryFolder()
    let original = try folder.file(
      "deadline.yaml",
      """
      name: deadline
      system: nocturne
      crypto: ideal
      mutant: neverViewChange
      clients: {count: \(count), load: {rate: 10/s, commands: \(count), start: 200 ms}}
      parameters: {requestTimeout: 100 ms, retry: 100 ms}
      links: {default: {delay: 1 ms, loss: 10 %}}
      crashes: [{node: replica 0, at: 50 ms}]
      pauses: [{node: replica 2, at: 10 ms, until: 90 ms}]
      gst: 100 ms
      delta: 10 ms
      duration: 2 s
      formulas: {Quick: "forall m: G (submitted(command: m) -> F[<=1s] outcome(command: m))"}
      properties: [Quick]
      """)
    let file = Path.join(folder.path, "shrunk.yaml")
    let words = ["shrink", original, "--seed", "1", "--out", file]
    let budget: [String] = TestScale.input([], quick: ["--budget", "30"])
    #expect(Command.main(words + budget, console: CapturedConsole()) == .met)
    let text = String(decoding: try FileSystem.content(of: file), as: UTF8.self)
    for kept in ["gst: 100 ms", "delay: 1 ms", "requestTimeout: 100 ms", "crashes:"] {
      #expect(text.contains(kept), "\(text)")
    }
    for absent in ["schedule:", "pauses:", "loss:"] { #expect(!text.contains(absent), "\(text)") }
    for (mutant, verdict) in [("neverViewChange", "violated"), ("none", "holds")] {
      let console = CapturedConsole()
      _ = Command.main(
        ["run", file, "--quiet", "--set", "mutant=\(mutant)", "--out", folder.path],
        console: console)
      #expect(console.output.hasPrefix("verdict: Quick \(verdict)\n"), "\(text)")
    }
  }
}

@Suite("Shrinking liveness failures, slow", .slow)
struct ShrinkLivenessTestsSlow {
  @Test("The other mutants shrink too", arguments: ShrinkLivenessTests.subjects.dropFirst())
  func healed(subject: ShrinkLivenessTests.Subject) throws {
    try ShrinkLivenessTests().healed(subject: subject)
  }
}
