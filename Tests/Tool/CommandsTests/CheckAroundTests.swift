import Testing

@testable import Commands
@testable import Host

@Suite("Checks around a run")
struct CheckAroundTests {
  private static func check(_ words: String...) -> Answer { nocturne(["check"] + words) }

  /// The scripted fork has 48 steps. The third replica's timeout is not needed.
  static let fork = [
    "check", "noc-viewchange-no-carry", "--case", "noPreparedCarry", "--around", "--property",
    "Agreement", "--no-expect",
  ]

  @Test("A shorter run is found, and a simulation repeats it")
  func shorter() throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let console = CapturedConsole()
    #expect(
      Command.main(Self.fork + ["--reduce", "por", "--save", saved], console: console) == .unmet)
    #expect(console.output.contains("around a run of 48 steps"))
    #expect(console.output.contains("a run of 47 steps; none around it is shorter"))
    let run = CapturedConsole()
    #expect(
      Command.main(["run", saved, "--out", folder.path + "/results"], console: run) == .met)
    #expect(run.output.contains("verdict: Agreement violated"))
    Self.expectShortest(["--reduce", "por"])
  }

  static func expectShortest(_ more: [String]) {
    let json = CapturedConsole()
    _ = Command.main(fork + ["--json"] + more, console: json)
    #expect(json.output.contains("\"around\":48"), "\(json.output.prefix(400))")
    #expect(json.output.contains("\"steps\":47"))
  }

  @Test("An injected message may come earlier or be skipped")
  func byzantineNodes() throws {
    let folder = try TemporaryFolder()
    let (saved, shorter) = (folder.path + "/saved.yaml", folder.path + "/shorter.yaml")
    let found = Self.check(
      "noc-pipeline-large", "--case", "forging-primary", "--reduce", "hints", "--set",
      "mutant=quorumOffByOne", "--set", "clients.count=1", "--set",
      "check.byzantine.closure.types=[PREPREPARE, PREPARE, COMMIT]", "--property", "Agreement",
      "--states", "200", "--save", saved)
    #expect(found.output.contains("a run of 14 steps; others may be shorter"), "\(found.output)")
    let around = Self.check(
      saved, "--around", "--reduce", "por", "--no-expect", "--save", shorter)
    #expect(around.output.contains("steps; none around it is shorter"), "\(around)")
    let run = CapturedConsole()
    _ = Command.main(["run", shorter, "--out", folder.path + "/results"], console: run)
    #expect(run.output.contains("verdict: Agreement violated"), "\(run.errors)")
  }

  @Test("A signature from another run cannot be reused")
  func borrowed() throws {
    let path = Path.join(
      ReferenceTests.root, "Tests/Fixtures/ScenarioFiles/Runs/borrowed-proof.yaml")
    let folder = try TemporaryFolder()
    let run = CapturedConsole()
    #expect(Command.main(["run", path, "--out", folder.path], console: run) == .badInput)
    #expect(run.errors.contains("a message that it cannot forge"), "\(run.errors)")
    let around = Self.check(path, "--around", "--reduce", "por")
    #expect(around.exit == .badInput && around.errors.contains("reuses signatures"))
  }

  @Test("A search around one run proves nothing")
  func undecided() {
    let (exit, output, _) = Self.check(
      "noc-viewchange-no-carry", "--case", "repaired", "--around", "--reduce", "por",
      "--property", "Agreement", "--no-expect")
    #expect(exit == .inconclusive && output.contains("verdict: Agreement inconclusive"))
  }

  @Test("Liveness is not checked around a run")
  func ofTheEnd() {
    let (exit, _, errors) = Self.check(
      "noc-viewchange-no-carry", "--case", "noPreparedCarry", "--around", "--property", "L1")
    #expect(exit == .usage && errors.contains("is a liveness property"), "\(errors)")
  }

  @Test("Without a schedule there is nothing to look around")
  func refused() throws {
    for words in [["peterson"], ["three-phase-forks", "--case", "one-of-three"]] {
      let console = CapturedConsole()
      #expect(Command.main(["check"] + words + ["--around"], console: console) == .usage)
      #expect(console.errors.contains("[no-schedule]"))
    }
    let folder = try TemporaryFolder()
    let path = folder.path + "/small.yaml"
    try AtomicFile.write(
      """
      name: small
      system: three-phase
      n: 3
      f: 0
      parameters: {slots: 1, payload: 8 B}
      schedule:
        - deliver: {type: COMMIT, from: replica 1, to: replica 2}

      """, to: path)
    let (exit, _, errors) = Self.check(path, "--around")
    #expect(exit == .badInput && errors.contains("schedule.0") && errors.contains("[not-explored]"))
  }
}

@Suite("Checks around a run, without reduction")
struct CheckAroundTestsSlow {
  @Test("The counterexample is as short as with reduction")
  func shorter() { CheckAroundTests.expectShortest([]) }
}
