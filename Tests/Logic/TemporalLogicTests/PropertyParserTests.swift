import NocturneDeterminism
import NocturneDiagnostics
import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

@Suite("Parsing property files")
struct PropertyParserTests {
  private static let file = """
    # What a toy promises.
    define both(a, b) = p(a, b) & v(a, b)
    define one(a) = exists z: both_(a, z)

    /// Pairs are
    /// asked for.
    property Asked (tla: "Toy!Asked", claims: "T-1, T-2", fairness: "WF") =
      forall x, y: G (both(x, y) -> q(x))
    property Low = forall x: G (count y: p(x, y) <= limit - 1)

    """

  private static func read(
    _ text: String
  ) -> (properties: [ParsedProperty], diagnostics: [Diagnostic]) {
    PropertyParser.read(
      SourceText(name: "toy.properties", bytes: Array(text.utf8)), ToyProjection.schema)
  }

  @Test("Parses names, summaries, attributes and definitions")
  func reads() throws {
    let (properties, diagnostics) = Self.read(
      Self.file.replacing("define one(a) = exists z: both_(a, z)", with: ""))
    #expect(diagnostics == [], "\(diagnostics)")
    #expect(properties.map(\.name) == ["Asked", "Low"])
    let asked = try #require(properties.first)
    #expect(asked.summary == "Pairs are asked for." && asked.tla == "Toy!Asked")
    #expect(asked.bodyText == "G (both(x, y) -> q(x))" && asked.atoms.count == 3)
    #expect(properties[1].tla == nil && properties[1].summary == "")
    let book = PropertyFile<ToyProjection>(
      SourceText(name: "toy", bytes: Array("property A = forall x: G (u(x) -> q(x))".utf8)))
    #expect(book.diagnostics == [] && book.all.map(\.name) == ["A"])
  }

  @Test(
    "A formula that only awaits the fact that creates its instance is refused",
    arguments: [
      ("forall x: F q(x)", true), ("forall x: F u(x)", true), ("forall x: F (q(x) | u(x))", true),
      ("forall x in 0..3: F q(x)", false), ("forall x: G (u(x) -> F q(x))", false),
    ])
  func cannotFail(formula: String, isRefused: Bool) {
    let file = PropertyFile<ToyProjection>(SourceText(name: "toy", text: "property A = " + formula))
    #expect(file.diagnostics.count == (isRefused ? 1 : 0), "\(file.diagnostics)")
    #expect("\(file.diagnostics)".contains("so it cannot fail") == isRefused)
  }

  @Test("A definition adds its offset to a constant argument")
  func constantOffset() throws {
    let text = "define d(a) = q(a + 1)\nproperty A = G d(3)\nproperty B = G q(4)"
    let properties = Self.read(text).properties
    try #require(properties.count == 2)
    #expect(properties[0].atoms == properties[1].atoms)
  }

  @Test("A multi-line formula is quoted on one line")
  func lines() throws {
    let (properties, diagnostics) = Self.read(
      "property A = forall x: G (exists y: (p(x, y)\n  & u(y)))\n")
    let property = try #require(properties.first)
    #expect(diagnostics == [] && property.bodyText == "G (exists y: (p(x, y) & u(y)))")
    #expect(property.store.atoms == ["exists y: (p(x, y) & u(y))"])
  }

