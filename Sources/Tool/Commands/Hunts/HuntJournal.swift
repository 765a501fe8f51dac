import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// Writes a running hunt to disk, so that a kill loses no bug and little time.
final class HuntJournal {
  private let plan: RunPlan
  private let settings: HuntRecord.Settings
  private let part: Shard.Part?
  private let code: CodeIdentity
  private let root: String
  private let console: any Console
  private var latest: HuntState?
  /// The files of the runs that the hunt has made before it resumed.
  private var loadedEarlier: FileDigests = FileDigests()
  private let start = ProcessClock.elapsedMicroseconds
  /// The microseconds from the start until the next save.
  private var due: UInt64
  /// The files of failures that this process has created.
  private var created: [(name: String, path: String)] = []

  /// The least and the most microseconds between two saves.
  private static let intervals: ClosedRange<UInt64> = 1_000_000...60_000_000

  init(
    _ input: LoadedScenario, _ settings: HuntRecord.Settings, _ part: Shard.Part?,
    _ call: Invocation
  ) throws(RunFailure) {
    plan = RunPlan(input)
    self.settings = settings
    self.part = part
    code = try CodeIdentity(input)
    root = call.arguments.resultsFolder
    console = call.console
    // A shard must replace its older result at once, or `merge` might take that one.
    due = part == nil ? Self.intervals.lowerBound : 0
  }

  private func folder(of part: Shard.Part?) throws(FileError) -> String {
    try ResultPath.resolve(StoredHunt.folder(plan, settings, part), below: root)
  }

  private func failuresFolder() throws(FileError) -> String {
    try ResultPath.resolve(StoredHunt.failuresFolder(plan, settings, part), below: root)
  }

  /// Returns the state that the same command has left unfinished, if the hunt can go on from it.
  ///
  /// - Throws: If that state is damaged, behind a link or of another version, or if a shard would
  ///   no longer fit the others.
  func begin() throws(RunFailure) -> HuntState? {
    let path: String
    do throws(FileError) {
      path = try folder(of: part)
      _ = try failuresFolder()
    } catch {
      throw .file(error)
    }
    do { try StoredResult.checkReplaceable(path) } catch { throw .damagedResultError(path) }
    let stored = StoredResult(path)
    try stored.requireOwnVersionIfUnfinished()
    let earlier = try stored.hunt.flatMap(resumePoint)
    // The result of an earlier merge must not pass for that of this hunt.
    if part != nil, let merged = try? folder(of: nil),
      (try? StoredResult.checkReplaceable(merged)) != nil
    {
      try StoredResult(merged).requireOwnVersionIfUnfinished()
      try? FileSystem.remove(merged)
    }
    return earlier
  }

  private func resumePoint(of stored: StoredHunt) throws(RunFailure) -> HuntState? {
    // A finished shard resumes at its end, so that a user can submit all shards again.
    let isReusable = part != nil && stored.record.state.report.childFailure == nil
    guard var state = stored.record.resumePoint ?? (isReusable ? stored.record.state : nil) else {
      return nil
    }
    let other: String? = stored.change(to: plan, settings, code: try code.digest())
    guard let change = other ?? stored.record.loaded.change else {
      loadedEarlier = stored.record.loaded
      state.report.cpuUs = nil
      console.writeErrorLine("note: resuming after \(state.report.runs) runs, from \(stored.path)")
      return state
    }
    let refusal = "the earlier hunt cannot resume, because \(change) has changed"
    if part != nil, stored.record.resumePoint != nil {
      throw .storedResultError(
        stored.path, refusal,
        hint: "undo the change, or start all shards with another --seed or --out")
    }
    console.writeErrorLine("note: \(refusal); starting again")
    return nil
  }

  /// Saves a failure at once. The end of the hunt tries again, and reports an error.
  func save(_ bug: HuntReport.Violation) {
    var bug = bug
    guard let text = bug.scenario, let folder = try? failuresFolder() else { return }
    let before = (try? FileSystem.entryNames(in: folder)) ?? []
    try? bug.save(text, isOriginal: true, in: folder)
    if let path = bug.original, !before.contains(Path.name(of: path)), bug.file == nil {
      created.append((bug.name, path))
    }
  }

  /// Saves the state if that is due.
  func update(_ state: HuntState) {
    latest = state
    removeReplacedFailures(state)
    let elapsed = ProcessClock.elapsedMicroseconds - start
    guard elapsed >= due else { return }
    due = elapsed + min(max(elapsed / 10, Self.intervals.lowerBound), Self.intervals.upperBound)
    var unfinished = state
    unfinished.report.isInterrupted = true
    do { try result(unfinished).write(below: root) } catch {
      console.writeErrorLine("warning: the hunt's state is not saved: \(error)")
    }
  }

  /// The record of a state. That of an interrupted hunt can resume.
  func result(_ state: HuntState) throws(RunFailure) -> StoredHunt {
    removeReplacedFailures(state)
    var record = HuntRecord(
      settings: settings, command: settings.command(plan, part), part: part, state: state)
    if state.report.isInterrupted { record.resumePoint = latest }
    if state.report.isInterrupted || part != nil {
      record.code = try code.digest()
      record.loaded = .current(after: loadedEarlier)
    }
    return StoredHunt(record: record, plan: plan)
  }

  /// Removes the files of those runs for which the hunt has found a milder one.
  private func removeReplacedFailures(_ state: HuntState) {
    let names = state.report.violations.map(\.name)
    for (name, path) in created
    where !names.contains(name) && !ChecksummedFile.isUserCreatedOrEdited(path) {
      try? FileSystem.remove(path)
    }
    created.removeAll { !names.contains($0.name) }
  }
}
