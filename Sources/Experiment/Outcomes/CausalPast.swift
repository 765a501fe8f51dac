import NocturneDeterminism
import NocturneTemporalLogic

/// The events that happen before a violation, shortened for display.
@Canonical
package struct CausalPast: Canonical {
  /// The events to show, in order, with their causes and state changes.
  package var steps: [TraceEntry]
  /// The event that violates the property, preceded by the earlier events that it contradicts.
  package var violating: [UInt64]
  /// The number of events in the run up to the violation.
  package var events: UInt64
  /// The number of events that are hidden because they had no effect.
  package var noEffectCount: UInt64
  /// The number of early events that are hidden for lack of space.
  package var truncatedCount: UInt64

  /// The number of events that a short history shows at most.
  package static let maxSteps = 60

  /// Returns the events to trace in order to explain `violation`, and the number of older events in
  /// its causal history that are skipped.
  package static func eventsToTrace(
    _ history: CausalHistory, _ violation: Violation, atMost count: Int
  ) -> (events: [UInt64], older: UInt64) {
    let past = history.causalPast(of: violation.against + [violation.step])
    let kept = past.dropLast(count).filter(violation.against.contains) + past.suffix(count)
    return (kept, UInt64(past.count - kept.count))
  }

  /// Selects the entries that explain `violation`.
  ///
  /// An event is hidden if it changed no state, emitted no fact, and caused no event that is shown.
  package init(
    _ entries: [TraceEntry], _ violation: Violation, older: UInt64, maxSteps: Int = maxSteps
  ) {
    violating = entries.addingEmitters(to: violation.against.sorted() + [violation.step])
    events = violation.step
    var needed: [UInt64] = []
    var shown: [TraceEntry] = []
    noEffectCount = 0
    truncatedCount = older
    for var entry in entries.reversed() {
      let isNeeded =
        violating.contains(entry.step) || !entry.facts.isEmpty || !entry.changes.isEmpty
        || !entry.log.isEmpty || entry.action == "crash" || needed.contains(entry.step)
      guard isNeeded else {
        noEffectCount += 1
        continue
      }
      guard shown.count < maxSteps || violating.contains(entry.step) else {
        truncatedCount += 1
        continue
      }
      // A history is stored with its result, so it keeps only what a text shows.
      entry.changes = entry.changes.map { StateChange($0.path, before: $0.before, after: $0.after) }
      shown.append(entry)
      if let origin = entry.causes?.origin, origin > 0 { needed.append(origin) }
    }
    steps = shown.reversed()
  }
}
