public import Determinism
import Outcomes
import TemporalLogic

// The rules by which failures become bugs, and by which a bug is new or known.
extension HuntReport {
  /// A file of `--bugs`.
  @Canonical
  public struct BugFile: Canonical {
    public let path: String
    public let property: String
    public let signature: String
    public let needs: [String]
    /// Whether the user has marked the bug as known.
    public let isKnown: Bool

    package init(path: String, property: String, signature: String, needs: [String], isKnown: Bool)
    {
      (self.path, self.property, self.signature) = (path, property, signature)
      (self.needs, self.isKnown) = (needs, isKnown)
    }
  }

  /// The standing of a bug, compared with the files of `--bugs`.
  public enum Status: String, CaseIterable, Sendable {
    case new
    case backAgain = "back again"
    case known
    case noLongerFound = "no longer found"
  }

  /// A file's own failure is its bug. If it passes, the hunt may still find one like it.
  private func belongs(_ bug: Violation, to file: BugFile) -> Bool {
    if bug.file != nil || violations.contains(where: { $0.file == file.path }) {
      return bug.file == file.path
    }
    return (bug.property, bug.lastingSignature, bug.needs) == (
      file.property, file.signature, file.needs
    )
  }

  public func status(of bug: Violation) -> Status {
    let files = bugFiles.filter { belongs(bug, to: $0) }
    return files.isEmpty ? .new : files.contains(where: \.isKnown) ? .known : .backAgain
  }

  /// The bugs that the user has not accepted.
  package var unaccepted: [Violation] { violations.filter { status(of: $0) != .known } }

  /// The files whose bug neither their own runs nor the hunt have shown.
  public var noLongerFound: [BugFile] {
    bugFiles.filter { file in !violations.contains { belongs($0, to: file) } }
  }

  /// Counts a failure for the bug that explains it, or else as a further bug. Returns that bug.
  ///
  /// A further bug replaces those that it explains, so the order of the failures does not matter.
  @discardableResult
  package mutating func add(_ failure: Violation) -> Violation {
    if let index = violations.firstIndex(where: {
      failure.file == nil ? $0.explains(failure) : $0.file == failure.file
    }) {
      violations[index].count(failure)
      return violations[index]
    }
    var bug = failure
    func isReplaced(_ other: Violation) -> Bool { other.file == nil && failure.explains(other) }
    let place = violations.firstIndex(where: isReplaced) ?? violations.count
    for other in violations where isReplaced(other) { bug.count(other) }
    violations.removeAll(where: isReplaced)
    violations.insert(bug, at: place)
    return bug
  }

  /// Adds the runs of another shard of the same hunt.
  package mutating func merge(_ other: Self) {
    for (index, row) in zip(strategies.indices, other.strategies) {
      strategies[index].runs += row.runs
      strategies[index].failed += row.failed
      strategies[index].reachedLimit += row.reachedLimit
      strategies[index].refused += row.refused
    }
    for bug in other.violations { add(bug) }
    for each in other.skipped { skip(each.name, because: each.reason) }
    coverage.merge(other.coverage)
    continuedRuns += other.continuedRuns
    reducedRuns += other.reducedRuns
    auditedRuns += other.auditedRuns
    taskPauseRuns += other.taskPauseRuns
    cpuUs = cpuUs.flatMap { own in other.cpuUs.map { own + $0 } }
    bugFiles = (bugFiles + other.bugFiles).withoutDuplicates
    spinPlaces = (spinPlaces + other.spinPlaces).withoutDuplicates
    progress = ProgressBound.merging([progress, other.progress])
    firstRefusal = firstRefusal ?? other.firstRefusal
    ignoredFacts = ignoredFacts ?? other.ignoredFacts
    childFailure = childFailure ?? other.childFailure
  }
}
