import NocturneOutcomes

extension CaseReport {
  /// The name of a statistic of the main latency, such as `final.p99`.
  func clientFigure(_ statistic: String) -> String {
    "\(measured.mainLatency?.stage ?? "").\(statistic)"
  }

  /// The latencies that nodes measure themselves, unless one is the main latency.
  var furtherLatencies: [LatencyRecord] {
    measured.wholeLatencies.filter {
      $0.stage != measured.mainLatency?.stage && measured.timeline(of: $0) != nil
    }
  }

  /// Returns a latency in milliseconds; nil with too few samples. A name without a stage, such as
  /// `p99`, means the main latency.
  func milliseconds(of figure: String) -> Double? {
    metricValue(figure.contains(".") ? figure : clientFigure(figure)).map {
      Double($0.value) / 1_000
    }
  }

  /// Returns the name of a latency, without its stage if that is the main one.
  func shortName(of figure: String) -> String {
    LatencyRecord.statistics.first { clientFigure($0) == figure } ?? figure
  }
}

extension [CaseReport] {
  /// The short names of the latencies to plot: p50, p99, those with a bound and the nodes' own.
  var plottedLatencies: [String] {
    let bounded = flatMap { item in item.latencyBounds.map { item.shortName(of: $0.name) } }
    let own = flatMap(\.furtherLatencies).flatMap { [$0.stage + ".p50", $0.stage + ".p99"] }
    // A percentile with too few samples lies between these two.
    let around = flatMap(\.latencyBounds).contains(where: \.hasFewSamples) ? ["p90", "max"] : []
    let usual = LatencyRecord.statistics.filter((["p50", "p99"] + bounded + around).contains)
    return (usual + bounded + own).withoutDuplicates.filter { figure in
      contains { $0.milliseconds(of: figure) != nil }
    }
  }
}

extension Plot.Line {
  /// A level line at a bound on a latency.
  init(_ bound: MetricCheckResult, on figure: String, over span: ClosedRange<Double>, isBrief: Bool)
  {
    let height = Double(bound.limit.expected) / 1_000
    self.init(
      name: (isBrief ? "\(figure) " : "bound on \(figure): ") + bound.shortExpectedText,
      points: [(span.lowerBound, height), (span.upperBound, height)], isReference: true,
      isBound: true)
  }
}

extension Plot {
  /// Returns the plot with a horizontal line for each bound that the cases put on these latencies.
  func withBounds(on figures: [String], of cases: [CaseReport]) -> Plot {
    guard let last = lines.flatMap(\.points).compactMap({ $0?.x }).max() else { return self }
    var plot = self
    for item in cases {
      for bound in item.latencyBounds where figures.contains(item.shortName(of: bound.name)) {
        let name = item.shortName(of: bound.name)
        // On an axis of percentiles, a bound stands only at its own.
        let title = LatencyRecord.percentiles.first { $0.name == name }?.title ?? name
        let place = categories.firstIndex(of: title).map { (Double($0) - 0.3)...(Double($0) + 0.3) }
        guard let span = categories.isEmpty ? 0...(end ?? last) : place else { continue }
        let line = Line(bound, on: name, over: span, isBrief: !categories.isEmpty)
        if !plot.lines.contains(where: {
          $0.name == line.name && $0.points[0]?.x == span.lowerBound
        }) {
          plot.lines.append(line)
        }
      }
    }
    return plot
  }
}
