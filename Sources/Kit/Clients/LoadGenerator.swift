import NocturneMachine

/// Generates a client's open-loop or closed-loop load. A conforming type sends the requests.
///
/// ``Client`` conforms. Conform your own type if its protocol is more than request and reply.
public protocol LoadGenerator {
  associatedtype S: System

  var load: ClientLoad { get set }
  /// The index of a request stream (lane) with no request in flight; nil if all are busy.
  var freeLane: Int? { get }

  /// Limits and paces the requests; nil by default.
  var congestion: CongestionControl? { get }
  /// The timer that ends a pause of ``congestion``. When it fires, call `sendWaitingRequests`.
  var pacingTimer: S.Timer? { get }

  /// The timer for the think time after a request. When it fires, call `handleThinkTimer`.
  func thinkTimer(after request: UInt64) -> S.Timer
  /// Records that a request has become due. Its latency is measured from this time.
  func recordRequestDue(_ request: UInt64, _ context: inout Context<S>)
  /// Sends a new request on the request stream `lane`, and marks that stream as busy.
  mutating func sendRequest(_ request: UInt64, lane: Int, _ context: inout Context<S>)
}

extension LoadGenerator {
  @inlinable
  public var congestion: CongestionControl? { nil }
  @inlinable
  public var pacingTimer: S.Timer? { nil }

  /// Starts a closed loop. The clients' first requests are spread over one think time.
  @inlinable
  public mutating func startLoad(clientCount: Int, _ context: inout Context<S>) {
    guard case .closed(let outstanding, let think, let commands) = load.arrivals else { return }
    let delay = Ticks(think.microseconds / UInt64(clientCount)) * UInt64(load.client)
    for number in 0..<min(UInt64(outstanding), commands) {
      scheduleRequest(after: delay, timer: number, &context)
    }
  }

  /// Continues the load after a restart, with `inFlight` requests recovered from a log.
  @inlinable
  public mutating func resumeLoad(inFlight: Int, _ context: inout Context<S>) {
    let unfinished = inFlight + Int(load.offered - load.sent)
    sendWaitingRequests(&context)
    guard case .closed(let outstanding, _, let commands) = load.arrivals else { return }
    for _ in stride(from: unfinished, to: Int(outstanding), by: 1) where load.offered < commands {
      generateRequest(&context)
    }
  }

  /// Makes the next request due, and sends it unless too many requests are in flight.
  @inlinable
  public mutating func generateRequest(_ context: inout Context<S>) {
    load.offered += 1
    recordRequestDue(load.requestID(load.offered), &context)
    sendWaitingRequests(&context)
  }

  /// Handles a think timer: the next request becomes due.
  @inlinable
  public mutating func handleThinkTimer(_ context: inout Context<S>) {
    load.thinking -= min(load.thinking, 1)
    generateRequest(&context)
  }

  /// Schedules or sends the next requests after `request` has completed.
  @inlinable
  public mutating func scheduleNextRequests(after request: UInt64, _ context: inout Context<S>) {
    if case .closed(_, let think, let commands) = load.arrivals,
      load.offered + load.thinking < commands
    {
      scheduleRequest(after: think, timer: request, &context)
    }
    sendWaitingRequests(&context)
  }

  @inlinable
  mutating func scheduleRequest(after delay: Ticks, timer: UInt64, _ context: inout Context<S>) {
    if delay == .zero { return generateRequest(&context) }
    load.thinking += 1
    context.setTimer(thinkTimer(after: timer), after: delay)
  }

  /// Sends the due requests, as far as lanes and congestion control allow.
  @inlinable
  public mutating func sendWaitingRequests(_ context: inout Context<S>) {
    var pause = Ticks.zero
    while load.sent < load.offered, let lane = freeLane {
      pause = congestion?.pause(backlog: load.offered - load.sent, at: context.now) ?? .zero
      if pause > .zero { break }
      load.sent += 1
      sendRequest(load.requestID(load.sent), lane: lane, &context)
    }
    context.measure(.saturated("lanes", load.sent < load.offered && pause == .zero))
    guard case .some = congestion, let pacingTimer else { return }
    context.measure(.saturated("congestion", pause > .zero))
    if pause > .zero, pause != .never { context.setTimer(pacingTimer, after: pause) }
  }
}
