import NocturneOutcomes

extension CaseReport {
  /// The name of a statistic of the latency that clients see, such as `final.p99`.
  func clientFigure(_ statistic: String) -> String {
    "\(measured.clientLatency?.stage ?? "").\(statistic)"
  }

  /// Returns a latency in milliseconds; nil with too few samples. A name without a stage, such as
  /// `p99`, means the latency that clients see.
  func milliseconds(of figure: String) -> Double? {
    metricValue(figure.contains(".") ? figure : clientFigure(figure)).map {
      Double($0.value) / 1_000
    }
  }

  /// Returns the name of a latency, without its stage if that is the one that clients see.
  func shortName(of figure: String) -> String {
    let statistic = LatencyRecord.split(figure: figure)?.statistic ?? figure
    return clientFigure(statistic) == figure ? statistic : figure
  }
}

extension [CaseReport] {
  /// The short names of the latencies to plot: p50, p99 and those with a bound, if known.
  var plottedLatencies: [String] {
    let bounded = flatMap { item in item.latencyBounds.map { item.shortName(of: $0.name) } }
    return (["p50", "p99"] + bounded).withoutDuplicates.filter { figure in
      contains { $0.milliseconds(of: figure) != nil }
    }
  }
}

extension Plot {
  /// Returns the plot with a horizontal line for each bound that the cases put on these latencies.
  func withBounds(on figures: [String], of cases: [CaseReport]) -> Plot {
    guard let end = lines.flatMap(\.points).compactMap({ $0?.x }).max() else { return self }
    var plot = self
    for item in cases {
      for bound in item.latencyBounds where figures.contains(item.shortName(of: bound.name)) {
        let height = Double(bound.limit.expected) / 1_000
        let name = "bound on \(item.shortName(of: bound.name)): \(Axis.format(height)) ms"
        if plot.lines.contains(where: { $0.name == name }) { continue }
        plot.lines.append(
          Line(name: name, points: [(0, height), (end, height)], isReference: true))
      }
    }
    return plot
  }
}
