import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// A replica is CALM for 3 s and BUSY for 1 s, in turns.
private enum Seasons: System {
  @Canonical @Labelled
  enum Message: Labelled { case unused }
  @Canonical @Labelled
  enum Timer: Labelled { case change }
  @Canonical @Labelled @Facts
  enum Fact: Facts { case changed(count: Int) }

  @Canonical
  struct Replica: Forging {
    var isBusy = true

    mutating func step(_ input: Input<Seasons>, _ context: inout Context<Seasons>) {
      isBusy.toggle()
      context.measure(.mode(isBusy ? "BUSY" : "CALM"))
      if isBusy { context.measure(.count("busy spells")) }
      context.measure(.count("spells"))
      let heat = (isBusy ? 100 : 20) + 10 * UInt64(context.me.index)
      context.measure(.gauge("heat", heat))
      context.setTimer(.change, after: Ticks(isBusy ? 1_000_000 : 3_000_000))
    }

    func signableMessages(given _: [Message], _: inout Context<Seasons>) -> [Message] { [] }
  }

  static let entry = SystemEntry(replicated: "seasons", about: "", replica: { _, _ in Replica() })
    .reporting(
      modes: ["CALM", "BUSY", "NEVER"], counters: ["busy spells", "spells", "others"],
      gauges: ["heat", "cold"])
}

@Suite("Modes, counters, gauges and availability")
struct ModeFigureTests {
  /// Runs the toy system, and renders the page from the stored result.
  private func run(_ text: String, _ options: String...) throws -> (answer: Answer, page: String) {
    let folder = try TemporaryFolder()
    let file = try folder.file("seasons.yaml", "name: seasons\nsystem: seasons\nn: 4\n" + text)
    let console = CapturedConsole()
    let page = folder.path + "/page.html"
    let exit = Command.main(
      ["run", file, "--out", folder.path] + options, console: console, systems: [Seasons.entry])
    _ = Command.main(
      ["report", folder.path, "--out", page], console: CapturedConsole(), systems: [Seasons.entry])
    return ((exit, console.output, console.errors), (try? fileText(page)) ?? "")
  }

  @Test("The figures leave out Byzantine nodes and the time that a node is down")
  func figures() throws {
    // Replicas 0 and 1 are BUSY from 3 to 4 and from 7 to 8 s. Replica 2 is up for 5.5 s, and BUSY
    // for 0.5 s of them. So 4.5 of 25.5 s are BUSY, and there are 4 + 4 + 2 changes.
    let (answer, page) = try run(
      """
      duration: 10 s
      unsafe: true
      byzantine: [{nodes: [3], behaviours: [silent]}]
      requireCoverage: false
      crashes: [{node: 2, at: 3500 ms, restart: 8 s}]
      expect:
        modes.changes: 10
        modes.BUSY.share: 17.647 % +- 0.001 %
        modes.BUSY.first: 3 s
        modes.NEVER.share: 0 %
        counters.busy-spells: 5
        counters.others: 0
      """)
    #expect(answer.exit == .met, "\(answer)")
    #expect(answer.output.contains("10 changes at correct nodes; CALM 82.352 %, BUSY 17.647 %"))
    #expect(page.contains("class='down' x='35%' y='61' width='45%'") && page.contains("replica 3*"))
    #expect(page.contains("<rect class='band' x='35%' width='45%'"), "the crash is shaded")
  }

  @Test("Gauges and ratios are those of the correct nodes")
  func gauges() throws {
    // Replicas 0 to 2 are BUSY for 2 of 10.5 s, last from 7 to 8 s. The tail begins at 7.875 s.
    // Their mean is 30 when CALM, so it is 30 + 80 * 2 / 10.5 over time.
    let (answer, page) = try run(
      """
      duration: 10500 ms
      byzantine: [{nodes: [3], behaviours: [silent]}]
      requireCoverage: false
      let: {share: 10 %}
      expect:
        gauges.heat.last: 30
        gauges.heat.min: 20
        gauges.heat.max: 120
        gauges.heat.mean: 45
        gauges.heat.tail.min: 20
        gauges.heat.tail.max: 120
        counters.busy-spells/spells: 4 * $share
        counters.spells/busy-spells: 2.5
        counters.others/spells: 0
      """)
    #expect(answer.exit == .met, "\(answer)")
    #expect(answer.output.contains("heat: last 30, min 20, max 120, mean 45"))
    #expect(page.contains("aria-label='heat'") && page.contains("aria-label='spells'"))
    // The tail now begins at 8.1 s.
    #expect(try run("duration: 10800 ms\nexpect: {gauges.heat.tail.max: 50}").answer.exit == .met)
  }

