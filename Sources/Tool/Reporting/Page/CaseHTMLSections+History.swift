import Determinism
import Outcomes

extension CaseHTMLSections {
  /// Plots each gauge and each counter over time.
  var history: Markup {
    guard let history = item.history else { return HTMLReport.renderNote("None was reported.") }
    func renderPlots(_ curves: [MetricHistory.Curve], areGauges: Bool) -> Markup {
      let plots = curves.map { plot($0, until: history.until, isGauge: areGauges).markup }
      return "<div class='pair'>\(plots)</div>"
    }
    var html = renderPlots(history.gauges, areGauges: true)
    if !history.counters.isEmpty {
      html += HTMLReport.renderCollapsible(
        NumberFormat.pluralised(history.counters.count, "counter"),
        renderPlots(history.counters, areGauges: false), isOpen: false)
    }
    html += HTMLReport.renderNote(
      "A gauge is the mean over the correct nodes, and a counter their sum."
        + (item.runs > 1 ? " The plots are those of seed \(history.seed)." : ""))
    return html
  }

  /// The plot of the first gauge, with the case's name; nil without gauges.
  var firstGaugePlot: Markup? {
    guard let history = item.history, var curve = history.gauges.first else { return nil }
    curve.name += ", case \(item.name)"
    return plot(curve, until: history.until, isGauge: true).markup
  }

  private func plot(_ curve: MetricHistory.Curve, until: Ticks, isGauge: Bool) -> Plot {
    let (width, end) = (Double(curve.widthUs) / 1e6, max(Double(until.microseconds), 1) / 1e6)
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
      title: curve.name, xTitle: "virtual time in s",
      lines: isGauge
        ? [line("highest", \.highest), line("lowest", \.lowest)] : [line("total", \.highest)],
      end: end, bands: faultBands)
  }
}
