public import Machine

/// The open and closed loop of a client. A conforming type supplies the sending of one request.
///
/// ``Client`` conforms. Conform your own type if its protocol is more than request and reply.
public protocol LoadGenerator {
  associatedtype S: System

  var load: ClientLoad { get set }
  /// A lane on which a request can be sent now; nil if the client has too many in flight.
  var freeLane: Int? { get }

  /// The timer for the think time after a request. When it fires, call ``finishThinking(_:)``.
  func thinkTimer(after request: UInt64) -> S.Timer
  /// Reports the milestone `offered`, from which the request's latency is measured.
  func reportOffered(_ request: UInt64, _ context: inout Context<S>)
  /// Sends a new request, and marks the lane as in use.
  mutating func send(_ request: UInt64, lane: Int, _ context: inout Context<S>)
}

extension LoadGenerator {
  /// Starts a closed loop. The clients' first requests are spread over one think time.
  @inlinable
  public mutating func startLoad(clientCount: Int, _ context: inout Context<S>) {
    guard case .closed(let outstanding, let think, let commands) = load.arrivals else { return }
    let delay = Ticks(think.microseconds / UInt64(clientCount)) * UInt64(load.client)
    for number in 0..<min(UInt64(outstanding), commands) {
      offerRequest(after: delay, timer: number, &context)
    }
  }

  /// Continues the load after a restart, with `inFlight` requests recovered from a log.
  @inlinable
  public mutating func resumeLoad(inFlight: Int, _ context: inout Context<S>) {
    let unfinished = inFlight + Int(load.offered - load.sent)
    sendWaitingRequests(&context)
    guard case .closed(let outstanding, _, let commands) = load.arrivals else { return }
    for _ in stride(from: unfinished, to: Int(outstanding), by: 1) where load.offered < commands {
      offerRequest(&context)
    }
  }

  /// Makes the next request due, and sends it if a lane is free.
  @inlinable
  public mutating func offerRequest(_ context: inout Context<S>) {
    load.offered += 1
    reportOffered(load.requestID(load.offered), &context)
    sendWaitingRequests(&context)
  }

  /// Handles a think timer: the next request becomes due.
  @inlinable
  public mutating func finishThinking(_ context: inout Context<S>) {
    load.thinking -= min(load.thinking, 1)
    offerRequest(&context)
  }

  /// Continues the load after a request has completed and its lane is free.
  @inlinable
  public mutating func continueLoad(after request: UInt64, _ context: inout Context<S>) {
    if case .closed(_, let think, let commands) = load.arrivals,
      load.offered + load.thinking < commands
    {
      offerRequest(after: think, timer: request, &context)
    }
    sendWaitingRequests(&context)
  }

  @inlinable
  mutating func offerRequest(after delay: Ticks, timer: UInt64, _ context: inout Context<S>) {
    if delay == .zero { return offerRequest(&context) }
    load.thinking += 1
    context.setTimer(thinkTimer(after: timer), after: delay)
  }

  @inlinable
  mutating func sendWaitingRequests(_ context: inout Context<S>) {
    while load.sent < load.offered, let lane = freeLane {
      load.sent += 1
      send(load.requestID(load.sent), lane: lane, &context)
    }
    context.measure(.saturated("lanes", load.sent < load.offered))
  }
}
