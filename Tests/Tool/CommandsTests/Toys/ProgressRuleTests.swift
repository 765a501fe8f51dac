import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The one rule for progress")
struct ProgressRuleTests {
  private enum Act: Equatable {
    case lead, resign, blink, bad
    case ask(UInt64)
    case serve(UInt64)
    case turn(Int)

    func perform(_ context: inout Context<ToyService>) {
      switch self {
      case .lead: context.observe(.leads)
      case .resign: context.observe(.leads, .unlatch)
      case .blink: context.observe(.blink, .pulse)
      case .bad: context.observe(.bad)
      case .ask(let job): context.observe(.invoked(request: job, kind: 0))
      case .serve(let job): context.observe(.answered(request: job))
      case .turn(let node): context.observe(.turn(node: node), .pulse)
      }
    }
  }

  /// What replica 0 does, by the millisecond.
  private typealias Script = [UInt64: Act]

  private enum Ending {
    /// The bound is in seconds. The last wait ends at `needed` ms; 0 if nothing was pending.
    case passes(needed: UInt64, bound: UInt64 = 32)
    /// The property's explanation has these names and numbers.
    case fails([String])
    case reachesLimit(String)
  }

  private typealias Row = (formula: String, script: Script, fields: String, ending: Ending)

  private static let response = "forall j: G (invoked(request: j) -> F answered(request: j))"
  private static let deadline = response.replacing("F ", with: "F[<=1500ms] ")
  private static let nested = "G (blink -> F (turn(0) & F turn(1)))"
  private static let eachEnds = "forall k: F G !turn(k)"

  /// Two ways to pause replica 1 from the start.
  private static func pauses(until time: UInt64) -> [String] {
    [
      "pauses: [{node: replica 1, at: 0 s, until: \(time) ms}]",
      "triggers: [{fact: good, fault: pause, for: \(time) ms}]",
    ]
  }

  /// The duration is 1 s, so the bound is 32 s, and the time from 16 s on stands for ever.
  private static let table: [Row] = [
    ("F leads", [500: .lead], "", .passes(needed: 0)),
    ("F leads", [1500: .lead], "settle: 32", .passes(needed: 1500)),
    ("F leads", [32_000: .lead], "", .passes(needed: 32_000)),
    ("F leads", [32_001: .lead], "", .fails(["32 s", "32 × 1 s"])),
    ("F leads", [51_000: .lead], "", .fails(["alarm", "replica 0", "51 s"])),
    ("F leads", [51_000: .lead], "settle: 128", .passes(needed: 51_000, bound: 128)),
    // A fault that ends after the duration moves the bound.
    ("F leads", [51_000: .lead], pauses(until: 2000)[0], .passes(needed: 51_000, bound: 64)),
    (
      "F leads", [51_000: .lead], "crashes: [{node: replica 1, at: 2 s}]",
      .passes(needed: 51_000, bound: 64)
    ),
    (
      "F leads", [51_000: .lead], "triggers: [{fact: good, fault: crash, delay: 2 s}]",
      .passes(needed: 51_000, bound: 64)
    ),
    ("F leads", [9000: .lead], "limits: {events: 8}", .reachesLimit("limits.events")),
    ("F leads", [9000: .lead], "limits: {virtualTime: 8 s}", .reachesLimit("limits.virtualTime")),
    // Only what is asked within the duration must be served.
    (response, [900: .ask(0), 1100: .ask(1), 2000: .serve(0)], "", .passes(needed: 2000)),
    (deadline, [900: .ask(0), 2401: .serve(0)], "", .fails(["1500.000 ms"])),
    (nested, [900: .blink, 2000: .turn(0), 9000: .turn(1)], "", .passes(needed: 9000)),
    (nested, [900: .blink, 2000: .turn(1), 9000: .turn(0)], "", .fails(["settle=128"])),
    ("G F blink", [16_001: .blink], "", .passes(needed: 0)),
    ("G F blink", [15_999: .blink, 16_001: .lead], "", .fails(["16 s", "32 s"])),
    ("F G leads", [15_999: .lead], "", .passes(needed: 0)),
    ("F G leads", [16_001: .lead], "", .fails(["16 s", "32 s"])),
    (eachEnds, [7999: .turn(2), 20_000: .turn(2)], "", .fails(["k = 2"])),
    (eachEnds, [8001: .turn(2), 20_000: .turn(2)], "", .passes(needed: 0)),
  ]

  /// Replica 0 follows the script. A heartbeat keeps the system from coming to rest.
  private func scripted(_ script: Script, beats: Bool = true) -> SystemEntry {
    ToyService.replicas { input, _, context in
      if context.me == NodeID(1) { return context.observe(.good) }
      if case .timerFired(.alarm(let time)) = input, let act = script[time] {
        return act.perform(&context)
      }
      if case .start = input {
        for time in script.keys.sorted() {
          context.setTimer(.alarm(time), after: .milliseconds(time))
        }
      }
      if beats { context.setTimer(.alarm(0), after: .milliseconds(700)) }
    }
  }

