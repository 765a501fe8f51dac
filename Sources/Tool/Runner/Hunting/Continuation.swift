import Host
import NocturneKit
import Outcomes
import Reporting

/// Lets a run go on after its faults, to see whether the system is stuck or only slow.
///
/// The longer run repeats the first one, because the seed and the faults are the same.
struct Continuation {
  typealias Run = HuntedRun

  /// The scenario before the hunt has added faults.
  let written: Scenario
  let schema: SystemSchema
  let strategy: HuntStrategy
  /// Whether progress is due only after the added faults have ended.
  var endsFaults = false
  /// The demand of each property that has a formula.
  let demands: [String: ProgressDemand]
  let simulate: (Scenario) -> Run

  /// If the stall of a child has more events, the hunt reports a shorter run with the same stall.
  private static let costlyStall: UInt64 = 50_000

  /// Runs a scenario, and continues it until every property is met or has failed.
  func run(_ scenario: Scenario) -> Run {
    var run = simulate(scenario)
    guard run.violations.isEmpty, let record = run.record else { return run }
    if record.ending != .eventLimit { return finishing(scenario, after: run) }
    // A stuck node may poll until the limit, which hides what is pending. A shorter run shows it.
    var shorter = scenario
    shorter.duration = Ticks(record.virtualUs / 4)
    guard scenario.duration == written.duration, shorter.duration * 8 >= written.duration,
      let shorter = try? shorter.validated()
    else { return run }
    let early = simulate(shorter)
    if early.pending.isEmpty { return run }
    let later = continuing(shorter, after: early, addsPhase: endsFaults)
    (run.violations, run.undecided) = (later.violations, later.undecided)
    (run.scenario, run.doubt) = (later.scenario, later.doubt)
    return run
  }

  /// Without added faults, progress is due without the help of a liveness phase. Only a property
  /// that names `healed` then needs one.
  private func finishing(_ scenario: Scenario, after first: Run) -> Run {
    let run = continuing(scenario, after: first, addsPhase: endsFaults)
    guard !endsFaults, scenario.liveness == nil, run.violations.isEmpty, run.undecided.isEmpty,
      run.doubt == nil,
      scenario.properties.contains(where: { demands[$0]?.awaitsHealing == true })
    else { return run }
    return continuing(scenario, after: run, addsPhase: true)
  }

  /// - Parameter addsPhase: Whether a scenario without a liveness phase gets one.
  private func continuing(_ scenario: Scenario, after first: Run, addsPhase: Bool) -> Run {
    let ownScale = ownTimeScale(of: scenario, after: first)
    // A calm run must make progress without its resend timers.
    var scale = strategy == .calm ? ownScale : max(ownScale, first.record?.timeScale ?? .zero)
    // If the hunt has added no fault, the scenario's own take their whole time.
    let endOfFaults = scenario.gstAfterFaults ?? (endsFaults ? scenario.duration : ownScale)
    let healing = addsPhase && scenario.liveness == nil ? endOfFaults : nil
    var (run, end) = (first, RunEnd(awaitsPhase: healing != nil))
    end.isAtRest = healing == nil && first.record?.ending == .quiet
    end.settlingTime = first.record?.settlingTime(of: scenario) ?? .max
    var continuations: [Run] = []
    var lengths = RunEnd.lengths[...]
    func names(_ decision: ProgressDemand.Decision) -> [String] {
      let previous = continuations.dropLast().last
      return (run.record?.properties ?? []).filter {
        let (demand, earlier) = (demands[$0.name] ?? .none, previous?.result(of: $0.name))
        return demand.decide($0.result, at: end, after: earlier) == decision
      }.map(\.name)
    }
    while let length = lengths.first {
      if !names(.failed).isEmpty { break }
      if names(.stalled).isEmpty, names(.open).isEmpty || Interrupt.isRequested { break }
      let stallStart = Ticks(run.record?.properties.map(\.result.startOfStall).max() ?? 0)
      let missing = stallStart - scenario.duration
      if strategy != .calm { scale = max(scale, Ticks(missing.microseconds / length + 1)) }
      let extra = scale * length
      guard extra.microseconds < Sampler.maxDuration / 2 else { break }
      guard let (longer, deadline) = try? extending(scenario, by: extra, healingAt: healing) else {
        // Too few replicas are correct for a liveness phase. The report names what stays pending.
        if end.awaitsPhase { return first }
        break
      }
      let later = simulate(longer)
      guard let record = later.record else { return later }
      if record.ending.limit != nil, later.violations.isEmpty { break }
      run = later
      continuations.append(later)
      let mayRepeat = strategy != .calm && length >= RunEnd.certainStall
      let slower = mayRepeat ? record.timeScale(beyond: scale) : nil
      if let slower { scale = slower } else { lengths.removeFirst() }
      if length == RunEnd.shortestStall, strategy != .calm { scale = max(scale, record.timeScale) }
      end = RunEnd(
        length: length, middle: longer.duration.microseconds - extra.microseconds / 2,
        isAtRest: record.ending == .quiet, isBeforeDeadline: deadline ?? .zero >= extra,
        awaitsSlowerInput: slower != nil, settlingTime: record.settlingTime(of: scenario),
        start: max(scenario.duration, endOfFaults).microseconds)
      if let healing, let phase = longer.liveness, schema.implements.contains(.deadline) {
        end.provisionalDeadline = (healing + phase.within).microseconds
      }
    }
    var failed = names(.failed)
    if failed.isEmpty { failed = names(.stalled) }
    if failed.isEmpty { run.undecided = names(.open) }
    run = reporting(failed, of: run, among: continuations)
    run.isContinued = first.isContinued || !first.pending.isEmpty
    return run
  }

