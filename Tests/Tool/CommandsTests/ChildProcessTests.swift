import NocturneCommands
import NocturneTestScale
import Testing

@testable import NocturneHost

/// Runs `Tests/Fixtures/child.py`. Seed 10 is the first in which it misbehaves.
@Suite("Nodes in a child process")
final class ChildProcessTests {
  private let folder: TemporaryFolder
  private let scenario: String
  private let seeds: ClosedRange<Int> = TestScale.input(1...30, quick: 8...11)
  private var seedFolder: String { "/child/main/default/\(seeds.lowerBound)-\(seeds.upperBound)" }
  private let place = "at step 5 of seed 10 (replica 2: NUMBER 7 from replica 0)"

  init() throws {
    folder = try TemporaryFolder()
    scenario = try folder.file(
      "child.yaml",
      "name: child\nsystem: child\nn: 3\nseeds: \(seeds.lowerBound)..\(seeds.upperBound)\n"
        + "formulas: {Small: 'G !done(number: 8)'}\nproperties: [Small]\ncheck: {clock: frozen}"
    )
  }

  /// The interpreter itself. `python3` may be a script that looks for it at every start.
  private static let python: String = {
    let words = ["python3", "-c", "import sys; print(sys.executable, end='')"]
    return (try? Subprocess(executable: "/usr/bin/env", arguments: words).run().outputText)
      ?? "python3"
  }()

