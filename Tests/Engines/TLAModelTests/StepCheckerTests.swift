import NocturneDiagnostics
import NocturneTLAPlus
import Testing

@Suite struct StepCheckerTests {
  private let checker: StepChecker
  private let start: SpecState

  init() throws {
    let body = """
      VARIABLES votes, decided
      Init == votes = {} /\\ decided = FALSE
      Vote(n) == votes' = votes \\cup {n} /\\ UNCHANGED decided
      Decide == /\\ ~decided
                /\\ {1, 2} \\subseteq votes
                /\\ decided' = TRUE
                /\\ UNCHANGED votes
      Next == Decide \\/ \\E n \\in 1..3 : Vote(n)
      """
    checker = StepChecker(try compile(body, "INIT Init NEXT Next"))
    start = try checker.makeState([("votes", .set([])), ("decided", false)])
  }

  /// The action that matches, `stutter`, or the nearest action with its false conjunct.
  private func step(
    _ updates: SpecUpdate..., action: String? = nil, witnesses: [(String, TLAValue)] = []
  ) throws -> String {
    var next = start
    for update in updates { try checker.apply(update, to: &next) }
    switch try checker.checkStep(from: start, to: next, action: action, witnesses: witnesses) {
    case .stutter: return "stutter"
    case .action(let index): return checker.specification.actions[index]
    case .mismatch(let mismatch): return "\(mismatch.nearest): \(mismatch.conjunct)"
    }
  }

  @Test func aStepMatchesOrNamesItsFalseConjunct() throws {
    #expect(try checker.checkInitial(start) == nil)
    #expect(try step(.remove("votes", 1)) == "stutter")
    #expect(try step(.insert("votes", 2)) == "Vote")
    #expect(try step(.assign("decided", true)) == "Decide: {1, 2} \\subseteq votes")
    #expect(try step(.insert("votes", 3), .assign("decided", true)) == "Vote(3): UNCHANGED decided")
  }

  @Test func hintsOnlyRejectMore() throws {
    #expect(try step(.insert("votes", 2), action: "Vote", witnesses: [("n", 2)]) == "Vote")
    #expect(try step(.insert("votes", 2), witnesses: [("n", 1)]).hasPrefix("Vote(1): votes'"))
    #expect(try step(.insert("votes", 4), witnesses: [("n", 4)]) == "Vote(4): n \\in 1..3")
    #expect(try step(.insert("votes", 2), action: "Decide").hasPrefix("Decide: "))
  }

  @Test func aMistakeInTheMappingIsAnError() {
    #expect(throws: SpecError.self) { try step(.insert("vote", 2)) }
    #expect(throws: SpecError.self) { try step(.insert("votes", 2), action: "Votes") }
    #expect(throws: SpecError.self) { try checker.makeState([("votes", .set([]))]) }
  }
}
