import NocturneDeterminism
import NocturneDiagnostics
import Testing

@testable import NocturneTemporalLogic

private struct Amounts: FactProjection {
  static let schema = FactSchema([
    Proposition("sum", [.init("id", .number), .init("amount", .signed)], "")
  ])

  func project(
    _ fact: [FactDatum], _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) { base.insert(0, fact) }
}

@Suite("Negative numbers and sums")
struct SignedFactTests {
  /// The fact is called `sum` too, and one ID has the bits of -1.
  @Test(
    "They have their arithmetic meaning",
    arguments: [
      "sum a: sum(amount: a) = -7", "sum a, i: (sum(i, a) & i > 1) = -2",
      "min a: sum(amount: a) = -5",
      "max i: sum(id: i) > 9", "sum(amount: -5)", "exists a: (sum(1, a) & sum(amount: a + 8))",
      "count a: (sum(amount: a) & a < 0) = 1",
    ])
  func meaning(atom: String) throws {
    let text = SourceText(name: "P", text: "F G (\(atom))")
    let formula = try #require(PropertyFormula.read(name: "P", text, Amounts.schema).formula)
    var monitor = formula.makeProperty(Amounts.self).makeMonitor()
    let moment = RunPosition(step: 1, microseconds: 0, node: 0)
    monitor.runDidStart(correct: NodeSet())
    #expect(monitor.finalResult(end: moment).verdict == .presumablyViolated)
    for fact: [FactDatum] in [[1, -5], [2, -5], [.number(.max), 3]] {
      _ = monitor.observe(fact, .latch, at: moment)
    }
    #expect(monitor.finalResult(end: moment).verdict == .holds)
  }
}
