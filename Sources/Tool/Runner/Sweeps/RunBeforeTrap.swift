import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneSimulation

// A trap takes the record of its run with it. So the run is made again, and ends one event earlier.

extension RuntimeFailure {
  /// Repeats a run that trapped in a fork, to find the event that the node was handling.
  init(locatingIn seed: UInt64, _ crypto: CryptoMode, run: (RunRequest) -> Void) {
    let bytes = Traps.lastRecordBeforeTrap { record in
      var request = RunRequest(seed: seed, crypto: crypto, captured: 1..<UInt64.max)
      request.onEvent = { record($0.canonicalBytes) }
      run(request)
    }
    self.init(seed: seed, event: try? TraceEntry(canonicalBytes: bytes ?? []))
  }
}

extension RunRequest {
  /// The same request up to the last event before a trap; nil if that is not known.
  fileprivate func ending(before trap: RuntimeFailure) -> RunRequest? {
    guard trap.child == nil, let step = trap.event?.step, step > 1 else { return nil }
    var request = self
    request.maxEvents = min(maxEvents, step - 1)
    return request
  }
}

extension RunOutcome {
  /// Drops the verdicts that the rest of the run might have changed.
  fileprivate var endedByTrap: RunOutcome {
    var outcome = self
    outcome.record.ending = .nodeFailure
    outcome.record.measured.standstill = nil
    outcome.record.properties.removeAll { $0.result.verdict != .violated }
    return outcome
  }
}

extension SeedRunner {
  /// Returns the part of a run that came before its trap; nil if it has none.
  func outcome(of request: RunRequest, before trap: RuntimeFailure) -> RunOutcome? {
    guard let request = request.ending(before: trap) else { return nil }
    return try? runUnlessKnownToTrap(request: request, labelSuffix: "  # before its trap")?
      .endedByTrap
  }
}

extension SeedSweep {
  /// Returns the part of a seed that came before its trap; nil if it has none.
  func record(before trap: RuntimeFailure) -> RunRecord? {
    if Interrupt.isRequested { return nil }
    return run.outcome(of: RunRequest(seed: trap.seed, crypto: crypto), before: trap)?.record
  }
}

extension LoadedScenario {
  /// Makes a run. A trap is no error if a violation has come before it.
  package func runUpToTrap(_ scenarioCase: ScenarioCase, _ request: RunRequest) throws(RunFailure)
    -> (outcome: RunOutcome, trap: RuntimeFailure?)
  {
    do { return (try run(scenarioCase, request), nil) } catch {
      guard case .trap(let trap) = error,
        let outcome = makeSeedRunner(scenarioCase).outcome(of: request, before: trap),
        !outcome.record.properties.isEmpty
      else { throw error }
      return (outcome, trap)
    }
  }
}

extension HuntSimulator {
  /// Returns the run with the violations that came before its trap. It forks, so it must be called
  /// while no other thread is at work.
  func addingViolations(beforeTrapIn run: HuntedRun) -> HuntedRun {
    guard let scenario = run.scenario, let seed = run.trappedSeed else { return run }
    var whole = request(for: scenario, seed: seed)
    whole.goal = .allVerdicts
    let rerunner = rerunner(for: scenario, purpose: "before its trap")
    let trap = RuntimeFailure(locatingIn: seed, whole.crypto) { request in
      _ = try? rerunner.system.run(scenario, request)
    }
    guard let request = whole.ending(before: trap),
      let outcome = rerunner.run(scenario, request, for: "its violations")
    else { return run }
    let before = read(.success(outcome.endedByTrap), of: scenario, request, run.strategy)
    var both = run
    both.record = before.record
    both.savedScenarios = before.savedScenarios
    both.violations = before.violations + run.violations
    return both
  }
}
