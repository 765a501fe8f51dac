import NocturneKit

/// The transitions per CPU second of a table-driven LTL monitor.
enum MonitorBenchmark {
  static let row = Benchmark.rate("monitor-table", unit: "event", atLeast: 200_000_000) {
    var store = FormulaStore()
    let source = SourceText(name: "formula", text: "G (p -> (q U r)) & G F s")
    guard let formula = FormulaParser.read(source, into: &store).formula,
      let table = MonitorTable(formula, in: store)
    else { preconditionFailure("a formula of our own has a table") }
    var random = RandomStream(seed: 1, name: "letters", index: 0)
    let letters: [UInt64] = (0..<4_096).map { _ in random.randomBelow(16) | 2 }
    let rounds: UInt64 = 20_000
    var state = table.initial
    var open: UInt64 = 0
    let clock = CPUStopwatch()
    for _ in 0..<rounds {
      for letter in letters { state = table.successor(state, letter) }
      if table.verdict(state) == .presumablyFalse { open += 1 }
    }
    let rate = clock.ratePerSecond(of: rounds * UInt64(letters.count))
    precondition(
      !table.verdict(state).isFinal && open <= rounds, "the letters keep the formula open")
    return rate
  }
}
