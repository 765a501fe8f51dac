import NocturneRegistration
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// Mutants that skip a signature or quorum check accept forged messages.
@Suite("Forged messages")
struct FabricationTests {
  static func nocturne(_ words: [String]) -> (exit: ExitCode, output: String) {
    let console = CapturedConsole()
    let exit = Command.main(words, console: console)
    return (exit, console.output + console.errors)
  }

  /// The arguments of a search of one view, in which `replica` forges messages.
  static func forging(_ replica: Int, _ closure: String, reduction: String = "none") -> [String] {
    [
      "check", "noc-pipeline-large", "--case", "byzantine-primary", "--reduce", reduction, "--set",
      "check.byzantine={nodes: replica \(replica), closure: {slots: 1, values: 2, \(closure)}}",
    ]
  }

  /// Shrinks the cluster to two replicas, which must both vote.
  static let pair = ["n=2", "f=1", "quorum=2", "unsafe=true"].flatMap { ["--set", $0] }
  static let checkpoints = ["--set", "parameters={window: 2, checkpoint: 1}"]
  static let attackers = [
    "primary": forging(0, "perTypeViewSlot: 3"),
    "backup": forging(3, "perTypeViewSlot: 2") + checkpoints,
    "state": forging(3, "types: [STATE]", reduction: "por") + checkpoints,
    "voter": forging(1, "types: [PREPARE, COMMIT, OUTCOME]") + pair,
  ]

  @Test(
    "A mutant accepts a forgery, and the shortest counterexample replays",
    arguments: TestScale.sample(
      [
        ("believeOneWord", "primary", "S2", 1),
        ("countWordsTwice", "primary", "S2", 2),
        ("skipWordSignature", "primary", "S2", 2),
        ("skipProofSignatures", "primary", "S2f", 1),
        ("slotsUncertified", "backup", "Agreement", 4),
        ("staleCheckpointAccepted", "state", "S4", 16),
        ("skipOutcomePath", "voter", "S2f", 7),
        ("showBeforeDurable", "voter", "S2", 6),
        ("summaryPerRequest", "backup", "SummaryRate", 3),
      ], quick: 1))
  func acceptsForgery(mutant: String, attacker: String, breaks: String, steps: Int) throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let words = try #require(Self.attackers[attacker])
    let found = Self.nocturne(
      words + ["--set", "mutant=\(mutant)", "--property", breaks, "--save", saved])
    let length = "a run of \(steps) step"
    #expect(found.exit == .unmet && found.output.contains(length), "\(found.output)")
    let run = Self.nocturne(["run", saved, "--quiet", "--out", folder.path + "/results"])
    #expect(run.exit == .met && run.output.contains("\(breaks) violated"), "\(run.output)")
  }

  @Test("Correct nodes reject forgeries")
  func rejected() throws {
    let words = try #require(Self.attackers["voter"])
    let held = Self.nocturne(words + ["--property", "S2", "--property", "S2f"])
    #expect(held.exit == .met && held.output.contains("holds       S2, S2f"), "\(held.output)")
  }

  @Test("Two Byzantine nodes have two votes")
  func twoByzantineNodes() {
    let found = Self.nocturne([
      "check", "noc-pipeline-large", "--case", "byzantine-primary", "--reduce", "none", "--set",
      "check.byzantine={nodes: [replica 0, replica 3], closure: {types: [OUTCOME]}}",
      "--set", "unsafe=true", "--property", "S2",
    ])
    #expect(found.output.contains("a run of 2 steps"), "\(found.output)")
  }

  @Test(
    "Durability is checked against the records that survive a crash", .needsFullScale
  )
  func lost() {
    let words = ["check", "noc-pipeline", "--case", "alone", "--reduce", "por"]
    #expect(Self.nocturne(words).exit == .met)
    let lost = Self.nocturne(words + ["--set", "mutant=forgetsLedger", "--property", "Durability"])
    #expect(lost.output.contains("verdict: Durability violated"), "\(lost.output)")
  }

  @Test("A client retries despite a Byzantine refusal; the mutant gives up")
  func refusals() {
    let words =
      ["check", "noc-pipeline-large", "--case", "silent-primary", "--no-expect"]
      + [
        "n=2", "f=0", "quorum=1", "unsafe=true", "check.timers=unlimited", "check.network=set",
        "check.byzantine.closure={types: [NACK], slots: 1, values: 2, relay: false}",
      ].flatMap { ["--set", $0] }
    // No fair run violates L1. On a `set` network that is no proof.
    #expect(Self.nocturne(words + ["--property", "L1"]).output.contains("a proof needs 'bag'"))
    let obeyed = Self.nocturne(words + ["--property", "L1", "--set", "mutant=obeyRefusals"])
    #expect(obeyed.output.contains("verdict: L1 violated"), "\(obeyed.output)")
  }

  @Test("Liveness has a separate search, which does not change the safety counts")
  func apart() {
    func states(_ output: String) -> Substring? {
      output.split(separator: "\n").first { $0.hasPrefix("states") }
    }
    let words = CheckScenarioTests.viewChange + ["--property"]
    let alone = Self.nocturne(words + ["Agreement"]).output
    let mutant = ["--set", "mutant=neverViewChange", "--verbose"]
    let both = Self.nocturne(words + ["L1", "--property", "Agreement"]).output
    let broken = Self.nocturne(words + ["L1", "--property", "Agreement"] + mutant).output
    #expect(states(both) != nil && states(both) == states(alone), "\(both)")
    #expect(both.contains("verdict: L1 holds") && both.contains("verdict: Agreement holds"))
    // The client's next retry is withheld, so the run without progress is no counterexample.
    #expect(broken.contains("verdict: L1 inconclusive"), "\(broken)")
    #expect(broken.contains("verdict: Agreement vacuous"), "\(broken)")
  }
}

@Suite("Forged messages, slow", .slow)
struct FabricationTestsSlow {
  @Test("A Byzantine replica may withhold the message needed for finality")
  func withheld() throws {
    let folder = try TemporaryFolder()
    let file = folder.path + "/two.yaml"
    try AtomicFile.write(
      """
      name: two
      system: nocturne
      n: 2
      f: 0
      unsafe: true
      clients: {count: 1, load: {model: closed, commands: 1}}
      duration: 5 s
      formulas:
        Executed: "forall m: G (submitted(command: m) -> !F outcome(command: m))"
        Final: "forall m: G (outcome(command: m) -> F final(command: m))"
      check:
        commands: 0
        views: 1
        timers: 0
        clock: frozen
        byzantine: {nodes: replica 1, closure: {slots: 1, values: 2, types: [PREPARE, COMMIT, ANCHOR]}}
      """, to: file)
    func verdict(_ words: String...) -> Substring? {
      FabricationTests.nocturne(["check", file] + words).output.split(separator: "\n")
        .first { $0.hasPrefix("verdict:") }
    }
    #expect(verdict("--property", "Executed") == "verdict: Executed violated")
    #expect(verdict("--property", "Final", "--set", "check.byzantine={}") == "verdict: Final holds")
    // The replica would resend for ever, so the run without finality is cut.
    #expect(verdict("--property", "Final") == "verdict: Final inconclusive")
  }
}
