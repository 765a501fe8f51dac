import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

extension [CaseReport] {
  /// A table with one row per case, under its title. The last columns may not fit a terminal.
  func overview() -> Block {
    let stage: String? = lazy.compactMap(\.measured.mainLatency?.stage).first
    let own: [Table.Column<CaseReport>] = flatMap(\.furtherLatencies).map(\.stage).withoutDuplicates
      .map { name in
        .right("\(name) mean ms") {
          $0.measured.latency(named: name)?.mean.map(NumberFormat.milliTo1Decimal)
        }
      }
    var columns: [Table.Column<CaseReport>] = [
      .left("case", \.name), .left("result", \.resultWord), .left("violated", \.violatedNamesText),
      .right("req/s") {
        $0.load.offered == 0 ? nil : NumberFormat.milliTo1Decimal($0.perSecondMilli)
      },
      .right("p50 ms") { $0.latencyText(.p50) }, .right("p99 ms") { $0.latencyText(.p99) },
      .right("max ms") { $0.latencyText(nil) }, .left("limited by") { $0.bottleneck?.resource },
      .right("longest gap ms") { $0.windowsByGap.first?.gapText },
    ]
    columns += own
    columns += [
      .right("lost messages") { $0.messages.dropped == 0 ? nil : "\(commas: $0.messages.dropped)" },
      .count("properties held") { $0.properties.count { $0.verdict == .holds } },
    ]
    let filled = columns.filter { column in contains { column.cell($0) != nil } }
    return .section(stage.map { "Cases, with the latency of '\($0)'" } ?? "Cases") {
      Table(self, filled).whenTooWide(.dropColumns)
    }
  }
}

extension CaseReport {
  /// A percentile of the main latency in milliseconds. Nil asks for the maximum.
  func latencyText(_ percentile: Percentile?) -> String? {
    guard let record = measured.mainLatency else { return nil }
    return (percentile.map(record.percentileIfEnoughSamples) ?? record.all.max).map {
      record.lowerBoundPrefix + NumberFormat.milliTo1Decimal($0)
    }
  }

  var violatedNamesText: String? {
    let names = notable.filter { [.violated, .presumablyViolated].contains($0.verdict) }.map(\.name)
    return names.first.map {
      Text.truncated($0, to: 18) + (names.count > 1 ? " +\(names.count - 1)" : "")
    }
  }
}

extension FaultWindow {
  fileprivate var gapText: String? {
    longestGap.map { lowerBoundPrefix + NumberFormat.milliTo1Decimal($0.microseconds) }
  }
}
