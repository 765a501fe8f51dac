import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

extension CaseTopics {
  /// The mode bands above the request rate, on one time axis. `modes` selects the colours.
  func modes(colouredAs modes: [String]) -> [Block] {
    guard let history = item.modes else { return [.note("No mode was reported.")] }
    var rates = item.ratePlot
    rates.end = max(Double(max(history.until, item.idleFrom).microseconds), 1) / 1e6
    let notes = [
      item.modesText, item.runs > 1 ? "The bands show seed \(history.seed)" : nil,
      history.bands.count > ModeBands.maxBands
        ? "Only the first \(ModeBands.maxBands) nodes are drawn" : nil,
    ]
    return [.figure(ModeBands(history: history, modes: modes, timeline: rates))]
      + (item.load.offered > 0 ? [.figure(rates)] : [])
      + [.note(notes.compactMap { $0.map { $0 + "." } }.joined(separator: " "))]
  }

  /// A plot of each gauge and each counter over time.
  @Blocks var history: [Block] {
    if let history = item.history {
      Block.columns {
        for curve in history.gauges { item.plot(curve, until: history.until, isGauge: true) }
      }
      if !history.counters.isEmpty {
        Block.section("\(history.counters.count, of: "counter")", isOpen: false) {
          Block.columns {
            for curve in history.counters { item.plot(curve, until: history.until, isGauge: false) }
          }
        }
      }
      Block.note(
        "A gauge is the mean over the correct nodes, and a counter is their sum."
          + (item.runs > 1 ? " The plots show seed \(history.seed)." : ""))
    } else {
      Block.note("None was reported.")
    }
  }

  /// The plot of the first gauge, with the case's name; empty without gauges.
  var firstGauge: [Block] {
    guard let history = item.history, var curve = history.gauges.first else { return [] }
    curve.name += ", case \(item.name)"
    return [.figure(item.plot(curve, until: history.until, isGauge: true))]
  }
}

extension CaseReport {
  var ratePlot: Plot {
    timeSeriesPlot(
      "Requests per second",
      [
        ("completed", { Measurements.ratePerThousandSeconds($0.completed, in: $1) }),
        ("offered", { Measurements.ratePerThousandSeconds($0.offered, in: $1) }),
      ])
  }

  /// The time series up to the end of activity. Sparse time windows are merged into wider ones.
  private var activeSeries: TimeSeries {
    var series = measured.series
    var whole: Int {
      min(
        Int(clamping: measured.idleFrom.microseconds / max(series.widthUs, 1)), series.windows.count
      )
    }
    while whole > 64 || whole > 12 && measured.load.offered / max(runs, 1) < 2 * whole {
      series.doubleWindowWidth()
    }
    // Merge an incomplete last time window into the previous one: it is too short for a rate.
    let count = whole
    series.mergeTrailingWindows(keeping: count)
    return series
  }

  /// Plots values, given in thousandths, over virtual time. Faults are shaded.
  private func timeSeriesPlot(
    _ title: String,
    _ lines: [(String, (TimeSeries.Window, _ microsecondsOfAllRuns: UInt64) -> UInt64?)]
  ) -> Plot {
    let series = activeSeries
    let width = Double(series.widthUs) / 1e6
    return Plot(
      title: title, xTitle: "virtual time in s", xUnit: "s",
      lines: lines.map { name, value in
        Plot.Line(
          name: name,
          points: series.windows.enumerated().map { position, window in
            let step = Ticks(series.widthUs)
            let time =
              position == series.windows.count - 1
              ? measured.idleFrom - step * UInt64(position) : step
            return value(window, (time * runs).microseconds).map {
              ((Double(position) + 0.5) * width, Double($0) / 1_000)
            }
          })
      }, end: max(Double(measured.idleFrom.microseconds) / 1e6, width),
      bands: faultBands, violation: violationMark)
  }

  /// The most important violation, with its time in seconds.
  var violationMark: (text: String, time: Double)? {
    guard let property = mainViolation, let violation = property.result.violation else {
      return nil
    }
    let seed = runs > 1 ? property.firstSeed.map { " in seed \($0)" } : nil
    return ("\(property.name) is violated\(seed ?? "")", Double(violation.microseconds) / 1e6)
  }

  /// The times of the faults, in seconds.
  var faultBands: [(name: String, from: Double, until: Double)] {
    (measured.windows ?? []).filter { !$0.isConstant }.map {
      ($0.kind, Double($0.from.microseconds) / 1e6, Double($0.until.microseconds) / 1e6)
    }
  }

  /// The percentiles with their confidence intervals; nil if fewer than two are known.
  func percentilePlot(_ client: LatencyRecord) -> Plot? {
    let known = LatencyRecord.percentiles.compactMap { entry in
      client.percentileIfEnoughSamples(entry.percentile).map { (entry.title, $0) }
    }
    if known.count < 2 { return nil }
    return Plot(
      title: "Latency in ms", xTitle: "percentile",
      lines: [
        .init(
          name: client.stage, points: known.enumerated().map { (Double($0), Double($1.1) / 1_000) })
      ],
      categories: known.map(\.0),
      whiskers: known.indices.compactMap { position in
        confidenceInterval(ofPercentile: position).map {
          (Double(position), Double($0.lowerBound) / 1_000, Double($0.upperBound) / 1_000)
        }
      }, allowsLogScale: true
    ).withBounds(on: LatencyRecord.percentiles.map(\.name), of: [self])
  }

  fileprivate func plot(_ curve: MetricHistory.Curve, until: Ticks, isGauge: Bool) -> Plot {
    let width = Double(curve.widthUs) / 1e6
    let end = max(Double(until.microseconds), 1) / 1e6
    func line(_ name: String, _ value: (MetricHistory.Extremes) -> UInt64) -> Plot.Line {
      let points = curve.windows.enumerated().map { index, window in
        window.map { (x: (Double(index) + 0.5) * width, y: Double(value($0))) }
      }
      // The last value holds until the end.
      let rest = [min(Double(points.count) * width, end), end].map { time in
        curve.last.map { (x: time, y: Double($0)) }
      }
      return Plot.Line(name: name, points: points + rest)
    }
    return Plot(
      title: curve.name, xTitle: "virtual time in s", xUnit: "s",
      lines: isGauge
        ? [line("highest", \.highest), line("lowest", \.lowest)] : [line("total", \.highest)],
      end: end, bands: faultBands, violation: violationMark)
  }
}
