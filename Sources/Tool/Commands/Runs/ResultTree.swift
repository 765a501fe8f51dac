import Reporting
import Determinism
import Host
import Outcomes
import Runner

/// The results under one folder, compared with the planned cases to detect missing results.
struct ResultTree {
  /// The merged results of one `run` command. `path` is the folder of one of its cases.
  struct MergedRun {
    var report: RunReport
    var plan: RunPlan
    let path: String
    fileprivate(set) var digest: String?
  }

  private let root: String
  /// The entries, without the results that a later run has replaced.
  private(set) var entries: [StoredResult]
  /// A placeholder for each plan or shard that is unfinished or lacks results.
  private(set) var gaps: [MergedRun] = []
  /// The stored results, one element per case.
  private var cases: [MergedRun]
  private var replaced: Set<String> = []
  /// The digests of all results that are listed in a plan file.
  private var listed: Set<String> = []

  init(_ root: String, _ console: any Console) {
    self.root = root
    entries = StoredResult.loadAll(below: root, console)
    cases = entries.compactMap { entry in
      guard let report = entry.report, let plan = entry.record?.plan else { return nil }
      return MergedRun(report: report, plan: plan, path: entry.path, digest: entry.digest)
    }
    for case .plan(_, let results?)? in entries.map(\.record?.content) { listed.formUnion(results) }
    let scenarios = Dictionary(grouping: cases, by: \.report.scenario)
    for entry in entries where entry.report == nil && entry.hunt == nil {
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
      console.writeErrorLine(
        "note: a later run replaced \(replaced.count) of the results, such as '\(first)'")
    }
    if gaps.isEmpty { recordMissingCases() }
  }

  /// Records which planned results are missing, and which were replaced by a later run.
  private mutating func compareWithPlan(
    _ record: ResultRecord, at path: String, against results: [MergedRun]
  ) {
    let plan = record.plan
    var report = plan.outline
    if case .plan(let names, let written) = record.content {
      let (folder, command, digests) = (
        path.dropLast(Path.name(of: path).count), plan.command, written.map { Set($0) }
      )
      var present: Set<String> = []
      for result in results where result.path.hasPrefix(folder) {
        if result.plan.command == command, digests?.contains(result.digest ?? "") == false {
          replaced.insert(result.path)
        } else if result.folderKey == plan.folderKey(report.seeds),
          result.plan.identity == plan.identity || listed.contains(result.digest ?? "")
        {
          present.insert(result.report.cases[0].name)
        }
      }
      (report.missing, report.isInterrupted) = (
        names.filter { !present.contains($0) }, written == nil
      )
    } else if !results.contains(where: {
      $0.plan.identity == plan.identity && $0.plan.name == plan.name
    }) {
      report.missing = ["'\(plan.name)' (its shards are not merged)"]
    }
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

  /// The results of hunts, unless `run` has results here too.
  ///
  /// - Throws: If a result is damaged, or if shards have not been merged.
  func hunts(isLatestOnly: Bool) throws(RunFailure) -> [StoredHunt] {
    func time(_ path: String) -> Double { FileSystem.modificationTime(of: path) ?? 0 }
    let latest = entries.max { time($0.path) < time($1.path) }
    let all =
      isLatestOnly
      ? [latest?.hunt].compactMap(\.self) : cases.isEmpty ? entries.compactMap(\.hunt) : []
    if !all.isEmpty, let damaged = entries.first(where: \.isDamaged) {
      throw .damagedResultError(damaged.path)
    }
    let whole = all.filter { $0.record.part == nil }
    if let shard = all.first(where: { !whole.map(\.key).contains($0.key) }) {
      throw .storedResultError(
        shard.path, "the shards of this hunt are not merged",
        hint: "run 'merge', and report the folder of its '--out'")
    }
    return whole
  }

  /// Merges the cases into one run per scenario.
  ///
  /// - Parameter isLatestOnly: Whether to return only the run that was written last.
  /// - Throws: If a result is damaged, or a scenario has several different runs.
  func mergedRuns(_ console: any Console, isLatestOnly: Bool = false) throws(RunFailure)
    -> [MergedRun]
  {
    if let damaged = entries.first(where: \.isDamaged) { throw .damagedResultError(damaged.path) }
    if entries.contains(where: { $0.record == nil }) {
      console.writeErrorLine(
        "note: the results of 'check' are left out; 'nocturne results list' shows them")
    }
    if let hunt = entries.compactMap(\.hunt).first, !isLatestOnly {
      console.writeErrorLine("note: hunts are left out; name a folder such as '\(hunt.path)'")
    }
    let casesByName = Dictionary(grouping: cases) { $0.report.cases[0].name }
    var runs: [MergedRun] = []
    for part in cases
    where casesByName[part.report.cases[0].name]?.contains(where: part.isCovered) != true {
      part.add(to: &runs)
    }
    for gap in gaps {
      console.writeErrorLine("note: '\(gap.path)' is \(gap.report.conclusion)")
      gap.add(to: &runs)
    }
    func time(_ run: MergedRun) -> Double { FileSystem.modificationTime(of: run.path) ?? 0 }
    if isLatestOnly, let latest = runs.max(by: { time($0) < time($1) }) {
      console.writeErrorLine("the latest result: " + ShellQuoting.commandLine(latest.plan.command))
      return [latest]
    }
    for run in runs {
      let conflicting = runs.filter { $0.report.scenario == run.report.scenario }.map(\.path)
      if conflicting.count > 1 {
        throw .storedResultError(
          root, "there are \(conflicting.count) different runs of '\(run.report.scenario)' here",
          hint: "name the folders of one; they begin with "
            + conflicting.prefix(4).joined(separator: " and "))
      }
    }
    for check in entries where check.record == nil && !runs.isEmpty && !check.isPassedCheck {
      runs[0].report.missing.append("'\(check.path)' (a check that has not passed)")
    }
    return runs
  }
}

extension ResultTree.MergedRun {
  var missingCaseCount: Int { plan.caseCount - report.cases.count }

  fileprivate var folderKey: [String] { plan.folderKey(report.seeds) }
  /// Whether this is the separate folder of a sweep's failing seed.
  fileprivate var isSavedFailingSeed: Bool { report.seeds != plan.outline.seeds }

  /// Whether `other` is a wider sweep of the same case that makes this result redundant.
  fileprivate func isCovered(by other: Self) -> Bool {
    let (part, whole) = (report.seeds, other.report.seeds)
    guard plan.identity == other.plan.identity, part != whole, whole.first <= part.first,
      part.last <= whole.last
    else { return false }
    let status = ExitCode(other.report)
    return plan.outline.seeds == whole || status.combined(with: ExitCode(report)) == status
  }

  /// Merges this run into the matching element of `runs`, or appends it.
  func add(to runs: inout [Self]) {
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

extension RunReport {
  /// Merges another report into this one. A case that both contain is kept once.
  mutating func append(_ other: RunReport) {
    cases += other.cases.filter { new in !cases.contains { $0.name == new.name } }
    addScalingPoints(of: other.scaling, measured: other.cases.map(\.name))
    canaries += other.canaries.filter { !canaries.contains($0) }
    missing += other.missing.filter { !missing.contains($0) }
    seeds = SeedRange(min(seeds.first, other.seeds.first), max(seeds.last, other.seeds.last))
    (isInterrupted, hasFailedFast) = (
      isInterrupted || other.isInterrupted, hasFailedFast || other.hasFailedFast
    )
    mismatches = max(mismatches, other.mismatches)
  }
}
