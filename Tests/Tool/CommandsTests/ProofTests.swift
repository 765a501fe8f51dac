import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("'holds' is a proof within the bounds")
struct ProofTests {
  private func check(_ name: String, _ more: String...) -> Answer {
    nocturne(["check", "noc-pipeline", "--case", name] + more)
  }

  @Test(
    "A bug in the order of a write and a message is found",
    arguments: TestScale.sample(["por", "none"], quick: 1))
  func changeBeforeLog(reduction: String) {
    let less: [String] = TestScale.input([], quick: ["--set", "check.undelivered=[PREPREPARE]"])
    let answer = nocturne(
      [
        "check", "noc-pipeline-large", "--case", "silent-primary", "--property", "ViewMonotone",
        "--set",
        "mutant=changeBeforeLog", "--set", "check.network=set", "--set", "check.byzantine={}",
        "--bounds", "crash=1,restart=1", "--set", "check.crashing=replica 0", "--reduce", reduction,
        "--states", "20k",
      ] + less)
    #expect(answer.exit == .unmet && answer.output.contains("a run of 9 steps"), "\(answer)")
  }

  @Test("A search that ends early is no proof")
  func endsEarly() {
    let (name, states) = TestScale.input(("one-view", "3,710"), quick: ("alone-again", "230"))
    let only: [String] = TestScale.input([], quick: ["--property", "Agreement"])
    let words = ["check", "noc-pipeline", "--case", name] + only
    let proved = nocturne(words)
    #expect(proved.exit == .met && proved.output.contains("\(states) distinct"))
    #expect(nocturne(words + ["--states", "2"]).exit == .inconclusive)
  }

  @Test("A lost message is made up for only after GST", .needsFullScale)
  func lostMessage() {
    #expect(check("lost-message").exit == .met)
    #expect(check("lost-message", "--set", "check.heals=false").exit == .inconclusive)
  }

  @Test("After the last step, a run repeats its facts")
  func next() {
    let answer = check(
      "alone-again", "--set", "formulas.Stays='G (ordered() -> X ordered())'", "--property", "Stays"
    )
    #expect(answer.output.contains("verdict: Stays holds"), "\(answer)")
  }

  @Test("A client that thinks still sends all its commands")
  func thinking() {
    let answer = nocturne(
      [
        "check", "noc-pipeline", "--case", "alone", "--set", "clients.load.think=1 ms", "--set",
        "formulas.Once='G (count k: ordered(slot: k) <= 1)'",
      ] + TestScale.input([], quick: ["--property", "Once"]))
    #expect(
      answer.output.contains("Once violated"),
      "\(answer)")
  }

  @Test(
    "A failed check keeps the report of its folder from passing", .needsFullScale,
    arguments: [true, false])
  func report(heals: Bool) throws {
    let folder = try TemporaryFolder()
    #expect(try folder.run("clients: {load: {commands: 1}}").exit == .met)
    _ = check("lost-message", "--set", "check.heals=\(heals)", "--out", folder.path)
    #expect(
      nocturne(["report", folder.path, "--format", "junit"]).exit == (heals ? .met : .inconclusive))
  }

  @Test(
    "Views and GST work for a system without a view structure",
    arguments: [
      ("timers: 9, views: 2", "Early", "holds"), ("timers: 9, views: 3", "Early", "violated"),
      ("timers: 9, views: 2", "Arrives", "inconclusive"),
      ("timers: 9, views: 3", "Arrives", "holds"),
      ("timers: 0", "Arrives", "inconclusive"), ("timers: 0, heals: true", "Arrives", "holds"),
      // The last view sets no timer, so none may fire.
      ("timers: 1, heals: true", "Beyond", "violated"),
    ])
  func views(bounds: String, property: String, verdict: String) throws {
    let folder = try TemporaryFolder()
    let file = folder.path + "/views.yaml"
    try AtomicFile.write(
      """
      name: views
      system: pacemaker
      n: 1
      formulas:
        Early: "G (count v: entered(view: v) <= 2)"
        Arrives: "F (count v: entered(view: v) >= 3)"
        Beyond: "F (count v: entered(view: v) >= 5)"
      check: {\(bounds)}
      """, to: file)
    let system = SystemEntry(replicated: "pacemaker", about: "Times out three times") { _, _ in
      Pacemaker()
    }
    let console = CapturedConsole()
    _ = Command.main(["check", file, "--property", property], console: console, systems: [system])
    #expect(
      console.output.contains("verdict: \(property) \(verdict)"),
      "\(console.output)\(console.errors)")
  }
}

enum Views: System {
  typealias Message = NoTimerOrRecord
  typealias Record = NoTimerOrRecord
  @Canonical @Labelled enum Timer: Labelled { case timeout(view: UInt32) }
  @Canonical @Labelled @Facts enum Fact: Facts { case entered(view: UInt32) }
}

@Canonical
struct Pacemaker: Forging {
  var view: UInt32 = 0

  mutating func step(_ input: Input<Views>, _ context: inout Context<Views>) {
    if case .timerFired = input { view += 1 }
    context.observe(.entered(view: view), .latch)
    if view < 3 { context.setTimer(.timeout(view: view), after: Ticks(1)) }
  }

  func signableMessages(given _: [Views.Message], _: inout Context<Views>) -> [Views.Message] { [] }
}

@Suite("The larger proofs of the ledger", .slow)
struct ProofTestsSlow {
  @Test(
    "The case is proved, and its bounds are wide enough to show a mutant",
    arguments: [
      ("forging-primary", "quorumOffByOne"), ("silent-primary", "showBeforeDurable"),
      ("restart", "skipWAL"),
    ])
  func proved(name: String, mutant: String) {
    let words = ["check", "noc-pipeline-large", "--case", name]
    #expect(nocturne(words).exit == .met)
    #expect(nocturne(words + ["--set", "mutant=\(mutant)"]).exit == .unmet)
  }

  /// The view change against a forging primary.
  private let viewChange = [
    "check", "noc-pipeline-prefixes", "--case", "two-prepared", "--set", "check.slowWrites=false",
    "--set", "check.byzantine.closure.early=false",
  ]

  @Test(
    "The view change is proved after two replicas have prepared", .needsFullScale)
  func proved() { #expect(nocturne(viewChange).exit == .met) }

  @Test(
    "A broken view change forks", .needsFullScale,
    arguments: ["noPreparedCarry", "newViewBelowQuorum"])
  func refuted(mutant: String) {
    #expect(nocturne(viewChange + ["--set", "mutant=\(mutant)"]).exit == .unmet)
  }
}
