import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

extension HuntReport {
  /// A bug, and a run that shows it.
  @Canonical
  public struct Violation: Canonical {
    package let symptom: Symptom
    public package(set) var explanation: String
    /// The description or the formula of the property; empty if it has none.
    package var meaning = ""
    /// The step that has panicked, with its log.
    package var panic: TraceEntry?
    /// The text of a scenario file that repeats the run; nil if its fields cannot be drawn.
    public package(set) var scenario: String?
    /// The seed of that file; nil if a run with only this property cannot show it.
    public package(set) var seed: UInt64?
    /// For a stall, the fault that it needs, and the assumption that excludes this fault.
    public package(set) var cause: String?
    /// The kinds of fault without which the run passes.
    public package(set) var needs: [String] = []
    /// Whether those include the scenario's own faults, because the property relies on them.
    package var keepsOwnFaults = false
    /// The reason why the file does not repeat the failure in a new process.
    package var replayFailure: String?
    /// The number of runs that violate the property.
    public package(set) var runs: UInt64 = 1
    /// The number of the first of them, from 1; 0 if only a saved file has shown the bug.
    public package(set) var firstRun: UInt64 = 0
    public package(set) var strategy = ""
    public package(set) var caseName = ""
    /// Whether that run had a smaller form of its case.
    package var isInSmallWorld = false
    /// The property and a digest of the run, for the names of its files.
    package var name = ""
    /// The file of `--bugs` that has shown it, if any.
    package private(set) var file: String?
    /// Whether that file is marked as known.
    package private(set) var isKnown = false
    /// The path of the saved scenario.
    package var saved: String?
    /// The path of the run as it was found. Unlike a schedule, it passes after a fix.
    package var original: String?
    /// The command that repeats the run.
    package var replay: String?
    /// The steps of the shrunk run, if there is one.
    package private(set) var steps: UInt64?
    /// The result of shrinking, in sentences.
    private(set) var shrinking = ""

    public var property: String { symptom.property }
    /// Either `violated` or `presumablyViolated`; `inconclusive` if it may show no bug.
    public var verdict: Verdict { symptom.verdict }
    /// The type and the frames of a panic, an exit or a hang.
    public var signature: String? { symptom.signature }
    package var bug: Bug { Bug(symptom, needs: needs) }
    package var title: String { symptom.title }

    package static func keptFaultsSentence(for property: String) -> String {
      "The scenario's own faults stay, because \(property) fails or is vacuous without any."
    }

    /// Makes it the failure of a saved file, which needs no other file.
    package mutating func belong(to saved: BugFile, replay: String) {
      file = saved.path
      original = saved.path
      scenario = nil
      needs = saved.bug.needs
      isKnown = saved.isKnown
      self.replay = replay
    }

    /// Adds the runs that another record of this bug has counted.
    mutating func count(_ other: Self) {
      runs += other.runs
      guard other.firstRun > 0, firstRun == 0 || other.firstRun < firstRun else { return }
      firstRun = other.firstRun
      strategy = other.strategy
      caseName = other.caseName
      isInSmallWorld = other.isInSmallWorld
    }

    package mutating func record(_ shrunk: ShrinkReport) {
      steps = shrunk.after.steps
      explanation = shrunk.explanation
      let scripted = (shrunk.before.steps, shrunk.after.steps)
      let (before, after) = shrunk.events ?? shrunk.lastSteps ?? scripted
      let unit = shrunk.events == nil ? "step" : "event"
      let faults = (before: shrunk.before.faults, after: shrunk.after.faults)
      if shrunk.isTooLongForSchedule, faults.after < faults.before {
        shrinking = " Shrunk from \(faults.before, of: "fault") to \(commas: faults.after)."
      } else if after < before {
        shrinking = " Shrunk from \(before, of: unit) to \(commas: after)"
        let goesOn = shrunk.lastSteps == nil && shrunk.events == nil && shrunk.isScripted
        shrinking += goesOn ? ", after which the run goes on by itself." : "."
      }
      if shrunk.ending != .finished { shrinking += " " + shrunk.ending.sentence }
    }

    package mutating func recordLackOfPage() {
      shrinking += " The hunt ended before it could tell this run; 'replay' of its file does that."
    }

    package init(_ symptom: Symptom, explanation: String) {
      self.symptom = symptom
      self.explanation = explanation
    }
  }
}
