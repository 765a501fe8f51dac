import NocturneDeterminism
import NocturneTLAPlus
import NocturneTestScale
import Testing

@Suite("A step's verdict does not depend on the order of the actions")
struct ActionOrderTests {
  /// Action `k` adds a tuple of its `k + 1` names to a variable, if the first is at most `10 * k`.
  private static let names: [String] = ["a", "b", "c"]

  private func checker(order: [Int], sharesVariable: Bool, bindsOutside: Bool) throws -> StepChecker
  {
    func list(_ action: Int) -> String { Self.names[0...action].joined(separator: ", ") }
    let actions: [String] = (0..<3).map { action in
      let own: Int = sharesVariable ? 0 : action
      let others: String = (0..<3).filter { $0 != own }.map { "x\($0)" }.joined(separator: ", ")
      return "A\(action)(\(list(action))) == a <= \(10 * action) /\\ "
        + "x\(own)' = x\(own) \\cup {<<\(list(action))>>} /\\ UNCHANGED <<\(others)>>"
    }
    let disjuncts: [String] = order.map {
      "(" + (bindsOutside ? "" : "\\E \(list($0)) \\in Nat : ") + "A\($0)(\(list($0))))"
    }
    let body: String = """
      VARIABLES x0, x1, x2
      Init == x0 = {} /\\ x1 = {} /\\ x2 = {}
      \(actions.joined(separator: "\n"))
      Next == \(bindsOutside ? "\\E a, b \\in Nat, c \\in Nat \\ {0} :" : "")
        \(disjuncts.joined(separator: " \\/ "))
      """
    return StepChecker(try compile(body, "INIT Init NEXT Next"))
  }

  /// The action that matches, the false conjunct, or `error`.
  private func verdict(
    of checker: StepChecker, adding values: [Int], to variable: String, witnesses: Int
  ) throws -> String {
    let start: SpecState = try checker.makeState((0..<3).map { ("x\($0)", .set([])) })
    var next: SpecState = start
    try checker.apply(.insert(variable, .tuple(values.map { .int($0) })), to: &next)
    let given = zip(Self.names, values).prefix(witnesses).map {
      (name: $0, value: TLAValue.int($1))
    }
    switch try? checker.checkStep(from: start, to: next, witnesses: given) {
    case .action(let index): return checker.specification.actions[index]
    case .mismatch(let mismatch): return mismatch.conjunct
    case .stutter: return "stutter"
    case nil: return "error"
    }
  }

  @Test(arguments: 1...TestScale.count(200, quick: 20))
  func aStepGetsTheVerdictOfItsOwnAction(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed), name: "order", index: 0)
    var order: [Int] = [0, 1, 2]
    random.shuffle(&order)
    let sharesVariable: Bool = random.randomBelow(2) == 0
    let checker: StepChecker = try checker(
      order: order, sharesVariable: sharesVariable, bindsOutside: random.randomBelow(2) == 0)
    for action in 0..<3 {
      let variable: String = sharesVariable ? "x0" : "x\(action)"
      let rest: [Int] = (0..<action).map { _ in 1 + Int(random.randomBelow(99)) }
      let verdicts: [String] = try [(0, action + 1), (1, action + 1), (0, action)].map {
        try verdict(of: checker, adding: [10 * action + $0] + rest, to: variable, witnesses: $1)
      }
      #expect(verdicts.prefix(2) == ["A\(action)", "a <= \(10 * action)"], "\(order)")
      // Without its last witness, a correct step can be neither matched nor refuted.
      #expect(verdicts[2] == "error", "\(order)")
    }
  }

  @Test(arguments: ["{n \\in Nat : n < 0}", "Nat \\ Int", "[{1} -> Nat \\ Nat]"])
  func anUnlistedSetMayBeEmpty(set: String) throws {
    let body: String =
      "VARIABLES x0, x1, x2\nInit == TRUE\nNext == \\E c \\in \(set) : x0' = {<<1>>}"
    let checker = StepChecker(try compile(body, "INIT Init NEXT Next"))
    #expect(try verdict(of: checker, adding: [1], to: "x0", witnesses: 0) == "error")
  }
}
