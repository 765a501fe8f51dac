import NocturneHost
import NocturneKit
import NocturneOutcomes

/// Some runs of one case that are made again, in this process or in another.
@Canonical
struct Repetition: Canonical {
  /// A seed, or its first events.
  @Canonical
  struct Run: Canonical {
    let seed: UInt64
    var maxEvents = UInt64.max
    /// The ``RunRecord/identity`` of the original; nil if only a repeat in this process shows it.
    var identity: String?
  }

  /// It selects one case, and its signatures.
  let source: ScenarioSource
  let path: String
  let known: [Symptom]
  var runs: [Run] = []

  func load(_ systems: Registry<SystemEntry>) -> LoadedScenario? {
    let seed = runs.first?.seed ?? 0
    var input = try? LoadedScenario(
      stored: source, path: path, seeds: SeedRange(seed, seed), systems)
    input?.known = known
    return input
  }
}

extension Repetition.Run {
  /// Makes the run, and returns its identity.
  func perform(_ scenarioCase: ScenarioCase, of input: LoadedScenario) -> String {
    var request = RunRequest(seed: seed, crypto: input.cryptoMode(of: scenarioCase.scenario))
    request.maxEvents = maxEvents
    return (try? input.run(scenarioCase, request))?.record.identity ?? "failed"
  }
}

extension LoadedScenario {
  /// Writes the text of a scenario that has no file, so that another process can read it.
  package func saved(at path: String) throws -> LoadedScenario {
    try AtomicFile.write(source.text, to: path)
    return try LoadedScenario(stored: source, path: path, seeds: seeds, systems)
  }
}

extension RunRecord {
  /// The values that must be equal in two runs of one seed.
  package var identity: String { "\(traceDigest)\t\(shapeDigest)\t\(measured.events)" }
}

/// The work of the second process of a ``RunSample``.
@Canonical
package struct RepetitionTask: Canonical {
  let repetitions: [Repetition]
  /// The CPU time after which the process ends, from the start of its first run.
  let microseconds: UInt64
  /// Whether the runs need the user's TLA+ modules, which take long to find.
  package let checksSpecs: Bool

  /// Answers with a line for each run. It is empty if the run's scenario cannot be loaded.
  package func perform(in process: SecondProcess, _ systems: Registry<SystemEntry>) {
    for (index, repetition) in repetitions.enumerated() {
      let input = repetition.load(systems)
      if index == 0 { process.limitCPUTime(microseconds: microseconds) }
      for run in repetition.runs {
        process.answer(input.map { run.perform($0.cases[0], of: $0) } ?? "")
      }
    }
  }
}
