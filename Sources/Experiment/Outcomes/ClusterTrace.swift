/// A counterexample of a cluster, as the events that a simulation would report.
public struct ClusterTrace: Equatable, Sendable {
  /// The start of each node as step 0, then one event for each step that is not stuttering.
  public var events: [TraceEntry] = []
  /// The step that violates the property, and the earlier steps that it contradicts.
  public var violatingSteps: [UInt64] = []
  /// The violation or the unmet obligation, as the property's monitor describes it.
  public var explanation: String?
  /// The step that the specification does not allow, in a search that checks steps.
  public var mismatch: SpecMismatch?

  public init() {}
}
