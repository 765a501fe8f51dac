import NocturneDiagnostics
import NocturneTemporalLogic
import Testing

@Suite("Warnings about suspicious formulas")
struct FormulaLintTests {
  private func diagnostics(_ text: String) throws -> [Diagnostic] {
    var store = FormulaStore()
    let formula = try Vectors.formula(text, into: &store)
    let check = try #require(FormulaAnalysis(formula, in: store))
    return check.diagnostics(of: formula, in: store, SourceText(name: "formula", text: text))
  }

  @Test(
    "Each mistake gets exactly its own warnings",
    arguments: [
      ("G F (a -> b)", ["recurring-implication"]), ("[]<>(a -> b)", ["recurring-implication"]),
      ("F (a -> b)", ["eventual-implication"]),
      (
        "c & X F (a -> G b)",
        [
          "eventual-implication", "stutter-sensitive",
        ]
      ),
      ("G (a -> F a)", ["valid-formula"]),
      (
        "F (a -> F a)",
        [
          "eventual-implication", "valid-formula",
        ]
      ),
      ("G a & F !a", ["unsatisfiable-formula"]), ("G (a -> X b)", ["stutter-sensitive"]),
      ("F (a & Y Y b)", ["stutter-sensitive"]),
    ])
  func warnings(text: String, codes: [String]) throws {
    let diagnostics = try diagnostics(text)
    #expect(diagnostics.map(\.code) == codes)
    #expect(diagnostics.allSatisfy { $0.severity == .warning && $0.hint != nil })
  }

  @Test(
    "Similar correct formulas get no warning",
    arguments: [
      "G (a -> F b)", "G F a -> G F b", "G F (!a | b)", "F (!a | b)", "F (a & b)", "F G (a -> b)",
      "G (a -> b)", "F a -> F b", "F (a & X !a)", "a & !b", "1", "0", "G (a -> O b)",
      "(a -> b) U c",
    ])
  func leftAlone(text: String) throws { #expect(try diagnostics(text).isEmpty) }

  @Test("The hint suggests alternatives")
  func readings() throws {
    let recurring = try #require(try diagnostics("G F (sent -> final)").first)
    #expect(
      recurring.hint == "perhaps 'G (sent -> F final)' or 'G F sent -> G F final' is meant",
      "\(recurring)")
    let eventual = try #require(try diagnostics("F (sent -> final)").first)
    #expect(
      eventual.hint == "perhaps 'G (sent -> F final)' or 'F (sent & final)' is meant", "\(eventual)"
    )
    let sensitive = try #require(try diagnostics("X a").first)
    #expect(sensitive.hint?.contains("it holds on --prefix '") == true, "\(sensitive)")
  }
}
