import Determinism
public import Outcomes

/// Compares the performance of a result with a baseline, on the seeds that both have.
///
/// Median latency, 99th percentile and throughput are each tested with a `PairedSignificanceTest`.
public struct BaselineComparison: Sendable {
  /// The result of a comparison. The cases are ordered from best to worst.
  public enum ComparisonVerdict: String, CaseIterable, Sendable {
    /// Any difference is within the threshold.
    case noDifference = "no difference"
    /// Significantly faster, and by more than the threshold.
    case faster
    /// The seeds neither show a difference beyond the threshold nor rule it out.
    case tooFewSeeds = "too few seeds"
    /// The tail latency is unknown, because some requests did not finish.
    case undecided
    /// Significantly slower, and by more than the threshold.
    case slower
  }

  /// The comparison of one metric in one case.
  struct MetricComparison: Sendable {
    var name: String
    var figure: String
    var seeds: Int
    var value = 0.0
    var baseline = 0.0
    var ratio = 1.0
    var low = 1.0
    var high = 1.0
    var p = 1.0
    var answer = ComparisonVerdict.tooFewSeeds

    /// Whether the metric is a rate, for which more is better.
    var isRate: Bool { figure == "throughput" }
  }

  private var rows: [MetricComparison] = []
  private let percent: Int
  /// An answer that overrides the statistics, such as `failed`, and the reason for it.
  public var overridingAnswer: (answer: String, reason: String)?

  /// Compares each case with its baseline. Differences of up to `percent` percent are ignored.
  public init(
    _ cases: [(name: String, samples: [SeedPerformance], baseline: [SeedPerformance])], percent: Int
  ) {
    self.percent = percent
    for (name, samples, baseline) in cases {
      let others = Dictionary(baseline.map { ($0.seed, $0) }) { first, _ in first }
      var figures = [
        ("p50", \SeedPerformance.p50), ("p99", \.p99), ("throughput", \.perSecondMilli),
      ]
      // Percentiles exclude refused requests, so a system that refuses slow requests would look
      // fast.
      if (samples + baseline).contains(where: { $0.offeredMilli != 1_000 }) {
        figures.append(("offered/completed", \.offeredMilli))
      }
      for (figure, path) in figures {
        let both = samples.compactMap { current in
          others[current.seed].map { (current[keyPath: path], $0[keyPath: path]) }
        }
        let pairs = both.compactMap { current, other in
          current.flatMap { current in other.map { (current, $0) } }
        }
        var row = MetricComparison(name: name, figure: figure, seeds: pairs.count)
        // The Bonferroni correction keeps the family-wise error rate at 5 %.
        if !pairs.isEmpty {
          fillInSignificanceTest(&row, pairs, level: 0.05 / Double(figures.count * cases.count))
        }
        // Report `slower` if more seeds completed no request than in the baseline.
        if both.count(where: { $0.0 == nil }) > both.count(where: { $0.1 == nil }) {
          row.answer = .slower
        }
        if figure == "p99", row.answer != .slower, samples.contains(where: \.hasOpenTail) {
          row.answer = .undecided
        }
        rows.append(row)
      }
    }
  }

  /// The worst result over all cases and metrics.
  public var answer: ComparisonVerdict {
    let answers = rows.map(\.answer)
    return ComparisonVerdict.allCases.last(where: answers.contains) ?? .tooFewSeeds
  }

  private func fillInSignificanceTest(
    _ row: inout MetricComparison, _ pairs: [(UInt64, UInt64)], level: Double
  ) {
    let count = Double(pairs.count)
    row.value = pairs.map { Double($0.0) }.reduce(0, +) / count
    row.baseline = pairs.map { Double($0.1) }.reduce(0, +) / count
    let test = PairedSignificanceTest(pairs)
    (row.ratio, row.p) = (Double(test.ratio) / 1e6, Double(test.p) / 1e6)
    (row.low, row.high) = (
      Double(test.interval.lowerBound) / 1e6, Double(test.interval.upperBound) / 1e6
    )
    let margin = Double(percent) / 100
    // With too few pairs, even the smallest possible p-value is not significant.
    if 2 / Double(1 << min(pairs.count, 30)) > level { return }
    if row.p <= level, abs(row.ratio - 1) > margin {
      row.answer = (row.ratio > 1) == row.isRate ? .faster : .slower
    } else if row.low >= 1 - margin, row.high <= 1 + margin {
      row.answer = .noDifference
    }
  }

  private static func toThousandths(_ value: Double) -> UInt64 {
    UInt64(min(value * 1_000, 1e18).rounded())
  }

  /// Renders the overall result, then a table with one row per metric.
  public func renderText(of subject: String, against baseline: String) -> String {
    var table = TextTable(
      [.left("case"), .left("figure")]
        + ["seeds", "ms or /s", "baseline", "ratio", "95 % interval", "p"].map { .right($0) } + [
          .left("answer")
        ])
    table.rows = rows.map { row in
      let cells = [
        row.value / 1_000, row.baseline / 1_000, row.ratio, row.low, row.high, max(row.p, 0.001),
      ]
      .map { row.seeds == 0 ? "-" : NumberFormat.milliTo3Decimals(Self.toThousandths($0)) }
      return [
        Text.printable(row.name), row.figure, "\(row.seeds)", cells[0], cells[1], cells[2],
        "\(cells[3]) to \(cells[4])", cells[5], row.answer.rawValue,
      ]
    }
    let head =
      "\(overridingAnswer?.answer ?? answer.rawValue): \(subject) against the baseline \(baseline), with a threshold of \(percent) %"
    return
      ([head, overridingAnswer?.reason, ""].compactMap { $0.map(Text.printable) }
      + table.renderLines())
      .joined(separator: "\n") + "\n"
  }

  public func json(exit: Int) -> String {
    JSONWriter.renderCommandOutput(command: "report", exit: exit) { json in
      json.writeField("answer", overridingAnswer?.answer ?? answer.rawValue)
      if let overridingAnswer { json.writeField("reason", overridingAnswer.reason) }
      json.writeField("thresholdPercent", percent)
      json.writeObjects("rows", rows) { json, row in
        json.writeField("case", row.name)
        json.writeField("figure", row.figure)
        json.writeField("seeds", row.seeds)
        let numbers = [
          ("valueUs", row.value / 1_000), ("baselineUs", row.baseline / 1_000),
          ("ratioMilli", row.ratio),
          ("lowMilli", row.low), ("highMilli", row.high), ("pMicro", row.p * 1_000),
        ]
        for (name, value) in numbers {
          json.writeField(name, row.seeds == 0 ? nil : Self.toThousandths(value))
        }
        json.writeField("answer", row.answer.rawValue)
        if row.isRate { json.writeField("unit", MetricUnit.perSecondMilli.rawValue) }
      }
    }
  }
}
