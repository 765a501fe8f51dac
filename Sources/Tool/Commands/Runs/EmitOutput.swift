import Determinism
import Diagnostics
import Host
import Outcomes
import Registration
import Reporting
import Runner
import Scenarios
import Simulation

/// The output of `run --emit`, for programs that compare runs.
struct EmitOutput {
  private let input: LoadedScenario
  private let arguments: ParsedArguments
  private let console: any Console

  init(_ input: LoadedScenario, _ arguments: ParsedArguments, _ console: any Console) {
    self.input = input
    self.arguments = arguments
    self.console = console
  }

  /// Runs the scenario and prints `digests`, `marks`, or the events `A..B`.
  func write(_ what: String) throws(RunFailure) -> ExitCode {
    let window = EventWindow.parse(what)
    guard what == "digests" || what == "marks" || window != nil else {
      throw .option(
        .emit, arguments, RunDiagnostic.unknownForm, "a run cannot print '\(what)'",
        hint: "digests, marks, or the numbers A..B of the first and the last event")
    }
    for scenarioCase in input.cases {
      let seeds = arguments.seeds ?? scenarioCase.scenario.seeds
      if what == "digests" {
        try digests(scenarioCase, seeds)
      } else {
        for seed in seeds.first...seeds.last {
          try write(scenarioCase, seed, window: window)
          if Interrupt.isRequested { break }
        }
      }
      if Interrupt.isRequested { return .inconclusive }
    }
    return .met
  }

  private func digests(_ scenarioCase: ScenarioCase, _ seeds: SeedRange) throws(RunFailure) {
    let sweep = SeedSweep(
      run: input.makeSeedRunner(scenarioCase), crypto: input.cryptoMode(of: scenarioCase.scenario),
      seeds: seeds,
      jobs: arguments.count(.jobs) ?? processorCount)
    do throws(SeedFailure) {
      let outcome = try sweep.perform {
        console.writeLine(Verification.line(scenarioCase.name, $0))
        return false
      }
      for trap in outcome.traps { console.writeLine("\(scenarioCase.name)\t\(trap.seed)\ttrap") }
    } catch {
      throw .seed(scenarioCase, path: input.path, error)
    }
  }

  private func write(
    _ scenarioCase: ScenarioCase, _ seed: UInt64, window: Range<UInt64>?
  ) throws(RunFailure) {
    let outcome = try input.run(scenarioCase, seed: seed, captured: window ?? 0..<0)
    guard window != nil else {
      console.writeLine("events \(outcome.record.events)")
      for mark in outcome.record.digestCheckpoints { console.writeLine("mark \(mark)") }
      return
    }
    console.write(TraceText.jsonLines(outcome.captured))
  }
}

/// A range of event numbers on the command line.
enum EventWindow {
  /// The events `A..B`, both included, as a half-open range.
  static func parse(_ text: String) -> Range<UInt64>? {
    let ends = text.split(separator: "..", omittingEmptySubsequences: false)
    guard ends.count == 2, let first = UInt64(ends[0]), let last = UInt64(ends[1]),
      first <= last, last < .max
    else { return nil }
    return first..<last + 1
  }
}
