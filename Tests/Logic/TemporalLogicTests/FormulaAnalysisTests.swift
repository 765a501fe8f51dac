import NocturneDiagnostics
import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

@Suite("Formula analysis")
struct FormulaAnalysisTests {
  static func check(_ text: String) throws -> FormulaAnalysis {
    var store = FormulaStore()
    let formula = try Vectors.formula(text, into: &store)
    return try #require(FormulaAnalysis(formula, in: store))
  }

  // The automata of such conjunctions have an edge for each set of operands.
  @Test(
    "With very many edges, the class comes from the syntax, from the clauses or not at all",
    arguments: [
      ((1...11).map { "G F a\($0)" }.joined(separator: " & "), PropertyClass.recurrence),
      ((1...11).map { "F G a\($0)" }.joined(separator: " | "), .persistence),
      ("b & " + (1...11).map { "G F a\($0)" }.joined(separator: " & "), .recurrence),
      ("b | " + (1...11).map { "G F a\($0)" }.joined(separator: " & "), nil),
    ])
  func manyEdges(text: String, expected: PropertyClass?) throws {
    let check = try Self.check(text)
    #expect(check.isSatisfiable && !check.isValid)
    #expect(check.propertyClass == expected)
  }

  @Test(
    "Classifies thirty clauses without their automaton",
    arguments: [
      ("G (rI -> F gI)", PropertyClass.recurrence), ("G (aI -> F aJ)", .recurrence),
      ("G (!rI -> F gI) & G (sI -> F !hI) & G !(gI & gJ)", .recurrence),
      ("F G aI & bI", .persistence),
      ("G (rI -> F gI) & F G aI", .reactivity), ("aI U bI", .guarantee), ("aI W aJ", .safety),
    ])
  func longConjunctions(clause: String, expected: PropertyClass) throws {
    let clauses: [String] = (0..<30).map {
      "(" + clause.replacing("I", with: "\($0)").replacing("J", with: "\(($0 + 1) % 30)") + ")"
    }
    #expect(try Self.check(clauses.joined(separator: " & ")).propertyClass == expected)
  }

