import NocturneKit
import Outcomes
import Reporting

/// Formats a shrunk run as an editable scenario file.
struct ShrunkScenario {
  /// The origin of the run, for the header comment.
  struct RunOrigin {
    /// The original scenario's name or path.
    var reference: String
    /// The case; nil if there is only one.
    var caseName: String?
    /// The command that produces the original run.
    var replay: String
  }

  let source: RunOrigin
  let property: String
  let seed: UInt64
  let before: RunSize
  let run: FailingRun
  /// Whether shrinking stopped before a fixed point.
  let isPartial: Bool
  /// The events of the run, for comments.
  let events: [TraceEntry]

  /// The content of the file.
  var text: String {
    var text = comments + saved.yaml
    if run.steps != nil { text += "\n" + schedule }
    return text + "\nexpect: {\(property): \(run.verdict.rawValue)}\n"
  }

  /// The scenario without its schedule and expectations.
  private var saved: Scenario {
    var saved = run.scenario
    saved.prepareForSaving(
      name: [saved.name, source.caseName, property, "\(seed)"], seed: run.seed)
    saved.chosenProperties = [property]
    saved.asksForCoverage = run.steps != nil || saved.faultCount == 0
    return saved
  }

  private var comments: String {
    let after = run.size
    let place = source.caseName.map { ", case \($0)" } ?? ""
    let work =
      isPartial
      ? "shrunk only in part (stopped early) while "
      : "shrunk as far as possible while "
    var lines = [
      "\(ScenarioHeader.mark)\(source.reference)\(place), seed \(seed), \(work)"
        + (run.verdict == .violated ? "it violates \(property):" : "\(property) stays open:")
    ]
    lines.append(run.violation.sentence + ".")
    for (what, old, new) in [
      ("nodes", UInt64(before.nodes), UInt64(after.nodes)), ("faults", before.faults, after.faults),
      ("steps", before.steps, after.steps), ("messages", before.messages, after.messages),
    ] {
      lines.append("\(what): \(old) before, \(new) after")
    }
    if run.seed != seed {
      lines.append(
        "Seed \(run.seed) shows it with fewer faults than seed \(seed): this is that run.")
    }
    if let note = InactiveByzantineNodes(run).note { lines.append(note) }
    return ScenarioHeader.formatComment(
      lines, drawing: run.violation.drawing, origin: source.replay)
  }

  private var schedule: String {
    let steps = ScheduleFormatter(
      scenario: run.scenario, stores: run.outcome.stores, events: events)
    let text = steps.formatSchedule(
      run.entries, until: run.continuesAfterGST ? " by the time the core stabilises" : ""
    ) {
      event in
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
