import NocturneDeterminism
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTestScale
import Testing

/// Writes random modules. Now and then, an expression has no value or a key is missing.
private struct ModuleGenerator {
  var random: SplitMix64
  private var names: [String] = []

  init(seed: UInt64) { random = SplitMix64(state: seed) }

  private mutating func below(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
  private mutating func pick(_ texts: String...) -> String { texts[below(texts.count)] }

  private mutating func key() -> String {
    if below(120) == 0 { return pick("0", "\"a\"", "([<<1>> EXCEPT ![2] = 2][1])") }
    if !names.isEmpty && below(4) > 0 { return names[below(names.count)] }
    return pick("1", "2", "3", "f[1] + 1")
  }

  private mutating func number(_ depth: Int) -> String {
    switch below(depth > 0 ? 9 : 5) {
    case 0: "\(below(3))"
    case 1, 2: "f[\(key())]"
    case 3: "g[\(key())].\(pick("a", "b"))"
    case 4: pick("Len(q)", "(\(key()) - 1)", "Inner!At(\(key()))")
    case 5: "((\(number(depth - 1)) + \(number(depth - 1))) % 3)"
    case 6: "(IF \(formula(depth - 1)) THEN \(number(depth - 1)) ELSE \(number(depth - 1)))"
    case 7: "(IF Len(q) > \(below(8) == 0 ? 0 : 1) THEN q[2] ELSE TLCGet(\"level\") % 2)"
    default: recursion()
    }
  }

  private mutating func recursion() -> String {
    let name: String = "R\(random.next() % 1_000_000)"
    return "(LET RECURSIVE \(name)(_) \(name)(n) == IF n = 0 THEN f[\(key())] "
      + "ELSE (\(name)(n - 1) + \(key())) % 3 IN \(name)(g[\(key())].a))"
  }

  private mutating func quantified(_ sign: String, _ body: (inout Self) -> String) -> String {
    let set: String = pick("1..3", "1..3", "(1..3) \\ {\(key())}", "{}", "{f[2] + 1, 3}", "{2}")
    let name: String = "i\(names.count)"
    names.append(name)
    defer { names.removeLast() }
    return "(\(sign) \(name) \\in \(set) : \(body(&self)))"
  }

  private mutating func formula(_ depth: Int) -> String {
    switch below(depth > 0 ? 8 : 3) {
    case 0, 1: "(\(number(depth)) \(pick("=", "#", "<", "<=")) \(number(depth)))"
    case 2:
      pick(
        "(g[\(key())] \\in [a : 0..1, b : Nat] \\cup [a : {2}, b : {0}])", "(q \\in Seq(0..1))",
        "(f \\in [1..3 -> 0..\(key())])", "({f[1], \(key())} \\cup {2} \\in SUBSET (1..2))")
    case 3, 4: "(\(formula(depth - 1)) \(pick("/\\", "\\/", "\\/", "=>")) \(formula(depth - 1)))"
    case 5, 6: quantified(pick("\\A", "\\E")) { $0.formula(depth - 1) }
    default: "(ENABLED (\(formula(0)) /\\ f' = f /\\ f'[\(key())] > 0))"
    }
  }

  private mutating func action(_ depth: Int) -> String {
    switch below(depth > 0 ? 9 : 3) {
    case 0: "(f' = [f EXCEPT ![\(key())] = \(number(1))] /\\ UNCHANGED <<g, q>>)"
    case 1:
      "(UNCHANGED q /\\ g' = [g EXCEPT ![\(key())].a = \(number(1))] /\\ \(formula(1)) "
        + "/\\ f' \\in {f, [f EXCEPT ![\(key())] = g'[1].a]})"
    case 2:
      "(q' = (IF Len(q) < 2 THEN Append(q, \(number(0))) ELSE Tail(q)) /\\ UNCHANGED <<f, g>>)"
    case 3: "(\(formula(2)) /\\ \(action(depth - 1)))"
    case 4: "(\(action(depth - 1)) /\\ \(formula(1))')"
    case 5: "(\(action(depth - 1)) \\/ \(action(depth - 1)))"
    case 6: choice(on: number(0))
    default: quantified(below(12) == 0 ? "\\A" : "\\E") { $0.action(depth - 1) }
    }
  }

  /// Disjuncts whose guards read the same value.
  private mutating func choice(on value: String) -> String {
    let arms: [String] = (0..<3).map { _ in
      let quotient: String = "2 \\div (\(below(12) + 1) - \(value)) < 2"
      let first: String = pick(
        "\(value) # \(below(3))", "(\(value) < 3 \\/ \(quotient))",
        "(\\E d \\in {5, \(below(12) + 6) - 5} : 2 \\div (d - \(value)) < 2)",
        "Assert(\(value) # \(below(30)), \"guard\")")
      return "(\(first) /\\ \(value) # \(below(3)) /\\ \(quotient) /\\ \(action(0)))"
    }
    return "(\(arms.joined(separator: " \\/ ")))"
  }

  mutating func module() -> (body: String, configuration: String) {
    names = ["p"]
    let first: String = action(2)
    let second: String = action(2)
    names = []
    let body: String = """
      ---- MODULE M ----
      EXTENDS Integers, Sequences, TLC
      VARIABLES f, g, q
      Inner == INSTANCE Inner WITH h <- f
      Init == f = <<0, 1, 2>> /\\ g = [i \\in 1..3 |-> [a |-> i % 2, b |-> 1]] /\\ q = <<>>
      First(p) == \(first)
      Second(p) == \(second)
      Next == \(action(2)) \\/ \\E p \\in 1..3 : First(p) \\/ Second(p)
      Inv == \(formula(3)) \\/ \(formula(2)) \\/ f[1] < 2
      Inside == \(formula(2)) \\/ f[3] > 0
      Step == [][\(formula(2))' \\/ \(formula(2)) \\/ f[2] > 0]_f
      View == <<f, g>>
      ====
      """
    let extra: String = pick("", "CONSTRAINT Inside", "PROPERTY Step", "VIEW View")
    return (body, "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE " + extra)
  }
}

@Suite struct ShortcutTests {
  private static let inner: String = "---- MODULE Inner ----\nVARIABLE h\nAt(k) == h[k]\n===="

