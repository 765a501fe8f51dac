import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The monitors that check a run's steps against TLA+ modules, and their results so far.
struct SpecMonitors<N: Node> {
  private var monitors: [any StepMonitor<N>]
  private(set) var results: [SpecResult]
  /// The time of each monitor's mismatch, in microseconds.
  private var mismatchTimes: [UInt64]
  /// False if the run is about other properties, and a mismatch must not end it.
  private let canEndRun: Bool

  init(_ monitors: [any StepMonitor<N>], canEndRun: Bool) {
    self.monitors = monitors
    self.canEndRun = canEndRun
    results = monitors.map { $0.initialResult }
    mismatchTimes = results.map { _ in 0 }
  }

  var isEmpty: Bool { results.isEmpty }

  mutating func observe(_ event: NodeEvent<N>, _ simulator: Simulator) {
    for index in results.indices where results[index].firstMismatch == nil {
      let earlier = simulator.isCaptured ? results[index] : nil
      monitors[index].observe(event, &results[index])
      if let earlier { simulator.addToTrace(specActions: results[index].actions(since: earlier)) }
      guard var mismatch = monitors[index].mismatch else { continue }
      mismatch.seed = simulator.plan.seed
      mismatch.step = simulator.recorder.events
      results[index].firstMismatch = mismatch
      mismatchTimes[index] = simulator.now
      let isKnown = simulator.plan.known.contains(Symptom(property: results[index].property))
      if canEndRun, simulator.plan.stopsAtViolation, !isKnown { simulator.stopAtViolation() }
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
