import NocturneDeterminism
import NocturneOutcomes

/// Puts the systems of a scenario side by side, if its cases differ in `system`.
struct SystemComparison {
  /// The cases of one system.
  private struct Column {
    let system: String
    /// The name of its first case, without the values of the sweep.
    let title: String
    /// The cases without a crash, a pause or a partition, by rising load.
    var steady: [CaseReport] = []
    /// The other cases, by rising load.
    var disturbed: [CaseReport] = []
  }

  private typealias Row = (title: String, cell: (CaseReport) -> String?)

  private var columns: [Column] = []

  /// Nil unless the cases have at least two systems, and make requests.
  init?(_ cases: [CaseReport]) {
    for item in cases where item.load.offered > 0 {
      guard let system = item.parameters.first(where: { $0.name == "system" })?.value else {
        continue
      }
      let index = columns.firstIndex { $0.system == system } ?? columns.count
      if index == columns.count {
        let name = item.name.prefix { $0 != "," }
        columns.append(Column(system: system, title: name.contains("=") ? system : String(name)))
      }
      let list = Self.fault(of: item) == nil ? \Column.steady : \Column.disturbed
      let position = columns[index][keyPath: list].count { $0.point.load <= item.point.load }
      columns[index][keyPath: list].insert(item, at: position)
    }
    if columns.count < 2 { return nil }
  }

  /// The planned fault with the longest gap.
  private static func fault(of item: CaseReport) -> FaultWindow? {
    (item.windowsByGap + (item.windows ?? [])).first { !$0.isConstant }
  }

  private static func recovery(of item: CaseReport) -> String? {
    fault(of: item)?.recovery.map {
      $0 == .never ? "never" : NumberFormat.milliTo1Decimal($0.microseconds)
    }
  }

  /// A count divided by the completed requests, in thousandths.
  private static func perRequest(_ count: UInt64, of item: CaseReport) -> UInt64? {
    item.load.completed == 0
      ? nil : UInt64(clamping: UInt128(count) * 1_000 / UInt128(item.load.completed))
  }

  /// The latency and the time to recover of each system, in two sentences.
  var summary: String {
    func sentence(_ subject: String, _ value: (Column) -> String?) -> String? {
      let parts = columns.prefix(7).compactMap { column in
        value(column).map { "\(column.title) \($0)\($0 == "never" ? "" : " ms")" }
      }
      return parts.isEmpty ? nil : "\(subject): \(parts.joined(separator: ", "))."
    }
    return [
      sentence("Median latency at the lowest load") {
        $0.steady.first.flatMap { $0.latencyText(.p50) }
      }, sentence("Time to recover") { $0.disturbed.first.flatMap(Self.recovery) },
    ].compactMap(\.self).joined(separator: " ")
  }

  @Blocks var blocks: [Block] {
    table
    Block.note(
      "The message counts include the clients' messages. Recovery from a permanent fault ends when service resumes, "
        + "and the table shows the slowest seed.")
  }

  private var table: Table {
    let latency: [Row] = [
      ("median latency in ms", { $0.latencyText(.p50) }),
      ("99th percentile in ms", { $0.latencyText(.p99) }),
    ]
    let load: [Row] = [
      ("requests per second", { NumberFormat.milliTo1Decimal($0.perSecondMilli) }),
      (
        "messages per request",
        { Self.perRequest($0.messages.sent, of: $0).map(NumberFormat.milliTo1Decimal) }
      ),
      (
        "bytes per request",
        { Self.perRequest($0.messages.bytes, of: $0).map { NumberFormat.withCommas($0 / 1_000) } }
      ), ("limited by", { $0.bottleneck?.resource }),
    ]
    let fault = columns.lazy.compactMap { $0.disturbed.first.flatMap(Self.fault) }.first
    let rows =
      makeRows("Lowest load", latency + load) { $0.steady.first }
      + makeRows("Highest load", latency + load) { $0.steady.dropFirst().last }
      + makeRows(
        fault.map { "With a \($0.kind) of \($0.nodes)" } ?? "",
        [("time to recover in ms", Self.recovery)] + latency
      ) { $0.disturbed.first }
    return Table(header: [("", false)] + columns.map { ($0.title, true) }, rows: rows)
  }

  /// Returns a heading with one case of each system, and the figures that any of them has.
  private func makeRows(_ title: String, _ rows: [Row], of select: (Column) -> CaseReport?)
    -> [[Table.Cell]]
  {
    let cases = columns.map(select)
    if cases.allSatisfy({ $0 == nil }) { return [] }
    let settings = cases.map { item -> Table.Cell in
      let swept = (item?.parameters ?? []).filter {
        $0.name != "system" && item?.name.contains($0.name + "=") == true
      }
      let text = swept.map { "\($0.name) \($0.value)" }.joined(separator: ", ")
      return item?.isMet == false
        ? .init(text: "not as expected", emphasis: .bad) : .init(text: text, emphasis: .note)
    }
    return [[.init(text: title, emphasis: .strong)] + settings]
      + rows.compactMap { title, cell in
        let cells = cases.map { $0.flatMap(cell) }
        return cells.allSatisfy { $0 == nil }
          ? nil : ([title] + cells).map { .init(text: $0 ?? "-") }
      }
  }

  /// Only an open loop offers a load that does not depend on the system's speed.
  private var servedPlot: Plot {
    let lines = columns.prefix(7).map { column in
      Plot.Line(
        name: column.title,
        points: column.steady.compactMap { item -> (x: Double, y: Double)? in
          let window = item.measured.throughput
          guard let demanded = window.demanded else { return nil }
          let offered = Measurements.ratePerThousandSeconds(demanded, in: window.time.microseconds)
          return (Double(offered) / 1_000, Double(item.perSecondMilli) / 1_000)
        })
    }
    return Plot(
      title: "Served requests per second", xTitle: "offered requests per second", lines: lines)
  }

  var plots: [Plot] {
    func overLoad(_ title: String, _ value: (CaseReport) -> Double?) -> Plot {
      let lines = columns.prefix(7).map { column in
        Plot.Line(
          name: column.title,
          points: column.steady.map { item in
            value(item).map { (Double(item.perSecondMilli) / 1_000, $0) }
          })
      }
      return Plot(
        title: title, xTitle: "completed requests per second", lines: lines, allowsLogScale: true)
    }
    let steady = columns.prefix(7).flatMap(\.steady)
    var plots = [servedPlot]
    for figure in steady.plottedLatencies {
      let title = "\(figure == "p50" ? "Median" : figure) latency in ms"
      plots.append(
        overLoad(title) { $0.milliseconds(of: figure) }.withBounds(on: [figure], of: steady))
    }
    plots.append(
      overLoad("Messages per request") { item in
        Self.perRequest(item.messages.sent, of: item).map { Double($0) / 1_000 }
      })
    let timelines = columns.prefix(7).map { $0.disturbed.first?.waitPlot }
    if var timeline = timelines.compactMap(\.self).first {
      timeline.title = "p99 latency in ms, with the fault"
      timeline.end = timelines.compactMap { $0?.end }.max()
      timeline.lines = zip(columns, timelines).map {
        Plot.Line(name: $0.title, points: $1?.lines[1].points.compactMap(\.self) ?? [])
      }
      plots.append(timeline)
    }
    return plots.filter { $0.lines.contains { $0.points.contains { $0 != nil } } }
  }
}
