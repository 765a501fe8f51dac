import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

// Finds the failures of a run.
extension HuntedRun {
  /// Makes a run.
  init(of scenario: Scenario, _ request: RunRequest, _ strategy: HuntStrategy, _ executor: Executor)
  {
    self.init(executor.attempt(scenario, request), of: scenario, request, strategy, executor)
  }

  init(_ broken: Rerunner.BrokenRun, _ executor: Executor) {
    self.init(.failure(broken.breakdown), of: broken.scenario, broken.request, .swarm, executor)
  }

  init(
    _ attempt: Executor.Attempt, of scenario: Scenario, _ request: RunRequest,
    _ strategy: HuntStrategy, _ executor: Executor
  ) {
    self.init(strategy: strategy, scenario: scenario, known: executor.known)
    var whole: Failure.Run = Failure.Run(scenario, request, executor)
    whole.scenario.loadedFiles = (try? attempt.get())?.loadedFiles ?? []
    switch attempt {
    case .success(let outcome): read(outcome, of: whole, request, executor)
    case .failure(.trap):
      failures = [.trap(in: whole)]
      trappedSeed = request.seed
    case .failure(.child(let failure)):
      let verdict: Verdict = failure.child?.kind == .timedOut ? .inconclusive : .violated
      let symptom: Symptom = Symptom(property: RuntimeFailure.property, verdict: verdict)
      failures = [Failure(symptom, explanation: "\(failure)", in: whole)]
      childFailure = failure
    case .failure(.schedule), .failure(.stopped): break
    }
  }

  private mutating func read(
    _ outcome: RunOutcome, of whole: Failure.Run, _ request: RunRequest, _ executor: Executor
  ) {
    func demandsProgress(_ property: String) -> Bool {
      executor.system.demandsProgress(by: property, in: whole.scenario)
    }
    record = outcome.record
    record?.properties.removeAll { executor.leftOut.contains($0.name) }
    // Most systems and most runs never meet a spoilt signature.
    record?.properties.removeAll {
      $0.name == SignaturesVerified.property && $0.result.verdict == .vacuous
    }
    excuseByzantinePanic(in: outcome)
    endAtKnownPanic(in: outcome, demandsProgress: demandsProgress)
    work = outcome.record.work(in: executor.system.schema)
    if let reason = busyWait {
      let symptom: Symptom = Symptom(
        property: Panic.property, verdict: .inconclusive,
        signature: "a busy loop that may only wait")
      let explanation: String = reason + ". If it does, let the loop sleep or block."
      failures.append(Failure(symptom, explanation: explanation, in: whole))
    }
    for property in record?.properties ?? [] {
      guard let symptom = Symptom(of: property.name, property.result) else { continue }
      failures.append(failure(symptom, property.result, in: whole, request, executor))
    }
    if !hasNewSymptom, !endsAtKnownPanic, let record, record.progress?.isMet == false {
      undecided = record.properties.filter {
        $0.result.verdict == .inconclusive && $0.result != .lacksLivenessPhase
          && $0.result.doubt == nil
      }.map(\.name)
    }
    // Unanswered requests are a part of the stall of a user's property.
    if failures.contains(where: {
      $0.property != RequestWaits.property && demandsProgress($0.property)
    }),
      failures.count > 1
    {
      excuseUnansweredRequests()
    }
  }

  private func failure(
    _ symptom: Symptom, _ result: MonitorResult, in whole: Failure.Run, _ request: RunRequest,
    _ executor: Executor
  ) -> Failure {
    // With all its properties, the file is the same run.
    var failure: Failure = Failure(symptom, explanation: result.explanation, in: whole)
    failure.lacksAnswers = lacksAnswers
    guard let scenario = whole.scenario.showing(symptom, result, request, executor) else {
      return failure
    }
    var alone: Failure.Run = whole
    alone.scenario = scenario
    if symptom.property != RuntimeFailure.property {
      alone.scenario.chosenProperties =
        [symptom.property] + unbrokenSafetyProperties(in: whole.scenario, executor)
    }
    alone.scenario.asksForCoverage = false
    failure.take(alone, result, of: executor.system)
    failure.record = record
    return failure
  }