  @Test("A curve keeps the extremes of an oscillation that is faster than its windows")
  func curve() {
    var curve = MetricHistory.Curve(name: "")
    for second: UInt64 in 10..<1_000 { curve.record(second % 2 + 5, at: second * 1_000_000) }
    #expect(curve.widthUs == 8_000_000 && curve.windows.count == 125 && curve.windows[0] == nil)
    #expect(curve.windows.dropFirst().allSatisfy { $0?.lowest == 5 && $0?.highest == 6 })
  }

  @Test(
    "A figure without a value misses every bound, and a wrong name is refused",
    arguments: TestScale.sample(
      [
        ("modes.NEVER.first: at most 1 h", ExitCode.unmet), ("modes.BUSSY.share: 0 %", .badInput),
        ("counters.other: 0", .badInput), ("availability: at least 0 %", .unmet),
        ("gauges.cold.max: at most 9", .unmet), ("counters.spells/others: at least 0", .unmet),
        ("gauges.heat.max: below 130", .unmet), ("counters.spells/busy-spells: 2.999", .unmet),
      ], quick: 4))
  func absent(expectation: String, exit: ExitCode) throws {
    #expect(try run("duration: 5 s\nexpect:\n  " + expectation).answer.exit == exit)
  }

  @Test("Only the nodes of a class pay its costs")
  func classes() throws {
    // The slow replica is needed only if another one is down. Then each client waits for it.
    let answer = try TemporaryFolder().run(
      """
      crypto: ideal
      properties: [Agreement]
      links: {default: {delay: 5 ms}}
      clients: {load: {commands: 1}}
      classes: {slow: {nodes: replica 3, costs: {verify.p: 1 s}}}
      cases:
        - {name: spare, expect: {final.max: below 1 s}}
        - {name: needed, set: {crashes: [{node: 2, at: 0 s}]}, expect: {final.max: above 1 s}}
      """)
    #expect(answer.exit == .met, "\(answer)")
  }

  @Test("Every seed must meet a bound")
  func seeds() {
    var report = CaseReport(name: "", parameters: [])
    for value: UInt64? in [4, 9, nil] {
      var run = Measurements()
      run.ranges = [FigureRange("modes.changes", value ?? 5)]
      if let value { run.ranges += ["counters.a", "modes.A.first"].map { FigureRange($0, value) } }
      report.measured.merge(run)
      report.runs += 1
    }
    func isMet(_ name: String, _ limit: MetricBound) -> Bool {
      MetricCheckResult(name: name, unit: "", limit: limit, in: report).isMet
    }
    for limit in [MetricBound.atLeast(4), .atMost(9), .equal(6, tolerance: 3)] {
      #expect(isMet("modes.changes", limit))
    }
    for limit in [
      MetricBound.above(4), .below(9), .equal(4, tolerance: 4), .equal(9, tolerance: 4),
    ] {
      #expect(!isMet("modes.changes", limit))
    }
    #expect(!isMet("counters.a", .atLeast(1)) && !isMet("modes.A.first", .atMost(9)))
  }

  @Test("A long run keeps a bounded band and exact figures")
  func bounded() throws {
    let (answer, page) = try run(
      "duration: 1001 s\nexpect: {modes.changes: 2000}", "--json", "--seeds", "3..4")
    #expect(answer.exit == .met && page.contains("rapid changes") && page.contains("show seed 3"))
    #expect(answer.output.ranges(of: "\"mode\":").count == 4 * ModeHistory.Band.maxSpans)
  }

  @Test(
    "Availability counts the seconds after a system has stopped",
    arguments: TestScale.sample(
      [
        "{rate: 2/s}", "{rate: 2/s, commands: 20}", "{model: closed, think: 450 ms, commands: 100}",
      ], quick: 1),
    ["crashes: [{node: replicas, at: 2900 ms}]", "crashes: [{node: clients, at: 2900 ms}]"])
  func availability(load: String, fault: String) throws {
    let answer = try TemporaryFolder().run(
      """
      crypto: ideal
      properties: [Agreement]
      links: {default: {delay: 5 ms}}
      clients: {load: \(load)}
      duration: 10500 ms
      \(fault)
      expect: {availability: 30 %}
      """)
    #expect(answer.exit == .met, "\(answer)")
    #expect(answer.output.contains("in 30 % of the seconds") && !answer.output.contains("modes"))
  }

  /// Requests at 0 s, 4 s, 8 s and 12 s. The third waits through the seconds 8 and 9.
  @Test(
    "Availability leaves out the seconds without demand",
    arguments: [
      ("", "100 %"),
      ("partitions: [{sides: [replicas, clients], from: 7 s, until: 10 s}]", "66.7 %"),
    ])
  func idleSeconds(fault: String, share: String) throws {
    let answer = try TemporaryFolder().run(
      """
      crypto: ideal
      properties: [Agreement]
      links: {default: {delay: 5 ms}}
      clients: {count: 1, load: {every: 4 s, commands: 4}}
      duration: 20 s
      \(fault)
      expect: {availability: \(share) +- 0.1 %}
      """)
    #expect(answer.exit == .met, "\(answer)")
  }
}
