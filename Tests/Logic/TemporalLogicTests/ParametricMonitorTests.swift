import NocturneDeterminism
import NocturneDiagnostics
import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

@Suite("Monitoring quantified formulas")
struct ParametricMonitorTests {
  static func read(_ formula: String) throws -> ParsedProperty {
    let text = SourceText(name: "test", bytes: Array(formula.utf8))
    let (property, diagnostics) = PropertyParser.read(text, name: "P", ToyProjection.schema)
    #expect(diagnostics == [], "\(diagnostics.map(\.description))")
    let read = try #require(property)
    var layout = FactTableLayout(ToyProjection.schema)
    let (plan, refused) = PropertyPlanner.makePlan(read, &layout)
    #expect(refused == [], "\(refused.map(\.description))")
    try #require(plan != nil)
    return read
  }

  /// Monitors a run, and returns the first violation and the final result.
  static func check(
    _ formula: String, _ steps: [[ToyFact]], every microseconds: UInt64 = 10
  ) throws -> (violation: Violation?, result: MonitorResult) {
    check(try read(formula), steps, every: microseconds)
  }

  static func check(
    _ property: ParsedProperty, _ steps: [[ToyFact]], every microseconds: UInt64 = 10
  ) -> (violation: Violation?, result: MonitorResult) {
    var monitor = FormulaSetMonitor<ToyProjection>([property])
    monitor.runDidStart(correct: NodeSet())
    for (number, facts) in steps.enumerated() {
      let step = UInt64(number + 1)
      let moment = RunPosition(step: step, microseconds: step * microseconds, node: 0)
      for fact in facts { monitor.observe(fact, .latch, at: moment) }
      if !facts.isEmpty { monitor.evaluateStep() }
      if let (_, violation) = monitor.popUnreportedViolation() {
        return (violation, monitor.finalResult(0, end: moment))
      }
    }
    let count = UInt64(steps.count)
    let end = RunPosition(step: count, microseconds: count * microseconds, node: 0)
    monitor.advance(to: end)
    monitor.evaluateStep()
    let violation = monitor.popUnreportedViolation()?.violation
    return (violation, monitor.finalResult(0, end: end))
  }

  /// Formulas of every kind.
  static let formulas = [
    "forall x, y: G (p(x, y) -> q(x))",
    "forall x, y: G (p(x, y) -> F q(x))",
    "forall x, y: G (p(x, y) & q(x) -> F r(y))",
    "forall x: G (q(x) -> F (count y: p(x, y) >= 2))",
    "forall x: G (count y: p(x, y) <= 1)",
    "forall x: G (increasing y -> z: w(x: x, slot: y, y: z))",
    "forall x: G (u(x) -> q(x))",
    "forall x: G (u(x) -> F q(x))",
    "forall x: G (u(x) -> O q(x))",
    "forall x: G (q(x) -> O u(x))",
    "forall x, y: G (v(x, y) -> q(x))",
    "forall x, y: G (v(x, y) & go -> F q(x))",
    "forall x: G (count y: v(x, y) <= 1)",
    "forall x: G (q(x) -> (go R !u(x)))",
    "forall x: F u(x) -> F q(x)",
    "forall x, y: G (p(x, y) -> x <= y + 1)",
    "forall x, y: G (p(x, y) -> ((exists z: (p(y, z) & z > x)) | q(x)))",
    "forall x, y: G (p(x, y) -> (p(x, y - 1) | y = 0))",
    "forall x: (!u(x) U q(x)) | G !u(x)",
    "forall x: G (q(x) -> F G !v(x))",
    "forall x: G (q(x) -> count y: (p(x, y) & !r(y)) <= limit)",
    "G (go -> F (count x: q(x) >= 2))",
    "G !((exists x: q(x)) & (exists y: r(y)))",
    "F go",
    "G (increasing x -> y: p(x, y))",
    "!go U (exists x: u(x))",
    "G (go -> max x: q(x) - min x: q(x) <= 1)",
    "forall x: G (q(x) -> F (max y: v(x, y) <= min z: p(x, z) + 1))",
    "forall x: G (u(x) -> G (count y: v(x, y) <= 1))",
    "forall x: G (q(x) -> exists y: (v(x, y) & y = max z: v(x, z)))",
    "forall x in 0..2: G (u(x) -> q(x))",
    "forall x in 0..1, y in 1..2: G (v(x, y) -> F q(x))",
    "forall x in 1..2: F q(x)",
    "forall x in 0..2: G !u(x) | F (exists y: p(x, y))",
    "forall x, y in 0..1: G (q(x) -> F p(x, y))",
    "forall y in 1..2, x: G (p(x, y) -> q(x))",
    "forall x: forall y in 0..1: G (v(x, y) & r(y) -> F q(x))",
    "forall x, y in 0..1: G (q(x) & r(y) -> p(x, y))",
    "forall x, y in 1..2: G (u(x) -> (O v(x, y) | r(y)))",
    "forall x, y in 0..1: F p(x, y)",
    "forall x, y in 1..2: G (q(x) -> (x != y | go))",
    "forall x: G (q(x) -> count y in 1..2: p(x, y) <= 0)",
    "G (count x in 0..3: !q(x) >= 2)",
    "forall x: G (q(x) -> F !(exists y in 0..1: !p(x, y)))",
    "forall x: G (q(x) -> count y in 0..2: (!v(x, y) & y != x) >= 2)",
    "G !(exists x in 1..1: (q(x) & r(x)))",
  ]

