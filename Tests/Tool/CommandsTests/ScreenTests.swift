import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("One screen")
struct ScreenTests {
  @Test(
    "A run answers on 25 lines, apart from its whiteboard and its cases",
    arguments: TestScale.sample(
      ["noc-quorum-fork", "noc-partition-heal", "noc-write-pbft-sweep"], quick: 1))
  func height(name: String) throws {
    let folder = try TemporaryFolder()
    let answer = nocturne(["run", name, "--out", folder.path])
    let word = name == "noc-quorum-fork" ? "EXPECTED FAILURE" : "PASSED"
    #expect(answer.exit == .met && answer.output.hasPrefix("\(word) \(name)"), "\(answer)")
    let rest = answer.output.split(separator: "\n\n").filter {
      !$0.hasPrefix("The run") && !$0.hasPrefix("Cases")
    }
    #expect(rest.joined(separator: "\n\n").count { $0 == "\n" } <= 25)
  }

  @Test("Of very many cases, the one that fails is listed, and the others have their result")
  func manyCases() throws {
    let last = TestScale.count(100, quick: 42)
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "many.yaml",
      """
      name: many
      system: signed-vote
      n: 1
      crypto: ideal
      let: {k: 1}
      sweep: {k: \(Array(1...last))}
      expect: {messages.dropped: below \(last) - $k}
      """)
    let answer = nocturne(["run", file, "--out", folder.path])
    #expect(answer.exit == .unmet && answer.output.contains("more cases: \(last - 40) passed"))
    #expect(answer.output.contains("k=\(last)  FAILED"), "\(answer)")
  }

  @Test("A fork is named in the first five lines, and drawn")
  func fork() {
    let sentence =
      "Agreement is violated, as expected: replicas 1 and 3 decided different batches for slot 1."
    let head = nocturne(["run", "noc-quorum-fork"]).output.split(
      separator: "\n", omittingEmptySubsequences: false
    ).prefix(5)
    #expect(head.contains(sentence[...]))
    let svg = nocturne(["replay", "noc-quorum-fork", "--trace", "svg"]).output
    #expect(svg.ranges(of: "class='violation'").count == 2)
  }

  private static let busy =
    "duration: 1 s\nclients: {lanes: 200, load: {rate: 100/s, commands: 100}}\n"
  private static let few = "clients: {load: {commands: 2}}\n"

  static let causes: [(String, String)] = [
    (busy, "requests/s from 0 s to 1 s\nmessages "),
    ("\(busy)costs: {verify.p: 5 ms}", "the cores: replica 0"),
    ("\(busy)links: {default: {bandwidth: 20 kB/s}}", "the links: "),
    ("\(busy)parameters: {window: 1, checkpoint: 1, batch: 1}", "the window: full at replica 0"),
    ("clients: {load: {rate: 100/s, commands: 20}}", "all lanes of client 0"),
    ("\(few)partitions: [{from: 0 s, sides: [[replica 3], [replicas 0..2]]}]", "by partition"),
    ("\(few)pauses: [{node: replicas, at: 1 s, until: 9 s}]", "a fault (pause)"),
    ("\(few)links: {default: {loss: 10 %}}", "by loss"),
    ("\(few)crashes: [{node: replica 3, at: 1 ms}]", "by crash"),
    ("\(few)crashes: [{node: replica 3, at: 500 ms}]", "slots-voted-for 7"),
    (
      "clients: {load: {rate: 1000/s, commands: 20}}\nparameters: {perLane: 4}\nlinks: {default: {delay: {uniform: [1 ms, 50 ms]}}}",
      "OUT_OF_ORDER"
    ),
  ]

  @Test(
    "The screen names the bottleneck, and the reasons for drops and refusals",
    arguments: TestScale.input(causes, quick: Array(causes[4...5])))
  func reasons(scenario: String, words: String) throws {
    let answer = try TemporaryFolder().run(scenario, "--crypto", "ideal")
    #expect(answer.output.contains(words), "\(answer)")
  }

  @Test(
    "The last requests of an endless load are pending, unless they never complete",
    arguments: TestScale.sample(
      ["{model: closed}", "{model: closed, think: 3 ms, outstanding: 3}", "{rate: 50/s}"], quick: 1)
  )
  func endless(load: String) throws {
    let length = TestScale.count(2_000, quick: 600)
    let scenario = "duration: \(length) ms\nclients: {lanes: 16, load: \(load)}\n"
    let folder = try TemporaryFolder()
    let healthy = try folder.run(scenario, "--quiet").output
    let stuck = try folder.run(
      scenario + "crashes: [{node: replicas 0..1, at: \(length - 50) ms}]", "--quiet"
    ).output
    #expect(healthy.contains("verdict: L1 presumably-holds"))
    #expect(stuck.contains("verdict: L1 presumably-violated"))
  }

  @Test("A sweep defaults to ideal signatures, and its replay command names them")
  func idealSweeps() throws {
    let folder = try TemporaryFolder()
    let byDefault = try folder.run(Self.few, "--seeds", "1..2", "--verbose").output
    let chosen = try folder.run(Self.few + "crypto: memo", "--seeds", "1..2").output
    #expect(
      byDefault.contains("seed 1 gives the same verdicts with real ones")
        && byDefault.contains("--crypto ideal"))
    #expect(chosen.contains("real (Ed25519)"))
  }

  @Test("A counterexample in which a node's messages to itself overtake each other can be saved")
  func ownMessages() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "echo.yaml", "name: echo\nsystem: echo\nn: 1\nformulas: {Never: 'G !counted(total: 2)'}")
    let entry = SystemEntry(replicated: "echo", about: "Talks to itself") { _, _ in Loopback.Echo()
    }
    let saved = folder.path + "/saved.yaml"
    _ = Command.main(
      ["check", file, "--save", saved, "--out", folder.path], console: CapturedConsole(),
      systems: [entry])
    #expect(try fileText(saved).contains("nth: 2"))
  }

  @Test(
    "The template forks under 'check' only in its broken case", arguments: ["correct", "broken"])
  func template(name: String) {
    let reduction = TestScale.input([], quick: ["--reduce", "sets", "--property", "Agreement"])
    let answer = nocturne(["check", "signed-vote", "--case", name] + reduction)
    #expect(
      answer.output.contains("verdict: Agreement \(name == "broken" ? "violated" : "holds")"),
      "\(answer)")
  }
}

/// A system whose node sends two messages to itself.
enum Loopback: System {
  typealias Message = Fact

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case counted(total: UInt8)
  }

  @Canonical struct Echo: Forging {
    func step(_ input: Input<Loopback>, _ context: inout Context<Loopback>) {
      if case .received(let fact, _) = input { return context.observe(fact) }
      for total: UInt8 in [1, 2] { context.send(.counted(total: total), to: context.me) }
    }

    func signableMessages(given _: [Loopback.Message], _: inout Context<Loopback>) -> [Loopback
      .Message]
    { [] }
  }

}
