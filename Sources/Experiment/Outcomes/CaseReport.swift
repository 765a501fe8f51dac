@_exported import NocturneDeterminism
import NocturneTemporalLogic

/// The outcome of one case over all seeds.
@Canonical
public struct CaseReport: HasMeasurements, HasRequirements, Canonical {
  /// The case's name, such as `n=4,byzantine=2`; empty when the scenario has one case.
  public var name: String
  /// The parameters of the case, as written in the scenario file.
  package var parameters: [(name: String, value: String)] { values.map { ($0.path, $0.value) } }
  private var values: [ScenarioFieldValue]
  package var point = SweepPoint()
  /// The index of the case in the scenario file.
  public var position = 0
  /// Latency and throughput of each seed with requests.
  package var samples: [SeedPerformance] = []
  /// The `LatencyRecord.percentiles` of client latency in each of up to ten groups of seeds.
  /// Confidence intervals are computed from their spread.
  public var seedGroupPercentiles: [[UInt64]] = []
  /// The number of runs, one per seed.
  public var runs: UInt64 = 0
  /// The number of runs for each ``RunRecord/EndReason`` that occurred.
  package var endings: [EndReasonCount] = []
  public var properties: [PropertySummary] = []
  /// The coverage of each module against which the steps were checked, ordered by name.
  public var specs: [SpecResult] = []
  /// The metrics for which the scenario has an expectation.
  package var figures: [MetricCheckResult] = []
  /// The figures that a paper states, with their marks.
  package var paper: [PaperFigureResult] = []
  /// The checks of ``figures`` and of the marks in ``paper``.
  package var figureChecks: [MetricCheckResult] { figures + paper.map(\.check) }
  /// `open` for open-loop load, `closed` for closed-loop load.
  public var loadModel = "open"
  package var faultScope = FaultScope()
  /// Nil in the results of 0.2.0.
  package var setup: CaseSetup?
  package var measured = Measurements()
  /// The scenario fields that were drawn at random. Empty unless there is exactly one run.
  package var drawn: [ScenarioFieldValue] = []
  /// The defaults that the system derived from other fields. Empty if they differ between seeds.
  package var computed: [ScenarioFieldValue] = []
  /// The delays and costs that shape the latency, and that the scenario has left to their defaults.
  package var defaults: [ScenarioFieldValue] = []
  /// The failing seeds, or all seeds if ``CaseAggregator/keepsEverySeed`` is set.
  package var listedSeeds: [SeedSummary] = []
  public var distinctDigests: UInt64 = 0
  /// The trace digest of a single seed, or a hash of the trace digests of all seeds.
  public var digest = ""
  /// The command that replays the first failing seed, or else the first seed.
  public var replay = ""

  /// The seeds that ended in a runtime error. They are not counted in ``runs``.
  public var traps: [RuntimeFailure] = []
  /// Whether the first seed has the same verdicts with real signatures; nil if not tested.
  public var agreesWithRealSignatures: Bool?
  /// The faults and other requests that no seed has checked, apart from properties and figures.
  package var gaps: [Requirement] = []
  /// The reasons why a whole sweep with only these runs would be inconclusive.
  package var gapsOfFewSeeds: [String] = []
  /// The paths of the patterns that no line of a log has matched.
  package var unmatchedPatterns: [String] = []
  /// Whether no run has checked a property of progress, and no figure has a bound.
  package var checksOnlySafety = false
  /// Whether reports open on an expected mismatch with a module, and not on the damage it does.
  public var leadsWithMismatch = false
  /// Whether passing seeds cannot be trusted: runs are missing, a planted bug was not detected, or
  /// the determinism check failed.
  public var isUnconfirmed = false

  /// The subject of the requirements on the case as a whole.
  package static let subject = "the case"

  package init(name: String, parameters: [(name: String, value: String)]) {
    self.name = name
    values = parameters.map { ScenarioFieldValue(path: $0.name, value: $0.value) }
  }

  /// Whether the case has a failure that no further step or seed can undo.
  package var hasDefinitelyFailed: Bool {
    hasTrapped || agreesWithRealSignatures == false || specs.contains(where: \.hasError)
      || properties.contains {
        $0.verdict == .violated && !$0.expectation.verdicts.contains(.violated)
      }
  }

  private var hasTrapped: Bool { traps.contains { $0.child?.kind != .timedOut } }

  /// The key under `limits:` that stopped a run early; nil if no run reached a limit.
  package var limit: String? { endings.lazy.compactMap(\.ending.limit).first }

  /// The reason why an inconclusive property is so: its own, or else that of the whole case.
  package func cause(of result: MonitorResult) -> String {
    (result.verdict == .inconclusive ? result.obligation : nil) ?? cause
  }

  /// The reason why properties are inconclusive.
  package var cause: String {
    if measured.standstill != nil { return "virtual time stood still" }
    if endings.contains(where: { $0.ending == .nodeFailure }) {
      return "a node's failure ended the run"
    }
    let isRefused = limit == nil && specs.contains { $0.isRefused && $0.runs == 0 }
    return isRefused ? "a mapping refuses the scenario" : "a limit came first"
  }

  package var requirements: [Requirement] {
    var all = properties.map {
      Requirement($0.name, $0.result, expected: $0.expectation, reason: cause(of: $0.result))
    }
    all += figureChecks.map { figure in
      // A run that a limit has stopped might have met the figure later.
      guard figure.isUndecided || !figure.isMet && limit != nil else {
        return Requirement(figure.name, isMet: figure.isMet)
      }
      let own = figure.hasFewSamples ? "there are too few samples" : "requests are unfinished"
      return Requirement(figure.name, uncheckedBecause: limit == nil ? own : cause)
    }
    if all.isEmpty, limit != nil { all = [Requirement("the run", uncheckedBecause: cause)] }
    if traps.contains(where: { $0.child != nil }) {
      // The seeds that a failed child has prevented might have met the expectations.
      all = [Requirement("the other seeds", uncheckedBecause: "your program failed")]
    }
    if hasDefinitelyFailed { all.append(Requirement(Self.subject, isMet: false)) }
    if isUnconfirmed {
      all.append(Requirement(Self.subject, uncheckedBecause: "not all its runs were made"))
    }
    return all + gaps
  }

  /// The number of runs that ended for the same reason.
  @Canonical
  package struct EndReasonCount: Canonical {
    package var ending: RunRecord.EndReason
    package var runs: UInt64

    package init(ending: RunRecord.EndReason, runs: UInt64) {
      self.ending = ending
      self.runs = runs
    }

  }
}
