import NocturneRegistration
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Checks of scenarios")
struct CheckScenarioTests {
  /// One slot, three replicas, quorums of two and no timeouts, followed by `more`.
  private static func scenario(_ more: String) -> String {
    let fields = more.contains("check: {") ? more : more + "\ncheck: {}"
    return """
      name: small
      system: three-phase
      n: 3
      f: 0
      quorum: 2
      unsafe: true
      parameters: {slots: 1, payload: 8 B, payloads: 2}
      \(fields.replacing("check: {", with: "check: {timers: 0, ").replacing(", }", with: "}"))

      """
  }

  private static func check(
    _ more: String, _ words: String...
  ) throws -> Answer {
    let folder = try TemporaryFolder()
    let path = folder.path + "/small.yaml"
    try AtomicFile.write(scenario(more), to: path)
    return nocturne(["check", path] + words)
  }

  private static let twins =
    "byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replica 2]}]}]"

  /// The arguments of a search in which the first of three replicas is a silent primary.
  static let viewChange =
    ["check", "noc-pipeline-large", "--case", "silent-primary"]
    + ["n=3", "f=0", "quorum=2", "unsafe=true"].flatMap { ["--set", $0] }

  @Test("The ledger passes a search, and its mutants' counterexamples replay", .needsFullScale)
  func pipeline() throws {
    let one = Self.viewChange
    let names = ["S1", "S2", "S2f", "Agreement", "L1"]
    let held = nocturne(one + names.flatMap { ["--property", $0] })
    #expect(held.exit == .met, "\(held.errors)")
    for name in names {
      #expect(held.output.contains("verdict: \(name) holds"), "\(name)")
    }
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let found = nocturne(
      one + [
        "--set", "mutant=finalAtOneAnchor", "--property", "S2f", "--reduce", "por", "--save", saved,
      ])
    #expect(
      found.exit == .unmet && found.output.contains("none is shorter"), "\(found.errors)")
    let repeated = nocturne(["run", saved, "--quiet", "--out", folder.path + "/results"])
    #expect(repeated.exit == .met && repeated.output.contains("S2f violated"), "\(repeated.errors)")
    let mistaken = nocturne(one + ["--set", "check.timers={retyr: 1}"])
    #expect(mistaken.exit == .badInput && mistaken.errors.contains("did you mean 'retry'"))
  }

  @Test("A Byzantine behaviour is explored, and its counterexample replays")
  func forgedReceipt() throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let attacker = "byzantine=[{nodes: replica 1, behaviours: [forgeReceipt]}]"
    let found = nocturne(
      [
        "check", "noc-pipeline-large", "--case", "byzantine-primary", "--reduce", "none", "--set",
        "check.byzantine={}", "--set", attacker, "--property", "S2", "--set",
        "mutant=believeOneWord", "--save", saved,
      ] + FabricationTests.pair)
    #expect(found.output.contains("a run of 10 steps"), "\(found.errors)")
    let run = nocturne(["run", saved, "--quiet", "--out", folder.path + "/results"])
    #expect(run.exit == .met && run.output.contains("S2 violated"), "\(run.errors)")
  }

  @Test("A saved liveness counterexample is presumably violated in simulation")
  func ended() throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let found = nocturne(["check", "noc-operators", "--case", "neverRetry", "--save", saved])
    #expect(found.exit == .met && found.output.contains("nothing happens"), "\(found.errors)")
    let run = nocturne(["run", saved, "--quiet", "--out", folder.path + "/results"])
    #expect(run.exit == .met && run.output.contains("L1 presumably-violated"), "\(run.errors)")
  }

  /// A replica sends its COMMIT before its PREPARE, so FIFO links need two more steps.
  @Test(
    "A saved counterexample replays in simulation",
    arguments: TestScale.sample([("set", 6), ("bag", 6), ("fifo", 8)], quick: 1))
  func saved(network: String, steps: Int) throws {
    let folder = try TemporaryFolder()
    let path = folder.path + "/fork.yaml"
    let saved = folder.path + "/saved.yaml"
    try AtomicFile.write(
      Self.scenario(
        """
        \(Self.twins)
        check: {network: \(network), expect: {Agreement: {verdict: violated, steps: \(steps)}}}
        """), to: path)
    let words = ["check", path, "--save", saved]
    let found = nocturne(words)
    #expect(found.exit == .met, "\(found.errors)")
    #expect(found.output.contains("a run of \(steps) steps; none is shorter"))
    let results = folder.path + "/results"
    let run = nocturne(["run", saved, "--out", results])
    #expect(run.exit == .met, "\(run.errors)")
    #expect(run.output.contains("verdict: Agreement violated"))
    let text = String(decoding: try FileSystem.content(of: saved), as: UTF8.self)
    #expect(text.contains("none has fewer steps"))
    // `check` overwrites only its own file. A random walk is not called the shortest.
    #expect(nocturne(words + ["--search", "random"]).exit == .inconclusive)
    let other = String(decoding: try FileSystem.content(of: saved), as: UTF8.self)
    #expect(other.contains("others may have fewer steps"))
    #expect(nocturne(["check", path, "--save", path]).exit == .usage)
    #expect(nocturne(["check", "peterson", "--save", saved]).exit == .usage)
  }

  @Test("Partial-order reduction keeps the shortest counterexample, which replays")
  func reduced() throws {
    let folder = try TemporaryFolder()
    let path = folder.path + "/fork.yaml"
    let saved = folder.path + "/saved.yaml"
    try AtomicFile.write(
      Self.scenario("\(Self.twins)\ncheck: {expect: {Agreement: violated}}"), to: path)
    let found = nocturne(["check", path, "--reduce", "por", "--save", saved, "--verbose"])
    #expect(found.exit == .met, "\(found.errors)")
    #expect(found.output.contains("a run of 6 steps; none is shorter"))
    #expect(found.output.contains("reduced by por") && !found.output.contains("never taken"))
    let run = nocturne(["run", saved, "--out", folder.path + "/results"])
    #expect(run.exit == .met && run.output.contains("verdict: Agreement violated"))
  }

  @Test("Expectations decide the exit code")
  func exits() throws {
    #expect(try Self.check("").exit == .met)
    #expect(try Self.check(Self.twins).exit == .unmet)
    #expect(try Self.check("check: {expect: {Agreement: violated}}").exit == .unmet)
    let counted = try Self.check("check: {expect: {distinct: at least 100, Agreement: holds}}")
    #expect(counted.exit == .met)
    #expect(try Self.check("check: {expect: {distinct: 5}}").exit == .unmet)
    #expect(try Self.check("check: {expect: {distinct: 5}}", "--no-expect").exit == .met)
    #expect(try Self.check("check: {limits: {states: 10}}").exit == .inconclusive)
  }

  @Test("A forging node needs only one version of a message per receiver to fork")
  func adversary() throws {
    let one = try Self.check("check: {byzantine: {nodes: replica 0}}")
    #expect(one.exit == .unmet && one.output.contains("a run of 4 steps; none is shorter"))
    // A quorum of all replicas includes a correct replica, which votes once.
    let none = try Self.check(
      "check: {byzantine: {nodes: replica 0}}", "--set", "quorum=3")
    #expect(none.exit == .met && none.output.contains("verdict: Agreement holds"))
  }

  /// The forgeries use only Byzantine keys, so they replay in every signature mode.
  @Test("Forged messages are saved, and they replay in simulation", .needsFullScale)
  func savedForgeries() throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/fork.yaml"
    let small = folder.path + "/small.yaml"
    let found = nocturne(
      ["check", "three-phase-forks", "--case", "two-of-four", "--reduce", "por", "--save", saved])
    #expect(found.exit == .met && found.output.contains("saved: "), "\(found.errors)")
    let text = String(decoding: try FileSystem.content(of: saved), as: UTF8.self)
    #expect(text.contains("byzantine: [{nodes: replicas 0..1, behaviours: [silent]}]"))
    for crypto in ["ideal", "memo", "full"] {
      let run = nocturne(["run", saved, "--crypto", crypto, "--out", folder.path + "/run"])
      #expect(run.exit == .met && run.output.contains("verdict: Agreement violated"))
    }
    let replay = nocturne(["replay", saved, "--seed", "1"])
    #expect(
      replay.exit == .met && replay.output.contains("from r0, a forgery"))
    #expect(nocturne(["shrink", saved, "--out", small]).exit == .met)
    let shrunk = String(decoding: try FileSystem.content(of: small), as: UTF8.self)
    #expect(shrunk.contains("- say: {type: COMMIT") && !shrunk.contains("does not misbehave"))
    let again = nocturne(["run", small, "--out", folder.path + "/again"])
    #expect(again.exit == .met && again.output.contains("verdict: Agreement violated"))
  }

  @Test(
    "A forged counterexample is saved with and without reduction",
    arguments: TestScale.sample([["por"], []], quick: 1))
  func savedAdversary(reductions: [String]) throws {
    let folder = try TemporaryFolder()
    let path = folder.path + "/small.yaml"
    let saved = folder.path + "/saved.yaml"
    try AtomicFile.write(
      Self.scenario("check: {byzantine: {nodes: replica 0}, expect: {Agreement: violated}}"),
      to: path)
    let found = nocturne(
      ["check", path, "--save", saved] + reductions.flatMap { ["--reduce", $0] })
    #expect(found.exit == .met && found.output.contains("saved: "), "\(found.errors)")
    let run = nocturne(["run", saved, "--out", folder.path + "/run"])
    #expect(run.exit == .met && run.output.contains("verdict: Agreement violated"))
  }

  @Test("An undecodable injected message gets a diagnostic at its position")
  func undecodableInjection() throws {
    let folder = try TemporaryFolder()
    let path = folder.path + "/forged.yaml"
    let step = "{type: COMMIT, from: replica 0, to: replica 1, message: 02}"
    try AtomicFile.write(
      Self.scenario(
        "byzantine: [{nodes: replica 0, behaviours: [silent]}]\nschedule: [{say: \(step)}]"),
      to: path)
    let undecodable = nocturne(["run", path])
    #expect(undecodable.exit == .badInput)
    #expect(undecodable.errors.contains("the bytes are not a message of the system 'three-phase'"))
    #expect(undecodable.errors.contains("[bad-value]") && undecodable.errors.contains("^~"))
  }

  @Test("A property whose events never happen is vacuous")
  func vacuous() throws {
    let scenario = """
      name: small
      system: nocturne
      n: 1
      f: 0
      clients: {count: 1, load: {rate: 1/s, commands: 1}}
      check: {timers: 0, clock: frozen}

      """
    let folder = try TemporaryFolder()
    let path = folder.path + "/small.yaml"
    try AtomicFile.write(scenario, to: path)
    let (exit, output, _) = nocturne(["check", path, "--verbose"])
    #expect(exit == .met)
    // Nobody subscribes, and one replica agrees with itself.
    #expect(output.contains("verdict: S3 vacuous") && output.contains("verdict: Agreement holds"))
  }

  @Test("The document does not depend on the number of workers")
  func workers() throws {
    let documents = try ["1", "2"].map { count in
      let output = try Self.check("check: {budgets: {drop: 1}}", "--workers", count, "--verbose")
        .output
      return output.split(separator: "\n").filter { !$0.contains("workers") }
    }
    #expect(documents[0] == documents[1] && documents[0].count > 10)
  }

  @Test("Liveness is inconclusive if the last view's primary is faulty")
  func lastPrimary() throws {
    func answer(_ more: String...) -> Answer {
      nocturne(Self.viewChange + ["--no-expect", "--property", "L1"] + more)
    }
    let second = answer()
    #expect(second.output.contains("L1 holds"))
    let first = answer("--set", "check.views=1")
    #expect(first.exit == .inconclusive && first.output.contains("L1 inconclusive"))
    #expect(first.output.contains("a limit ended a run"))
    // A safety violation stands, because no further view could repair it.
    let broken = nocturne([
      "check", "noc-pipeline", "--case", "one-view", "--no-expect", "--property", "Silence",
      "--set",
      "formulas.Silence='G !(exists c: submitted(command: c)) & F (exists c: outcome(command: c))'",
    ])
    #expect(broken.exit == .unmet && broken.output.contains("Silence violated"), "\(broken)")
    // A primary that may stay down is faulty too.
    let crashed = answer(
      "--set", "check.byzantine={}", "--set", "check.budgets.crash=1", "--set", "check.views=1",
      "--set", "check.crashing=replica 0", "--set", "n=2")
    #expect(crashed.exit == .inconclusive && crashed.output.contains("L1 inconclusive"))
  }

  @Test("Symmetry reduction explores fewer states, and refuses nodes that differ")
  func symmetry() throws {
    func states(_ words: String...) throws -> String {
      let all = ["--no-expect", "--json"] + words
      let folder = try TemporaryFolder()
      let path = folder.path + "/small.yaml"
      try AtomicFile.write(Self.scenario("check: {symmetry: [replicas 1..2]}"), to: path)
      let answer = nocturne(["check", path] + all)
      #expect(answer.exit == .met, "\(answer.errors)")
      let count = try #require(answer.output.firstMatch(of: /"distinct": *([0-9]+)/))
      return String(count.1)
    }
    let few = try states("--reduce", "symmetry")
    #expect(try few != states())
    #expect(try few == states("--reduce", "symmetry", "--workers", "1"))
    let both = try Self.check("check: {symmetry: [replicas 1..2]}", "--reduce", "por,symmetry")
    #expect(both.exit == .met && both.output.contains("reduced by por,"), "\(both.errors)")
    // Replica 0 is the leader.
    let wrong = try Self.check("check: {symmetry: [replicas]}", "--reduce", "symmetry")
    #expect(wrong.exit == .badInput && wrong.errors.contains("small.yaml:8:"), "\(wrong.errors)")
    #expect(wrong.errors.contains("replica 0 and replica 1 are not interchangeable"))
  }

}
