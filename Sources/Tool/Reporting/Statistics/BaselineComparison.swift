import NocturneDeterminism
import NocturneOutcomes

/// Compares the performance of a result with a baseline, on the seeds that both have.
///
/// Median latency, 99th percentile and throughput are each tested with a `PairedSignificanceTest`.
package struct BaselineComparison: Sendable {
  /// The result of a comparison. The cases are ordered from best to worst.
  package enum ComparisonVerdict: String, CaseIterable, Sendable {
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
    /// An estimate of the seeds that would decide it.
    var seedsNeeded = 0

    /// Whether the metric is a rate, for which more is better.
    var isRate: Bool { figure == "throughput" }

    /// One of the row's numbers in thousandths; nil if no seed has the metric.
    func thousandths(_ value: Double) -> UInt64? {
      seeds == 0 ? nil : UInt64(min(value * 1_000, 1e18).rounded())
    }
  }

  private var rows: [MetricComparison] = []
  private let percent: Int
  /// An answer that overrides the statistics, such as `failed`, and the reason for it.
  package var overridingAnswer: (answer: String, reason: String)?

  /// Compares each case with its baseline. Differences of up to `percent` percent are ignored.
  package init(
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
  package var answer: ComparisonVerdict {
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
    row.ratio = Double(test.ratio) / 1e6
    row.p = Double(test.p) / 1e6
    row.low = Double(test.interval.lowerBound) / 1e6
    row.high = Double(test.interval.upperBound) / 1e6
    let margin = Double(percent) / 100
    // With too few pairs, even the smallest possible p-value is not significant.
    let fewest = (1...30).first { 2 / Double(1 << $0) <= level } ?? 30
    // The interval shrinks with the root of the seeds. It must exclude the threshold, or 1.
    let change = abs(row.ratio - 1)
    let excess = (row.high - row.low) / max(change > margin ? change : margin - change, 0.002)
    row.seedsNeeded = max(fewest, pairs.count + 1, Int(min(count * excess * excess, 1e6)))
    if pairs.count < fewest { return }
    if row.p <= level, abs(row.ratio - 1) > margin {
      row.answer = (row.ratio > 1) == row.isRate ? .faster : .slower
    } else if row.low >= 1 - margin, row.high <= 1 + margin {
      row.answer = .noDifference
    }
  }

  /// Renders the overall result, then a table with one row per metric.
  package func renderText(of subject: String, against baseline: String) -> String {
    let (title, reason, table) = parts(of: subject, against: baseline)
    return [Block.title(title), .lines(reason), .gap, .table(table)].text
  }

  /// The same as a page, with what was simulated and with plots of both results.
  package func html(of subject: (String, RunReport?), against baseline: (String, RunReport?))
    -> String
  {
    let (title, reason, table) = parts(of: subject.0, against: baseline.0)
    let olds = baseline.1?.cases ?? []
    let news = subject.1?.cases ?? []
    let isSingle = olds.count == 1 && news.count == 1
    let pairs: [[CaseReport]] = news.compactMap { new in
      olds.first { isSingle || $0.name == new.name }.map { old in
        [("baseline", old), ("new", new)].map { side, item in
          var item = item
          item.name = isSingle ? side : "\(side): \(item.name)"
          return item
        }
      }
    }
    let changes = rows.filter { [.slower, .faster].contains($0.answer) }.prefix(3).map {
      "\($0.figure) is \(NumberFormat.decimal($0.ratio + 0.005, decimals: 2)) times that of the baseline"
        + (isSingle ? "" : " in case \($0.name)")
    }
    let isGood = overridingAnswer == nil && [.faster, .noDifference].contains(answer)
    let first = Block.chapter("answer", "") {
      Block.title(subject.1?.subject ?? subject.0)
      Block.paragraph(title + ".", isGood ? .met : .unmet)
      Block.paragraph(
        changes.isEmpty ? "" : "Now " + changes.joined(separator: "; ") + ".", .strong)
      reason.map { Block.paragraph($0) }
      Block.columns {
        Block.stack { Array(pairs.joined()).setupBlocks() }
        Block.stack { KeyFigures(Array(pairs.joined())).blocks }
      }
      table
      Block.note(
        "This table has means over the seeds. A ratio is the new figure over the baseline's.")
    }
    let plots = Block.chapter("time", "Both results together") {
      for pair in pairs.prefix(8) { CaseOverlay(pair)?.blocks ?? [] }
      Block.more(pairs.count - 8, " cases")
    }
    return [first, plots].html(title: title)
  }

  private func parts(of subject: String, against baseline: String) -> (String, [String], Table) {
    func column(_ title: String, _ values: @escaping (MetricComparison) -> [Double])
      -> Table.Column<MetricComparison>
    {
      .right(title) { row in
        values(row).map { row.thousandths($0).map(NumberFormat.milliTo3Decimals) ?? "-" }.joined(
          separator: " to ")
      }
    }
    let table = Table(
      rows,
      [
        .left("case", \.name), .left("figure", \.figure), .right("seeds") { "\($0.seeds)" },
        column("ms or /s") { [$0.value / 1_000] }, column("baseline") { [$0.baseline / 1_000] },
        column("ratio") { [$0.ratio] }, column("95 % interval") { [$0.low, $0.high] },
        column("p") { [max($0.p, 0.001)] }, .left("answer") { word($0.answer.rawValue) },
      ])
    let title =
      "\(word(answerText)): \(subject) against the baseline \(baseline), with a threshold of \(percent) %"
    let advice = seedsNeeded.map {
      [
        "The comparison needs about \(commas: $0) seeds, or more. Run both again with --seeds 1..\($0)."
      ]
    }
    let reason = overridingAnswer.map { [$0.reason] } ?? advice ?? []
    return (title, reason, table)
  }

  private var seedsNeeded: Int? {
    answer == .tooFewSeeds
      ? rows.filter { $0.answer == .tooFewSeeds && $0.seeds > 0 }.map(\.seedsNeeded).max() : nil
  }

  /// The text says "inconclusive", as that of every other command does. JSON keeps its own word.
  private func word(_ answer: String) -> String {
    answer == ComparisonVerdict.undecided.rawValue ? "inconclusive" : answer
  }

  private var answerText: String { overridingAnswer?.answer ?? answer.rawValue }

  package func json(exit: Int) -> String {
    let rows = rows.jsonObjects { row in
      [
        "case": row.name, "figure": row.figure, "seeds": row.seeds,
        "valueUs": row.thousandths(row.value / 1_000),
        "baselineUs": row.thousandths(row.baseline / 1_000),
        "ratioMilli": row.thousandths(row.ratio), "lowMilli": row.thousandths(row.low),
        "highMilli": row.thousandths(row.high), "pMicro": row.thousandths(row.p * 1_000),
        "answer": row.answer.rawValue,
        "unit": MetricUnit.perSecondMilli.rawValue.only(if: row.isRate),
      ]
    }
    let json: JSONObject = [
      "answer": answerText, "reason": (overridingAnswer?.reason).unlessNil,
      "thresholdPercent": percent, "rows": rows, "seedsNeeded": seedsNeeded.unlessNil,
    ]
    return json.output(of: "report", exit: exit)
  }
}