  /// A random fact of a proposition that the formula uses.
  private static func randomFact(_ formula: String, _ random: inout RandomStream) -> ToyFact {
    let schema = ToyProjection.schema
    let isUsed = schema.propositions.map { proposition in
      proposition.name == "set"
        ? formula.contains("limit")
        : proposition.name == "go"
          ? formula.contains("go")
          : proposition.name == "q" || formula.contains("\(proposition.name)(")
    }
    while true {
      // The last proposition is `crashed`, which no node emits.
      let number = Int(random.randomBelow(UInt64(schema.own.count)))
      let declaration = schema.propositions[number]
      guard isUsed[number] else { continue }
      let values = declaration.fields.map { _ in random.randomBelow(3) }
      let isRevoked = declaration.lifetime == .revocable && random.randomBelow(3) == 0
      return ToyFact(proposition: number, values: values, isRevoked: isRevoked)
    }
  }

  @Test(
    "Agrees with the reference monitor on random runs",
    arguments: TestScale.sample(formulas, quick: 4))
  func random(formula: String) throws { try Self.compare(formula, seeds: 0..<15) }

  /// Compares the verdicts on random runs with those of `ReferenceMonitor`.
  static func compare(_ formula: String, seeds: Range<UInt64>) throws {
    let text = try Self.read(formula)
    var violated = 0
    var open = 0
    var kept = 0
    for seed in seeds {
      var random = RandomStream(seed: seed, name: "watch", index: 0)
      let steps = (0..<6).map { _ in
        (0..<random.randomBelow(3)).map { _ in Self.randomFact(formula, &random) }
      }
      var slow = ReferenceMonitor(text)
      for facts in steps { slow.step(facts) }
      let (violation, result) = Self.check(text, steps)
      let expected = slow.violatedAt
      #expect(violation.map { Int($0.step) } == expected, "seed \(seed): \(steps)")
      if expected != nil {
        violated += 1
      } else {
        #expect((result.verdict == .presumablyViolated) == slow.isOpen, "seed \(seed): \(steps)")
        if slow.isOpen { open += 1 } else { kept += 1 }
      }
    }
    #expect(violated + open > 0 && kept > 0, "violated \(violated), open \(open), kept \(kept)")
  }

