import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

extension Simulator {
  func beginMeasuring() {
    meter.plan = plan.measurement
    meter.tracker.tailStart = plan.duration.microseconds / 4 * 3
    meter.recoveries = plan.faultWindows.map(RecoveryTracker.init)
    meter.availability = AvailabilityTracker(from: plan.measurement.from)
    meter.outages.from = plan.measurement.from
    meter.parts = plan.measurement.parts.map { PartMeter($0, measuredFrom: plan.measurement.from) }
    meter.nextReading = plan.measurement.readingTimes.first ?? .max
  }

  /// Returns the verdicts, digests and measurements of a run that has ended.
  ///
  /// The digest includes the final node states, to detect differences that no message revealed.
  package func finish(_ ending: RunRecord.EndReason) -> RunRecord {
    let ending = exceededLimit == .nodeFailure ? .nodeFailure : ending
    addFinalStatesToDigest()
    tally[.clock].effective = UInt64(clocks.count { $0?.hadEffect ?? false })
    recordStateChanges()
    var record = RunRecord(seed: plan.seed)
    let members = (0..<hostCount).map {
      (name(ofHost: $0), Int(hosts[$0].cores), hosts[$0].isCorrect)
    }
    // A quiescent system stays idle for the rest of the planned duration.
    let isIdleUntilEnd = ending == .quiet && plan.duration != .never
    let end = isIdleUntilEnd ? max(now, plan.duration.microseconds) : now
    record.measured = meter.finishMeasurements(
      at: meter.load.offered > 0 || meter.hasUnsentCommands ? end : now, hosts: members.map(\.0))
    writeResourceUse(of: &record.measured)
    record.measured.virtualUs = now
    meter.writeModes(of: &record, until: end, hosts: members)
    meter.tracker.write(to: &record, until: end)
    record.measured.series.appendWindows(through: max(now, record.idleFrom.microseconds, 1) - 1)
    meter.writeLatencyHistograms(of: &record.measured, for: system)
    for (index, part) in record.parts.enumerated() {
      record.parts[index].unfinished =
        record.measured.latency(named: part.name)?.unfinished.count ?? 0
    }
    recorder.finish(into: &record)
    record.ending = ending
    finishService(in: &record)
    record.factCounts = (0..<factTypeCount).map { tally.emitted[$0] }
    record.properties = verdicts(at: end, ending)
    record.specs = nodes.specResults
    // The violation is the run's answer, so the other properties are no open questions.
    if ending == .violation { record.properties.removeAll { $0.result.verdict == .inconclusive } }
    if ending == .eventLimit { record.measured.standstill = describeStandstill() }
    let faults = plan.faults
    let declared = faults.coalitions.reduce(NodeSet(faults.twins.map(\.node))) { $0.union($1) }
    record.measured.ignoredNodes = faults.nodesWithByzantineStores.subtracting(declared).map {
      members[Int($0.index)].0
    }
    let faultNames = FaultKind.allCases.map(\.name) + plan.behaviours
    record.measured.faults = zip(faultNames, tally.faults + tally.byBehaviour).compactMap {
      name, count in
      guard count != FaultCount() else { return nil }
      return FaultStatistics(
        kind: name, requested: count.requested, injected: count.injected,
        effective: count.effective)
    }
    countMessagesAndSignatures(in: &record)
    nextStateMeasurement = 0
    _ = measureMemoryUse()
    measureStores()
    record.measured.memory = memory
    return record
  }

  private func countMessagesAndSignatures(in record: inout RunRecord) {
    record.measured.messages.duplicated = tally[.duplicate].injected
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
  }

  /// The verdicts of all properties and modules, if the run ends now.
  func verdicts(at time: UInt64, _ ending: RunRecord.EndReason) -> [PropertyRunResult] {
    let end = RunPosition(step: recorder.events, microseconds: time, node: 0)
    var all = nodes.verdicts(end: end, ending, names: (0..<hostCount).map { name(ofHost: $0) })
    if let waits = requestWaits, !ending.reachedLimit {
      all[waits.index].result = waits.result(in: self)
    }
    return all
  }

  /// Names a loop in zero time; nil unless the run has ended in one.
  func describeStandstill() -> String? {
    let count = eventsInThisInstant
    guard now == instant.time, count >= 1_000 else { return nil }
    return "virtual time stood still at \(Ticks(now)) for \(count) events"
      + (describePendingEvents().first.map { "; the next one is '\($0)'" } ?? "")
  }

  /// Runs to the end, following the plan's schedule if there is one, and returns the results.
  ///
  /// - Throws: `ScheduleError` if a step of the schedule cannot be performed.
  package func runToCompletion() throws(ScheduleError) -> RunRecord {
    let ending = if let schedule = plan.schedule { try run(schedule) } else { run() }
    var record = finish(ending)
    if plan.settling.goal != .none, [.duration, .quiet].contains(record.ending) {
      var settling = Settling(self, after: record)
      record = settling.decide()
      recordStateChanges()
    }
    record.measured.skippedSteps = skippedSteps.first.map {
      "\(skippedSteps.count) of the schedule's steps; step \($0.step + 1) \($0.reason)"
    }
    record.totalEvents = recorder.events
    record.stoppedNodes = stoppedNodes
    record.hasAnswer = meter.load.hasAnswer
    record.firstSuccesses = service.successes
    assertInvariants(isAtRest: record.ending == .quiet)
    return record
  }

  private func addFinalStatesToDigest() {
    guard recorder.isOn, !isFinished else { return }
    isFinished = true
    for host in 0..<hostCount {
      scratch.reset()
      nodes.encodeState(of: host, forDigest: true, into: &scratch)
      recorder.addFinalStateToDigest(scratch.fingerprint, host: host)
    }
  }
}
