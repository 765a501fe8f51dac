public import Registration

/// Runs, shrinks and checks the scenarios of a set of systems.
public struct ScenarioRunner: Sendable {
  public let systems: [SystemEntry]
  public let models: [ModelEntry]
  /// Called from any thread as the work advances. `total` is 0 if it is unknown.
  public var progress: (@Sendable (_ done: UInt64, _ total: UInt64) -> Void)?

  public init(systems: [SystemEntry], models: [ModelEntry] = []) {
    (self.systems, self.models) = (systems, models)
  }
}
