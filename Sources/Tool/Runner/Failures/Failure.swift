import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// One way in which a run has failed, with all that it takes to make that run again.
struct Failure: Sendable {
  /// A scenario and a seed that show a failure.
  struct Run: Sendable {
    var scenario: Scenario
    var seed: UInt64
    let crypto: CryptoMode
    /// The case from which the scenario comes, if its file has several.
    let caseName: String?

    init(_ scenario: Scenario, _ request: RunRequest, _ executor: Executor) {
      self.scenario = scenario
      seed = request.seed
      crypto = request.crypto
      caseName = executor.caseName
    }
  }

  let symptom: Symptom
  var explanation: String
  /// Nil if its fields cannot be drawn, or if a saved file has it.
  var run: Run?
  /// Whether that run still fails if it checks only this property.
  var isAlone: Bool = false
  /// The record of the run in which it was found; nil if no milder run can be looked for.
  var record: RunRecord?
  /// The kinds of fault that the run has. ``BugClassifier`` leaves those that it needs.
  var needs: [SavedBug.Need] = []
  /// The faults on which the property relies.
  var keptFaults: [FaultItem] = []
  /// Whether its faults have kept every request from an answer.
  var lacksAnswers: Bool = false
  /// Raises the number of further seeds in its file.
  var furtherSeeds: Int = 0
  /// The header of its file says how to use that.
  var advice: String =
    "'nocturne run' tries its seed, and then further seeds with the same faults. It fails if one of "
    + "them has a violation. A pass does not prove a fix: changed code may need other faults."

  init(_ symptom: Symptom, explanation: String, in run: Run? = nil) {
    self.symptom = symptom
    self.explanation = explanation
    self.run = run
  }

  /// A trap whose step is not known.
  static func trap(in run: Run?, explanation: String = "a node trapped") -> Failure {
    Failure(Symptom(property: RuntimeFailure.property), explanation: explanation, in: run)
  }

  var property: String { symptom.property }
  var verdict: Verdict { symptom.verdict }
  var bug: HuntReport.Bug { HuntReport.Bug(symptom, needs: needs.map(\.rawValue)) }

  /// Takes a run that shows the failure with only its property, and that run's faults as its needs.
  mutating func take(_ alone: Run, _ result: MonitorResult, of system: SystemEntry) {
    run = alone
    isAlone = true
    explanation = result.explanation
    needs = alone.scenario.kindsOfFault(
      forProgress: system.demandsProgress(by: property, in: alone.scenario))
  }

  /// Its name, and the text of its file. That expects no violation, so that it tests a fix.
  var file: (name: String, text: String)? {
    guard let run else { return nil }
    var saved: Scenario = run.scenario
    saved.prepareForSaving(name: [saved.name, run.caseName], seed: run.seed)
    saved.chosenCrypto = run.crypto
    saved.asksForCoverage = false
    var bug: SavedBug = SavedBug(symptom, needs: needs)
    bug.furtherSeeds = max(bug.furtherSeeds, furtherSeeds)
    bug.keptFaults = keptFaults.map(saved.path)
    if lacksAnswers, verdict == .violated, symptom.signature == nil { saved.allowLackOfAnswers() }
    saved.bug = bug
    let digest: Substring = Hashing.blake2b(Array(saved.yaml.utf8)).hex.prefix(8)
    saved.name = "\(saved.name.prefix(48))-\(digest)"
    saved.bug?.version = ProductVersion.text
    let header: [String] = ScenarioHeader.wrapToCommentWidth(
      "A run that 'nocturne hunt' found, before shrinking. " + advice)
    return ("\(property)-\(digest)", header.map { "# \($0)\n" }.joined() + "\n" + saved.yaml)
  }
}

extension MonitorResult {
  var explanation: String { violation?.brief ?? obligation ?? "" }
}

extension HuntReport.Violation {
  /// The row of a failure in a report.
  ///
  /// - Parameter hasFile: False if the failure only counts for an earlier bug.
  init(_ failure: Failure, hasFile: Bool = true) {
    self.init(failure.symptom, explanation: failure.explanation)
    needs = failure.needs.map(\.rawValue)
    seed = failure.isAlone ? failure.run?.seed : nil
    keepsOwnFaults = !failure.keptFaults.isEmpty
    guard hasFile, let file = failure.file else { return }
    name = file.name
    scenario = file.text
  }
}
