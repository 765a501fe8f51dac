import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

// Tests that the text of a failure's file shows that failure.
extension Triage {
  /// The reason why a text does not repeat its failure.
  struct ReplayFailure: Error {
    let reason: String
  }

  /// Loads the text of a failure, as `run` will. It shares the tables of delays with `input`.
  ///
  /// - Parameter path: Names it in commands. No file is opened.
  func load(_ text: String, seed: UInt64, path: String? = nil, checksSpecs: Bool = false)
    throws(RunFailure) -> LoadedScenario
  {
    let source: ScenarioSource = ScenarioSource(
      reference: path ?? input.reference, text: Array(text.utf8), tables: input.source.tables,
      settings: [], checksSpecs: checksSpecs)
    return try LoadedScenario(
      stored: source, path: path ?? "the saved file", seeds: SeedRange(seed, seed), input.systems)
  }

  /// Runs the text of a failure to its end, even after Ctrl-C. A child gets a new process.
  @discardableResult
  func replay(_ text: String, seed: UInt64, showing symptom: Symptom) throws(ReplayFailure) -> (
    input: LoadedScenario, run: FailingRun
  ) {
    var saved: LoadedScenario
    do { saved = try load(text, seed: seed) } catch { throw ReplayFailure(reason: "\(error)") }
    saved.known = input.known.filter { $0 != symptom }
    let scenario: Scenario = saved.cases[0].scenario
    let executor: Executor = saved.executor(for: saved.cases[0]).part("replay of \(scenario.name)")
    var request: RunRequest = executor.request(for: scenario, seed: seed)
    request.needsNewProcess = true
    var rerunner: Rerunner = Rerunner(executor)
    rerunner.cutsRunShort = nil
    if let run = rerunner.find(symptom, in: scenario, request, seeds: [seed]) {
      return (saved, run)
    }
    guard case .child(let failure) = rerunner.brokenRun?.breakdown else {
      throw ReplayFailure(reason: "its run does not fail in the same way")
    }
    throw ReplayFailure(reason: "\(failure)")
  }

  /// Replays the file of a bug, and looks for the cause of a stall.
  func confirm(_ bug: inout HuntReport.Violation) {
    guard let text = bug.scenario, let seed = bug.seed else { return }
    do {
      let (saved, run) = try replay(text, seed: seed, showing: bug.symptom)
      bug.cause = saved.causeOfStall(bug.property, in: saved.cases[0], seed: seed)
      let executor: Executor = saved.executor(for: saved.cases[0]).part("confirming \(bug.name)")
      if bug.signature != nil { bug.panic = executor.panickingStep(of: run) }
      if saved.known.contains(where: { $0.signature != nil }), !executor.showsAlone(run) {
        bug.cause = "It comes after a known panic. Its file shows it only in your folder of bugs."
        // Shrinking and the page would follow the earlier panic.
        bug.seed = nil
      } else if bug.property != RuntimeFailure.property {
        try repeatInSecondProcess(saved)
      }
    } catch {
      if !Interrupt.isRequested { bug.replayFailure = error.reason }
    }
  }

  /// Swift nodes have made all runs in this process, where a global variable may link them.
  private func repeatInSecondProcess(_ saved: LoadedScenario) throws(ReplayFailure) {
    guard WorkerProcess.isWorker, input.host == nil, !Interrupt.isRequested else { return }
    let scenario: Scenario = saved.cases[0].scenario
    let run: Repetition.Run = Repetition.Run(seed: saved.seeds.first)
    let task: RepetitionTask = RepetitionTask(
      repetitions: [
        Repetition(source: saved.source, path: saved.path, known: saved.known, runs: [run])
      ], microseconds: UInt64(UInt32.max),
      checksSpecs: !saved.system(of: scenario).checkedSpecs(for: scenario).isEmpty)
    guard let theirs = SecondProcess.perform(task.canonicalBytes) else { return }
    if let errors = theirs.failure {
      throw ReplayFailure(reason: "\(RunFailure.secondProcess(errors))")
    }
    guard theirs.answers == [run.perform(saved.cases[0], of: saved)] else {
      throw ReplayFailure(reason: "its run has another digest there")
    }
  }
}

extension Executor {
  /// Repeats a run that has panicked, and returns that step with its log.
  func panickingStep(of run: FailingRun) -> TraceEntry? {
    var request: RunRequest = request(for: run.scenario, seed: run.seed).looking(for: run.symptom)
    request.captured = 1..<run.violation.step + 1
    request.keptEvents = [run.violation.step]
    return try? attempt(run.scenario, request).get().captured.last
  }

  /// Whether a run has its symptom even if it ends at a known bug.
  fileprivate func showsAlone(_ run: FailingRun) -> Bool {
    var request: RunRequest = request(for: run.scenario, seed: run.seed)
    request.known = []
    return (try? attempt(run.scenario, request).get())?.record.symptoms.contains(run.symptom)
      == true
  }
}

extension ScenarioSource {
  /// The source of a scenario that was written from this one. They share their tables of delays.
  func replacingFile(with text: String) -> Self {
    Self(reference: reference, text: Array(text.utf8), tables: tables, settings: [])
  }
}
