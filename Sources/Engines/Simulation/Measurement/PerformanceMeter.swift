import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes

/// Computes throughput and latency from the milestones of requests.
///
/// A repeated milestone counts once. A client may repeat milestones when it restarts from its log.
struct PerformanceMeter {
  var load = RequestCounts()
  var histograms: [Histogram]
  var series = TimeSeries()
  /// Dropped messages, by reason.
  var drops = MessageStatistics().drops
  /// The outstanding requests, by request number.
  var open = LookupTable<UInt64, Request>()

  /// The requests that clients never made, because they were down.
  var missed: [Request] = []
  var plan = MeasurementPlan()
  /// The numbers of offered, completed and rejected requests within the measurement window.
  var inWindow = RequestCounts()
  /// When the first and the last request were due, in microseconds.
  var dueTimes: (first: UInt64, last: UInt64)?
  /// The end of the run, once it is known. Later requests are not measured.
  var end = UInt64.max
  var completingStage: Int
  /// The minimum latency from sending to reply, among requests that saw no fault begin or end.
  var minLatency: Ticks?
  var wait = ReplyWait()
  var availability = AvailabilityTracker()
  /// The lengths of the intervals during faults in which requests waited and none was answered.
  var gaps = Histogram(digits: .two)
  var outages = OutageTracker()
  var recoveries: [RecoveryTracker] = []
  var parts: [PartMeter] = []
  var timeline = LatencyTimeline(name: "")
  let stages: [String]
  var operations = OrderedMap<String, OperationTimes>()
  var nodes: [NodeMetrics]
  var tracker = MetricTracker()
  var refusals = OrderedMap<String, UInt64>()
  var readings: [ResourceUse] = []
  /// The time of the next reading, in microseconds.
  var nextReading = UInt64.max
  /// See ``ResourceUse/backlog``.
  var largestBacklog = 0
  var slots = LookupTable<UInt64, SlotPhaseTimes>()
  var decisions: UInt64 = 0
  var highestDecided: UInt64?
  /// Microseconds that completed requests spent in each phase.
  var phaseTimes: [UInt64]
  /// The latency from a proposal to the proposer's decision, in microseconds.
  var decisionLatency = Histogram(digits: .four)

  struct Request: Sendable {
    /// The time at which the request was due, in microseconds.
    let due: UInt64
    /// The time at which the request was first sent. Valid only if `isAdmitted`.
    var sent: UInt64
    let host: UInt16
    /// The number of stages that the request has reached.
    var stages: UInt8 = 0
    var isAdmitted = false
    var isAnswered = false
    var kind: UInt16?
  }

  init(stages: [String], phases: Int, hosts: Int) {
    self.stages = stages
    nodes = Array(repeating: NodeMetrics(), count: hosts)
    completingStage = max(stages.count - 1, 0)
    phaseTimes = Array(repeating: 0, count: phases)
    // Five digits: every latency below 262 ms is exact to the microsecond.
    histograms = stages.map { _ in Histogram(digits: .five) }
  }

  @inline(never)
  mutating func recordDrop(_ reason: MessageStatistics.DropReason, at now: UInt64) {
    drops[reason.rawValue] += 1
    series[at: now].dropped += 1
  }

  mutating func recordQueueLength(_ length: Int, at now: UInt64) {
    let longest = max(series[at: now].longestQueue, UInt64(length))
    series[at: now].longestQueue = longest
  }

  /// Records the progress of a request.
  ///
  /// - Parameters:
  ///   - slot: The consensus slot of the request.
  ///   - host: The client's host.
  ///   - due: The due time of the input that the client was handling, in microseconds.
  mutating func recordMilestone(
    _ milestone: RequestMilestone, slot: UInt64, host: Int, due instant: UInt64, now: UInt64
  ) {
    switch milestone {
    case .offered(let request):
      guard open[request] == nil else { return }
      let due = popRequestArrivalTime(instant, host: host)
      open.insert(request, Request(due: due, sent: due, host: UInt16(host)))
    case .started(let request):
      recordMilestone(.offered(request: request), slot: slot, host: host, due: instant, now: now)
      recordMilestone(.admitted(request: request), slot: slot, host: host, due: instant, now: now)
    case .admitted(let request):
      guard var start = open[request], !start.isAdmitted else { return }
      load.admitted += 1
      start.isAdmitted = true
      start.sent = now
      open.insert(request, start)
    case .reached(let request, let stage, let completes):
      guard var start = open[request], start.stages <= stage else { return }
      if isInMeasurementWindow(start.due, now) { histograms[stage].record(now - start.due) }
      if completes, !start.isAnswered {
        completingStage = stage
        start.isAnswered = true
        recordCompletion(start, slot: slot, at: now)
      }
      // Stop tracking a request after its last stage.
      if stage == histograms.count - 1 {
        open.remove(request)
      } else {
        start.stages = UInt8(stage) + 1
        open.insert(request, start)
      }
    case .rejected(let request):
      guard let start = open.remove(request), !start.isAnswered else { return }
      load.rejected += 1
      if plan.windowContains(now) { inWindow.rejected += 1 }
      for index in parts.indices { parts[index].recordRefusal(of: start, at: now) }
      outages.recordReply(waitedSince: Ticks(wait.since), at: Ticks(now), isRefusal: true)
      recordReply(start, at: now)
    }
  }

