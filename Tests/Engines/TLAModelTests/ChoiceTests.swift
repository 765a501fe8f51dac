import NocturneDeterminism
import NocturneDiagnostics
import NocturneTLAModel
import NocturneTestScale
import Testing

@Suite("The modules Apalache and Randomization")
struct ChoiceTests {
  private func module(_ body: String) -> String {
    "---- MODULE M ----\nEXTENDS Integers, FiniteSets, Apalache, Randomization\n\(body)\n===="
  }

  @Test(arguments: [
    "ApaFoldSet(LAMBDA sum, n : sum + n, 1, 1..3) = 7", "ApaFoldSet(+, 5, {}) = 5",
    "ApaFoldSeqLeft(LAMBDA sum, n : 10 * sum + n, 9, <<2, 1>>) = 921",
    "Repeat(LAMBDA sum, n : 10 * sum + n, 3, 9) = 9123", "Repeat(+, 0, 4) = 4",
    "MkSeq(3, LAMBDA n : 2 * n) = <<2, 4, 6>>", "FunAsSeq([n \\in 0..5 |-> n], 2, 4) = <<1, 2>>",
    "SetAsFun({<<1, 7>>, <<2, 8>>}) = <<7, 8>>", "Skolem(\\E n \\in Expand(SUBSET {1}) : n = {})",
    "ConstCardinality(Cardinality({1}) >= 1)", "Guess({4}) = 4", "RandomSubset(0, 1..3) = {}",
    "RandomSubset(3, 1..3) = 1..3", "RandomSetOfSubsets(2, 0, 1..3) = {{}}",
  ])
  func operatorsHaveTheirMeaning(formula: String) throws {
    #expect(try check(module("ASSUME \(formula)"), "").kind == nil)
    #expect(try check(module("ASSUME ~(\(formula))"), "").kind == .assume)
  }

  @Test func aDrawHasTheStatesOfAllItsOutcomes() throws {
    var random = SplitMix64(state: 1)
    for _ in 0..<TestScale.count(6, quick: 2) {
      let size = 1 + random.next() % 3
      let set = "(1..\(size + random.next() % 3))"
      let pairs = [
        ("x' := Guess(\(set))", "x' \\in \(set)"),
        ("x' \\in RandomSubset(\(size), \(set))", "x' \\in \(set)"),
        ("\\E v \\in RandomSubset(\(size), \(set)) : x' = v", "x' \\in \(set)"),
        (
          "x' = RandomSubset(\(size), \(set))",
          "x' \\in {s \\in SUBSET \(set) : Cardinality(s) = \(size)}"
        ),
        ("x' \\in RandomSetOfSubsets(2, 1, \(set) \\cup {9})", "x' \\in SUBSET (\(set) \\cup {9})"),
      ]
      for (drawn, plain) in pairs {
        let start = plain.contains("SUBSET") ? "{}" : "0"
        let results = try [drawn, plain].map {
          try check(module("VARIABLE x\nInit == x := \(start)\nNext == \($0)")).summary
        }
        #expect(results[0] == results[1], "\(drawn)")
      }
    }
  }

  @Test(arguments: [
    ("x' = Guess(1..2) + 1", "'Guess'"), ("x' = Guess({})", "empty set"), ("x' = Gen(2)", "'Gen'"),
    ("x' = 1 /\\ x' = Guess(1..2)", "'Guess'"), ("LET g == Guess(1..2) IN x' = g", "'Guess'"),
    ("x' = 1 /\\ \\A v \\in RandomSubset(1, 1..2) : v = 1", "'RandomSubset'"),
    ("LET some == RandomSubset(1, 1..2) IN x' \\in some", "'RandomSubset'"),
    ("x' = RandomSetOfSubsets(2, 1, 1..3)", "'RandomSetOfSubsets'"),
    ("\\E a, b \\in RandomSubset(1, 1..3) : x' = a - b", "'RandomSubset'"),
    ("x' \\in RandomSubset(-1, 1..3)", "negative"),
    ("ENABLED (\\E v \\in RandomSubset(1, 1..3) : v = 3 /\\ x' = v) /\\ x' = 0", "'RandomSubset'"),
  ])
  func aValueThatDependsOnOneOutcomeIsRefused(next: String, name: String) throws {
    let diagnostic = try #require(refusal(module("VARIABLE x\nInit == x = 0\nNext == \(next)")))
    #expect(diagnostic.code == "tla-unsupported")
    #expect(diagnostic.message.contains(name))
    #expect(diagnostic.file == "M.tla")
  }
}
