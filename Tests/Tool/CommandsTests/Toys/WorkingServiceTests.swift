import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("A pass needs a service that has worked, and a hunt needs a fault that has met it")
struct WorkingServiceTests {
  private let harmless = "property Harmless = G !bad"
  private let pause = "pauses: [{node: replica 0, at: 900 ms, until: 901 ms}]\n"

  /// It refuses the requests of one kind, and is mute until some time.
  private func server(refusing refused: Int? = nil, from start: Ticks = .zero) -> SystemEntry {
    ToyService.servers(properties: harmless) { input, _, context in
      guard case .received(.request(let id, let kind), let client) = input, context.now >= start
      else { return }
      context.send(kind == refused ? .failure(id: id) : .reply(id: id), to: client)
    }
  }

  private func gaps(_ bench: borrowing Workbench, _ words: String...) throws -> [String] {
    let answer = bench.answer([words[0], bench.scenario, "--json"] + words.dropFirst())
    let gaps = try JSON(parsing: Array(answer.output.utf8.dropLast())).texts(
      at: "notChecked.*.subject")
    #expect(answer.exit == (gaps.isEmpty ? .met : .inconclusive), "\(answer)")
    return gaps
  }

  @Test("Each kind of request that is sent or named must succeed")
  func kinds() throws {
    let many = "clients: {lanes: 20, load: {rate: 20/s}}\n"
    let rows: [(refused: Int?, fields: String, gaps: [String])] = [
      (nil, many, []),
      (1, many, ["success.write"]),
      (1, many + "expect: {write.throughput: 0/s}", []),
      (1, "clients: {mix: {write: 1}}", ["completed"]),
      (1, "clients: {mix: {read: 1}}", []),
      (nil, "clients: {load: {commands: 1}}", []),
      (nil, "clients: {mix: {read: 1000000, write: 1}, load: {commands: 1}}", ["success.write"]),
    ]
    for row in rows {
      let bench = try Workbench(server(refusing: row.refused), "n: 1\nduration: 1 s\n" + row.fields)
      #expect(try gaps(bench, "run") == row.gaps, "\(row)")
    }
    let safety = "n: 1\nduration: 1 s\nproperties: [Harmless]\n" + many + pause
    #expect(
      try gaps(Workbench(server(refusing: 1), safety), "hunt", "--runs=3") == ["success.write"])
  }

  @Test("Each stage with a rate must send")
  func stages() throws {
    let stages =
      "stages: {a: {duration: 1 s, rate: 3/s}, rest: {duration: 1 s, rate: 0}, "
      + "b: {duration: 1 s, rate: 3/s}}"
    let rows: [(duration: Int, more: String, gaps: [String])] = [
      (3, "", []), (2, "", ["stage.b"]), (3, ", commands: 2", ["stage.b"]),
    ]
    for row in rows {
      let load = "clients: {mix: {read: 1}, load: {\(stages)\(row.more)}}\n"
      let bench = try Workbench(server(), "n: 1\nduration: \(row.duration) s\n" + load + pause)
      #expect(try gaps(bench, "run") == row.gaps, "\(row)")
      #expect(try gaps(bench, "hunt", "--runs=2") == row.gaps, "\(row)")
    }
  }

  @Test("One seed out of many says what it has not exercised")
  func oneSeed() throws {
    let fields = "n: 1\nseeds: 1..5\nformulas: {P: G (bad -> good), Q: G !bad}"
    let json = try Workbench(.toy(Idle()), fields).expect(.met, "run", "--seed=2")
    #expect(json.texts(at: "cases.0.gapsOfFewSeeds.*") == ["P is vacuous"])
  }

  @Test("Some fault must follow the first success, or the first fact that a formula awaits")
  func faultInService() throws {
    var seen: Set<[String]> = []
    for seed in 0..<TestScale.count(60, quick: 10) {
      var random = RandomStream(seed: UInt64(seed), name: "service", index: 0)
      let start = Ticks.milliseconds(100 * random.randomBelow(14))
      let fault = seed.isMultiple(of: 5) ? nil : 100 * random.randomBelow(10) + 50
      let faults = fault.map { "pauses: [{node: replica 0, at: \($0) ms, until: \($0 + 1) ms}]" }
      let load = "clients: {mix: {read: 1}, lanes: 20, load: {rate: 10/s}}"
      let hasClients = seed.isMultiple(of: 2)
      let bench = try Workbench(
        hasClients ? server(from: start) : .toy(Late(delay: start), faultModel: .crash),
        "n: 1\nduration: 1 s\n\(faults ?? "")\n" + (hasClients ? load : "formulas: {P: F good}"))
      let expected = fault.map { Ticks.milliseconds($0) > start ? [] : ["duration"] } ?? ["faults"]
      let found = try gaps(bench, "hunt", "--runs=1", "--strategy=seeds")
      #expect(found == expected, "\(start), \(faults ?? "no fault")")
      seen.insert(found)
    }
    #expect(seen.count == 3)
  }

  @Test("An early fact of one formula does not stand in for the late one of another")
  func lateGoal() throws {
    let system = ToyService.replicas(.crash) { input, _, context in
      guard case .start = input else { return context.observe(.good) }
      context.observe(.chose(value: 1))
      context.setTimer(.alarm(0), after: .seconds(2))
    }
    let fields = "n: 1\nformulas: {Early: F chose, Late: F good}\n" + pause
    #expect(
      try gaps(Workbench(system, fields + "duration: 1 s"), "hunt", "--runs=1") == ["duration"])
  }

  @Test("A system that is only safe beside dead nodes keeps the safety in its formulas")
  func mixedFormula() throws {
    for fact in [ToyService.Fact.bad, .blink] {
      // Replica 1 asks replica 0 until that answers, and gives up in the end.
      let system = ToyService.replicas(.crash) { input, memory, context in
        if case .received(.ask, let sender) = input { return context.send(.state, to: sender) }
        if case .received = input { return context.observe(.good) }
        guard context.me == NodeID(1) else { return }
        if memory.count == 1 { context.observe(fact, fact == .bad ? .latch : .pulse) }
        if memory.count == 2 { return }
        memory.append(0)
        context.send(.ask, to: NodeID(0))
        context.setTimer(.alarm(0), after: .milliseconds(900))
      }
      let fields = """
        n: 3
        duration: 1 s
        links: {default: {delay: 5 ms}}
        assumes: {links: reliable, timing: synchronous, replicas: {recovers: false, progress: {dead: 0}}}
        formulas: {P: "!bad U good"}
        """
      try Workbench(system, fields).expect(
        fact == .bad ? .unmet : .met, "hunt", "--runs=40", "--strategy=deaths", "--budget=1")
    }
  }

  @Test("A payment that comes twice leaves its sum undecided in every command")
  func repeatedPayment() throws {
    for second: UInt64 in [7, 8] {
      let payer = ToyService.replicas(.crash, properties: "property P = G (sum v: chose(v) <= 20)")
      {
        input, _, context in
        guard case .start = input else { return }
        for value in [7, second] { context.observe(.chose(value: value)) }
      }
      let bench = try Workbench(payer, "n: 1\nduration: 1 s\n" + pause)
      #expect(try gaps(bench, "run") == (second == 7 ? ["P"] : []))
      #expect(try gaps(bench, "hunt", "--runs=1") == (second == 7 ? ["P"] : []))
      try Workbench(payer, "n: 1").expect(second == 7 ? .inconclusive : .met, "check")
    }
  }

  @Test("A role with bounds of its own loses as many nodes as those allow, and no more")
  func boundsOfRoles() throws {
    let system = SystemEntry.toy(Late(delay: .milliseconds(5)), faultModel: .crash) {
      $0.implements.append(.roles)
    }
    func atMost(_ count: Int, _ nodes: String) -> String {
      "G (count r: (crashed(node: r) & \(nodes)) <= \(count))"
    }
    let rows: [(formula: String, exit: ExitCode)] = [
      ("\(atMost(1, "r < 3")) & \(atMost(0, "r = 3")) & \(atMost(2, "r > 3"))", .met),
      (atMost(2, "r >= 0"), .unmet),
    ]
    for row in rows {
      let fields = """
        duration: 1 s
        roles: {stores: {count: 3}, proxy: {count: 1}, monitors: {count: 2}}
        assumes:
          replicas: {recovers: false}
          others: {proxy: {dead: 0, recovers: false}, monitors: {dead: all, recovers: false}}
        formulas: {P: "\(row.formula)"}
        """
      try Workbench(system, fields)
        .expect(row.exit, "hunt", "--runs=60", "--strategy=deaths", "--fail-fast=1", "--budget=1")
    }
  }
}
