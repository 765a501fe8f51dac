import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes

/// The performance measurements of one node.
struct NodeMetrics {
  /// The total CPU time of the node's steps.
  var work = CPUTime.zero
  var counters = OrderedMap<String, UInt64>()
  var resources = OrderedMap<String, SaturationTimer>()
  /// The due times of requests that this client has not handled yet, or has lost.
  var unreported: ArraySlice<UInt64> = []
  var wait = ReplyWait()
  var modes = ModeTracker()
  var offered = 0
  var answered = 0

  /// Accumulates the time for which a resource is saturated, in microseconds.
  struct SaturationTimer {
    var total: UInt64 = 0
    var since: UInt64?

    func total(until now: UInt64) -> UInt64 { total + now - (since ?? now) }

    mutating func setSaturated(_ isFull: Bool, now: UInt64) {
      total = total(until: now)
      since = isFull ? now : nil
    }
  }
}

/// The earliest time at which any node completed each phase of a slot, in microseconds.
struct SlotPhaseTimes: Sendable {
  var ends: [UInt64]
  /// The host that proposed the slot; nil once that host has decided the slot.
  var proposer: Int?
}

/// The times of the operations of one name, such as reads, in microseconds.
struct OperationTimes {
  /// The start times of the unfinished operations, by host and ID.
  var open = LookupTable<UInt64, UInt64>()
  var latencies = Histogram(digits: .four)
  var timeline = LatencyTimeline(name: "")
}

extension Metric {
  /// Whether reports include the metric if a Byzantine node measures it.
  fileprivate var countsAtByzantineNodes: Bool {
    switch self {
    case .count, .gauge, .latency, .operation, .milestone, .kind, .errorAnswer, .programEnded,
      .connectionAccepted:
      false
    case .refused, .saturated, .mode, .phase, .phaseBeforeStep, .decided, .taskPaused: true
    }
  }
}

// Per-node metrics, the latency breakdown, and resource utilisation.
extension PerformanceMeter {
  /// The number of recent consensus slots whose phase times are kept.
  private static let keptSlots: UInt64 = 1 << 16

  @inline(never)
  mutating func recordMetric(_ metric: Metric, host: Int, isCorrect: Bool, due: UInt64, now: UInt64)
  {
    switch metric {
    // The simulator records these itself.
    case .milestone, .taskPaused, .programEnded, .connectionAccepted: break
    case _ where !isCorrect && !metric.countsAtByzantineNodes: break
    case .count(let name, let step):
      nodes[host].counters[name, default: 0] += UInt64(step)
      tracker.count(name, by: step, at: now)
    case .gauge(let name, let value): tracker.setGauge(name, to: value, host: host, at: now)
    case .latency(let name, let time):
      recordOwnLatency(name, min(time.microseconds, Sampler.maxDuration), at: now)
    case .kind(let kind, let request):
      guard var start = open[request] else { return }
      start.kind = UInt16(exactly: kind)
      open.insert(request, start)
    case .errorAnswer: load.errors += 1
    case .refused(let reason): refusals[reason, default: 0] += 1
    case .operation(let name, let id, let hasEnded):
      let key = UInt64(host) << 32 | UInt64(id)
      if !hasEnded {
        _ = operations[name, default: .init()].open.getOrInsert(key, now)
      } else if let start = operations[name, default: .init()].open.remove(key) {
        recordOwnLatency(name, now - start, at: now)
      }
    case .mode(let name): nodes[host].modes.enter(name, at: now)
    case .saturated(let name, let isFull):
      nodes[host].resources[name, default: .init()].setSaturated(isFull, now: now)
    case .phase(0, let slot):
      // A new proposal for a slot resets its phase times.
      slots.insert(slot, SlotPhaseTimes(ends: [now], proposer: host))
      slots.remove(slot &- Self.keptSlots)
    case .phaseBeforeStep(let phase, let slot):
      recordMetric(.phase(phase, slot: slot), host: host, isCorrect: isCorrect, due: due, now: due)
    case .phase(let phase, let slot):
      guard var times = slots[slot], times.ends.count <= phase else { return }
      while times.ends.count <= phase { times.ends.append(now) }
      slots.insert(slot, times)
    case .decided(let slot):
      highestDecided = max(highestDecided ?? 0, slot)
      guard var times = slots[slot], times.proposer == host else { return }
      if isInMeasurementWindow(times.ends[0], now) { decisionLatency.record(now - times.ends[0]) }
      decisions += 1
      times.proposer = nil
      slots.insert(slot, times)
    }
  }

