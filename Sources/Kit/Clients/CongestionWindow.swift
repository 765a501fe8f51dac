import NocturneMachine

/// Limits and paces a client's requests in flight, by the time that they spend in queues.
///
/// The window grows while that time is below the retry timeout, and shrinks while it is above. So
/// an excess of load waits at the client, and not in front of the replicas' votes.
///
/// - Source: TCP Vegas (Brakmo and Peterson, 1995), with slow start and pacing.
@Canonical
struct CongestionWindow: Canonical {
  /// The size counts in eighths of a request.
  private static let unit = 8
  /// More answers than the smallest window has requests. One outage cannot delay them all.
  private static let slowAnswersNeeded = 9

  private let minSize: Int
  private let timeout: Ticks
  private var size: Int
  private var isInSlowStart = true
  private var inFlight = 0
  private var lastSend = Ticks.zero
  private var minLatency = Ticks.never
  /// The latency that even the smallest window has had, as when each round waits for a timeout.
  private var baseline = Ticks.zero
  /// The latest latencies, if all were slow even with the smallest window in flight.
  private var slowAnswers: [Ticks] = []
  private var meanLatency = Ticks.zero
  /// A slowly falling peak of the mean. The mean itself drops whenever a queue drains, and pacing
  /// by it would send the next clump.
  private var pacingLatency = Ticks.zero

  init(timeout: Ticks, minRequests: Int) {
    self.timeout = timeout
    minSize = minRequests * Self.unit
    // A client that waits longer can risk a longer queue.
    size = Int(min(max(timeout.microseconds / 25_000, 16), 1 << 16)) * Self.unit
  }

  /// The time until a request's first retry. It allows for the present latency.
  var firstRetry: Ticks { min(max(timeout, meanLatency * 2), timeout * 4) }

  /// Returns how long the next request must wait; `never` until another one completes.
  ///
  /// A backlog is spread over two thirds of a round trip. Sent in clumps, it would keep only one
  /// stage of the servers' pipeline busy at a time.
  func pause(backlog: UInt64, at now: Ticks) -> Ticks {
    guard inFlight * Self.unit < size else { return .never }
    guard backlog > 1, now >= lastSend else { return .zero }
    return lastSend + Ticks(pacingLatency.microseconds / UInt64(size * 3 / (2 * Self.unit))) - now
  }

  mutating func didSend(at now: Ticks) {
    inFlight += 1
    lastSend = now
  }

  mutating func halve() { size = max(size / 2, minSize) }

  /// Learns of a lasting change in the latency that is not caused by this client's load.
  private mutating func adjustBaseline(to latency: Ticks, sample: Ticks, isSlow: Bool) {
    guard size == minSize, isSlow else {
      slowAnswers.removeAll()
      baseline = baseline - Ticks((baseline - latency).microseconds / UInt64(size))
      return
    }
    baseline = max(baseline, sample)
    if inFlight * Self.unit <= minSize { slowAnswers.append(latency) }
    guard slowAnswers.count == Self.slowAnswersNeeded, let least = slowAnswers.min() else { return }
    baseline = least
    slowAnswers = []
  }

  /// - Parameter sawOutage: Whether the latency says more about an outage than about a queue.
  mutating func didComplete(after latency: Ticks, sawOutage: Bool) {
    minLatency = min(minLatency, latency)
    let sample = min(latency, minLatency + timeout * 4)
    let queueing = latency - max(minLatency, baseline)
    adjustBaseline(to: latency, sample: sample, isSlow: queueing > timeout)
    if queueing * 2 > timeout { isInSlowStart = false }
    if queueing > timeout {
      // The larger the crowd, the fewer answers each client gets, and the more each one counts.
      size = max(size - Self.unit * Self.unit / minSize, minSize)
    } else if inFlight * Self.unit * 2 > size {
      size += isInSlowStart || queueing * 8 <= timeout ? Self.unit : 1
    }
    inFlight -= 1
    if sawOutage { return }
    let mean = meanLatency.microseconds
    meanLatency = mean == 0 ? sample : Ticks(mean - mean / 8 + sample.microseconds / 8)
    // It falls by 3 % for each window of answers.
    let fall = Ticks(pacingLatency.microseconds / UInt64(4 * size) + 1)
    pacingLatency = max(meanLatency, pacingLatency - fall)
  }
}
