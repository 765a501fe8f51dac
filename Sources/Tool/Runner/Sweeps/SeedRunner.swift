import NocturneKit
import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes
import NocturneReporting

/// Runs single seeds of a case, after sampling its random parameters (`draw:`).
package struct SeedRunner: Sendable {
  let system: SystemEntry
  let scenarioCase: ScenarioCase
  /// The scenario's file, for diagnostics.
  private let path: String
  /// The replay command without `--seed`.
  private let replay: String
  fileprivate var known: [Symptom] = []

  package init(system: SystemEntry, scenarioCase: ScenarioCase, path: String, replay: String) {
    self.system = system
    self.scenarioCase = scenarioCase
    self.path = path
    self.replay = replay
  }

  /// Runs a seed; returns nil if it is known to trap.
  ///
  /// `labelSuffix` distinguishes the trap labels of different requests for one seed.
  package func runUnlessKnownToTrap(request: RunRequest, labelSuffix: String = "")
    throws(RunFailure) -> RunOutcome?
  {
    try Traps.runUnlessKnownToTrap("\(replay) --seed \(request.seed)\(labelSuffix)") {
      Result { () throws(RunFailure) in try sampleParametersAndRun(request) }
    }?.get()
  }

  /// Repeats a run that trapped, to find the event that the node was handling.
  func locateTrap(seed: UInt64, crypto: CryptoMode) -> RuntimeFailure {
    RuntimeFailure(locatingIn: seed, crypto) { _ = try? sampleParametersAndRun($0) }
  }

  private func sampleParametersAndRun(_ request: RunRequest) throws(RunFailure) -> RunOutcome {
    let drawn: SampledCase
    var outcome: RunOutcome
    var request = request
    request.known = known
    do { drawn = try scenarioCase.samplingRandomFields(seed: request.seed) } catch {
      throw .diagnostics(error.diagnostics)
    }
    do { outcome = try system.run(drawn.scenario, request) } catch {
      switch error {
      case .schedule(let error): throw .step(scenarioCase, path: path, error)
      case .child(let failure): throw .trap(failure)
      }
    }
    outcome.record.drawn = drawn.drawn.map { ScenarioFieldValue(path: $0.name, value: $0.value) }
    if let phase = drawn.scenario.liveness, phase.isDeadlineComputed {
      outcome.record.computed = [
        ScenarioFieldValue(path: "liveness.within", value: phase.withinText)
      ]
    }
    return outcome
  }
}

extension LoadedScenario {
  package func run(
    _ scenarioCase: ScenarioCase, seed: UInt64, captured: Range<UInt64> = 0..<0,
    until: UInt64? = nil, keepsValues: Bool = false
  ) throws(RunFailure) -> RunOutcome {
    var request = RunRequest(
      seed: seed, crypto: cryptoMode(of: scenarioCase.scenario), captured: captured)
    request.until = until
    request.keepsValues = keepsValues
    request.isJournalled = captured.lowerBound == 1
    return try run(scenarioCase, request)
  }

  package func run(_ scenarioCase: ScenarioCase, _ request: RunRequest) throws(RunFailure)
    -> RunOutcome
  {
    let run = makeSeedRunner(scenarioCase)
    let parts: [Any?] = [
      request.crypto, request.captured, request.until, request.property, request.keptEvents?.count,
    ]
    let suffix = "  # " + parts.map { "\($0 ?? "-")" }.joined(separator: " ")
    Traps.detectTrapsInForks { _ in
      _ = try? run.runUnlessKnownToTrap(request: request, labelSuffix: suffix)
    }
    var trap: RuntimeFailure
    do throws(RunFailure) {
      if let outcome = try run.runUnlessKnownToTrap(request: request, labelSuffix: suffix) {
        return outcome
      }
      trap = run.locateTrap(seed: request.seed, crypto: request.crypto)
    } catch {
      guard case .trap(let failure) = error else { throw error }
      trap = failure
    }
    trap.replay = replayCommand(scenarioCase, seed: request.seed)
    throw .trap(trap)
  }

  /// The host of the nodes, if those of any case live in a child process.
  package var host: (any NodeHost)? { cases.lazy.compactMap { system(of: $0.scenario).host }.first }

  /// Ends the idle children of `--node`. Says so if one has ended with an error, or none was used.
  package func endChildren() -> [Requirement] { host?.endChildren() ?? unusedProgram }

  package func makeSeedRunner(_ scenarioCase: ScenarioCase) -> SeedRunner {
    var runner = SeedRunner(
      system: system(of: scenarioCase.scenario), scenarioCase: scenarioCase, path: path,
      replay: replayCommand(scenarioCase, seed: nil))
    runner.known = known
    return runner
  }
}