  @Test("Reports all errors with their locations, and keeps the valid properties")
  func mistakes() {
    let text = """
      property A = forall x: G (u(x) -> q(x))
      property A = forall x: G (u(x) -> q(x))
      define p(a) = q(a)
      property B = forall x: G nothing(x)
      define twice(a) = q(a)
      property C = forall x: G twice(x, x)
      property D (spec: "x") = G go
      property E = forall x, y: G (q(x) -> F r(y))
      nonsense
      define loop(a) = loop(a)
      property F2 = forall x: G loop(x)
      property Hope = F go
      """
    let book = PropertyFile<ToyProjection>(SourceText(name: "toy", bytes: Array(text.utf8)))
    let lines = book.diagnostics.map { "\($0.position.line):\($0.position.column) \($0.code)" }
    #expect(
      lines.sorted() == [
        "10:18 bad-property", "2:10 bad-property", "3:8 bad-property", "4:26 unknown-proposition",
        "6:26 bad-property", "7:13 bad-property", "9:1 bad-formula",
      ], "\(lines)")
    #expect(book.names == ["A", "Hope"])
  }

  @Test(
    "Errors come with hints",
    arguments: [
      ("forall x, x: G (q(x) -> F r(x))", "1:11 'x' is a variable already", "choose another"),
      ("G (q(k) -> F go)", "1:6 'k' is not a variable in scope", "'forall k:'"),
      ("forall x: G (q(x) -> F[<=5 ms] go)", "1:26 expected a time", "one word, with its unit"),
      ("forall x: G (q(x) -> F[<=99999999999s] go)", "1:26 expected a time", "below 2^53"),
      ("forall x: G (q(x) -> F[<=soon] go)", "1:26 there is no parameter", "limit"),
      ("forall x: G (q(\"n\") -> F r(x))", "1:16 expected a number, found a name", "variable"),
    ])
  func hints(formula: String, message: String, hint: String) throws {
    let source = SourceText(name: "formula", text: formula)
    let (_, diagnostics) = PropertyFormula.read(name: "P", source, ToyProjection.schema)
    let diagnostic = try #require(diagnostics.first)
    #expect(diagnostics.count == 1)
    #expect("\(diagnostic.position) \(diagnostic.message)".hasPrefix(message), "\(diagnostic)")
    #expect(diagnostic.hint?.contains(hint) == true, "\(diagnostic)")
  }

  @Test("At most eight variables can be quantified over ranges", arguments: [8, 9])
  func quantifiedVariables(count: Int) {
    let variables = (0..<count).map { "x\($0) in 0..0" }.joined(separator: ", ")
    let source = SourceText(name: "formula", text: "forall \(variables): G (q(x0) -> go)")
    let (_, diagnostics) = PropertyFormula.read(name: "P", source, ToyProjection.schema)
    #expect(diagnostics.map(\.code) == (count > 8 ? ["formula-too-large"] : []))
  }

  @Test("An error is not repeated as a warning")
  func onceOnly() {
    let source = SourceText(name: "formula", text: "forall x: G (q(x) -> X u(x))")
    let (_, diagnostics) = PropertyFormula.read(name: "P", source, ToyProjection.schema)
    #expect(diagnostics.map(\.code) == ["stutter-sensitive"])
    #expect(diagnostics.map(\.severity) == [.error])
  }

  @Test("Exponential expansion of definitions is rejected")
  func doubling() {
    var text = "define d0(a) = q(a)\n"
    for number in 1..<16 {
      let use = "d\(number - 1)(a)"
      text += "define d\(number)(a) = \(use) & \(use) & \(use) & \(use)\n"
    }
    let (properties, diagnostics) = Self.read(text + "property A = forall x: G d15(x)\n")
    #expect(properties.isEmpty && diagnostics.map(\.code) == ["formula-too-large"])
  }

  @Test("Too many atoms or query literals are rejected")
  func wide() {
    let atoms = (0..<TestScale.count(20_000, quick: 300)).map { "q(\($0))" }.joined(
      separator: " | ")
    let parts = Array(repeating: "p(x, y)", count: TestScale.count(3_000, quick: 100)).joined(
      separator: " & ")
    for text in ["G (\(atoms))", "forall x: G (count y: (\(parts)) <= 1)"] {
      let source = SourceText(name: "formula", text: text)
      let (_, diagnostics) = PropertyFormula.read(name: "P", source, ToyProjection.schema)
      #expect(diagnostics.map(\.code) == ["formula-too-large"])
    }
  }

  @Test("An overlong formula is rejected")
  func tooLong() {
    let source = SourceText(
      name: "formula", bytes: Array(repeating: 0x20, count: FormulaParser.maxBytes + 1))
    let (_, diagnostics) = PropertyFormula.read(name: "P", source, ToyProjection.schema)
    #expect(diagnostics.map(\.code) == ["formula-too-large"])
  }

  @Test("A mutated file gives properties or diagnostics", arguments: UInt64(0)..<2)
  func mutations(seed: UInt64) {
    var random = RandomStream(seed: seed, name: "mutations", index: 0)
    let pieces = [
      "forall", "x", "(", ")", ":", ",", "G", "F", "[<=", "5ms]", "count", "exists", "increasing",
      "->", "&", "|", "!", "=", "<=", "p", "q", "define", "property", "///", "\"", "9", "-", "_",
      "é", "\u{0}",
    ].map { Array($0.utf8) }
    var kept = 0
    for _ in 0..<TestScale.count(500, quick: 25) {
      var bytes = Array(Self.file.utf8)
      for _ in 0...random.randomBelow(3) {
        let offset = Int(random.randomBelow(UInt64(bytes.count)))
        switch random.randomBelow(3) {
        case 0:
          bytes.removeSubrange(offset..<min(bytes.count, offset + Int(random.randomBelow(9)) + 1))
        case 1:
          bytes.insert(
            contentsOf: pieces[Int(random.randomBelow(UInt64(pieces.count)))], at: offset)
        default: bytes[offset] = UInt8(truncatingIfNeeded: random.next())
        }
      }
      let book = PropertyFile<ToyProjection>(SourceText(name: "toy", bytes: bytes))
      kept += book.names.count
      for diagnostic in book.diagnostics { #expect(!diagnostic.message.isEmpty) }
    }
    #expect(kept > TestScale.count(100, quick: 5))
  }
}
