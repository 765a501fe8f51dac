import NocturneClassics
import NocturneDiagnostics
import NocturneTemporalLogic
import Testing

@testable import NocturneModelChecking

extension TemporalProperty {
  /// Parses a formula, and uses its text as the property's name.
  init(_ text: String) throws {
    var store = FormulaStore()
    let source = SourceText(name: "formula", text: text)
    let (formula, diagnostics) = FormulaParser.read(source, into: &store)
    try self.init(text, #require(formula, "\(diagnostics)"), in: store)
  }
}

@Suite("Temporal formulas on transition systems")
struct LivenessTests {
  static func check<System: TransitionSystem>(
    _ text: String, on system: System, _ stuttering: StutteringPolicy = .inDeadlocks
  ) throws -> PropertyResult {
    try ModelChecker(system).checkTemporal([TemporalProperty(text)], stuttering: stuttering)
      .properties[0]
  }

  /// Stateright documents that it misses both, because it treats visited states as satisfied.
  @Test("Finds liveness violations on a cycle, and where two acyclic paths join")
  func knownMisses() throws {
    let cycle = ExplicitGraph(successors: [[1], [2], [1]], marked: [])
    let first = try #require(try Self.check("F p", on: cycle).path)
    #expect(first.stemSteps.map(\.row) == [[1]] && first.loopSteps.map(\.row) == [[2], [1]])
    // A diamond: p holds on the branch through 1, but not on the branch through 2.
    let joining = ExplicitGraph(successors: [[1, 2], [3], [3], []], marked: [1])
    let second = try #require(try Self.check("F p", on: joining).path)
    #expect(second.initial == [0] && second.stemSteps.map(\.row) == [[2], [3]])
    #expect(second.loopSteps.map(\.action) == [nil])
    let fine = ExplicitGraph(successors: [[1, 2], [3], [3], []], marked: [1, 2])
    #expect(try Self.check("F p", on: fine).verdict == .holds)
    // A run may stay on the cycle without p, or visit p forever.
    let two = ExplicitGraph(successors: [[1, 0], [0]], marked: [1])
    #expect(try Self.check("G F p", on: two).verdict == .violated)
    #expect(try Self.check("F G !p", on: two).verdict == .violated)
  }

  @Test("Peterson's algorithm is mutually exclusive, and starvation-free under fairness")
  func peterson() throws {
    #expect(try Self.check("G !(critical0 & critical1)", on: Peterson()).verdict == .holds)
    for process in 0...1 {
      let served = "G (wants\(process) -> F critical\(process))"
      #expect(try Self.check(served, on: Peterson()).verdict == .holds)
      #expect(try Self.check(served, on: Peterson(), .everywhere).verdict == .holds)
      let lazy = try Self.check(served, on: Peterson(isFair: false), .everywhere)
      #expect(lazy.verdict == .violated && lazy.path?.fairness == [])
    }
    let mutant = try Self.check("G !(critical0 & critical1)", on: Peterson(skipsWaiting: true))
    let run = try #require(mutant.path)
    let system = Peterson(skipsWaiting: true)
    let letters = run.states.map { system.truePropositions(in: $0.span) }
    #expect(letters.contains { $0 & 12 == 12 })
    // Fairness does not force a process to request the lock.
    #expect(try Self.check("F wants0", on: Peterson()).verdict == .violated)
  }

  @Test("A counterexample explains how it meets each fairness condition")
  func reasons() throws {
    let result = try Self.check("F G !critical0", on: Peterson())
    let run = try #require(result.path)
    #expect(run.fairness.map(\.condition.name) == ["WF go 0", "WF go 1"])
    for evidence in run.fairness {
      switch evidence.reason {
      case .taken(let step):
        #expect(run.loopSteps[step].action == (evidence.condition.name == "WF go 0" ? 1 : 3))
      case .disabled, .neverEnabled: #expect(evidence.condition.name == "WF go 1")
      }
    }
  }

  @Test("Under fairness, philosophers eat infinitely often", arguments: [3, 5])
  func philosophers(seats: Int) throws {
    let weak = Philosophers(seats: seats).withFairness(.weak)
    #expect(try Self.check("G F eating", on: weak).verdict == .holds)
    #expect(
      try Self.check("G F eating", on: Philosophers(seats: seats), .everywhere).verdict == .violated
    )
    // Weak fairness still lets one philosopher starve.
    #expect(try Self.check("G F eating0", on: weak).verdict == .violated)
    let strong = Philosophers(seats: seats).withFairness(.strong)
    #expect(try Self.check("G F eating", on: strong).verdict == .holds)
  }

  @Test("Constraints, unknown propositions and forbidden deadlocks are errors")
  func refusals() throws {
    let bounded = RandomSystem(seed: 1, hasConstraint: true)
    #expect(throws: ExplorationError.self) { try Self.check("G a", on: bounded) }
    #expect(throws: ExplorationError.graph(.unknownProposition("q"))) {
      try Self.check("G q", on: Peterson())
    }
    let stuck = ExplicitGraph(successors: [[]], marked: [])
    #expect(throws: ExplorationError.graph(.deadlock(state: 1))) {
      try Self.check("G p", on: stuck, .never)
    }
  }

  @Test("A search that reaches a limit is inconclusive")
  func limit() throws {
    var options = SearchOptions()
    options.limits.states = 10
    let outcome = try ModelChecker(Philosophers(seats: 10)).checkTemporal(
      [TemporalProperty("G F eating")], stuttering: .everywhere, options)
    #expect(outcome.properties[0].verdict == .inconclusive && outcome.limit == .states)
    options.limits = SearchLimits(depth: 4)
    let shallow = try ModelChecker(Philosophers(seats: 3)).checkTemporal(
      [TemporalProperty("G F eating")], stuttering: .everywhere, options)
    #expect(shallow.properties[0].verdict == .inconclusive && shallow.limit == .depth)
    #expect(shallow.counts.depth == 4)
  }
}

extension StatePath {
  var stemSteps: [Step] { Array(steps.prefix(stem ?? .max)) }
  var loopSteps: [Step] { Array(steps.dropFirst(stem ?? .max)) }
}
