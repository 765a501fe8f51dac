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
  /// Whether it was stopped before all planned work was done: seeds, canaries and verification.
  public var isCut = false
  /// The planned cases that have no result.
  public var missing: [String] = []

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

  /// Whether all planned work was done and came out as expected.
  public var isMet: Bool { outcome == .met }
  /// Whether all planned work has a result.
  public var isComplete: Bool { !isCut && !hasFailedFast && missing.isEmpty }
  /// Whether some property was left undecided by a limit, or some runs were never made.
  public var isInconclusive: Bool { !isComplete || cases.contains { $0.isInconclusive } }

  /// The status. Exit codes and every form of output take their answer from here.
  public var outcome: Conclusion {
    if mismatches > 0 || cases.contains(where: \.hasFailed) || !canaries.allSatisfy(\.isCaught) {
      return .unmet
    }
    return isInconclusive || !cases.allSatisfy(\.isMet) ? .inconclusive : .met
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
