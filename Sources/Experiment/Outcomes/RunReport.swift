import NocturneDeterminism

/// The result of a scenario over all cases and seeds, as shown in `report.txt` and `result.json`.
@Canonical
public struct RunReport: HasRequirements, Canonical {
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
  package var seeds: SeedRange
  /// The number of seeds that ran in every case.
  package var runs: UInt64 { cases.map(\.runs).min() ?? 0 }
  /// The number of runs that a second process repeated, to check determinism.
  public var verified: UInt64 = 0
  /// The number of repeated runs that differed from the original.
  public var mismatches: UInt64 = 0
  public var cases: [CaseReport]
  /// The runs with planted bugs. Only seed sweeps have them.
  package var canaries: [PlantedBugReport] = []
  /// The curves of `scaling:`. The report of one case of a sweep keeps the whole curves.
  package var scaling: [ScalingCurve] = []
  /// Whether the sweep ended early because enough seeds had failed.
  public var hasFailedFast = false
  /// Whether an interrupt came before all seeds, planted-bug runs and determinism checks finished.
  public var isInterrupted = false
  /// The planned cases that have no result.
  public var missing: [String] = []
  /// The doubts that belong to no case, such as a child process that ended with an error.
  package var gaps: [Requirement] = []
  /// For a saved failure, the number of seeds that were tried after its own.
  public var furtherSeeds: Int?

  package init(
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

  /// Whether all planned work has a result.
  package var isComplete: Bool { !isInterrupted && !hasFailedFast && missing.isEmpty }

  /// Whether a saved failure still shows a bug that the user has marked as known.
  package var showsKnownBug: Bool {
    furtherSeeds != nil && cases.flatMap(\.properties).contains { $0.hasFailed && $0.isExpected }
  }

  /// The first run in which the child process of `--node` failed.
  package var childFailure: RuntimeFailure? { cases.flatMap(\.traps).first { $0.child != nil } }
  package var requirements: [Requirement] {
    var all = missing.map {
      Requirement("case \($0)", uncheckedBecause: "the result of case \($0) is missing")
    }
    if isInterrupted || hasFailedFast {
      all.append(Requirement("the seeds", uncheckedBecause: "the run did not finish"))
    }
    for item in cases {
      all += item.requirements.map { cases.count > 1 ? $0.inCase(item.name) : $0 }
    }
    all += scaling.map(\.requirement) + gaps
    all += canaries.map { Requirement("canary \($0.overrides)", isMet: $0.isCaught) }
    return all + [Requirement("determinism", isMet: mismatches == 0)]
  }
}
