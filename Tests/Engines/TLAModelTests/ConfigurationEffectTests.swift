import NocturneDeterminism
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTestScale
import Testing

/// The expected results are those of TLC.
@Suite struct ConfigurationEffectTests {
  private static let counter = """
    ---- MODULE Counter ----
    EXTENDS Naturals
    VARIABLE x
    Limit == 2
    Step == x' = x + 1
    Init == x = 0
    Next == x < Limit /\\ Step
    Spec == Init /\\ [][Next]_x
    ====
    """
  private static let climb = "VARIABLE x\nInit == x = 0\nNext == x < 4 /\\ x' = x + 1\n"
  private static let plain = "INIT Init NEXT Next CHECK_DEADLOCK FALSE "

  @Test(arguments: [("y + 1", nil), ("y + 2", "Refines"), ("y", nil)])
  func aReplacementHasTheSubstitutionsOfItsInstance(next: String, violated: String?) throws {
    let module = """
      ---- MODULE M ----
      EXTENDS Counter
      VARIABLE y
      OnY == INSTANCE Counter WITH x <- y
      Small == x < 5 /\\ x' = x + 1
      Both == x = 0 /\\ y = 0 /\\ [][Next /\\ y' = \(next)]_<<x, y>>
      Refines == OnY!Spec
      ====
      """
    let lines = "SPECIFICATION Both PROPERTY Refines CONSTANT Step <- Small CHECK_DEADLOCK FALSE"
    let result = try check(module, lines, others: [Self.counter])
    #expect(result.violated == violated && (result.kind == nil) == (violated == nil))
  }

  @Test func aSettingThatAnInstanceIgnoresIsAnError() throws {
    let module = "VARIABLE x\nINSTANCE Counter"
    let diagnostic = refusal(module, Self.plain + "CONSTANT Limit = 9", others: [Self.counter])
    #expect(diagnostic?.hint == "write 'Limit = [Counter] …'")
    let result = try check(
      module, Self.plain + "CONSTANT Limit = [Counter] 9", others: [Self.counter])
    #expect(result.record.counts.distinct == 10)
  }

