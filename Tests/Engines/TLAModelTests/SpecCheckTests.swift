import NocturneDeterminism
import NocturneDiagnostics
import FoundationEssentials
import NocturneHost
import NocturneModelChecking
import NocturneOutcomes
import NocturneShippedSpecs
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTestScale
import Testing

/// Compiles a module `M` from its body. Other modules come before it.
func compile(
  _ body: String, _ configuration: String, others: [String] = [],
  limits: EvaluationLimits = .init(),
  sampleSeed: UInt64? = nil
) throws -> Specification {
  let text =
    body.hasPrefix("--") ? body : "---- MODULE M ----\nEXTENDS Integers, TLC\n\(body)\n===="
  let modules = try ModuleSet(root: SourceText(name: "M.tla", text: text)) { name in
    others.first { $0.hasPrefix("---- MODULE \(name) ") }.map { SourceText(name: name, text: $0) }
  }
  let parsed = try Configuration(parsing: SourceText(name: "M.cfg", text: configuration))
  return try Specification(modules, parsed, limits: limits, sampleSeed: sampleSeed)
}

func check(
  _ body: String, _ configuration: String = "INIT Init NEXT Next CHECK_DEADLOCK FALSE",
  others: [String] = [], limits: EvaluationLimits = .init()
) throws -> SpecCheck {
  try SpecCheck(try compile(body, configuration, others: others, limits: limits), SearchOptions())
}

/// The first diagnostic if the module is refused; nil if it gets a result.
func refusal(_ body: String, _ configuration: String = "INIT Init NEXT Next", others: [String] = [])
  -> Diagnostic?
{
  do { _ = try check(body, configuration, others: others) } catch SpecCheckError.refused(let all) {
    return all.first
  } catch { return (error as? SpecError)?.diagnostics.first }
  return nil
}

func vector(_ name: String) throws -> String {
  let tests = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../..")
  return try String(contentsOf: tests.appending(path: "Fixtures/Vectors/\(name)"), encoding: .utf8)
}

extension SpecCheck {
  var states: [ExampleTrace.Step] { trace?.tlcForm.states ?? [] }

  /// The verdict, the distinct and generated states, the depth and the length of the trace.
  var summary: [String] {
    let counts = record.counts
    return [kind?.rawValue ?? "holds"]
      + [counts.distinct, counts.generated, counts.depth, states.count].map { String($0) }
  }
}

@Suite struct SpecCheckTests {
  @Test func smallModulesHaveTheResultsOfTLC() throws {
    let cases = try vector("tla-micro-specs.txt").split(separator: "\n@@@ ").dropFirst()
    #expect(cases.count == 64)
    for text in cases {
      let expected = text.prefix { $0 != "\n" }.split(separator: " ")
      let parts = text.drop { $0 != "\n" }.dropFirst().split(separator: "====\n")
      let found = (try? check(parts[0] + "====", String(parts[1])).summary) ?? ["refused"]
      let agrees = zip(expected.dropFirst(), found).allSatisfy { $0 == "-" || $0 == $1 }
      #expect(agrees, "\(expected): \(found)")
    }
  }

