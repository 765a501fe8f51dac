import Determinism
import Outcomes
import TemporalLogic

/// Renders the sections of the HTML report for one case.
struct CaseHTMLSections {
  let item: CaseReport
  /// The index of the case in the JSON report.
  let index: Int
  /// Whether the report has no other case.
  let isOnlyCase: Bool

  /// Renders a number, tagged with its path in the JSON report so that the two can be compared.
  private func renderNumberWithJSONPath(_ value: UInt64?, _ path: String, isMilli: Bool = false)
    -> Markup
  {
    guard let value else { return "–" }
    return
      "<span data-json='cases/\(index)/\(path)'>\(isMilli ? NumberFormat.milliTo3Decimals(value) : NumberFormat.withCommas(value))</span>"
  }

  // MARK: Latency

  var latency: Markup {
    guard item.load.completed > 0, let client = item.measured.clientLatency else {
      return HTMLReport.renderNote(
        item.load.offered == 0 ? "No request was made." : "No request completed.")
    }
    let more: Markup =
      "\(percentileTable(client))<div class='pair'>\(percentilePlot(client))<div>\(phases)</div></div>"
    // The section on modes draws the rate under its bands.
    let hasBands = item.modes?.bands.contains { !$0.spans.isEmpty } == true
    let rates: Markup = hasBands ? "" : ratePlot.markup
    return
      "<div class='pair'>\(waitPlot.markup)\(rates)</div>\(HTMLReport.renderCollapsible("Percentiles, and where the time goes", more, isOpen: isOnlyCase))"
  }

  /// The median and the highest latency over time.
  var waitPlot: Plot {
    timeSeriesPlot(
      "Latency in ms, by time of completion", allowsLogScale: true,
      [
        ("median", { window, _ in window.latency.value(at: .p50) }),
        ("slowest", { window, _ in window.latency.max }),
      ])
  }

  private var ratePlot: Plot {
    timeSeriesPlot(
      "Requests per second",
      [
        ("completed", { Measurements.ratePerThousandSeconds($0.completed, in: $1) }),
        ("offered", { Measurements.ratePerThousandSeconds($0.offered, in: $1) }),
      ])
  }

  /// Renders the mode bands above the request rate, on one time axis. `modes` selects the colours.
  func modeBands(colouredAs modes: [String]) -> Markup {
    guard let history = item.modes else { return HTMLReport.renderNote("No mode was reported.") }
    var rates = ratePlot
    rates.end = max(Double(max(history.until, item.idleFrom).microseconds), 1) / 1e6
    let bands = ModeBands(history: history, modes: modes, timeline: rates)
    let notes = [
      item.modesText, item.runs > 1 ? "The bands are those of seed \(history.seed)" : nil,
      history.bands.count > ModeBands.maxBands
        ? "Only the first \(ModeBands.maxBands) nodes are drawn" : nil,
    ]
    return
      "<div class='modes'>\(bands.markup)\(item.load.offered > 0 ? rates.markup : "")</div>\(HTMLReport.renderNote(notes.compactMap { $0.map { $0 + "." } }.joined(separator: " ")))"
  }

  /// The time series up to the end of activity. Sparse time windows are merged into wider ones.
  private var series: TimeSeries {
    var series = item.series
    var whole: Int {
      min(Int(clamping: item.idleFrom.microseconds / max(series.widthUs, 1)), series.windows.count)
    }
    while whole > 12, item.load.offered / max(item.runs, 1) < 2 * whole {
      series.doubleWindowWidth()
    }
    // Merge an incomplete last time window into the previous one: it is too short for a rate.
    let count = whole
    series.mergeTrailingWindows(keeping: count)
    return series
  }

  /// Plots values, given in thousandths, over virtual time. Faults are shaded.
  private func timeSeriesPlot(
    _ title: String, allowsLogScale: Bool = false,
    _ lines: [(String, (TimeSeries.Window, _ microsecondsOfAllRuns: UInt64) -> UInt64?)]
  ) -> Plot {
    let series = series
    let width = Double(series.widthUs) / 1e6
    return Plot(
      title: title, xTitle: "virtual time in s",
      lines: lines.map { name, value in
        Plot.Line(
          name: name,
          points: series.windows.enumerated().map { position, window in
            let step = Ticks(series.widthUs)
            let time =
              position == series.windows.count - 1 ? item.idleFrom - step * UInt64(position) : step
            return value(window, (time * item.runs).microseconds).map {
              ((Double(position) + 0.5) * width, Double($0) / 1_000)
            }
          })
      }, end: max(Double(item.idleFrom.microseconds) / 1e6, width),
      bands: faultBands, allowsLogScale: allowsLogScale)
  }

