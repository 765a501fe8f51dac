public import Diagnostics

/// One configuration from a scenario file, after expanding `cases:` and `sweep:`.
public struct ScenarioCase: Sendable {
  /// The unique name: `default`, a name from `cases:`, swept values such as `n=4,f=1`, or both.
  public let name: String
  /// The overrides that distinguish this case from the others.
  public let parameters: [Named<String>]
  /// The validated scenario, before any random draws.
  public let scenario: Scenario
  /// The effective value of every field, including defaults, by path.
  public let settings: [Named<String>]
  /// The editable source of the case.
  public let document: ScenarioDocument?
  /// The variations of this case that are known to fail.
  public let canaries: [PlantedBugCase]
  /// The rules of `draw:`, if any.
  let drawPlan: RandomFieldPlan?
  /// The source texts, kept to parse the case again for each seed.
  let texts: [SourceText]
  let systems: Registry<SystemSchema>
  /// The case's place on the curves of `scaling:`; nil without that field.
  public internal(set) var scalingPosition: ScalingPosition?

  /// Returns the source location of a schedule step. Steps are counted from 0.
  public func location(ofStep step: Int) -> (text: SourceText, range: Range<Int>)? {
    sourceTextAndRange(at: document?.location(ofStep: step))
  }

  /// Returns the source location of a field or its nearest ancestor; nil if neither is written.
  public func location(of path: [String]) -> (text: SourceText, range: Range<Int>)? {
    sourceTextAndRange(at: document?.location(of: path))
  }

  private func sourceTextAndRange(at location: SourceRange?) -> (
    text: SourceText, range: Range<Int>
  )? {
    guard let location, texts.indices.contains(location.text) else { return nil }
    return (texts[location.text], location.range)
  }
}
