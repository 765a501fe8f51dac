import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The one rule for progress. After its duration a run goes on, unmeasured, until a bound.
///
/// Whatever is awaited at the end of the duration must come by then. A formula like `G F p` or
/// `F G p` takes the whole time, and its second half stands for ever.
struct Settling {
  /// The obligations of one property that were open at the end of the duration.
  private struct Wait {
    let property: Int
    /// `F (p & F q)` has two stages: it first waits for p, and then for q.
    var stagesLeft: Int
    /// The obligations of the current stage are those from this time or earlier, in microseconds.
    var stageStart: UInt64
  }

  private let simulator: Simulator
  private var record: RunRecord
  private var bound: ProgressBound
  private var ending: RunRecord.EndReason
  private var waits: [Wait] = []
  /// The properties like `G F p` and `F G p`.
  private var steady: [Int] = []
  private var demandsProgress = false

  /// - Parameter record: The result at the end of the duration, or of a run that came to rest.
  init(_ simulator: Simulator, after record: RunRecord) {
    self.simulator = simulator
    self.record = record
    ending = record.ending
    let plan = simulator.plan
    let now = simulator.now
    bound = ProgressBound(
      settle: plan.settling.factor,
      duration: max(plan.duration == .never ? .zero : plan.duration, Ticks(now)),
      endOfFaults: plan.settling.endOfFaults)
    for (index, result) in record.properties.map(\.result).enumerated() {
      // A doubt about a wait ends if its goal comes.
      let verdict = result.pendingSince == nil ? result.verdict : .presumablyViolated
      if verdict == .violated || verdict == .inconclusive { continue }
      let kind = simulator.nodes.progressKind(of: index)
      if kind == .steadyState { steady.append(index) }
      if kind != .none || verdict == .presumablyViolated { demandsProgress = true }
      guard kind != .steadyState, verdict == .presumablyViolated else { continue }
      let stages = if case .waits(let stages) = kind { stages } else { 1 }
      waits.append(Wait(property: index, stagesLeft: stages, stageStart: now))
    }
  }

  private var undecided: [Int] { waits.map(\.property) + steady }

  /// Runs on for as long as the rule asks, and returns the record with the final verdicts.
  mutating func decide() -> RunRecord {
    let goal = simulator.plan.settling.goal
    let hasFailed = record.symptoms.contains {
      $0.verdict == .violated && !simulator.plan.known.contains($0)
    }
    if goal == .firstFailure, hasFailed {
      for index in undecided { record.properties[index].result = MonitorResult(.inconclusive) }
      return record
    }
    if ending == .duration {
      simulator.stopMeasuring()
      if simulator.plan.isLoadEndless { measureRequestsInFlight() }
      let takesWholeTime = !steady.isEmpty || goal == .knownViolation
      if takesWholeTime || !waits.isEmpty { run(until: bound.end, stopsWhenMet: !takesWholeTime) }
    }
    if !undecided.isEmpty || simulator.now > record.virtualUs { takeVerdicts() }
    if demandsProgress, record.ending == .duration { record.measured.progress = bound }
    if simulator.exceededLimit == .nodeFailure { record.ending = .nodeFailure }
    return record
  }

  /// An endless load always has requests in flight. They get twice the longest latency so far.
  private mutating func measureRequestsInFlight() {
    let longest = min(Ticks(record.measured.clientLatency?.histogram.max ?? 0) * 2, bound.duration)
    for shift in [6, 3, 1, 0] where record.measured.clientLatency?.unfinished.isEmpty == false {
      let time = bound.duration + Ticks(longest.microseconds >> shift)
      run(until: min(time, bound.end), stopsWhenMet: false)
      if ending.reachedLimit { return }
      simulator.meter.writeLatencyHistograms(of: &record.measured, for: simulator.system)
    }
  }

  private mutating func run(until end: Ticks, stopsWhenMet: Bool) {
    guard ending == .duration else { return }
    simulator.plan.duration = end
    while !waits.isEmpty || !stopsWhenMet, simulator.runNextInstant() {
      simulator.nodes.advanceMonitors(to: simulator.position)
      simulator.nodes.evaluateFormulas(simulator)
      for index in waits.indices.reversed() where isMet(index) {
        record.properties[waits.remove(at: index).property].result = MonitorResult(.presumablyHolds)
        bound.needed = Ticks(simulator.now)
      }
    }
    if !waits.isEmpty || !stopsWhenMet { ending = simulator.run() }
  }

