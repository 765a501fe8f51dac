import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

/// Formats a shrunk run as an editable scenario file.
struct ShrunkScenario {
  /// The original scenario, with a single case selected.
  let input: LoadedScenario
  let summary: ShrinkReport
  let run: FailingRun
  /// The events of the run, for comments.
  let events: [TraceEntry]
  /// Whether the schedule leaves out a timer, which a lenient one would fire.
  let isStrict: Bool
  /// Whether the property relies on the scenario's own faults.
  let keepsFaults: Bool

  private var property: String { summary.property }
  /// No scenario can list or expect a trap.
  private var isTrap: Bool { property == RuntimeFailure.property }
  private var seed: UInt64 { summary.seed }
  private var caseName: String? { input.hasSingleCase ? nil : summary.caseName }

  /// The content of the file.
  var text: String {
    var text = comments + saved.yaml
    if run.steps != nil { text += "\n" + schedule }
    return isTrap ? text : text + "\nexpect: {\(property): \(run.verdict.rawValue)}\n"
  }

  /// The scenario without its schedule and expectations.
  private var saved: Scenario {
    var saved = run.scenario
    let details = input.bug == nil ? [caseName, property, "\(seed)"] : ["shrunk"]
    saved.prepareForSaving(name: [saved.name] + details, seed: run.seed)
    if !isTrap { saved.chosenProperties = [property] }
    saved.loadedFiles = run.outcome.loadedFiles
    // After a fix, the run may lack a fault's effect, or the input that a step names.
    saved.asksForCoverage = isStrict
    return saved
  }

  private var comments: String {
    let place = caseName.map { ", case \($0)" } ?? ""
    var lines = [
      "\(ScenarioHeader.mark)\(input.reference)\(place), seed \(seed), shrunk while "
        + (run.verdict == .violated ? "it violates \(property):" : "\(property) stays open:"),
      run.violation.sentence + ".", summary.ending.sentence,
    ]
    lines += summary.sizes.map { "\($0.name): \($0.before) before, \($0.after) after" }
    if run.seed != seed {
      lines.append("Seed \(run.seed) shows it more simply than seed \(seed): this is that run.")
    }
    if keepsFaults { lines.append(HuntReport.Violation.keptFaultsSentence(for: property)) }
    if let inactiveNodesNote { lines.append(inactiveNodesNote) }
    let replay = input.replayCommand(input.cases[0], seed: seed)
    return ScenarioHeader.formatComment(lines, drawing: run.violation.drawing, origin: replay)
  }

  /// A comment on the Byzantine nodes that behave correctly; nil if there are none.
  private var inactiveNodesNote: String? {
    let scenario = run.scenario
    let names = scenario.faultPlan.byzantine.subtracting(run.misbehavingNodes).map(scenario.name)
    guard let last = names.last else { return nil }
    if names.count == 1 {
      return "\(last) counts as Byzantine, though it does not misbehave in this run."
    }
    let others = names.dropLast().joined(separator: ", ")
    return "\(others) and \(last) count as Byzantine, though they do not misbehave in this run."
  }

  private var schedule: String {
    let steps = ScheduleFormatter(
      scenario: run.scenario, stores: run.outcome.stores, events: events)
    let text = steps.formatSchedule(
      run.entries, until: run.continuesAfterGST ? " by the time the core stabilises" : ""
    ) { event in
      (run.violation.against.contains(event) ? ["This step conflicts with a later one:"] : [])
        + (run.violation.step == event && !run.continuesAfterGST
          ? ["Here \(property) is violated:"] : [])
    }
    if !run.continuesAfterGST { return text + "  - then: stop\n" }
    let time = durationText(Ticks(run.violation.microseconds))
    let end = run.verdict == .violated ? "is violated at \(time)" : "stays open to its end"
    return text + "  # From here on the run goes on by itself; \(property) \(end):\n  - then: run\n"
  }
}
