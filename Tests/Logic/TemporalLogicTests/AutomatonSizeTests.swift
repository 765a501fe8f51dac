import Testing

@testable import NocturneTemporalLogic

@Suite("Sizes of automata")
struct AutomatonSizeTests {
  private static func joined(_ count: Int, _ part: (Int) -> String) -> String {
    (1...count).map(part).joined(separator: " & ")
  }

  /// `((p1 U p2) U p3)` and so on.
  private static func left(_ count: Int, _ form: String) -> String {
    (2...count).reduce("p1") { "(\($0) \(form) p\($1))" }
  }

  /// `(p1 U (p2 U p3))` and so on.
  private static func right(_ count: Int, _ form: String) -> String {
    (1..<count).reversed().reduce("p\(count)") { "(p\($1) \(form) \($0))" }
  }

  @Test(
    "Translates formulas that explode under a bad BDD variable order",
    arguments: [
      (right(40, "U"), 40, 820), (left(40, "R"), 40, 820),
      ("(" + joined(24) { "G F p\($0)" } + ") -> G F z", 27, 77),
      ("!(" + joined(24) { "G (p\($0) -> F q\($0))" } + ")", 25, 49),
      (right(10, "R"), 10, 55), (joined(7) { "G F p\($0)" }, 1, 128),
      (left(7, "U"), 64, 1_352), (joined(7) { "F p\($0)" }, 128, 2_187),
    ])
  func families(formula: String, states: Int, edges: Int) throws {
    var store = FormulaStore()
    let id = try Vectors.formula(formula, .spot, into: &store)
    let general = try #require(Automaton.translate(id, in: store))
    #expect(general.stateCount == states)
    #expect(general.edgeCount == edges)
  }

  /// The sizes are those that simulation reduction and the minimising of weak automata reach.
  @Test(
    "The negations of the common liveness properties need no minimising",
    arguments: [
      ("F p", 1, 1), ("G F p", 2, 3), ("F G p", 1, 2), ("G (p -> F q)", 2, 3),
      ("G (p & s -> F q)", 2, 3), ("G F (p -> q)", 2, 3), ("G (p -> F G q)", 2, 4),
      ("G F p & G F !p", 3, 5), (joined(5) { "G F p\($0)" }, 6, 11),
      (joined(3) { "G (p\($0) -> F q\($0))" }, 4, 7), ("G F t -> G (p -> F q)", 2, 4),
      ("G F p | G F cut", 2, 3), ("F G p | G F cut", 2, 4), ("F p | G F cut", 2, 3),
      ("F G p & !G F cut", 1, 2),
    ])
  func properties(formula: String, states: Int, edges: Int) throws {
    var store = FormulaStore()
    let id = try Vectors.formula("!(\(formula))", into: &store)
    let automaton = try #require(Automaton.translate(id, in: store))
    #expect([automaton.stateCount, automaton.edgeCount] == [states, edges])
  }

  /// `check` asks for these where a bound can cut a run. Minimising would give 3 states.
  @Test("Two properties have one state more", arguments: ["G (p -> F q) |", "G F p & !"])
  func larger(start: String) throws {
    var store = FormulaStore()
    let id = try Vectors.formula("!(\(start) G F cut)", into: &store)
    #expect(Automaton.translate(id, in: store)?.stateCount == 4)
  }
}
