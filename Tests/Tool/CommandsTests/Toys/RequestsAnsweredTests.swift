import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Progress is demanded of a system with generic clients, unless its scenario says otherwise")
struct RequestsAnsweredTests {
  private enum Flaw: Equatable {
    case none, mute
    /// From the first repeated request on, the server gives this many errors, and then is mute.
    case breaks(errors: Int)

    static let deadlock = breaks(errors: 0)
  }

  private let fields = """
    n: 1
    clients: {count: 2, load: {model: closed, commands: 3}}
    links: {default: {delay: 5 ms}}
    duration: 1 s

    """
  private let served =
    "formulas: {Served: 'forall r: G (invoked(request: r) -> F answered(request: r))'}\n"

  /// Only replica 0 serves. It remembers the requests, and a 0 for each one since it has broken.
  private func server(_ flaw: Flaw) -> SystemEntry {
    let safety = "property Asked = forall r: G (answered(request: r) -> invoked(request: r))"
    return ToyService.servers(properties: safety) { input, memory, context in
      guard case .received(.request(let id, _), let client) = input, context.me == NodeID(0),
        flaw != .mute
      else { return }
      if case .breaks(let errors) = flaw, memory.contains(id) || memory.contains(0) {
        if memory.count(where: { $0 == 0 }) < errors { context.send(.failure(id: id), to: client) }
        return memory.append(0)
      }
      memory.append(id)
      context.send(.reply(id: id), to: client)
    }
  }

  private func hunt(_ exit: ExitCode, _ bench: borrowing Workbench, _ setting: String = "n=1")
    throws -> JSON
  {
    let runs = exit == .unmet ? 100 : TestScale.count(100, quick: 12)
    let budget = TestScale.count(6000, quick: 1)
    return try bench.expect(
      exit, "hunt", "--runs=\(runs)", "--budget=\(budget)", "--fail-fast=1", "--jobs=1", "--set",
      setting)
  }

  @Test("A deadlock fails a hunt, and its file passes after the fix")
  func deadlock() throws {
    let bench = try Workbench(server(.deadlock), fields)
    let json = try hunt(.unmet, bench)
    #expect(json.texts(at: "violations.*.property") == ["RequestsAnswered"])
    #expect(json.texts(at: "violations.*.verdict") == ["presumably-violated"])
    let saved = try #require(json.texts(at: "violations.0.original").first)
    let seeds = "--set=bug.furtherSeeds=\(TestScale.count(100, quick: 3))"
    try bench.expect(.unmet, "run", on: saved, seeds)
    try Workbench(server(.none), "").expect(.met, "run", on: saved, seeds)
  }

  @Test("A stall is one bug, whatever other formula of progress the scenario has")
  func stalls() throws {
    let rows: [(flaw: Flaw, more: String, property: String)] = [
      // An error is no success.
      (.breaks(errors: 1), "", "RequestsAnswered"),
      (.breaks(errors: .max), "", "RequestsAnswered"),
      (.deadlock, "formulas: {Begins: F invoked}", "RequestsAnswered"),
      (.deadlock, served, "Served"),
    ]
    for row in rows {
      let json = try hunt(.unmet, Workbench(server(row.flaw), fields + row.more))
      #expect(json.texts(at: "violations.*.property") == [row.property], "\(row)")
    }
  }

  @Test("A hunt that passes names the cases in which it has checked only safety")
  func passes() throws {
    let cut = "partitions: [{from: 30 ms, sides: [replica 0, clients]}]"
    let cases = "cases: [{name: whole}, {name: safe, set: {properties: [Asked]}}]"
    let rows: [(flaw: Flaw, more: String, setting: String, onlySafety: [String])] = [
      (.none, "", "duration=20 ms", []),
      // A list of properties turns the demand off.
      (.deadlock, "properties: [Asked]", "n=1", ["default"]),
      // The fault model allows only one dead node.
      (.none, "crashes: [{node: replicas 0..1, at: 30 ms}]", "n=3", ["default"]),
      (.none, cut, "clients.load.commands=8", []),
      (.none, cases, "n=1", ["safe"]),
    ]
    for row in rows {
      let json = try hunt(.met, Workbench(server(row.flaw), fields + row.more), row.setting)
      #expect(json.texts(at: "onlySafety.*") == row.onlySafety, "\(row)")
    }
  }

  @Test("A server without a failover fails, unless it claims only to be safe without its primary")
  func noFailover() throws {
    let claim = "assumes: {replicas: {progress: {dead: 0}}}"
    for more in ["", served] {
      let json = try hunt(.unmet, Workbench(server(.none), fields + more), "n=3")
      #expect(json.texts(at: "violations.*.needs.*") == ["a dead node"])
      #expect(!more.isEmpty || json.texts(at: "violations.0.cause").joined().contains(claim))
      let modest = try Workbench(server(.none), fields + more + claim)
        .expect(.met, "hunt", "--runs=30", "--strategy=seeds,deaths", "--set=n=3")
      #expect(modest.texts(at: "noProgressWith.*") == ["dead replicas"])
      #expect(!modest.texts(at: "unreached.faults.*").contains("crash"))
    }
  }

