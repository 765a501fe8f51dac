import NocturneDeterminism
import NocturneTemporalLogic

/// The verdict that a scenario expects for a property.
@Canonical
package struct VerdictExpectation: Canonical {
  /// The acceptable verdicts; never empty.
  package let verdicts: [Verdict]
  /// Whether the scenario states the expectation. False for the default.
  package let isExplicit: Bool
  /// The steps at which the violation is expected; nil for any step.
  package let steps: MetricBound?

  /// Creates an explicit expectation.
  ///
  /// - Precondition: `verdicts` is not empty.
  package init(_ verdicts: [Verdict], steps: MetricBound? = nil) {
    precondition(!verdicts.isEmpty, "an expectation needs at least one verdict")
    self.verdicts = verdicts
    self.steps = steps
    isExplicit = true
  }

  private init(byDefault verdicts: [Verdict]) {
    self.verdicts = verdicts
    steps = nil
    isExplicit = false
  }

  /// The default for a property that the system brings along: it holds, or is vacuous.
  package static let implicit = VerdictExpectation(byDefault: [.holds, .presumablyHolds, .vacuous])
  /// The default for a property that was asked for by name. Vacuity leaves it unchecked.
  package static let exercised = VerdictExpectation(byDefault: [.holds, .presumablyHolds])

  /// The default for a property. A module whose mapping only stutters has checked nothing.
  package static func byDefault(for property: String, isNamed: Bool) -> Self {
    isNamed || property.hasPrefix(SpecResult.propertyPrefix) ? .exercised : .implicit
  }

  package func isMet(by result: MonitorResult) -> Bool {
    guard verdicts.contains(result.verdict) else { return false }
    guard let steps, let violation = result.violation else { return true }
    return steps.isMet(by: violation.step)
  }

  /// The expectation as written in JSON, such as `holds|vacuous`. The default is written `holds`.
  package var text: String {
    isExplicit ? verdicts.map(\.rawValue).joined(separator: "|") : Verdict.holds.rawValue
  }
}
