import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes

extension ScenarioRunner {
  /// The reason why the text of a saved failure does not repeat it.
  struct ReplayFailure: Error {
    let reason: String
  }

  /// Loads and runs the text of a saved failure, as `run` will. A child gets a new process.
  ///
  /// - Parameter original: The scenario from which it comes. They share their tables of delays.
  @discardableResult
  func replay(_ text: String, seed: UInt64, of original: LoadedScenario, showing symptom: Symptom)
    throws(ReplayFailure) -> (input: LoadedScenario, run: FailingRun)
  {
    let source = original.source.replacingFile(with: text)
    var input: LoadedScenario
    do {
      input = try LoadedScenario(
        stored: source, path: "the saved file", seeds: SeedRange(seed, seed), systems)
    } catch {
      throw ReplayFailure(reason: "\(error)")
    }
    input.known = original.known.filter { $0 != symptom }
    let scenario = input.cases[0].scenario
    let simulator = input.simulator(for: "replay of \(scenario.name)")
    var request = simulator.request(for: scenario, seed: seed)
    request.needsNewProcess = true
    var rerunner = simulator.rerunner(for: scenario, purpose: symptom.property)
    if let run = rerunner.find(symptom, in: scenario, request, seeds: [seed]) {
      return (input, run)
    }
    guard case .child(let failure) = rerunner.brokenRun?.error else {
      throw ReplayFailure(reason: "its run does not fail in the same way")
    }
    throw ReplayFailure(reason: "\(failure)")
  }
}

extension ScenarioSource {
  /// The source of a scenario that was written from this one. They share their tables of delays.
  func replacingFile(with text: String) -> Self {
    Self(reference: reference, text: Array(text.utf8), tables: tables, settings: [])
  }
}
