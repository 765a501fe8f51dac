public import Determinism

/// A configuration that is known to fail. Every seed sweep runs it, to show that failures are
/// detected.
public struct Canary: Sendable {
  /// The canary's overrides, in the syntax of `--set`.
  public let values: [Named<String>]
  /// The case with the overrides applied.
  public let scenarioCase: ScenarioCase
  /// At least one of these seeds must fail.
  public let seeds: SeedRange
  /// At least one of these properties must be violated. Empty means any property.
  public let breaks: [String]
}

/// An entry of `canary:`, before its overrides are applied.
struct CanarySpec: Sendable {
  var values: [FieldOverride]
  var seeds: SeedRange
  var breaks: [String]
}
