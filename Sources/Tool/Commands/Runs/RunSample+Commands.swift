import NocturneHost
import NocturneKit
import NocturneReporting
import NocturneRunner

extension Command {
  /// The whole work of the second process of a ``RunSample``.
  static func repeatRuns(in process: SecondProcess, _ program: Program) -> ExitCode {
    guard let task = try? RepetitionTask(canonicalBytes: process.task) else {
      return .internalFault
    }
    let edited = task.checksSpecs ? try? program.usingEditedModules() : nil
    task.perform(in: process, (edited ?? program).systems)
    return .met
  }
}

extension RunSample {
  /// Returns the error for a run that came out differently, with the first event that differs.
  func failure(_ arguments: ParsedArguments, _ console: any Console) -> RunFailure? {
    guard let mismatch else { return nil }
    var hint = "a node may read no clock, global or random generator but those of its context"
    var input: LoadedScenario? = mismatch.input
    if mismatch.isHunted {
      let name = FileName.percentEncoded(mismatch.scenarioCase.scenario.name)
      input = try? mismatch.input.saved(at: arguments.resultPath(name + ".not-deterministic.yaml"))
      if let input {
        hint += "; see " + CommandLineText.shellLine(["run", input.path, "--verify"])
      }
    }
    let lines = input.flatMap {
      try? DeterminismCheck(input: $0, seeds: $0.seeds, jobs: 1, console: console)
        .describeFirstDivergence(mismatch.scenarioCase, seed: mismatch.seed)
    }
    for line in lines ?? [] { console.writeErrorLine(line) }
    let command = CommandLineText([arguments.command.rawValue, mismatch.input.reference])
    return .internalFault([
      command.diagnostic(RunDiagnostic.notDeterministic, at: 1, mismatch.reason, hint: hint)
    ])
  }
}
