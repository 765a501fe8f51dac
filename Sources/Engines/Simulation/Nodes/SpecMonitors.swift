import Machine
import Outcomes
import TemporalLogic

/// The monitors that check a run's steps against TLA+ modules, and their results so far.
struct SpecMonitors<N: Node> {
  private var monitors: [any StepMonitor<N>]
  private(set) var results: [SpecResult]
  /// The time of each monitor's mismatch, in microseconds.
  private var mismatchTimes: [UInt64]

  init(_ monitors: [any StepMonitor<N>]) {
    self.monitors = monitors
    results = monitors.map { $0.initialResult }
    mismatchTimes = results.map { _ in 0 }
  }

  var isEmpty: Bool { results.isEmpty }

  mutating func observe(_ event: NodeEvent<N>, _ simulator: Simulator) {
    for index in results.indices where results[index].firstMismatch == nil {
      monitors[index].observe(event, &results[index])
      guard var mismatch = monitors[index].mismatch else { continue }
      (mismatch.seed, mismatch.step) = (simulator.plan.seed, simulator.recorder.events)
      (results[index].firstMismatch, mismatchTimes[index]) = (mismatch, simulator.now)
      if simulator.plan.stopsAtViolation { simulator.eventBudget = 0 }
    }
  }

  func verdicts(_ ending: RunRecord.EndReason) -> [PropertyRunResult] {
    zip(results, mismatchTimes).map { spec, time in
      var result = MonitorResult(
        ending.reachedLimit ? .inconclusive : spec.matched > 0 ? .holds : .vacuous)
      if let mismatch = spec.firstMismatch {
        let moment = RunPosition(step: mismatch.step, microseconds: time, node: 0)
        result = MonitorResult(.violated, violation: Violation(at: moment, mismatch.explanation))
      }
      return PropertyRunResult(name: spec.property, tla: nil, result: result)
    }
  }
}
