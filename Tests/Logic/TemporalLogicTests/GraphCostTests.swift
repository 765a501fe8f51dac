import NocturneTemporalLogic
import NocturneTestScale
import Testing

/// Counters modulo 4, each with a weakly fair increment. `zeroN` holds if counter N is 0.
struct Counters: FairGraph {
  let count: Int
  var propositions: [String] { (0..<count).map { "zero\($0)" } }
  var fairness: [Fairness] { (0..<count).map { .weak("WF count \($0)") } }
  let initialStates = [0]

  private func letter(_ state: Int) -> UInt64 {
    var letter: UInt64 = 0
    for counter in 0..<count {
      let shifted: Int = state >> (2 * counter)
      if shifted & 3 == 0 { letter |= 1 << UInt64(counter) }
    }
    return letter
  }

  func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    let letter = letter(state)
    for counter in 0..<count {
      let value = state >> (2 * counter) & 3
      let target = state - value << (2 * counter) + ((value + 1) & 3) << (2 * counter)
      steps.append(GraphStep(to: target, letter: letter, taken: 1 << UInt64(counter)))
    }
  }

  func enabledActions(in state: Int) -> UInt64 { 1 << UInt64(count) - 1 }
  func propositionsWhileStuttering(in state: Int) -> UInt64? { letter(state) }
}

/// A ring of stations with two states each. A strongly fair `serve` leads from a station's first
/// state to its second. A weakly fair `pass` advances from every state.
struct Ring: FairGraph {
  let stations: Int
  let propositions = ["first", "last"]
  var fairness: [Fairness] {
    (0..<stations).map { .strong("SF serve \($0)") } + [.weak("WF pass")]
  }
  let initialStates = [0]

  private func letter(_ state: Int) -> UInt64 { state < 2 ? 1 : 0 }
  private var pass: UInt64 { 1 << UInt64(stations) }

  func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    let next = (state + 1) % (2 * stations)
    steps.append(GraphStep(to: next, letter: letter(state), taken: pass))
    guard state % 2 == 0 else { return }
    let isLast = state / 2 == stations - 1
    steps.append(
      GraphStep(
        to: next, letter: letter(state) | (isLast ? 2 : 0), taken: 1 << UInt64(state / 2)))
  }

  func enabledActions(in state: Int) -> UInt64 {
    pass | (state % 2 == 0 ? 1 << UInt64(state / 2) : 0)
  }
  func propositionsWhileStuttering(in state: Int) -> UInt64? { letter(state) }
}

/// States one after the other, and a loop in the last one.
struct Line: FairGraph {
  let count: Int
  let propositions = ["end"]
  let fairness: [Fairness] = []
  let initialStates = [0]

  func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    let isLast = state == count - 1
    steps.append(GraphStep(to: isLast ? state : state + 1, letter: isLast ? 1 : 0))
  }

  func enabledActions(in state: Int) -> UInt64 { 0 }
  func propositionsWhileStuttering(in state: Int) -> UInt64? { nil }
}

@Suite("The cost of checking graphs")
struct GraphCostTests {
  static func check<Graph: FairGraph>(
    _ text: String, on graph: Graph, _ stuttering: StutteringPolicy = .never
  ) throws -> GraphCheckResult {
    var store = FormulaStore()
    let formula = try Vectors.formula(text, into: &store)
    var graph = graph
    return try GraphChecker(formula, in: store, stuttering: stuttering).check(&graph)
  }

  /// The automaton of `F G !zero0` has two states, so the product has 2 × 4^7. Of the 4^7 × 7 graph
  /// steps, one automaton edge matches all, and two match three quarters each.
  @Test("Weak fairness costs no state: seven counters modulo 4")
  func counters() throws {
    let result = try Self.check("G F zero0", on: Counters(count: 7))
    #expect(result.verdict == .holds)
    #expect(result.counts.states == 32_768)
    #expect(result.counts.transitions == 286_720)
    #expect(result.counts.decompositions == 0 && result.counts.repeated == 0)
  }

  @Test("Stuttering adds no product states")
  func stutteringCounters() throws {
    let result = try Self.check("G F zero0", on: Counters(count: 4), .everywhere)
    #expect(result.verdict == .holds)
    #expect(result.counts.states == 2 * 256)
    #expect(result.counts.transitions == 256 * 5 * 5 / 2)
  }

  /// The property needs strong fairness. The product has 4n states, and the graph has 5n steps with
  /// stuttering. The automaton's first state follows all 5n, and 5 lead to its second state. That
  /// follows all but the last `serve`. The repeated search omits one state, and so has 5n - 3.
  @Test("The cost is linear in the number of strongly fair actions")
  func ring() throws {
    func cost(_ stations: Int) throws -> Int {
      let result = try Self.check(
        "G (first -> F last)", on: Ring(stations: stations), .everywhere)
      let counts = result.counts
      #expect(result.verdict == .holds)
      #expect(counts.states == 4 * stations)
      #expect(counts.transitions == 10 * stations + 4)
      #expect(counts.decompositions == 1 && counts.repeated == 5 * stations - 3)
      return counts.transitions + counts.repeated
    }
    let ten = try cost(10)
    let twenty = try cost(20)
    #expect(twenty <= 2 * ten, "\(ten) and \(twenty) steps")
    let unserved = try Self.check("G (first -> F (last & first))", on: Ring(stations: 20))
    #expect(unserved.verdict == .violated && unserved.counts.decompositions == 0)
  }

  @Test("A line is searched to its end")
  func line() throws {
    #expect(try Self.check("F end", on: Line(count: 1_000)).counts.states == 1_000)
  }
}

@Suite("The cost of checking deep graphs", .slow)
struct GraphCostTestsSlow {
  /// A recursive search would overflow the stack.
  @Test("A million states in a line are searched to their end")
  func deep() throws {
    let line = Line(count: 1_000_000)
    let holds = try GraphCostTests.check("F G end", on: line)
    #expect(holds.verdict == .holds)
    let violated = try GraphCostTests.check("G !end", on: line)
    #expect(violated.lasso?.stem.count == 999_999)
    #expect(violated.lasso?.cycle.count == 1)
  }
}
