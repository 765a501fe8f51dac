import NocturneDiagnostics
import NocturneTestScale
import Testing

@testable import NocturneTLAPlus

@Suite("TLA+ modules")
struct ModuleSetTests {
  @Test("Proofs, and the text around the module, are skipped")
  func proofs() throws {
    let text = #"""
      A "note" (* before the module.
      ---- MODULE M ----
      EXTENDS Naturals
      ASSUME Positive == 1 > 0
      LEMMA Small == ASSUME NEW n \in Nat, NEW F(_), ASSUME n > 0 PROVE n > 1 PROVE n >= 0
      PROOF
        <1> DEFINE P(k) == k >= 0
                   Q == P(0)
        <1> R[k \in Nat] == k
        <1>1. SUFFICES ASSUME NEW m PROVE P(m) BY ONLY Positive, MODULE M DEFS P, +
        <1>2. CASE n = 0
          <2>a PICK k \in Nat : k = n OBVIOUS
          <2> TAKE a, b
          <2> WITNESS 1, 2
          <2> QED BY <2>a, <1>1!1
        <1> HIDE DEF P
        <1>. QED OMITTED
      After == 1
      USE DEF After
      ----
      THEOREM After = 1 BY DEF After
      Last == After
      ====
      A "note (* after it.
      """#
    let modules = try ModuleSet(root: SourceText(name: "M.tla", text: text)) { _ in nil }
    let definitions = modules.definitions.map { "\($0.name):\($0.line)" }
    #expect(definitions == ["Positive:4", "Small:5", "After:18", "Last:22"])
  }

  private static let others = [
    "A": "CONSTANT c, Op(_)\nVARIABLE v\nLOCAL Hidden == 1\nShown(x) == Op(x)",
    "B": "LOCAL INSTANCE Naturals\nOne == 0 + 1", "C": "EXTENDS B", "Loop": "INSTANCE M",
  ]

  @Test(
    "Valid uses of names pass",
    arguments: [
      "EXTENDS B, C\nTwo == One", "a + b == a\n-. a == a\na ^# == -a + a",
      "RECURSIVE F(_), G(_)\nF(x) == G(x)\nG(x) == F(x)", #"f[x \in {}] == f[x]"#,
      "CONSTANT c\nI(v) == INSTANCE A WITH Op <- LAMBDA x : x\nD == I(1)!Shown(2)",
      "F(_ ++ _) == 1 ++ 2\nG == F(\\cup)", "D == LET I == INSTANCE B IN I!One",
      "c == 1\n---- MODULE N ----\nVARIABLE v\nD == c\n====\nI == INSTANCE N WITH v <- 2\nE == I!D",
      "EXTENDS Bags, RealTime\nD == SubBag(EmptyBag) @@ now",
    ])
  func valid(body: String) throws { #expect(try load(body, Self.others).warnings.isEmpty) }

  @Test(
    "A wrong use of a name has its code and a hint",
    arguments: [
      ("Count == 1\nD == Cuont", "unknown-name", "did you mean 'Count'"),
      ("D == Len(<<>>)", "unknown-name", "add Sequences"),
      ("EXTENDS B\nD == 1 + 1", "unknown-name", "add Naturals"),
      ("EXTENDS A\nD == Hidden", "unknown-name", "define it"),
      ("F(x) == F(x)", "unknown-name", "RECURSIVE"), ("RECURSIVE F(_)", "unknown-name", "define"),
      ("(* --fair algorithm a { variable x; { skip } } *)\nD == x", "unknown-name", "PlusCal"),
      ("(* --algorithm a *)\nNext == TRUE\nD == other", "unknown-name", "define it"),
      ("D == [<<>> EXCEPT ![@] = 1]", "unknown-name", "old value"),
      (#"D == \E x \in {}, y \in x : y"#, "unknown-name", "define it"),
      ("I == INSTANCE B WITH x <- 1", "unknown-name", "no names"),
      ("F(x) == x\nD == F(1, 2)", "arguments", "each parameter"),
      ("F(G(_)) == 1\nD == F(1)", "arguments", "LAMBDA"),
      ("F(G(_)) == 1\nD == F(LAMBDA a, b : a)", "arguments", "LAMBDA"),
      ("I == INSTANCE B\nD == I", "arguments", "I!Name"),
      ("Op(x) == x\nINSTANCE A WITH c <- 1", "arguments", "WITH v <-"),
      ("D == 1\nD == 2", "duplicate", "another name"),
      ("VARIABLE x\nD == \\A x \\in {} : x", "duplicate", "another name"),
      ("D == [a |-> 1, a |-> 2]", "duplicate", "remove"),
      ("VARIABLE One\nINSTANCE B", "duplicate", "rename"),
      ("EXTENDS Natural", "module", "--library"), ("EXTENDS Loop", "module", "new module"),
    ])
  func invalid(body: String, code: String, hint: String) {
    let errors = diagnostics { try load(body, Self.others) }
    #expect(errors.map(\.code) == ["tla-" + code])
    #expect(errors.first?.hint?.contains(hint) == true, "\(errors)")
  }

  @Test("All errors of names come at once")
  func allErrors() {
    #expect(diagnostics { try load("A == a\nB == b(c = 1)\nA == 1") }.map(\.line) == [2, 3, 3, 4])
  }

  @Test("An import that repeats a definition is a warning")
  func repeatedImport() throws {
    #expect(try load("One == 2\nINSTANCE B", Self.others).warnings.map(\.line) == [3])
  }

  @Test("A label of a definition is no member of an instance")
  func subexpression() throws {
    let modules = try load("I == INSTANCE B\nD == a:: 1\nE == <<D!a, I!One>>", Self.others)
    guard case .definition(let last, _) = modules.modules[0].units.last else { throw SpecError([]) }
    #expect(last.body.tree == "(tuple unsupported I!One)")
  }

  @Test("A module may follow the root in its file, and a file replaces a built-in module")
  func sources() throws {
    let text = moduleText("EXTENDS N, IOUtils").text + moduleText("", named: "N").text
    let modules = try ModuleSet(root: SourceText(name: "M.tla", text: text)) { name in
      name == "IOUtils" ? moduleText("IOExec(command) == TRUE", named: name) : nil
    }
    #expect(modules.modules.map(\.name.text) == ["M", "N", "IOUtils"])
  }

  /// The expected order is that of TLC's table of strings after it had read these modules.
  @Test("Identifiers come before strings, and the strings of imports come first")
  func words() throws {
    let body = #"""
      EXTENDS TLC, K
      D == <<"b", "a", "x", {"s1" : yy \in {"s2"}}, "yy">>
      """#
    let wanted = ["yy", "x", "a", "b", "k1", "s2", "s1"]
    #expect(try load(body, ["K": #"Kk == "k1""#]).words.filter(wanted.contains) == wanted)
  }

  @Test("Every prefix of a module gives a module or a diagnostic")
  func prefixes() throws {
    let bytes = try #require(EmbeddedModule.source(of: "RealTime")).bytes
    for length in stride(from: 0, to: bytes.count, by: TestScale.count(1, quick: 5)) {
      let text = SourceText(name: "M.tla", bytes: Array(bytes[..<length]))
      #expect(diagnostics { try ModuleSet(root: text) { _ in nil } }.count == 1)
    }
  }
}
