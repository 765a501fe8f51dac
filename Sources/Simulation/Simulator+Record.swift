import Cryptography
import Determinism
public import Faults
import Machine
public import Outcomes
import TemporalLogic

extension Simulator {
  /// What the run was.
  ///
  /// The states in which the nodes end are digested too, so that a difference which no message told is seen.
  ///
  /// - Parameter ending: Why it ended.
  public mutating func finish(_ ending: RunRecord.Ending) -> RunRecord {
    digestStates()
    tally[.clock].effective = UInt64(clocks.count { $0?.isFelt ?? false })
    endWatch()
    var record = RunRecord(seed: plan.seed)
    recorder.finish(into: &record)
    record.measured.virtualUs = now
    record.ending = ending
    // Where nothing is left to happen, nothing happens until the duration is over.
    let isOver = ending == .quiet && plan.duration != .never
    let end = isOver ? max(now, plan.duration.microseconds) : now
    record.properties = board.judge(
      end: Moment(step: recorder.events, microseconds: end, node: 0), isCut: ending.isCut)
    record.measured.latencies = zip(N.S.stages, meter.histograms).map(LatencyRecord.init)
    record.measured.load = meter.load
    let settled = record.measured.load.completed + record.measured.load.rejected
    record.measured.load.censored =
      record.measured.load.offered - min(settled, record.measured.load.offered)
    record.measured.faults = zip(FaultKind.allCases, tally.faults).compactMap { kind, count in
      guard count != FaultCount() else { return nil }
      return FaultRecord(
        kind: kind.name, requested: count.requested, injected: count.injected,
        effective: count.effective)
    }
    record.measured.faults += zip(plan.behaviours, tally.lies).compactMap { name, count in
      guard count != FaultCount() else { return nil }
      return FaultRecord(
        kind: name, requested: count.requested, injected: count.injected,
        effective: count.effective)
    }
    record.measured.messages.drops = meter.drops
    record.measured.messages.duplicated = tally.duplicated
    for (label, type) in tally.byType.enumerated() where type.sent > 0 {
      var type = type
      type.delivered = tally.delivered[label]
      record.measured.messages.sent += type.sent
      record.measured.messages.delivered += type.delivered
      record.measured.messages.bytes += type.bytes
      record.measured.messages.byType.append(type)
    }
    let counters = cryptographer.counters
    record.measured.crypto.signs = counters.signs
    record.measured.crypto.verifies = counters.verifies
    record.measured.crypto.distinct = counters.distinct
    meter.series.extend(to: now)
    record.measured.series = meter.series
    record.measured.longestQueue = meter.series.windows.map(\.longestQueue).max() ?? 0
    nextStateLook = 0
    _ = countMemory()
    record.measured.memory = memory
    return record
  }

  /// Runs to the end, by the plan's schedule if it has one, and says what the run was.
  ///
  /// - Throws: ``ScheduleError`` for a schedule that cannot be followed.
  public mutating func record() throws(ScheduleError) -> RunRecord {
    if let schedule = plan.schedule {
      return finish(try run(schedule))
    }
    return finish(run())
  }

  private mutating func digestStates() {
    guard recorder.isOn, !isFinished else { return }
    isFinished = true
    for seat in 0..<seatCount {
      scratch.reset()
      // Every seat is initialised.
      unsafe digestState(nodes[seat], &scratch)
      recorder.appendState(scratch.fingerprint, seat: seat)
    }
  }
}
