import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

// The rules by which failures become bugs, and by which a bug is new or known.
extension HuntReport {
  /// A symptom, and the kinds of fault without which it vanishes.
  @Canonical
  package struct Bug: Canonical {
    package let symptom: Symptom
    package let needs: [String]

    package init(_ symptom: Symptom, needs: [String]) {
      self.symptom = symptom
      self.needs = needs
    }

    /// Whether a failure counts as this bug: it has the same symptom, and the same needs or more.
    package func explains(_ failure: Bug) -> Bool {
      symptom == failure.symptom && needs.allSatisfy(failure.needs.contains)
    }
  }

  /// A file of `--bugs`.
  @Canonical
  package struct BugFile: Canonical {
    package let path: String
    package let bug: Bug
    /// Whether the user has marked the bug as known.
    package let isKnown: Bool
    /// Whether its seeds have a violation that is no known bug.
    package var hasFailed = false

    package init(path: String, _ bug: Bug, isKnown: Bool) {
      self.path = path
      self.bug = bug
      self.isKnown = isKnown
    }
  }

  /// The standing of a bug, compared with the files of `--bugs`.
  package enum Status: String, CaseIterable, Sendable {
    case new
    case backAgain = "back again"
    case known
    case noLongerFound = "no longer found"
  }

  /// The most bugs that a hunt saves. A panic whose text has values is another bug in every run.
  package static let maxSavedBugs = 20

  /// Whether a further bug would be saved.
  package var hasRoom: Bool { violations.count { $0.file == nil } < Self.maxSavedBugs }

  package func status(of violation: Violation) -> Status {
    if violation.isKnown { return .known }
    return bugFiles.contains { $0.bug == violation.bug && !$0.isKnown } ? .backAgain : .new
  }

  /// The bugs that the user has not accepted.
  package var unaccepted: [Violation] { violations.filter { !$0.isKnown } }

  /// The files whose bug neither their own runs nor the hunt have shown.
  package var noLongerFound: [BugFile] {
    bugFiles.filter { file in !violations.contains { $0.bug == file.bug } }
  }

  /// Counts a failure for the bug that explains it, or else as a further bug.
  ///
  /// A further bug replaces those that it explains, so the order of the failures does not matter.
  ///
  /// - Returns: That bug; nil if there is no room for it.
  @discardableResult
  package mutating func add(_ failure: Violation) -> Violation? {
    if let index = violations.firstIndex(where: {
      failure.file == nil ? $0.bug.explains(failure.bug) : $0.file == failure.file
    }) {
      violations[index].count(failure)
      return violations[index]
    }
    var bug = failure
    // A known bug must not absorb a failure that was found to be no known bug.
    func isReplaced(_ other: Violation) -> Bool {
      other.file == nil && !failure.isKnown && failure.bug.explains(other.bug)
    }
    let place = violations.firstIndex(where: isReplaced) ?? violations.count
    for other in violations where isReplaced(other) { bug.count(other) }
    violations.removeAll(where: isReplaced)
    guard hasRoom || bug.file != nil else {
      unsavedFailures += max(bug.runs, 1)
      return nil
    }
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
    safetyRuns += other.safetyRuns
    smallRuns += other.smallRuns
    knownPanicRuns += other.knownPanicRuns
    unsavedFailures += other.unsavedFailures
    lostProcesses += other.lostProcesses
    auditedRuns += other.auditedRuns
    taskPauseRuns += other.taskPauseRuns
    cpuUs = cpuUs.flatMap { own in other.cpuUs.map { own + $0 } }
    bugFiles = (bugFiles + other.bugFiles).withoutDuplicates
    spinPlaces = (spinPlaces + other.spinPlaces).withoutDuplicates
    lacks = Measurements.merge(lacks: lacks, other.lacks)
    progress = ProgressBound.merging([progress, other.progress])
    firstRefusal = firstRefusal ?? other.firstRefusal
    ignoredFacts = ignoredFacts ?? other.ignoredFacts
    childFailure = childFailure ?? other.childFailure
  }
}
