import NocturneDeterminism

/// The result of a canary: a run with a planted bug, which shows that a seed sweep can detect bugs.
@Canonical
package struct PlantedBugReport: Canonical {
  package var caseName: String
  /// The settings that plant the bug, such as `mutant=skipWAL`.
  package var overrides: String
  /// The first seed that exposed the bug; nil if no seed did.
  package var seed: UInt64?
  /// The property that failed.
  package var property: String?
  /// The command that replays the run.
  package var replay: String

  package init(
    caseName: String, overrides: String, seed: UInt64?, property: String?, replay: String
  ) {
    self.caseName = caseName
    self.overrides = overrides
    self.seed = seed
    self.property = property
    self.replay = replay
  }

  package var isCaught: Bool { seed != nil }
}
