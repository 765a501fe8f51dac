import Registration
import Testing

@testable import Commands
@testable import Host

/// Mutants that skip a signature or quorum check accept forged messages.
@Suite("Forged messages")
struct FabricationTests {
  static func nocturne(_ words: [String]) -> (exit: ExitCode, output: String) {
    let console = CapturedConsole()
    let exit = Command.main(words, console: console)
    return (exit, console.output + console.errors)
  }

  @Test(
    "A mutant accepts a forgery, and the shortest counterexample replays",
    arguments: [
      ("believeOneWord", "primary", "S2", 1),
      ("countWordsTwice", "primary", "S2", 2),
      ("skipWordSignature", "primary", "S2", 2),
      ("skipProofSignatures", "primary", "S2f", 1),
      ("slotsUncertified", "backup", "Agreement", 2),
      ("staleCheckpointAccepted", "backup", "S4", 12),
      ("skipOutcomePath", "backup", "S2f", 18),
      ("summaryPerRequest", "backup", "SummaryRate", 1),
    ])
  func acceptsForgery(mutant: String, attacker: String, breaks: String, steps: Int) throws {
    try Self.expectForgeryAccepted(mutant, attacker, breaks, steps)
  }

  /// Expects `check` to find a violation of `steps` steps, and `run` to reproduce it.
  static func expectForgeryAccepted(
    _ mutant: String, _ attacker: String, _ breaks: String, _ steps: Int?
  ) throws {
    let folder = try TemporaryFolder()
    let saved = folder.path + "/saved.yaml"
    let found = Self.nocturne(
      [
        "check", "noc-pipeline-large", "--case", "forging-\(attacker)", "--reduce", "hints",
        "--set",
        "mutant=\(mutant)", "--property", breaks, "--save", saved,
      ])
    let length = "a run of " + (steps.map { "\($0) step" } ?? "")
    #expect(found.exit == .unmet && found.output.contains(length), "\(found.output)")
    let run = Self.nocturne(["run", saved, "--quiet", "--out", folder.path + "/results"])
    #expect(run.exit == .met && run.output.contains("\(breaks) violated"), "\(run.output)")
  }

  @Test("Durability is checked against the records that survive a crash")
  func lost() {
    let words = ["check", "noc-pipeline", "--case", "alone", "--reduce", "por"]
    #expect(Self.nocturne(words).exit == .met)
    let lost = Self.nocturne(words + ["--set", "mutant=forgetsLedger", "--property", "Durability"])
    #expect(lost.output.contains("verdict: Durability violated"), "\(lost.output)")
  }

  @Test("A client retries despite a Byzantine refusal; the mutant gives up")
  func refusals() {
    let words = [
      "check", "noc-pipeline-large", "--case", "refusals", "--reduce", "hints", "--no-expect",
    ]
    #expect(Self.nocturne(words + ["--property", "L1"]).output.contains("verdict: L1 not-found"))
    let obeyed = Self.nocturne(words + ["--property", "L1", "--set", "mutant=obeyRefusals"])
    #expect(obeyed.output.contains("a run of 2 steps"), "\(obeyed.output)")
  }

  @Test("Liveness has a separate search, which does not change the safety counts")
  func apart() {
    func states(_ output: String) -> Substring? {
      output.split(separator: "\n").first { $0.hasPrefix("states") }
    }
    let words = [
      "check", "noc-pipeline-large", "--case", "refusals", "--reduce", "hints", "--property",
    ]
    let alone = Self.nocturne(words + ["Agreement"]).output
    let mutant = ["--set", "mutant=neverViewChange", "--verbose"]
    let both = Self.nocturne(words + ["L1", "--property", "Agreement"]).output
    let broken = Self.nocturne(words + ["L1", "--property", "Agreement"] + mutant).output
    #expect(states(both) != nil && states(both) == states(alone), "\(both)")
    #expect(both.contains("verdict: L1 not-found") && both.contains("verdict: Agreement not-found"))
    #expect(broken.contains("verdict: L1 violated"), "\(broken)")
    #expect(broken.contains("none of its events happened in this search"), "\(broken)")
  }
}

@Suite("Forged messages, slow")
struct FabricationTestsSlow {
  @Test("Correct nodes reject forgeries, and lagging nodes catch up after GST")
  func isNot() {
    let words = [
      "check", "noc-pipeline-large", "--case", "forging-backup", "--reduce", "hints",
    ]
    let held = FabricationTests.nocturne(words)
    #expect(held.exit == .met && !held.output.contains("violated"), "\(held.output)")
    let stuck = FabricationTests.nocturne(
      words + ["--property", "L1", "--set", "check.heals=false"])
    #expect(stuck.output.contains("verdict: L1 violated"), "\(stuck.output)")
  }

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
        byzantine: {nodes: replica 1, closure: {}}
      """, to: file)
    let found = FabricationTests.nocturne([
      "check", file, "--reduce", "hints", "--property", "Final", "--property", "Executed",
    ])
    #expect(found.output.contains("verdict: Final violated"), "\(found.output)")
    #expect(found.output.contains("verdict: Executed violated"), "\(found.output)")
  }
}

@Suite("Byzantine reuse of observed signatures")
struct SchemeTestsSlow {
  @Test(
    "A Byzantine NEWVIEW does not harm replicas that verify it",
    arguments: ["forging-successor"])
  func holds(name: String) {
    let console = CapturedConsole()
    let words = ["check", "noc-pipeline-large", "--case", name, "--reduce", "hints"]
    #expect(Command.main(words, console: console) == .met, "\(console.output)")
  }

  @Test(
    "A mutant accepts a forged NEWVIEW, and the counterexample replays",
    arguments: ["newViewBelowQuorum", "viewChangeUnsigned"])
  func acceptsForgery(mutant: String) throws {
    try FabricationTests.expectForgeryAccepted(mutant, "successor", "Agreement", nil)
  }

  @Test("Two Byzantine nodes have two votes")
  func twoByzantineNodes() {
    let found = FabricationTests.nocturne([
      "check", "noc-pipeline-large", "--case", "forging-backup", "--reduce", "hints", "--set",
      "check.byzantine={nodes: [replica 0, replica 3], closure: {perTypeViewSlot: 2}}",
      "--set", "unsafe=true", "--property", "Agreement",
    ])
    #expect(found.output.contains("a run of 12 steps"), "\(found.output)")
  }

  @Test(
    "A lagging replica catches up after GST, unless it never fetches",
    arguments: [
      ["forging-backup-1"],
      [
        "forging-all-versions", "--set",
        "check.byzantine={nodes: replica 3, closure: {types: [COMMIT]}}",
      ],
    ])
  func comesAfter(words: [String]) {
    func found(_ more: String...) -> String {
      let check = [
        "check", "noc-pipeline-large", "--reduce", "hints", "--property", "L1", "--case",
      ]
      return FabricationTests.nocturne(check + words + more).output
    }
    #expect(found().contains("verdict: L1 not-found"))
    #expect(found("--set", "mutant=neverFetches").contains("verdict: L1 violated"))
  }
}
