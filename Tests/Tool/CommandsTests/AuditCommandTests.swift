import NocturneCatalog
import NocturneRegistration
import NocturneScenarios
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("run --ledger and audit")
struct AuditCommandTests {
  private static let commands = TestScale.count(10, quick: 2)
  private static let small = """
    n: 4
    clients: {count: 2, load: {rate: 20/s, commands: \(commands)}}
    parameters: {window: 8, checkpoint: 4}
    crypto: ideal

    """

  /// Runs a shipped scenario with `--ledger`, and audits the result.
  private func runAndAudit(_ words: [String]) throws -> Answer {
    let folder = try TemporaryFolder()
    let ledger = folder.path + "/ledger"
    let run = nocturne(["run"] + words + ["--ledger", ledger, "--out", folder.path])
    try #require(run.exit == .met, "\(run.errors)\(run.output)")
    return nocturne(["audit", ledger])
  }

  @Test("A failed audit is the worst result of its folder")
  func result() throws {
    let folder = try TemporaryFolder()
    let ledger = folder.path + "/ledger"
    let out = ["--out", folder.path + "/r"]
    try #require(try folder.run(Self.small, "--ledger", ledger, out[0], out[1]).exit == .met)
    for (options, exit) in [
      ([], ExitCode.met), (["--genesis", try folder.file("g", "x")], .unmet),
    ] {
      #expect(nocturne(["audit", ledger] + options + out).exit == exit)
      #expect(nocturne(["report", out[1], "--json"]).exit == exit)
    }
  }

  @Test("A ledger of 10,000 events passes", .needsFullScale)
  func coldReplay() throws {
    let answer = try runAndAudit(["noc-cold-replay"])
    #expect(answer.exit == .met && answer.output.hasPrefix("PASS\n"))
    #expect(answer.output.contains("events: 10000, receipts: 0"))
  }

  @Test(
    "A ledger passes after a fork and a resurrection",
    arguments: TestScale.sample(["fork", "crashes"], quick: 1))
  func resurrection(name: String) throws {
    let shorter = [
      "let.fork.from=1 s", "parameters.review=1 s", "clients.load.commands=14", "duration=7 s",
      "properties=[Agreement]", "expect={Agreement: violated}",
    ].flatMap { ["--set", $0] }
    let answer = try runAndAudit(
      ["noc-resurrect", "--case", name, "--seed", "1"] + TestScale.input([], quick: shorter))
    #expect(answer.exit == .met && answer.output.contains("epoch: 1\n"), "\(answer.output)")
  }

  @Test(
    "The audit finds a replica's planted bug in its ledger",
    arguments: TestScale.sample(
      [("quorumOffByOne", "A5"), ("frozenSequence", "A9"), ("finalAtOneAnchor", "A10")], quick: 1))
  func plantedBug(mutant: String, check: String) throws {
    let folder = try TemporaryFolder()
    let ledger = folder.path + "/ledger"
    _ = try folder.run(Self.small + "mutant: \(mutant)", "--ledger", ledger)
    #expect(nocturne(["audit", ledger]).output.hasPrefix("FAIL \(check) slot 1 index 0\n"))
  }

