import NocturneKit

/// The modes of §7.1. The paper calls both the breaker's mode and the Hard Halt DEGRADED.
@Canonical @Labelled("SYNC_WS", "DEGRADED_SOFT", "SYNC_FV", "DEGRADED_HARD")
enum Mode: Labelled {
  case syncWS, degradedSoft, syncFV, degradedHard
}

/// The `HysteresisBreaker` of §7.2.
@Canonical
struct Breaker: Canonical {
  static let period = Ticks.milliseconds(100)

  var failures = 0
  var lastFailure = Ticks.zero

  /// The listing's `current_timestamp()`. A run begins at the date of the paper's sample event.
  static func unixTime(_ now: Ticks) -> Ticks { now + .seconds(1_766_244_600) }

  /// The listing's `should_transition`, after our optional reset of the count.
  mutating func poll(at now: Ticks, _ interpretation: Interpretation) -> Mode? {
    // An unsigned subtraction wraps in a release build of Rust.
    let quiet = Ticks(Self.unixTime(now).microseconds &- lastFailure.microseconds)
    if interpretation.forgetAfter > .zero, quiet > interpretation.forgetAfter { failures = 0 }
    if failures > interpretation.failureThreshold, quiet > interpretation.quietTime {
      return .degradedSoft
    }
    return failures == 0 && quiet > interpretation.recoveryTime ? .syncFV : nil
  }
}

/// The breaker, the Hard Halt and Phoenix.
extension Gateway {
  mutating func recordFailure(_ context: inout Context<Published>) {
    guard interpretation.hasBreaker else { return }
    breaker = Breaker(failures: breaker.failures + 1, lastFailure: Breaker.unixTime(context.now))
  }

  mutating func pollBreaker(_ context: inout Context<Published>) {
    context.setTimer(.breaker, after: Breaker.period)
    guard let next = breaker.poll(at: context.now, interpretation), next != mode else { return }
    if let modeSince {
      context.observe(.switched(replica: context.me, after: context.now - modeSince), .pulse)
    }
    enter(next, &context)
  }

  mutating func enter(_ next: Mode, _ context: inout Context<Published>) {
    mode = next
    modeSince = context.now
    context.observe(.entered(replica: context.me, mode: next.label), .pulse)
    context.measure(.mode(next.labelText))
  }

  /// The Hard Halt of §5.2. A HALT carries no evidence, and peers obey it.
  mutating func halt(announcing: Bool = true, _ context: inout Context<Published>) {
    guard mode != .degradedHard else { return }
    if announcing {
      context.broadcast(.halt, to: interpretation.gateways.subtracting([context.me]))
    }
    write(.halted(true), &context)
    enterHardHalt(&context)
  }

  mutating func enterHardHalt(_ context: inout Context<Published>) {
    let needed =
      interpretation.gatewayCount - min(interpretation.faults, interpretation.gatewayCount)
    context.observe(.halted(replica: context.me, needed: needed), .pulse)
    enter(.degradedHard, &context)
    if interpretation.resurrectAfter > .zero {
      context.setTimer(.resurrect, after: interpretation.resurrectAfter)
    }
  }

  /// The listing of §6.4: the state becomes the trusted genesis state.
  mutating func resurrect(_ context: inout Context<Published>) {
    install(EventLog(sessions: interpretation.sessions), &context)
    write(.halted(false), &context)
    context.observe(
      .resumed(replica: context.me, events: ledger.events.count, finalised: finalised.count), .pulse
    )
    waiting = []
    finalised = []
    teleports = []
    candidates = OrderedMap()
    reports = OrderedMap()
    subscribers = OrderedMap()
    breaker = Breaker(lastFailure: Breaker.unixTime(context.now))
    resurrections += 1
    context.broadcast(.genesis(count: resurrections), to: interpretation.clients)
    enter(.syncWS, &context)
    startPolling(&context)
  }
}
