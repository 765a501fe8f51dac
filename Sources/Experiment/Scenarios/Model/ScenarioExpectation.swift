import NocturneOutcomes
import NocturneTemporalLogic

/// An entry of `expect:`: the expected verdict of a property, or the expected value of a metric.
package struct ScenarioExpectation: Hashable, Sendable {
  /// An expected verdict or value.
  package enum VerdictOrBound: Hashable, Sendable {
    /// The property has one of these verdicts. `steps` bounds the length of a counterexample.
    case verdict([Verdict], steps: MetricBound?)
    /// The metric satisfies the bound.
    case figure(MetricUnit, MetricBound)
    /// The role `roles.NAME` need not show these things.
    case absence([Absence])
  }

  /// Something that a role may leave undone.
  package enum Absence: String, CaseIterable, Sendable {
    case quiet, unconnected

    var kind: Sighting.Kind { self == .quiet ? .log : .connection }
  }

  /// The name of the property or metric.
  package internal(set) var subject: String
  package internal(set) var content: VerdictOrBound

  /// The verdicts that it allows; nil if it is about a figure.
  package var verdicts: [Verdict]? {
    if case .verdict(let verdicts, _) = content { verdicts } else { nil }
  }

  /// Nil unless it is about a role.
  var absences: [Absence]? { if case .absence(let all) = content { all } else { nil } }

  package init(subject: String, content: VerdictOrBound) {
    self.subject = subject
    self.content = content
  }
}
