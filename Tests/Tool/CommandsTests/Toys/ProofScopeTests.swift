import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// Each other replica sends one message to replica 0, which emits `bad` if it counts too many.
@Canonical private struct Counter: ToyNode {
  typealias S = Toy
  let limit: Int
  var count: Int = 0

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    if context.me != NodeID(0) { context.send(.go(value: 0), to: NodeID(0)) }
  }

  mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>)
  {
    count += 1
    context.observe(count > limit ? .bad : .good)
  }
}

@Suite("A proof covers the faults that it assumes, or names them")
struct ProofScopeTests: SmallSearches {
  @Test(
    "A search delivers as many messages as the links and the budget allow",
    arguments: 1...TestScale.count(40, quick: 6))
  func duplicates(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed), name: "duplicates", index: 0)
    let senders: Int = 1 + Int(random.randomBelow(3))
    let isLossy: Bool = random.randomBelow(4) > 0
    let budget: Int? = isLossy ? [nil, nil, 0, 2][Int(random.randomBelow(4))] : nil
    let most: Int = senders + (budget ?? (isLossy ? 1 : 0))
    let fields: String = """
      n: \(senders + 1)
      assumes: {links: \(isLossy ? "fair-lossy" : "reliable"), fifo: \(random.randomBelow(2) == 0)}
      check: {budgets: {\(budget.map { "duplicate: \($0)" } ?? "")}}
      """
    try save(bench(.toy(Counter(limit: most - 1)), fields))
    let proof: JSON = try check(.met, .toy(Counter(limit: most)), fields)
    expect(proof, "bounds.duplicate", ["\(most - senders)"])
    #expect(proof.texts(at: "faultModel.untried.*").contains("duplication") == (budget == 0))
  }

  @Test("The first line names each untried fault", arguments: [[], ["--verbose"]])
  func firstLine(options: [String]) throws {
    let bench = try bench(.toy(OneMessage()), "n: 4\ncheck: {budgets: {duplicate: 0}}")
    let untried: [String] = try bench.expect(.met, "check").texts(at: "faultModel.untried.*")
    let line = bench.answer(["check", bench.scenario] + options).output.prefix { $0 != "\n" }
    #expect(untried.count > 4 && untried.allSatisfy { line.contains($0) }, "\(line)")
  }

  @Test("The first line also names a fault that only some cases try")
  func faultOfOneCase() throws {
    let cases: String = "cases: [{name: a}, {name: b, set: {check.budgets: {duplicate: 0}}}]"
    let bench = try bench(.toy(OneMessage()), "n: 2\n" + cases)
    let line = bench.answer(["check", bench.scenario]).output.prefix { $0 != "\n" }
    #expect(line.hasPrefix("PASSED") && line.contains("duplication"), "\(line)")
  }

  @Test("It shows the scenario's parameters and stake, and that no timer fired")
  func givenValues() throws {
    let system: SystemEntry = .toy(Late(delay: .milliseconds(1))) {
      $0.implements.append(.stake)
      $0.parameters += ["last", "other"].map { .init($0, .count(0...9), "9", about: "a bound") }
    }
    let fields: String = "n: 2\nstake: [3, 4]\nparameters: {last: 2}\ncheck: {timers: 0}"
    let bench = try bench(system, fields, "G !good")
    let proof: JSON = try bench.expect(.met, "check")
    expect(proof, "parameters", [#"{"last":"2"}"#])
    expect(proof, "stake.*", ["3", "4"])
    for options in [[], ["--verbose"]] {
      let text: String = bench.answer(["check", bench.scenario] + options).output
      #expect(["last=2", "[3, 4]", "no timer fired"].allSatisfy { text.contains($0) }, "\(text)")
    }
  }
}
