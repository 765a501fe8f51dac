import Cryptography
import Determinism
public import Faults
import Machine
public import Outcomes
import TemporalLogic

extension Simulator {
  mutating func beginMeasuring() {
    context.takesMetrics = true
    meter.plan = plan.measurement
    meter.recoveries = plan.windows.map(Recovery.init)
    meter.regions = plan.regions.map {
      ($0.clients, LatencyRecord(stage: $0.name, histogram: Histogram(digits: .four)))
    }
  }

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
    // Every seat is initialised.
    let members = (0..<seatCount).map {
      (name(ofSeat: $0), unsafe Int(seats[$0].cores), unsafe seats[$0].isCorrect)
    }
    meter.busiestLink = bandwidth.busiest(at: .init(Ticks(now)), names: members.map(\.0))
    // Where nothing is left to happen, nothing happens until the duration is over.
    let isOver = ending == .quiet && plan.duration != .never
    let end = isOver ? max(now, plan.duration.microseconds) : now
    record.measured = meter.finish(
      at: meter.load.offered > 0 || meter.hasUnsentCommands ? end : now, seats: members)
    record.measured.virtualUs = now
    record.measured.series.extend(to: max(now, record.idleFrom.microseconds, 1) - 1)
    meter.fillLatencies(
      of: &record.measured, stages: N.S.stages, phases: N.S.phases, decisionStage: N.S.decisionStage
    )
    recorder.finish(into: &record)
    record.ending = ending
    record.properties = board.judge(
      end: Moment(step: recorder.events, microseconds: end, node: 0), isCut: ending.isCut)
    for index in record.properties.indices {
      record.properties[index].judgement.violation?.nameNodes(members.map(\.0))
    }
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
    nextStateLook = 0
    _ = countMemory()
    record.measured.memory = memory
    return record
  }

  /// Runs to the end, by the plan's schedule if it has one, and says what the run was.
  ///
  /// - Throws: `ScheduleError` for a schedule that cannot be followed.
  public mutating func record() throws(ScheduleError) -> RunRecord {
    if let schedule = plan.schedule {
      return finish(try run(schedule))
    }
    var record = finish(run())
    if record.ending == .duration, plan.isLoadEndless { awaitOpenObligations(of: &record) }
    return record
  }

  /// Under a load that never stops, the last requests are always unfinished. So the run goes on, unmeasured and at most
  /// as long again. A property whose obligations of before the end are all met then is pending, not violated.
  private mutating func awaitOpenObligations(of record: inout RunRecord) {
    let end = Ticks(now)
    recorder.isOn = false
    plan.progress = nil
    if plan.witness == nil { plan.captured = 0..<0 }
    awaitLastAnswers(of: &record, end: end)
    for shift in (0...6).reversed() {
      let open = record.properties.indices.filter {
        record.properties[$0].judgement.openSince != nil
      }
      if open.isEmpty { return }
      plan.duration = end + Ticks(end.microseconds >> shift)
      if run().isCut { return }
      let later = board.judge(
        end: Moment(step: recorder.events, microseconds: now, node: 0), isCut: false)
      for index in open {
        let judgement = later[index].judgement
        guard judgement.verdict == .holds || judgement.openSince ?? 0 > end.microseconds else {
          continue
        }
        record.properties[index].judgement = Judgement(.presumablyHolds)
      }
    }
  }

  /// Learns the latencies of the requests in flight at the end. The run continues for at most twice the longest latency so far.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func awaitLastAnswers(of record: inout RunRecord, end: Ticks) {
    let longest = min(Ticks(record.measured.clientLatency?.histogram.max ?? 0) * 2, end)
    for shift in [6, 3, 1, 0] where record.measured.clientLatency?.unfinished.isEmpty == false {
      plan.duration = end + Ticks(longest.microseconds >> shift)
      if run().isCut { return }
      meter.fillLatencies(
        of: &record.measured, stages: N.S.stages, phases: N.S.phases,
        decisionStage: N.S.decisionStage)
    }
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
