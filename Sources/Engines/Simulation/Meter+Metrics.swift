import Determinism
public import Machine
import Outcomes

/// What is measured of one node.
struct NodeMeter {
  /// The cost of all its steps.
  var work = Ticks.zero
  var counters = OrderedMap<String, UInt64>()
  var gauges = OrderedMap<String, Gauge>()
  /// The due times of the requests that the node has not reported: it is busy, paused or down, or has lost them.
  var unreported: ArraySlice<UInt64> = []
  var wait = Wait()
  var offered = 0

  /// For how long a resource was full, in microseconds.
  struct Gauge {
    var total: UInt64 = 0
    var since: UInt64?

    mutating func set(_ isFull: Bool, now: UInt64) {
      total += now - (since ?? now)
      since = isFull ? now : nil
    }
  }
}

/// When the first node ended each phase of a slot, in microseconds.
struct SlotTimes: Sendable {
  var ends: [UInt64]
  /// Nil once it has decided.
  var proposer: Int?
}

// What nodes report of themselves, and what limits a run.
extension Meter {
  /// Older slots are forgotten; their requests count as one phase, the last.
  private static let keptSlots: UInt64 = 1 << 16

  @usableFromInline
  @inline(never)
  mutating func take(_ metric: Metric, seat: Int, now: UInt64) {
    switch metric {
    case .milestone: break  // The simulator passes it on with its due time.
    case .count(let name, let step): nodes[seat].counters[name, default: 0] += UInt64(step)
    case .refused(let reason): refusals[reason, default: 0] += 1
    case .full(let name, let isFull):
      nodes[seat].gauges[name, default: .init()].set(isFull, now: now)
    case .phase(0, let slot):
      // A slot that is proposed anew starts again.
      slots.insert(slot, SlotTimes(ends: [now], proposer: seat))
      slots.remove(slot &- Self.keptSlots)
    case .phase(let phase, let slot):
      guard var times = slots[slot], times.ends.count <= phase else { return }
      while times.ends.count <= phase { times.ends.append(now) }
      slots.insert(slot, times)
    case .decided(let slot):
      highestDecided = max(highestDecided ?? 0, slot)
      guard var times = slots[slot], times.proposer == seat else { return }
      if measures(times.ends[0], now) { decisionLatency.record(now - times.ends[0]) }
      decisions += 1
      times.proposer = nil
      slots.insert(slot, times)
    }
  }

  /// Divides the latency of a request among the phases.
  mutating func divide(from due: UInt64, to now: UInt64, slot: UInt64) {
    if phaseTimes.isEmpty { return }
    var time = due
    for (phase, end) in zip(phaseTimes.indices, slots[slot]?.ends ?? []) where end > time {
      phaseTimes[phase] &+= end - time
      time = end
    }
    phaseTimes[phaseTimes.count - 1] &+= now - time
  }

  /// Nothing waits at a node any more: it has crashed, or the run is over.
  mutating func release(seat: Int, now: UInt64) {
    for name in nodes[seat].gauges.keys { nodes[seat].gauges[name]?.set(false, now: now) }
  }

  /// Writes the latencies of a finished run. Unfinished requests count with their ages, even those of the warm-up.
  @inline(never)
  func fillLatencies(
    of measured: inout Measurements, stages: [String], phases: [String], decisionStage: String?
  ) {
    measured.latencies = zip(stages, histograms).map(LatencyRecord.init)
    measured.details = regions.map(\.latency)
    measured.phases = zip(phases, phaseTimes).map { Count($0, $1) }
    let unreported = nodes.indices.flatMap { seat in
      nodes[seat].unreported.map { Request(due: $0, sent: $0, seat: UInt16(seat)) }
    }
    for request in open.sorted().map(\.value) + unreported + missed where request.due <= end {
      for stage in stages.indices.dropFirst(Int(request.stages)) {
        measured.latencies[stage].unfinished.record(end - request.due)
      }
      for index in regions.indices
      where !request.isAnswered && regions[index].clients.contains(NodeID(Int(request.seat))) {
        measured.details[index].unfinished.record(end - request.due)
      }
    }
    guard let decisionStage else { return }
    measured.decisionStage = decisionStage
    measured.details.insert(LatencyRecord(stage: decisionStage, histogram: decisionLatency), at: 0)
    for (slot, times) in slots.sorted()
    where times.ends[0] <= end && highestDecided.map({ slot > $0 }) != false {
      measured.details[0].unfinished.record(end - times.ends[0])
    }
  }

