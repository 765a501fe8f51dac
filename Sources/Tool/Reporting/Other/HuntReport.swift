public import Diagnostics
public import Outcomes
public import TemporalLogic

/// The result of `hunt`, as JSON and as text. A hunt can miss violations, so it never says `holds`.
public struct HuntReport: HasRequirements, Sendable {
  /// The runs of one strategy.
  public struct Strategy: Equatable, JSONRecord, Sendable {
    public let name: String
    public var runs: UInt64 = 0
    public var failed: UInt64 = 0
    /// The runs that a limit ended early.
    public var reachedLimit: UInt64 = 0
    /// The runs that were not made, because the system does not accept their faults.
    public var refused: UInt64 = 0

    package init(name: String) { self.name = name }
  }

  /// A violated property with one signature, and the first run that shows it.
  public struct Violation: Sendable {
    public let property: String
    /// Either `violated` or `presumablyViolated`.
    public let verdict: Verdict
    /// The kind and the place of a panic, an abort or a hang.
    public var signature: String?
    public var explanation: String
    /// The description or the formula of the property; empty if it has none.
    public var meaning = ""
    /// The step that has panicked, with its log.
    package var panic: TraceEntry?
    /// The text of a scenario file that repeats the run; nil if its fields cannot be drawn.
    public var scenario: String?
    /// The seed of that file; nil if a run with only this property cannot show it, as for a trap.
    public var seed: UInt64?
    /// For a stall, the fault that it needs, and the assumption that excludes this fault.
    public var cause: String?
    /// For a stall, the kinds of fault without which the run makes progress.
    public var needs: [String] = []
    /// The reason why the file does not repeat the failure. That is a fault of Nocturne.
    public var replayFailure: String?
    /// The number of runs that violate the property.
    public var runs: UInt64 = 1
    /// The number of the first of them, from 1.
    public var firstRun: UInt64 = 0
    public var strategy = ""
    public var caseName = ""
    /// The path of the saved scenario.
    public var saved: String?
    /// The path of the run as it was found. Unlike a schedule, it passes after a fix.
    public var original: String?
    /// The command that repeats the run.
    public var replay: String?
    /// The result of shrinking, if it was tried.
    public var shrinking: ShrinkReport?

    /// The property and the signature, which together identify the failure.
    package var title: String { property + (signature.map { ": " + $0 } ?? "") }

    /// Whether another run may show the same failure, because it has all that this one needs.
    package func explains(_ other: Self) -> Bool {
      title == other.title && needs.allSatisfy(other.needs.contains)
    }

    package init(property: String, verdict: Verdict, explanation: String, scenario: String?) {
      (self.property, self.verdict) = (property, verdict)
      (self.explanation, self.scenario) = (explanation, scenario)
    }
  }

  /// The parts of a system that simulated runs have reached.
  public struct Coverage: Sendable {
    /// The things that a hunt can miss.
    public enum Kind: String, CaseIterable, Sendable {
      /// A property that was pending at the end of a run to which no liveness phase can be added.
      case progress
      /// A property that a scenario beyond the fault bound expects to fail.
      case leftOut
      /// A property that some runs leave out, because their strategy could break it without a bug.
      case omitted
      /// A property of the system that the scenario does not check.
      case checked = "unchecked"
      case `case` = "cases"
      /// A property that was vacuous in every run.
      case property = "properties"
      case fact = "facts"
      /// A fact that shares its count with others, as those of a ledger's application do.
      case uncounted
      case message = "messages"
      /// A Byzantine behaviour that no run gave to a node.
      case behaviour = "behaviours"
      /// The panic of a Byzantine node, after which it is silent.
      case attack = "attacks"
      /// A fault that never had an effect.
      case fault = "faults"

      var title: String {
        switch self {
        case .progress: "pending after some runs, but not demanded, because their faults cannot end"
        case .leftOut: "left out, because the scenario expects them to fail"
        case .omitted: "not checked in some runs, which are calm or have a Byzantine client"
        case .checked: "not checked by this scenario"
        case .case: "cases that never ran"
        case .property: "vacuous in every run"
        case .fact: "never emitted by a correct node"
        case .uncounted: "counted together, so some may never have been emitted"
        case .message: "never sent"
        case .behaviour: "never tried"
        case .attack: "attacks cut short, because the Byzantine node itself panicked"
        case .fault: "never had an effect"
        }
      }
    }

    /// Whether any run was simulated.
    package var isMeasured = false
    private var listed: [Kind: Set<String>] = [:]
    private var reached: [Kind: Set<String>] = [:]

    package mutating func add(_ kind: Kind, _ names: [String], areReached: Bool) {
      if areReached {
        reached[kind, default: []].formUnion(names)
      } else {
        listed[kind, default: []].formUnion(names)
      }
    }