  @Test(arguments: [true, false]) func operationsEqualTheirDefinitions(usesCaches: Bool) throws {
    var limits = EvaluationLimits()
    limits.usesCaches = usesCaches
    var laws = try vector("Laws.tla")
    let smaller: [(String, String)] = [
      ("<<>>, <<3>>}", "<<>>}"), (#"n \in 0..3}"#, #"n \in 0..2}"#), ("64, 65, 200}", "65}"),
      (#"k \in 0..211"#, #"k \in 0..40"#), ("SUBSET (0..3)", "SUBSET (0..2)"),
    ]
    for (full, quick) in smaller { laws.replace(full, with: TestScale.input(full, quick: quick)) }
    let result = try check(laws, "", limits: limits)
    #expect(result.kind == nil, "\(result.diagnostics.rendered)")
    // A false law must fail. The first spares a debug build a second slow pass without caches.
    let late = laws.replacing("= 610", with: "= 611")
    let first = laws.replacing("(S = T) = Same(S, T)", with: "(S = T) # Same(S, T)")
    let wrong = usesCaches ? late : TestScale.input(late, quick: first)
    #expect(try check(wrong, "", limits: limits).kind == .assume)
  }

  @Test(
    .needsFullScale,
    arguments: ["Teleport", "Handover", "Fairness", "XavierArgmax", "MtorMerge"])
  func cachesWorkersAndCollectionsChangeNoResult(module: String) throws {
    let root = try #require(SpecLibrary.module("MC" + module))
    let modules = try ModuleSet(root: root, find: SpecLibrary.module)
    for source in SpecLibrary.configurations(of: module)
    where !source.name.contains("repaired") && !source.text.contains("verdict=refused") {
      var limits = EvaluationLimits()
      var options = SearchOptions()
      var results: [[String]] = []
      for _ in 0..<3 {
        let specification = try Specification(
          modules, Configuration(parsing: source), limits: limits)
        let result = try SpecCheck(specification, options)
        results.append(
          result.summary + result.states.flatMap { [$0.action ?? ""] + $0.state.map(\.value) })
        limits.usesCaches = !limits.usesCaches
        limits.garbageBytes = 4 << 10
        options.workers = ThreadPool(count: 3)
      }
      #expect(results[0] == results[1] && results[0] == results[2], "\(source.name)")
    }
  }

  @Test func aTraceNamesActionsChangesAndTheFalseConjunct() throws {
    let result = try check(
      """
      VARIABLE f
      Init == f = [i \\in 1..2 |-> 0]
      Bump(i) == f' = [f EXCEPT ![i] = @ + i]
      Next == \\E i \\in 1..2 : Bump(i)
      Inv == \\A i \\in 1..2 : f[i] >= 0 /\\ f[i] < 2
      """, "INIT Init NEXT Next INVARIANT Inv")
    #expect(result.states.map(\.action) == ["Init", "Bump(2)"])
    #expect(result.states[1].changes == [.init("f[2]", "2")])
    let note = try #require(result.diagnostics.first)
    #expect((note.line, note.column, note.hint) == (7, 37, "with i = 2"))
  }

  /// Each formula has no value in the state `x = 2`.
  @Test(arguments: [
    "INVARIANT Bad", "CONSTRAINT Bad", "ACTION_CONSTRAINT Bad", "VIEW Key", "PROPERTY Often",
    "PROPERTY Step", "PROPERTY Fair",
  ])
  func anEvaluationErrorNeverPasses(line: String) throws {
    let result = try check(
      """
      VARIABLE x
      Init == x = 0
      Next == x' = (x + 1) % 3
      Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
      Bad == 4 \\div (2 - x) > 0
      Key == <<x, Bad>>
      Often == []<>Bad
      Step == [][Bad]_x
      Fair == WF_x(Bad /\\ Next)
      """, "SPECIFICATION Spec \(line)")
    #expect(result.kind == .evaluation)
    #expect(result.diagnostics.last?.message == "division by zero")
    #expect(result.states.count >= 2)
  }

  @Test(arguments: ["x = 1 \\div 0", "x = 0 \\/ x = 1 \\div 0"])
  func anErrorInTheInitialPredicateIsReported(initial: String) throws {
    let result = try check("VARIABLE x\nInit == \(initial)\nNext == x' = x")
    #expect(result.kind == .evaluation && result.trace == nil)
  }

  @Test(arguments: [
    ("x' = RandomElement({1, 2})", "'RandomElement'"), ("x' = CHOOSE y : y > 0", "without a set"),
    ("x' = TLCGet(\"queue\")", "TLCGet"), ("(x' = 1) \\cdot (x' = 2)", "cdot"),
    ("LET RECURSIVE R(_)\nR(v) == v' = 1 IN R(x)", "primes a parameter"),
    ("LET RECURSIVE R(_)\nR(v) == ENABLED v IN x' = 1 /\\ R(x' = 2)", "with ENABLED"),
    (
      "LET RECURSIVE R(_, _)\nR(F(_), n) == IF n = 0 THEN F(0) ELSE R(LAMBDA a : F(a) + 1, n - 1)\n"
        + "IN x' = R(LAMBDA a : a, 20)", "a new operator"
    ),
    ("x' = <<Nat>>", "an infinite set as a value"),
  ])
  func whatIsUnsupportedIsRefusedByName(next: String, name: String) {
    let diagnostic = refusal("VARIABLE x\nInit == x = 0\nNext == \(next)")
    #expect(diagnostic?.code == "tla-unsupported" && diagnostic?.message.contains(name) == true)
  }

  @Test(arguments: [
    "LET RECURSIVE R(_)\nR(n) == R(n + 1) IN R(0) = 0", "SUBSET (1..40) = {}", "1..2000000000 = {}",
    "\\A a, b, c, d \\in 1..1000 : a + b + c + d > 0",
  ])
  func aRunawayEnds(formula: String) throws {
    let result = try check("ASSUME \(formula)", "", limits: .small)
    #expect(result.kind == nil && result.record.limit == "evaluation")
    #expect(result.diagnostics.first?.code == "tla-too-large")
  }

  @Test func aRecursiveOperatorTakesOperators() throws {
    let result = try check(
      """
      VARIABLE x
      RECURSIVE Over(_, _, _), Swap(_, _, _), Tree(_)
      Over(F(_, _), sum, S) ==
        IF S = {} THEN sum ELSE LET e == CHOOSE e \\in S : TRUE IN Over(F, F(sum, e), S \\ {e})
      Swap(n, F(_), G(_)) == IF n = 0 THEN 1 ELSE F(Swap(n - 1, G, F))
      Tree(n) == Over(LAMBDA a, b : a + Tree(b) + n, 0, 0..(n - 1))
      Times(a, b) == a * b
      Init == x = 0
      Next == x' = Over(+, x, {1, 2}) % 5
      Inv == /\\ Over(Times, 1, 1..4) = 24 /\\ Tree(3) = 15
             /\\ \\A k \\in 1..2 : Over(LAMBDA a, b : a + k * x, 0, 1..3) = 3 * k * x
             /\\ Over(LAMBDA a, b : Over(LAMBDA c, d : c + b * d, a, 1..2), 0, 1..3) = 18
             /\\ Swap(3, LAMBDA a : 2 * a, LAMBDA a : a + x) = 4 + 2 * x
      """, "INIT Init NEXT Next INVARIANT Inv")
    #expect(result.summary.prefix(2) == ["holds", "5"])
  }

  @Test func aRecursiveActionKeepsItsCallersNames() throws {
    let result = try check(
      """
      VARIABLES x, y
      RECURSIVE Pick(_)
      Pick(n) == \\E i \\in {n, n + 10} : IF n = 0 THEN x' = i ELSE Pick(n - 1) /\\ y' = <<n, i>>
      Init == x = -1 /\\ y = <<1, 1>>
      Next == Pick(1)
      Inv == y \\in {<<1, 1>>, <<1, 11>>}
      """, "INIT Init NEXT Next INVARIANT Inv")
    #expect(result.summary == ["holds", "5", "21", "2", "0"])
  }

  /// With `done <- x = 2`, the instance's action is enabled until `x = 2`.
  @Test(arguments: [("WF_x(Next)", nil), ("TRUE", SpecCheck.Kind.temporal)])
  func aRefinementIncludesTheInstancesFairness(fairness: String, kind: SpecCheck.Kind?) throws {
    let abstract = """
      ---- MODULE Once ----
      VARIABLE done
      Finish == ~done /\\ done' = TRUE
      Spec == done = FALSE /\\ [][Finish]_done /\\ WF_done(Finish)
      ====
      """
    let result = try check(
      """
      VARIABLE x
      Next == x < 2 /\\ x' = x + 1
      Spec == x = 0 /\\ [][Next]_x /\\ \(fairness)
      Once == INSTANCE Once WITH done <- x = 2
      Refines == Once!Spec
      """, "SPECIFICATION Spec PROPERTY Refines CHECK_DEADLOCK FALSE", others: [abstract])
    #expect(result.kind == kind)
    #expect(result.trace?.tlcForm.backTo == nil)
  }

  /// Each of these passed once, although the property is false.
  @Test(arguments: [
    "CONSTANT N = 5 N = 2 INVARIANT Small", "CONSTANT N = 2 \\* a comment\rINVARIANT Small",
    "CONSTANT N = 5 PROPERTY Moves",
  ])
  func aFalsePropertyIsViolated(lines: String) throws {
    let modules = [
      "---- MODULE Lib ----\nFair(A, v) == WF_v(A)\n====",
      "---- MODULE Abs ----\nVARIABLE a\nINSTANCE Lib\nLive == Fair(a' = 1, a)\n====",
    ]
    let result = try check(
      """
      CONSTANT N
      VARIABLE x
      Spec == x = 0 /\\ [][x' = (x + 1) % 3]_x
      Small == x < N
      Abs == INSTANCE Abs WITH a <- 0
      Moves == Abs!Live
      """, "SPECIFICATION Spec \(lines)", others: modules)
    #expect(result.violated == (lines.hasSuffix("Small") ? "Small" : "Moves"))
  }

  @Test func aLassoClosesUnderAView() throws {
    let result = try check(
      """
      VARIABLES x, steps
      Next == x' = 1 - x /\\ steps' = steps + 1
      Spec == x = 0 /\\ steps = 0 /\\ [][Next]_x /\\ WF_x(Next)
      View == x
      Settles == <>[](x = 0)
      """, "SPECIFICATION Spec VIEW View PROPERTY Settles")
    #expect(result.violated == "Settles" && result.trace?.tlcForm.backTo != nil)
  }

  @Test func aLimitIsNotAVerdict() throws {
    var options = SearchOptions()
    options.limits.states = 100
    let counter = try compile(
      "VARIABLE x\nInit == x = 0\nNext == x' = x + 1", "INIT Init NEXT Next")
    #expect(try SpecCheck(counter, options).record.limit == "states")
  }
}
