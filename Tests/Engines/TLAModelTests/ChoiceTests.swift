import NocturneDeterminism
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus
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

  // MARK: Samples

  private func walk(_ body: String, seed: UInt64 = 1, walks: Int = 20) throws -> SpecCheck {
    let specification = try compile(
      module("VARIABLE x\n" + body), "INIT Init NEXT Next INVARIANT Inv", sampleSeed: seed)
    return try SpecCheck(
      specification, SearchOptions(),
      walks: RandomWalks(seed: try Seed(seed), walks: walks, steps: 3))
  }

  @Test(arguments: [
    "1..2000000000", "[1..9 -> 0..9]", "SUBSET (1..40)", "[a : 1..9999, b : SUBSET (1..30)]",
    "(1..9999) \\X (1..9999)", "{f \\in [1..20 -> 0..9] : f[1] < f[2]}", "SUBSET (1..40) \\ {{}}",
    "UNION {[1..n -> 1..99] : n \\in 0..9}", "{{}} \\cup SUBSET (1..40)",
    "IF 1 = 2 THEN {} ELSE [1..9 -> SUBSET (1..9)]",
  ])
  func aSampleIsASubsetOfItsSize(set: String) throws {
    let result: SpecCheck = try walk(
      """
      Init == x = RandomSubset(7, \(set))
      Next == LET s == RandomSubset(7, \(set)) IN x' = s /\\ x' = s
      Inv == Cardinality(x) = 7 /\\ \\A e \\in x : e \\in \(set)
      """, walks: 3)
    #expect(result.kind == nil && result.record.counts.generated == 12, "\(result.diagnostics)")
  }

  @Test(arguments: 1...TestScale.count(20, quick: 2))
  func walksReachExactlyTheElementsOfASmallSet(seed: Int) throws {
    let sets: [String] = ["0..5", "{n \\in 0..9 : n % 3 = 0}", "(0..1) \\cup (5..6)", "{1, 4}"]
    let set: String = sets[seed % sets.count]
    for number in 0...6 {
      let isMember: Bool = try check(module("ASSUME \(number) \\in \(set)"), "").kind == nil
      for (first, next) in [
        ("RandomSubset(1, \(set))", "{x}"), ("{-1}", "RandomSubset(1, \(set))"),
      ] {
        let result: SpecCheck = try walk(
          "Init == x \\in \(first)\nNext == x' \\in \(next)\nInv == x # \(number)",
          seed: UInt64(seed), walks: 100)
        #expect(result.kind == (isMember ? .invariant : nil), "\(number) in \(set)")
      }
    }
  }

  @Test func theSeedDecidesTheSample() throws {
    let body: String =
      "Init == x = [n \\in 1..2 |-> RandomSetOfSubsets(3, 9, 1..50)]\nNext == x' = x\nInv == x[1] = x[2]"
    let states = try [1, 1, 2].map { try #require(try walk(body, seed: $0).trace).initial }
    #expect(states[0] == states[1] && states[0] != states[2])
  }

  @Test(arguments: [
    "Some == RandomSubset(3, 1..999)\nInit == x \\in Some\nNext == x' \\in Some\nInv == x \\in Some",
    "Init == x = 0\nNext == \\E n \\in RandomSubset(1, 1..9) : n = 1 /\\ x' = n\nInv == TRUE",
    "Init == x = RandomSubset(9, 1..3)\nNext == x' = x\nInv == x = 1..3",
  ])
  func aSampleRaisesNoFalseAlarm(body: String) throws { #expect(try walk(body).kind == nil) }

  @Test func walksGoOnAfterAnEmptySampleAndFindADeadlock() throws {
    let body: String = "Init == x \\in RandomSubset(1, 1..9) /\\ x = 9\nNext == x < 9 /\\ x' = x"
    #expect(try walk(body + "\nInv == TRUE", walks: 200).kind == .deadlock)
  }
}