    /// The names of a kind that no run has reached, sorted.
    public func unreached(_ kind: Kind) -> [String] {
      let needsRun = ![.checked, .case, .leftOut].contains(kind)
      guard isMeasured || !needsRun else { return [] }
      return listed[kind, default: []].subtracting(reached[kind] ?? []).sorted()
    }

    func all(_ kind: Kind) -> [String] {
      listed[kind, default: []].union(reached[kind] ?? []).sorted()
    }
  }

  /// The name under which a trap in a node is reported.
  public static let trapProperty = "NoTrap"
  /// The name under which a failed audit is reported.
  public static let auditProperty = "Audit"

  public let scenario: String
  /// The fault model of each case.
  public var faultScopes: [FaultScope] = []
  public var strategies: [Strategy] = []
  /// The strategies that cannot be used for the scenario, and the faults that it refuses.
  public var skipped: [(name: String, reason: String)] = []
  /// In the order in which they were found.
  public var violations: [Violation] = []
  /// The reason for the first refused run.
  public var firstRefusal: String?
  public var coverage = Coverage()
  /// The runs that met a pending property only after their duration.
  public var continuedRuns: UInt64 = 0
  /// The runs that have demanded no progress, and the fields that were smaller in them.
  public var reduced: (runs: UInt64, changes: [String]) = (0, [])
  /// The runs whose files were audited.
  public var auditedRuns: UInt64 = 0
  /// The CPU time of the search, without shrinking; nil if the number of runs was given, so that
  /// the report is always the same.
  public var cpuUs: UInt64?
  public var isInterrupted = false
  /// The things that the scenario asks for, and that no run has checked.
  public var gaps: [Requirement] = []
  /// Says which nodes a faulty store has taken out of the properties.
  public var ignoredFacts: String?
  /// The runs to which the hunt has added the pause of a single task, such as a goroutine.
  public var taskPauseRuns: UInt64 = 0
  /// The places at which a task seemed to spin, and had to wait for a paused one.
  public var spinPlaces: Set<String> = []
  /// The bound on progress of the run that came closest to it.
  public var progress: ProgressBound?
  /// The failure of the child process of `--node` that ended the hunt.
  public var childFailure: RuntimeFailure?

  package init(scenario: String) { self.scenario = scenario }

  public var runs: UInt64 { strategies.reduce(0) { $0 + $1.runs } }

  public var requirements: [Requirement] {
    let hasEnded = strategies.contains { $0.runs > $0.reachedLimit + $0.refused }
    let reasons = [
      isInterrupted ? "it was interrupted" : nil, childFailure.map { _ in "your program failed" },
      hasEnded ? nil : "no run came to its end",
    ]
    return violations.filter { $0.verdict != .inconclusive }.map {
      Requirement($0.title, isMet: false)
    }
      + reasons.compactMap { $0.map { Requirement("the hunt", uncheckedBecause: $0) } } + gaps
  }

  /// `violated` or `notFound`; `inconclusive` if something was not checked.
  public var verdict: Verdict { outcome == .unmet ? .violated : isMet ? .notFound : .inconclusive }

  /// Renders the JSON document.
  public func json(exit: Int, diagnostics: [Diagnostic] = []) -> String {
    let violations = violations.jsonObjects {
      [
        "property": $0.property, "verdict": $0.verdict.rawValue, "explanation": $0.explanation,
        "runs": $0.runs, "firstRun": $0.firstRun, "strategy": $0.strategy, "case": $0.caseName,
        "steps": $0.shrinking?.after.steps, "saved": $0.saved, "original": $0.original,
        "replay": $0.replay, "signature": $0.signature, "cause": $0.cause, "needs": $0.needs,
        "replayFailure": $0.replayFailure.unlessNil,
      ]
    }
    let json: JSONObject = [
      "scenario": scenario, "verdict": verdict.rawValue, "runs": runs, "violations": violations,
      "strategies": strategies, "firstRefusal": firstRefusal,
      "skipped": JSONObject(skipped) { ($0.name, $0.reason) },
      "unreached": JSONObject(Coverage.Kind.allCases) { ($0.rawValue, coverage.unreached($0)) },
      "cpuUs": cpuUs, "notChecked": unchecked, "continuedRuns": continuedRuns,
      "faultModel": faultScopes.first, "reducedRuns": reduced.runs, "auditedRuns": auditedRuns,
      "taskPauseRuns": (taskPauseRuns > 0 ? taskPauseRuns : nil).unlessNil,
      "spinPlaces": spinPlaces.sorted().unlessEmpty, "progress": progress.map(\.json).unlessNil,
    ]
    return json.output(of: "hunt", exit: exit, diagnostics: diagnostics)
  }

  /// The whole report, as `--verbose` prints it.
  public var text: String { HuntSummary(self, isVerbose: true).text }
}
