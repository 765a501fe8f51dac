import NocturneSimulation
import NocturneKit
import NocturneOutcomes

/// Decides whether a simplified scenario (a candidate) still shows the failure of an original run.
struct CandidateRunner {
  var rerunner: Rerunner
  /// The seed of the candidates.
  var seed: UInt64
  let symptom: Symptom
  /// The number of events after which a candidate is stopped and rejected.
  var maxEvents: UInt64
  /// See ``RunRequest/cutsKnownHangsShort``.
  var cutsKnownHangsShort = true
  private let original: FailingRun
  /// The assumptions that the original run breaks.
  private let brokenAssumptions: Set<String>
  /// Like ``maxEvents``, until the end of the duration.
  private var maxEventsInDuration = UInt64.max
  /// The bound on progress of the original stall. A candidate must stall as long.
  private var stallBound = Ticks.zero
  /// Whether the original leaves out a timer that is due, as a schedule of the model checker or of
  /// the user may. If not, no candidate does.
  private(set) var leavesOutTimers = false

  /// Violations after this step are ignored.
  private static let maxViolationStep: UInt64 = 500_000
  /// The lowest `limits.events` that shrinking adds to a saved scenario.
  private static let quickRun: UInt64 = 100_000

  var property: String { symptom.property }
  private var verdict: Verdict { symptom.verdict }

  /// Bounds every candidate by the cost of `original`. A removed fault changes the whole run, so a
  /// candidate may take twice as many events, and 500 more.
  init(for original: FailingRun, _ rerunner: Rerunner) {
    self.original = original
    self.rerunner = rerunner
    self.rerunner.endsAtBrokenRun = false
    let record = original.outcome.record
    seed = record.seed
    symptom = original.symptom
    maxEvents = 2 * record.totalEvents + 500
    brokenAssumptions = original.scenario.brokenAssumptions(with: original.steps)
    if verdict == .presumablyViolated {
      maxEventsInDuration = 2 * record.events + 500
      stallBound = record.progress?.end ?? original.scenario.duration * original.scenario.settle
    }
    guard let steps = original.steps else { return }
    let request = makeRequest(original.scenario, steps, seed: seed)
    let onTime = rerunner.run(original.scenario, request, for: "on time").flatMap {
      FailingRun(original.scenario, $0, showing: symptom)
    }
    leavesOutTimers = onTime?.needsUnscriptedTimer ?? true
  }

  /// Runs the unmodified case until it fails, and keeps its steps. Returns nil if it does not fail.
  ///
  /// - Parameters:
  ///   - crypto: Overrides the scenario's signature mode, if set.
  ///   - time: A time that the duration must include.
  static func originalRun(
    of scenarioCase: ScenarioCase, seed: UInt64, crypto: CryptoMode? = nil,
    failing property: String,
    as verdict: Verdict = .violated, until time: Ticks = .zero, _ rerunner: inout Rerunner
  ) -> FailingRun? {
    guard var edited = try? scenarioCase.samplingRandomFields(seed: seed).scenario else {
      return nil
    }
    // These fields do not affect the run, and may refer to fields that shrinking removes.
    edited.removeExpectationsAndDraws()
    edited.removeCheck(keepsAdversary: edited.schedule?.injectsMessages == true)
    if let crypto { edited.chosenCrypto = crypto }
    guard let scenario = try? edited.lasting(until: time).reloaded() else { return nil }
    let request = journalledRequest(scenario, seed: seed, property)
    let run = rerunner.search(scenario, request, seeds: [seed]) { outcome in
      outcome.record.symptoms.first.flatMap { FailingRun(scenario, outcome, showing: $0) }
    }
    guard var run, run.verdict == verdict, run.violation.step < maxViolationStep else { return nil }
    // A hunt has noted which of its file's faults are those of the scenario.
    run.keptFaults =
      scenarioCase.scenario.bug != nil
      ? scenarioCase.scenario.keptFaults
      : FaultReliance(
        of: property, in: scenario, drawnFrom: scenarioCase, .init(seed: seed, crypto: .ideal),
        rerunner.executor)?
        .faults(among: scenario.faultItems) ?? []
    return run.withOwnSchedule
  }

  /// Validates a candidate as its saved file would be validated, and runs it.
  mutating func reproduceFailure(
    edited: Scenario, _ steps: [Schedule.Step]?, seeds: [UInt64]? = nil
  ) -> FailingRun? {
    if let scenario = try? edited.reloaded() {
      return reproduceFailure(scenario, steps, seeds: seeds)
    }
    rerunner.count += 1
    return nil
  }

