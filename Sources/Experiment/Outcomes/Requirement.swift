import NocturneDeterminism
import NocturneTemporalLogic

/// The result of a command, or of one thing that it was asked for. The highest value is the worst.
@Canonical
package enum OverallResult: Comparable, Canonical {
  case met
  /// It was not checked, or the check did not decide it.
  case inconclusive
  /// The result contradicts the expectation.
  case unmet
}

/// Something that a command was asked for, such as a property, a figure or a fault, and its result.
@Canonical
package struct Requirement: Canonical {
  package var subject: String
  package var result: OverallResult
  /// Why it is not met, as a clause without a full stop. It is empty if a verdict says so.
  package var reason = ""
  /// The field of the scenario that asks for it, such as `crashes.0`, if a warning should show it.
  package var path: String?

  /// Creates a requirement that was decided.
  package init(_ subject: String, isMet: Bool) {
    self.subject = subject
    result = isMet ? .met : .unmet
  }

  /// Creates a requirement that was not checked.
  package init(_ subject: String, uncheckedBecause reason: String, path: String? = nil) {
    self.subject = subject
    result = .inconclusive
    self.reason = reason
    self.path = path
  }

  /// The same requirement in a report of several cases.
  package func inCase(_ name: String) -> Self {
    var named = self
    // Advice follows a semicolon.
    let end = reason.firstIndex(of: ";") ?? reason.endIndex
    if !reason.isEmpty { named.reason.insert(contentsOf: " in case \(name)", at: end) }
    return named
  }

  /// Compares a property's verdict with its expectation. `reason` explains an inconclusive verdict.
  package init(
    _ subject: String, _ found: MonitorResult, expected: VerdictExpectation, reason: String
  ) {
    switch found.verdict {
    case _ where expected.isMet(by: found): self.init(subject, isMet: true)
    case .inconclusive, .notFound: self.init(subject, uncheckedBecause: reason)
    case .vacuous where expected.verdicts.contains(.holds):
      self.init(subject, uncheckedBecause: "\(subject) is vacuous")
    default: self.init(subject, isMet: false)
    }
  }
}

/// The report of a command. Its exit code and all its formats follow from its requirements.
package protocol HasRequirements {
  /// Everything that was asked for. Those that are met may be left out.
  var requirements: [Requirement] { get }
}

extension HasRequirements {
  /// The worst result of any requirement.
  package var outcome: OverallResult { requirements.map(\.result).max() ?? .met }

  /// Whether everything that was asked for is met.
  package var isMet: Bool { outcome == .met }

  /// The requirements that were not checked, or not decided.
  package var unchecked: [Requirement] { requirements.filter { $0.result == .inconclusive } }
}