  private mutating func isMet(_ index: Int) -> Bool {
    guard let since = simulator.oldestWait(of: waits[index].property),
      since.whole <= bound.duration.microseconds
    else { return true }
    guard since.stage > waits[index].stageStart else { return false }
    waits[index].stagesLeft = waits[index].stagesLeft - 1
    waits[index].stageStart = simulator.now
    return waits[index].stagesLeft == 0
  }

  private mutating func takeVerdicts() {
    // A deadline passes in a system at rest too.
    let time = ending == .quiet && !undecided.isEmpty ? bound.end.microseconds : simulator.now
    let earlier = record.symptoms.filter { $0.verdict == .violated }
    for (index, last) in simulator.verdicts(at: time, ending).enumerated()
    where Symptom(of: last.name, last.result).map(earlier.contains) != true {
      let isUndecided = undecided.contains(index)
      let hasLostFact = last.result.doubt != nil && last.result.pendingSince == nil
      guard isUndecided || last.result.verdict == .violated || hasLostFact else { continue }
      var result = last.result
      if ending == .duration, steady.contains(index), result.verdict != .violated {
        result = simulator.nodes.steadyResult(of: index, at: simulator.position)
        bound.steadyProperties = (bound.steadyProperties + [last.name]).sorted()
      }
      result.obligation = explanation(of: result, isSteady: steady.contains(index))
      record.properties[index].result = result
      if !VerdictExpectation.implicit.isMet(by: result) {
        bound.isMet = false
      } else if ending == .quiet {
        bound.needed = Ticks(simulator.now)
      }
    }
    record.specs = simulator.nodes.specResults
  }

  private func explanation(of result: MonitorResult, isSteady: Bool) -> String? {
    if result.verdict == .inconclusive, result.doubt == nil, let limit = ending.limit {
      return simulator.describeStandstill()
        ?? "'limits.\(limit)' ended the run at \(durationText(Ticks(simulator.now))), before its "
        + "bound of \(bound.endText); raise 'limits', or lower 'settle'"
    }
    guard result.verdict == .presumablyViolated, let wait = result.obligation else {
      return result.obligation
    }
    if ending == .quiet { return wait + ", and the system is at rest" }
    let failure =
      isSteady && result.pendingSince == nil
      ? " fails \(bound.secondHalfText)" : ", until the bound of \(bound.endText)"
    let timer = simulator.latestTimer
    let untilTimer = min((timer?.time ?? 0) / max(bound.base.microseconds, 1), 1 << 15)
    let advice = "If the system is only slow: --set settle=\(max(bound.settle * 4, untilTimer * 2))"
    return [wait + failure, timer?.text, advice].compactMap(\.self)
      .joined(separator: ". ")
  }
}

extension Simulator {
  fileprivate var position: RunPosition {
    RunPosition(step: recorder.events, microseconds: now, node: 0)
  }

  fileprivate func oldestWait(of property: Int) -> (whole: UInt64, stage: UInt64)? {
    guard let waits = requestWaits, waits.index == property else {
      return nodes.oldestWait(of: property, at: position)
    }
    return waits.oldestStart(in: self).map { ($0, $0) }
  }

  fileprivate func stopMeasuring() {
    recorder.isOn = false
    plan.progress = nil
    plan.eventLimit = plan.settling.eventLimit ?? plan.eventLimit
    if plan.settling.goal == .firstFailure { plan.stopsAtViolation = true }
  }

  /// A hint for the reader of a stall. It never changes a verdict.
  fileprivate var latestTimer: (time: UInt64, text: String)? {
    pendingEvents { EventClass(order: $0.order) == .timer && Ticks($0.time) != .never }.last.map {
      let text =
        "Latest pending timer: '\(nodes.timer(at: $0.slot).labelText)' of "
        + "\(name(ofHost: Int($0.to))), at \(durationText(Ticks($0.time)))"
      return ($0.time, text)
    }
  }
}
