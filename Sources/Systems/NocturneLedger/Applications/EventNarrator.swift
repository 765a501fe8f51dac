import NocturneKit
import NocturneOutcomes

/// Collects the ledger's events during a run, to describe a failure of the application by them.
struct EventNarrator: FailureNarrator {
  private var events: [FoldedEvent] = []
  /// The first execution of each slot by a correct replica.
  private var executions = OrderedMap<UInt64, Digest>()
  private var doReplicasAgree = true
  private var offered = 0

  mutating func observe(_ fact: LedgerFact) {
    switch fact {
    // Each event has a later time than the one before it, so other replicas add nothing.
    case .folded(let folded) where folded.event.time > events.last?.event.time ?? 0:
      events.append(folded)
    case .executed(_, let slot, let execution):
      if executions[slot] ?? execution != execution { doReplicasAgree = false }
      executions[slot] = execution
    case .offered: offered += 1
    default: break
    }
  }

  func describe(_ result: inout MonitorResult, of property: Property<LedgerFact>) -> ExampleTrace? {
    guard doReplicasAgree, property.usesOnlyEvents, !events.isEmpty else { return nil }
    // If an event was never ordered, the ledger may have caused the stall.
    if result.violation == nil, events.count < offered { return nil }
    let isTimed = !property.isAboutEvents
    let end = isTimed ? result.violation?.microseconds ?? .max : .max
    let past = Array(events.prefix { $0.event.time <= end })
    var monitors = EventMonitors([property])
    for event in past { monitors.observe(event) }
    let own = monitors.result(of: property.name)
    // Here time stops with the last event, so a missed deadline can still be pending.
    guard own.verdict == result.verdict || isTimed && own.pendingSince != nil, !past.isEmpty else {
      return nil
    }
    var story = EventStory(past, failure: own)
    story.showsTimes = isTimed
    var trace = story.trace
    if isTimed { trace.explanation = result.violation?.explanation }
    // A slow ledger can cause a wait too.
    let title =
      "The replicas agree on these events"
      + (own.violation == nil || isTimed ? ":" : ", so look at the application:")
    let drawing = "\n" + ([title] + trace.drawing).joined(separator: "\n")
    result.violation?.explanation = (trace.explanation ?? "") + drawing
    result.violation?.headline = nil
    result.obligation? += drawing
    return trace
  }
}
