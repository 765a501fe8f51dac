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

  /// The first and the last milestone, in microseconds.
  var active: (from: UInt64, until: UInt64)?
  var completingStage = 0
  /// The longest time around a fault in which no open request was answered.
  var stall: (time: UInt64, fault: String)?
  var waitingSince: UInt64 = 0
  var recoveries: [Recovery] = []
  /// The completing stage in each region that has clients.
  var regions: [(clients: NodeSet, latency: LatencyRecord)] = []
  var nodes: [NodeMeter]
  var refusals = OrderedMap<String, UInt64>()
  /// The link or network interface that was busy for longest, and that time in microseconds.
  var busiestLink: (name: String, time: UInt64) = ("", 0)
  var slots = LookupTable<UInt64, SlotTimes>()
  /// Microseconds that completed requests spent in each phase.
  var phaseTimes: [UInt64]
  /// From a proposal to its proposer's decision, in microseconds.
  var consensus = Histogram(digits: .four)

  @usableFromInline
  struct Request: Sendable {
    /// When it was due, in microseconds.
    @usableFromInline
    let due: UInt64
    /// How many stages it has reached; they come in order.
    @usableFromInline
    var stages: UInt8 = 0
    @usableFromInline
    var isAdmitted: Bool

    @usableFromInline
    init(due: UInt64, isAdmitted: Bool) { (self.due, self.isAdmitted) = (due, isAdmitted) }
  }

  @usableFromInline
  init(stages: Int, phases: Int, seats: Int) {
    nodes = Array(repeating: NodeMeter(), count: seats)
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
    active = (active?.from ?? min(instant, now), now)
    switch milestone {
    case .offered(let request):
      guard open[request] == nil else { return }
      offer(at: instant)
      open.insert(request, Request(due: instant, isAdmitted: false))
    case .started(let request):
      guard open[request] == nil else { return }
      offer(at: instant)
      load.admitted += 1
      open.insert(request, Request(due: instant, isAdmitted: true))
    case .admitted(let request):
      guard var start = open[request], !start.isAdmitted else { return }
      load.admitted += 1
      start.isAdmitted = true
      open.insert(request, start)
    case .reached(let request, let stage, let completes):
      guard var start = open[request], start.stages <= stage else { return }
      histograms[stage].record(now - start.due)
      if completes {
        load.completed += 1
        completingStage = stage
        answer(due: start.due, at: now)
        for index in regions.indices where regions[index].clients.contains(NodeID(seat)) {
          regions[index].latency.histogram.record(now - start.due)
        }
        divide(from: start.due, to: now, slot: slot)
        series[at: now].latency.record(now - start.due)
      }
      // Nothing is measured of a request after its last stage.
      if stage == histograms.count - 1 {
        open.remove(request)
      } else {
        start.stages = UInt8(stage) + 1
        open.insert(request, start)
      }
    case .rejected(let request):
      guard let start = open.remove(request) else { return }
      load.rejected += 1
      answer(due: start.due, at: now)
    }
  }

  private mutating func answer(due: UInt64, at now: UInt64) {
    if recoveries.isEmpty { return }
    for index in recoveries.indices { recoveries[index].answered(due: due, now: now) }
    endWait(at: now)
  }

  private mutating func offer(at instant: UInt64) {
    if load.offered == load.completed + load.rejected { waitingSince = instant }
    load.offered += 1
    series[at: instant].offered += 1
    for index in recoveries.indices { recoveries[index].offered(due: instant) }
  }
}
