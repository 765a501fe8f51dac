import NocturneDeterminism

/// The values of one figure in the cases that differ only in a swept size, such as `n`.
@Canonical
package struct ScalingCurve: Canonical {
  /// The number of points that a verdict needs. A straight line fits any two.
  package static let minimumPoints = 3

  /// The figure in one case.
  @Canonical
  package struct Point: Canonical {
    /// The value of the swept field.
    package var size: UInt64
    /// The figure, rounded down to its unit; nil if it has no value.
    var whole: UInt64?
    /// The thousandths that remain, as in a mean over seeds.
    var thousandths: UInt16
    /// Whether the value is uncertain, because of a limit or unfinished requests.
    package var isUndecided: Bool
    /// The name of the case that gave the point.
    package var caseName: String

    /// The figure in thousandths of its unit; nil if it has no value.
    package var milliValue: UInt128? { whole.map { UInt128($0) * 1_000 + UInt128(thousandths) } }
  }

  /// The result of comparing the fitted exponent with the expected one.
  package enum Status: String, Sendable {
    case met, unmet, undecided
    /// Too few cases of the sweep were run.
    case notChecked = "not-checked"
  }

  /// The name of the cases without the swept size; empty if the size is their only difference.
  package var name: String
  /// The name of the swept field.
  package var against: String
  /// The figure and its expected growth.
  package var law: ScalingLaw
  /// The points, by ascending size.
  package var points: [Point]
  /// The command that runs the whole sweep.
  package var replay = ""

  /// Creates a curve with the one point of `report`. If seeds differ, the highest value counts.
  package init(name: String, against: String, law: ScalingLaw, size: UInt64, in report: CaseReport)
  {
    self.name = name
    self.against = against
    self.law = law
    let value = report.metricValue(law.figure, against: .below(.max))
    let milli = value.map { $0.numerator * 1_000 / UInt128($0.denominator) }
    points = [
      Point(
        size: size, whole: milli.map { UInt64(clamping: $0 / 1_000) },
        thousandths: UInt16((milli ?? 0) % 1_000),
        isUndecided: report.limit != nil || value?.upperBound != nil, caseName: report.name)
    ]
  }

  /// The fitted exponent in thousandths; nil with too few points, or if a value is missing or 0.
  package var exponent: Int64? { fit { $0.milliValue ?? 0 } }

  /// The exponent that the same fit gives for the paper's curve at the same sizes.
  package var paperExponent: Int64? {
    law.paper.flatMap { growth in fit { growth.value(at: $0.size) } }
  }

  private func fit(_ value: (Point) -> UInt128) -> Int64? {
    guard points.count >= Self.minimumPoints else { return nil }
    return LogLogFit.exponent(points.map { (UInt128($0.size), value($0)) })
  }

  /// The verdict on the fit. A missing value, or a value of 0, makes it `unmet`.
  package var status: Status {
    if points.count < Self.minimumPoints { return .notChecked }
    if points.contains(where: \.isUndecided) { return .undecided }
    guard let exponent else { return .unmet }
    return exponent >= law.lowest ?? .min && exponent <= law.highest ?? .max ? .met : .unmet
  }

  var requirement: Requirement {
    let subject = "scaling.\(law.figure)"
    return switch status {
    case .met, .unmet: Requirement(subject, isMet: status == .met)
    case .undecided: Requirement(subject, uncheckedBecause: "a case ended too early")
    case .notChecked: Requirement(subject, uncheckedBecause: "'scaling' has too few points")
    }
  }
}

extension RunReport {
  /// Adds points to the curves in ``scaling``.
  ///
  /// - Parameters:
  ///   - curves: The curves with the points.
  ///   - measured: The cases whose new points replace known ones. Other known points stay.
  package mutating func addScalingPoints(of curves: [ScalingCurve], measured: [String] = []) {
    for curve in curves {
      let index = scaling.firstIndex {
        $0.name == curve.name && $0.against == curve.against && $0.law == curve.law
      }
      guard let index else {
        scaling.append(curve)
        continue
      }
      var points = scaling[index].points.filter { !measured.contains($0.caseName) }
      points += curve.points.filter { new in !points.contains { $0.size == new.size } }
      scaling[index].points = points.sorted { $0.size < $1.size }
    }
  }
}
