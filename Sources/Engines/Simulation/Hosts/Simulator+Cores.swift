import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

// Steps that cost CPU time.
extension Simulator {
  /// The number of cores that the parallel groups of a step can use.
  func idleCores(of host: Int) -> Int {
    max(Int(hosts[host].cores) - Int(hosts[host].busyCores), 1)
  }

  /// Occupies CPU cores for the duration of a step.
  ///
  /// The parallel groups of a step come first, and hold the idle cores that they use. The step
  /// lasts whole microseconds, and leaves the rest of its cost to the node's next step.
  ///
  /// - Returns: The index of the deferred step; nil if its effects happen now.
  func occupyCores(
    of host: Int, work: CPUTime, _ time: (parallel: CPUTime, total: CPUTime, cores: Int),
    due: UInt64
  ) -> Int? {
    meter.nodes[host].work = meter.nodes[host].work + work
    let carried = CPUTime(nanoseconds: UInt64(hosts[host].carriedNanoseconds))
    let parallelEnd = carried + time.parallel
    let end = carried + time.total
    hosts[host].carriedNanoseconds = UInt16(end.nanoseconds % 1_000)
    if end.microseconds == 0 {
      checkFacts(of: host, before: recorder.events)
      return nil
    }
    // The order matters if both end at once: the effects come before the next input.
    let index = occupy(cores: 1, of: host, for: end, due: due)
    if time.cores > 1 { _ = occupy(cores: time.cores - 1, of: host, for: parallelEnd, due: due) }
    return index
  }

  private func occupy(cores: Int, of host: Int, for time: CPUTime, due: UInt64) -> Int {
    let work = DeferredStep(
      incarnation: hosts[host].incarnation, due: due, step: recorder.events,
      totalPausedTime: hosts[host].totalPausedTime, cores: UInt16(cores), host: host)
    let index = Int(freeDeferredIndices.popLast() ?? UInt32(deferredSteps.count))
    if index < deferredSteps.count {
      deferredSteps[index] = work
    } else {
      deferredSteps.append(work)
    }
    hosts[host].busyCores += work.cores
    assert(hosts[host].busyCores <= hosts[host].cores, "a step takes only idle cores")
    if hosts[host].busyCores >= hosts[host].cores { hosts[host].blockedBy.insert(.busy) }
    enqueueEvent(
      .completion, at: now.saturatingSum(with: time.microseconds), slot: UInt32(index),
      to: UInt16(host), from: 0)
    return index
  }

  /// Performs a step's deferred effects, frees its CPU cores, and handles queued inputs.
  func completeDeferredStep(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    let work = deferredSteps[Int(entry.slot)]
    assert(work.host == host && work.incarnation > 0, "a step ends once, at its own node")
    // A crash since the step began discards its effects.
    let isLost = hosts[host].incarnation != work.incarnation
    if !isLost, hosts[host].blockedBy.contains(.paused) {
      recordPauseHadEffect(host)
      return hosts[host].pausedCompletions.append(entry)
    }
    if !isLost, hosts[host].totalPausedTime > work.totalPausedTime {
      return postponeStepCompletion(entry)
    }
    deferredSteps[Int(entry.slot)] = DeferredStep()
    freeDeferredIndices.append(entry.slot)
    if isLost { return nodes.discardEffects(ofDeferred: Int(entry.slot)) }
    hosts[host].busyCores -= work.cores
    hosts[host].blockedBy.remove(.busy)
    nodes.performEffects(ofDeferred: Int(entry.slot), work, self)
    drainInputQueue(host)
  }

  /// Prepares the monitors and the journal for the effects of a deferred step.
  func beginEffects(of work: DeferredStep, hasEffects: Bool) {
    if hasEffects { checkFacts(of: work.host, before: work.step) }
    journal?.setCauseOfNextEvents(work.step, lastSequenceNumber: lastSequenceNumber)
  }

  /// Passes the facts of a node's earlier steps to the monitors, although they still occupy cores.
  ///
  /// A later step has seen their state, so its effects must not come before their facts. Latencies
  /// are still measured when the earlier steps end.
  func checkFacts(of host: Int, before step: UInt64) {
    let isBusy = hosts[host].busyCores > 0
    let incarnation = hosts[host].incarnation
    guard isBusy else { return }
    let earlier = deferredSteps.indices.filter {
      (deferredSteps[$0].host, deferredSteps[$0].incarnation) == (host, incarnation)
        && deferredSteps[$0].step < step && deferredSteps[$0].hasUncheckedFacts
    }
    for index in earlier.sorted(by: { deferredSteps[$0].step < deferredSteps[$1].step }) {
      deferredSteps[index].hasUncheckedFacts = false
      nodes.checkFacts(ofDeferred: index, self)
    }
  }

  /// Delays a step's completion by the time for which its node was paused.
  func postponeStepCompletion(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    let stalled = hosts[host].totalPausedTime
    let time = Ticks(entry.time) + Ticks(stalled - deferredSteps[Int(entry.slot)].totalPausedTime)
    deferredSteps[Int(entry.slot)].totalPausedTime = stalled
    enqueueEvent(.completion, at: time.microseconds, slot: entry.slot, to: entry.to, from: 0)
  }
}
