import Simulation
import NocturneKit
import Diagnostics
import Host
import Outcomes

/// Runs simplified scenarios (candidates) for the shrinker, to see whether they still fail.
struct CandidateRunner {
  let systems: Registry<SystemEntry>
  var seed: UInt64
  /// Overrides the scenario's signature mode, if set.
  let crypto: CryptoMode?
  /// The property that has to be violated.
  let property: String
  /// The verdict that a candidate must have: `violated` or `presumablyViolated`.
  var verdict = Verdict.violated
  /// The maximum number of candidates.
  let budget: Int
  /// Called once per candidate, to report progress.
  let advance: () -> Void
  /// Whether a liveness property that is pending at the end counts as failed, even without GST.
  var acceptsOpenEnd = false
  /// The number of candidates so far.
  var count = 0

  /// Violations after this step are ignored.
  private static let maxViolationStep: UInt64 = 500_000

  /// Whether another candidate may be run.
  var canContinue: Bool { count < budget && !Interrupt.isRequested }

  /// Runs the unmodified case. Returns nil unless it violates the property.
  mutating func reproduceFailure(_ scenario: ScenarioCase) -> FailingRun? {
    let drawn = try? scenario.samplingRandomFields(seed: seed, listsSettings: true)
    guard var document = drawn?.document else { return nil }
    // These fields do not affect the run, and may refer to fields that shrinking removes.
    document.removeExpectations()
    for field in ["check", "canary", "draw"] { document.removeField(field) }
    return reproduceFailure(document, nil)
  }

  /// Runs a candidate. Returns nil unless it violates the property.
  ///
  /// Steps that are not enabled are skipped. If `steps` is nil, the seed decides the event order.
  mutating func reproduceFailure(_ document: ScenarioDocument, _ steps: [Schedule.Step]?)
    -> FailingRun?
  {
    guard let scenario = Self.parseScenario(document, systems) else {
      count += 1
      return nil
    }
    return reproduceFailure(document, scenario, steps)
  }

  /// Parses a single-case scenario. Returns nil if it is invalid.
  static func parseScenario(_ document: ScenarioDocument, _ systems: Registry<SystemEntry>)
    -> ScenarioCase?
  {
    let file = ScenarioFile.load(
      SourceText(name: "candidate", text: document.yaml), systems: systems.schemas)
    return file.cases.count == 1 ? file.cases[0] : nil
  }

  /// Runs a candidate that is already loaded as `scenario`.
  mutating func reproduceFailure(
    _ document: ScenarioDocument, _ scenario: ScenarioCase, _ steps: [Schedule.Step]?
  ) -> FailingRun? {
    let heals = steps?.contains { $0.action == .heal } ?? false
    let needsHealing =
      verdict == .presumablyViolated || scenario.scenario.liveness.map { $0.after == nil } ?? false
    // A schedule that stops before GST cannot show a liveness failure.
    if needsHealing, steps != nil, !heals, !acceptsOpenEnd { return nil }
    count += 1
    advance()
    guard let outcome = simulateCandidate(scenario, steps, seed: seed, keepsEvents: false),
      let result = outcome.record.properties.first?.result, result.verdict == verdict,
      let violation = result.violation ?? Self.pendingLivenessViolation(result, outcome.record),
      violation.step < Self.maxViolationStep
    else { return nil }
    var run = FailingRun(
      document: document, scenario: scenario, seed: seed, steps: steps, outcome: outcome,
      verdict: verdict, violation: violation)
    if steps != nil { run.steps = run.entries.map(\.step) }
    return run
  }

  /// Returns a violation for a liveness property that is still pending at the end of the run.
  private static func pendingLivenessViolation(_ result: MonitorResult, _ record: RunRecord)
    -> Violation?
  {
    let end = RunPosition(step: record.events, microseconds: record.virtualUs, node: 0)
    return result.obligation.map { Violation(at: end, $0) }
  }

  func captureTrace(of run: FailingRun) -> [TraceEntry] {
    simulateCandidate(run.scenario, run.steps, seed: run.seed, keepsEvents: true)?.captured ?? []
  }

  private func simulateCandidate(
    _ scenario: ScenarioCase, _ steps: [Schedule.Step]?, seed: UInt64, keepsEvents: Bool
  ) -> RunOutcome? {
    guard let system = systems[named: scenario.scenario.system] else {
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
      Traps.runUnlessKnownToTrap(label) { try? system.run(scenario.scenario, request) } ?? nil
    }
    Traps.detectTrapsInForks { _ in _ = simulate() }
    return simulate()
  }
}
