import NocturneDeterminism
import NocturneOutcomes

// Finds the steps that lead to a violation, and the messages that were lost on the way.
extension ExampleTrace {
  /// The events that happen before the violating steps, before a pause, or before the last word on
  /// a fact that the explanation names. A temporal formula remembers such facts.
  var causalPast: [TraceEntry] {
    // A search numbers all starts 0, and does not record all causes.
    guard steps.isEmpty else { return events }
    let last: UInt64 = violatingSteps.last ?? 0
    var wanted: Set<UInt64> = Set(violatingSteps)
    var named: Set<Substring> = []
    for event in events.reversed() where event.step < last {
      if event.action == "pause" { wanted.insert(event.step) }
      for fact in event.facts.map({ $0.drop(while: "+-".contains) })
      where explanation?.contains(fact + " fails") == true && named.insert(fact).inserted {
        wanted.insert(event.step)
      }
    }
    return events.reversed().filter { event in
      guard wanted.contains(event.step) else { return false }
      if let causes = event.causes { wanted.formUnion([causes.previous, causes.origin]) }
      return true
    }.reversed()
  }
}

extension TraceEntry {
  var time: String { durationText(Ticks(microseconds)) }

  /// Its facts, without those that still wait for a write.
  var countedFacts: [String] { facts.filter { !$0.hasSuffix(Self.heldSuffix) } }
}

extension [TraceEntry] {
  /// Whether these are all events of the run, up to the last of them.
  var isGapless: Bool { last?.step ?? 0 <= count }

  /// The messages of a step that are known to be lost, each with its receiver.
  ///
  /// A drop has only a type and a receiver. Of several such messages, the deliveries show which.
  func losses(in event: TraceEntry) -> [(message: TraceEntry.SentMessage, receiver: String)] {
    let drops: [TraceEntry.DroppedMessage] = event.dropped.filter { $0.reason != .twin }
    return drops.map { [$0.label, $0.to] }.withoutDuplicates.flatMap { kind in
      let count: Int = drops.count { [$0.label, $0.to] == kind }
      var candidates: [TraceEntry.SentMessage] = event.sends.filter {
        !$0.isWithheld && $0.label == kind[0] && $0.to.contains(kind[1])
      }
      if candidates.count > count {
        for later in self where later.causes?.origin == event.step && later.node == kind[1] {
          candidates.removeAll { $0.label == later.label && $0.message == later.message }
        }
      }
      return candidates.count > count ? [] : candidates.map { ($0, kind[1]) }
    }
  }
}
