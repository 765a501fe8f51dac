import Commands
import Diagnostics
import Host
import TemporalLogic

/// Benchmarks of the translation from LTL text to automata.
enum TranslationBenchmarks {
  static let rows = (FileSystem.kind(of: path) == nil ? [] : table) + families

  private static let path = Path.join(
    (0..<4).reduce(#filePath) { path, _ in Path.parent(of: path) },
    "Tests/Fixtures/Vectors/ltl-formulas.csv"
  )

  /// The benchmark formulas of the Spot LTL library; empty if the source checkout is gone.
  static let formulas: [String] = {
    let bytes = try? FileSystem.content(of: path)
    let rows = (bytes ?? []).split(separator: UInt8(ascii: "\n")).dropFirst()
    return rows.compactMap { LTLBatchCommand.splitCSVLine($0).dropFirst(2).first }
  }()

  private static let table = [
    makeBenchmark("translate-241-full", limit: 200_000) {
      for text in formulas { _ = automaton(of: text, .full) }
    },
    makeBenchmark("translate-241-quick", limit: 35_000) {
      for text in formulas { _ = automaton(of: text, .quick) }
    },
  ]

  /// Formulas for which a naive translation takes exponential time.
  private static let families = [
    formulaBenchmark("u-right-40", rightNestedFormula(40, "U"), states: 40, limit: 50_000),
    formulaBenchmark("r-left-40", leftNestedFormula(40, "R"), states: 40, limit: 50_000),
    formulaBenchmark(
      "recurring-premise-24", "(" + conjunction(24) { "G F p\($0)" } + ") -> G F z", states: 26,
      limit: 50_000),
    formulaBenchmark(
      "no-response-24", "!(" + conjunction(24) { "G (p\($0) -> F q\($0))" } + ")", states: 25,
      limit: 50_000),
    formulaBenchmark("r-right-15", rightNestedFormula(15, "R"), states: 15, limit: 1_500_000),
    formulaBenchmark("recurring-13", conjunction(13) { "G F p\($0)" }, states: 1, limit: 4_000_000),
    formulaBenchmark("u-left-11", leftNestedFormula(11, "U"), states: 1_024, limit: 4_000_000),
    formulaBenchmark(
      "eventual-11", conjunction(11) { "F p\($0)" }, states: 2_048, limit: 4_000_000),
  ]

  private static func makeBenchmark(
    _ name: String, limit: UInt64, _ body: @escaping @Sendable () -> Void
  ) -> Benchmark {
    Benchmark(
      name: name, unit: "round", measure: .microseconds(limit: limit), gateMilli: 1_000,
      run: {
        let clock = CPUStopwatch()
        body()
        return clock.microseconds
      })
  }

  private static func formulaBenchmark(
    _ name: String, _ text: String, states: Int, limit: UInt64
  ) -> Benchmark {
    makeBenchmark("translate-" + name, limit: limit) {
      let made = automaton(of: text, .full)
      precondition(made.stateCount == states, "the automaton has \(made.stateCount) states")
    }
  }

  private static func automaton(of text: String, _ effort: TranslationEffort) -> Automaton {
    var store = FormulaStore()
    let source = SourceText(name: "formula", text: text)
    guard let formula = FormulaParser.read(source, dialect: .spot, into: &store).formula,
      let made = Automaton.translateToGeneralised(formula, in: store, effort: effort)
    else { preconditionFailure("a formula of our own has an automaton") }
    return made
  }

  private static func conjunction(_ count: Int, _ part: (Int) -> String) -> String {
    (1...count).map(part).joined(separator: " & ")
  }

  /// `((p1 U p2) U p3)` and so on.
  private static func leftNestedFormula(_ count: Int, _ form: String) -> String {
    (2...count).reduce("p1") { "(\($0) \(form) p\($1))" }
  }

  /// `(p1 U (p2 U p3))` and so on.
  private static func rightNestedFormula(_ count: Int, _ form: String) -> String {
    (1..<count).reversed().reduce("p\(count)") { "(p\($1) \(form) \($0))" }
  }
}
