public import Determinism
import Machine

/// The outcome of a scenario over its cases and seeds: what `report.txt` and `result.json` show.
@Canonical
public struct RunReport: Canonical {
  /// The scenario's name.
  public var scenario: String
  /// What the scenario shows, in its own words; empty if it says nothing.
  public var about = ""
  /// How `replay` finds it: the name, or the path that was given.
  public var reference: String
  /// The digest of the scenario file and of everything that overrode it.
  public var scenarioDigest: String
  /// The variant in words.
  public var variant: String
  /// What the command line has set, in words: `mutant=skipWAL`.
  public var settings: [String] = []
  /// The cryptographic mode.
  public var crypto: String
  /// The seeds that were asked for.
  public var seeds: SeedRange
  /// How many seeds ran in every case.
  public var runs: UInt64 { cases.map(\.runs).min() ?? 0 }
  /// How many runs were repeated in another process.
  public var verified: UInt64 = 0
  /// How many of those came out differently.
  public var mismatches: UInt64 = 0
  /// One report per case.
  public var cases: [CaseReport]
  /// The runs that are known to fail, where several seeds ran.
  public var canaries: [CanaryReport] = []
  /// Whether it ended early because enough seeds had failed.
  public var hasFailedFast = false
  /// Whether it was stopped before all seeds of all cases had run.
  public var isCut = false

  /// A report.
  public init(
    scenario: String, reference: String, scenarioDigest: String, variant: String, crypto: String,
    seeds: SeedRange, cases: [CaseReport]
  ) {
    self.scenario = scenario
    self.reference = reference
    self.scenarioDigest = scenarioDigest
    self.variant = variant
    self.crypto = crypto
    self.seeds = seeds
    self.cases = cases
  }

  /// Whether every expectation of every case was met, and every canary caught.
  public var isMet: Bool {
    cases.allSatisfy(\.isMet) && canaries.allSatisfy(\.isCaught)
  }
  /// Whether some property was left undecided by a limit, or some runs were never made.
  public var isInconclusive: Bool { isCut || cases.contains { $0.isInconclusive } }

  /// What decides the exit code.
  public var outcome: Conclusion {
    if cases.contains(where: \.hasFailed) || !canaries.allSatisfy(\.isCaught) { return .unmet }
    return isInconclusive ? .inconclusive : .met
  }
}

/// What came of the expectations of a run, a sweep or an exploration.
public enum Conclusion: Sendable {
  /// Every expectation was met.
  case met
  /// Some expectation was decided otherwise than expected.
  case unmet
  /// Nothing speaks against the expectations, but something was left undecided.
  case inconclusive
}