  private mutating func recordOwnLatency(_ name: String, _ time: UInt64, at now: UInt64) {
    let start = now - min(time, now)
    guard isInMeasurementWindow(start, now) else { return }
    let place = placeInTimeline(start)
    operations[name, default: .init()].timeline.record(time, from: place)
    if let stage = stages.firstIndex(of: name) { return histograms[stage].record(time) }
    operations[name, default: .init()].latencies.record(time)
  }

  /// Divides the latency of a request among the phases.
  mutating func recordPhaseLatencies(from due: UInt64, to now: UInt64, slot: UInt64) {
    if phaseTimes.isEmpty { return }
    var time = due
    for (phase, end) in zip(phaseTimes.indices, slots[slot]?.ends ?? []) where end > time {
      phaseTimes[phase] &+= end - time
      time = end
    }
    phaseTimes[phaseTimes.count - 1] &+= now - time
  }

  /// Marks all resources of a node as available, after a crash.
  mutating func endResourceSaturation(host: Int, now: UInt64) {
    for name in nodes[host].resources.keys {
      nodes[host].resources[name]?.setSaturated(false, now: now)
    }
  }

  /// Writes the latencies and the outage of a finished run. An unfinished request counts with its
  /// age, even if it began during the warm-up.
  @inline(never)
  func writeLatencyHistograms(of measured: inout Measurements, for system: any System.Type) {
    measured.latencies = zip(stages, histograms).map(LatencyRecord.init)
    measured.phases = zip(system.phases, phaseTimes).map { NamedCount($0, $1) }
    writeRequestLatencies(of: &measured)
    outages.write(to: &measured, waitingSince: wait.open > 0 ? Ticks(wait.since) : nil)
    for operation in operations {
      // A scenario cannot know a name that its system does not declare.
      let isTaken = parts.contains { $0.name == operation.key }
      var timeline = operation.value.timeline
      timeline.name = operation.key + (isTaken ? "-measured" : "")
      var record = LatencyRecord(stage: timeline.name, histogram: operation.value.latencies)
      let stage = stages.firstIndex(of: operation.key)
      if let stage { record = measured.latencies[stage] }
      for (_, start) in operation.value.open.sorted() where start <= end {
        record.unfinished.record(end - start)
        timeline.record(end - start, from: placeInTimeline(start), isUnfinished: true)
      }
      if let stage { measured.latencies[stage] = record } else { measured.details.append(record) }
      measured.timelines.append(timeline)
    }
    guard let decisionStage = system.decisionStage else { return }
    measured.decisionStage = decisionStage
    measured.details.insert(LatencyRecord(stage: decisionStage, histogram: decisionLatency), at: 0)
    for (slot, times) in slots.sorted()
    where times.ends[0] <= end && highestDecided.map({ slot > $0 }) != false {
      measured.details[0].unfinished.record(end - times.ends[0])
    }
  }

  /// Adds the unfinished requests to the stages, and writes the timeline and the parts' latencies.
  private func writeRequestLatencies(of measured: inout Measurements) {
    var unanswered: [Request] = []
    var timeline = timeline
    let unreported = nodes.indices.flatMap { host in
      nodes[host].unreported.map { Request(due: $0, sent: $0, host: UInt16(host)) }
    }
    var unsent: UInt64 = 0
    for var request in open.sorted().map(\.value) + unreported + missed where request.due <= end {
      let age = end - request.due
      for stage in stages.indices.dropFirst(Int(request.stages)) {
        measured.latencies[stage].unfinished.record(age)
      }
      if request.isAnswered { continue }
      timeline.record(age, from: placeInTimeline(request.due), isUnfinished: true)
      if !request.isAdmitted {
        request.kind = plan.kind(ofUnsent: unsent, at: Int(request.host))
        unsent += 1
      }
      unanswered.append(request)
    }
    measured.details = parts.map { $0.latency(withOpen: unanswered, at: end) }
    measured.timelines = timeline.series.windows.isEmpty ? [] : [timeline]
  }

  /// The closed-loop clients that have not sent all their commands.
  private var unfinishedClients: NodeSet {
    NodeSet(
      plan.closedLoads.flatMap { load in
        load.clients.filter { nodes[Int($0.index)].offered < load.commands }
      })
  }

  var hasUnsentCommands: Bool { !unfinishedClients.isEmpty }