  @Test(
    "An invalid or unmonitorable formula gets a located diagnostic",
    arguments: [
      ("forall x, y: G (q(x) -> F r(y))", "unbound-formula", 1),
      ("forall x: G (q(x) -> X u(x))", "stutter-sensitive", 1),
      ("forall x: G (u(x) -> X F u(x))", "stutter-sensitive", 1),
      ("G (!v & Y !v -> F v)", "stutter-sensitive", 1),
      ("forall x, y: G (p(x, y) -> !Y (exists z: v(x, z)))", "stutter-sensitive", 1),
      ("forall x: G (p(x, y) -> q(x))", "bad-property", 19),
      ("forall x: G (s(x) -> q(x))", "unknown-proposition", 14),
      ("forall x: G (p(x, 1, 2) -> q(x))", "bad-property", 22),
      ("forall x: G (p(x: x, x: x) -> q(x))", "bad-property", 22),
      ("forall x: G (p(z: x) -> q(x))", "bad-property", 16),
      ("forall x: G (q(1ms) -> q(x))", "bad-property", 16),
      ("forall x: G (q(x) -> O[<=1ms] q(x))", "bad-property", 22),
      ("forall x: G (q(x) -> G[<=1ms] F q(x))", "bad-property", 1),
      ("forall x: G[<=1ms] q(x)", "bad-property", 1),
      ("forall x: G (q(x) -> G[<=1ms after go] q(x))", "bad-property", 30),
      ("forall x: G (q(x) -> F[<=1ms after q(3)] q(x))", "bad-property", 36),
      ("forall x in 0..2, y: G (q(x) -> r(y))", "unbound-formula", 1),
      ("forall x in 2..1: G q(x)", "bad-property", 13),
      ("forall x in 0..9999999: G q(x)", "bad-property", 13),
      ("forall x in 0..99, y in 0..99: G p(x, y)", "bad-property", 25),
      ("forall x in 0..9007199254740991, y in 0..9007199254740991: G p(x, y)", "bad-property", 13),
      ("forall x in 0: G q(x)", "bad-formula", 14),
      ("G (exists y in 0..99999: !q(y))", "bad-property", 16),
      ("forall x: G (q(x) -> F[<=1ms] F[<=2ms] u(x))", "bad-property", 32),
      ("forall x: G (q(x) -> F[<=soon] u(x))", "bad-property", 26),
      ("forall x: G ((q(x) -> F[<=1ms] u(x)) & (u(x) -> F q(x)))", "bad-property", 1),
      ("forall limit: G q(limit)", "bad-property", 8),
      ("forall x: G (q(x) -> count y: z > 1)", "unknown-proposition", 31),
      ("forall x: G (q(x) -> exists y: (y > 1))", "bad-property", 39),
      ("forall x: G (q(x) -> x)", "bad-formula", 23),
      ("forall x: G (q(x)", "bad-formula", 18),
      ("forall x G q(x)", "bad-formula", 10),
      ("forall x: q(x) | u(x) & p(x, 1)", "ambiguous-formula", 11),
    ])
  func refused(formula: String, code: String, column: Int) throws {
    let text = SourceText(name: "test", bytes: Array(formula.utf8))
    let (property, diagnostics) = PropertyParser.read(text, name: "P", ToyProjection.schema)
    var layout = FactTableLayout(ToyProjection.schema)
    let refused = property.map { PropertyPlanner.makePlan($0, &layout).diagnostics } ?? []
    let diagnostic = try #require((diagnostics + refused).first, "\(formula)")
    #expect(diagnostic.code == code && diagnostic.position.column == column, "\(diagnostic)")
  }

