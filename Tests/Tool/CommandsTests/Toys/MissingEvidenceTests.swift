import NocturneCatalog
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Whatever a scenario asks for ends as met, unmet or not checked")
struct MissingEvidenceTests {
  private static let harmless = "property Harmless = G !bad"
  private let job = SystemEntry.toy(OneMessage(), properties: harmless)
  private let writer = ToyService.replicas(properties: harmless) { input, _, context in
    if case .start = input { _ = context.write(.value(1), to: .disk) }
  }
  private let server = ToyService.servers(properties: harmless) { input, _, context in
    guard case .received(.request(let id, _), let client) = input else { return }
    _ = context.write(.value(1), to: .disk)
    context.send(.reply(id: id), to: client)
  }
  private let oneValue = "formulas: {P: 'G (count v: chose(value: v) <= 1)'}\n"
  private let equivocator = "byzantine: [{nodes: replica 0, behaviours: [equivocate]}]"

  /// Expects that a command is inconclusive, and has `subject` among its gaps. Returns the reasons.
  @discardableResult
  private func expectGap(
    _ subject: String, _ command: String, _ bench: borrowing Workbench,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> [String] {
    let size = ["hunt": "--runs=5", "check": "--workers=1"][command] ?? "--jobs=1"
    let json = try bench.expect(.inconclusive, command, size, sourceLocation: sourceLocation)
    let gaps = json.values(at: "notChecked.*").filter { $0.texts(at: "subject") == [subject] }
    #expect(!gaps.isEmpty, "\(json.text)", sourceLocation: sourceLocation)
    return gaps.flatMap { $0.texts(at: "reason") }
  }

  @Test("A fault that never comes is a gap, unless one seed is asked for or the file allows it")
  func idleFault() throws {
    let torn = "stores: {disk: {faults: [{kind: torn}]}}"
    let rows: [(subject: String, field: String)] = [
      ("faults.equivocate", equivocator),
      ("faults.partition", "rounds: [{round: 5, sides: [replica 0, replica 1]}]"),
      (
        "faults.pause",
        "triggers: [{fact: bad, fault: pause}]\npauses: [{node: replica 2, at: 1 ms, until: 2 ms}]"
      ),
      ("faults.crash", "crashes: [{node: replica 0, at: 2 h}]"),
      ("faults.torn", torn),
    ]
    for row in rows {
      try expectGap(row.subject, "run", Workbench(job, "n: 4\nseeds: 1..2\n" + row.field))
    }
    for row in TestScale.sample(rows, quick: 1) {
      let bench = try Workbench(job, "n: 4\nseeds: 1..2\n" + row.field)
      try bench.expect(.met, "run", "--seed", "1")
      try bench.expect(.met, "run", "--set", "requireCoverage=false")
    }
    try Workbench(job, "n: 4\nexpect: {faults.torn.injected: 0}\n" + torn).expect(.met, "run")
    for command in ["hunt", "check"] {
      try expectGap("faults.equivocate", command, Workbench(job, "n: 4\n" + equivocator))
    }
  }

  @Test("One item of a list does not stand in for another, and keeps its number after a draw")
  func idleItem() throws {
    let delays = """
      n: 1
      duration: 1 s
      stores: {disk: {faults: [{kind: delay, by: 1 ms}, {kind: delay, by: 1 ms, from: 500 ms}]}}

      """
    let draw = "seeds: 1..6\ndraw: {stores.disk.faults.0: {chance: 50 %}}"
    let silent = """
      n: 7
      byzantine:
        - {nodes: replica 0, behaviours: [silent]}
        - {nodes: replica 2, behaviours: [silent]}
      """
    let rows: [(system: SystemEntry, fields: String, subject: String, list: String)] = [
      (writer, delays, "faults.storeDelay", "stores.disk.faults"),
      (writer, delays + draw, "faults.storeDelay", "stores.disk.faults"),
      (job, silent, "faults.silent", "byzantine"),
    ]
    for row in rows {
      let reasons = try expectGap(row.subject, "run", Workbench(row.system, row.fields))
      #expect(reasons.map { $0.contains(row.list) ? $0.filter(\.isNumber) : $0 } == ["2"])
    }
  }

  @Test("No command passes a formula that nothing exercises, or a cluster without a correct node")
  func vacuity() throws {
    let implication = "n: 2\ncheck: {}\nformulas: {P: 'G (bad -> good)'}\n"
    let attackers = "byzantine: [{nodes: replicas, behaviours: [silent]}]"
    let rows: [(subject: String, fields: String)] = [
      ("P", implication),
      ("P", "n: 2\ncheck: {}\nexpect: {P: holds}\n" + oneValue),
      ("properties", "n: 2\nunsafe: true\nformulas: {P: 'G !good'}\n" + attackers),
    ]
    for row in rows {
      for command in ["run", "check", "hunt"] {
        try expectGap(row.subject, command, Workbench(job, row.fields))
      }
    }
    try Workbench(job, implication + "expect: {P: vacuous}").expect(.met, "run")
    // A prohibition has no premise that could stay false.
    let ban = try Workbench(job, "n: 2\nformulas: {P: 'forall v: G !chose(value: v)'}")
    for command in ["run", "check"] { try ban.expect(.met, command) }
  }

  @Test("A search reports only the requests that the load has")
  func requestsOfSearch() throws {
    let fields = """
      n: 1
      properties: [Agreement]
      clients: {count: 1, load: {model: open, commands: 1}}
      check: {commands: 2, timers: 0, clock: frozen}
      """
    let bench = try Workbench(#require(Systems.all[named: "replicated-counter"]), fields)
    let answer = bench.answer(["check", bench.scenario, "--workers=1", "--json"])
    let json = try JSON(parsing: Array(answer.output.utf8.dropLast()))
    #expect(answer.exit == .met && json.texts(at: "bounds.commands") == ["1"])
    #expect(answer.errors.contains("[no-effect]"))
  }

  @Test("A loop in zero time is named")
  func standstill() throws {
    let system = ToyService.replicas { input, _, context in
      if case .start = input { return context.setTimer(.alarm(0), after: .milliseconds(3)) }
      context.setTimer(.alarm(0), after: .zero)
    }
    let json = try Workbench(system, "n: 1\nlimits: {events: 6k}").expect(.inconclusive, "run")
    let text = json.texts(at: "cases.0.standstill").joined()
    #expect(["3.000 ms", "alarm", "replica 0"].allSatisfy(text.contains), "\(json.text)")
    #expect(!json.values(at: "notChecked.*").isEmpty)
  }

  @Test("A bound on a count holds in every seed, unless it names the mean")
  func countInEverySeed() throws {
    let sometimesMute = ToyService.servers { input, memory, context in
      if case .start = input { memory = [UInt64(context.choose(3))] }
      guard case .received(.request(let id, _), _) = input, memory != [0] else { return }
      ToyService.answer(id, &context)
    }
    let load = "clients: {mix: {read: 1}, load: {model: closed, commands: 4}}"
    let bench = try Workbench(sometimesMute, "n: 1\nduration: 1 s\nseeds: 1..10\n" + load)
    for name in ["completed", "reply.count"] {
      let json = try bench.expect(.unmet, "run", "--set", "expect={\(name): at least 1}")
      #expect(json.texts(at: "cases.0.figures.*.value") == ["0"])
      #expect(json.values(at: "cases.0.figures.*.seed").count == 1)
    }
    try bench.expect(.met, "run", "--set", "expect={completed.mean: at least 1}")
  }

  @Test("A disk that loses data hides its node's facts only among Byzantine nodes, and says so")
  func faultyDisk() throws {
    let choosesAgain: ToyService.Step = { input, _, context in
      if case .start([]) = input, context.me == NodeID(1) {
        _ = context.write(.value(1), to: .disk)
      }
      if case .stored = input { context.observe(.chose(value: context.now.microseconds)) }
    }
    let fields = """
      \(oneValue)
      unsafe: true
      stores: {disk: {delay: 1 ms, faults: [{kind: ackBeforeDurable, nodes: replica 1, by: 1 s}]}}
      crashes: [{node: replica 1, at: 50 ms, restart: 60 ms}]
      """
    try Workbench(ToyService.replicas(.crash, step: choosesAgain), fields).expect(.unmet, "run")
    let bench = try Workbench(ToyService.replicas(step: choosesAgain), fields)
    let json = try bench.expect(.inconclusive, "run")
    #expect(json.texts(at: "cases.0.ignoredNodes.*") == ["replica 1"])
    #expect(bench.answer(["run", bench.scenario]).output.contains("replica 1"))
  }

  @Test("A disk fault for all nodes leaves out the clients")
  func clientsHaveNoDisk() throws {
    let fields = """
      unsafe: true
      clients: {mix: {read: 1}, load: {commands: 2}}
      stores: {disk: {faults: [{kind: ackBeforeDurable, by: 1 s}]}}
      """
    try Workbench(server, fields).expect(.met, "run")
  }

  @Test("A shard fails for a stall that is not expected")
  func stallInShard() throws {
    let bench = try Workbench(job, "n: 2\nseeds: 1..4\nformulas: {P: F bad}")
    let words = ["run", bench.scenario, "--shard", "1/2"]
    #expect(bench.answer(words).exit == .unmet)
    #expect(bench.answer(words + ["--set", "expect.P=presumably-violated"]).exit == .met)
  }

  @Test("A hunt needs no messages")
  func huntWithoutMessages() throws {
    try Workbench(writer, "n: 4").expect(.met, "hunt", "--runs=\(TestScale.count(200, quick: 20))")
  }
}