  private var throughput: Throughput {
    var result = Throughput()
    result.from = plan.from
    result.completed = inWindow.completed
    result.until = Ticks(wait.open > 0 || hasUnsentCommands ? end : wait.lastAnswer)
    if let planned = plan.loadEnd {
      // The last requests of a Poisson process can come after the planned end.
      let loadEnd = min(
        plan.hasWarmup ? planned : max(planned, Ticks(dueTimes?.last ?? 0)), Ticks(end))
      result.until = plan.hasWarmup ? loadEnd : max(loadEnd, Ticks(wait.lastAnswer))
      // Requests due within the last two minimum latencies are in flight, not a backlog. Exclude
      // them, but keep at least half of all requests.
      let time = result.until - plan.from - (minLatency ?? .zero) * 2
      let requests = UInt128(inWindow.offered - min(inWindow.rejected, inWindow.offered))
      let length = UInt128(max((loadEnd - plan.from).microseconds, 1))
      result.demanded = UInt64(
        clamping: max(requests * UInt128(time.microseconds) / length, requests / 2))
    }
    result.time = result.until - result.from
    return result
  }

  /// Returns the figures that every seed must meet, except those of modes.
  private func figureRanges(counters: [NamedCount]) -> [FigureRange] {
    var sums = OrderedMap<String, UInt64>()
    for counter in counters { sums[counter.name, default: 0] += counter.value }
    let share = availability.result(end: Ticks(end), hasUnsentCommands: hasUnsentCommands)
    return [share].compactMap(\.self)
      + sums.map { FigureRange("counters." + FigureRange.hyphenated($0.key), $0.value) }
  }

  var longestOrdinaryWait: Ticks { Outage.ordinaryWait(shortest: minLatency ?? .zero) }

  /// Accounts for the clients that still wait for a reply at the end of the run.
  ///
  /// - Returns: The time for which faults stalled the cluster or a client, and the worst fault's
  ///   kind.
  private mutating func recordUnansweredClients() -> (time: UInt64, fault: String)? {
    let stall = longestOrdinaryWait
    if wait.open > 0 { recordServiceGap(until: end) }
    for node in nodes where node.wait.open > 0 {
      for index in recoveries.indices {
        recoveries[index].recordUnfinishedWait(node.wait, end: end, stall: stall)
      }
    }
    guard let longest = recoveries.compactMap(\.window.longestGap).max(), longest > stall,
      let worst = recoveries.last(where: { $0.window.longestGap == longest })
    else { return nil }
    let total = gaps.filter { Ticks($0.lowest) > stall }.reduce(Ticks.zero) {
      $0 + Ticks($1.lowest) * $1.count
    }
    return (max(total, longest).microseconds, worst.window.kind)
  }

  /// The time for which the worst fault has stalled a client in a stretch; empty if none has.
  func stall(within time: Range<Ticks>) -> [NamedCount] {
    let stalls = recoveries.map(\.result).compactMap {
      window -> NamedCount? in
      guard let gap = window.longestGap, gap > longestOrdinaryWait else { return nil }
      let recovered =
        (window.until == .never ? window.from : window.until) + (window.recovery ?? .zero)
      let overlap = min(recovered, time.upperBound) - max(window.from, time.lowerBound)
      return overlap == .zero
        ? nil : NamedCount("faults", min(overlap, gap).microseconds, at: window.kind)
    }
    return stalls.max { $0.value < $1.value }.map { [$0] } ?? []
  }

  /// Returns the load and recovery statistics of a finished run. `hosts` has the nodes' names.
  @inline(never)
  mutating func finishMeasurements(at now: UInt64, hosts: [String]) -> Measurements {
    var measured = Measurements()
    end = now
    outages.end = Ticks(now)
    measured.decisions = decisions
    measured.load = load
    measured.load.unfinished = UInt64(wait.open)
    measured.completingStage = UInt64(completingStage)
    measured.throughput = throughput
    let last = Ticks(wait.open > 0 || dueTimes == nil ? now : wait.lastAnswer)
    if dueTimes != nil { measured.idleFrom = max(last, measured.throughput.until) }
    let span = (last - Ticks(dueTimes?.first ?? 0)).microseconds
    measured.activeUs = span
    measured.messages.drops = drops
    measured.series = series
    // Avoid an extra time-series bucket when the run ends exactly on a bucket boundary.
    measured.series.mergeTrailingWindows(keeping: Int((max(now, 1) - 1) / series.widthUs) + 1)
    measured.longestQueue = series.windows.map(\.longestQueue).max() ?? 0
    measured.refusals = refusals.map { NamedCount($0.key, $0.value) }
    for (host, name) in hosts.enumerated() {
      measured.counters += nodes[host].counters.map { NamedCount($0.key, $0.value, at: name) }
    }
    if let stall = recordUnansweredClients(), span > 0 {
      measured.busy = [NamedCount("faults", min(stall.time, span), at: stall.fault)]
    }
    measured.windows = recoveries.map(\.result)
    measured.ranges = figureRanges(counters: measured.counters)
    if load.offered == 0 { parts = [] }
    let stopped = unfinishedClients
    for part in parts { part.write(to: &measured, end: end, stopped: stopped) }
    return measured
  }
}
