import NocturneKit
import Testing

@testable import NocturneCommands

@Suite("The times at which formulas see facts")
struct MonitoredTimeTests {
  /// Each replica does something once, at a time that may depend on its index.
  private func once(
    at time: @escaping @Sendable (UInt64) -> UInt64,
    _ act: @escaping @Sendable (inout Context<ToyService>) -> Void
  ) -> ToyService.Step {
    { input, _, context in
      switch input {
      case .start: context.setTimer(.alarm(0), after: .milliseconds(time(UInt64(context.me.index))))
      case .timerFired: act(&context)
      case .received(.request(let id, _), let client): context.send(.reply(id: id), to: client)
      default: break
      }
    }
  }

  @Test("Facts keep the order of their steps, although a later step ends first on another core")
  func orderOfSteps() throws {
    for cost in [Ticks.zero, Ticks(10)] {
      let system = ToyService.replicas { input, _, context in
        switch input {
        case .start where context.me == NodeID(0):
          for time: UInt64 in 1...2 { context.setTimer(.alarm(time), after: .milliseconds(time)) }
        case .timerFired(.alarm(1)):
          context.work(.milliseconds(5))
          context.observe(.good)
        case .timerFired:
          context.work(cost)
          context.send(.hello, to: NodeID(1))
        case .received: context.observe(.bad)
        default: break
        }
      }
      try Workbench(system, "cores: 2\nformulas: {P: G (bad -> good)}").expect(.met, "run")
    }
  }

  @Test("A violation counts while the run waits for the last requests, and can be shrunk")
  func afterTheDuration() throws {
    let step = once(at: { _ in 205 }) { $0.observe(.chose(value: UInt64($0.me.index))) }
    let fields = """
      n: 2
      duration: 200 ms
      formulas: {P: 'G (count v: chose(value: v) <= 1)'}
      clients: {lanes: 50, mix: {read: 1}, load: {rate: 100/s}}
      links: {default: {delay: 20 ms}}
      """
    let bench = try Workbench(ToyService.servers(step: step), fields)
    let json = try bench.expect(.unmet, "run")
    #expect(json.texts(at: "cases.0.properties.*.virtualUs") == ["205000"])
    try bench.expect(.met, "shrink", "--budget", "5", "--out", bench.path("small.yaml"))
  }

  @Test("Time bounds and a clock that is behind")
  func boundsAndClocks() throws {
    let turns = once(at: { 10 + 10 * $0 }) { $0.observe(.turn(node: Int($0.me.index)), .pulse) }
    let tellsTime = once(at: { _ in 100 }) { $0.observe(.chose(value: $0.now.microseconds / 1000)) }
    let late = "clocks: {late: {nodes: replica 0, skew: -5 s}}"
    let rows: [(step: ToyService.Step, formula: String, fields: String, exit: ExitCode)] = [
      (turns, "G (turn(node: 0) -> G[<=2ms] !turn(node: 1))", "", .met),
      (turns, "forall r in 1..2: G (turn(node: 0) -> G[<=500ms] !turn(node: r))", "", .unmet),
      // Nothing says from when the bound of an unknown value would count.
      (turns, "forall r: F[<=5ms] turn(node: r)", "", .badInput),
      // No clock can be negative, so the others start ahead of the late one.
      (tellsTime, "F (chose(value: 100) & chose(value: 5100))", late, .met),
    ]
    for row in rows {
      let fields = "n: 2\nformulas: {P: '\(row.formula)'}\n" + row.fields
      try Workbench(ToyService.replicas(step: row.step), fields).expect(row.exit, "run")
    }
  }

  @Test("A partition from the start blocks the first messages")
  func firstMessages() throws {
    let bench = try Workbench(.toy(OneMessage()), "n: 2\nformulas: {P: F good}")
    let cut = "partitions=[{from: 0 ms, kind: permanent, sides: [replica 0, replica 1]}]"
    try bench.expect(.met, "run")
    try bench.expect(.unmet, "run", "--set", cut)
  }

  @Test("A stall does not shrink to a run that is only slow")
  func stallStaysOne() throws {
    // Replica 1 is done after the duration, unless it has got the message twice.
    let system = ToyService.replicas { input, memory, context in
      switch input {
      case .start where context.me == NodeID(0): context.send(.hello, to: NodeID(1))
      case .start: context.setTimer(.alarm(0), after: .milliseconds(1500))
      case .received: memory.append(0)
      case .timerFired where memory.count < 2: context.observe(.good)
      default: break
      }
    }
    let links = "links: {default: {delay: 5 ms, duplicate: 100 %}}"
    let bench = try Workbench(system, "n: 2\nduration: 1 s\nformulas: {P: F good}\n" + links)
    try bench.expect(.met, "shrink", ToyService.budget, "--out", bench.path("small.yaml"))
    let later = try bench.expect(.met, "run", on: bench.path("small.yaml"), "--set=duration=40 s")
    #expect(later.texts(at: "cases.0.properties.*.verdict") == ["presumably-violated"])
  }
}