  /// Whether to record a latency. Requests within the warm-up or after the end are excluded.
  func isInMeasurementWindow(_ start: UInt64, _ now: UInt64) -> Bool {
    start <= end && (!plan.hasWarmup || Ticks(start) >= plan.from || Ticks(now) > plan.from)
  }

  /// A sample that began in the warm-up counts at the start of the measurement.
  func placeInTimeline(_ start: UInt64) -> UInt64 {
    plan.hasWarmup ? max(start, plan.from.microseconds) : start
  }

  /// Counts an open-loop request as offered, even if its client is busy or down.
  mutating func recordOpenLoopArrival(at instant: UInt64, host: Int) {
    if histograms.isEmpty { return }
    recordOfferedRequest(at: instant, host: host)
    nodes[host].unreported.append(instant)
  }

  /// Counts the due requests that a restarting client never handled as missed.
  mutating func countMissedRequests(host: Int, now: UInt64) {
    while let due = nodes[host].unreported.popFirst() {
      if isInMeasurementWindow(due, now) {
        missed.append(Request(due: due, sent: due, host: UInt16(host)))
      }
      load.missed += 1
      for index in parts.indices { parts[index].recordMissedRequest(of: host) }
      for index in recoveries.indices {
        recoveries[index].recordMissedRequest(due: due)
        recoveries[index].recordClientWait(nodes[host].wait.since, now)
      }
      nodes[host].wait.open -= 1
      wait.open -= 1
      guard wait.open == 0 else { continue }
      outages.recordReply(waitedSince: Ticks(wait.since), at: Ticks(now), isRefusal: false)
      recordServiceGap(until: now)
    }
  }

  /// Matches a request that a client reports with an unhandled arrival, and returns its due time.
  /// Prefers the arrival at `instant`, then the oldest. Without any, the request is due at
  /// `instant`.
  private mutating func popRequestArrivalTime(_ instant: UInt64, host: Int) -> UInt64 {
    guard let latest = nodes[host].unreported.last else {
      recordOfferedRequest(at: instant, host: host)
      return instant
    }
    if instant <= latest, let index = nodes[host].unreported.firstIndex(of: instant) {
      let first = nodes[host].unreported.startIndex
      nodes[host].unreported.swapAt(first, index)
    }
    return nodes[host].unreported.removeFirst()
  }

  private mutating func recordCompletion(_ request: Request, slot: UInt64, at now: UInt64) {
    load.completed += 1
    if plan.windowContains(now) { inWindow.completed += 1 }
    outages.recordReply(waitedSince: Ticks(wait.since), at: Ticks(now), isRefusal: false)
    recordReply(request, at: now)
    availability.recordCompletion(at: Ticks(now), othersWait: wait.open > 0)
    series[at: now].latency.record(now - request.due)
    if Ticks(now - request.sent) < minLatency ?? .never,
      !recoveries.contains(where: { $0.faultBeginsOrEnds(request.sent, now) })
    {
      minLatency = Ticks(now - request.sent)
    }
    let isSample = isInMeasurementWindow(request.due, now)
    let isInWindow = plan.windowContains(now)
    for index in parts.indices {
      parts[index].recordCompletion(
        of: request, at: now, isSample: isSample, isInWindow: isInWindow)
    }
    guard isSample else { return }
    timeline.record(now - request.due, from: placeInTimeline(request.due))
    recordPhaseLatencies(from: request.due, to: now, slot: slot)
  }

  private mutating func recordReply(_ request: Request, at now: UInt64) {
    for index in recoveries.indices {
      recoveries[index].recordReply(due: request.due, now: now)
      recoveries[index].recordClientWait(nodes[Int(request.host)].wait.since, now)
    }
    recordServiceGap(until: now)
    wait.recordReply(at: now)
    nodes[Int(request.host)].answered += 1
    nodes[Int(request.host)].wait.recordReply(at: now)
  }

  mutating func recordServiceGap(until now: UInt64) {
    if recoveries.contains(where: { $0.overlapsFault(wait.since, now) }) {
      gaps.record(now - wait.since)
    }
  }

  private mutating func recordOfferedRequest(at instant: UInt64, host: Int) {
    load.offered += 1
    nodes[host].offered += 1
    if plan.windowContains(instant) { inWindow.offered += 1 }
    dueTimes = (dueTimes?.first ?? instant, instant)
    wait.recordRequest(at: instant)
    largestBacklog = max(largestBacklog, wait.open)
    availability.recordRequest(at: Ticks(instant))
    for index in parts.indices { parts[index].recordRequest(of: host, at: instant) }
    nodes[host].wait.recordRequest(at: instant)
    series[at: instant].offered += 1
    for index in recoveries.indices { recoveries[index].recordOfferedRequest(due: instant) }
  }
}