  /// A saved file checks these too, because a fix may break them. Whether progress is due depends
  /// on the strategy, and each broken property gets its own file.
  private func unbrokenSafetyProperties(in scenario: Scenario, _ executor: Executor) -> [String] {
    let system = executor.system.variant(for: scenario)
    let broken: [String] = record?.symptoms.map(\.property) ?? []
    return scenario.properties.filter { name in
      let demand: ProgressDemand = system.demand(scenario, name)
      return !demand.isLiveness && !demand.awaitsHealing
        && (name != SignaturesVerified.property || result(of: name) != nil)
        && !(broken + executor.leftOut + system.schema.requiredProperties).contains(name)
        && !name.hasPrefix(SpecResult.propertyPrefix)
    }
  }

  /// Describes its trap, and adds the earlier violations. It forks, so no other thread may work.
  mutating func examineTrap(_ executor: Executor) {
    guard let scenario, let seed = trappedSeed else { return }
    var request: RunRequest = executor.request(for: scenario, seed: seed)
    request.goal = .allVerdicts
    let trap: RuntimeFailure = executor.locateTrap(in: scenario, request)
    guard let outcome = executor.outcome(of: scenario, request, endingAt: trap) else {
      return failures = [.trap(in: failures.first?.run, explanation: trap.explanation)]
    }
    let before: HuntedRun = HuntedRun(.success(outcome), of: scenario, request, strategy, executor)
    record = before.record
    failures = before.failures
  }

  /// Repeats the run with real signatures, and audits its files, unless there is nothing to audit.
  mutating func audit(by auditor: HuntOptions.Auditor, _ executor: Executor) {
    guard !hasNewSymptom, let scenario, let record, !scenario.cluster.isUnsafe,
      let export = executor.system.variant(for: scenario).export, export.name == auditor.export
    else { return }
    var request: RunRequest = RunRequest(seed: record.seed, crypto: .memo)
    request.export = export
    let attempt: Executor.Attempt = executor.part("audit").attempt(scenario, request)
    let again: HuntedRun = HuntedRun(attempt, of: scenario, request, strategy, executor)
    // The hunt has excused the failures that the first run had too.
    let excused: [String] = record.symptoms.map(\.property)
    var found: [Failure] = again.failures.filter { !excused.contains($0.property) }
    if found.isEmpty {
      guard case .files(let files) = (try? attempt.get())?.exported else { return }
      if let reason = auditor.failure(files) {
        var failure: Failure = Failure(
          Symptom(property: HuntReport.auditProperty), explanation: reason,
          in: Failure.Run(scenario, request, executor))
        failure.lacksAnswers = again.lacksAnswers
        failure.advice = "The run passes, but 'audit' refuses the files of 'run --\(export.name)'."
        found = [failure]
      }
    }
    // A milder run would have simulated signatures.
    for index in found.indices { found[index].record = nil }
    failures += found
    isAudited = true
  }
}

extension Scenario {
  /// Returns a scenario that still fails if only this property is checked; nil if there is none.
  ///
  /// A violation after `duration` may have come only because another property kept the run going.
  /// The saved file then needs a longer duration, which may shift the load.
  fileprivate func showing(
    _ symptom: Symptom, _ result: MonitorResult, _ original: RunRequest, _ executor: Executor
  ) -> Scenario? {
    let time: Ticks = Ticks(result.violation?.microseconds ?? 0)
    // A trap may be in the monitor of another property.
    if time <= duration, symptom.property != RuntimeFailure.property { return self }
    var request: RunRequest = original.looking(for: symptom)
    request.maxEventsInDuration = .max
    return ([self] + (time > duration ? [lasting(until: time)] : [])).first { scenario in
      let attempt = executor.part("alone for \(scenario.duration)").attempt(scenario, request)
      return (try? attempt.get())?.record.symptoms.contains(symptom) == true
    }
  }
}
