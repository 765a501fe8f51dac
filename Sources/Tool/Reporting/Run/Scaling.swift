import NocturneOutcomes

extension ScalingCurve {
  /// Formats an exponent that is given in thousandths.
  static func format(_ exponent: Int64) -> String {
    (exponent < 0 ? "-" : "") + NumberFormat.milliTo3Decimals(exponent.magnitude)
  }

  var title: String { law.figure + (name.isEmpty ? "" : " (\(name))") }

  /// The range of the swept field, such as `16 to 1,024`.
  var sizesText: String {
    (points.prefix(1) + points.dropFirst().suffix(1)).map { NumberFormat.withCommas($0.size) }
      .joined(separator: " to ")
  }

  var pointsText: String {
    points.map { point in
      let value = point.milliValue.map {
        NumberFormat.withUnit(UInt64(clamping: ($0 + 500) / 1_000), unit: law.unit)
      }
      return "\(value ?? "none") at \(commas: point.size)"
    }.joined(separator: "; ")
  }

  var exponentText: String { exponent.map(Self.format) ?? "none" }

  var expectedText: String {
    switch (law.lowest.map(Self.format), law.highest.map(Self.format)) {
    case (let low?, let high?): low == high ? low : "\(low) to \(high)"
    case (let low?, nil): "≥ \(low)"
    case (nil, let high): "≤ \(high ?? "any")"
    }
  }

  /// The paper's curve with the exponent that it has at the same sizes, such as `log n: 0.220`.
  var paperText: String? {
    law.paper.map { $0.text + (paperExponent.map { ": \(Self.format($0))" } ?? "") + contradiction }
  }

  /// `, contradicted` if the fit is met, and its whole range is above the paper's exponent.
  private var contradiction: String {
    guard status == .met, let lowest = law.lowest, let paperExponent else { return "" }
    return lowest > paperExponent ? ", contradicted" : ""
  }

  /// The fit in a sentence, without a full stop.
  package var sentence: String {
    if status == .notChecked {
      return "the scaling of \(title) is not checked: it needs \(Self.minimumPoints) values of "
        + "\(against), and has \(points.count)"
    }
    if let open = points.first(where: \.isUndecided) {
      return "the scaling of \(title) is inconclusive: case \(open.caseName) ended too early"
    }
    if let empty = points.first(where: { $0.milliValue ?? 0 == 0 }) {
      return "\(title) has no exponent: it has no positive value in case \(empty.caseName)"
    }
    let fit = "\(title) has the exponent \(exponentText) for \(against) = \(sizesText)"
    guard status == .met else { return fit + ", but the scenario expects \(expectedText)" }
    guard let growth = law.paper, let paperExponent else { return fit }
    return fit + "; the paper's \(growth.text) has \(Self.format(paperExponent))" + contradiction
  }
}

extension [ScalingCurve] {
  /// The maximum number of plots, and of curves in one plot. Each curve needs its own colour.
  private static let maxPlots = 12
  private static let maxCurves = 5

  /// The table of the fits, under its title.
  var table: Block {
    let words: [ScalingCurve.Status: String] = [
      .met: "yes", .unmet: "NO", .undecided: "INCONCLUSIVE",
    ]
    return .section("Scaling: the slope of a least-squares line on log-log axes") {
      Table(
        self,
        [
          .left("figure", \.title), .left("met") { words[$0.status] ?? "not checked" },
          .right("exponent", \.exponentText), .right("expected", \.expectedText),
          .right("paper", \.paperText), .right(first?.against ?? "", \.sizesText),
        ]
      ).whenTooWide(.dropColumns)
    }
  }

  /// The plots, the fits, and the values of each curve.
  @Blocks var blocks: [Block] {
    Block.page {
      Block.columns { for plot in plots.prefix(Self.maxPlots) { plot } }
      Block.note(
        """
        An exponent needs \(ScalingCurve.minimumPoints) points. The paper's curve is fitted at the \
        same sizes. Only its slope matters: it starts at the lowest first point.
        """)
    }
    table
    Block.section("The points", isOpen: false) {
      Block.indented { map { Block.paragraph("\($0.title): \($0.pointsText)") } }
    }
  }

  private var plots: [Plot] {
    filter { $0.points.count > 1 }.map(\.law.figure).withoutDuplicates.flatMap { name in
      let curves = filter { $0.law.figure == name }
      return stride(from: 0, to: curves.count, by: Self.maxCurves).map {
        Self.plot(Array(curves[$0...].prefix(Self.maxCurves)))
      }
    }
  }

  /// Plots curves of one figure beside the paper's curve.
  private static func plot(_ curves: [ScalingCurve]) -> Plot {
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
      title: curves[0].law.figure + unit, xTitle: curves[0].against, lines: lines, isLogLog: true)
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
