import Commands
import Reporting

/// Benchmark results as a table that reads well in a terminal and in Markdown alike.
enum BenchmarkFormatter {
  /// The lower median; nil for an empty array.
  static func median(_ values: [UInt64]) -> UInt64? {
    values.isEmpty ? nil : values.sorted()[(values.count - 1) / 2]
  }

  static func unit(of benchmark: Benchmark) -> String {
    switch benchmark.measure {
    case .nanoseconds: "ps a \(benchmark.unit)"
    case .perSecond: "\(benchmark.unit)s a CPU second"
    case .microseconds: "CPU µs a \(benchmark.unit)"
    case .bytes, .peakBytes: "bytes a \(benchmark.unit)"
    }
  }

  static func performanceTarget(of benchmark: Benchmark) -> UInt64? {
    switch benchmark.measure {
    case .nanoseconds, .peakBytes: nil
    case .perSecond(let limit), .microseconds(let limit), .bytes(let limit): limit
    }
  }

  static func baselineName(of benchmark: Benchmark) -> String {
    benchmark.baseline?.name ?? "limit"
  }

  static func formatTable(_ results: [BenchmarkResult]) -> [String] {
    let header = ["benchmark", "ours", "beside", "figure", "ratio", "gate", "met"]
    let rows = results.map { result -> [String] in
      let benchmark = result.benchmark
      return [
        benchmark.name, format(result.ours, benchmark.measure), baselineName(of: benchmark),
        (result.peer ?? performanceTarget(of: benchmark)).map { format($0, benchmark.measure) }
          ?? "-",
        result.ratioMilli.map(formatRatio) ?? "-",
        benchmark.gateMilli.map { "≥ " + formatRatio($0) } ?? "-",
        result.isMet.map { $0 ? "yes" : "no" }
          ?? (result.ratioMilli == nil ? "not compared" : "stated"),
      ]
    }
    let widths = header.indices.map { column in
      ([header] + rows).map { $0[column].count }.max() ?? 0
    }
    let rule = widths.map { String(repeating: "-", count: $0) }
    return ([header, rule] + rows).map { row in
      "| "
        + zip(row, widths).map { $0 + String(repeating: " ", count: $1 - $0.count) }
        .joined(separator: " | ") + " |"
    }
  }

  private static func format(_ value: UInt64, _ measure: Benchmark.MeasuredQuantity) -> String {
    switch measure {
    case .nanoseconds:
      // Converts picoseconds to nanoseconds with one decimal.
      "\((value + 50) / 1_000).\((value + 50) % 1_000 / 100) ns"
    case .perSecond: "\(commas: value)/s"
    case .microseconds: "\((value + 50) / 1_000).\((value + 50) % 1_000 / 100) ms"
    case .bytes, .peakBytes: "\(value / 1_000_000) MB"
    }
  }

  private static func formatRatio(_ value: UInt64) -> String {
    let hundredths = (value + 5) / 10
    return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
  }
}