  @Test("The lines, the JSON document and the exit codes")
  func output() throws {
    let folder = try TemporaryFolder()
    let ledger = folder.path + "/ledger"
    try FileSystem.makeFolders(ledger)
    #expect(nocturne(["audit", ledger]).output.hasPrefix("FAIL A1 slot 0 index 0\n"))
    #expect(try folder.run(Self.small, "--ledger", ledger + "/").exit == .met)
    let passed = nocturne(["audit", ledger, "--json", "--genesis", ledger + "/genesis"])
    #expect(passed.exit == .met)
    #expect(
      passed.output.contains(
        #""verdict":"PASS","check":null,"slot":null,"index":null,"events":\#(2 * Self.commands),"#))
    let foreign = nocturne(["audit", ledger, "--genesis", try folder.file("other", "")])
    #expect(foreign.exit == .unmet && foreign.output.hasPrefix("FAIL A2 slot 0 index 0\n"))
    let segment = ledger + "/000001.segment"
    try AtomicFile.write(try FileSystem.content(of: segment).dropLast(), to: segment)
    let cut = nocturne(["audit", ledger, "--json"])
    #expect(cut.exit == .unmet && cut.output.contains(#""verdict":"FAIL","check":"A1""#))
    #expect(nocturne(["audit", ledger + "/none"]).exit == .inputOutput)
  }

  @Test(
    "A rewritten history passes, so each form warns of the keys",
    arguments: TestScale.sample(["987654321", "1"], quick: 1))
  func publicKeys(seed: String) throws {
    let folder = try TemporaryFolder()
    let real = folder.path + "/real"
    let forged = folder.path + "/forged"
    #expect(try folder.run(Self.small, "--seed", seed, "--ledger", real).exit == .met)
    let longer = Self.small.replacing(
      "commands: \(Self.commands)", with: "commands: \(Self.commands + 3)")
    #expect(try folder.run(longer, "--seed", seed, "--ledger", forged).exit == .met)
    for trust in [[], ["--genesis", real + "/genesis"]] {
      for (form, text) in [([], "\nkeys: not secret"), (["--json"], #""keys":"not secret"#)] {
        let answer = nocturne(["audit", forged] + trust + form)
        #expect(answer.exit == .met && answer.output.contains(text), "\(answer.output)")
      }
    }
  }

  @Test(
    "A ledger that cannot be written is refused, and nothing is left",
    arguments: [
      ("--seeds 1..2", ExitCode.usage, "needs one seed"),
      ("--crypto ideal", .usage, "needs real signatures"),
      (
        "--set parameters.retention=1 --set clients.load.commands=10", .badInput,
        "snapshots have replaced"
      ),
      ("--set duration=1ms", .badInput, "has a final slot"),
    ])
  func refusal(options: String, exit: ExitCode, text: String) throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("a.yaml", "name: a\nsystem: nocturne\n" + Self.small)
    let line = "run \(file) --out \(folder.path) --ledger \(folder.path)/ledger \(options)"
    let answer = nocturne(line.split(separator: " ").map(String.init))
    #expect(answer.exit == exit && answer.errors.contains(text), "\(answer.errors)")
    #expect(FileSystem.kind(of: folder.path + "/ledger") == nil)
  }

  @Test("A system brings its own option, and a program without the ledger lacks the ledger's")
  func ownExport() throws {
    let folder = try TemporaryFolder()
    let export = RunExport("census", about: "Count the nodes") { nodes, _ in
      .files([("count", Array("\(nodes.count)".utf8))])
    }
    let systems: Registry = [try #require(Systems.all[named: "signed-vote"]).withExport(export)]
    let run = [
      "run", try folder.file("v.yaml", "name: v\nsystem: signed-vote"), "--out", folder.path,
    ]
    let console = CapturedConsole()
    let target = folder.path + "/census"
    #expect(Command.main(run + ["--ledger", target], console: console, systems: systems) == .usage)
    #expect(
      console.errors.contains("has no option '--ledger'") && console.errors.contains("--census"))
    _ = Command.main(run + ["--census", target], console: console, systems: systems)
    #expect(try fileText(target + "/count") == "4")
  }

  @Test("Other files, several cases and other systems are refused")
  func otherRefusals() throws {
    let folder = try TemporaryFolder()
    let own = try folder.file("ledger/genesis", "mine")
    let vote = try folder.file("v.yaml", "name: v\nsystem: signed-vote")
    for (scenario, text) in [
      ("noc-happy-160", "not an empty folder"),
      (TestScale.input("noc-mutants", quick: "noc-viewchange-no-carry"), "choose one with --case"),
      (vote, "has no ledger to write"),
    ] {
      let answer = nocturne([
        "run", scenario, "--ledger", Path.parent(of: own), "--out", folder.path,
      ])
      #expect(answer.exit == .usage && answer.errors.contains(text), "\(answer.errors)")
    }
    #expect(try fileText(own) == "mine")
  }
}
