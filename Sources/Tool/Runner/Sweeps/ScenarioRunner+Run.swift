import NocturneCryptography
import NocturneOutcomes
import NocturneReporting
import Synchronization

/// The options of a call to `run`.
public struct RunOptions: Sendable {
  /// Overrides the scenario's signature mode.
  public var crypto: CryptoMode?
  /// The number of threads; nil for one per processor. The results do not depend on it.
  public var jobs: Int?
  /// Stops each case after this many failing seeds.
  public var failFast: UInt64?
  /// Whether the report lists every seed, and not only the failing seeds.
  public var keepsEverySeed = false
  /// Whether expected violations also get a causal history.
  public var explainsExpectedViolations = false
  /// Whether every step is checked against the system's TLA+ modules.
  public var checksSpecs = false

  public init(
    crypto: CryptoMode? = nil, jobs: Int? = nil, failFast: UInt64? = nil, checksSpecs: Bool = false
  ) {
    self.crypto = crypto
    self.jobs = jobs
    self.failFast = failFast
    self.checksSpecs = checksSpecs
  }
}

/// The error for a scenario whose expectations failed or remained undecided.
public struct UnmetExpectations: Error, CustomStringConvertible {
  public let report: RunReport
  let whiteboard: Whiteboard?

  /// The summary that `nocturne run` prints, with the replay command.
  public var description: String { RunSummary(report, folder: nil, whiteboard: whiteboard).text }
}

extension ScenarioRunner {
  /// Runs a scenario's cases, seeds and canaries, as `nocturne run` does.
  ///
  /// - Parameters:
  ///   - scenario: A path, or the name of a file under `scenarios/`.
  ///   - caseName: The only case to run; nil for all cases.
  ///   - seeds: Replaces the scenario's seeds.
  ///   - overrides: Field paths and YAML values, as for `--set`.
  ///   - options: Threads, signatures and the detail of the report.
  /// - Returns: A report in which every expectation is met.
  /// - Throws: ``UnmetExpectations``, or ``RunFailure`` if the scenario cannot run.
  @discardableResult
  public func run(
    _ scenario: String, case caseName: String? = nil, seeds: ClosedRange<UInt64>? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: RunOptions = RunOptions()
  ) throws -> RunReport {
    let selection = try ScenarioSelection(
      scenario, caseName, seeds, overrides, options.crypto, checksSpecs: options.checksSpecs)
    let input = try load(selection, command: "run")
    let jobs = ScenarioSweep(input, options).jobs
    let (chosen, retest) =
      seeds == nil ? input.retested(among: nil, jobs: jobs, auditor: nil) : (input, nil)
    var sweep = ScenarioSweep(chosen, options, retest: retest)
    sweep.sample = RunSample(of: chosen, usesSecondProcess: false)
    if let progress {
      let thousandths = Mutex<UInt64>(0)
      sweep.onProgress = { [total = sweep.runCount] step in
        thousandths.withLock { sum in
          sum += step
          progress(sum / 1_000, total)
        }
      }
    }
    var report = try sweep.runAllCases()
    let recordings = Recordings(of: chosen)
    recordings.drawsPage = !report.isMet
    try recordings.explain(&report, includesExpected: options.explainsExpectedViolations)
    if report.isMet { return report }
    throw UnmetExpectations(report: report, whiteboard: recordings.page(of: report)?.whiteboard)
  }
}
