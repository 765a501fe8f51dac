import NocturneDeterminism
import NocturneOutcomes

/// Plots with a line for each case: latency and throughput over time, and latency by percentile.
struct CaseOverlay {
  /// The page has so many styles of line.
  private static let maxLines = 7

  private let cases: [CaseReport]
  private let hiddenCount: Int

  /// Nil unless two cases have a latency. Failed cases have priority.
  init?(_ all: [CaseReport]) {
    let measured: [CaseReport] = all.filter { $0.measured.mainLatency?.all.isEmpty == false }
    if measured.count < 2 { return nil }
    cases = Array(measured.indices).failedFirst { measured[$0].isMet }.prefix(Self.maxLines)
      .sorted().map { measured[$0] }
    hiddenCount = measured.count - cases.count
  }

  @Blocks var blocks: [Block] {
    Block.columns {
      for plot in [overTime("p99", .p99), byPercentile, overTime("p50", .p50), rates].compactMap(
        \.self)
      {
        plot
      }
    }
    if hiddenCount > 0 {
      Block.note("These plots show \(cases.count) of \(cases.count + hiddenCount) cases.")
    }
  }

  /// The faults of all cases. Those that overlap become one band, with the names of all.
  private var bands: [(name: String, from: Double, until: Double)] {
    var joined: [(names: [String], from: Double, until: Double)] = []
    for band in cases.flatMap(\.faultBands).sorted(by: { $0.from < $1.from }) {
      guard let last = joined.last, band.from < last.until else {
        joined.append(([band.name], band.from, band.until))
        continue
      }
      joined[joined.count - 1] = (last.names + [band.name], last.from, max(last.until, band.until))
    }
    return joined.map { (Text.list($0.names.withoutDuplicates, within: 30), $0.from, $0.until) }
  }

  /// One plot with the lines of all; nil without plots.
  private func join(_ plots: [Plot]) -> Plot? {
    guard var plot = plots.first else { return nil }
    plot.lines = plots.flatMap(\.lines)
    plot.end = plots.compactMap(\.end).max()
    plot.bands = bands
    plot.violation = nil
    return plot
  }

  private func overTime(_ name: String, _ percentile: Percentile) -> Plot? {
    let width: UInt64 =
      cases.compactMap { LatencyOverTime($0.measured.mainLatency, in: $0)?.widthUs }.max() ?? 0
    let plots: [Plot] = cases.compactMap { item in
      LatencyOverTime(item.measured.mainLatency, in: item, atLeastAsWideAs: width).map {
        $0.plot("\(name) latency", [$0.line(item.name, percentile)])
      }
    }
    return join(plots)?.withBounds(on: [name], of: cases)
  }

  private var rates: Plot? {
    guard cases.allSatisfy({ $0.load.offered > 0 }) else { return nil }
    return join(
      cases.map { item in
        var plot: Plot = item.ratePlot
        plot.title = "Completed requests per second"
        plot.lines = [Plot.Line(name: item.name, points: plot.lines[0].points)]
        return plot
      })
  }

  private var byPercentile: Plot? {
    let statistics = LatencyRecord.percentiles.map { ($0.name, $0.title) } + [("max", "max")]
    let all = statistics.filter { name, _ in cases.contains { $0.milliseconds(of: name) != nil } }
    // A narrow screen has room for six labels.
    let known = Array(all.prefix(6))
    let lines: [Plot.Line] = cases.map { item in
      let points: [(x: Double, y: Double)] = known.enumerated().compactMap { index, statistic in
        item.milliseconds(of: statistic.0).map { (Double(index), $0) }
      }
      let isOpen: Bool = item.measured.mainLatency?.unfinished.isEmpty == false
      return Plot.Line(
        name: item.name, points: points, unfinished: isOpen ? [points.count - 1] : [])
    }
    return Plot(
      title: "Latency in ms", xTitle: "percentile", lines: lines, categories: known.map(\.1),
      allowsLogScale: true
    ).withBounds(on: known.map(\.0), of: cases)
  }
}
