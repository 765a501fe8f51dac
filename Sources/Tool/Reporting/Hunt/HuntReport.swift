import NocturneDeterminism
import NocturneDiagnostics
import NocturneOutcomes
import NocturneTemporalLogic

/// The result of `hunt`, as JSON and as text. A hunt can miss violations, so it never says `holds`.
@Canonical
public struct HuntReport: HasRequirements, Canonical {
  /// The runs of one strategy.
  @Canonical
  package struct Strategy: Canonical, JSONRecord {
    package let name: String
    package var runs: UInt64 = 0
    package var failed: UInt64 = 0
    /// The runs that a limit ended early.
    package var reachedLimit: UInt64 = 0
    /// The runs that were not made, because the system does not accept their faults.
    package var refused: UInt64 = 0

    package init(name: String) { self.name = name }
  }

  /// A strategy or a fault that the hunt has left out.
  @Canonical
  package struct Skipped: Canonical {
    package let name: String
    package let reason: String
  }

  /// The name under which a failed audit is reported.
  package static let auditProperty = "Audit"

  public let scenario: String
  /// The case and the overrides of the command line.
  package var settings: [String] = []
  /// The folder of `--bugs`, if any.
  package var bugFolder: String?
  /// Those of its files that have been run.
  package var bugFiles: [BugFile] = []
  /// The fault model of each case.
  package var faultScopes: [FaultScope] = []
  /// See `SpecResult.texts`.
  package var specTexts: [String] = []
  package var strategies: [Strategy] = []
  /// The strategies that cannot be used for the scenario, and the faults that it refuses.
  package private(set) var skipped: [Skipped] = []
  /// In the order in which they were found.
  public package(set) var violations: [Violation] = []
  /// The failures of further bugs, after ``maxSavedBugs``.
  package var unsavedFailures: UInt64 = 0
  /// The runs in which a known panic has stopped a node. They count as no check of a property.
  package var knownPanicRuns: UInt64 = 0
  /// The processes of `--node` that the machine has killed or frozen. Their runs were made again.
  package var lostProcesses = 0
  /// The reason for the first refused run.
  package var firstRefusal: String?
  package var coverage = Coverage()
  /// The runs that met a pending property only after their duration.
  package var continuedRuns: UInt64 = 0
  /// The runs that have demanded no progress.
  package var safetyRuns: UInt64 = 0
  /// The runs of a shorter scenario, without the scenario's passing faults.
  package var smallRuns: UInt64 = 0
  /// Their number of replicas, if it is not that of the scenario.
  package var replicasOfSmallRuns: Int?
  /// The runs whose files were audited.
  package var auditedRuns: UInt64 = 0
  /// The CPU time of the search, without shrinking; nil if the number of runs was given, so that
  /// the report is always the same.
  package var cpuUs: UInt64?
  package var isInterrupted = false
  /// The cases in which no run has put a property of progress to the test.
  package var casesOfOnlySafety: [String] = []
  /// The faults beside which the system claims only safety, such as `dead replicas`.
  package var excusedFaults: [String] = []
  /// The things that the scenario asks for, and that no run has checked.
  package var gaps: [Requirement] = []
  /// Says which nodes a faulty store has taken out of the properties.
  package var ignoredFacts: String?
  /// The runs to which the hunt has added the pause of a single task, such as a goroutine.
  package var taskPauseRuns: UInt64 = 0
  /// The places at which a task seemed to spin, and had to wait for a paused one.
  package var spinPlaces: [String] = []
  /// See `Measurements.lacks`.
  package var lacks: [String] = []
  /// The bound on progress of the run that came closest to it.
  package var progress: ProgressBound?
  /// The failure of the child process of `--node` that ended the hunt.
  package var childFailure: RuntimeFailure?

  package init(scenario: String) { self.scenario = scenario }

  public var runs: UInt64 { strategies.reduce(0) { $0 + $1.runs } }

  package mutating func skip(_ name: String, because reason: String) {
    if skipped.allSatisfy({ $0.name != name }) {
      skipped.append(Skipped(name: name, reason: reason))
    }
  }

  package var requirements: [Requirement] {
    let hasEnded = strategies.contains { $0.runs > $0.reachedLimit + $0.refused }
    let reasons = [
      isInterrupted ? "it was interrupted" : nil, childFailure.map { _ in "your program failed" },
      hasEnded ? nil : "no run came to its end",
    ]
    return unaccepted.filter { $0.verdict != .inconclusive }.map {
      Requirement($0.title, isMet: false)
    }
      + reasons.compactMap { $0.map { Requirement("the hunt", uncheckedBecause: $0) } } + gaps
  }

  /// `violated`, also by a known bug, or `notFound`; `inconclusive` if something was not checked.
  public var verdict: Verdict {
    violations.contains { $0.verdict != .inconclusive }
      ? .violated : isMet ? .notFound : .inconclusive
  }

  /// Renders the JSON document.
  package func json(exit: Int, diagnostics: [Diagnostic] = []) -> String {
    json.output(of: "hunt", exit: exit, diagnostics: diagnostics)
  }

  package var json: JSONObject {
    let violations = violations.jsonObjects {
      [
        "property": $0.property, "verdict": $0.verdict.rawValue, "explanation": $0.explanation,
        "runs": $0.runs, "firstRun": $0.firstRun, "strategy": $0.strategy, "case": $0.caseName,
        "steps": $0.steps, "saved": $0.saved, "original": $0.original,
        "replay": $0.replay, "signature": $0.signature, "cause": $0.cause, "needs": $0.needs,
        "replayFailure": $0.replayFailure.unlessNil, "status": status(of: $0).rawValue,
      ]
    }
    return [
      "scenario": scenario, "verdict": verdict.rawValue, "runs": runs, "violations": violations,
      "strategies": strategies, "firstRefusal": firstRefusal,
      "skipped": JSONObject(skipped) { ($0.name, $0.reason) },
      "unreached": JSONObject(Coverage.Kind.allCases) { ($0.rawValue, coverage.unreached($0)) },
      "cpuUs": cpuUs, "notChecked": unchecked, "continuedRuns": continuedRuns,
      "faultModel": faultScopes.first, "safetyRuns": safetyRuns, "auditedRuns": auditedRuns,
      "onlySafety": casesOfOnlySafety, "smallRuns": smallRuns, "texts": specTexts.unlessEmpty,
      "taskPauseRuns": (taskPauseRuns > 0 ? taskPauseRuns : nil).unlessNil,
      "spinPlaces": spinPlaces.sorted().unlessEmpty, "lacks": lacks.unlessEmpty,
      "noProgressWith": excusedFaults.unlessEmpty, "progress": progress.map(\.json).unlessNil,
      "unsavedFailures": (unsavedFailures > 0 ? unsavedFailures : nil).unlessNil,
      "knownPanicRuns": (knownPanicRuns > 0 ? knownPanicRuns : nil).unlessNil,
      "lostProcesses": (lostProcesses > 0 ? lostProcesses : nil).unlessNil,
      "noLongerFound": noLongerFound.map(\.path).only(if: bugFolder != nil),
    ]
  }

  /// The whole report, as `--verbose` prints it.
  package var text: String { HuntSummary(self, isVerbose: true).text }
}
