public import Determinism
public import Machine
public import Outcomes

/// Turns milestones into load and latency figures. A milestone that a request has passed already, as a client
/// may tell that starts from its log, counts once.
@usableFromInline
struct Meter {
  @usableFromInline
  var load = LoadRecord()
  @usableFromInline
  var histograms: [Histogram]
  @usableFromInline
  var series = TimeSeries()
  /// Dropped messages, by reason.
  @usableFromInline
  var drops = MessageRecord().drops
  /// The open requests, by number.
  @usableFromInline
  var open = LookupTable<UInt64, Request>()

  /// The requests that clients never made, because they were down.
  var missed: [Request] = []
  var plan = MeasurementPlan()
  /// The requests that became due, completed and were refused in the measurement window.
  var inWindow = LoadRecord()
  /// When the first and the last request were due, in microseconds.
  var dueTimes: (first: UInt64, last: UInt64)?
  /// The end of the run, once it is known. Later requests are not measured.
  var end = UInt64.max
  var completingStage: Int
  /// The shortest time from sending to answer during which no fault began or ended.
  var quickest: Ticks?
  var wait = Wait()
  /// The lengths of the gaps in service that overlap a fault. In a gap, no open request is answered.
  var gaps = Histogram(digits: .two)
  var recoveries: [Recovery] = []
  /// The completing stage in each region that has clients.
  var regions: [(clients: NodeSet, latency: LatencyRecord)] = []
  var nodes: [NodeMeter]
  var refusals = OrderedMap<String, UInt64>()
  /// The link or network interface that was busy for longest, and that time in microseconds.
  var busiestLink: (name: String, time: UInt64) = ("", 0)
  var slots = LookupTable<UInt64, SlotTimes>()
  var decisions: UInt64 = 0
  var highestDecided: UInt64?
  /// Microseconds that completed requests spent in each phase.
  var phaseTimes: [UInt64]
  /// From a proposal to its proposer's decision, in microseconds.
  var decisionLatency = Histogram(digits: .four)

  @usableFromInline
  struct Request: Sendable {
    /// When it was due, in microseconds.
    let due: UInt64
    /// When it was sent, if it is admitted.
    var sent: UInt64
    let seat: UInt16
    /// How many stages it has reached; they come in order.
    var stages: UInt8 = 0
    var isAdmitted = false
    var isAnswered = false
  }

  @usableFromInline
  init(stages: Int, phases: Int, seats: Int) {
    nodes = Array(repeating: NodeMeter(), count: seats)
    completingStage = max(stages - 1, 0)
    phaseTimes = Array(repeating: 0, count: phases)
    // Five digits: every latency below 262 ms is exact to the microsecond.
    histograms = (0..<stages).map { _ in Histogram(digits: .five) }
  }

  @usableFromInline
  @inline(never)
  mutating func drop(_ reason: MessageRecord.Drop, at now: UInt64) {
    drops[reason.rawValue] += 1
    series[at: now].dropped += 1
  }

  /// Notes how many inputs wait at a node.
  mutating func noteQueue(_ length: Int, at now: UInt64) {
    let longest = max(series[at: now].longestQueue, UInt64(length))
    series[at: now].longestQueue = longest
  }

  /// Takes notice of a milestone.
  ///
  /// - Parameters:
  ///   - slot: The slot that its fact speaks of.
  ///   - seat: The client.
  ///   - due: When the input that led to it was due, in microseconds.
  ///   - now: When it was reached.
  @usableFromInline
  mutating func take(
    _ milestone: Milestone, slot: UInt64, seat: Int, due instant: UInt64, now: UInt64
  ) {
    switch milestone {
    case .offered(let request):
      guard open[request] == nil else { return }
      let due = takeDueTime(instant, seat: seat)
      open.insert(request, Request(due: due, sent: due, seat: UInt16(seat)))
    case .started(let request):
      take(.offered(request: request), slot: slot, seat: seat, due: instant, now: now)
      take(.admitted(request: request), slot: slot, seat: seat, due: instant, now: now)
    case .admitted(let request):
      guard var start = open[request], !start.isAdmitted else { return }
      load.admitted += 1
      (start.isAdmitted, start.sent) = (true, now)
      open.insert(request, start)
    case .reached(let request, let stage, let completes):
      guard var start = open[request], start.stages <= stage else { return }
      if measures(start.due, now) { histograms[stage].record(now - start.due) }
      if completes, !start.isAnswered {
        (completingStage, start.isAnswered) = (stage, true)
        complete(start, slot: slot, at: now)
      }
      // Nothing is measured of a request after its last stage.
      if stage == histograms.count - 1 {
        open.remove(request)
      } else {
        start.stages = UInt8(stage) + 1
        open.insert(request, start)
      }
    case .rejected(let request):
      guard let start = open.remove(request), !start.isAnswered else { return }
      load.rejected += 1
      if plan.contains(now) { inWindow.rejected += 1 }
      answer(start, at: now)
    }
  }

