import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import NocturneSimulation

/// Tests determinism by repeating all runs in a second process.
///
/// That process has other addresses and its own globals, so nodes that depend on them diverge.
struct DeterminismCheck {
  let input: LoadedScenario
  let seeds: SeedRange
  let jobs: Int
  let console: any Console

  /// Compares the digests of all runs with those of a second process. Records the counts in the
  /// report, and prints the first difference.
  func verify(_ digests: [String: [UInt64: String]], _ report: inout RunReport) throws(RunFailure) {
    let output = try runSecondProcess(of: nil, seeds, emit: "digests")
    // Ctrl-C also stops the child. Its missing runs are not mismatches.
    if Interrupt.isRequested { return }
    var theirs: [String: [UInt64: String]] = [:]
    for line in output.split(separator: "\n") {
      let parts = line.split(separator: "\t").map(String.init)
      guard parts.count == 5, let seed = UInt64(parts[1]) else { continue }
      theirs[parts[0], default: [:]][seed] = parts[2...].joined(separator: "\t")
    }
    var verified: UInt64 = 0
    var mismatches: [(case: ScenarioCase, seed: UInt64)] = []
    for scenarioCase in input.cases {
      for (seed, digest) in (digests[scenarioCase.name] ?? [:]).sorted(by: { $0.key < $1.key }) {
        verified += 1
        if theirs[scenarioCase.name]?[seed] != digest { mismatches.append((scenarioCase, seed)) }
      }
    }
    report.verified = verified
    report.mismatches = UInt64(mismatches.count)
    guard let (scenarioCase, seed) = mismatches.first else { return }
    console.writeErrorLine(
      "error: \(mismatches.count) of \(verified) runs came out differently in a second "
        + "process [\(RunDiagnostic.notDeterministic.rawValue)]")
    for line in try describeFirstDivergence(scenarioCase, seed: seed) {
      console.writeErrorLine(line)
    }
  }

  /// Runs the scenario with `--emit` in a second process, and returns its output.
  func runSecondProcess(
    of scenarioCase: ScenarioCase?, _ seeds: SeedRange, emit: String
  ) throws(RunFailure) -> String {
    var words = ["run", input.path, "--seeds", "\(seeds.first)..\(seeds.last)"]
    words += ["--jobs", "\(jobs)", "--emit", emit]
    if let name = scenarioCase?.name ?? (input.cases.count == 1 ? input.cases[0].name : nil) {
      words += ["--case", name]
    }
    if let crypto = input.crypto { words += ["--crypto", crypto.rawValue] }
    for setting in input.settings { words += ["--set", "\(setting.key)=\(setting.value)"] }
    words += CommandLineText.nodeOptions
    let outcome: Subprocess.Outcome
    do {
      outcome = try Subprocess(executable: Subprocess.ownExecutable(), arguments: words).run()
    } catch {
      throw .file(error)
    }
    guard outcome.exitCode == 0 || Interrupt.isRequested else {
      throw .secondProcess(outcome.errorText)
    }
    return outcome.outputText
  }

  /// Finds the first event in which two processes differ, and shows both contexts.
  func describeFirstDivergence(_ scenarioCase: ScenarioCase, seed: UInt64) throws(RunFailure)
    -> [String]
  {
    let range = SeedRange(seed, seed)
    let ours = RepeatableRun<String, RunFailure>(
      digests: { () throws(RunFailure) in
        let record = try input.run(scenarioCase, seed: seed).record
        return RunDigests(digests: record.digestCheckpoints, events: record.events)
      },
      entries: { window throws(RunFailure) in
        Self.splitLines(
          TraceFormatter.jsonLines(
            try input.run(scenarioCase, seed: seed, captured: window).captured))
      })
    let theirs = RepeatableRun<String, RunFailure>(
      digests: { () throws(RunFailure) in
        Self.parseDigestCheckpoints(try runSecondProcess(of: scenarioCase, range, emit: "marks"))
      },
      entries: { window throws(RunFailure) in
        Self.splitLines(
          try runSecondProcess(
            of: scenarioCase, range, emit: "\(window.lowerBound)..\(window.upperBound - 1)"))
      })
    let place = "seed \(seed) of case '\(scenarioCase.name)'"
    switch try Divergence.find(ours, theirs, context: 4) {
    case .none: return ["\(place): all events agree; the nodes' final states differ"]
    case .window(let events):
      return [
        "\(place): the runs diverge among the events \(events.lowerBound)..\(events.upperBound - 1), "
          + "but not when those events are traced"
      ]
    case .event(let divergence):
      let longest = max(divergence.first.count, divergence.second.count)
      var lines = ["\(place): the first difference is in event \(divergence.event)"]
      for (name, shown) in [
        ("this process", divergence.first), ("the other process", divergence.second),
      ] {
        lines.append("\(name):")
        lines += shown.map { "  \($0)" }
        if shown.count < longest { lines.append("  (it ends here)") }
      }
      return lines
    }
  }

  private static func splitLines(_ text: String) -> [String] {
    text.split(separator: "\n").map(String.init)
  }

  /// Parses the output of `--emit marks`.
  private static func parseDigestCheckpoints(_ text: String) -> RunDigests {
    var marks = RunDigests(digests: [], events: 0)
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ")
      guard words.count == 2, let number = UInt64(words[1]) else { continue }
      if words[0] == "mark" {
        marks.digests.append(number)
      } else {
        marks.events = number
      }
    }
    return marks
  }
}
