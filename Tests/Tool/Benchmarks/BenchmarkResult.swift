import NocturneCommands
import NocturneReporting

/// The medians over all rounds of a benchmark.
struct BenchmarkResult: Sendable {
  let benchmark: Benchmark
  /// Our median, in the unit of `Benchmark.run`.
  let ours: UInt64
  /// The baseline's median; nil if it did not run.
  let peer: UInt64?

  /// The ratio in thousandths; nil if the baseline did not run. Above 1,000, Nocturne is better.
  var ratioMilli: UInt64? { peer.map { $0 * 1_000 / max(ours, 1) } }

  /// Whether the ratio reaches its minimum; nil if either is missing.
  var isMet: Bool? {
    guard let ratioMilli, let gate = benchmark.gateMilli else { return nil }
    return ratioMilli >= gate
  }

  /// A row of the JSON report.
  var json: JSONObject {
    [
      "name": benchmark.name, "unit": unit, "ours": ours, "peer": peer, "peerName": peerName,
      "ratioMilli": ratioMilli, "gateMilli": benchmark.gateMilli, "met": isMet,
    ]
  }

  private var unit: String {
    switch benchmark.measure {
    case .nanoseconds: "ps a \(benchmark.unit)"
    case .bytes: "bytes a \(benchmark.unit)"
    }
  }

  private var peerName: String {
    switch benchmark.baseline {
    case nil: "none"
    case .spin: "SPIN"
    case .tlc: "TLC"
    }
  }

  private var cells: [String] {
    [
      benchmark.name, format(ours), peerName, peer.map(format) ?? "-",
      ratioMilli.map(formatRatio) ?? "-", benchmark.gateMilli.map { "≥ " + formatRatio($0) } ?? "-",
      isMet.map { $0 ? "yes" : "no" } ?? (ratioMilli == nil ? "not compared" : "stated"),
    ]
  }

  /// The lines of a table that reads well in a terminal and in Markdown alike.
  static func formatTable(_ results: [Self]) -> [String] {
    let header = ["benchmark", "ours", "beside", "figure", "ratio", "gate", "met"]
    let rows = results.map(\.cells)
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

  private func format(_ value: UInt64) -> String {
    switch benchmark.measure {
    case .nanoseconds:
      // Converts picoseconds to nanoseconds with one decimal.
      "\((value + 50) / 1_000).\((value + 50) % 1_000 / 100) ns"
    case .bytes: "\(value / 1_000_000) MB"
    }
  }

  private func formatRatio(_ value: UInt64) -> String {
    let hundredths = (value + 5) / 10
    return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
  }
}