  /// Whether a latency is measured. It is left out only if it ends within the warm-up.
  func measures(_ start: UInt64, _ now: UInt64) -> Bool {
    start <= end && (!plan.hasWarmup || Ticks(start) >= plan.from || Ticks(now) > plan.from)
  }

  /// Counts a request of an open load, whether or not its client can take it.
  mutating func becomeDue(at instant: UInt64, seat: Int) {
    if histograms.isEmpty { return }
    offer(at: instant, seat: seat)
    nodes[seat].unreported.append(instant)
  }

  /// Counts as missed the due requests that a restarting client never reported.
  mutating func countUnreportedAsMissed(seat: Int, now: UInt64) {
    while let due = nodes[seat].unreported.popFirst() {
      if measures(due, now) { missed.append(Request(due: due, sent: due, seat: UInt16(seat))) }
      load.missed += 1
      for index in recoveries.indices {
        recoveries[index].missed(due: due)
        recoveries[index].waited(nodes[seat].wait.since, now)
      }
      nodes[seat].wait.open -= 1
      wait.open -= 1
      if wait.open == 0 { noteGap(until: now) }
    }
  }

  /// The due time of a request that a client reports: that of the step's input, or else the oldest unreported one.
  private mutating func takeDueTime(_ instant: UInt64, seat: Int) -> UInt64 {
    guard let latest = nodes[seat].unreported.last else {
      offer(at: instant, seat: seat)
      return instant
    }
    if instant <= latest, let place = nodes[seat].unreported.firstIndex(of: instant) {
      let first = nodes[seat].unreported.startIndex
      nodes[seat].unreported.swapAt(first, place)
    }
    return nodes[seat].unreported.removeFirst()
  }

  private mutating func complete(_ request: Request, slot: UInt64, at now: UInt64) {
    load.completed += 1
    if plan.contains(now) { inWindow.completed += 1 }
    answer(request, at: now)
    series[at: now].latency.record(now - request.due)
    if Ticks(now - request.sent) < quickest ?? .never,
      !recoveries.contains(where: { $0.beginsOrEnds(request.sent, now) })
    {
      quickest = Ticks(now - request.sent)
    }
    guard measures(request.due, now) else { return }
    for index in regions.indices where regions[index].clients.contains(NodeID(Int(request.seat))) {
      regions[index].latency.histogram.record(now - request.due)
    }
    divide(from: request.due, to: now, slot: slot)
  }

  private mutating func answer(_ request: Request, at now: UInt64) {
    for index in recoveries.indices {
      recoveries[index].answered(due: request.due, now: now)
      recoveries[index].waited(nodes[Int(request.seat)].wait.since, now)
    }
    noteGap(until: now)
    wait.answer(at: now)
    nodes[Int(request.seat)].wait.answer(at: now)
  }

  mutating func noteGap(until now: UInt64) {
    if recoveries.contains(where: { $0.overlaps(wait.since, now) }) {
      gaps.record(now - wait.since)
    }
  }

  private mutating func offer(at instant: UInt64, seat: Int) {
    load.offered += 1
    nodes[seat].offered += 1
    if plan.contains(instant) { inWindow.offered += 1 }
    dueTimes = (dueTimes?.first ?? instant, instant)
    wait.offer(at: instant)
    nodes[seat].wait.offer(at: instant)
    series[at: instant].offered += 1
    for index in recoveries.indices { recoveries[index].offered(due: instant) }
  }
}
