import Determinism
public import Machine
import Outcomes

/// What is measured of one node.
struct NodeMeter {
  /// The cost of all its steps.
  var work = Ticks.zero
  var counters = OrderedMap<String, UInt64>()
  var gauges = OrderedMap<String, Gauge>()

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
      guard var times = slots[slot], times.proposer == seat else { return }
      consensus.record(now - times.ends[0])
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

  /// Ends a time in which requests were open and none was answered.
  mutating func endWait(at now: UInt64) {
    let since = waitingSince
    waitingSince = now
    guard now - since > stall?.time ?? 0,
      let fault = recoveries.last(where: {
        $0.window.from < Ticks(now) && Ticks(since) < $0.window.until
      })
    else { return }
    stall = (now - since, fault.window.kind)
  }

  /// Nothing waits at a node any more: it has crashed, or the run is over.
  mutating func release(seat: Int, now: UInt64) {
    for name in nodes[seat].gauges.keys { nodes[seat].gauges[name]?.set(false, now: now) }
  }

  /// What was measured of load, latency and resources, at the end of a run.
  ///
  /// - Parameter seats: The name and the number of cores of each node; only correct ones have counters.
  @inline(never)
  mutating func finish(
    at now: UInt64, stages: [String], phases: [String],
    seats: [(name: String, cores: Int, isCorrect: Bool)]
  ) -> Measurements {
    var measured = Measurements()
    measured.virtualUs = now
    measured.latencies = zip(stages, histograms).map(LatencyRecord.init)
    measured.load = load
    measured.load.censored = load.offered - min(load.completed + load.rejected, load.offered)
    measured.completingStage = UInt64(completingStage)
    let span = active.map { (measured.load.censored > 0 ? now : $0.until) - $0.from } ?? now
    measured.activeUs = span
    measured.messages.drops = drops
    // The last instant would open a window of its own.
    series.extend(to: max(now, 1) - 1)
    measured.series = series
    measured.longestQueue = series.windows.map(\.longestQueue).max() ?? 0
    measured.refusals = refusals.map { Count($0.key, $0.value) }
    measured.phases = zip(phases, phaseTimes).map { Count($0, $1) }
    if !phases.isEmpty {
      measured.details = [LatencyRecord(stage: "consensus", histogram: consensus)]
    }
    measured.details += regions.map(\.latency)
    measured.windows = recoveries.map(\.result)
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
    if load.offered > load.completed + load.rejected { endWait(at: now) }
    // A wait that is not much longer than the quickest request is no stall.
    if let stall, stall.time / 4 > measured.clientLatency?.histogram.min ?? 0 {
      note("faults", stall.time, at: stall.fault)
    }
    measured.busy = busiest.values
    return measured
  }
}