  private func fields(_ formula: String, _ more: String = "") -> String {
    "n: 2\nduration: 1 s\nrequireCoverage: false\n\(more)\nformulas:\n  P: '\(formula)'\n"
  }

  @Test("A run waits until its bound, and a hunt until the same one")
  func bounds() throws {
    for (index, row) in Self.table.enumerated() {
      let bench = try Workbench(scripted(row.script), fields(row.formula, row.fields))
      let (exit, words): (ExitCode, [String]) =
        switch row.ending {
        case .passes: (.met, [])
        case .fails(let words): (.unmet, words)
        case .reachesLimit(let field): (.inconclusive, [field])
        }
      let run = try bench.expect(exit, "replay")
      let property = run.texts(at: "cases.0.properties.0").joined()
      #expect(words.allSatisfy(property.contains), "\(row): \(property)")
      var progress = run.values(at: "cases.0.progress")
      let isHunted = !row.fields.isEmpty && (TestScale.isFull || index.isMultiple(of: 2))
      if isHunted {
        let hunt = try bench.expect(exit, "hunt", "--runs", "1", "--budget", "1")
        #expect(hunt.texts(at: "notChecked.*.subject").contains("P") == (exit == .inconclusive))
        progress += hunt.values(at: "progress")
      }
      guard case .passes(let needed, let bound) = row.ending else { continue }
      let expected = [bound == 128 ? 128 : 32, bound * 1_000_000, needed * 1000]
      let found = progress.map { json in ["settle", "boundUs", "neededUs"].map { json[$0]?.number }
      }
      #expect(found == Array(repeating: expected, count: isHunted ? 2 : 1), "\(row)")
    }
  }

  @Test("The answer tells the time that was needed, or that stands for ever, and then the bound")
  func sentence() throws {
    let rows: [(formula: String, script: Script, times: [String])] = [
      ("F leads", [500: .lead], ["1 s"]),
      ("F leads", [1500: .lead], ["1.5 s", "32 s", "1 s"]),
      ("G F blink", [16_001: .blink], ["16 s", "32 s", "1 s"]),
    ]
    for row in rows {
      let bench = try Workbench(scripted(row.script), fields(row.formula))
      let output = bench.answer(["run", bench.scenario]).output
      let line = output.split(separator: "\n").first { $0.hasPrefix("progress") } ?? ""
      #expect(line.matches(of: /[0-9.]+ s\b/).map { String($0.output) } == row.times, "\(output)")
    }
  }

  @Test("Shrinking does not shorten the wait")
  func shrunkBound() throws {
    let pause = Self.pauses(until: 2000)[0]
    let bench = try Workbench(scripted([70_000: .lead]), fields("F leads", pause))
    try bench.expect(.met, "shrink", ToyService.budget, "--out", bench.path("small.yaml"))
    let json = try bench.expect(.met, "run", on: bench.path("small.yaml"))
    #expect(json.texts(at: "cases.0.properties.*.verdict") == ["presumably-violated"])
    #expect(json.texts(at: "cases.0.progress.boundUs") == ["64000000"])
  }

  @Test("A pause does not shrink to one without end")
  func shrunkPause() throws {
    let missesItsMoment = ToyService.replicas { input, _, context in
      guard context.me == NodeID(0) else { return }
      if case .start = input { context.setTimer(.alarm(100), after: .milliseconds(100)) }
      if case .timerFired(.alarm(100)) = input {
        if context.now <= .milliseconds(200) { context.observe(.leads) }
      } else {
        context.setTimer(.alarm(0), after: .milliseconds(700))
      }
    }
    let pause = "pauses: [{node: replica 0, at: 50 ms, until: 500 ms}]"
    let bench = try Workbench(missesItsMoment, fields("F leads", pause))
    let small = bench.path("small.yaml")
    try bench.expect(.met, "shrink", ToyService.budget, "--out", small)
    try Workbench(scripted([100: .lead]), "")
      .expect(.met, "run", on: small, "--set", "expect.P=[holds, presumably-holds]")
  }

  @Test("A stuck node that polls is a stall, unless the scenario's own limit ends the run")
  func polling() throws {
    // Replica 0 polls for a message that is never sent again.
    let system = ToyService.replicas { input, memory, context in
      switch input {
      case .start where context.me == NodeID(1): context.send(.hello, to: NodeID(0))
      case .received:
        memory = [1]
        context.observe(.leads)
      default: if memory.isEmpty { context.setTimer(.alarm(0), after: .milliseconds(1)) }
      }
    }
    let duration = "duration: \(TestScale.count(12_000, quick: 300)) ms\n"
    let bench = try Workbench(system, duration + "n: 2\nsettle: 2\nformulas: {P: F leads}")
    let stall = try bench.expect(
      .unmet, "hunt", "--strategy=swarm", "--runs=60", "--budget=1", "--fail-fast=1", "--jobs=1")
    #expect(stall.texts(at: "violations.*.verdict") == ["presumably-violated"])
    let limited = try bench.expect(
      .inconclusive, "hunt", "--strategy=swarm", "--runs=\(TestScale.count(60, quick: 10))",
      "--budget=1", "--set", "limits.events=200")
    #expect(limited.texts(at: "notChecked").joined().contains("limits"))
  }

