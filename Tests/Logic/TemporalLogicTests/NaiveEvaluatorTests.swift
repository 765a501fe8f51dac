import NocturneDeterminism
import NocturneDiagnostics
import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

@Suite("Monitors beside a naive evaluator")
struct NaiveEvaluatorTests {
  @Test("Quantified, past and timed formulas get the verdicts of the definitions")
  func agree() {
    compareWithNaiveEvaluator(
      verdicts: TestScale.count(8_000, quick: 1_440), seed: 1)
  }
}

@Suite("Monitors beside a naive evaluator, on many runs", .slow)
struct NaiveEvaluatorTestsSlow {
  @Test("100,000 verdicts")
  func agree() { compareWithNaiveEvaluator(verdicts: 100_000, seed: 2) }
}

/// A random property, with all that the evaluator needs to know about it.
private struct Sample {
  enum Shape: CaseIterable { case general, invariant, deadline, quietPeriod }

  let shape: Shape
  let body: NaiveFormula
  /// Empty, or a `forall` with or without a range.
  let prefix: String

  /// A debug build has few samples, so their `number` takes each shape with each prefix in turn.
  init(_ dice: inout NaiveGenerator, number: Int) {
    let prefixes = ["", "forall x in 0..1: ", "forall x: ", "forall x: "]
    shape = TestScale.input(dice.pick(Shape.allCases), quick: Shape.allCases[number % 4])
    prefix = TestScale.input(dice.pick(prefixes), quick: prefixes[number % 3])
    let boolean = NaiveGenerator.boolean
    let hasVariable = !prefix.isEmpty
    func draw(_ depth: Int, _ operators: [String]) -> NaiveFormula {
      dice.formula(depth: depth, boolean + operators, hasVariable: hasVariable)
    }
    switch shape {
    case .general:
      let goal = draw(2, NaiveGenerator.past + NaiveGenerator.future + NaiveGenerator.future)
      let premise = draw(1, [])
      body = dice.pick([goal, .unary("G", .binary("->", premise, goal))])
    case .invariant: body = .unary("G", .binary("->", draw(1, []), draw(2, NaiveGenerator.past)))
    case .deadline, .quietPeriod:
      let premise = draw(1, [])
      let goal = draw(1, [])
      let bounded = NaiveFormula.bounded(
        shape == .deadline ? "F" : "G", dice.pick([1, 2, 6]), goal)
      body =
        shape == .deadline && dice.below(5) == 0
        ? bounded : .unary("G", .binary("->", premise, bounded))
    }
  }

  /// The positions of a run. A pulse lasts for its step, and for no time.
  func snapshots(of steps: [(facts: [ToyFact], time: UInt64)], end: UInt64) -> [Snapshot] {
    var run = [Snapshot(time: 0)]
    for (index, step) in steps.enumerated() {
      var now = Snapshot(facts: run[run.count - 1].facts.filter { $0.name != "u" }, time: step.time)
      for fact in step.facts {
        let name = ToyProjection.schema.propositions[fact.proposition].name
        now.facts.removeAll { $0.name == name && $0.values == fact.values }
        if !fact.isRevoked { now.facts.append((name, fact.values)) }
      }
      run.append(now)
      let isLast = index + 1 == steps.count
      let isTimed = shape == .deadline || shape == .quietPeriod
      if isLast ? end > step.time : isTimed && steps[index + 1].time > step.time {
        run.append(Snapshot(facts: now.facts.filter { $0.name != "u" }, time: step.time))
      }
    }
    return run
  }

  func holds(on run: [Snapshot], end: UInt64, isLenient: Bool = false) -> Bool {
    let values = (0..<UInt64(3)).filter { x in
      guard prefix == "forall x: " else { return x < 2 }
      return run.contains { now in body.binders.contains { !now.matches($0, [x]).isEmpty } }
    }
    return values.allSatisfy { body.holds(run, 0, x: $0, end: end, isLenient: isLenient) }
  }

  /// The verdicts that the definitions allow. `longer` is the run with some further steps.
  func verdicts(on run: [Snapshot], end: UInt64, longer: [Snapshot]) -> [Verdict] {
    if holds(on: run, end: end) { return [.holds, .vacuous] }
    switch shape {
    case .invariant, .quietPeriod: return [.violated]
    case .deadline:
      return holds(on: run, end: end, isLenient: true) ? [.presumablyViolated] : [.violated]
    case .general:
      return holds(on: longer, end: .max)
        ? [.presumablyViolated] : [.violated, .presumablyViolated]
    }
  }
}

/// Feeds a monitor as the simulator does: it sees only the steps with facts, and the end.
private func monitor(
  _ property: ParsedProperty, _ steps: [(facts: [ToyFact], time: UInt64)], end: UInt64
) -> Verdict {
  var monitor = FormulaSetMonitor<ToyProjection>([property])
  monitor.runDidStart(correct: NodeSet())
  for (number, step) in zip(UInt64(1)..., steps) where !step.facts.isEmpty {
    let moment = RunPosition(step: number, microseconds: step.time, node: 0)
    for fact in step.facts { monitor.observe(fact, .latch, at: moment) }
    monitor.evaluateStep()
  }
  let last = RunPosition(step: UInt64(steps.count), microseconds: end, node: 0)
  monitor.advance(to: last)
  monitor.evaluateStep()
  return monitor.finalResult(0, end: last).verdict
}

private func compareWithNaiveEvaluator(verdicts count: Int, seed: UInt64) {
  var dice = NaiveGenerator(random: RandomStream(seed: seed, name: "naive", index: 0))
  var seen = [String: Int]()
  var compared = 0
  var differences = 0
  while compared < count, differences < 5 {
    let sample = Sample(&dice, number: compared / 20)
    let text = sample.prefix + sample.body.text
    guard
      let property = PropertyFormula.read(
        name: "P", SourceText(name: "random", text: text), ToyProjection.schema
      ).formula?.text
    else { continue }
    for _ in 0..<20 {
      let steps = dice.steps()
      let end = steps[steps.count - 1].time + dice.pick([0, 0, 1, 9])
      let run = sample.snapshots(of: steps, end: end)
      let more = [([], end)] + dice.steps().map { ($0.facts, $0.time + end) }
      let longer = sample.snapshots(of: steps + more, end: 0)
      let found = monitor(property, steps, end: end)
      let allowed = sample.verdicts(on: run, end: end, longer: longer)
      compared += 1
      seen["\(sample.prefix)\(sample.shape) \(found)", default: 0] += 1
      if allowed.contains(found) { continue }
      differences += 1
      Issue.record(
        "\(text) is \(found), not \(allowed), until \(end) on \(run.map { ($0.time, $0.facts) })")
      break
    }
  }
  for prefix in ["", "forall x in 0..1: ", "forall x: "] {
    for name in Sample.Shape.allCases.flatMap({ ["\($0) holds", "\($0) violated"] }) {
      #expect(seen[prefix + name, default: 0] * 1_000 >= compared, "too few of \(prefix)\(name)")
    }
  }
}
