import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Checks that start after a prefix")
struct CheckPrefixTests {
  /// A ledger with one replica and one command.
  private static let alone = """
    system: nocturne
    n: 1
    f: 0
    clients: {count: 1, load: {model: closed, commands: 1}}
    properties: [Agreement, S2, L1]
    formulas: {NeverFinal: "G !final"}

    """

  /// Three replicas whose primary runs as twins.
  private static let twins = """
    system: three-phase
    n: 3
    f: 0
    quorum: 2
    unsafe: true
    parameters: {slots: 1, payload: 8 B, payloads: 2}
    byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replica 2]}]}]

    """

  /// Checks a scenario, and runs the counterexample if `options` end with `--save`.
  private func check(_ text: String, _ options: String...) throws -> (check: Answer, run: Answer?) {
    let folder = try TemporaryFolder()
    let file = try folder.file("trial.yaml", "name: trial\n" + text)
    let saved = folder.path + "/s.yaml"
    let saves = options.last == "--save"
    let answer = nocturne(["check", file, "--out", folder.path] + options + (saves ? [saved] : []))
    return (answer, saves ? nocturne(["run", saved, "--out", folder.path]) : nil)
  }

  @Test(
    "The monitors have seen the prefix, and a simulation replays it", arguments: ["none", "por"])
  func fork(reduction: String) throws {
    // Replica 1 decides in the prefix. The other side needs three steps, as from the start.
    let (answer, run) = try check(
      Self.twins + "check: {prefix: [run: {from: [0, 1], to: [0, 1]}]}", "--reduce", reduction,
      "--property", "Agreement", "--verbose", "--save")
    let match = try #require(
      answer.output.firstMatch(of: /a run of (\d+) steps \((\d+) scripted\)/), "\(answer)")
    #expect(Int(match.1) == Int(match.2).map { $0 + 3 } && answer.exit == .unmet)
    #expect(answer.output.contains("the prefix ends here"))
    #expect(run?.output.contains("verdict: Agreement violated") == true, "\(run as Any)")
  }

  @Test(
    "A prefix can send forged messages", arguments: TestScale.sample(["por", "none"], quick: 1))
  func forgeries(reduction: String) throws {
    let folder = try TemporaryFolder()
    let search = [
      "check", "three-phase-forks", "--case", "two-of-four", "--reduce", reduction, "--no-expect",
      "--property", "Agreement", "--out", folder.path, "--save",
    ]
    _ = nocturne(search + [folder.path + "/whole.yaml"])
    let steps = try fileText(folder.path + "/whole.yaml").matches(of: /say: (\{.*\})/)
    let prefix = steps.prefix(3).map { "{say: \($0.1)}" }.joined(separator: ", ")
    let saved = folder.path + "/saved.yaml"
    let answer = nocturne(search + [saved, "--set", "check.prefix=[\(prefix)]"])
    #expect(answer.output.contains("a run of 8 steps (3 scripted)"), "\(answer)")
    #expect(nocturne(["run", saved, "--out", folder.path]).output.contains("Agreement violated"))
  }

  @Test("A proof names its prefix, and a lost message does not arrive")
  func proof() throws {
    let text = Self.twins + "check: {timers: 0, clock: frozen, prefix: [lose: {to: 2}, crash: 2]}"
    let output = try check(text, "--property", "Agreement").check.output
    #expect(output.contains("verdict: Agreement holds"), "\(output)")
    #expect(output.contains("only runs that begin with the prefix"))
    let whole = try check(text, "--property", "Agreement", "--verbose").check.output
    #expect(whole.contains("starts after 1 scripted step: {lose: {to: 2}}, {crash: 2}"))
    #expect(try check(text, "--json").check.output.contains("\"prefix\":{\"steps\":1,"))
  }

  @Test(
    "The budgets apply after the prefix, and its obligations stay open",
    arguments: [(0, "inconclusive"), (1, "holds")])
  func liveness(retries: Int, verdict: String) throws {
    let (answer, _) = try check(
      Self.alone + """
        check:
          clock: frozen
          prefix: [lose: {}, timer: {node: client 0, name: retry}, lose: {}, crash: 0, restart: 0]
          timers: {retry: \(retries)}
        """, "--property", "L1", "--verbose")
    #expect(answer.output.contains("verdict: L1 \(verdict)"), "\(answer)")
  }

  @Test("'until' stops at the step that makes it true")
  func until() throws {
    func steps(_ condition: String) throws -> [Int?] {
      let text = Self.alone + "check: {prefix: [run: {until: \(condition)}]}"
      let output = try check(text, "--set", "properties=[NeverFinal]").check.output
      let match = try #require(
        output.firstMatch(of: /a run of (\d+) steps \((\d+) scripted\)/), "\(output)")
      return [Int(match.1), Int(match.2)]
    }
    let early = try steps("ordered")
    let late = try steps("final")
    #expect(early[1] ?? .max < early[0] ?? 0 && late[0] == late[1])
  }

  @Test(
    "An item that cannot happen is an error at its line",
    arguments: TestScale.sample(
      [
        ("restart: 0", "cannot happen"), ("client: client 0", "cannot happen"),
        ("deliver: {type: COMMIT, from: 0, to: client 0}", "these wait"),
        ("lose: {types: [NEWVIEW]}", "no such message"),
        ("run: {from: client 0, to: client 0}", "no step"),
        ("run: {until: 'ordered(slot: 2)'}", "still false"),
        ("run: {until: ordered}", "held before"),
        ("run: {until: odered}", "ordered"), ("run: {until: G ordered}", "later steps"),
        ("run: {timers: [retry]}", "without 'until'"), ("{crash: 0, at: 1 s}", "cannot use"),
      ], quick: 4))
  func impossible(item: String, reason: String) throws {
    let text = Self.alone + "check:\n  prefix:\n    - run: {until: ordered}\n    - " + item
    let answer = try check(text).check
    #expect(answer.exit == .badInput && answer.errors.contains("trial.yaml:11:"), "\(answer)")
    #expect(answer.errors.contains(reason), "\(answer.errors)")
  }

}
