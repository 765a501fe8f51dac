import Outcomes

/// The sections of the page that compare the runs with a paper: its figures, and scaling.
struct PaperSections {
  let report: RunReport

  /// The maximum number of plots, and of curves in one plot. Each curve needs its own colour.
  private static let (maxPlots, maxCurves) = (12, 5)

  /// The sections for which the scenario has fields.
  var sections: [(id: String, title: String, body: Markup)] {
    (report.cases.allSatisfy(\.paper.isEmpty) ? [] : [("paper", "The paper's figures", figures)])
      + (report.scaling.isEmpty ? [] : [("scaling", "Scaling", scaling)])
  }

  private var figures: Markup {
    let all = report.cases.flatMap { item in item.paper.map { (caseName: item.name, result: $0) } }
    let shown = (all.filter { !$0.result.check.isMet } + all.filter(\.result.check.isMet))
      .prefix(HTMLReport.maxCases)
    var html: Markup = ""
    for (caseName, result) in shown {
      let mark: Markup =
        result.confirmedMark.map { "<b>\($0.text)</b>: \(result.figure.why)" }
        ?? "<b class='bad'>\(result.markText)</b>"
      html +=
        "<p class='claim'><code>\(result.figure.name)</code>\(report.cases.count > 1 ? ", case \(caseName)" : "")<br>"
      html +=
        "\(result.figure.source) says <b>\(result.statedText)</b>; the run gives <b>\(result.measuredText)</b>.<br>\(mark)</p>"
    }
    html = "<div class='pair'>\(html)</div>"
    if shown.count < all.count {
      html += HTMLReport.renderNote("\(shown.count) of \(all.count) figures.")
    }
    return html
  }

  private var scaling: Markup {
    var names: [String] = []
    for curve in report.scaling where curve.points.count > 1 && !names.contains(curve.law.figure) {
      names.append(curve.law.figure)
    }
    let plots = names.prefix(Self.maxPlots).flatMap { name in
      let curves = report.scaling.filter { $0.law.figure == name }
      return stride(from: 0, to: curves.count, by: Self.maxCurves).map {
        Self.plot(Array(curves[$0...].prefix(Self.maxCurves)))
      }
    }
    let table = report.scalingTable
    var html: Markup = "<div class='pair tall'>\(Array(plots.prefix(Self.maxPlots)))</div>"
    html += HTMLReport.renderTable(
      table.columns.map(\.title), table.rows.map { $0.map { "\($0)" } })
    html += HTMLReport.renderNote(
      "An exponent is the slope of a least-squares line on log-log axes. It needs \(ScalingCurve.minimumPoints) points. "
        + "The paper's curve is fitted at the same sizes. Only its slope matters: it starts at the lowest first point."
    )
    return html
  }

  /// Plots curves of one figure beside the paper's curve.
  private static func plot(_ curves: [ScalingCurve]) -> Markup {
    let (unit, divisor) = displayUnit(curves[0].law.unit)
    var lines = curves.map { curve in
      Plot.Line(
        name: (curve.name.isEmpty ? "" : curve.name + ": ") + "exponent \(curve.exponentText)",
        points: curve.points.map { point in
          point.milliValue.flatMap { $0 > 0 ? (Double(point.size), Double($0) / divisor) : nil }
        })
    }
    if let curve = curves.first(where: { $0.law.paper != nil }), let growth = curve.law.paper,
      let size = curve.points.first(where: { growth.value(at: $0.size) > 0 })?.size,
      let start = lines.flatMap(\.points).compactMap({ $0?.x == Double(size) ? $0?.y : nil }).min()
    {
      let scale = start / Double(growth.value(at: size))
      lines.append(
        Plot.Line(
          name: "the paper's \(growth.text): exponent "
            + (curve.paperExponent.map(ScalingCurve.format) ?? "none"),
          points: curve.points.filter { $0.size >= size }.map {
            (Double($0.size), Double(growth.value(at: $0.size)) * scale)
          }, isReference: true))
    }
    return Plot(
      title: curves[0].law.figure + unit, xTitle: curves[0].against, lines: lines, isLogLog: true
    ).markup
  }

  /// The unit of a plot, and the number of thousandths of the figure's unit in it.
  private static func displayUnit(_ unit: String) -> (text: String, divisor: Double) {
    switch MetricUnit(rawValue: unit) {
    case .microseconds: (" in ms", 1e6)
    case .perSecondMilli: (" per second", 1e6)
    case .bytes: (" in bytes", 1e3)
    case .partsPerBillion: (" in %", 1e10)
    case .ratio: ("", 1e12)
    case .count, nil: ("", 1e3)
    }
  }
}
