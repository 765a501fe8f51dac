public import Outcomes
public import TemporalLogic

/// An entry of `expect:`: the expected verdict of a property, or the expected value of a metric.
public struct ScenarioExpectation: Hashable, Sendable {
  /// An expected verdict or value.
  public enum Content: Hashable, Sendable {
    /// The property has one of these verdicts. `steps` bounds the length of a counterexample.
    case verdict([Verdict], steps: FigureLimit?)
    /// The metric satisfies the bound.
    case figure(FigureUnit, FigureLimit)
  }

  /// The name of the property or metric.
  public internal(set) var subject: String
  public internal(set) var content: Content

  public init(subject: String, content: Content) {
    self.subject = subject
    self.content = content
  }
}
