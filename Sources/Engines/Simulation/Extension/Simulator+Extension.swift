import Determinism
import Outcomes
import TemporalLogic

// A system that never rests always leaves work unfinished, so a run goes on after its duration.
extension Simulator {
  /// Extends the run, unmeasured, until its liveness properties are decided. A violation in the
  /// extension counts like any other.
  func extendRun(of record: inout RunRecord) {
    let (end, events) = (Ticks(now), recorder.events)
    (recorder.isOn, plan.progress) = (false, nil)
    let tests = record.properties.indices.compactMap {
      makeTest(of: $0, record.properties[$0].result)
    }
    // The extension for another property may pass the timer that a stall awaits.
    noteSlowInputs(forStallsOf: &record)
    if plan.isLoadEndless { extendRunForLatencies(of: &record, end: end) }
    extendRun(of: &record, for: tests)
    for (index, property) in record.properties.enumerated()
    where property.result.verdict == .holds && nodes.canStallLater(property: index)
      && !tests.contains(where: { $0.property == index })
    {
      record.measured.horizons.append(Horizon(of: property.name, untilUs: end.microseconds))
    }
    noteSlowInputs(forStallsOf: &record)
    guard recorder.events > events else { return }
    for (index, later) in verdicts(at: now, .duration).enumerated()
    where later.result.verdict == .violated && record.properties[index].result.verdict != .violated
    {
      record.properties[index] = later
    }
    record.specs = nodes.specResults
    if exceededLimit == .nodeFailure { record.ending = .nodeFailure }
  }

  /// Returns nil if the result at the end of the duration stands.
  private func makeTest(of property: Int, _ result: MonitorResult) -> ProgressTest? {
    if [.violated, .inconclusive].contains(result.verdict) { return nil }
    let (end, stages) = (Ticks(now), nodes.stageCount(property: property))
    var test: ProgressTest
    if result.repetition != nil || nodes.isEndless(property: property) {
      test = ProgressTest(
        result.repetition == nil ? .recurrence : .persistence, property: property, result: result,
        window: max(end, plan.extensionPlan.shortestWindow), stageCount: stages)
      test.allow(for: longestAwaitableWait())
    } else if let since = result.stageSince ?? result.pendingSince,
      plan.isLoadEndless || since > now / 2
    {
      // Without an endless load, an older obligation is a stall, which only longer runs can clear.
      test = ProgressTest(
        .response, property: property, result: result, window: end, stageCount: stages)
    } else {
      return nil
    }
    if test.nextTime == end { test.observe(result, at: end) }
    return test
  }

  /// Runs from one time that a test asks for to the next, until all have ended or a limit comes.
  private func extendRun(of record: inout RunRecord, for tests: [ProgressTest]) {
    let ownLimit = ExtensionPlan.eventLimit(afterRunOf: record.events)
    plan.eventLimit = min(plan.eventLimit, ownLimit)
    var (tests, ending) = (tests, record.ending)
    while let time = tests.compactMap(\.nextTime).min() {
      plan.duration = time
      ending = run()
      if ending.reachedLimit { break }
      let latest = verdicts(at: now, ending)
      for index in tests.indices where tests[index].nextTime != nil {
        let property = latest[tests[index].property]
        if ending == .quiet {
          tests[index].endAtRest(with: property.result)
        } else if tests[index].nextTime == time {
          advance(&tests[index], with: property, noting: &record.measured.horizons)
        }
      }
    }
    for test in tests {
      var result = test.result
      if let needed = test.nextTime, result.verdict == .inconclusive {
        let isOwn = recorder.events >= ownLimit
        result.obligation =
          "to outlast its delays and faults, the run must go on until \(max(needed, test.window * 2)) "
          + "or later, but it has ended at \(Ticks(now))"
          + (isOwn ? ", after \(ownLimit) events; raise 'duration'" : "")
          + (isOwn || ending.limit == nil ? "" : "; raise 'limits'")
      }
      record.properties[test.property].result = result
      if !test.hasPassed { record.timeScale = max(record.timeScale, test.awaitedDelay) }
    }
  }

  private func advance(
    _ test: inout ProgressTest, with property: PropertyRunResult, noting horizons: inout [Horizon]
  ) {
    if test.kind != .response {
      test.allow(for: longestAwaitableWait())
    }
    test.limitOfNextWindow = limitOfTwiceTheRun
    test.observe(property.result, at: Ticks(now))
    guard test.hasPassed, nodes.canStallLater(property: test.property) else { return }
    let pending = test.kind == .response ? nil : firstInput(beyond: test.window)
    let cuts = test.cutAt.map { [$0] } ?? []
    horizons.append(
      Horizon(of: property.name, untilUs: test.horizon.microseconds, pending: pending, cutAt: cuts))
  }

  /// Extends the run to measure the requests still in flight, by at most twice the maximum latency.
  private func extendRunForLatencies(of record: inout RunRecord, end: Ticks) {
    let longest = min(Ticks(record.measured.clientLatency?.histogram.max ?? 0) * 2, end)
    for shift in [6, 3, 1, 0] where record.measured.clientLatency?.unfinished.isEmpty == false {
      plan.duration = end + Ticks(longest.microseconds >> shift)
      if run().reachedLimit { return }
      meter.writeLatencyHistograms(of: &record.measured, for: system)
    }
  }
}
