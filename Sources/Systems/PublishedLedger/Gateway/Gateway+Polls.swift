import NocturneKit

/// A state that Xavier may choose. A utility of nil stands for NaN.
@Canonical
struct Candidate: Canonical {
  let events: [SignedEvent]
  let utility: UInt64?
}

/// The operators that run periodically: Xavier and Magneto.
extension Gateway {
  func startPolling(_ context: inout Context<Published>) {
    if interpretation.xavierPeriod > .zero {
      context.setTimer(.xavier, after: interpretation.xavierPeriod)
    }
    if interpretation.magnetoPeriod > .zero {
      context.setTimer(.magneto, after: interpretation.magnetoPeriod)
    }
    if interpretation.hasBreaker { context.setTimer(.breaker, after: Breaker.period) }
    sendState(&context)
  }

  /// Installs the best of the states that arrived in the last period, and sends the result.
  mutating func runXavier(_ context: inout Context<Published>) {
    context.setTimer(.xavier, after: interpretation.xavierPeriod)
    guard isServing else { return }
    var states: [(log: EventLog, utility: UInt64)] = []
    if interpretation.hasOwnCandidate { states.append((ledger, UInt64(ledger.events.count))) }
    for candidate in candidates.values {
      // `f64::max` skips a NaN, and a NaN equals no maximum.
      guard let utility = candidate.utility, utility >= states.map(\.utility).max() ?? 0,
        let log = verified(candidate.events, &context)
      else { continue }
      states.append((log, utility))
    }
    candidates = OrderedMap()
    guard let chosen = findConsensus(states, &context) else { return halt(&context) }
    if chosen.heads != ledger.heads { install(chosen, &context) }
    sendState(&context)
  }

  /// The listing of §6.3. Returns nil where its `unwrap` panics.
  private func findConsensus(
    _ states: [(log: EventLog, utility: UInt64)], _ context: inout Context<Published>
  ) -> EventLog? {
    let best = states.map(\.utility).max()
    var maxima: [(log: EventLog, hash: Digest)] = []
    for (log, utility) in states {
      let hash = log.digest(&context)
      context.observe(.candidate(replica: context.me, state: hash, utility: utility), .pulse)
      if utility == best { maxima.append((log, hash)) }
    }
    context.observe(.called(replica: context.me, maxima: maxima.count), .pulse)
    maxima.sort { $0.hash.factValue < $1.hash.factValue }
    if interpretation.prefersHighestHash { maxima.reverse() }
    guard let chosen = maxima.first else { return nil }
    context.observe(.resolved(replica: context.me, state: chosen.hash), .pulse)
    return chosen.log
  }

  /// Returns the state of these events; nil if a signature or a link is wrong.
  private func verified(_ events: [SignedEvent], _ context: inout Context<Published>) -> EventLog? {
    if events == ledger.events { return ledger }
    let log = EventLog(events, sessions: interpretation.sessions, &context)
    if log.heads == ledger.heads, log.events.count == events.count { return ledger }
    guard log.events.count == events.count,
      events.allSatisfy({ interpretation.isAuthentic($0, &context) })
    else { return nil }
    return log
  }

  private func sendState(_ context: inout Context<Published>) {
    guard interpretation.xavierPeriod > .zero else { return }
    context.broadcast(
      .state(ledger.events, utility: UInt64(ledger.events.count)),
      to: interpretation.gateways.subtracting([context.me]))
  }

  /// The listing of §6.2. It compares the reports of the last period, which the gateways took at
  /// one instant if their clocks agree. A gateway without a report is skipped.
  mutating func runMagneto(_ context: inout Context<Published>) {
    context.setTimer(.magneto, after: interpretation.magnetoPeriod)
    let all = reports.elements
    if all.count > 1 { context.observe(.polled(replica: context.me), .pulse) }
    for first in all {
      for second in all where first.key < second.key && hasDrifted(first.value, second.value) {
        context.observe(.drifted(first: first.key, second: second.key), .pulse)
        return halt(&context)
      }
    }
    let counters = ledger.heads.map(\.sequence)
    reports = OrderedMap()
    reports[context.me] = counters
    context.broadcast(
      .report(counters: counters), to: interpretation.gateways.subtracting([context.me]))
  }

  /// Whether the Euclidean distance is at least ε.
  private func hasDrifted(_ left: [UInt32], _ right: [UInt32]) -> Bool {
    // The cap changes no result, and keeps the sum from overflowing.
    let gaps = zip(left, right).map {
      min(UInt64(max($0, $1) - min($0, $1)), interpretation.epsilon)
    }
    return gaps.reduce(0) { $0 + $1 * $1 } >= interpretation.epsilon * interpretation.epsilon
  }
}