  @Test("A violation names the binding, the facts and their steps")
  func words() throws {
    let (violation, _) = try Self.check(
      "forall x: G (count y: p(x, y) <= 1)",
      [[ToyFact("p", 7, 1)], [ToyFact("p", 8, 1)], [], [ToyFact("p", 7, 2)]])
    let found = try #require(violation)
    #expect(found.step == 4 && found.against == [1])
    #expect(
      found.explanation
        == "x = 7: count y: p(x, y) <= 1 fails, by p(x: 7, y: 1) at node 0 and p(x: 7, y: 2) at "
        + "node 0")
  }

  @Test("Garbage collection gives the right verdict, or an inconclusive result")
  func forgetting() throws {
    let formula = "forall x: G (count y: w(x: x, y: y) <= 1)"
    let first = [ToyFact("w", 1, 7, 1)], over = [ToyFact("over", 1)]
    // A second value is a violation, even though the first was garbage-collected.
    let (violation, _) = try Self.check(formula, [first, over, [ToyFact("w", 2, 7, 2)]])
    #expect(violation?.step == 3)
    #expect(
      try Self.check(formula, [first, over, [ToyFact("w", 2, 8, 2)]]).result.verdict == .holds)
    let late = try Self.check(formula, [first, over, [ToyFact("w", 1, 7, 2)]]).result
    #expect(late.verdict == .inconclusive)
    #expect(late.obligation == "step 3 refers to slot 1, which was garbage-collected")
    // The number of collected rows is unknown. A row emitted again for a later slot is kept.
    let two = "forall x: G (count y: w(x: x, y: y) <= 2)"
    let third = [ToyFact("w", 2, 7, 2), ToyFact("w", 3, 7, 3)]
    #expect(try Self.check(two, [first, over, third]).violation?.step == 3)
    #expect(
      try Self.check(two, [first, over, [ToyFact("w", 2, 7, 2)]]).result.verdict
        == .inconclusive)
    let again = first + [ToyFact("w", 2, 7, 1)]
    #expect(
      try Self.check(formula, [again, over, [ToyFact("w", 3, 7, 1)]]).result.verdict == .holds)
    // A collected fact still holds, but a query over its values is inconclusive.
    let member = "forall x: G (q(x) -> w(x: x))"
    #expect(try Self.check(member, [first, over, [ToyFact("q", 7)]]).result.verdict == .holds)
    #expect(try Self.check(member, [first, over, [ToyFact("q", 8)]]).violation?.step == 3)
    let query = "forall x: G (q(x) -> exists y: (w(x: x, y: y) & y > 0))"
    #expect(
      try Self.check(query, [first, over, [ToyFact("q", 7)]]).result.verdict == .inconclusive)
    let order = "forall x: G (increasing y -> z: w(x: x, slot: z, y: y))"
    let three = (1...3).map { [ToyFact("w", $0, 7, $0 * 10)] } + [[ToyFact("over", 2)]]
    #expect(try Self.check(order, three + [[ToyFact("w", 4, 7, 15)]]).violation?.step == 5)
    #expect(
      try Self.check(order, three + [[ToyFact("w", 4, 7, 5)]]).result.verdict != .holds)
  }

  @Test("A count over garbage-collected rows may equal any greater number")
  func collectedCountMayBeEqual() throws {
    let steps = [
      [ToyFact("w", 1, 7, 1), ToyFact("w", 1, 7, 2)], [ToyFact("over", 1)], [ToyFact("w", 2, 7, 3)],
    ]
    let result = try Self.check("forall x: G (count y: w(x: x, y: y) != 3)", steps).result
    #expect(result.verdict == .inconclusive)
  }

  @Test("Pulses in successive steps leave no gap, even in a formula that needs a lasso")
  func successivePulses() throws {
    let steps = [[ToyFact("u", 0)], [ToyFact("u", 1)], [ToyFact("go")]]
    let formula = "G (u(x: _) -> (u(x: _) U (go U go)))"
    #expect(try Self.check(formula, steps, every: 1_000).result.verdict == .holds)
  }

  @Test("Reports the oldest pending obligation and its start")
  func obligation() throws {
    let (_, result) = try Self.check(
      "forall x, y: G (p(x, y) -> F q(x))",
      [[ToyFact("p", 1, 1)], [ToyFact("p", 2, 1)], [ToyFact("q", 1)], []], every: 1_000)
    #expect(result.verdict == .presumablyViolated)
    #expect(
      result.obligation == "x = 2, y = 1: the run waits for q(x: 2) since step 2 at 2.000 ms"
    )
    let other = try Self.check("forall x: G (q(x) -> F !q(x))", [[ToyFact("q", 1)], []]).result
    #expect(other.obligation?.hasPrefix("x = 1: G (q(x) -> F !q(x)) is open since step 1") == true)
  }

  @Test(
    "F[<=t] is violated only after the deadline",
    arguments: [
      (2, Verdict.holds), (3, .holds), (4, .violated), (9, .violated),
    ])
  func bound(step: Int, verdict: Verdict) throws {
    var steps = [[ToyFact]](repeating: [], count: 10)
    steps[0] = [ToyFact("q", 1)]
    steps[step - 1] = [ToyFact("p", 1, 1)]
    let formula = "forall x: G (q(x) -> F[<=20us] p(x, _))"
    let (violation, result) = try Self.check(formula, steps)
    #expect((violation == nil ? result.verdict : .violated) == verdict)
    #expect(violation.map { $0.step == UInt64(step) } ?? true)
  }

  /// A run on which v(1, 0) holds in steps `first..<end`, and v(0, 0) in every step except `gap`.
  private static func kept(from first: Int, until end: Int, without gap: Int) -> [[ToyFact]] {
    var steps = [[ToyFact]](repeating: [], count: 12)
    steps[0] = [ToyFact("v", 0, 0)]
    steps[first - 1].append(ToyFact("v", 1, 0))
    steps[end - 1].append(ToyFact("v", 1, 0, isRevoked: true))
    steps[gap - 1].append(ToyFact("v", 0, 0, isRevoked: true))
    if gap < 12 { steps[gap].append(ToyFact("v", 0, 0)) }
    return steps
  }

  /// The bound of 25 us covers two steps of 10 us after the premise ends.
  @Test("G[<=t] constrains exactly the bounded interval", arguments: 2...12)
  func stays(gap: Int) throws {
    let formula = "forall x: G (v(1, x) -> G[<=25us] v(0, x))"
    let (violation, result) = try Self.check(formula, Self.kept(from: 4, until: 6, without: gap))
    #expect(violation.map(\.step) == ((4...8).contains(gap) ? UInt64(gap) : nil))
    if violation == nil { #expect(result.verdict == .holds) }
  }

  @Test("G[<=t] is vacuous if its premise never holds")
  func nothingStays() throws {
    let formula = "forall x: G (v(1, x) -> G[<=25us] v(0, x))"
    let result = try Self.check(formula, [[ToyFact("v", 0, 0)], []]).result
    #expect(result.verdict == .vacuous)
  }

  @Test(
    "Warnings are reported for both accepted and rejected formulas",
    arguments: [
      ("forall x: G F (u(x) -> q(x))", ["recurring-implication"]),
      ("forall x: G (u(x) -> (q(x) | !q(x)))", ["unbound-formula", "valid-formula"]),
      ("forall x: G (u(x) -> F q(x))", []), ("G (go -> F go)", ["valid-formula"]),
    ])
  func warnings(formula: String, codes: [String]) throws {
    let text = SourceText(name: "test", bytes: Array(formula.utf8))
    let (read, diagnostics) = PropertyFormula.read(name: "P", text, ToyProjection.schema)
    #expect(diagnostics.map(\.code) == codes)
    #expect((read == nil) == diagnostics.contains { $0.severity == .error })
  }

  @Test("Changing a parameter re-evaluates earlier facts")
  func parameters() throws {
    let formula = "forall x: G (q(x) -> x <= limit)"
    let steps = [[ToyFact("set", 5)], [ToyFact("q", 4)], [ToyFact("set", 3)]]
    #expect(try Self.check(formula, steps).violation?.step == 3)
  }

  @Test("A deadline with 'after' starts at that fact, and is vacuous without it")
  func boundAfter() throws {
    let formula = "forall x: G (q(x) -> F[<=limit after go] p(x, _))"
    let open = [ToyFact("q", 1), ToyFact("set", 30)]
    #expect(try Self.check(formula, [open, [], []]).result.verdict == .vacuous)
    let go = [ToyFact("go")]
    #expect(
      try Self.check(formula, [open, [], [], go, [], []]).result.verdict == .presumablyViolated)
    #expect(
      try Self.check(formula, [open, [], [], go, [], [], [], []]).result.verdict == .violated)
    let late = try Self.check(
      formula, [open, [], [], go, [], [], [ToyFact("p", 1, 0)], [], []])
    #expect(late.result.verdict == .holds)
  }

  @Test(
    "A property that is never exercised is vacuous",
    arguments: [
      ("forall x, y: G (p(x, y) & q(x) -> F r(y))", Verdict.vacuous),
      ("forall x: G (count y: v(x, y) <= 1)", .vacuous),
      ("forall x: G (count y: p(x, y) <= 1)", .holds),
      ("forall x, y: G (p(x, y) -> x < y)", .holds),
      ("G (increasing y -> z: p(y, z))", .vacuous),
    ])
  func vacuity(formula: String, verdict: Verdict) throws {
    #expect(try Self.check(formula, [[ToyFact("p", 1, 2)]]).result.verdict == verdict)
  }
}

@Suite("Monitoring quantified formulas, long run", .slow)
struct ParametricMonitorTestsSlow {
  @Test("Agrees with the reference monitor", arguments: ParametricMonitorTests.formulas)
  func random(formula: String) throws {
    try ParametricMonitorTests.compare(formula, seeds: 1_000..<1_300)
  }
}
