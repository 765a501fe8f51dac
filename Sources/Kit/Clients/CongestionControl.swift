import NocturneMachine

/// Keeps clients from overloading their servers, by a window and a retry budget.
///
/// Under overload every request times out, and resending them all would take the capacity that is
/// left. So a request is sent again only if it seems lost: a later one has been answered, or none
/// has been answered for a whole timeout. In such a silence, only a few requests probe at a time.
///
/// Many small clients can do the same harm as a large one. So the clients of a crowd share the
/// budget of four: each has fewer probes, can shrink its window further, and backs off longer.
///
/// - Source: the loss detection of RACK-TLP (RFC 8985), with Karn's rule for resent requests.
@Canonical
public struct CongestionControl: Canonical {
  /// The record of one request in flight.
  @Canonical
  package struct Entry: Canonical {
    /// The numbers of its first and its latest transmission.
    fileprivate var first: UInt64
    fileprivate var latest: UInt64
    /// The client's answers so far, when the request's timer was set.
    fileprivate var answers: UInt64
    fileprivate let sentAt: Ticks
    fileprivate var isProbe = false
    fileprivate var sawSilence = false
  }

  /// The description of the scenario parameter `congestionControl`.
  public static let parameterText =
    "whether large clients, or many small ones, limit their load and retries"
  /// The lane whose retry timer ends a pause between two requests. No request uses it.
  public static let pacingLane = UInt16.max
  /// The most probes in flight of one client, and of a whole crowd.
  private static let clientProbes = 8
  private static let crowdProbes = 32

  private let clients: Int
  private let maxProbes: Int
  private var isInCrowd: Bool { maxProbes < Self.clientProbes }
  /// The probes since the last answer. Only a crowd counts them.
  private var unansweredProbes = 0
  private var window: CongestionWindow
  private var transmissions: UInt64 = 0
  private var answers: UInt64 = 0
  /// The latest transmission that is known to have been answered.
  private var answered: UInt64 = 0
  private var probes = 0
  /// Whether a request has found no free probe, since one was last given up.
  private var isProbeWanted = false

  /// Returns nil if the clients and their lanes are so few that they need no control.
  ///
  /// - Parameters:
  ///   - lanes: The number of requests that the client can have open.
  ///   - clients: The number of clients that share the servers.
  ///   - timeout: The shortest time until a retry, and the longest wanted wait in queues.
  public init?(lanes: Int, clients: Int = 1, timeout: Ticks) {
    let share = min(max(Self.crowdProbes / max(clients, 1), 1), Self.clientProbes)
    let isCrowd = share < Self.clientProbes && clients * lanes > Self.crowdProbes
    guard lanes > 2 * Self.clientProbes || isCrowd else { return nil }
    self.clients = clients
    maxProbes = share
    window = CongestionWindow(timeout: timeout, minRequests: share)
  }

  /// The time until a request's first retry.
  public var firstRetry: Ticks { window.firstRetry }

  /// Returns the longest time between two retries. It grows beyond `limit` if there are more
  /// clients than probes.
  public static func retryLimit(_ limit: Ticks, clients: Int) -> Ticks {
    max(limit, Ticks(limit.microseconds / UInt64(crowdProbes)) * UInt64(clients))
  }

  /// Returns the time until a request's next retry. It is shortened by up to a quarter, so that
  /// requests which time out together spread out.
  public func retryDelay<S>(
    _ policy: RetryPolicy, afterRetries retries: UInt8, _ context: inout Context<S>
  ) -> Ticks {
    var policy = policy
    policy.limit = Self.retryLimit(policy.limit, clients: clients)
    let rounds = UInt8(clamping: unansweredProbes / maxProbes)
    let delay = policy.delay(afterRetries: max(retries, rounds))
    return delay - Ticks(delay.microseconds / 64) * UInt64(context.choose(16))
  }

  /// Returns how long the next of `backlog` requests must wait; `never` until one completes.
  public func pause(backlog: UInt64, at now: Ticks) -> Ticks {
    window.pause(backlog: backlog, at: now)
  }

  /// Records the first transmission of a request.
  package mutating func didSend(at now: Ticks) -> Entry {
    window.didSend(at: now)
    transmissions += 1
    return Entry(first: transmissions, latest: transmissions, answers: answers, sentAt: now)
  }

  /// Records that a request is complete.
  package mutating func didComplete(_ entry: Entry, at now: Ticks) {
    window.didComplete(
      after: now - entry.sentAt, sawOutage: entry.sawSilence || entry.latest > entry.first)
    answers += 1
    unansweredProbes = 0
    answered = max(answered, entry.isProbe ? entry.latest : entry.first)
    if entry.isProbe { probes -= 1 }
  }

  /// Returns whether to send a request again, now that it has timed out.
  package mutating func allowsRetry(_ entry: inout Entry) -> Bool {
    let isSilent = entry.answers == answers
    let wasProbe = entry.isProbe
    entry.answers = answers
    entry.isProbe = false
    if isSilent { entry.sawSilence = true }
    if wasProbe { probes -= 1 }
    if entry.latest > answered {
      guard isSilent else { return false }
      // The requests take turns, because the probes may be the ones that cannot complete.
      if probes == maxProbes || wasProbe && isProbeWanted {
        isProbeWanted = !wasProbe
        return false
      }
      probes += 1
      entry.isProbe = true
      if isInCrowd { unansweredProbes += 1 }
      // A small client gets too few answers to learn of an overload from them alone.
      if unansweredProbes > 2 * maxProbes { window.halve() }
    }
    transmissions += 1
    entry.latest = transmissions
    return true
  }
}
