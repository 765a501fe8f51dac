import NocturneDiagnostics
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The options of a hunt. They correspond to the options of `nocturne hunt`.
public struct HuntOptions: Sendable {
  /// The number of runs, in all shards together; nil to run until the time is over.
  package var runs: UInt64?
  /// The limit on wall-clock time; nil for none.
  package var maxMilliseconds: UInt64?
  /// Hunts with different seeds make different runs.
  public var seed: UInt64 = 1
  /// As for `--strategy`.
  public var strategies = HuntStrategy.allCases
  /// The number of threads. The result of a given number of runs does not depend on it.
  package var jobs = processorCount
  /// The hunt stops after this many failing runs, if set.
  public var failFast: UInt64?
  /// The most candidates for shrinking each bug, as for `--budget`.
  public var budget = Triage.defaultBudget
  /// This process makes only the runs `number`, `number + count` and so on, counted from 1.
  /// It shares the work among the strategies by its own runs.
  package var shard: (number: UInt64, count: UInt64) = (1, 1)
  /// Whether the user is waiting. After each bug, the hunt then makes only as many runs again.
  package var endsSoonAfterBug = false
  /// The saved failures, which run first.
  package var bugs: BugFolder?
  /// Checks the files of a sample of the runs, if the system has this export.
  package var auditor: Auditor?
  /// Repeats some of the runs at the end.
  package var sample: RunSample?

  /// The name of a `RunExport`, and a function that returns why its files are invalid.
  package typealias Auditor = (
    export: String, failure: @Sendable ([(path: String, bytes: [UInt8])]) -> String?
  )

  /// A test makes a fixed number of runs, so that its result is the same on every machine.
  public init(runs: UInt64, seed: UInt64 = 1) {
    self.runs = runs
    self.seed = seed
  }

  package init(runs: UInt64?) { self.runs = runs }
}

/// The error of a hunt that has found a bug, or has left a property unchecked.
public struct UnmetHunt: Error, CustomStringConvertible {
  public let report: HuntReport
  /// The text of a small scenario file for each bug that could be shrunk.
  public let shrunkScenarios: [String]
  /// The bugs with their runs, and the command that finds and saves them.
  public let description: String
}

extension ScenarioRunner {
  /// Searches for violations under drawn faults, and shrinks them, as `nocturne hunt` does. It
  /// writes no file.
  ///
  /// - Parameters:
  ///   - scenario: A path, or the name of a file under `scenarios/`.
  ///   - caseName: The only case to hunt in; nil for all cases.
  ///   - overrides: Field paths and YAML values, as for `--set`.
  ///   - options: The number of runs, the seed and the strategies.
  /// - Returns: A report without a bug.
  /// - Throws: ``UnmetHunt``, or ``RunFailure`` if the scenario is invalid.
  @discardableResult
  public func hunt(
    _ scenario: String, case caseName: String? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: HuntOptions
  ) throws -> HuntReport {
    let selection = try ScenarioSelection(
      scenario, caseName, nil, overrides, nil, checksSpecs: false)
    let input = try load(selection, command: "hunt")
    var options = options
    options.sample = RunSample(of: input, usesSecondProcess: false)
    var report = try hunt(input, options: options).report
    if report.isMet { return report }
    var triage = Triage(of: input)
    triage.budget = options.budget
    let outcomes = triage.finish(&report)
    var words = ["hunt", scenario] + (caseName.map { ["--case", $0] } ?? [])
    words += overrides.flatMap { ["--set", "\($0)=\($1)"] }
    words += ["--runs", "\(options.runs ?? report.runs)", "--seed", "\(options.seed)"]
    if options.strategies != HuntStrategy.allCases {
      words += ["--strategy", options.strategies.map(\.rawValue).joined(separator: ",")]
    }
    var summary = HuntSummary(report, isVerbose: false, next: CommandLineText.shellLine(words))
    summary.add(outcomes)
    let shrunk = report.violations.compactMap { outcomes[$0.name] }.filter(\.isShrunk)
    throw UnmetHunt(report: report, shrunkScenarios: shrunk.map(\.text), description: summary.text)
  }

  /// Makes a hunt, or the rest of one.
  ///
  /// `onBatch` receives each state from which the hunt can resume as `earlier`, with the same input
  /// and options. `onBug` receives a failure at once; a milder run may replace it later.
  package func hunt(
    _ input: LoadedScenario, options: HuntOptions, from earlier: HuntState? = nil,
    onBug: @escaping (HuntReport.Violation) -> Void = { _ in },
    onBatch: (HuntState) -> Void = { _ in }
  ) throws(RunFailure) -> HuntState {
    let cpu = ProcessClock.cpuMicroseconds
    var input = input
    let known = options.bugs?.knownBugs(jobs: options.jobs, auditor: options.auditor) ?? []
    input.known = known.map(\.bug.symptom).withoutDuplicates
    var hunt = try Hunt(input, options)
    hunt.state = earlier ?? hunt.state
    hunt.onBug = onBug
    hunt.known = known
    onBatch(hunt.state)
    options.bugs?.retest(&hunt.state, among: known, options)
    // The preparation must not use up a short hunt's time.
    let start = ProcessClock.elapsedMicroseconds
    let used = hunt.state.milliseconds
    let elapsed: @Sendable () -> UInt64 = {
      used + (ProcessClock.elapsedMicroseconds - start) / 1_000
    }
    // After a trap, the program starts again. It must then get as far as before, however slowly.
    let limit = hunt.trappedRun == nil ? options.maxMilliseconds : nil
    let host = input.host
    let lostBefore = hunt.state.report.lostProcesses
    let isOver: @Sendable () -> Bool = {
      Interrupt.isRequested || elapsed() >= limit ?? .max || host?.failure != nil
    }
    while !isOver(), hunt.runNextBatch(shouldStop: isOver) {
      if let runs = options.runs {
        progress?(hunt.state.report.runs, runs / options.shard.count)
      } else {
        hunt.state.milliseconds = elapsed()
        progress?(elapsed(), limit ?? 0)
      }
      hunt.state.report.lostProcesses = lostBefore + (host?.lostProcesses ?? 0)
      // An interrupt leaves holes in a batch.
      if !Interrupt.isRequested, host?.failure == nil { onBatch(hunt.state) }
    }
    if options.runs == nil, earlier == nil {
      hunt.state.report.cpuUs = ProcessClock.cpuMicroseconds - cpu
    }
    try options.sample?.repeatRuns(of: &hunt.state)
    var state = conclude(hunt, of: input)
    state.report.lostProcesses = lostBefore + (host?.lostProcesses ?? 0)
    return state
  }

  /// Completes the report of a hunt whose shards have been merged into one state.
  package func conclude(_ merged: HuntState, of input: LoadedScenario, options: HuntOptions)
    throws(RunFailure) -> HuntState
  {
    var input = input
    input.known = merged.report.violations.filter(\.isKnown).map(\.symptom)
    var hunt = try Hunt(input, options)
    hunt.state = merged
    hunt.state.report.violations.sort { $0.firstRun < $1.firstRun }
    return conclude(hunt, of: input)
  }

  private func conclude(_ hunt: Hunt, of input: LoadedScenario) -> HuntState {
    var state = hunt.state
    for index in state.report.violations.indices where !Interrupt.isRequested {
      Triage(of: input).confirm(&state.report.violations[index])
    }
    for gap in input.endChildren() where !Interrupt.isRequested { state.doubt(gap) }
    state.closeAccounts(of: hunt.cases)
    state.report.isInterrupted = Interrupt.isRequested
    return state
  }
}
