public import Determinism

/// The result of a canary: a run with a planted bug, which shows that a seed sweep can detect bugs.
@Canonical
public struct PlantedBugReport: Canonical {
  public var caseName: String
  /// The settings that plant the bug, such as `mutant=skipWAL`.
  public var overrides: String
  /// The first seed that exposed the bug; nil if no seed did.
  public var seed: UInt64?
  /// The property that failed.
  public var property: String?
  /// The command that replays the run.
  public var replay: String

  public init(
    caseName: String, overrides: String, seed: UInt64?, property: String?, replay: String
  ) {
    self.caseName = caseName
    self.overrides = overrides
    self.seed = seed
    self.property = property
    self.replay = replay
  }

  public var isCaught: Bool { seed != nil }
}
