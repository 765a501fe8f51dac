import NocturneDeterminism
import NocturneOutcomes

/// Measures the requests of one ``RunPart``. Times are in microseconds.
struct PartMeter {
  typealias Request = PerformanceMeter.Request

  private var plan: PartPlan
  private var latency: LatencyRecord
  /// The ages, when the next fault began, of the requests that have ended after that.
  private var cutAges: [UInt64] = []
  private var availability: AvailabilityTracker
  /// The open requests of the part's clients, of all times and kinds.
  private var open = 0

  /// - Parameter start: When the measurement of the run begins.
  init(_ plan: PartPlan, measuredFrom start: Ticks) {
    self.plan = plan
    latency = LatencyRecord(stage: plan.part.name, histogram: Histogram(digits: .four))
    availability = AvailabilityTracker(from: max(plan.part.from, start), until: plan.part.until)
  }

  var name: String { plan.part.name }

  private func hasClient(_ host: Int) -> Bool { plan.clients?.contains(NodeID(host)) ?? true }

  private func hasKind(of request: Request) -> Bool {
    plan.requestKind == nil || plan.requestKind == request.kind.map(Int.init)
  }

  /// Whether a request that has ended at this time, or is still open then, belongs to the part.
  private func includes(_ request: Request, at end: UInt64) -> Bool {
    let from: UInt64 = plan.part.from.microseconds
    let until: UInt64 = plan.part.until.microseconds
    return switch plan.part.kind {
    case .before, .after: from <= request.due && end < until
    case .during: request.due < until && from <= end
    case .stage: from <= request.due && request.due < until && hasClient(Int(request.host))
    case .group, .region: hasClient(Int(request.host))
    case .request: hasKind(of: request)
    }
  }

  /// The age of a request at the end of a part between two faults; nil unless it is open then.
  private func cutAge(of request: Request, endingAt end: UInt64) -> UInt64? {
    let until: UInt64 = plan.part.until.microseconds
    guard !plan.part.canHaveUnfinished, until <= end, plan.part.from <= Ticks(request.due),
      request.due < until
    else { return nil }
    return until - request.due
  }

  /// The latencies of the part, with those of the requests that are open at the end of the run.
  ///
  /// A fault always finds some requests on their way. Those are ordinary samples. Only one that
  /// has waited longer than every answered one is unfinished, and so leaves the bounds open.
  func latency(withOpen requests: [Request], at end: UInt64) -> LatencyRecord {
    var all: LatencyRecord = latency
    let longest: UInt64 = latency.histogram.max ?? 0
    for age in cutAges + requests.compactMap({ cutAge(of: $0, endingAt: end) }) {
      if age <= longest { all.histogram.record(age) } else { all.unfinished.record(age) }
    }
    for request in requests where includes(request, at: end) {
      all.unfinished.record(end - request.due)
    }
    return all
  }

  mutating func recordRequest(of host: Int, at due: UInt64) {
    guard hasClient(host) else { return }
    open += 1
    availability.recordRequest(at: Ticks(due))
  }

  /// The client was down, and so never made the request.
  mutating func recordMissedRequest(of host: Int) { if hasClient(host) { open -= 1 } }

  mutating func recordRefusal(of request: Request, at now: UInt64) {
    guard hasClient(Int(request.host)) else { return }
    open -= 1
    if includes(request, at: now) { plan.part.rejected += 1 }
    if let age = cutAge(of: request, endingAt: now) { cutAges.append(age) }
  }

  /// The flags say whether the whole run counts it for its latency, and for its throughput.
  mutating func recordCompletion(
    of request: Request, at now: UInt64, isSample: Bool, isInWindow: Bool
  ) {
    guard hasClient(Int(request.host)), hasKind(of: request) else { return }
    open -= 1
    if plan.part.kind == .during, Ticks(request.due) < plan.part.from {
      // An answer that was already on its way is no service during the fault.
      if open == 0 { availability.endWait(at: Ticks(now)) }
    } else {
      availability.recordCompletion(at: Ticks(now), othersWait: open > 0)
    }
    if isSample, includes(request, at: now) { latency.histogram.record(now - request.due) }
    if isSample, let age = cutAge(of: request, endingAt: now) { cutAges.append(age) }
    if isInWindow, plan.part.from <= Ticks(now), Ticks(now) < plan.part.until {
      plan.part.completed += 1
    }
  }

  /// Adds the part and its availability to the measurements, which must have their throughput.
  ///
  /// - Parameter stopped: The clients that have stopped before their last command.
  func write(to measured: inout Measurements, end: UInt64, stopped: NodeSet) {
    var part: RunPart = plan.part
    part.time =
      min(part.until, measured.throughput.until) - max(part.from, measured.throughput.from)
    measured.parts.append(part)
    // A request has no kind before it is sent, so nobody knows which kind was in demand.
    guard plan.requestKind == nil,
      var share = availability.result(
        end: Ticks(end), hasUnsentCommands: !stopped.intersection(plan.clients ?? stopped).isEmpty)
    else { return }
    share.name = "\(part.name).\(share.name)"
    measured.ranges.append(share)
  }
}