  /// The folder's path marks the child's descendants.
  private func command(_ mode: String) -> String {
    let tests = Path.parent(of: Path.parent(of: Path.parent(of: #filePath)))
    return "'\(Self.python)' -S '\(tests)/Fixtures/child.py' \(mode) \(folder.path)"
  }

  private func perform(_ verb: String, _ mode: String, _ options: String...) throws
    -> Subprocess.Outcome
  {
    let out = ["run", "hunt", "check"].contains(verb) ? ["--out", folder.path] : []
    return try runFixtureProgram([verb, scenario, "--node", command(mode)] + out + options)
  }

  private var hasProcessLeft: Bool {
    ((try? FileSystem.entryNames(in: "/proc")) ?? []).contains {
      (try? FileSystem.content(of: "/proc/\($0)/cmdline", isStream: true))?
        .contains(Array(folder.path.utf8)) == true
    }
  }

  @Test("A good child passes, with the same digest for any number of jobs and from shards")
  func good() throws {
    let outcomes = [
      try perform("run", "good", "--jobs", "1"), try perform("run", "good", "--verify"),
    ]
    for shard in ["1/2", "2/2"] { _ = try perform("run", "good", "--shard", shard) }
    let merged = try runFixtureProgram([
      "--node", command("good"), "merge", folder.path, "--out", folder.path + "/merged",
    ])
    let digests = (outcomes + [merged]).map {
      $0.outputText.split(separator: "\n").first { $0.hasPrefix("digest:") }
    }
    #expect((outcomes + [merged]).map(\.exitCode) == [0, 0, 0])
    #expect(digests[0] != nil && Set(digests).count == 1)
    #expect(outcomes[0].outputText.contains(/--node '.*child\.py/))
  }

  @Test(
    "A bad child ends a sweep with its seed, step and standard error. Finished seeds are kept",
    arguments: TestScale.sample(
      [
        ("nonsense", 65, #"reply: hello \u001B[2J"#), ("twice", 65, #"must have "seq":5"#),
        ("random", 70, "second reply: {\"seq\": 5, \"do\": [[\"work\""),
        ("type", 65, "did you mean 'NUMBER'"), ("flood", 65, "more than 16 MiB"),
      ], quick: 2))
  func bad(mode: String, exit: Int, text: String) throws {
    let outcome = try perform("run", mode)
    #expect(outcome.exitCode == exit)
    for part in [text, place, "last words", "--seed 10"] {
      #expect(outcome.errorText.contains(part))
    }
    #expect(outcome.outputText.contains("\(10 - seeds.lowerBound) ran to the end"))
    let partial = folder.path + seedFolder + ".partial/result.json"
    #expect(FileSystem.kind(of: partial) == .file)
    #expect(!hasProcessLeft)
  }

  @Test("A child that exits in a step is a panic, and the sweep goes on")
  func exit() throws {
    let outcome = try perform("run", "orphan")
    #expect(outcome.exitCode == 1)
    let share = TestScale.input("in 3 of 30 seeds", quick: "in 1 of 4 seeds")
    for part in [share, "exited with code 3", "last words", "--seed 10"] {
      #expect(outcome.outputText.contains(part))
    }
    #expect(!hasProcessLeft)
  }

  @Test("A child that hangs in a step is a panic")
  func hang() throws {
    let outcome = try perform("replay", "hang", "--seed", "10", "--node-timeout", "5 s")
    #expect(outcome.exitCode == 1 && outcome.outputText.contains("did not answer in time"))
    #expect(!hasProcessLeft)
    // No other test waits long enough for this note.
    let notes = outcome.errorText.ranges(of: "debug build. Set NOCTURNE_BUILD=release")
    #expect(notes.count == (TestScale.isFull ? 0 : 1))
  }

  @Test(
    "An effect that the engines cannot perform is refused",
    arguments: TestScale.sample(
      [
        "receiver", "effect", "arity", "fact", "retract", "store", "ticket", "client", "forge",
        "repeated",
      ], quick: 3))
  func invalidEffect(mode: String) throws {
    let outcome = try perform("replay", mode, "--seed", "10", "--json")
    #expect(outcome.exitCode == 65 && outcome.outputText.contains(#""code":"child-failed""#))
  }

  @Test(
    "No command passes with a child that breaks the protocol",
    arguments: TestScale.sample(["hunt", "check", "shrink"], quick: 2))
  func otherCommands(verb: String) throws {
    let outcome = try perform(verb, "type")
    #expect(outcome.exitCode == 65 && outcome.errorText.contains("\"NUMBR\" is unknown"))
  }

  @Test(
    "A panic is a violation, although 'properties:' leaves it out",
    arguments: TestScale.sample(["run", "hunt", "check"], quick: 1))
  func panic(verb: String) throws {
    let outcome = try perform(verb, "panic")
    #expect(outcome.exitCode == 1 && outcome.outputText.contains("verdict: NoPanic violated"))
    #expect(outcome.outputText.contains("replica 2 panicked: division by zero"))
  }

  @Test("The panic of a Byzantine node is reported too", arguments: [("run", 1), ("check", 2)])
  func byzantinePanic(verb: String, exit: Int) throws {
    let outcome = try perform(
      verb, "panic", "--set", "n=4", "--set",
      "byzantine=[{nodes: replica 2, behaviours: [amnesia]}]")
    #expect(outcome.exitCode == exit && outcome.outputText.contains("division by zero"))
  }

  @Test("A child that exits after a choice violates NoPanic in a search")
  func exitInSearch() throws {
    let outcome = try perform("check", "late")
    #expect(outcome.exitCode == 1 && outcome.outputText.contains("NoPanic is violated"))
    #expect(outcome.outputText.contains("exited with code 200"))
  }

  @Test(
    "A global variable is detected, although it changes alike in two processes",
    arguments: ["run", "check"])
  func global(verb: String) throws {
    #expect(try perform(verb, "global").exitCode == 70)
  }

  @Test("A reduced search replays a choice that changes only a fact")
  func reduction() throws {
    let outcome = try perform("check", "coin", "--reduce", "por")
    #expect(outcome.exitCode == 1 && outcome.outputText.contains("verdict: Small violated"))
  }

  @Test(
    "A liveness phase needs a formula that demands progress",
    arguments: [("G !done(number: 8)", 65), ("F done(number: 8)", 1)])
  func liveness(formula: String, exit: Int) throws {
    let outcome = try perform(
      "run", "good", "--set", "liveness={after: 1 s}", "--set", "formulas.Small='\(formula)'")
    #expect(outcome.exitCode == exit, "\(outcome.errorText)")
  }

  @Test("A search tries every choice, and says what it relies on")
  func search() throws {
    let described = try perform("check", "good", "--bounds", "duplicate=0")
    let secretive = try perform("check", "secretive")
    #expect(
      described.exitCode == 0
        && described.outputText.contains("description of its state is complete"))
    // For each of 8 numbers, each of two messages is unsent, in flight or delivered.
    #expect(described.outputText.contains("72 distinct"))
    #expect(secretive.exitCode == 0 && secretive.outputText.contains("no states were merged"))
  }

  @Test("A description that omits a field is detected. Trusting it would hide a violation")
  func incompleteDescription() throws {
    let formula = "formulas.Small='G !done(number: 7)'"
    #expect(try perform("check", "good", "--set", formula).exitCode == 1)
    let outcome = try perform("check", "forgetful", "--set", formula)
    #expect(outcome.exitCode == 65 && outcome.errorText.contains("description omits something"))
  }

  @Test("A stored result does not start its program")
  func storedCommand() throws {
    let script = folder.path + "/start.sh"
    let marker = folder.path + "/started"
    _ = try folder.file("start.sh", "touch \(marker); exec \(command("good"))")
    _ = try runFixtureProgram(["run", scenario, "--node", "sh \(script)", "--out", folder.path])
    try FileSystem.remove(marker)
    let result = folder.path + seedFolder
    #expect(try runFixtureProgram(["replay", result]).exitCode == 65)
    _ = try runFixtureProgram(["report", result, "--out", folder.path + "/report.html"])
    #expect(nocturne(["run", scenario, "--node", "sh \(script)"]).exit == .usage)
    #expect(FileSystem.kind(of: marker) == nil)
    #expect(try runFixtureProgram(["replay", result, "--node", "sh \(script)"]).exitCode == 0)
  }

  @Test(arguments: [
    ("no-such-program", "cannot start"), ("true", "before its hello"),
    ("echo {}", "must be a hello"),
  ])
  func noHello(command: String, text: String) throws {
    let outcome = try runFixtureProgram(["run", scenario, "--node", command, "--out", folder.path])
    #expect(outcome.exitCode == 65 && outcome.errorText.contains(text))
  }
}
