import NocturneKit

/// The probes of an idle stream. They leave the timer for resending as it is.
///
/// - Source: RFC 9293, §3.8.4, and Linux's tcp(7).
struct KeepAlive {
  /// The time of the latest segment from the other end.
  private var lastHeard: Ticks = .zero
  private var unansweredCount: UInt64 = 0
  private var lastProbe: Ticks = .zero

  mutating func noteSegment(at now: Ticks) {
    lastHeard = now
    unansweredCount = 0
  }

  mutating func noteProbe(at now: Ticks) {
    lastProbe = now
    unansweredCount += 1
  }

  /// The time of the next probe, or of giving up.
  func deadline(_ options: SocketOptions) -> Ticks {
    unansweredCount == 0 ? lastHeard + options.idleTime : lastProbe + options.probeInterval
  }

  /// `TCP_USER_TIMEOUT` replaces the count of probes.
  func givesUp(at now: Ticks, _ options: SocketOptions) -> Bool {
    guard let limit = options.userTimeout else { return unansweredCount >= options.probeCount }
    return unansweredCount > 0 && now - lastHeard >= limit
  }
}
