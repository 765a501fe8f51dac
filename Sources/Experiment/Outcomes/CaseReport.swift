public import Determinism
import Machine
import TemporalLogic

/// The outcome of one case over all seeds.
@Canonical
public struct CaseReport: Measured, Canonical {
  /// The case's name, such as `n=4,byzantine=2`; empty when the scenario has one case.
  public var name: String
  /// The parameters that make the case, as they were written.
  public var parameters: [(name: String, value: String)] { values.map { ($0.path, $0.value) } }
  private var values: [DrawnValue]
  /// Its place on the axes of a sweep.
  public var point = SweepPoint()
  /// Its position among the cases of the scenario file.
  public var position = 0
  /// Latency and throughput of each seed with requests.
  public var samples: [SeedSample] = []
  /// The ``LatencyRecord/percentiles`` of the same in each of up to ten groups of seeds; intervals are made of them.
  public var sections: [[UInt64]] = []
  /// How many runs it sums up, one per seed.
  public var runs: UInt64 = 0
  /// How the runs ended, in the order of ``RunRecord/Ending``; ways that did not occur are left out.
  public var endings: [EndingCount] = []
  /// The judgements over all seeds.
  public var properties: [PropertySummary] = []
  /// Figures with an expectation.
  public var figures: [FigureSummary] = []
  /// How requests came: `open` or `closed`.
  public var loadModel = "open"
  /// What was measured over all seeds; its members can be read as members of the report.
  public var measured = Measurements()
  /// What the seed of a single run has drawn of the scenario.
  public var drawn: [DrawnValue] = []
  /// What the system has worked out of the scenario where the file is silent, if it is the same for all
  /// seeds.
  public var computed: [DrawnValue] = []
  /// Failing seeds; all seeds on request.
  public var each: [SeedSummary] = []
  /// How many different trace digests the seeds gave.
  public var distinctDigests: UInt64 = 0
  /// The digest of the case: of its one seed, or over the digests of all seeds in order.
  public var digest = ""
  /// The command that runs the case's first notable seed again.
  public var replay = ""

  /// The seeds in which a node trapped; they are not among the ``runs``.
  public var traps: [Trap] = []
  /// Whether the first seed has the same verdicts with real signatures; nil where that was not tried.
  public var agreesWithRealSignatures: Bool?
  /// Whether its passing seeds prove nothing: work is missing, a canary was not caught, or a second process disagreed.
  public var isUnconfirmed = false

  /// A case without results yet.
  public init(name: String, parameters: [(name: String, value: String)]) {
    self.name = name
    values = parameters.map { DrawnValue(path: $0.name, value: $0.value) }
  }

  /// Whether every expectation was met.
  public var isMet: Bool { !hasFailed && !isInconclusive && !isUnconfirmed }

  /// Whether it has a failure that no further step or seed can undo.
  public var hasFailedForGood: Bool {
    !traps.isEmpty || agreesWithRealSignatures == false
      || properties.contains {
        $0.verdict == .violated && !$0.expectation.verdicts.contains(.violated)
      }
  }

  /// The limit that cut runs short, as scenario files call it: the first in the order of
  /// ``RunRecord/Ending``; nil if none did.
  public var limit: String? { endings.lazy.compactMap(\.ending.limit).first }

  /// Whether some expectation was decided otherwise than expected.
  ///
  /// A figure of runs that a limit has cut short decides nothing: it might have been met yet.
  public var hasFailed: Bool {
    !traps.isEmpty || agreesWithRealSignatures == false
      || properties.contains { !$0.isExpected && $0.verdict != .inconclusive }
      || limit == nil && figures.contains { !$0.isMet && !$0.isUndecided }
  }

  /// Whether a limit has left something undecided although that is not expected: a property, a
  /// figure, or all there was, if nothing was expected.
  public var isInconclusive: Bool {
    if properties.contains(where: { $0.verdict == .inconclusive && !$0.isExpected }) { return true }
    guard limit != nil else { return figures.contains(where: \.isUndecided) }
    return figures.contains { !$0.isMet } || properties.isEmpty && figures.isEmpty
  }

  /// How many runs ended in one way.
  @Canonical
  public struct EndingCount: Canonical {
    /// The way.
    public var ending: RunRecord.Ending
    /// How many runs.
    public var runs: UInt64

    /// A count of runs.
    public init(ending: RunRecord.Ending, runs: UInt64) {
      self.ending = ending
      self.runs = runs
    }
  }
}
