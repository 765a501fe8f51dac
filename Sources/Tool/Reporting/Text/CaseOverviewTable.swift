import Determinism
import Outcomes
import TemporalLogic

/// The overview table of a report, with one row per case.
enum CaseOverviewTable {
  static func make(_ cases: [CaseReport]) -> (title: String, table: TextTable) {
    let stage = cases.first { $0.load.offered > 0 }?.measured.clientLatency?.stage
    let columns: [(TextTable.Column, (CaseReport) -> String?)] = [
      (.left("case"), { Text.printable($0.name) }), (.left("met"), { $0.isMet ? "yes" : "NO" }),
      (.right("hold"), { "\($0.properties.count { $0.verdict == .holds })" }),
      (.left("violated"), violatedPropertiesCell),
      (
        .right("req/s"),
        { $0.load.offered == 0 ? nil : NumberFormat.milliTo1Decimal($0.perSecondMilli) }
      ),
      (.right("p50"), latencyCellFormatter { $0.percentileIfEnoughSamples(.p50) }),
      (.right("p99"), latencyCellFormatter { $0.percentileIfEnoughSamples(.p99) }),
      (.right("max"), latencyCellFormatter { $0.all.max }),
      (.right("gap"), longestOutageCell),
      (
        .right("dropped"),
        { $0.messages.dropped == 0 ? nil : NumberFormat.withCommas($0.messages.dropped) }
      ),
      (.left("limited by"), { $0.measured.bottleneck?.resource }),
    ]
    let filled = columns.filter { _, cell in cases.contains { cell($0) != nil } }
    var table = TextTable(filled.map(\.0))
    table.rows = cases.map { item in filled.map { $1(item) ?? "-" } }
    return (
      stage.map { "Cases, with the latency of '\(Text.printable($0))' in ms" } ?? "Cases", table
    )
  }

  private static func latencyCellFormatter(_ figure: @escaping (LatencyRecord) -> UInt64?) -> (
    CaseReport
  ) ->
    String?
  {
    { item in
      item.measured.clientLatency.flatMap { record in
        figure(record).map { record.lowerBoundPrefix + NumberFormat.milliTo1Decimal($0) }
      }
    }
  }

  private static func longestOutageCell(_ item: CaseReport) -> String? {
    guard let worst = item.windowsByGap.first, let gap = worst.longestGap else { return nil }
    return worst.lowerBoundPrefix + NumberFormat.milliTo1Decimal(gap.microseconds)
  }

  private static func violatedPropertiesCell(_ item: CaseReport) -> String? {
    let names = item.notable.filter { [.violated, .presumablyViolated].contains($0.verdict) }.map(
      \.name)
    return names.first.map {
      Text.truncated(Text.printable($0), to: 18) + (names.count > 1 ? " +\(names.count - 1)" : "")
    }
  }
}
