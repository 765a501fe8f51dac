import Determinism
public import Machine
public import Outcomes
import TemporalLogic

// Passes the nodes' steps to traces and step monitors. An unwatched step only tests one flag.
extension Simulator {
  /// Checks every step against the monitors' specifications. Call it before the run starts.
  @_semantics("optimize.sil.specialize.generic.never")
  public mutating func monitorSteps(with monitors: [any StepMonitor<N>]) {
    stepMonitors = monitors
    specResults = monitors.map(\.initialResult)
    isStepWatched = !monitors.isEmpty
  }

  /// Runs one step of the node, and passes that step to the trace and the step monitors.
  @usableFromInline
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func callWatchedStep(_ host: Int, _ input: Input<N.S>) {
    callNodeStep(host, input)
    addLogLinesToTrace()
    isStepWatched = !stepMonitors.isEmpty
    guard isStepWatched else { return }
    // Safe: the host index is in bounds.
    let (node, isCorrect) = unsafe (hosts[host].identity, hosts[host].isCorrect)
    var effects = context.effects
    // Safe: as above.
    if case .start(let durable) = input, unsafe hosts[host].incarnation > 1 {
      effects = N.S.facts(recoveredBy: node, durable).map { .observe($0, .latch) } + effects
    }
    let step = NodeStep(
      node: node, isByzantine: !isCorrect, state: self[NodeID(host)], input: input, effects: effects
    )
    passToStepMonitors(.step(step))
  }

  @_semantics("optimize.sil.specialize.generic.never")
  mutating func passToStepMonitors(_ event: NodeEvent<N>) {
    for index in stepMonitors.indices where specResults[index].firstMismatch == nil {
      stepMonitors[index].observe(event, &specResults[index])
      guard var mismatch = stepMonitors[index].mismatch else { continue }
      (mismatch.seed, mismatch.step) = (plan.seed, recorder.events)
      specResults[index].firstMismatch = mismatch
      mismatchTimes.append((index, now))
      if plan.stopsAtViolation { eventBudget = 0 }
    }
  }

  /// Returns the verdict of each step monitor.
  @_semantics("optimize.sil.specialize.generic.never")
  func specVerdicts(_ ending: RunRecord.EndReason) -> [PropertyRunResult] {
    specResults.enumerated().map { index, spec in
      var result = MonitorResult(
        ending.reachedLimit ? .inconclusive : spec.matched > 0 ? .holds : .vacuous)
      if let mismatch = spec.firstMismatch {
        let time = mismatchTimes.first { $0.monitor == index }?.microseconds ?? 0
        let moment = RunPosition(step: mismatch.step, microseconds: time, node: 0)
        result = MonitorResult(.violated, violation: Violation(at: moment, mismatch.explanation))
      }
      return PropertyRunResult(name: spec.property, tla: nil, result: result)
    }
  }
}
