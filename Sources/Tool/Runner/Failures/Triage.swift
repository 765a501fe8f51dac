import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The work on the bugs of a scenario, for the commands and the library alike.
///
/// A hunt finds the needs of each failure while it searches (``BugClassifier``). At its end, each
/// bug is confirmed. After the verdict, the bugs are shrunk, and then drawn.
package struct Triage {
  /// A bug after shrinking.
  package struct Outcome {
    /// The text of its smallest file.
    package let text: String
    /// That file; nil if it has not been written.
    package let path: String?
    package let isShrunk: Bool
    package var page: FailurePage?
    /// See `ShrinkReport.needs`.
    var needs: [String]?
  }

  /// Writes a shrunk file, and records its path in the bug.
  package typealias Save = (_ bug: inout HuntReport.Violation, _ text: String) -> Void

  /// The default number of candidates for each bug. `shrink` can go on from there.
  package static let defaultBudget: Int = 1_500
  /// The least time for shrinking and pages, and the time that a page has after Ctrl-C.
  private static let minMicroseconds: UInt64 = 2_000_000
  private static let graceMicroseconds: UInt64 = 500_000

  let input: LoadedScenario
  package var budget: Int = defaultBudget
  /// The time that the user has given the search; nil if there is no such limit.
  package var searchMilliseconds: UInt64?
  package var drawsPages: Bool = true
  /// Whether the pages name the actions of TLA+ modules.
  package var checksSpecs: Bool = false
  package var save: Save = { _, _ in }
  /// Receives the number of candidates that were tried for a bug, and nil while its page is drawn.
  package var onProgress: @Sendable (_ bug: HuntReport.Violation, _ candidates: UInt64?) -> Void =
    { _, _ in }

  package init(of input: LoadedScenario) { self.input = input }

  /// Shrinks and draws the bugs that the user has not accepted. Returns the outcomes by name.
  ///
  /// With ``searchMilliseconds``, that takes a tenth as long as the search. A quarter of this time
  /// is kept for the pages.
  package func finish(_ report: inout HuntReport) -> [String: Outcome] {
    let start: UInt64 = ProcessClock.elapsedMicroseconds
    let allowed: UInt64? = searchMilliseconds.map { max($0 * 100, Self.minMicroseconds) }
    let pages: Deadline = Deadline(after: allowed, grace: Self.graceMicroseconds)
    let open: [Int] = report.violations.indices.filter {
      let bug: HuntReport.Violation = report.violations[$0]
      return !bug.isKnown && bug.seed != nil && bug.scenario != nil && bug.replayFailure == nil
    }
    var outcomes: [String: Outcome] = [:]
    for (done, index) in open.enumerated() {
      let share: UInt64? = allowed.map {
        let total: UInt64 = drawsPages ? $0 / 4 * 3 : $0
        let used: UInt64 = min(ProcessClock.elapsedMicroseconds - start, total)
        return (total - used) / UInt64(open.count - done)
      }
      let outcome: Outcome = shrink(&report.violations[index], until: Deadline(after: share))
      outcomes[report.violations[index].name] = outcome
    }
    for index in open where drawsPages {
      let bug: HuntReport.Violation = report.violations[index]
      guard let text = outcomes[bug.name]?.text else { continue }
      let page: FailurePage? = page(of: text, at: Self.path(of: bug), until: pages) {
        [onProgress] in onProgress(bug, nil)
      }
      outcomes[bug.name]?.page = page
      if page == nil, pages.hasPassed { report.violations[index].recordLackOfPage() }
    }
    return outcomes
  }

  private static func path(of bug: HuntReport.Violation) -> String {
    bug.saved ?? bug.name + BugFolder.originalSuffix
  }

  private func shrink(_ bug: inout HuntReport.Violation, until deadline: Deadline) -> Outcome {
    let original: Outcome = Outcome(text: bug.scenario ?? "", path: bug.saved, isShrunk: false)
    guard budget > 1, !Interrupt.isRequested,
      let saved = try? load(original.text, seed: bug.seed ?? 0, path: Self.path(of: bug))
    else { return original }
    var runner: ScenarioRunner = ScenarioRunner(systems: input.systems)
    runner.progress = { [onProgress, bug] done, _ in onProgress(bug, done) }
    var options: ShrinkOptions = ShrinkOptions(property: bug.property, budget: budget)
    options.deadline = deadline
    guard let shrunk = try? runner.shrink(saved, options: options),
      shrunk.summary.replayFailure == nil
    else { return original }
    save(&bug, shrunk.scenario)
    bug.record(shrunk.summary)
    return Outcome(
      text: shrunk.scenario, path: bug.saved, isShrunk: true,
      needs: shrunk.summary.needs)
  }

  /// Returns the page of a saved run; nil if it does not fail, or if the deadline passes.
  package func page(
    of text: String, at path: String, until deadline: Deadline? = nil,
    onProgress: (@Sendable () -> Void)? = nil
  ) -> FailurePage? {
    let deadline: Deadline = deadline ?? Deadline(grace: Self.graceMicroseconds)
    guard !deadline.hasPassed, let plain = try? load(text, seed: 0, path: path) else { return nil }
    let scenario: Scenario = plain.cases[0].scenario
    var request: RunRequest = RunRequest(seed: scenario.seeds.first, crypto: scenario.crypto)
    request.isStopped = { deadline.hasPassed }
    guard let run = try? plain.runUpToTrap(plain.cases[0], request).outcome else { return nil }
    // The modules only name the actions. The page is about the file's own property.
    let named: LoadedScenario? =
      checksSpecs ? try? load(text, seed: request.seed, path: path, checksSpecs: true) : nil
    let recordings: Recordings = Recordings(of: named ?? plain)
    recordings.pageSteps = Whiteboard.maxEvents
    recordings.isShrunk = true
    recordings.deadline = deadline
    recordings.onProgress = onProgress
    return recordings.page(of: plain.report(of: run.record, in: plain.cases[0]))
  }
}

extension HuntSummary {
  /// Makes it tell the shrunk runs.
  package mutating func add(_ outcomes: [String: Triage.Outcome]) {
    whiteboards = outcomes.compactMapValues { $0.page?.whiteboard }
    needs = outcomes.compactMapValues(\.needs)
  }
}