  /// The times of the faults, in seconds.
  var faultBands: [(name: String, from: Double, until: Double)] {
    (item.windows ?? []).filter { !$0.isConstant }.map {
      ($0.kind, Double($0.from.microseconds) / 1e6, Double($0.until.microseconds) / 1e6)
    }
  }

  private func percentileTable(_ client: LatencyRecord) -> Markup {
    let all = LatencyRecord.percentiles
    let stages = [client] + (item.latencies + item.details).filter { $0.stage != client.stage }
    var rows = stages.map { stage -> [Markup] in
      let times =
        [("mean", stage.mean)]
        + all.map { ($0.name, stage.percentileIfEnoughSamples($0.percentile)) } + [
          ("max", stage.all.max)
        ]
      return [
        "\(stage.stage)",
        renderNumberWithJSONPath(stage.histogram.count, "latencyUs/\(stage.stage)/count"),
      ]
        + times.map { name, time -> Markup in
          "\(time == nil ? "" : stage.lowerBoundPrefix)\(renderNumberWithJSONPath(time, "latencyUs/\(stage.stage)/\(name)", isMilli: true))"
        }
    }
    if item.seedGroupPercentiles.count > 1 {
      let ranges = all.indices.map { position -> Markup in
        guard let range = item.confidenceInterval(ofPercentile: position) else { return "" }
        let path = "intervalsUs/\(all[position].name)"
        return
          "<span class='note'>\(renderNumberWithJSONPath(range.lowerBound, path + "/0", isMilli: true))<br>\(renderNumberWithJSONPath(range.upperBound, path + "/1", isMilli: true))</span>"
      }
      rows.insert(
        ["<span class='note'>95 % interval<br>over seeds</span>", "", ""] + ranges + [""], at: 1)
    }
    var html = HTMLReport.renderTable(
      ["in ms", "count", "mean"] + all.map(\.title) + ["max"], rows)
    html += HTMLReport.renderNote(
      "A client waits for '\(client.stage)', counted from when its request was due. A dash: fewer than ten samples are above the percentile."
        + (client.unfinished.isEmpty
          ? "" : " Unfinished requests count with their age, so these are lower bounds.")
    )
    return html
  }

  private func percentilePlot(_ client: LatencyRecord) -> Markup {
    let known = LatencyRecord.percentiles.compactMap { entry in
      client.percentileIfEnoughSamples(entry.percentile).map { (entry.title, $0) }
    }
    if known.count < 2 { return "" }
    return Plot(
      title: "Latency in ms", xTitle: "percentile",
      lines: [
        .init(
          name: client.stage, points: known.enumerated().map { (Double($0), Double($1.1) / 1_000) })
      ],
      categories: known.map(\.0),
      whiskers: known.indices.compactMap { position in
        item.confidenceInterval(ofPercentile: position).map {
          (Double(position), Double($0.lowerBound) / 1_000, Double($0.upperBound) / 1_000)
        }
      }, allowsLogScale: true
    ).markup
  }

  private var phases: Markup {
    let count = max(item.measured.clientLatency?.histogram.count ?? 0, 1)
    let longest = Double(max(item.phases.map(\.value).max() ?? 1, 1))
    return HTMLReport.renderTable(
      ["where the time goes", "mean ms", ""],
      item.phases.map { phase in
        [
          "\(phase.name)", "\(NumberFormat.milliTo3Decimals(phase.value / count))",
          "<span class='bar' style='width:\(Int(Double(phase.value) / longest * 120))px'></span>",
        ]
      })
  }

  // MARK: Throughput, faults and verdicts

