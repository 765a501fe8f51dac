import Simulation
import NocturneKit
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
  /// The signature of the original run's first panic, if it has one. Any other is another bug.
  var panic: String?
  /// The false conjunct of the first run's TLA+ mismatch. With another one, it is another bug.
  var conjunct: String?
  /// The promises that the schedule of a candidate must keep.
  var links: ReliableLinks?
  /// The assumptions that the original run breaks; nil until that is known.
  var brokenAssumptions: Set<String>?
  /// The maximum number of candidates.
  let budget: Int
  /// Called once per candidate, to report progress.
  let advance: () -> Void
  /// The number of candidates so far.
  var count = 0
  /// The number of events after which a candidate is stopped and rejected.
  var maxEvents = UInt64.max
  /// See ``RunRequest/cutsKnownHangsShort``.
  var cutsKnownHangsShort = true
  /// Like ``maxEvents``, until the end of the duration.
  var maxEventsInDuration = UInt64.max
  /// The bound on progress of the original stall. A candidate must stall as long.
  var stallBound = Ticks.zero
  /// Whether shrinking must end now.
  var isStopped: () -> Bool = { Interrupt.isRequested }

  /// Violations after this step are ignored.
  private static let maxViolationStep: UInt64 = 500_000
  /// The lowest `limits.events` that shrinking adds to a saved scenario.
  private static let quickRun: UInt64 = 100_000

  /// Whether another candidate may be run.
  var canContinue: Bool { count < budget && !isStopped() }

  /// Bounds every later candidate by the cost of `original`. A removed fault changes the whole run,
  /// so a candidate may take twice as many events, and 500 more.
  mutating func bound(by original: FailingRun) {
    let record = original.outcome.record
    maxEvents = 2 * record.totalEvents + 500
    if verdict == .presumablyViolated {
      maxEventsInDuration = 2 * record.events + 500
      stallBound = record.progress?.end ?? original.scenario.duration * original.scenario.settle
    }
    brokenAssumptions = original.scenario.brokenAssumptions(with: original.steps)
  }

  /// Runs the unmodified case, and notes its panic. Returns nil unless it violates the property.
  ///
  /// - Parameter time: A time that the duration must include.
  mutating func reproduceFailure(_ scenarioCase: ScenarioCase, until time: Ticks = .zero)
    -> FailingRun?
  {
    guard var scenario = try? scenarioCase.samplingRandomFields(seed: seed).scenario else {
      return nil
    }
    // These fields do not affect the run, and may refer to fields that shrinking removes.
    scenario.removeExpectationsAndDraws()
    scenario.removeCheck(keepsAdversary: scenario.schedule?.injectsMessages == true)
    if let crypto { scenario.chosenCrypto = crypto }
    return reproduceFailure(edited: scenario.lasting(until: time), nil)
  }

  /// Validates a candidate as its saved file would be validated, and runs it.
  mutating func reproduceFailure(edited: Scenario, _ steps: [Schedule.Step]?) -> FailingRun? {
    if let scenario = try? edited.reloaded() { return reproduceFailure(scenario, steps) }
    count += 1
    return nil
  }

  /// Runs a valid candidate. Returns nil unless it violates the property.
  ///
  /// Steps that are not enabled are skipped. If `steps` is nil, the seed decides the event order.
  mutating func reproduceFailure(_ scenario: Scenario, _ steps: [Schedule.Step]?) -> FailingRun? {
    let heals = steps?.contains { $0.action == .heal } ?? false
    let needsHealing =
      verdict == .presumablyViolated || scenario.liveness.map { $0.after == nil } ?? false
    // A schedule that stops before GST cannot show a liveness failure.
    if needsHealing, steps != nil, !heals { return nil }
    guard keepsAssumptions(scenario, steps) else { return nil }
    count += 1
    advance()
    let request = makeRequest(scenario, steps, seed: seed)
    let outcome = simulate(scenario, request)
    let needed = outcome?.record.specs.first?.firstMismatch?.conjunct
    if count == 1 { (panic, conjunct) = (outcome?.panic, needed) }
    guard let outcome, needed == conjunct, outcome.panic == nil || outcome.panic == panic,
      let result = outcome.record.properties.first?.result, result.verdict == verdict,
      let violation = result.violation ?? Self.pendingLivenessViolation(result, outcome.record),
      violation.step < Self.maxViolationStep
    else { return nil }
    if steps != nil, !heals, let links, links.hasDeadlines, links.mayLoseAny,
      !failsOnTime(scenario, request)
    {
      return nil
    }
    if let bound = outcome.record.progress, bound.end < stallBound {
      // Removing the last fault must not shorten the wait.
      var longer = scenario
      longer.settle = (stallBound.microseconds - 1) / bound.base.microseconds + 1
      return reproduceFailure(edited: longer, steps)
    }
    var run = FailingRun(
      scenario: scenario, seed: seed, steps: steps, outcome: outcome,
      verdict: verdict, violation: violation)
    guard steps != nil else { return run }
    run.steps = run.entries.map(\.step)
    // The `heal` step may have been skipped, like any other.
    return needsHealing && !run.continuesAfterGST || !keepsAssumptions(scenario, run.steps)
      ? nil : run
  }

  private func keepsAssumptions(_ scenario: Scenario, _ steps: [Schedule.Step]?) -> Bool {
    brokenAssumptions.map(scenario.brokenAssumptions(with: steps).isSubset) ?? true
  }

  /// Whether a run also fails without any fault. A cluster that stalls like that may be too small
  /// for the protocol, so it does not show the original bug.
  mutating func needsNoFault(_ run: FailingRun) -> Bool {
    var bare = run.scenario
    (bare.faults, bare.chosenLeaders) = ([], [])
    bare.removeDeaths()
    // A `heal` step would drop the messages in flight.
    bare.setSchedule(nil)
    bare.liveness?.after = .zero
    return reproduceFailure(edited: bare, nil) != nil
  }

  /// Whether a schedule also fails if the timers that it leaves out fire on time.
  /// If not, it needs a slow node: say, one that misses the end of its lease. That is another bug.
  private func failsOnTime(_ scenario: Scenario, _ request: RunRequest) -> Bool {
    var request = request
    request.schedule?.firesOverdueTimers = true
    (request.captured, request.isJournalled) = (0..<0, false)
    guard let outcome = simulate(scenario, request, form: "punctual ") else { return false }
    return outcome.record.properties.first?.result.verdict == verdict
      && (outcome.panic == nil || outcome.panic == panic)
  }

  /// Returns a violation for a liveness property that is still pending at the end of the run.
  private static func pendingLivenessViolation(_ result: MonitorResult, _ record: RunRecord)
    -> Violation?
  {
    let end = RunPosition(step: record.events, microseconds: record.virtualUs, node: 0)
    return result.obligation.map { Violation(at: end, $0) }
  }

  func captureTrace(of run: FailingRun) -> [TraceEntry] {
    var request = makeRequest(run.scenario, run.steps, seed: run.seed)
    request.keptEvents = nil
    return simulate(run.scenario, request)?.captured ?? []
  }

  /// Adds `limits.events` if the run would go on for very long after its violation.
  ///
  /// A candidate ends at the violation, but `nocturne run` does not.
  func limitingLength(of run: FailingRun) -> FailingRun {
    let limit = max(maxEvents, Self.quickRun)
    guard verdict == .violated, run.steps == nil || run.continuesAfterGST,
      run.scenario.limits.events > limit
    else { return run }
    // After Ctrl-C there is no time for another run.
    guard isStopped() || wholeLength(of: run, atMost: limit) == nil else { return run }
    var run = run
    run.scenario.limits.events = limit
    return run
  }

  /// Whether `run`, continued to its end, has no more events than `other`. False if unknown.
  func isNoLonger(_ run: FailingRun, than other: FailingRun) -> Bool {
    let length = wholeLength(of: other, atMost: 10 * min(maxEvents, Self.quickRun))
    return length.flatMap { wholeLength(of: run, atMost: $0) } != nil
  }

  /// The number of events of a run that goes on after its violation; nil if it reaches a limit.
  private func wholeLength(of run: FailingRun, atMost limit: UInt64) -> UInt64? {
    var request = makeRequest(run.scenario, run.steps, seed: run.seed)
    (request.property, request.captured, request.isJournalled) = (nil, 0..<0, false)
    (request.maxEvents, request.maxEventsInDuration, request.goal) = (limit, limit, .none)
    return simulate(run.scenario, request, form: "all of ").flatMap {
      $0.record.ending.reachedLimit ? nil : $0.record.events
    }
  }

  private func makeRequest(_ scenario: Scenario, _ steps: [Schedule.Step]?, seed: UInt64)
    -> RunRequest
  {
    var request = RunRequest(
      seed: seed, crypto: crypto ?? scenario.crypto, captured: 1..<Self.maxViolationStep)
    (request.keptEvents, request.cutsKnownHangsShort) = ([], cutsKnownHangsShort)
    (request.maxEvents, request.maxEventsInDuration) = (maxEvents, maxEventsInDuration)
    // A stall has no steps of interest after its duration.
    if maxEventsInDuration < Self.maxViolationStep {
      request.captured = 1..<maxEventsInDuration + 1
    }
    request.isJournalled = true
    request.property = property
    if steps != nil { request.linkGuarantees = links?.guarantees(in: scenario) }
    request.schedule = steps.map { steps in
      var schedule = Schedule(steps)
      schedule.isLenient = true
      schedule.continuesAfterLastStep = schedule.startsLivenessPhase
      return schedule
    }
    return request
  }

  /// - Parameter form: Distinguishes the runs of one candidate after a trap.
  private func simulate(_ scenario: Scenario, _ request: RunRequest, form: String = "")
    -> RunOutcome?
  {
    guard let system = systems[named: scenario.system] else { return nil }
    let name = "\(form)candidate \(count)"
    let label = "\(name) for \(property), with seed \(request.seed)"
    func simulate() -> RunOutcome? {
      Traps.runUnlessKnownToTrap(label) { try? system.run(scenario, request) } ?? nil
    }
    Traps.detectTrapsInForks { _ in _ = simulate() }
    return simulate()
  }
}
