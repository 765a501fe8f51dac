import Diagnostics
import Host
import NocturneKit
import Outcomes
public import Reporting

/// The options of a hunt. They correspond to the options of `nocturne hunt`.
public struct HuntOptions: Sendable {
  /// The number of runs, in all shards together; nil to run until the time is over.
  public var runs: UInt64?
  /// The limit on wall-clock time; nil for none.
  public var maxMilliseconds: UInt64?
  /// Hunts with different seeds make different runs.
  public var seed: UInt64 = 1
  public var strategies = HuntStrategy.allCases
  /// The number of threads. The result of a given number of runs does not depend on it.
  public var jobs = processorCount
  /// The hunt stops after this many failing runs, if set.
  public var failFast: UInt64?
  /// This process makes only the runs `number`, `number + count` and so on, counted from 1.
  /// It shares the work among the strategies by its own runs.
  public var shard: (number: UInt64, count: UInt64) = (1, 1)
  /// Receives each distinct failure as soon as it is found.
  public var onViolation: (@Sendable (HuntReport.Violation) -> Void)?

  /// Checks the files of a sample of the runs, if the system has this export.
  package var auditor: Auditor?

  /// The name of a `RunExport`, and a function that returns why its files are invalid.
  package typealias Auditor = (
    export: String, failure: @Sendable ([(path: String, bytes: [UInt8])]) -> String?
  )

  public init(runs: UInt64?) { self.runs = runs }
}

extension ScenarioRunner {
  /// Searches for violations with all strategies, as `nocturne hunt` does. It writes no file.
  ///
  /// - Returns: One unshrunk run for each property and signature, and the work that was done.
  /// - Throws: ``RunFailure`` if the scenario is invalid.
  /// - Precondition: `options` has a strategy, at least one job, and a shard from 1 to its count.
  public func hunt(
    _ scenario: String, case caseName: String? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: HuntOptions
  ) throws(RunFailure) -> HuntReport {
    let selection = try ScenarioSelection(
      scenario, caseName, nil, overrides, nil, checksSpecs: false)
    return try hunt(load(selection, command: "hunt"), options: options)
  }

  package func hunt(_ input: LoadedScenario, options: HuntOptions) throws(RunFailure) -> HuntReport
  {
    let cpu = ProcessClock.cpuMicroseconds
    var hunt = try Hunt(input, options)
    // The preparation must not use up a short hunt's time.
    let start = ProcessClock.elapsedMicroseconds
    // After a trap, the program starts again. It must then get as far as before, however slowly.
    let isRepeat = Traps.knownLabels.contains { !$0.hasSuffix(ReducedScenario.labelSuffix) }
    let limit = isRepeat ? nil : options.maxMilliseconds
    let elapsed: @Sendable () -> UInt64 = { (ProcessClock.elapsedMicroseconds - start) / 1_000 }
    let host = input.host
    let isOver: @Sendable () -> Bool = {
      Interrupt.isRequested || elapsed() >= limit ?? .max || host?.failure != nil
    }
    while !isOver(), hunt.runNextBatch(shouldStop: isOver) {
      if let runs = options.runs {
        progress?(hunt.report.runs, runs / options.shard.count)
      } else {
        progress?(elapsed(), limit ?? 0)
      }
    }
    var report = hunt.report
    if options.runs == nil { report.cpuUs = ProcessClock.cpuMicroseconds - cpu }
    for index in report.violations.indices { confirm(&report.violations[index], of: input) }
    report.gaps = hunt.gaps + input.endChildren()
    report.isInterrupted = Interrupt.isRequested
    return report
  }

  /// Replays the file of a failure, and looks for the cause of a stall.
  private func confirm(_ violation: inout HuntReport.Violation, of input: LoadedScenario) {
    guard let text = violation.scenario, let seed = violation.seed else { return }
    do {
      let saved = try replay(text, seed: seed, of: input, showing: violation.property)
      violation.cause = saved.causeOfStall(violation.property, in: saved.cases[0], seed: seed)
      violation.panic = violation.property == "NoPanic" ? try? saved.panickingStep(seed: seed) : nil
    } catch {
      violation.replayFailure = error.reason
    }
  }
}

extension LoadedScenario {
  fileprivate func panickingStep(seed: UInt64) throws(RunFailure) -> TraceEntry? {
    var request = RunRequest(seed: seed, crypto: cases[0].scenario.crypto)
    (request.property, request.cutsKnownHangsShort) = ("NoPanic", true)
    let results = try run(cases[0], request).record.properties
    guard let step = results.compactMap(\.result.violation).first?.step else { return nil }
    (request.captured, request.keptEvents) = (1..<step + 1, [step])
    return try run(cases[0], request).captured.last
  }
}