  @Test func falseSwitchesAnActionOffAndAnAxiomIsNotEvaluated() throws {
    let module = "VARIABLE x\nAXIOM FALSE\nJump(n) == x' = n\nInit == x = 0\nNext == Jump(7)"
    #expect(
      try check(module, Self.plain + "CONSTANT Jump <- FALSE").summary[...1] == ["holds", "1"])
  }

  @Test(arguments: [
    ("P == [x' < 2]_x", "PROPERTY P", "first step"),
    ("P == <<Next>>_x \\/ []FALSE", "PROPERTY P", "first step"),
    ("Spec == Init", "SPECIFICATION Spec", "beside INIT"),
    (
      """
      RECURSIVE A(_, _), B(_, _)
      A(p, n) == IF n > 0 THEN B(p, n - 1) ELSE p' = p
      B(q, n) == A(q, n)
      P == [][IF x = 99 THEN A(x, 1) ELSE B(x, 1)]_x
      """, "PROPERTY P", "primes a parameter"
    ),
  ])
  func refused(definitions: String, line: String, message: String) {
    #expect(refusal(Self.climb + definitions, Self.plain + line)?.message.contains(message) == true)
  }

  @Test(arguments: [
    ("[][x' = [x EXCEPT !.b = 1] /\\ y' = y]_<<x, y>>", "\"b\" is not in the domain"),
    ("[][UNCHANGED <<x, y>>]_x", "the subscript lacks y"),
  ])
  func warned(action: String, message: String) throws {
    let result = try check(
      "VARIABLES x, y\nSpec == x = [a |-> 0] /\\ y = 0 /\\ \(action)", "SPECIFICATION Spec")
    #expect(result.diagnostics.map { $0.message.contains(message) } == [true])
  }

  @Test(arguments: ["PROPERTY Answered", "INVARIANT Quiet"])
  func aViewHidesNoViolationOfTheNextState(line: String) throws {
    let module = """
      VARIABLES done, asked
      Spec == done = FALSE /\\ asked = FALSE /\\ [][asked' = TRUE /\\ done' = done]_<<done, asked>>
      Shown == done
      Answered == asked ~> done
      Quiet == ~asked
      """
    #expect(try check(module, "SPECIFICATION Spec VIEW Shown " + line).violated != nil)
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("x' = IF h = 2 THEN 1 ELSE 0", "(h + 1) % 4", "invariant"),
        ("h < 2 /\\ x' = 0", "h + 1", "deadlock"),
        ("x' = 0", "h + 1", "holds"), ("h >= 0 /\\ x' = 0", "h + 1", "states"),
      ], quick: 1))
  func aViewProvesOnlyWhatItCannotHide(step: String, history: String, result: String) throws {
    let module = """
      VARIABLES x, h
      Spec == x = 0 /\\ h = 0 /\\ [][(\(step)) /\\ h' = \(history)]_<<x, h>>
      Shown == x
      Zero == x = 0
      """
    let found = try check(module, "SPECIFICATION Spec VIEW Shown INVARIANT Zero")
    #expect(found.record.limit ?? found.summary[0] == result)
  }

  @Test func livenessUnderAViewOfEndlessStatesIsNoProof() throws {
    let module = """
      VARIABLES x, steps
      Spec == x = 0 /\\ steps = 0 /\\ [][x' = x /\\ steps' = steps + 1]_<<x, steps>>
      Shown == x
      Zero == <>(x = 0)
      """
    #expect(
      try check(module, "SPECIFICATION Spec VIEW Shown PROPERTY Zero").record.limit == "states")
  }

  @Test func theLevelBoundsASearchAndIsNoPartOfAState() throws {
    let module =
      "VARIABLE x\nInit == x = 0\nNext == x' \\in {0, x + 1}\nNear == TLCGet(\"level\") <= 4\n"
    #expect(
      try check(module, Self.plain + "CONSTRAINT Near").summary == ["holds", "4", "9", "4", "0"])
    #expect(try check(module, Self.plain + "INVARIANT Near").states.count == 5)
  }

  @Test(arguments: [(5, nil), (4, SpecCheck.Kind.postcondition)])
  func aPostconditionReadsRegistersAndFigures(count: Int, kind: SpecCheck.Kind?) throws {
    let definitions = """
      ASSUME TLCSet(1, 0)
      Count == TLCSet(1, TLCGet(1) + 1)
      Post == TLCGet(1) = \(count) /\\ TLCGet("stats").distinct = 5 /\\ TLCGet("diameter") = 5
      """
    let lines = Self.plain + "CONSTRAINT Count POSTCONDITION Post"
    #expect(try check(Self.climb + definitions, lines).kind == kind)
  }

  @Test func walksFindAViolationAndProveNothing() throws {
    let walks = RandomWalks(seed: .standard, walks: 5, steps: 10)
    for (bound, violated) in [(3, "Low"), (5, nil)] {
      let specification = try compile(
        Self.climb + "Low == x < \(bound)", Self.plain + "INVARIANT Low")
      let result = try SpecCheck(specification, SearchOptions(), walks: walks)
      #expect(result.violated == violated && !result.record.isComplete)
    }
  }

  @Test(.needsFullScale)
  func temporaryValuesAreFreed() throws {
    var limits = EvaluationLimits()
    limits.valueBytes = 4 << 20
    limits.garbageBytes = 1 << 20
    let module = """
      VARIABLE x
      Init == x = 0
      Next == x < 3000 /\\ x' = x + 1
      Wide == [i \\in 1..1000 + (x % 50) |-> <<x, i % 7>>] # <<>>
      """
    let result = try check(module, Self.plain + "INVARIANT Wide", limits: limits)
    #expect(result.record.isComplete && result.record.counts.distinct == 3_001)
  }

  @Test(.needsFullScale)
  func growingTemporaryValuesReuseTheirMemory() throws {
    var limits = EvaluationLimits()
    limits.valueBytes = 16 << 20
    limits.garbageBytes = 1 << 20
    let module =
      "VARIABLE x\nInit == x = 0\nNext == x < 99 /\\ x' = x + 1\nWide == 1..270000 + x # {}"
    #expect(try check(module, Self.plain + "INVARIANT Wide", limits: limits).record.isComplete)
  }

  @Test func anOwnModuleWithAStandardNameWins() throws {
    let module = "---- MODULE M ----\nEXTENDS TLCExt\nASSUME AssertEq(1, 1)\n===="
    let own = "---- MODULE TLCExt ----\nAssertEq(a, b) == FALSE\n===="
    #expect(try check(module, "", others: [own]).kind == .assume && check(module, "").kind == nil)
  }

  @Test(.needsFullScale)
  func communityOperatorsEqualTheirDefinitions() throws {
    let laws = try vector("CommunityLaws.tla")
    let result = try check(laws, "")
    #expect(result.record.isComplete, "\(result.diagnostics.rendered)")
    #expect(try check(laws.replacing("= <<3, 2, 1>>", with: "= <<1, 2, 3>>"), "").kind == .assume)
  }

  @Test func anOwnModuleWins() throws {
    let own = "---- MODULE Functions ----\nFoldFunction(Op(_, _), start, f) == 42\n===="
    let module = """
      ---- MODULE M ----
      EXTENDS SequencesExt, TLAPS
      ASSUME FoldFunction(+, 0, <<1>>) = 42 /\\ FoldSeq(+, 0, <<1>>) = 1
      ====
      """
    let result = try check(module, "", others: [own])
    #expect(result.record.isComplete && result.diagnostics.map(\.code) == ["tla-module"])
  }

  private static let cycle = """
    VARIABLE x
    Init == x \\in {0, 7}
    Next == x' = (x + 1) % 3
    Start == x = 7
    Five == x = 5
    Wraps == x = 2 /\\ x' = 0
    Jumps == x' = x + 2
    Small == x < 3
    MCInit == Init /\\ x = 0
    """

  @Test(arguments: [("Start Wraps", nil), ("Wraps Five", "Five"), ("Jumps Start", "Jumps")])
  func aPossibilityNeedsAWitness(names: String, violated: String?) throws {
    let result = try check(Self.cycle, "INIT Init NEXT Next _POSSIBLE \(names)")
    #expect(result.violated == violated)
    #expect(result.record.isComplete == (violated == nil))
  }

  @Test func aWitnessHidesNoViolation() throws {
    let result = try check(Self.cycle, "INIT Init NEXT Next _POSSIBLE Start INVARIANT Small")
    #expect(result.violated == "Small")
  }

  @Test func aReplacementMayUseItsOriginal() throws {
    let result = try check(
      Self.cycle, "INIT Init NEXT Next INVARIANT Small CONSTANT Init <- MCInit")
    #expect(result.kind == nil && result.record.counts.distinct == 3)
  }

  @Test(arguments: ["Now", "x", "Other Other <- Now"])
  func aConstantCannotDependOnTheState(replacement: String) {
    let body = "CONSTANT C\nVARIABLE x\nInit == x = 0\nNext == x' = C'\nNow == x\nOther == 1"
    #expect(refusal(body, "INIT Init NEXT Next CONSTANT C <- \(replacement)")?.code == "tla-level")
  }

  @Test func aModuleMayHoldItsConfiguration() throws {
    func invariants(_ text: String, in name: String = "M.tla") throws -> [String] {
      try Configuration(parsing: SourceText(name: name, text: text)).invariantNames
    }
    let own = "---- CONFIG M ----\nINVARIANT A\n====\n"
    let other = "---- CONFIG N ----\n====\n"
    #expect(try invariants("é\n---- MODULE M ----\n====\n" + other + own) == ["A"])
    #expect(try invariants("INVARIANT B (*\n" + own + "*)", in: "M.cfg") == ["B"])
    for text in [other, own + own, "---- CONFIG M ---- INVARIANT A\n===="] {
      #expect(throws: SpecError.self) { try invariants(text) }
    }
  }

  @Test(arguments: ["Start", "Jumps"])
  func aWitnessMustBeInsideTheConstraints(name: String) throws {
    let body = Self.cycle + "\nMore == Next \\/ x' = x + 2\nSlow == x' # x + 2"
    let constraints = "CONSTRAINT Small ACTION_CONSTRAINT Slow"
    let result = try check(body, "INIT Init NEXT More \(constraints) _POSSIBLE \(name)")
    #expect(result.violated == name)
  }
}
