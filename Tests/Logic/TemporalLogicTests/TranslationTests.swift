import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

@Suite("Translation from LTL to automata")
struct TranslationTests {
  /// Words over the propositions of a formula.
  static func word(_ names: [String], _ random: inout RandomFormulas) -> Word {
    func letters(_ count: Int) -> [[String]] {
      (0..<count).map { _ in names.filter { _ in random.below(2) == 0 } }
    }
    return Word(prefix: letters(random.below(4)), cycle: letters(1 + random.below(4)))
  }

  @Test("Translates past operators")
  func past() throws {
    for row in try Vectors.rows("lasso") where row["past"] == "1" {
      var store = FormulaStore()
      let formula = try Vectors.formula(row["formula"] ?? "", into: &store)
      let general = try #require(Automaton.translate(formula, in: store))
      let word = Word(
        prefix: try #require(Word.parseLetters(row["prefix"] ?? "")),
        cycle: try #require(Word.parseLetters(row["cycle"] ?? "")))
      #expect(String(general.accepts(word)) == row["verdict"], "\(row)")
    }
  }

  @Test("A witness word satisfies the formula")
  func witnesses() throws {
    var found = 0
    for seed in UInt64(1)...100 {
      var random = RandomFormulas(seed: seed)
      let formula = random.formula(size: 8)
      let general = try #require(Automaton.translate(formula, in: random.store))
      let word = general.findAcceptedWord()
      #expect((word == nil) == general.isEmpty)
      guard let word else { continue }
      found += 1
      #expect(WordEvaluator(formula, in: random.store, on: word).holds, "\(word)")
    }
    #expect(found > 50)
  }

  @Test("Random words detect a wrong automaton")
  func wrong() throws {
    var store = FormulaStore()
    let formula = try Vectors.formula("G (a -> F b)", into: &store)
    var general = try #require(Automaton.translate(formula, in: store))
    for state in general.edges.indices {
      for edge in general.edges[state].indices {
        general.edges[state][edge].marks = general.allMarks
      }
    }
    var random = RandomFormulas(seed: 1)
    let agrees = (0..<100).allSatisfy { _ in
      let word = random.word()
      return general.accepts(word) == WordEvaluator(formula, in: store, on: word).holds
    }
    #expect(!agrees)
  }

  @Test("An oversized translation returns nil", .needsFullScale)
  func tooLarge() throws {
    let formulas = [
      // Exceeds the BDD node limit.
      (0..<8).map { "(G F p\($0))" }.joined(separator: " <-> "),
      // Exceeds the limit on cubes and literals.
      (0..<70).map { "G F p\($0)" }.joined(separator: " & "),
    ]
    for text in formulas {
      var store = FormulaStore()
      let formula = try Vectors.formula(text, into: &store)
      #expect(Automaton.translate(formula, in: store) == nil)
    }
  }

  @Test("A cover beyond its limit is nil")
  func covers() {
    var diagrams = BDDStore()
    // The parity of twelve variables needs 2,048 cubes.
    let even = (1..<12).reduce(diagrams.makeLiteral(0, false)) {
      diagrams.xor($0, diagrams.makeLiteral($1))
    }
    #expect(diagrams.irredundantSumOfProducts(even, limit: 2_048)?.count == 2_048)
    #expect(diagrams.irredundantSumOfProducts(even, limit: 2_047) == nil)
  }

  @Test("Simplification preserves the language")
  func simplified() {
    for seed in UInt64(1)...TestScale.count(800, quick: 160) {
      var random = RandomFormulas(seed: seed)
      let formula = random.formula(size: 10)
      let normal = random.store.negationNormalForm(formula)
      let simple = random.store.simplify(normal.formula)
      for _ in 0..<6 {
        let word = random.word()
        let holds = WordEvaluator(formula, in: random.store, on: word).holds
        #expect(
          WordEvaluator(simple, in: random.store, on: word).holds == holds,
          "\(random.store.formatFormula(formula)) as \(random.store.formatFormula(simple)) on \(word)"
        )
        #expect(WordEvaluator(normal.negation, in: random.store, on: word).holds != holds)
      }
    }
  }
}