  var hasUnsentCommands: Bool {
    plan.closedLoads.contains { load in
      load.clients.contains { nodes[Int($0.index)].offered < load.commands }
    }
  }

  private var throughput: Throughput {
    var result = Throughput()
    (result.from, result.completed) = (plan.from, inWindow.completed)
    result.until = Ticks(wait.open > 0 || hasUnsentCommands ? end : wait.lastAnswer)
    if let planned = plan.loadEnd {
      // The last requests of a Poisson process can come after the planned end.
      let loadEnd = min(
        plan.hasWarmup ? planned : max(planned, Ticks(dueTimes?.last ?? 0)), Ticks(end))
      result.until = plan.hasWarmup ? loadEnd : max(loadEnd, Ticks(wait.lastAnswer))
      // Requests in flight are no backlog, so leave twice the shortest latency out of the demand, up to half of it.
      let time = result.until - plan.from - (quickest ?? .zero) * 2
      let requests = UInt128(inWindow.offered - min(inWindow.rejected, inWindow.offered))
      let length = UInt128(max((loadEnd - plan.from).microseconds, 1))
      result.demanded = UInt64(
        clamping: max(requests * UInt128(time.microseconds) / length, requests / 2))
    }
    result.time = result.until - result.from
    return result
  }

  /// Ends the waits that are open at the end.
  ///
  /// - Returns: The time for which faults stalled the cluster or one client, and the kind of the worst fault.
  private mutating func endWaits() -> (time: UInt64, fault: String)? {
    // A wait that is not much longer than the quickest request is no stall.
    let stall = (quickest ?? .zero) * 4
    if wait.open > 0 { noteGap(until: end) }
    for node in nodes where node.wait.open > 0 {
      for index in recoveries.indices {
        recoveries[index].noteOpenWait(node.wait, end: end, stall: stall)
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

  /// The load, the faults and the resources at the end of a run.
  ///
  /// - Parameter seats: The name and the number of cores of each node; only correct ones have counters.
  @inline(never)
  mutating func finish(
    at now: UInt64, seats: [(name: String, cores: Int, isCorrect: Bool)]
  ) -> Measurements {
    var measured = Measurements()
    end = now
    measured.decisions = decisions
    measured.load = load
    measured.load.censored = UInt64(wait.open)
    measured.completingStage = UInt64(completingStage)
    measured.throughput = throughput
    let last = Ticks(wait.open > 0 || dueTimes == nil ? now : wait.lastAnswer)
    if dueTimes != nil { measured.idleFrom = max(last, measured.throughput.until) }
    let span = (last - Ticks(dueTimes?.first ?? 0)).microseconds
    measured.activeUs = span
    measured.messages.drops = drops
    measured.series = series
    // The last instant would open a window of its own.
    measured.series.shorten(to: Int((max(now, 1) - 1) / series.widthUs) + 1)
    measured.longestQueue = series.windows.map(\.longestQueue).max() ?? 0
    measured.refusals = refusals.map { Count($0.key, $0.value) }
    var busiest = OrderedMap<String, Count>()
    func note(_ resource: String, _ time: UInt64, at node: @autoclosure () -> String) {
      guard min(time, span) > busiest[resource]?.value ?? 0 else { return }
      busiest[resource] = Count(resource, min(time, span), at: node())
    }
    for (seat, (name, cores, isCorrect)) in seats.enumerated() {
      release(seat: seat, now: now)
      if isCorrect {
        measured.counters += nodes[seat].counters.map { Count($0.key, $0.value, at: name) }
      }
      note("cores", nodes[seat].work.microseconds / UInt64(max(cores, 1)), at: name)
      for gauge in nodes[seat].gauges { note(gauge.key, gauge.value.total, at: name) }
    }
    note("link", busiestLink.time, at: busiestLink.name)
    if let stall = endWaits() { note("faults", stall.time, at: stall.fault) }
    measured.windows = recoveries.map(\.result)
    measured.busy = busiest.values
    measured.clientResources = busiest.keys.filter { resource in
      plan.clients.contains { nodes[Int($0.index)].gauges[resource] != nil }
    }
    return measured
  }
}