  /// The oracle neither unrolls formulas nor caches their results.
  @Test func unrollingAndCachesChangeNoResult() throws {
    var kinds: [SpecCheck.Kind?] = []
    for seed in 0..<TestScale.count(UInt64(1_000), quick: 12) {
      var generator: ModuleGenerator = .init(seed: seed)
      let (body, configuration) = generator.module()
      let results: [[String]] = try [false, true].map { usesCaches in
        var limits: EvaluationLimits = .init()
        limits.usesCaches = usesCaches
        limits.garbageBytes = 1 << 10
        var options: SearchOptions = .init()
        options.limits.depth = TestScale.count(12, quick: 4)
        let specification: Specification = try compile(
          body, configuration, others: [Self.inner], limits: limits)
        guard let result = try? SpecCheck(specification, options) else { return ["refused"] }
        kinds.append(result.kind)
        return result.summary + result.diagnostics.map { "\($0)" }
          + result.states.flatMap { [$0.action ?? ""] + $0.state.map(\.value) }
      }
      #expect(results[0] == results[1], "seed \(seed)")
    }
    #expect([nil, .invariant, .evaluation].allSatisfy(kinds.contains))
  }

  @Test func anErrorInALaterDisjunctOfAGuardIsReported() throws {
    let result: SpecCheck = try check(
      """
      VARIABLE x
      Init == x = 0
      Down == (x = 0 \\/ 1 \\div x = 1) /\\ x > 0 /\\ x' = 0
      Up == x = 0 /\\ x' = 1
      Next == Down \\/ Up
      """)
    #expect(result.kind == .evaluation)
  }

  @Test func enabledStopsAtTheFirstWitnessOfAGuard() throws {
    let result: SpecCheck = try check(
      """
      VARIABLE x
      Guard(k) == \\E a, b, c \\in 1..2000 : a + b + c > x + k
      Init == x = 0
      Next == x' = 1 - x
      Inv == ENABLED ((Guard(1) /\\ x' = 1) \\/ (Guard(2) /\\ x' = 0))
      """, "INIT Init NEXT Next INVARIANT Inv")
    #expect(result.kind == nil && result.record.isComplete)
  }

  @Test func aVariableWithoutAnInitialValueIsReportedAtTheLastAssignment() throws {
    let result: SpecCheck = try check(
      "VARIABLES x, y\nInit == TRUE /\\ x = 0 /\\ TRUE\nNext == UNCHANGED <<x, y>>")
    #expect(result.kind == .evaluation && result.diagnostics.first?.column == 17)
  }

  @Test(.needsFullScale) func aFormulaThatIsTooLargeToUnrollIsStillChecked() throws {
    let parts: String = (1...300).map { "x[1] + a + b # \(100 + $0)" }.joined(separator: " /\\ ")
    let result: SpecCheck = try check(
      """
      VARIABLE x
      Init == x = <<0>>
      Next == x' = <<x[1] + 69>>
      Inv == \\A a, b \\in 1..16 : \(parts)
      """, "INIT Init NEXT Next INVARIANT Inv")
    #expect(result.kind == .invariant && result.states.count == 2)
  }
}