  /// Returns the run to report, with the failed properties of the last run as its violations.
  private func reporting(_ failed: [String], of last: Run, among continuations: [Run]) -> Run {
    let doubts = failed.compactMap {
      doubtAboutLoss($0, in: last) ?? doubtAboutPartition($0, in: last)
    }
    let failed = failed.filter { !doubts.map(\.subject).contains($0) }
    var run = shorterRun(showing: failed, among: continuations) ?? last
    // A calm run delays its resend timers on purpose.
    if strategy != .calm, let record = last.record, let input = record.slowInput {
      let caveat = "; it also fails in a run of \(Ticks(record.virtualUs))" + input.caveat
      for index in run.pending.indices { run.pending[index].caveat = caveat }
    }
    run.violations = (run.violations + run.pending).filter { failed.contains($0.property) }
    (run.pending, run.doubt) = ([], doubts.first)
    return run
  }

  private func doubtAboutLoss(_ name: String, in run: Run) -> Requirement? {
    guard run.record?.ending == .duration, let stalled = run.scenario,
      let test = RandomLossTest(run.result(of: name), in: stalled),
      let reason = test.doubt(about: name, after: simulate(test.scenario).record)
    else { return nil }
    return Requirement(name, uncheckedBecause: reason)
  }

  /// An added liveness phase ends every partition, but a property may rely on a permanent one.
  private func doubtAboutPartition(_ name: String, in run: Run) -> Requirement? {
    guard written.staysPartitioned, let healing = run.scenario?.liveness?.after,
      let result = run.result(of: name),
      result.violation?.microseconds ?? result.pendingSince ?? 0 >= healing.microseconds
    else { return nil }
    let reason = "\(name) fails after the hunt has ended the permanent partition"
    return Requirement(name, uncheckedBecause: reason + "; add 'liveness:' if it may end")
  }

  /// An earlier continuation with the same stalls as the last one, if it is better to report.
  private func shorterRun(showing failed: [String], among continuations: [Run]) -> Run? {
    guard let last = continuations.last, last.violations.isEmpty, !failed.isEmpty else {
      return nil
    }
    // Shrinking and the report repeat this run often, and the steps of a child are slow.
    let isCostly = !schema.hello.isEmpty && last.record?.events ?? 0 > Self.costlyStall
    let leastLength = isCostly ? RunEnd.shortestStall : RunEnd.certainStall
    return continuations.dropFirst(RunEnd.lengths.count { $0 < leastLength }).first { shorter in
      Set(failed).isSubset(of: shorter.pending.map(\.property))
        && failed.allSatisfy { last.hasSameStall(as: shorter, of: $0) }
    }
  }

  /// The time scale of the scenario, whatever timers its nodes have set.
  private func ownTimeScale(of scenario: Scenario, after run: Run) -> Ticks {
    var record = run.record
    record?.timeScale = .zero
    return scenario.timeScale(countingFaults: !endsFaults, after: record)
  }

  /// Returns the scenario with more time at its end, and the deadline that was declared for it.
  ///
  /// - Parameter healing: The start of a liveness phase to add.
  /// - Throws: If no liveness phase is possible, for example without a quorum of correct replicas.
  private func extending(_ scenario: Scenario, by extra: Ticks, healingAt healing: Ticks?)
    throws(InvalidScenario) -> (Scenario, deadline: Ticks?)
  {
    var longer = scenario
    longer.lengthen(by: extra + ((healing ?? .zero) - scenario.duration))
    if scenario.needsItsLoad(demands) { longer.keepEndlessLoads(of: scenario) }
    longer.limits.events = min(written.limits.events, max(scenario.limits.events * 10, 500_000))
    let declared = (scenario.liveness == nil ? written : scenario).declaredDeadline(schema)
    guard let healing else { return (try longer.validated(), declared) }
    var phase = LivenessSettings()
    // A server that has stopped for good stays down, as far as the fault model allows.
    let stopped = (scenario.crashes + scenario.pauses).filter { $0.until == .never }
    phase.chosenCore = stopped.reduce(scenario.serverNodes) { $0.subtracting($1.nodes) }
    phase.after = healing
    longer.liveness = phase
    // The network becomes as good as the scenario describes it, neither better nor worse.
    // The queue of a slow link has no bound. Δ stops growing, so that a deadline can be reached.
    if scenario.gst == .never {
      let queueing = min(extra, scenario.duration * RunEnd.certainStall)
      longer.delta = max(
        scenario.linkDelay(at: .max), written.limitsBandwidth ? queueing : Ticks(1))
    }
    guard schema.implements.contains(.deadline) else { return (try longer.validated(), nil) }
    // The system's own deadline counts, but not with the other delays and timeouts of `calm`.
    let own = strategy == .calm ? nil : try? longer.validated()
    if let own, let deadline = own.liveness?.within, deadline < extra { return (own, deadline) }
    // A run that ends before the deadline only shows what is pending.
    longer.liveness?.chosenDeadline = extra
    return (try longer.validated(), own?.liveness?.within ?? declared)
  }