  /// Runs a valid candidate. Returns nil unless it shows the symptom.
  ///
  /// - Parameters:
  ///   - steps: Those that are not enabled are skipped. If nil, the seed decides the event order.
  ///   - seeds: The seeds to try in place of ``seed``.
  mutating func reproduceFailure(
    _ scenario: Scenario, _ steps: [Schedule.Step]?, seeds: [UInt64]? = nil
  ) -> FailingRun? {
    let heals = steps?.contains { $0.action == .heal } ?? false
    let needsHealing =
      verdict == .presumablyViolated || scenario.liveness.map { $0.after == nil } ?? false
    // A schedule that stops before GST cannot show a liveness failure.
    if needsHealing, steps != nil, !heals { return nil }
    guard keepsAssumptions(scenario, steps) else { return nil }
    let request = makeRequest(scenario, steps, seed: seed)
    let seeds = seeds ?? [seed]
    guard
      var run = rerunner.find(symptom, in: scenario, request, seeds: seeds, where: addsNoFailure)
    else { return nil }
    if let bound = run.outcome.record.progress, bound.end < stallBound {
      // Removing the last fault must not shorten the wait.
      var longer = scenario
      longer.settle = (stallBound.microseconds - 1) / bound.base.microseconds + 1
      return reproduceFailure(edited: longer, steps, seeds: Array(seeds.drop { $0 != run.seed }))
    }
    guard let steps else { return run }
    run.takePerformedSteps()
    if let fewer = run.steps, fewer.count < steps.count {
      // Without the other steps, further timers may fire.
      return reproduceFailure(scenario, fewer, seeds: [run.seed])
    }
    // The `heal` step may have been skipped, like any other.
    let isWhole = run.continuesAfterGST || !needsHealing
    return isWhole && keepsAssumptions(scenario, run.steps) && !run.needsUnscriptedTimer
      ? run : nil
  }

  /// Returns the run without the faults that other seeds can do without.
  mutating func removingFaults(from run: FailingRun, furtherSeeds: Int) -> FailingRun {
    let request = makeRequest(run.scenario, nil, seed: run.seed)
    var pass = FaultPass(symptom, in: run.scenario, request, rerunner)
    pass.kept = original.keptFaults
    pass.isAllowed = { [self] milder in
      addsNoFailure(milder) && keepsAssumptions(milder.scenario, nil)
        && milder.outcome.record.progress?.end ?? .never >= stallBound
    }
    pass.removeKinds(furtherSeeds: furtherSeeds)
    pass.removeSingleFaults(furtherSeeds: furtherSeeds)
    rerunner = pass.rerunner
    return pass.mildest ?? run
  }

  /// A panic or a false conjunct that the original run lacks would point the reader to another bug.
  private func addsNoFailure(_ run: FailingRun) -> Bool {
    func conjunct(_ run: FailingRun) -> String? {
      run.outcome.record.specs.first?.firstMismatch?.conjunct
    }
    return [nil, original.outcome.panic].contains(run.outcome.panic)
      && conjunct(run) == conjunct(original) && run.violation.step < Self.maxViolationStep
  }

  private func keepsAssumptions(_ scenario: Scenario, _ steps: [Schedule.Step]?) -> Bool {
    scenario.has(original.keptFaults)
      && scenario.brokenAssumptions(with: steps).isSubset(of: brokenAssumptions)
  }

  func captureTrace(of run: FailingRun) -> [TraceEntry] {
    var request = makeRequest(run.scenario, run.steps, seed: run.seed)
    request.keptEvents = nil
    return rerunner.run(run.scenario, request, for: "trace")?.captured ?? []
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
    guard rerunner.isStopped() || wholeLength(of: run, atMost: limit) == nil else { return run }
    var run = run
    run.scenario.limits.events = limit
    return run
  }

  /// The number of events of a run that goes on after its violation; nil if it reaches a limit.
  private func wholeLength(of run: FailingRun, atMost limit: UInt64) -> UInt64? {
    var request = makeRequest(run.scenario, run.steps, seed: run.seed)
    request.property = nil
    request.captured = 0..<0
    request.isJournalled = false
    request.maxEvents = limit
    request.maxEventsInDuration = limit
    request.goal = .none
    return rerunner.run(run.scenario, request, for: "whole length \(limit)").flatMap {
      $0.record.ending.reachedLimit ? nil : $0.record.events
    }
  }

  /// A request that keeps the steps of a run, until it violates the property.
  private static func journalledRequest(_ scenario: Scenario, seed: UInt64, _ property: String)
    -> RunRequest
  {
    var request = RunRequest(seed: seed, crypto: scenario.crypto, captured: 1..<maxViolationStep)
    request.keptEvents = []
    request.isJournalled = true
    request.property = property
    request.cutsKnownHangsShort = true
    return request
  }

  private func makeRequest(_ scenario: Scenario, _ steps: [Schedule.Step]?, seed: UInt64)
    -> RunRequest
  {
    var request = Self.journalledRequest(scenario, seed: seed, property)
    request.cutsKnownHangsShort = cutsKnownHangsShort
    request.maxEvents = maxEvents
    request.maxEventsInDuration = maxEventsInDuration
    // A stall has no steps of interest after its duration.
    if maxEventsInDuration < Self.maxViolationStep {
      request.captured = 1..<maxEventsInDuration + 1
    }
    request.schedule = steps.map { steps in
      var schedule = Schedule(steps)
      schedule.makeLenient(under: scenario.faultModel)
      schedule.firesOverdueTimers = !leavesOutTimers
      schedule.continuesAfterLastStep = schedule.startsLivenessPhase
      return schedule
    }
    return request
  }
}
