import NocturneDiagnostics
import Testing

@testable import NocturneTLAPlus

@Suite("TLC configurations")
struct ConfigurationTests {
  private func parse(_ text: String) throws -> NocturneTLAPlus.Configuration {
    try NocturneTLAPlus.Configuration(parsing: SourceText(name: "M.cfg", text: text))
  }

  @Test("A reserved word of modules is a plain name")
  func reservedWords() throws {
    let model = try parse("CONSTANTS INSTANCE = INSTANCE S = {LEMMA, THEOREM}")
    #expect(model.words == ["INSTANCE", "LEMMA", "THEOREM"])
  }

  @Test("Sections end at the next keyword, and lists add up")
  func sections() throws {
    let model = try parse(
      """
      CONSTANTS N = 3 S = {b, "a", {}, TRUE} (* a comment *) I!Op <- Other Nat <- [Lib] Small
      SPECIFICATION Spec INVARIANT A B PROPERTIES P INVARIANTS C \\* D
      CONSTRAINT Bound ACTION_CONSTRAINTS Step SYMMETRY Same VIEW Key CHECK_DEADLOCK FALSE
      """)
    #expect(model.assignments.map(\.name.text) == ["N", "S", "I!Op", "Nat"])
    #expect(model.assignments.map(\.module?.text) == [nil, nil, nil, "Lib"])
    #expect(model.invariantNames == ["A", "B", "C"] && model.propertyNames == ["P"])
    #expect((model.constraints + model.actionConstraints).map(\.text) == ["Bound", "Step"])
    #expect(
      [model.specification, model.symmetry, model.view].map { $0?.text } == ["Spec", "Same", "Key"])
    #expect(model.words == ["b", "a"] && !model.checksDeadlock)
  }

  @Test(
    "A mistake is an error, and what is unsupported is named",
    arguments: [
      ("INIT A INVARIENT B", "did you mean 'INVARIANT'"), ("INIT A INIT B", "INIT appears twice"),
      ("CONSTANT N = 1 INVARIENT B", "did you mean INVARIANT"),
      ("INVARIANT A, B", "without commas"),
      ("CONSTANT N = <<1>>", "Name <- Definition"), ("CONSTANT N = INIT A", "a model value"),
      ("INIT NEXT B", "a name after INIT"), ("CHECK_DEADLOCK no", "TRUE or FALSE"),
      ("INVARIANT A _PERIODIC B", "_PERIODIC is not supported [tla-unsupported]"),
      ("CONSTANT F(1) = 2", "'F' is not supported [tla-unsupported]"),
      ("CONSTANT S = " + String(repeating: "{", count: 5_000), "nested"),
    ])
  func errors(text: String, part: String) {
    #expect(diagnostics { try parse(text) }.rendered.contains(part))
  }

  @Test("The expect line gives its fields")
  func expectation() throws {
    var expected = SpecExpectation(verdict: .violated)
    expected.violated = "Inv"
    expected.traceStates = 5
    let text = "INIT A\n\\* expect: verdict=violated violated=Inv traceStates=5\r\n"
    #expect(try SpecExpectation(in: SourceText(name: "", text: text)) == expected)
    #expect(try SpecExpectation(in: SourceText(name: "", text: "INIT A")) == nil)
  }

  @Test(
    "A wrong expect line is not ignored",
    arguments: ["", "depth=3", "verdict=fine", "verdict=holds dept=3", "verdict=holds depth=x"])
  func wrongExpectation(fields: String) {
    let text = SourceText(name: "", text: "\\* expect: " + fields)
    #expect(diagnostics { try SpecExpectation(in: text) }.count == 1)
  }
}