  var throughput: Markup {
    var html: Markup = ""
    let (load, messages) = (item.load, item.messages)
    if load.offered > 0 {
      let rate = renderNumberWithJSONPath(item.perSecondMilli, "load/perSecondMilli", isMilli: true)
      let limit = item.bottleneckText.map { ", limited by \($0)" } ?? ""
      html += "<p><b>\(rate) requests a second</b> \(item.windowText)\(limit).</p>"
      let counts = [
        ("offered", load.offered), ("admitted", load.admitted), ("completed", load.completed),
        ("rejected", load.rejected), ("censored", load.unfinished),
      ]
      html += HTMLReport.renderTable(
        ["offered", "admitted", "completed", "refused", "unfinished"],
        [counts.map { renderNumberWithJSONPath($1, "load/\($0)") }])
    }
    var notes =
      (item.refusals.isEmpty && load.missed == 0 ? [] : [item.requestsText]) + item.counterTexts
      + [item.availabilityText].compactMap(\.self)
    let decisions = item.decisions
    if decisions > 0 {
      notes.insert(
        "\(NumberFormat.withCommas(messages.sent / decisions)) messages and \(NumberFormat.withCommas(messages.bytes / decisions)) bytes a decision",
        at: 0)
    }
    if !notes.isEmpty { html += HTMLReport.renderNote(notes.joined(separator: "; ") + ".") }
    let types = messages.byType.enumerated().map { position, type -> [Markup] in
      let counts = [("sent", type.sent), ("delivered", type.delivered), ("bytes", type.bytes)]
      return ["\(type.label)"]
        + counts.map { renderNumberWithJSONPath($1, "messages/byType/\(position)/\($0)") }
    }
    html += HTMLReport.renderCollapsible(
      "Messages: " + item.messagesText,
      HTMLReport.renderTable(["type", "sent", "delivered", "bytes"], types))
    return html
  }

  var faults: Markup {
    if item.faults.isEmpty { return HTMLReport.renderNote("None.") }
    func seconds(_ time: Ticks) -> String { NumberFormat.seconds(time.microseconds) }
    let windows = (item.windows ?? []).enumerated().map { position, window -> [Markup] in
      let time = renderNumberWithJSONPath(
        window.recovery?.microseconds, "faultWindows/\(position)/recoveryUs", isMilli: true)
      let gap = renderNumberWithJSONPath(
        window.longestGap?.microseconds, "faultWindows/\(position)/longestGapUs", isMilli: true)
      return [
        "\(window.kind): \(window.nodes)",
        "\(seconds(window.from)) to \(window.until == .never ? "the end" : seconds(window.until))",
        "\(window.lowerBoundPrefix)\(gap)",
        window.recovery == .never
          ? "<b class='bad'>not by the end</b>"
          : window.recovery == .zero ? "no backlog at its end" : time,
      ]
    }
    let counts = item.faults.enumerated().map { position, fault -> [Markup] in
      let counts = [
        ("requested", fault.requested), ("injected", fault.injected),
        ("effective", fault.effective),
      ]
      return ["\(fault.kind)"]
        + counts.map { renderNumberWithJSONPath($1, "faults/\(position)/\($0)") }
    }
    return
      "<div class='pair'>\(HTMLReport.renderTable(["fault", "when", "longest gap in ms", "ms to recover"], windows, isText: true))\(HTMLReport.renderTable(["kind", "requested", "injected", "effective"], counts))</div>"
  }

  var verdicts: Markup {
    var html: Markup = ""
    let sentences = item.headlines.prefix(20)
    for (position, entry) in sentences.enumerated() {
      html += "<p class='bad'>\(Text.abbreviatingHashes(entry.sentence))</p>"
      if position == sentences.count - 1 || sentences[position + 1].replay != entry.replay {
        html += "<pre>\(entry.replay)</pre>"
      }
    }
    for drawing in item.notable.compactMap(\.result.violation?.drawing) where !drawing.isEmpty {
      html +=
        "<pre style='white-space:pre;overflow-x:auto'>\(drawing.map { "\($0)\n" as Markup })</pre>"
    }
    let properties = (item.notable + item.properties.filter { !$0.isNotable }).map {
      summary -> [Markup] in
      [
        "\(summary.name)", "\(summary.verdict.rawValue)",
        "\(TextReport.describe(summary.expectation))",
        summary.isExpected ? "yes" : "NO",
      ]
    }
    let figures = item.figures.map { summary -> [Markup] in
      [
        "\(summary.name)", "\(TextReport.formatMetricValue(summary))",
        "\(TextReport.formatExpectedRange(summary))",
        summary.isMet ? "yes" : "NO",
      ]
    }
    html += HTMLReport.renderCollapsible(
      "Properties: " + item.verdictCountsText,
      HTMLReport.renderTable(["", "result", "expected", "met"], properties + figures, isText: true))
    return "\(html)\(item.specs.markup)"
  }
}
