import Determinism
import Outcomes
import TemporalLogic

/// One row for each case of a sweep.
enum CaseTable {
  static func of(_ cases: [CaseReport]) -> (title: String, table: TextTable) {
    let stage = cases.first { $0.load.offered > 0 }?.measured.clientLatency?.stage
    let columns: [(TextTable.Column, (CaseReport) -> String?)] = [
      (.left("case"), { Text.printable($0.name) }), (.left("met"), { $0.isMet ? "yes" : "NO" }),
      (.right("hold"), { "\($0.properties.count { $0.verdict == .holds })" }),
      (.left("violated"), violated),
      (
        .right("req/s"),
        { $0.load.offered == 0 ? nil : Quantity.tenths($0.perSecondMilli) }
      ),
      (.right("p50"), latency { $0.reportable(.p50) }),
      (.right("p99"), latency { $0.reportable(.p99) }),
      (.right("max"), latency { $0.all.max }),
      (.right("gap"), gap),
      (.right("dropped"), { $0.messages.dropped == 0 ? nil : Quantity.count($0.messages.dropped) }),
      (.left("limited by"), { $0.measured.bottleneck?.resource }),
    ]
    let filled = columns.filter { _, cell in cases.contains { cell($0) != nil } }
    var table = TextTable(filled.map(\.0))
    table.rows = cases.map { item in filled.map { $1(item) ?? "-" } }
    return (
      stage.map { "Cases, with the latency of '\(Text.printable($0))' in ms" } ?? "Cases", table
    )
  }

  private static func latency(_ figure: @escaping (LatencyRecord) -> UInt64?) -> (CaseReport) ->
    String?
  {
    { item in
      item.measured.clientLatency.flatMap { one in
        figure(one).map { one.sign + Quantity.tenths($0) }
      }
    }
  }

  private static func gap(_ item: CaseReport) -> String? {
    guard let worst = item.windowsByGap.first, let gap = worst.longestGap else { return nil }
    return worst.sign + Quantity.tenths(gap.microseconds)
  }

  private static func violated(_ item: CaseReport) -> String? {
    let names = item.notable.filter { [.violated, .presumablyViolated].contains($0.verdict) }.map(
      \.name)
    return names.first.map {
      Text.cut(Text.printable($0), to: 18) + (names.count > 1 ? " +\(names.count - 1)" : "")
    }
  }
}
