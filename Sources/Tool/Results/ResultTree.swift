import NocturneReporting
import NocturneDeterminism
import NocturneHost
import NocturneOutcomes
import NocturneRunner

/// The results under one folder, compared with the planned cases to detect missing results.
package struct ResultTree {
  /// The merged results of one `run` command. `path` is the folder of one of its cases.
  package struct MergedRun {
    package var report: RunReport
    package var plan: RunPlan
    package let path: String
    package fileprivate(set) var digest: String?
  }

  private let root: String
  /// The entries, without the results that a later run has replaced.
  package private(set) var entries: [StoredResult]
  /// A placeholder for each plan that is unfinished or lacks results.
  package private(set) var gaps: [MergedRun] = []
  /// The stored results, one element per case.
  private var cases: [MergedRun]
  private var replaced: Set<String> = []
  /// The digests of all results that are listed in a plan file.
  private var listed: Set<String> = []

  package init(_ root: String, _ note: (String) -> Void) {
    self.root = root
    let stored = StoredResult.loadAll(below: root)
    entries = stored.map { $0.comparingPlan(with: stored) }
    cases = entries.compactMap { entry in
      guard let report = entry.report, let plan = entry.record?.plan else { return nil }
      return MergedRun(report: report, plan: plan, path: entry.path, digest: entry.digest)
    }
    for case .plan(_, let results?)? in entries.map(\.record?.content) { listed.formUnion(results) }
    let scenarios = Dictionary(grouping: cases, by: \.report.scenario)
    for entry in entries {
      guard let record = entry.record else { continue }
      compareWithPlan(
        record, at: entry.path, against: scenarios[record.plan.outline.scenario] ?? [])
    }
    // The folder of a failing seed is stale if the latest sweep no longer has that failure.
    for siblings in Dictionary(grouping: cases, by: { Path.parent(of: $0.path) }).values {
      for kept in siblings where kept.isSavedFailingSeed {
        let sweeps = siblings.filter { $0.report.seeds == kept.plan.outline.seeds }
        let failures = sweeps.flatMap { $0.report.cases[0].listedSeeds }.filter { !$0.isMet }.map(
          \.traceDigest)
        if !sweeps.isEmpty, !failures.contains(kept.report.cases[0].digest) {
          replaced.insert(kept.path)
        }
      }
    }
    entries = entries.filter { !replaced.contains($0.path) }
    cases = cases.filter { !replaced.contains($0.path) }
    if let first = replaced.min() {
      note(
        "note: a later run replaced \(replaced.count) of the results, such as '\(first)'")
    }
    if gaps.isEmpty { recordMissingCases() }
  }

  /// Records which planned results are missing, and which were replaced by a later run.
  private mutating func compareWithPlan(
    _ record: ResultRecord, at path: String, against results: [MergedRun]
  ) {
    guard case .plan(let names, let written) = record.content else { return }
    let plan = record.plan
    let folder = path.dropLast(Path.name(of: path).count)
    let digests = written.map { Set($0) }
    var present: Set<String> = []
    for result in results where result.path.hasPrefix(folder) {
      if plan.repeats(result.plan), digests?.contains(result.digest ?? "") == false {
        replaced.insert(result.path)
      } else if result.folderKey == plan.folderKey(plan.outline.seeds),
        result.plan.identity == plan.identity || listed.contains(result.digest ?? "")
      {
        present.insert(result.report.cases[0].name)
      }
    }
    var report = plan.outline
    report.missing = names.filter { !present.contains($0) }
    report.isInterrupted = written == nil
    if !report.isComplete { gaps.append(MergedRun(report: report, plan: plan, path: path)) }
  }

  /// Detects missing cases without the plan file. Skips this if the root is a single case or seed.
  private mutating func recordMissingCases() {
    var counts = Dictionary(grouping: cases, by: \.folderKey).mapValues(\.count)
    for run in cases where run.path.trimmingPrefix(root).split(separator: "/").count > 1 {
      var report = run.plan.outline
      let folderKey = run.plan.folderKey(report.seeds)
      let missingCaseCount = run.plan.caseCount - counts[folderKey, default: 0]
      guard missingCaseCount > 0 else { continue }
      counts[folderKey] = run.plan.caseCount
      report.missing = ["\(missingCaseCount) of \(run.plan.caseCount) cases"]
      let folder = (1...3).reduce(run.path) { path, _ in Path.parent(of: path) }
      gaps.append(
        MergedRun(
          report: report, plan: run.plan, path: Path.join(folder, run.plan.name + RunPlan.suffix))
      )
    }
  }

  /// Merges the cases and gaps of each `run` command.
  func mergedRuns(_ note: (String) -> Void) -> [MergedRun] {
    let casesByName = Dictionary(grouping: cases) { $0.report.cases[0].name }
    var runs: [MergedRun] = []
    for part in cases
    where casesByName[part.report.cases[0].name]?.contains(where: part.isCovered) != true {
      part.add(to: &runs)
    }
    for gap in gaps {
      note("note: '\(gap.path)' is \(gap.report.conclusion)")
      gap.add(to: &runs)
    }
    return runs
  }
}

extension ResultTree.MergedRun {
  package var missingCaseCount: Int { plan.caseCount - report.cases.count }

  fileprivate var folderKey: [String] { plan.folderKey(report.seeds) }
  /// Whether this is the separate folder of a sweep's failing seed.
  fileprivate var isSavedFailingSeed: Bool { report.seeds != plan.outline.seeds }

  /// Whether `other` is a wider sweep of the same case that makes this result redundant.
  fileprivate func isCovered(by other: Self) -> Bool {
    let part = report.seeds
    let whole = other.report.seeds
    guard plan.identity == other.plan.identity, part != whole, whole.first <= part.first,
      part.last <= whole.last
    else { return false }
    let status = ExitCode(other.report)
    return plan.outline.seeds == whole || status.combined(with: ExitCode(report)) == status
  }

  /// Merges this run into the matching element of `runs`, or appends it.
  package func add(to runs: inout [Self]) {
    let index = runs.firstIndex { known in
      known.plan.identity == plan.identity && known.report.seeds == report.seeds
        && known.plan.source.crypto == plan.source.crypto
        // Two builds can give different results for the same plan.
        && !known.report.cases.contains { scenarioCase in
          report.cases.contains {
            $0.name == scenarioCase.name
              && ($0.digest != scenarioCase.digest
                || ($0.outcome == .unmet) != (scenarioCase.outcome == .unmet))
          }
        }
    }
    guard let index else { return runs.append(self) }
    if plan.caseCount > runs[index].plan.caseCount { runs[index].plan = plan }
    runs[index].report.append(report)
    runs[index].report.cases.sort { $0.position < $1.position }
  }
}
