import Cryptography
public import Determinism
import Machine

// Steps that cost CPU time.
extension Simulator {
  /// Occupies CPU cores for the cost of the step, and defers its effects until then.
  ///
  /// The parallel groups of a step come first, and hold the idle cores that they use. The step
  /// lasts whole microseconds, and leaves the rest of its cost to the node's next step.
  @usableFromInline
  @inline(never)
  mutating func deferEffects(of host: Int, due: UInt64) {
    meter.nodes[host].work = meter.nodes[host].work + context.cost
    // Safe: the host index is in bounds.
    let state = unsafe hosts + host
    let idle = unsafe Int(state.pointee.cores) - Int(state.pointee.busyCores)
    let (parallel, total, cores) = context.scheduleStep(onCores: max(idle, 1))
    let carried = unsafe CPUTime(nanoseconds: UInt64(state.pointee.carriedNanoseconds))
    let (parallelEnd, end) = (carried + parallel, carried + total)
    unsafe state.pointee.carriedNanoseconds = UInt16(end.nanoseconds % 1_000)
    if end.microseconds == 0 {
      checkFacts(of: host, before: recorder.events)
      return performEffectsNotInlined(of: host, due: due, step: recorder.events)
    }
    var effects = ContiguousArray<Effect<N.S>>()
    effects.reserveCapacity(context.count)
    for position in 0..<context.count { effects.append(context.moveEffectOut(at: position)) }
    context.markEffectBufferEmpty()
    // The order matters if both end at once: the effects come before the next input.
    occupy(cores: 1, of: host, for: end, effects: effects, due: due)
    if cores > 1 { occupy(cores: cores - 1, of: host, for: parallelEnd, effects: [], due: due) }
  }

  private mutating func occupy(
    cores: Int, of host: Int, for time: CPUTime, effects: ContiguousArray<Effect<N.S>>, due: UInt64
  ) {
    // Safe: the host index is in bounds.
    let work = DeferredEffects(
      effects: effects, incarnation: unsafe hosts[host].incarnation, due: due,
      step: recorder.events, totalPausedTime: unsafe hosts[host].totalPausedTime,
      cores: UInt16(cores), host: host)
    let number: UInt32
    if let free = freeDeferredIndices.popLast() {
      number = free
      deferredSteps[Int(number)] = work
    } else {
      number = UInt32(deferredSteps.count)
      deferredSteps.append(work)
    }
    unsafe hosts[host].busyCores += work.cores
    if unsafe hosts[host].busyCores >= hosts[host].cores {
      unsafe hosts[host].blockedBy.insert(.busy)
    }
    enqueueEvent(
      .completion, at: now.saturatingSum(with: time.microseconds), slot: number, to: UInt16(host),
      from: 0)
  }

  /// Performs a step's deferred effects, frees its CPU cores, and handles queued inputs.
  @usableFromInline
  mutating func completeDeferredStep(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    let work = deferredSteps[Int(entry.slot)]
    // Safe: the host index is in bounds. A crash since the step began discards its effects.
    let isLost = unsafe hosts[host].incarnation != work.incarnation
    if !isLost, unsafe hosts[host].blockedBy.contains(.paused) {
      recordPauseHadEffect(host)
      return unsafe hosts[host].pausedCompletions.append(entry)
    }
    if !isLost, unsafe hosts[host].totalPausedTime > work.totalPausedTime {
      return postponeStepCompletion(entry)
    }
    deferredSteps[Int(entry.slot)] = DeferredEffects(
      effects: [], incarnation: 0, due: 0, step: 0, totalPausedTime: 0)
    freeDeferredIndices.append(entry.slot)
    if isLost { return }
    unsafe hosts[host].busyCores -= work.cores
    unsafe hosts[host].blockedBy.remove(.busy)
    if !work.effects.isEmpty { checkFacts(of: host, before: work.step) }
    journal?.setCauseOfNextEvents(work.step, lastSequenceNumber: lastSequenceNumber)
    for effect in work.effects { context.perform(effect) }
    performEffectsNotInlined(of: host, due: work.due, step: work.step)
    drainInputQueue(host)
  }

  /// Passes the facts of a node's earlier steps to the monitors, although they still occupy cores.
  ///
  /// A later step has seen their state, so its effects must not come before their facts. Latencies
  /// are still measured when the earlier steps end.
  private mutating func checkFacts(of host: Int, before step: UInt64) {
    // Safe: the host index is in bounds.
    let (isBusy, incarnation) = unsafe (hosts[host].busyCores > 0, hosts[host].incarnation)
    guard isBusy else { return }
    let earlier = deferredSteps.indices.filter {
      (deferredSteps[$0].host, deferredSteps[$0].incarnation) == (host, incarnation)
        && deferredSteps[$0].step < step && deferredSteps[$0].hasUncheckedFacts
    }
    for index in earlier.sorted(by: { deferredSteps[$0].step < deferredSteps[$1].step }) {
      var rest = ContiguousArray<Effect<N.S>>()
      for effect in deferredSteps[index].effects {
        if case .observe(let fact, let change) = effect {
          passFactToMonitors(fact, change, host, due: nil, step: deferredSteps[index].step)
          guard let milestone = N.S.milestone(of: fact) else { continue }
          rest.append(.measure(.milestone(milestone, slot: fact.slot)))
        } else {
          rest.append(effect)
        }
      }
      (deferredSteps[index].effects, deferredSteps[index].hasUncheckedFacts) = (rest, false)
      if monitors.needsEvaluation { evaluateFormulas() }
    }
  }

  /// Delays a step's completion by the time for which its node was paused.
  @usableFromInline
  mutating func postponeStepCompletion(_ entry: EventQueue.Entry) {
    let host = Int(entry.to)
    // Safe: the host index is in bounds.
    let stalled = unsafe hosts[host].totalPausedTime
    let time = Ticks(entry.time) + Ticks(stalled - deferredSteps[Int(entry.slot)].totalPausedTime)
    deferredSteps[Int(entry.slot)].totalPausedTime = stalled
    enqueueEvent(.completion, at: time.microseconds, slot: entry.slot, to: entry.to, from: 0)
  }
}
