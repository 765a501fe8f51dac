import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// Replica 0 sends a message in each period, which makes replica 1 emit the fact.
@Canonical private struct Beacon: ToyNode {
  typealias S = Toy
  let period: Ticks
  var fact = Toy.Fact.good

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    if context.me == NodeID(0) { context.setTimer(.first, after: period) }
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    context.send(.go(value: 0), to: NodeID(1))
    context.setTimer(.first, after: period)
  }

  func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
    context.observe(fact)
  }
}

@Suite("How long a hunt waits for progress, and what it then demands")
struct HuntDeadlineTests {
  private static let late = Late(delay: .seconds(40))

  /// A system whose timeout `resend` a calm run may lengthen. With a deadline, it has the property
  /// `Due`, which demands `good` in that time.
  private static func timed(
    deadline: Ticks?, _ node: @escaping @Sendable (_ resend: Ticks) -> Late
  ) -> SystemEntry {
    let due = deadline == nil ? "" : "property Due = G (healed -> F[<= within] good)"
    return .healingToy(properties: due) {
      node($0.parameters.duration("resend") ?? .zero)
    } schema: { schema in
      schema.parameters = [.init("resend", .duration, "50 ms", about: "a timeout")]
      schema.tuning.resendTimeouts = ["resend"]
      schema.implements = deadline == nil ? [] : [.deadline]
      schema.progressBound = { _ in deadline }
    }
  }

  /// Returns the verdicts of the violations that a few runs of the strategy find.
  @discardableResult
  private func hunt(
    _ exit: ExitCode, _ system: SystemEntry, _ fields: String, strategy: String = "seeds",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> [String] {
    // So few runs need not have a fault.
    try Workbench(system, fields + "\nrequireCoverage: false").expect(
      exit, "hunt", "--strategy", strategy, "--runs=\(TestScale.count(3, quick: 1))", "--budget=1",
      "--jobs=1",
      sourceLocation: sourceLocation
    ).texts(at: "violations.*.verdict")
  }

  @Test("Calm runs check a formula of the scenario, or name it as omitted")
  func calmRuns() throws {
    let system = Self.timed(deadline: nil) { _ in Late(delay: .zero) }
    let fields = "n: 2\nformulas: {P: G !good}\n"
    #expect(try hunt(.unmet, system, fields, strategy: "calm") == ["violated"])
    let lossy = try Workbench(system, fields + "links: {default: {loss: 1 %}}")
      .expect(.inconclusive, "hunt", "--strategy=calm", "--runs=3")
    #expect(lossy.texts(at: "unreached.omitted.*") == ["P"])
  }

  @Test("An expectation excuses no stall")
  func expectedStall() throws {
    let fields = "n: 1\nexpect: {P: [holds, presumably-violated]}\nformulas: {P: F good}"
    #expect(try hunt(.unmet, .toy(Idle()), fields) == ["presumably-violated"])
  }

  @Test("A formula's deadline is not missed before its time")
  func ownDeadline() throws {
    let rows: [(system: SystemEntry, bound: String, verdicts: [String])] = [
      (.toy(Self.late), "50s", []), (.toy(Self.late), "39s", ["violated"]),
      (.toy(Idle()), "50s", ["violated"]), (.toy(Idle()), "9000s", ["presumably-violated"]),
    ]
    for (system, bound, verdicts) in TestScale.sample(rows, quick: 3) {
      let fields = "n: 1\nduration: 2 s\nformulas: {P: 'F[<=\(bound)] good'}"
      #expect(try hunt(verdicts.isEmpty ? .met : .unmet, system, fields) == verdicts, "\(bound)")
    }
  }

  @Test("An added liveness phase keeps the declared deadline")
  func addedPhase() throws {
    for (seconds, verdicts) in [(3, ["violated"]), (20, [])] as [(UInt64, [String])] {
      let system = Self.timed(deadline: .seconds(seconds)) { _ in Late(delay: .seconds(10)) }
      let exit: ExitCode = verdicts.isEmpty ? .met : .unmet
      #expect(try hunt(exit, system, "n: 2\nduration: 1 s", strategy: "swarm") == verdicts)
    }
  }

  @Test("A declared deadline counts from GST")
  func fromGST() throws {
    let system = Self.timed(deadline: .seconds(2)) { _ in Self.late }
    let fields = "n: 2\nduration: 41 s\n"
    try Workbench(system, fields + "gst: 1 s").expect(.inconclusive, "run")
    try hunt(.unmet, system, fields + "gst: 1 s")
    try hunt(.met, system, fields + "gst: 39 s")
    try hunt(.unmet, system, fields + "gst: 1 s\nliveness: {after: 1 s}")
  }

  @Test("Every strategy waits for the declared deadline, and demands it")
  func everyStrategy() throws {
    let fields = "n: 2\nduration: 2 s\n"
    for strategy in ["seeds", "calm"] {
      let slow = Self.timed(deadline: .seconds(60)) { _ in Self.late }
      try hunt(.met, slow, fields + "formulas: {Q: F good}", strategy: strategy)
    }
    try hunt(.unmet, Self.timed(deadline: .seconds(60)) { _ in Late(delay: .never) }, fields)
    let needsResend = Self.timed(deadline: .seconds(60)) { Late(delay: $0) }
    try hunt(.met, needsResend, fields)
    try hunt(.unmet, needsResend, fields, strategy: "calm")
  }

  @Test(
    "The bound on progress grows with a fault that ends",
    arguments: TestScale.sample(
      [
        "links: {x: {until: 50 s, loss: 100 %}}",
        "partitions: [{sides: [[replica 0], [replica 1]], until: 50 s}]",
        "pauses: [{node: replica 1, at: 1 ms, until: 50 s}]",
      ], quick: 1))
  func longFault(fault: String) throws {
    let fields = "n: 2\nduration: 1 s\nformulas: {P: F good}\n" + fault
    var beacon = Beacon(period: TestScale.input(.milliseconds(300), quick: .seconds(3)))
    try hunt(.met, .toy(beacon), fields)
    beacon.fact = .bad
    try hunt(.unmet, .toy(beacon), fields)
  }

  @Test("A later link rule may not cancel a timed one")
  func cancelledRule() throws {
    let links = "links: {lossy: {until: 1 s, loss: 100 %}, good: {loss: 0 %}}"
    let refusal = try Workbench(.toy(OneMessage()), "n: 2\nformulas: {P: F good}\n" + links)
      .expect(.badInput, "run")
    #expect(refusal.texts(at: "findings.*.code") == ["no-effect"])
  }
}