  @Test("A hunt gives a formula about 'healed' some time after the duration")
  func timeAfterHealing() throws {
    let system = SystemEntry.healingToy { _ in Late(delay: .milliseconds(1500)) }
    let json = try Workbench(system, fields("G !(healed & good)"))
      .expect(.unmet, "hunt", "--runs", "1", "--budget", "1")
    #expect(json.texts(at: "violations.*.verdict") == ["violated"])
  }

  /// Applies the rule naively. Returns whether the formula passes, and when the run stops.
  private func followRule(_ formula: String, _ script: Script, bound: UInt64, rests: Bool)
    -> (passes: Bool, stop: UInt64)
  {
    func first(_ act: Act) -> UInt64 { script.filter { $1 == act }.keys.min() ?? .max }
    func leads(at time: UInt64) -> Bool {
      let changes = script.filter { $0 <= time && ($1 == .lead || $1 == .resign) }
      return changes.max { $0.key < $1.key }?.value == .lead
    }
    // Nothing changes between these times.
    let forEver: [UInt64] =
      rests ? [bound + 1] : [bound / 2] + script.keys.filter((bound / 2...bound).contains)
    switch formula {
    case "G F blink": return (forEver.contains { script[$0] == .blink }, bound)
    case "G F leads": return (forEver.contains(where: leads), bound)
    case "F G leads": return (forEver.allSatisfy(leads), bound)
    default:
      let jobs: [Act] = (0..<3).filter { first(.ask($0)) <= 1000 }.map(Act.serve)
      let needed = (formula == Self.response ? jobs : [.lead]).map(first).reduce(1000, max)
      return (needed <= bound, min(needed, bound))
    }
  }

  @Test("All commands agree with the naive rule on random scripts")
  func randomScripts() throws {
    let formulas = ["F leads", Self.response, "G F blink", "G F leads", "F G leads"]
    var seen: Set<[String]> = []
    for seed in 0..<TestScale.count(60, quick: 10) {
      var random = RandomStream(seed: UInt64(seed), name: "script", index: 0)
      let formula = formulas[seed % formulas.count]
      let settle = 2 + random.randomBelow(5)
      let endOfPause: UInt64 = random.randomBelow(2) == 0 ? 500 : 2000
      let beats = random.randomBelow(10) < 6
      let bound = settle * max(1000, endOfPause)
      let latest = bound * (random.randomBelow(2) == 0 ? 7 : 14) / 10
      var script: Script = [:]
      // Odd times never coincide with a bound or a heartbeat.
      func add(_ act: Act, before limit: UInt64) {
        let time = random.randomBelow(limit) | 1
        if script[time] == nil { script[time] = act } else { add(act, before: limit) }
      }
      for act: Act in [.bad, .blink, .blink, .lead, .lead, .resign] { add(act, before: latest) }
      for job: UInt64 in 0..<3 {
        add(.ask(job), before: 1500)
        add(.serve(job), before: latest)
      }
      let rests = !beats && script.keys.allSatisfy { $0 <= bound }
      let (passes, stop) = followRule(formula, script, bound: bound, rests: rests)
      let isSafe = !script.contains { $1 == .bad && $0 <= stop }
      let failing = (passes ? [] : ["P"]) + (isSafe ? [] : ["Safe"])
      seen.insert(failing)
      let pause = Self.pauses(until: endOfPause)[Int(random.randomBelow(2))]
      let text = fields(formula, "settle: \(settle)\n" + pause) + "  Safe: G !bad"
      let bench = try Workbench(scripted(script, beats: beats), text)
      try expectFailing(failing, in: "replay", bench, "seed \(seed)")
      if TestScale.isFull || seed == 0 { try compareOtherCommands(bench, failing, "seed \(seed)") }
    }
    #expect(seen.count >= 3)
  }

  private func expectFailing(
    _ failing: [String], in command: String, _ bench: borrowing Workbench, _ note: Comment
  ) throws {
    let json = try bench.expect(failing.isEmpty ? .met : .unmet, command)
    let unmet = json.values(at: "cases.0.properties.*").filter { $0["met"]?.boolean == false }
    #expect(unmet.flatMap { $0.texts(at: "name") } == failing, note)
  }

  private func compareOtherCommands(
    _ bench: borrowing Workbench, _ failing: [String], _ note: Comment
  ) throws {
    try expectFailing(failing, in: "run", bench, note)
    try bench.expect(failing.isEmpty ? .met : .unmet, "hunt", "--runs=1", "--budget=1")
    try bench.expect(
      failing.contains("P") ? .unmet : .met, "hunt", "--runs=1", "--budget=1",
      "--set=properties=[P]")
    for name in ["P", "Safe"] {
      let out = bench.path(name + ".yaml")
      let words = ["shrink", bench.scenario, "--property", name, ToyService.budget, "--out", out]
      #expect((bench.answer(words).exit == .met) == failing.contains(name), note)
    }
  }
}
