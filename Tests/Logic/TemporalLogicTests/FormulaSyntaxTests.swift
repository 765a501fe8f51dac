import NocturneDiagnostics
import NocturneTemporalLogic
import Testing

@Suite("Syntax of formulas")
struct FormulaSyntaxTests {
  @Test("Parses and rejects the same inputs as Spot and SPIN")
  func vectors() throws {
    let rows = try Vectors.rows("syntax")
    #expect(rows.count == 58)
    for row in rows {
      let dialect: Dialect = row["dialect"]?.hasPrefix("spot") == true ? .spot : .spin
      var store = FormulaStore()
      let source = SourceText(name: "formula", text: row["input"] ?? "")
      let (formula, diagnostics) = FormulaParser.read(source, dialect: dialect, into: &store)
      let full = formula.map { dialect == .spot ? store.fullText($0) : store.spinText($0) }
      #expect((row["result"] == "ok") == (formula != nil), "\(row)")
      #expect(formula == nil || full == row["full_parentheses"], "\(row)")
      #expect((formula == nil) == diagnostics.hasErrors)
    }
  }

  /// The fully parenthesised formula, or the code and location of the diagnostic.
  static func reading(_ text: String) -> String {
    var store = FormulaStore()
    let (formula, diagnostics) = FormulaParser.read(SourceText(name: "f", text: text), into: &store)
    if let formula { return store.fullText(formula) }
    return diagnostics.map { "\($0.code) at \($0.column), \($0.length) long" }.joined(
      separator: "; ")
  }

  @Test(
    "The default dialect accepts all spellings and past operators",
    arguments: [
      ("GFp", "G(F(p))"), ("GF p", "G(F(p))"), ("Gp", "G(p)"), ("XGa", "X(G(a))"),
      ("Fready", "F(ready)"), ("\"Final\"", "\"Final\""),
      ("FALSE | tRuE", "(0) | (1)"), ("GFalse", "G(0)"), ("truer", "truer"),
      (#""a\"b\\""#, #""a\"b\\""#),
      ("G1 & p", "(G1) & (p)"),
      ("□◇p → ○q", "(G(F(p))) -> (X(q))"), ("[]<>p && !q", "(G(F(p))) & (!(q))"),
      ("p S q", "(p) S (q)"), ("H (p -> O q)", "H((p) -> (O(q)))"),
      ("Y p | Z q", "(Y(p)) | (Z(q))"),
      ("p T q", "(p) T (q)"), ("X[!] p & X[?] q", "(X[!](p)) & (X[?](q))"),
      ("\"a b\" U p", "(\"a b\") U (p)"), ("p=1 & q=0", "(p) & (!(q))"),
      ("not p and q or r", "((!(p)) & (q)) | (r)"), ("⊤ U ⊥", "(1) U (0)"),
      ("p W q W r", "(p) W ((q) W (r))"), ("a && b || c", "((a) & (b)) | (c)"),
      ("a & b -> c", "((a) & (b)) -> (c)"),
    ])
  func own(text: String, full: String) { #expect(Self.reading(text) == full) }

  @Test(
    "Rejects formulas that Spot and SPIN group differently",
    arguments: [
      ("a || b && c", 11), ("a -> b -> c", 11), ("a U b U c", 9), ("a -> b & c", 10),
      ("a <-> b -> c", 12),
    ])
  func mixes(text: String, length: Int) {
    #expect(Self.reading(text) == "ambiguous-formula at 1, \(length) long")
  }

  @Test("Both readings are shown")
  func readings() throws {
    var store = FormulaStore()
    let (_, diagnostics) = FormulaParser.read(
      SourceText(name: "f", text: "G (a || b && c)"), into: &store)
    let diagnostic = try #require(diagnostics.first)
    #expect(
      diagnostic.hint == "Spot reads a | (b & c), SPIN (a | b) & c: put parentheses")
    #expect((diagnostic.column, diagnostic.length) == (4, 11))
  }

  @Test(
    "A syntax error has the right location",
    arguments: [
      ("", "bad-formula at 1, 1 long"), ("p U", "bad-formula at 4, 1 long"),
      ("p q", "bad-formula at 3, 1 long"), ("(p", "bad-formula at 3, 1 long"),
      ("p)", "bad-formula at 2, 1 long"), ("p § q", "bad-formula at 3, 1 long"),
      ("G && p", "bad-formula at 3, 2 long"), ("\"p", "bad-formula at 1, 1 long"),
      ("F[3..2]p", "bad-formula at 1, 7 long"), ("X[1..2]p", "bad-formula at 2, 1 long"),
      ("X[99999999999999999999]p", "formula-too-large at 1, 23 long"),
      ("F[0:200]G[0:200]F[0:200]p", "formula-too-large at 1, 8 long"),
      (String(repeating: "(", count: 300), "formula-too-large at 257, 1 long"),
      (String(repeating: "!", count: 2_000) + "p", "formula-too-large at 1, 1 long"),
    ])
  func mistakes(text: String, diagnostic: String) { #expect(Self.reading(text) == diagnostic) }

  private static let bounds: [(String, String)] = [
    ("X[0]p", "p"), ("X[2]p", "X X p"), ("X[2!]p", "X[!] X[!] p"), ("F[2]p", "X X p"),
    ("F[2..4]p", "X X (p | X (p | X p))"), ("G[1:2]p U q", "X (p & X p) U q"),
    ("G[..1]p", "p & X p"),
    ("F[ 0 to 1 !]p", "p | X[!] p"), ("F[1:$]p", "X F p"), ("G[2..]p", "X X G p"),
    ("GF[0,1]!p", "G (!p | X !p)"), ("X[]p", "X G p"),
  ]

  @Test("Bounded operators expand to X", arguments: bounds, [Dialect.nocturne, .spot])
  func bounded(pair: (String, String), dialect: Dialect) throws {
    var store = FormulaStore()
    let short = try Vectors.formula(pair.0, dialect, into: &store)
    #expect(try Vectors.formula(pair.1, dialect, into: &store) == short)
  }

  @Test("Where names are declared, they may begin with an operator's letter")
  func declared() {
    var store = FormulaStore()
    _ = FormulaParser.read(SourceText(name: "f", text: "G Fresh"), keepsNames: true, into: &store)
    #expect(store.atoms == ["Fresh"])
  }
}
