import Outcomes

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
      return "the scaling of \(title) is undecided: case \(open.caseName) ended too early"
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

extension RunReport {
  /// The curves that contradict their expected exponent, or that leave it open.
  var failedCurves: [ScalingCurve] { scaling.filter { $0.status != .met } }

  /// The table of all fits.
  var scalingTable: TextTable {
    var table = TextTable([
      .left("figure"), .left("met"), .right("exponent"), .right("expected"), .right("paper"),
      .right(Text.printable(scaling.first?.against ?? "")),
    ])
    table.rows = scaling.map { curve in
      let met =
        switch curve.status {
        case .met: "yes"
        case .unmet: "NO"
        case .undecided: "UNDECIDED"
        case .notChecked: "not checked"
        }
      return [
        Text.printable(curve.title), met, curve.exponentText, curve.expectedText,
        curve.paperText ?? "-", curve.sizesText,
      ]
    }
    return table
  }

  static let scalingTitle = "Scaling: the slope of a least-squares line on log-log axes"
}

extension TextReport {
  mutating func appendScalingSection() {
    if report.scaling.isEmpty { return }
    appendTable(RunReport.scalingTitle, report.scalingTable)
    for curve in report.scaling {
      let values = curve.points.map { point in
        let value = point.milliValue.map {
          NumberFormat.withUnit(UInt64(clamping: ($0 + 500) / 1_000), unit: curve.law.unit)
        }
        return "\(value ?? "none") at \(NumberFormat.withCommas(point.size))"
      }
      appendLines(
        Text.wrapped("\(curve.title): " + values.joined(separator: "; "), indent: 2, hanging: 4))
    }
  }
}
