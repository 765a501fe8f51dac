public import Determinism
import Machine

/// The result of a scenario over all cases and seeds, as shown in `report.txt` and `result.json`.
@Canonical
public struct RunReport: Canonical {
  public var scenario: String
  /// The scenario's description; empty if it has none.
  public var about = ""
  /// The name or path by which `replay` finds the scenario.
  public var reference: String
  /// The digest of the scenario file and its overrides.
  public var scenarioDigest: String
  /// The protocol variant, such as `published` or `repaired`.
  public var variant: String
  /// The overrides from the command line, such as `mutant=skipWAL`.
  public var settings: [String] = []
  public var crypto: String
  /// The seeds that were requested.
  public var seeds: SeedRange
  /// The number of seeds that ran in every case.
  public var runs: UInt64 { cases.map(\.runs).min() ?? 0 }
  /// The number of runs that a second process repeated, to check determinism.
  public var verified: UInt64 = 0
  /// The number of repeated runs that differed from the original.
  public var mismatches: UInt64 = 0
  public var cases: [CaseReport]
  /// The runs with planted bugs. Only seed sweeps have them.
  public var canaries: [PlantedBugReport] = []
  /// The curves of `scaling:`. The report of one case of a sweep keeps the whole curves.
  public var scaling: [ScalingCurve] = []
  /// Whether the sweep ended early because enough seeds had failed.
  public var hasFailedFast = false
  /// Whether an interrupt came before all seeds, planted-bug runs and determinism checks finished.
  public var isInterrupted = false
  /// The planned cases that have no result.
  public var missing: [String] = []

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
  public var isComplete: Bool { !isInterrupted && !hasFailedFast && missing.isEmpty }

  /// The first run in which the child process of `--node` failed.
  public var childFailure: RuntimeFailure? { cases.flatMap(\.traps).first { $0.child != nil } }
  /// Whether runs are missing, or an expectation is undecided.
  public var isInconclusive: Bool {
    !isComplete || cases.contains { $0.isInconclusive }
      || scaling.contains { $0.status == .undecided }
  }

  /// The overall result. The exit code and every report format are derived from it.
  public var outcome: OverallResult {
    if mismatches > 0 || cases.contains(where: \.hasFailed) || !canaries.allSatisfy(\.isCaught) {
      return .unmet
    }
    if scaling.contains(where: { $0.status == .unmet }) { return .unmet }
    return isInconclusive || !cases.allSatisfy(\.isMet) ? .inconclusive : .met
  }
}

/// The overall result of `run` or `check`, relative to the expectations.
public enum OverallResult: Sendable {
  /// Every expectation was met.
  case met
  /// A result contradicts an expectation.
  case unmet
  /// No result contradicts an expectation, but at least one expectation is undecided.
  case inconclusive
}