  @Test("The bounds on the class of a conjunction agree with its automata")
  func conjunctions() throws {
    var seen: [PropertyClass] = []
    for seed in 1...TestScale.count(3_000, quick: 300) as ClosedRange<UInt64> {
      if !TestScale.isFull, Set(seen).count >= 5 { break }
      var random: RandomFormulas = RandomFormulas(seed: seed)
      let clauses: [String] = (0..<4).map { _ in
        let clause: FormulaID = random.formula(size: 2 + random.below(4), past: seed % 4 == 0)
        let text: String =
          ["", "", "G ", "F "][random.below(4)] + "(\(random.store.formatFormula(clause)))"
        return text.replacing("a", with: "p\(random.below(4))").replacing(
          "b", with: "p\(random.below(4))")
      }
      var store: FormulaStore = FormulaStore()
      let text: String = clauses.joined(separator: " & ")
      let formula: FormulaID = try Vectors.formula(
        seed % 7 == 0 ? "G (\(text))" : text, into: &store)
      guard let found = store.classOfConjunction(formula) else { continue }
      let exact: FormulaAnalysis = try #require(FormulaAnalysis(byAutomata: formula, in: store))
      #expect(
        exact.isSatisfiable && !exact.isValid && exact.propertyClass ?? found == found, "\(text)")
      seen += [exact.propertyClass].compactMap(\.self)
    }
    #expect(PropertyClass.allCases.filter(seen.contains).count >= 5, "\(seen)")
  }

  @Test(
    "Classifies textbook formulas",
    arguments: [
      ("p", PropertyClass.safety), ("1", .safety), ("0", .safety), ("X p", .safety),
      ("G p", .safety), ("p W q", .safety), ("H p -> G (p -> O q)", .safety),
      ("F p", .guarantee), ("p U q", .guarantee), ("F (p & O q)", .guarantee),
      ("G p | F q", .obligation), ("G p & F q", .obligation), ("p & X F q | G r", .obligation),
      ("G F p", .recurrence), ("G (p -> F q)", .recurrence), ("G (p -> F q) & F p", .recurrence),
      ("F G p", .persistence), ("F (p & X G q)", .persistence), ("G F p -> F q", .persistence),
      ("G F p -> G F q", .reactivity), ("F G p | G F q", .reactivity),
      ("G F p & F G q", .reactivity),
    ])
  func classes(text: String, expected: PropertyClass) throws {
    #expect(try Self.check(text).propertyClass == expected)
  }

  @Test("A formula's class is dual to its negation's, and at most its syntactic class")
  func duals() throws {
    var seen: [PropertyClass] = []
    for seed in UInt64(1)...TestScale.count(150, quick: 75) {
      var random = RandomFormulas(seed: seed)
      let formula = random.formula(size: 9)
      let opposite = random.store.make(.not, formula)
      let one = try #require(FormulaAnalysis(formula, in: random.store)?.propertyClass)
      let other = try #require(FormulaAnalysis(opposite, in: random.store)?.propertyClass)
      seen.append(one)
      let text = random.store.formatFormula(formula)
      switch one {
      case .safety: #expect([.safety, .guarantee].contains(other), "\(text)")
      case .guarantee: #expect(other == .safety, "\(text)")
      case .obligation: #expect(other == .obligation, "\(text)")
      case .recurrence: #expect(other == .persistence, "\(text)")
      case .persistence: #expect(other == .recurrence, "\(text)")
      case .reactivity: #expect(other == .reactivity, "\(text)")
      }
      var store = random.store
      let normal = store.negationNormalForm(formula).formula
      let syntacticClasses = store.syntacticClasses(of: normal)
      if syntacticClasses.isSafety { #expect(one == .safety, "\(text)") }
      if syntacticClasses.isGuarantee { #expect([.safety, .guarantee].contains(one), "\(text)") }
    }
    #expect(PropertyClass.allCases.filter { seen.contains($0) }.count >= 5, "\(seen)")
  }

  @Test("The syntactic tests err only towards false", arguments: [false, true])
  func polarity(past: Bool) throws {
    var safe = 0
    var witnessed = 0
    var neither = 0
    for seed in UInt64(1)...TestScale.count(400, quick: 80) {
      var random = RandomFormulas(seed: seed)
      let formula = random.formula(size: 7, past: past)
      let store = random.store
      let text = random.store.formatFormula(formula)
      let found = try #require(FormulaAnalysis(formula, in: store)?.propertyClass, "\(text)")
      if store.isSafety(formula) {
        safe += 1
        #expect(found == .safety && store.hasFiniteWitnesses(formula), "\(text)")
      } else if store.hasFiniteWitnesses(formula) {
        witnessed += 1
        #expect(found != .persistence && found != .reactivity, "\(text)")
      } else {
        neither += 1
      }
    }
    #expect(min(safe, witnessed, neither) > TestScale.count(20, quick: 4))
  }

  @Test(
    "The syntactic tests see through negations",
    arguments: [
      ("!F p", true, true), ("F p -> G q", true, true), ("!(p U q)", true, true),
      ("G (p -> F q)", false, true), ("!F G p", false, false), ("G (F p | F q)", false, false),
      ("G p <-> q", false, true),
      ("F G p", false, false), ("G F p -> F q", false, false), ("p U (q W r)", false, false),
    ])
  func polarity(text: String, isSafety: Bool, hasFiniteWitnesses: Bool) throws {
    var store = FormulaStore()
    let formula = try Vectors.formula(text, into: &store)
    #expect(store.isSafety(formula) == isSafety)
    #expect(store.hasFiniteWitnesses(formula) == hasFiniteWitnesses)
  }

  @Test(
    "Decides stutter invariance",
    arguments: [
      ("G F p", true), ("p U q", true), ("X p", false), ("G (p -> X q)", false),
      // Some formulas with X are still stutter-invariant.
      ("F (p & X !p)", true), ("G (p & X !p -> X q)", true), ("G (p -> X (p | q))", true),
      ("X F p", false),
      ("p | X F p", true), ("X p <-> X p", true), ("G (p -> q & X q)", true),
      ("F (p & Y !p)", true), ("F (p & Y Y !p)", false), ("G (p -> O q)", true),
    ])
  func repetitions(text: String, expected: Bool) throws {
    let check = try Self.check(text)
    #expect(check.isStutterInvariant == expected)
    #expect((check.stutterWitness == nil) == expected)
  }

  /// Repeats random letters of a word.
  private static func stretched(_ word: Word, _ random: inout RandomFormulas) -> Word {
    func stretched(_ letters: [[String]]) -> [[String]] {
      letters.flatMap { letter in Array(repeating: letter, count: 1 + random.below(3)) }
    }
    return Word(prefix: stretched(word.prefix), cycle: stretched(word.cycle))
  }

  /// A word without the repetitions in its prefix and in its cycle.
  private static func shortened(_ word: Word) -> [[String]] {
    var letters: [[String]] = []
    for letter in word.prefix + word.cycle + word.cycle + word.cycle where letters.last != letter {
      letters.append(letter)
    }
    return letters
  }

  @Test("Stutter invariance of random formulas agrees with evaluation on words")
  func stretching() throws {
    var sensitive = 0
    for seed in UInt64(1)...TestScale.count(150, quick: 50) {
      var random = RandomFormulas(seed: seed)
      let formula = random.formula(size: 8)
      let check = try #require(FormulaAnalysis(formula, in: random.store))
      let text = random.store.formatFormula(formula)
      func holds(_ word: Word) -> Bool {
        WordEvaluator(formula, in: random.store, on: word).holds
      }
      if let witness = check.stutterWitness {
        sensitive += 1
        #expect(holds(witness.holds) && !holds(witness.fails), "\(text)")
        // The unrolled words may differ in length, so compare their common prefix.
        let one = Self.shortened(witness.holds)
        let other = Self.shortened(witness.fails)
        let length = min(one.count, other.count)
        #expect(one.prefix(length) == other.prefix(length), "\(text): \(witness)")
      } else {
        for _ in 0..<5 {
          let word = random.word()
          let longer = Self.stretched(word, &random)
          #expect(holds(word) == holds(longer), "\(text) on \(word) and \(longer)")
        }
      }
    }
    #expect(sensitive > TestScale.count(20, quick: 6))
  }

  @Test("The analysis fails at the BDD node limit", .needsFullScale)
  func largeLetters() throws {
    var store = FormulaStore()
    let all = (0..<40).map { "a\($0)" }.joined(separator: " | ")
    let pairs = (0..<40).map { "a\($0) & b\($0)" }.joined(separator: " | ")
    let formula = try Vectors.formula("(\(all)) & (\(pairs))", into: &store)
    #expect(FormulaAnalysis(formula, in: store) == nil)
  }

  @Test("Results are undecided at the size limits")
  func limits() throws {
    var store = FormulaStore()
    let formula = try Vectors.formula("G F a & F G b", into: &store)
    let opposite = store.make(.not, formula)
    let holds = try #require(Automaton.translate(formula, in: store))
    let fails = try #require(Automaton.translate(opposite, in: store))
    let few = Automaton.ClassificationLimits(obligationSets: 1, sets: 1)
    #expect(holds.propertyClass(negation: fails, limits: few) == nil)
    #expect(holds.propertyClass(negation: fails) == .reactivity)
    if case .undecided = holds.checkStutterInvariance(negation: fails, limit: 0) {
    } else {
      Issue.record("nothing can be decided without a step")
    }
  }
}
