import NocturneHost
import NocturneKit
import NocturneOutcomes
import Synchronization

/// Repeats a sample of the runs of Swift nodes, to detect a clock, a global or a random generator.
///
/// A program behind `--node` has its own policy, so its runs are left out.
package final class RunSample: Sendable {
  /// A run that came out differently.
  package struct Mismatch: Sendable {
    package let input: LoadedScenario
    package let scenarioCase: ScenarioCase
    package let seed: UInt64
    /// Whether a hunt has drawn the scenario, so that no file holds it.
    package let isHunted: Bool
    /// The number of runs that were compared, up to this one.
    let count: UInt64

    package var reason: String {
      let run = isHunted ? "a run of the hunt" : "seed \(seed) of case '\(scenarioCase.name)'"
      return run + " came out differently when it was repeated"
    }
  }

  private typealias Candidate = (run: Repetition.Run, events: UInt64)

  /// The seeds of one case of a sweep.
  private struct SweptCase {
    let scenarioCase: ScenarioCase
    var seeds = SpreadSample<Candidate>(capacity: 2_048)
    var firstFailure: Candidate?
    var events: UInt64 = 0
  }

  private struct State {
    var cases: [SweptCase] = []
    var hunted = SpreadSample<(scenario: Scenario, seed: UInt64, events: UInt64)>(capacity: 128)
    var huntedEvents: UInt64 = 0
    var mismatch: Mismatch?
  }

  /// A repetition, with its case unless that must be loaded.
  private typealias Planned = (repetition: Repetition, scenarioCase: ScenarioCase?)

  private let input: LoadedScenario
  private let usesSecondProcess: Bool
  private let start = (cpu: ProcessClock.cpuMicroseconds, time: ProcessClock.elapsedMicroseconds)
  private let state = Mutex(State())

  /// Starts to measure the runs. Only a process that has its own command line can start a second.
  package init(of input: LoadedScenario, usesSecondProcess: Bool) {
    self.input = input
    // The cases beside those of a program cannot be loaded without it.
    self.usesSecondProcess = usesSecondProcess && CommandLineText.nodeOptions.isEmpty
  }

  /// The result of ``repeatRuns()``.
  package var mismatch: Mismatch? { state.withLock(\.mismatch) }

  /// Adds a seed of a sweep. The seeds of one case must come together.
  func add(_ record: RunRecord, of scenarioCase: ScenarioCase) {
    guard input.plainSystem(of: scenarioCase.scenario).host == nil else { return }
    let candidate = (
      Repetition.Run(seed: record.seed, identity: record.identity), max(record.totalEvents, 1)
    )
    state.withLock { state in
      if state.cases.last?.scenarioCase.name != scenarioCase.name {
        state.cases.append(SweptCase(scenarioCase: scenarioCase))
      }
      let index = state.cases.count - 1
      state.cases[index].events += candidate.1
      if state.cases[index].firstFailure == nil, !record.symptoms.isEmpty {
        state.cases[index].firstFailure = candidate
      } else {
        state.cases[index].seeds.add(candidate)
      }
    }
  }

  func add(_ run: HuntedRun) {
    guard let scenario = run.scenario, let record = run.record,
      input.plainSystem(of: scenario).host == nil
    else { return }
    state.withLock {
      $0.hunted.add((scenario, record.seed, record.totalEvents))
      $0.huntedEvents += max(run.work, record.totalEvents)
    }
  }

  /// Repeats as many runs as the budget allows, and returns the first that differs.
  @discardableResult
  package func repeatRuns() throws(RunFailure) -> Mismatch? {
    // In a process of tests, other threads use CPU time too.
    let elapsed = ProcessClock.elapsedMicroseconds - start.time
    let budget = RepeatBudget(
      after: min(ProcessClock.cpuMicroseconds - start.cpu, elapsed * UInt64(processorCount)))
    let plan = state.withLock { planSweep($0, budget) + planHunt($0, budget) }
    if plan.isEmpty || Interrupt.isRequested { return nil }
    var theirs = try answersOfSecondProcess(to: plan.map(\.repetition), budget)?[...]
    var count: UInt64 = 0
    for (repetition, known) in plan where theirs?.isEmpty != true {
      let loaded = known == nil ? repetition.load(input.systems) : input
      for run in repetition.runs where theirs?.isEmpty != true {
        let answer = theirs?.removeFirst()
        guard let loaded, answer != "", !Interrupt.isRequested else { continue }
        let scenarioCase = known ?? loaded.cases[0]
        count += 1
        let ours = run.identity ?? run.perform(scenarioCase, of: loaded)
        if ours == answer ?? run.perform(scenarioCase, of: loaded) { continue }
        let mismatch = Mismatch(
          input: loaded, scenarioCase: scenarioCase, seed: run.seed, isHunted: known == nil,
          count: count)
        state.withLock { $0.mismatch = mismatch }
        return mismatch
      }
    }
    return nil
  }

  /// Returns nil if this process must make the repeats.
  private func answersOfSecondProcess(to repetitions: [Repetition], _ budget: RepeatBudget)
    throws(RunFailure) -> [String]?
  {
    // A command with many short scenarios would spend its time on starting processes.
    let allowed = max(ProcessClock.cpuMicroseconds / 20, 50 * RepeatBudget.minMicroseconds)
    guard usesSecondProcess, ProcessClock.childrenMicroseconds < allowed else { return nil }
    // The limit matters if the set-up of a run takes long. This process may repeat the same work.
    let costsTwice = repetitions.contains { $0.runs.contains { $0.identity == nil } }
    let task = RepetitionTask(
      repetitions: repetitions, microseconds: budget.microseconds * (costsTwice ? 2 : 3) / 2,
      checksSpecs: input.cases.contains {
        !input.system(of: $0.scenario).checkedSpecs(for: $0.scenario).isEmpty
      })
    let result = SecondProcess.perform(task.canonicalBytes)
    if let errors = result?.failure, !Interrupt.isRequested { throw .secondProcess(errors) }
    return result?.answers
  }

  private func planSweep(_ state: State, _ budget: RepeatBudget) -> [Planned] {
    state.cases.map { swept in
      var source = input.source
      source.caseName = input.hasSingleCase ? nil : swept.scenarioCase.name
      source.crypto = input.crypto?.rawValue
      var candidates = (swept.firstFailure.map { [$0] } ?? []) + swept.seeds.elements
      // A global that one run changes shows only in the next.
      if candidates.count == 1 { candidates += candidates }
      let runs = RepeatBudget.choose(among: candidates, events: budget.events(of: swept.events))
      return (
        Repetition(source: source, path: input.path, known: input.known, runs: runs),
        swept.scenarioCase
      )
    }
  }

  /// Each run of a hunt has its own scenario, which both sides read from the same text.
  private func planHunt(_ state: State, _ budget: RepeatBudget) -> [Planned] {
    // Half of the budget is for writing and reading scenarios, and the rest is spent twice.
    let count = Int(2 * budget.microseconds / RepeatBudget.minMicroseconds)
    var left = budget.events(of: state.huntedEvents) / 4
    var plan: [Planned] = []
    for (drawn, seed, events) in state.hunted.elements.prefix(count) where plan.isEmpty || left > 0
    {
      var scenario = drawn
      scenario.prepareForSaving(name: [drawn.name], seed: seed)
      scenario.chosenCrypto = input.cryptoMode(of: drawn)
      scenario.asksForCoverage = false
      let runs =
        events <= left
        ? [Repetition.Run(seed: seed, maxEvents: events)]
        : RepeatBudget.starts(of: seed, events: left)
      left -= min(events, left)
      let source = input.source.replacingFile(with: scenario.yaml)
      plan.append((Repetition(source: source, path: input.path, known: [], runs: runs), nil))
    }
    return plan
  }
}

extension RunSample {
  /// Repeats the runs of a sweep. A difference goes into its report.
  func repeatRuns(of report: inout RunReport) throws(RunFailure) {
    guard report.mismatches == 0, let mismatch = try repeatRuns() else { return }
    report.verified = mismatch.count
    report.mismatches = 1
    // If the verdicts have differed with real signatures, then those are not the cause.
    for index in report.cases.indices { report.cases[index].agreesWithRealSignatures = nil }
  }

  /// Repeats the runs of a hunt. A difference keeps it from passing.
  func repeatRuns(of hunt: inout HuntState) throws(RunFailure) {
    hunt.doubt(try repeatRuns().map { Requirement("determinism", uncheckedBecause: $0.reason) })
  }
}
