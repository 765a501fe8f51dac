public import Outcomes
public import TemporalLogic

/// An entry of `expect:`: the expected verdict of a property, or the expected value of a metric.
public struct ScenarioExpectation: Hashable, Sendable {
  /// An expected verdict or value.
  public enum VerdictOrBound: Hashable, Sendable {
    /// The property has one of these verdicts. `steps` bounds the length of a counterexample.
    case verdict([Verdict], steps: MetricBound?)
    /// The metric satisfies the bound.
    case figure(MetricUnit, MetricBound)
  }

  /// The name of the property or metric.
  public internal(set) var subject: String
  public internal(set) var content: VerdictOrBound

  public init(subject: String, content: VerdictOrBound) {
    self.subject = subject
    self.content = content
  }
}