  /// A time that no continuation of a calm run reaches, apart from its extension.
  static func unreachedTime(of scenario: Scenario, _ schema: SystemSchema) -> Ticks {
    let (scale, deadline) = (
      scenario.timeScale(countingFaults: false), scenario.declaredDeadline(schema)
    )
    let longest = RunEnd.lengths.filter { $0 >= RunEnd.certainStall }.map { scale * $0 }
    return (longest.first { $0 > deadline ?? .zero } ?? longest[longest.count - 1]) * 2
  }
}

extension HuntedRun {
  /// Whether a shorter run awaits the same obligation, and has already drained its backlog.
  fileprivate func hasSameStall(as shorter: Self, of property: String) -> Bool {
    let time = shorter.record?.virtualUs ?? 0
    guard let own = result(of: property), let other = shorter.result(of: property) else {
      return false
    }
    return own.pendingSince == other.pendingSince
      && !own.backlog.isDraining(since: other.backlog, runLength: time)
  }
}

extension Scenario {
  /// Whether it has a partition that nothing ends.
  var staysPartitioned: Bool {
    liveness == nil && gst == .never
      && partitionRules.contains { $0.kind != .flapping && $0.partition.until == .never }
  }

  /// GST, or the last fault of a node if that is later; nil if that time is not within the run.
  var gstAfterFaults: Ticks? {
    guard crashes.allSatisfy({ $0.every == .never }) else { return nil }
    let outages =
      (crashes + pauses).map { $0.until == .never ? $0.from : $0.until } + triggers.map(\.until)
    let times = [gst] + outages + faultPlan.stores.map(\.until) + clocks.map(\.value.from)
    return times.max().flatMap { $0 <= duration ? $0 : nil }
  }

  /// Adds time at the end, without more load from the open loops.
  mutating func lengthen(by extra: Ticks) {
    duration = duration + extra
    for (group, path) in zip(clientGroups, clientGroupPaths)
    where group.count > 0 && group.load.model == .open {
      self[keyPath: path].load.drainTime = (self[keyPath: path].load.drainTime ?? .zero) + extra
    }
  }

  /// Lets those loads go on again that had no end before ``lengthen(by:)``.
  mutating func keepEndlessLoads(of original: Scenario) {
    for (group, path) in zip(original.clientGroups, original.clientGroupPaths)
    where group.load.drainTime == nil && group.load.commands == nil {
      self[keyPath: path].load.drainTime = nil
    }
  }

  /// Whether it checks a formula like `G F p`, which may hold only as long as requests come.
  func needsItsLoad(_ demands: [String: ProgressDemand]) -> Bool {
    properties.contains { demands[$0]?.isEndless == true }
  }

  /// Removes time at the end. Returns nil if that would also remove load from an open loop.
  func shortened(to end: Ticks) -> Scenario? {
    var shorter = self
    shorter.duration = end
    for (group, path) in zip(clientGroups, clientGroupPaths)
    where group.count > 0 && group.load.model == .open {
      guard let drainTime = group.load.drainTime, drainTime >= duration - end else { return nil }
      shorter[keyPath: path].load.drainTime = drainTime - (duration - end)
    }
    return shorter
  }

  /// Returns the scenario whose duration includes this time of the simulator's own extension.
  func lasting(until time: Ticks) -> Scenario {
    guard time > duration else { return self }
    var longer = self
    longer.lengthen(by: time - duration + Ticks(1))
    longer.keepEndlessLoads(of: self)
    return (try? longer.validated()) ?? self
  }

  /// The time within which the scenario or its system promises progress after the faults.
  fileprivate func declaredDeadline(_ schema: SystemSchema) -> Ticks? {
    schema.implements.contains(.deadline) ? liveness?.within ?? schema.progressBound(self) : nil
  }

  var limitsBandwidth: Bool {
    !bandwidth.isEmpty || links.contains { $0.bytesPerSecond ?? 0 > 0 }
  }
}
