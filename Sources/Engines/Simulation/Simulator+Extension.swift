import Determinism
import Faults
import Outcomes
import TemporalLogic

// A system that never rests always leaves work unfinished, so a run goes on after its duration.
extension Simulator {
  /// Extends the run, unmeasured, until its open obligations are decided. A violation in the
  /// extension counts like any other.
  func extendRun(of record: inout RunRecord) {
    let (end, events) = (Ticks(now), recorder.events)
    (recorder.isOn, plan.progress) = (false, nil)
    if plan.isLoadEndless { extendRunForLatencies(of: &record, end: end) }
    let held = record.properties.indices.filter { index in
      let result = record.properties[index].result
      return [.holds, .presumablyHolds, .vacuous].contains(result.verdict)
        && result.repetition == nil && nodes.isEndless(property: index)
    }
    let metOnce = extendRunForLiveness(of: &record, end: end)
    extendRunForPersistence(of: &record, end: end)
    extendRunForRecurrence(of: &record, held: held, metOnce: metOnce, end: end)
    guard recorder.events > events else { return }
    for (index, later) in verdicts(at: now, .duration).enumerated()
    where later.result.verdict == .violated && record.properties[index].result.verdict != .violated
    {
      record.properties[index] = later
    }
    record.specs = nodes.specResults
    if exceededLimit == .nodeFailure { record.ending = .nodeFailure }
  }

  /// If all obligations from before `end` are met later, a liveness property is reported as pending
  /// instead of violated.
  ///
  /// - Returns: The properties like `G F p` that were met. One p does not show that p recurs.
  private func extendRunForLiveness(of record: inout RunRecord, end: Ticks) -> [Int] {
    // Without such load, only an obligation from the second half of the run counts as recent.
    // But `G F p` is open at almost every moment, so the age at the end of a run is chance.
    let oldest = plan.isLoadEndless ? 0 : end.microseconds / 2 + 1
    let open = record.properties.indices.filter { index in
      guard let since = record.properties[index].result.pendingSince else { return false }
      return record.properties[index].result.repetition == nil
        && (since >= oldest || nodes.isEndless(property: index))
    }
    var metOnce: [Int] = []
    extendRun(from: end, atMost: end, deciding: open) { index, result, isAtRest in
      if isAtRest, result.verdict == .presumablyViolated {
        record.properties[index].result = result
      } else if !result.hasMetObligations(upTo: end) {
        return false
      } else if !isAtRest, nodes.isEndless(property: index) {
        metOnce.append(index)
      } else {
        record.properties[index].result = MonitorResult(.presumablyHolds)
      }
      return true
    }
    return metOnce
  }

  /// A formula like `G F p` must also meet the obligations that are open one duration later. The
  /// run may have ended during the only time at which p is true.
  ///
  /// - Parameters:
  ///   - held: The properties of this kind that had no open obligation at the end.
  ///   - metOnce: Those that had one, and have met it since.
  private func extendRunForRecurrence(
    of record: inout RunRecord, held: [Int], metOnce: [Int], end: Ticks
  ) {
    var passing = record.properties.map(\.result)
    let properties = metOnce + held
    if properties.isEmpty { return }
    for index in metOnce { passing[index] = MonitorResult(.presumablyHolds) }
    for index in properties {
      record.properties[index].result = MonitorResult(
        .inconclusive,
        obligation: "a limit ended the extension in which it must recur; raise 'limits'")
    }
    // The first new obligation is not enough: another part or binding may get one later.
    plan.duration = Ticks(now) + end
    if run().reachedLimit { return }
    let start = Ticks(now)
    var unmet: [MonitorResult?] = passing.map { _ in nil }
    let hasEnded = extendRun(from: start, atMost: end, deciding: properties) {
      index, result, isAtRest in
      let isStuck = isAtRest && result.verdict == .presumablyViolated
      let isDecided = isStuck || result.hasMetObligations(upTo: start)
      if isDecided { record.properties[index].result = isStuck ? result : passing[index] }
      unmet[index] = isDecided ? nil : result
      return isDecided
    }
    for index in properties where hasEnded {
      if let result = unmet[index] { record.properties[index].result = result }
    }
  }

  /// Extends the run in doubling steps, until all `properties` are decided or a limit is reached.
  ///
  /// - Parameter decide: Gets an undecided property after each step. Returns true to decide it.
  /// - Returns: False if a limit has ended the extension.
  @discardableResult
  private func extendRun(
    from start: Ticks, atMost length: Ticks, deciding properties: [Int],
    by decide: (_ property: Int, MonitorResult, _ isAtRest: Bool) -> Bool
  ) -> Bool {
    var open = properties
    for shift in (0...6).reversed() where !open.isEmpty {
      plan.duration = start + Ticks(length.microseconds >> shift)
      let ending = run()
      if ending.reachedLimit { return false }
      let later = verdicts(at: now, ending)
      open = open.filter { !decide($0, later[$0].result, ending == .quiet) }
    }
    return true
  }

  /// A formula like `F G p` is checked on a run of twice the length. If only that one satisfies it,
  /// a run of four times the length decides, because one event may have made the difference.
  private func extendRunForPersistence(of record: inout RunRecord, end: Ticks) {
    var open = record.properties.indices.filter { record.properties[$0].result.repetition != nil }
    for times: UInt64 in [2, 4] where !open.isEmpty {
      plan.duration = end * times
      let ending = run()
      if ending.reachedLimit {
        for index in open where record.properties[index].result.verdict == .holds {
          record.properties[index].result = MonitorResult(
            .inconclusive, obligation: "a limit ended the extension in which it must stay true")
        }
        return
      }
      let later = verdicts(at: now, ending).map(\.result)
      var doubtful: [Int] = []
      for index in open where later[index].repetition != nil {
        let before = record.properties[index].result
        let fails =
          ending == .duration
          ? later[index].repetition == .fails : later[index].verdict == .presumablyViolated
        if fails == (before.verdict == .presumablyViolated) { continue }
        if fails {
          record.properties[index].result = later[index]
        } else if times == 2, ending == .duration, before.repetition == .fails {
          doubtful.append(index)
        } else {
          record.properties[index].result = MonitorResult(
            before.pendingSince == nil ? .holds : .presumablyHolds)
        }
      }
      open = doubtful
    }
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

extension MonitorResult {
  /// Whether no obligation from this time or before is open.
  fileprivate func hasMetObligations(upTo time: Ticks) -> Bool {
    verdict == .holds || pendingSince ?? 0 > time.microseconds
  }
}
