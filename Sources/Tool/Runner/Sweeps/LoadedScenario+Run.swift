import NocturneKit
import NocturneOutcomes
import NocturneTraces

// The runs of a case as it is written. Each seed draws the case's random fields (`draw:`).
extension LoadedScenario {
  /// `more` holds the overrides that the case has besides those of the command line.
  func executor(for scenarioCase: ScenarioCase, with more: [Setting] = []) -> Executor {
    var executor: Executor = Executor(
      system(of: scenarioCase.scenario), subject: replayCommand(scenarioCase, seed: nil, with: more)
    )
    executor.crypto = crypto
    executor.known = known
    executor.caseName = hasSingleCase ? nil : scenarioCase.name
    return executor
  }

  package func run(
    _ scenarioCase: ScenarioCase, seed: UInt64, captured: Range<UInt64> = 0..<0,
    until: UInt64? = nil, form: TraceFormat? = nil
  ) throws(RunFailure) -> RunOutcome {
    var request: RunRequest = RunRequest(
      seed: seed, crypto: cryptoMode(of: scenarioCase.scenario), captured: captured)
    request.until = until
    request.keepDetails(for: form)
    request.isJournalled = captured.lowerBound == 1
    return try run(scenarioCase, request)
  }

  package func run(_ scenarioCase: ScenarioCase, _ request: RunRequest) throws(RunFailure)
    -> RunOutcome
  {
    let executor: Executor = executor(for: scenarioCase)
    var trap: RuntimeFailure
    do {
      if let outcome = try executor.run(scenarioCase, request, path: path) { return outcome }
      trap = try executor.locateTrap(in: scenarioCase, request)
    } catch {
      guard case .trap(let failure) = error else { throw error }
      trap = failure
    }
    trap.replay = replayCommand(scenarioCase, seed: request.seed)
    throw .trap(trap)
  }

  /// Makes a run. A trap in a step is no error, but a violation.
  package func runUpToTrap(_ scenarioCase: ScenarioCase, _ request: RunRequest) throws(RunFailure)
    -> (outcome: RunOutcome, trap: RuntimeFailure?)
  {
    do { return (try run(scenarioCase, request), nil) } catch {
      guard case .trap(let trap) = error,
        let outcome = executor(for: scenarioCase).outcome(of: scenarioCase, request, endingAt: trap)
      else { throw error }
      return (outcome, trap)
    }
  }

  /// The report of one seed of a case.
  package func report(of record: RunRecord, in scenarioCase: ScenarioCase) -> CaseReport {
    var aggregator: CaseAggregator = CaseAggregator(
      scenarioCase, system(of: scenarioCase.scenario), keepsEverySeed: true)
    aggregator.addRun(record)
    return aggregator.makeReport { replayCommand(scenarioCase, seed: $0) }
  }

  /// The host of the nodes, if those of any case live in a child process.
  package var host: (any NodeHost)? { cases.lazy.compactMap { system(of: $0.scenario).host }.first }

  /// Ends the idle children of `--node`. Says so if one has ended with an error, or none was used.
  package func endChildren() -> [Requirement] { host?.endChildren() ?? unusedProgram }
}

extension Executor {
  /// Returns nil if a node traps.
  ///
  /// - Parameter path: The scenario's file, for diagnostics.
  func run(_ scenarioCase: ScenarioCase, _ request: RunRequest, path: String) throws(RunFailure)
    -> RunOutcome?
  {
    let drawn: SampledCase = try scenarioCase.drawing(seed: request.seed)
    switch naming(request.seed).attempt(drawn.scenario, knowing(request)) {
    case .success(let outcome): return drawn.completing(outcome)
    case .failure(.trap), .failure(.stopped): return nil
    case .failure(.schedule(let error)): throw .step(scenarioCase, path: path, error)
    case .failure(.child(let failure)): throw .trap(failure)
    }
  }

  func locateTrap(in scenarioCase: ScenarioCase, _ request: RunRequest) throws(RunFailure)
    -> RuntimeFailure
  {
    locateTrap(in: try scenarioCase.drawing(seed: request.seed).scenario, knowing(request))
  }

  func outcome(of scenarioCase: ScenarioCase, _ request: RunRequest, endingAt trap: RuntimeFailure)
    -> RunOutcome?
  {
    guard let drawn = try? scenarioCase.drawing(seed: request.seed) else { return nil }
    return naming(request.seed).outcome(of: drawn.scenario, knowing(request), endingAt: trap)
      .map(drawn.completing)
  }

  /// The subject is then the command that replays the seed.
  private func naming(_ seed: UInt64) -> Executor {
    var executor: Executor = self
    executor.subject += " --seed \(seed)"
    return executor
  }

  private func knowing(_ request: RunRequest) -> RunRequest {
    var request: RunRequest = request
    request.known += known
    return request
  }
}

extension ScenarioCase {
  fileprivate func drawing(seed: UInt64) throws(RunFailure) -> SampledCase {
    do { return try samplingRandomFields(seed: seed) } catch {
      throw .diagnostics(error.diagnostics)
    }
  }
}

extension SampledCase {
  /// Adds the values that the seed has drawn, and those that follow from them.
  fileprivate func completing(_ outcome: RunOutcome) -> RunOutcome {
    var outcome: RunOutcome = outcome
    outcome.record.drawn = drawn.map { ScenarioFieldValue(path: $0.name, value: $0.value) }
    if let phase = scenario.liveness, phase.isDeadlineComputed {
      outcome.record.computed = [
        ScenarioFieldValue(path: "liveness.within", value: phase.withinText)
      ]
    }
    return outcome
  }
}

extension RunRequest {
  /// Asks for what only some forms of a trace show.
  package mutating func keepDetails(for form: TraceFormat?) {
    keepsValues = form == .jsonl
    tracesCalls = form == .calls
  }
}
