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
  /// Whether the original run is still pending if it goes on for much longer.
  var isStuck: Bool { stallLength == RunEnd.certainStall }
  /// How long a candidate must stay pending, as a multiple of its time scale; nil for no test.
  var stallLength: UInt64?
  /// A longer time for which a candidate must stay pending, whatever its own time scale is.
  private(set) var stallTime = Ticks.zero
  /// The duration of the original stall, if candidates are shorter. They must stall as long.
  var stallDuration: Ticks?
  /// Whether shrinking must end now.
  var isStopped: () -> Bool = { Interrupt.isRequested }

  /// Violations after this step are ignored.
  private static let maxViolationStep: UInt64 = 500_000
  /// The lowest `limits.events` that shrinking adds to a saved scenario.
  private static let quickRun: UInt64 = 100_000

  /// The most events of a run that only shows whether a stall ends. A stuck node may poll for ever.
  static let maxLengthenedEvents: UInt64 = 40_000

  /// Whether another candidate may be run.
  var canContinue: Bool { count < budget && !isStopped() }

  /// Bounds every later candidate by the cost of `original`. A removed fault changes the whole run,
  /// so a candidate may take twice as many events, and 500 more.
  mutating func bound(by original: FailingRun) {
    maxEvents = 2 * max(original.outcome.record.events, original.violation.step) + 500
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
    var request = makeRequest(scenario, steps, seed: seed)
    var outcome = simulate(scenario, request)
    if verdict == .presumablyViolated, maxEvents < .max, let record = outcome?.record,
      record.ending == .duration,
      [verdict, .inconclusive].contains(record.properties.first?.result.verdict)
    {
      // The simulator runs past `duration` to see late answers. `maxEvents` may have stopped it
      // too early, so repeat the run without that bound.
      request.maxEvents = .max
      outcome = simulate(scenario, request)
    }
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
    if let stallDuration, scenario.duration < stallDuration {
      guard stalls(scenario, request, until: stallDuration) else { return nil }
    }
    if verdict == .presumablyViolated {
      if count == 1 {
        measureStall(scenario, request, outcome.record)
      } else if let stallLength, recovers(scenario, request, outcome.record, within: stallLength) {
        return nil
      }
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
    bare.removeFaults()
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

  /// Finds out how long the original run stays pending. A candidate must stay so as long.
  private mutating func measureStall(_ scenario: Scenario, _ request: RunRequest, _ run: RunRecord)
  {
    // `run` calls a shorter stall undecided.
    let recovers = recovers(scenario, request, run, within: RunEnd.certainStall)
    stallLength = recovers ? RunEnd.shortestStall - 1 : RunEnd.certainStall
    if recovers || run.events >= Self.maxLengthenedEvents { return }
    let scale = scenario.timeScale(after: run)
    let extra = scale * RunEnd.certainStall
    if laterRun(scenario, request, after: extra, atMost: Self.maxLengthenedEvents)?.ending == .quiet
    {
      // No delay explains a stall at rest.
      stallTime = scale * RunEnd.longest
    } else if scale > scenario.duration {
      // Removing a long outage must not shorten the test.
      stallTime = extra
    }
  }

  /// Whether a pending run is only slow. A stall must not shrink to such a run.
  private func recovers(
    _ scenario: Scenario, _ request: RunRequest, _ run: RunRecord, within length: UInt64
  ) -> Bool {
    guard run.events < Self.maxLengthenedEvents, let pending = run.properties.first?.result else {
      return false
    }
    let scale = scenario.timeScale(after: run)
    func record(after extra: Ticks) -> RunRecord? {
      let later = laterRun(scenario, request, after: extra, atMost: Self.maxLengthenedEvents)
      // A run that reaches the limit has no verdict, even if it has recovered long before.
      guard let later, later.ending == .eventLimit, Ticks(later.virtualUs / 2) > scenario.duration
      else { return later }
      let half = Ticks(later.virtualUs / 2) - scenario.duration
      return laterRun(scenario, request, after: half, atMost: Self.maxLengthenedEvents)
    }
    func passes(_ later: RunRecord?, at scale: Ticks) -> Bool {
      guard let later else { return false }
      if later.hasMadeProgress(later.properties.first) { return true }
      guard let slower = later.timeScale(beyond: scale) else { return false }
      return passes(record(after: slower * length), at: slower)
    }
    let longer = record(after: scale * length)
    if passes(longer, at: scale) { return true }
    guard let last = longer?.properties.first?.result else { return false }
    // Requests that were only in flight at the end are met early, so the later part decides.
    if last.isMoving(since: pending, runLength: scale.microseconds),
      let middle = record(after: scale * (length / 4))?.properties.first?.result,
      last.isMoving(since: middle, runLength: scale.microseconds)
    {
      return true
    }
    return stallTime > scale * length && last.verdict == verdict
      && passes(record(after: stallTime), at: Ticks(stallTime.microseconds / length))
  }

  private func stalls(_ scenario: Scenario, _ request: RunRequest, until end: Ticks) -> Bool {
    laterRun(scenario, request, after: end - scenario.duration, atMost: 2 * maxEvents)?
      .properties.first?.result.verdict == verdict
  }

  private func laterRun(
    _ scenario: Scenario, _ request: RunRequest, after extra: Ticks, atMost maxEvents: UInt64
  ) -> RunRecord? {
    var (longer, request) = (scenario, request)
    longer.lengthen(by: extra)
    (request.captured, request.isJournalled, request.maxEvents) = (0..<0, false, maxEvents)
    return (try? longer.validated()).flatMap { simulate($0, request, form: "longer ") }?.record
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
    request.maxEvents = limit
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
    request.maxEvents = maxEvents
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
