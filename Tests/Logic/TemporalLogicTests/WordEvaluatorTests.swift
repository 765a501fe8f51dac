import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Formulas on words")
struct WordEvaluatorTests {
  @Test("Matches the reference vectors for infinite words, with past")
  func lassos() throws {
    let rows = try Vectors.rows("lasso")
    #expect(rows.count == 1338)
    for row in TestScale.sample(rows, quick: 270) {
      var store = FormulaStore()
      let formula = try Vectors.formula(row["formula"] ?? "", into: &store)
      let word = Word(
        prefix: try #require(Word.parseLetters(row["prefix"] ?? "")),
        cycle: try #require(Word.parseLetters(row["cycle"] ?? "")))
      let holds = WordEvaluator(formula, in: store, on: word).holds
      #expect(String(holds) == row["verdict"], "\(row)")
    }
  }

  @Test("Matches the reference vectors for finite words, with strong and weak X")
  func finite() throws {
    let rows = try Vectors.rows("finite")
    #expect(rows.count == 721)
    for row in TestScale.sample(rows, quick: 150) {
      var store = FormulaStore()
      let formula = try Vectors.formula(row["formula"] ?? "", into: &store)
      let word = Word(prefix: try #require(Word.parseLetters(row["trace"] ?? "")))
      let strong = WordEvaluator(formula, in: store, on: word).holds
      let weak = WordEvaluator(formula, in: store, on: word, next: .weak).holds
      #expect(String(strong) == row["ltlf"] && String(weak) == row["ltlf_weaknext"], "\(row)")
    }
  }

  @Test(
    "A name that contains a separator is quoted",
    arguments: [
      ("\"p.q\"", [["p.q"]]), ("a+\"x+y\".-", [["a", "x+y"], []]), ("\"-\".p", [["-"], ["p"]]),
    ])
  func quoted(text: String, letters: [[String]]) {
    #expect(Word.parseLetters(text) == letters)
    #expect(Word.formatLetters(letters) == text)
  }

  @Test(
    "Malformed words are rejected",
    arguments: ["\"", "\"p", "\"\"", "\"p\"q", ".", "p.", "+p", "p+-", "-+p", "p..q"])
  func noWord(text: String) { #expect(Word.parseLetters(text) == nil) }

  @Test("Handles a letter with 20,000 propositions")
  func wideLetter() throws {
    var store = FormulaStore()
    let parts = (0..<20_000).map { store.makeAtom("q\($0)") }
    let formula = store.make(.or, parts)
    let word = Word(prefix: [(0..<20_000).map { "p\($0)" } + ["q19999"]])
    #expect(WordEvaluator(formula, in: store, on: word).holds)
  }

  /// Evaluates a formula directly from the semantics. Future operators look only as far as `end`.
  private static func holds(
    _ formula: FormulaID, at position: Int, _ store: FormulaStore, _ letter: (Int) -> [String],
    end: Int
  ) -> Bool {
    func holds(_ part: FormulaID, _ index: Int) -> Bool {
      Self.holds(part, at: index, store, letter, end: end)
    }
    let parts = Array(store.operands(formula))
    let later = position..<max(end, position + 1)
    let before = stride(from: position, through: 0, by: -1)
    switch store.topOperator(formula) {
    case .true: return true
    case .false: return false
    case .atom: return letter(position).contains(store.atoms[store.atomIndex(formula) ?? 0])
    case .not: return !holds(parts[0], position)
    case .and: return parts.allSatisfy { holds($0, position) }
    case .or: return parts.contains { holds($0, position) }
    case .xor: return holds(parts[0], position) != holds(parts[1], position)
    case .implies: return !holds(parts[0], position) || holds(parts[1], position)
    case .iff: return holds(parts[0], position) == holds(parts[1], position)
    case .next, .strongNext, .weakNext: return holds(parts[0], position + 1)
    case .eventually: return later.contains { holds(parts[0], $0) }
    case .always: return later.allSatisfy { holds(parts[0], $0) }
    case .until, .weakUntil:
      let until = later.contains { index in
        holds(parts[1], index) && (position..<index).allSatisfy { holds(parts[0], $0) }
      }
      return until
        || store.topOperator(formula) == .weakUntil && later.allSatisfy { holds(parts[0], $0) }
    case .release, .strongRelease:
      let released = later.contains { index in
        holds(parts[0], index) && (position...index).allSatisfy { holds(parts[1], $0) }
      }
      return released
        || store.topOperator(formula) == .release && later.allSatisfy { holds(parts[1], $0) }
    case .previous: return position > 0 && holds(parts[0], position - 1)
    case .weakPrevious: return position == 0 || holds(parts[0], position - 1)
    case .once: return before.contains { holds(parts[0], $0) }
    case .historically: return before.allSatisfy { holds(parts[0], $0) }
    case .since:
      return before.contains { index in
        holds(parts[1], index) && (index..<position).allSatisfy { holds(parts[0], $0 + 1) }
      }
    case .triggered:
      return !before.contains { index in
        !holds(parts[1], index) && (index..<position).allSatisfy { !holds(parts[0], $0 + 1) }
      }
    }
  }

  @Test("The evaluator agrees with the definitions on random formulas and words")
  func definitions() {
    for seed in UInt64(1)...300 {
      var random = RandomFormulas(seed: seed)
      let formula = random.formula(size: 5, past: true)
      let word = random.word()
      // Six copies of the cycle suffice for five operators.
      let end = word.prefix.count + 6 * word.cycle.count
      let expected = Self.holds(
        formula, at: 0, random.store,
        { index in
          index < word.prefix.count
            ? word.prefix[index] : word.cycle[(index - word.prefix.count) % word.cycle.count]
        }, end: end)
      let holds = WordEvaluator(formula, in: random.store, on: word).holds
      #expect(holds == expected, "\(random.store.formatFormula(formula)) on \(word)")
    }
  }

  @Test("Words round-trip through their text")
  func letters() {
    for text in ["", "-", "p", "p+q.-.r", "-.-", #""a&b"+"\"x\\"."true""#] {
      #expect(Word.parseLetters(text).map(Word.formatLetters) == text)
    }
    for text in [
      "p..q", "+", "p+", "-+p", "p+-", ".", "a&b", "a;b", "a b", "!a", "{a,b}", "cycle{a}", "1",
      "True", "\"a", "\"a\"b",
    ] { #expect(Word.parseLetters(text) == nil, "\(text)") }
  }
}
