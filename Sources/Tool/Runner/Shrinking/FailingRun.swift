import NocturneOutcomes
import NocturneKit
import NocturneReporting
import NocturneSimulation

/// A run that violates a property or leaves a liveness property pending, with its inputs.
struct FailingRun {
  var scenario: Scenario
  var seed: UInt64 { outcome.record.seed }
  /// The schedule up to the violation; nil if the run is not scripted.
  var steps: [Schedule.Step]?
  var outcome: RunOutcome
  let symptom: Symptom
  /// The violation, or the liveness requirement that is still unmet at the end.
  let violation: Violation
  /// The faults on which the property relies. Every candidate for a smaller run must have them.
  var keptFaults: [FaultItem] = []

  /// Returns nil unless the outcome shows the symptom.
  init?(_ scenario: Scenario, _ outcome: RunOutcome, showing symptom: Symptom) {
    let record = outcome.record
    guard record.symptoms.contains(symptom), let result = record.result(of: symptom.property)
    else { return nil }
    let end = RunPosition(step: record.events, microseconds: record.virtualUs, node: 0)
    self.scenario = scenario
    self.outcome = outcome
    self.symptom = symptom
    violation = result.violation ?? Violation(at: end, result.obligation ?? "")
  }

  /// Either `violated` or `presumablyViolated`.
  var verdict: Verdict { symptom.verdict }

  var causalHistory: [Schedule.Step] {
    guard let history = outcome.journal?.history else { return [] }
    let events = history.causalPast(of: violation.against + [violation.step])
    var next = 0
    return entries.compactMap { entry in
      while next < events.count, events[next] < entry.event { next += 1 }
      // Keep the GST step: without it, liveness is not required.
      if entry.step.action == .heal { return entry.step }
      return next < events.count && events[next] == entry.event ? entry.step : nil
    }
  }

  /// The executed steps, with their event numbers.
  var entries: [RunJournal.Entry] {
    steps == nil ? outcome.journal?.steps ?? [] : outcome.performedSteps.filter { $0.event > 0 }
  }

  /// The indices of the steps that complete no write.
  var positionsExceptWrites: [Int] {
    let steps = steps ?? []
    return steps.indices.filter { if case .stored = steps[$0].action { false } else { true } }
  }

  /// Whether the schedule reaches GST, after which the run continues unscripted.
  var continuesAfterGST: Bool { steps?.contains { $0.action == .heal } ?? false }

  /// Whether a timer that no step of the schedule names has a part in the failure: it precedes a
  /// step of its node, or violates the property.
  var needsUnscriptedTimer: Bool {
    let performed = outcome.performedSteps
    let scripted = Set(performed.map(\.event))
    let last = Dictionary(performed.map { ($0.step.action.node, $0.event) }, uniquingKeysWith: max)
    let violating = (violation.against + [violation.step]).filter { $0 < scripted.max() ?? 0 }
    return (outcome.journal?.steps ?? []).contains {
      guard case .timer(_, let node, _) = $0.step.action, !scripted.contains($0.event) else {
        return false
      }
      return $0.event < last[node] ?? 0 || violating.contains($0.event)
    }
  }

  /// Takes the steps that a scripted run could perform as its schedule.
  mutating func takePerformedSteps() {
    steps = outcome.performedSteps.filter { $0.event > 0 }.map(\.step)
  }

  var size: ShrinkReport.FailingRunSize {
    // The steps in which a stall is only waited out do not count.
    let last = verdict == .violated ? .max : violation.step
    return .init(
      nodes: scenario.nodeCount,
      faults: outcome.record.faults.reduce(0) { $0 + $1.injected },
      steps: UInt64(entries.count { !$0.step.isFirstStart && $0.event <= last }),
      messages: outcome.record.messages.delivered)
  }
}
