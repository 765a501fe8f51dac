public import Outcomes

/// The section `scaling:`: the growth of figures over a sweep.
public struct ScalingSettings: Sendable {
  /// The swept field, as `sweep:` or the names of the cases write it.
  public let against: String
  /// The expected growth of each figure.
  public let laws: [ScalingLaw]
}

/// The place of a case on the curves of `scaling:`.
public struct ScalingPosition: Sendable {
  /// The name of the case without the swept size.
  public let curve: String
  /// The value of the swept field.
  public let size: UInt64
}
