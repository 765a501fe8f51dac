import Cryptography
import Diagnostics
import Faults
import Host
import Outcomes
import Registration
import Scenarios
import Simulation
import TemporalLogic

/// Runs the shrinker's candidates within a budget.
struct CandidateRunner {
  let systems: [SystemEntry]
  var seed: UInt64
  /// Overrides the scenario's signature mode, if set.
  let crypto: CryptoMode?
  /// The property that has to be violated.
  let property: String
  /// The verdict that a candidate must have: `violated` or `presumablyViolated`.
  let verdict: Verdict
  /// The maximum number of candidates.
  let budget: Int
  /// Called once per candidate, to report progress.
  let advance: () -> Void
  /// Whether an obligation that is open after the last step counts as a failure, even without GST.
  var acceptsOpenEnd = false
  /// The number of candidates so far.
  var count = 0

  /// Violations after this step are ignored.
  private static let maxViolationStep: UInt64 = 500_000

  init(
    systems: [SystemEntry], seed: UInt64, crypto: CryptoMode?, property: String,
    verdict: Verdict = .violated, budget: Int, advance: @escaping () -> Void
  ) {
    self.systems = systems
    self.seed = seed
    self.crypto = crypto
    self.property = property
    self.verdict = verdict
    self.budget = budget
    self.advance = advance
  }

  /// Whether another candidate may be run.
  var canContinue: Bool { count < budget && !Interrupt.isRequested }

  /// Runs a case as it is; nil unless it violates the property.
  mutating func run(_ scenario: ScenarioCase) -> FailingRun? {
    let drawn = try? scenario.applyingDraws(seed: seed, listsSettings: true)
    guard var document = drawn?.document else { return nil }
    // These fields do not affect the run, and may refer to fields that shrinking removes.
    for field in ["expect", "check", "canary", "draw"] { document.remove(field) }
    return run(document, nil)
  }

  /// Runs a candidate; returns nil unless it violates the property.
  ///
  /// Steps whose input is not pending are skipped. With nil `steps`, the run is not scripted.
  mutating func run(_ document: ScenarioDocument, _ steps: [Schedule.Step]?) -> FailingRun? {
    guard let scenario = Self.read(document, systems) else {
      count += 1
      return nil
    }
    return run(document, scenario, steps)
  }

  /// The case of a document; nil if it is not valid.
  static func read(_ document: ScenarioDocument, _ systems: [SystemEntry]) -> ScenarioCase? {
    let file = ScenarioFile.load(
      SourceText(name: "candidate", text: document.yaml), systems: systems.map(\.schema))
    return file.cases.count == 1 ? file.cases[0] : nil
  }

  /// Runs a candidate that is already loaded as `scenario`.
  mutating func run(
    _ document: ScenarioDocument, _ scenario: ScenarioCase, _ steps: [Schedule.Step]?
  ) -> FailingRun? {
    let heals = steps?.contains { $0.action == .heal } ?? false
    let needsHealing =
      verdict == .presumablyViolated || scenario.scenario.liveness.map { $0.after == nil } ?? false
    // A schedule that stops before GST cannot show a liveness failure.
    if needsHealing, steps != nil, !heals, !acceptsOpenEnd { return nil }
    count += 1
    advance()
    guard let outcome = outcome(scenario, steps, seed: seed, keepsEvents: false),
      let result = outcome.record.properties.first?.result, result.verdict == verdict,
      let violation = result.violation ?? Self.openObligation(result, outcome.record),
      violation.step < Self.maxViolationStep
    else { return nil }
    var run = FailingRun(
      document: document, scenario: scenario, seed: seed, steps: steps, outcome: outcome,
      verdict: verdict, violation: violation)
    if steps != nil { run.steps = run.entries.map(\.step) }
    return run
  }

  /// Converts the obligation that is open at the end of a run into a violation.
  private static func openObligation(_ result: MonitorResult, _ record: RunRecord) -> Violation? {
    let end = RunPosition(step: record.events, microseconds: record.virtualUs, node: 0)
    return result.obligation.map { Violation(at: end, $0) }
  }

  /// Repeats a run to capture its trace.
  func events(of run: FailingRun) -> [TraceEntry] {
    outcome(run.scenario, run.steps, seed: run.seed, keepsEvents: true)?.captured ?? []
  }

  private func outcome(
    _ scenario: ScenarioCase, _ steps: [Schedule.Step]?, seed: UInt64, keepsEvents: Bool
  ) -> RunOutcome? {
    guard let system = systems.first(where: { $0.schema.name == scenario.scenario.system }) else {
      return nil
    }
    var request = RunRequest(
      seed: seed, crypto: crypto ?? scenario.scenario.crypto, captured: 1..<Self.maxViolationStep)
    request.keptEvents = keepsEvents ? nil : []
    request.isJournalled = true
    request.property = property
    request.schedule = steps.map { steps in
      var schedule = Schedule(steps)
      schedule.isLenient = true
      schedule.continuesAfterLastStep = schedule.startsLivenessPhase
      return schedule
    }
    let label = "candidate \(count) for \(property), with seed \(seed)"
    func simulate() -> RunOutcome? {
      Traps.unlessTrapped(label) { try? system.run(scenario.scenario, request) } ?? nil
    }
    Traps.probe { _ in _ = simulate() }
    return simulate()
  }
}
