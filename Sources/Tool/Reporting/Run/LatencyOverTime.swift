import NocturneDeterminism
import NocturneOutcomes

/// One latency of a case over time, in windows that are wide enough to hold a few samples.
struct LatencyOverTime {
  private static let maxWindows = 64

  private let item: CaseReport
  private let stage: String
  private var series: TimeSeries
  /// The results of 0.2.0 know only when requests completed.
  private let isByCompletion: Bool
  private let end: Ticks

  /// Nil if the latency has no course over time.
  init?(_ latency: LatencyRecord?, in item: CaseReport, atLeastAsWideAs width: UInt64 = 0) {
    guard let latency, !latency.all.isEmpty else { return nil }
    let timeline: TimeSeries? = item.measured.timeline(of: latency)
    isByCompletion = timeline == nil
    guard !isByCompletion || latency.stage == item.measured.clientLatency?.stage else { return nil }
    self.item = item
    stage = latency.stage
    series = timeline ?? item.series
    let last = Ticks(series.widthUs) * UInt64(max(series.windows.count, 1) - 1)
    end = max(
      item.load.offered > 0 ? item.idleFrom : Ticks(item.virtualUs / max(item.runs, 1)), last)
    let samples: UInt64 = latency.all.count / max(item.runs, 1)
    while series.widthUs < width || series.windows.count > Self.maxWindows
      || series.windows.count > 12 && (samples < 2 * series.windows.count || series.gapCount > 4)
    {
      series.doubleWindowWidth()
    }
  }

  var widthUs: UInt64 { series.widthUs }

  /// A percentile in each window, in milliseconds.
  func line(_ name: String, _ percentile: Percentile) -> Plot.Line {
    let points: [(x: Double, y: Double)?] = series.windows.enumerated().map { index, window in
      window.latency.value(at: percentile).map {
        ((Double(index) + 0.5) * Ticks(series.widthUs).inSeconds, Double($0) / 1_000)
      }
    }
    let unfinished: [Int] = series.windows.indices.filter {
      series.windows[$0].unfinished > series.windows[$0].latency.sampleCountAbove(percentile)
    }
    return Plot.Line(name: name, points: points, unfinished: unfinished)
  }

  /// The plot with these lines, and without bounds.
  func plot(_ subject: String, _ lines: [Plot.Line]) -> Plot {
    let isOwn: Bool = item.load.offered == 0 || stage != item.measured.clientLatency?.stage
    let time: String = isByCompletion ? "completed" : isOwn ? "began" : "was due"
    return Plot(
      title: "\(subject) in ms",
      xTitle: "time in s at which \(isOwn ? "it" : "the request") \(time)", xUnit: "s",
      lines: lines, end: max(end, Ticks(1)).inSeconds, bands: item.faultBands, allowsLogScale: true,
      violation: item.violationMark)
  }

  /// The median, the 99th percentile and the bounds.
  var plot: Plot {
    let isMain: Bool = stage == item.measured.mainLatency?.stage
    let figures: [String] = LatencyRecord.statistics.map {
      item.shortName(of: "\(stage).\($0)")
    }
    var plot: Plot = plot(
      isMain && item.load.offered > 0 ? "Latency" : "Latency of '\(stage)'",
      [line("p50", .p50), line("p99", .p99)]
    ).withBounds(on: figures, of: [item])
    if isMain { plot.lines += item.boundsOfTimedParts }
    return plot
  }
}

extension TimeSeries {
  /// How often a line through the latencies would break.
  fileprivate var gapCount: Int {
    zip(windows, windows.dropFirst()).count { !$0.latency.isEmpty && $1.latency.isEmpty }
  }
}

extension LatencyRecord {
  /// The figures of a latency that are times.
  static let statistics: [String] = ["min", "mean"] + percentiles.map(\.name) + ["max"]
}

extension CaseReport {
  /// The main latency over time; nil without samples.
  var waitPlot: Plot? { LatencyOverTime(measured.mainLatency, in: self)?.plot }

  /// A line for each bound on the latency of a stage, or around a fault. It spans only that time.
  fileprivate var boundsOfTimedParts: [Plot.Line] {
    latencyBounds.compactMap { bound in
      guard let name = LatencyRecord.split(figure: bound.name)?.stage,
        let part = measured.part(named: name), part.isTimed, part.kind != .group
      else { return nil }
      let span: ClosedRange<Double> = part.from.inSeconds...max(part.until, part.from).inSeconds
      return Plot.Line(bound, on: bound.name, over: span, isBrief: true)
    }
  }
}
