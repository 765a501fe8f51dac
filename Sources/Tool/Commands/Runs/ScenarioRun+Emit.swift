import NocturneOutcomes
import NocturneKit
import NocturneHost
import NocturneReporting
import NocturneRunner

// The output of `run --emit`, for programs that compare runs.
extension ScenarioRun {
  /// Runs the scenario. Prints final `digests`, intermediate digests (`marks`), or events `A..B`.
  func emit(_ what: String) throws(RunFailure) -> ExitCode {
    let window = parseEventRange(what)
    guard what == "digests" || what == "marks" || window != nil else {
      throw .optionError(
        .emit, arguments, RunDiagnostic.unknownForm, "a run cannot print '\(what)'",
        hint: "digests, marks, or the numbers A..B of the first and the last event")
    }
    for scenarioCase in input.cases {
      let seeds = arguments.seeds ?? scenarioCase.scenario.seeds
      if what == "digests" {
        try printDigests(scenarioCase, seeds)
      } else {
        for seed in seeds.first...seeds.last {
          try printEventsOrCheckpoints(scenarioCase, seed, window: window)
          if Interrupt.isRequested { break }
        }
      }
      if Interrupt.isRequested { return .inconclusive }
    }
    return .met
  }

  private func printDigests(_ scenarioCase: ScenarioCase, _ seeds: SeedRange) throws(RunFailure) {
    let sweep = SeedSweep(
      scenarioCase, of: input,
      seeds: seeds, jobs: arguments.intValue(.jobs) ?? processorCount)
    let traps = try sweep.runSeeds {
      console.write("\(scenarioCase.name)\t\($0.seed)\t\($0.identity)\n")
      return false
    }
    if let failure = traps.first(where: { $0.child != nil }) { throw .trap(failure) }
    for trap in traps { console.write("\(scenarioCase.name)\t\(trap.seed)\ttrap\n") }
  }

  private func printEventsOrCheckpoints(
    _ scenarioCase: ScenarioCase, _ seed: UInt64, window: Range<UInt64>?
  ) throws(RunFailure) {
    let outcome = try input.run(scenarioCase, seed: seed, captured: window ?? 0..<0)
    guard window != nil else {
      console.writeLine("events \(outcome.record.events)")
      for mark in outcome.record.digestCheckpoints { console.writeLine("mark \(mark)") }
      return
    }
    console.write(TraceFormatter.jsonLines(outcome.captured))
  }

  /// Parses the inclusive event range `A..B`.
  private func parseEventRange(_ text: String) -> Range<UInt64>? {
    let ends = text.split(separator: "..", omittingEmptySubsequences: false)
    guard ends.count == 2, let first = UInt64(ends[0]), let last = UInt64(ends[1]),
      first <= last, last < .max
    else { return nil }
    return first..<last + 1
  }
}