  @Test("Progress is owed exactly if the faulty nodes are within the fault model")
  func randomFaultyNodes() throws {
    var seen: Set<String> = []
    for seed in 0..<TestScale.count(200, quick: 16) {
      var random = RandomStream(seed: UInt64(seed), name: "faulty", index: 0)
      func draw() -> Int { Int(random.randomBelow(3)) }
      let (dead, byzantine) = (draw(), draw() / 2)
      let (mayDie, mayLie, live) = (1 + draw(), draw(), 1 + draw())
      // The last replicas die, or stay outside the core.
      let last = "node: replicas \(9 - dead)..8, at: 1 ms"
      let losses = [
        "crashes: [{\(last)}]", "pauses: [{\(last), until: never}]",
        "liveness: {after: 5 ms, core: replicas 0..\(8 - dead)}",
      ]
      // A smaller core would be filled up.
      let loss = dead == 0 ? "" : losses[draw() % (dead + byzantine <= mayDie ? 3 : 2)]
      let behaviour = draw() == 0 ? "twins" : "silent"
      let text = """
        n: 9
        unsafe: true
        duration: 100 ms
        settle: 2
        requireCoverage: false
        properties: [RequestsAnswered]
        assumes: {replicas: {dead: \(mayDie), byzantine: \(mayLie), progress: {dead: \(live)}}}
        \(byzantine == 0 ? "" : "byzantine: [{nodes: replica 1, behaviours: [\(behaviour)]}]")
        \(loss)
        """
      let isOwed =
        dead <= mayDie && byzantine <= mayLie && dead + byzantine <= min(max(mayDie, mayLie), live)
      let report = try ToyService.report(Workbench(server(.mute), text))
      let verdicts = report.texts(at: "properties.*.verdict")
      #expect(verdicts == [isOwed ? "presumably-violated" : "vacuous"], "\(text)")
      seen.formUnion(verdicts)
    }
    #expect(seen.count == 2)
  }

  @Test("It agrees with a formula on random runs")
  func randomRuns() throws {
    var seen: Set<String> = []
    for seed in 0..<TestScale.count(100, quick: 8) {
      var random = RandomStream(seed: UInt64(seed), name: "answers", index: 0)
      let text = """
        n: 1
        duration: 1 s
        seeds: \(seed)
        settle: \([1, 2, 32][Int(random.randomBelow(3))])
        links:
          default:
            delay: \(1 + random.randomBelow(90)) ms
            loss: \([0, 5, 30][Int(random.randomBelow(3))]) %
        clients: {count: 2, lanes: \(1 + random.randomBelow(3)), load: {rate: 5/s}}
        properties: [Served, RequestsAnswered]
        \(served)
        """
      let bench = try Workbench(server(random.randomBelow(10) < 4 ? .deadlock : .none), text)
      let verdicts = try ToyService.report(bench).texts(at: "properties.*.verdict")
      #expect(verdicts.count == 2 && verdicts[0] == verdicts[1], "\(text)")
      seen.formUnion(verdicts)
    }
    #expect(seen == ["presumably-holds", "presumably-violated"])
  }

  @Test("A scenario can expect no answer")
  func noAnswer() throws {
    let json = try Workbench(server(.mute), fields).expect(.inconclusive, "run")
    #expect(json.texts(at: "notChecked.*.subject").contains("completed"))
    let bench = try Workbench(server(.mute), fields + "expect: {completed: 0, Asked: vacuous}")
    try bench.expect(.met, "run")
    try bench.expect(.met, "hunt", "--runs=\(TestScale.count(10, quick: 4))")
  }

  @Test("Each case of a hunt needs its own answers")
  func eachCase() throws {
    let cases = "cases: [{name: sound}, {name: severed, set: {links.default.loss: 100 %}}]"
    let json = try Workbench(server(.none), fields + cases)
      .expect(.inconclusive, "hunt", "--runs=\(TestScale.count(40, quick: 10))")
    #expect(json.texts(at: "notChecked.*.subject").contains("completed"))
    #expect(json.texts(at: "notChecked.*.reason").allSatisfy { $0.contains("severed") })
  }

  @Test("A saved failure needs its own partition to act, although other messages are lost")
  func idlePartition() throws {
    let rows: [(start: Int, exit: ExitCode)] = [(1, .met), (900, .inconclusive)]
    for row in rows {
      let text = """
        n: 1
        duration: 1 s
        clients: {count: 9, load: {model: closed, commands: 1}}
        links: {default: {delay: 5 ms, loss: 20 %}}
        partitions: [{from: \(row.start) ms, until: \(row.start + 9) ms, sides: [0, clients]}]
        requireCoverage: false
        bug: {property: Asked, needs: [a lost or late message], furtherSeeds: 3, known: false}
        """
      try Workbench(server(.none), text).expect(row.exit, "run")
    }
  }

  @Test("The answer names every missed expectation")
  func missedExpectations() throws {
    let names = ["offered", "admitted", "completed", "messages.sent", "messages.delivered"]
    let expectations = "expect: {\(names.map { $0 + ": 1" }.joined(separator: ", "))}\n"
    for cases in ["", "cases: [{name: a}, {name: b, set: {clients.count: 3}}]"] {
      let bench = try Workbench(server(.none), fields + expectations + cases)
      for options in [[], ["--quiet"]] {
        let answer = bench.answer(["run", bench.scenario] + options)
        #expect(answer.exit == .unmet && names.allSatisfy(answer.output.contains), "\(answer)")
      }
    }
  }
}
