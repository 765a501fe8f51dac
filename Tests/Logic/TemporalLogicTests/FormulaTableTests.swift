import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

@Suite("All 241 reference formulas")
struct FormulaTableTests {
  @Test("Satisfiability, validity, class and stutter invariance match the reference")
  func checks() throws {
    let rows = try Vectors.rows("formulas")
    #expect(rows.count == 241)
    for row in TestScale.sample(rows, quick: 24) {
      var store = FormulaStore()
      let formula = try Vectors.formula(row["spot"] ?? "", .spot, into: &store)
      let check = try #require(FormulaAnalysis(formula, in: store))
      #expect(check.isSatisfiable == (row["satisfiable"] == "1"), "\(row)")
      #expect(check.isValid == (row["valid"] == "1"), "\(row)")
      #expect(check.propertyClass?.rawValue == row["mp_class"], "\(row)")
      let isInvariant = check.isStutterInvariant.map { $0 ? "1" : "0" }
      if row["stutter_invariant"] == "?" {
        // Spot has no result for this row. The witness, if any, is verified below.
        #expect(isInvariant != nil, "\(row)")
      } else {
        #expect(isInvariant == row["stutter_invariant"], "\(row)")
      }
      guard let witness = check.stutterWitness else { continue }
      #expect(WordEvaluator(formula, in: store, on: witness.holds).holds, "\(row)")
      #expect(!WordEvaluator(formula, in: store, on: witness.fails).holds, "\(row)")
    }
  }

  @Test("An automaton accepts exactly the words that satisfy its formula")
  func words() throws {
    for (number, row) in TestScale.sample(try Vectors.rows("formulas"), quick: 25).enumerated() {
      var random = RandomFormulas(seed: UInt64(number))
      let formula = try Vectors.formula(row["spot"] ?? "", .spot, into: &random.store)
      let automaton = try #require(Automaton.translate(formula, in: random.store))
      for _ in 0..<4 {
        let word = TranslationTests.word(random.store.atoms, &random)
        let holds = WordEvaluator(formula, in: random.store, on: word).holds
        #expect(automaton.accepts(word) == holds, "\(row) on \(word)")
      }
    }
  }
}
