import NocturneKit
import Outcomes
import Reporting

/// Lets a run go on after its faults, to see whether the system is stuck or only slow.
///
/// The longer run repeats the first one, because the seed and the faults are the same.
struct Continuation {
  typealias Run = HuntedCase.Run

  /// How long the run goes on in each attempt, as a multiple of its `timeScale`. Timeouts back
  /// off under faults, so a correct system can need several times the duration.
  static let lengths: [UInt64] = [2, 8, 32]
  /// Further attempts, if a deadline of the pending formulas or of the system has not yet passed.
  private static let lengthsUntilDeadline: [UInt64] = [256, 4_096]
  /// A run that an event limit ends sooner than this proves nothing.
  static let shortestToReport: UInt64 = 8

  /// The scenario before the hunt has added faults.
  let written: Scenario
  let schema: SystemSchema
  let strategy: HuntStrategy
  /// Whether progress is due only after the added faults have ended.
  var endsFaults = false
  let progress: ProgressDemands
  let simulate: (Scenario) -> Run

  /// Runs a scenario, and continues it while a property is pending.
  func run(_ scenario: Scenario) -> Run {
    var run = simulate(scenario)
    guard run.violations.isEmpty else { return run }
    guard let record = run.record, record.ending == .eventLimit else {
      let awaitsHealing =
        scenario.liveness == nil && !progress.awaitingHealing(in: run.record).isEmpty
      if !run.pending.isEmpty, !(awaitsHealing && endsFaults) {
        run = continuing(scenario, after: run, addsPhase: endsFaults)
      }
      guard awaitsHealing, run.violations.isEmpty, !run.isCutShort else { return run }
      return continuing(scenario, after: run, addsPhase: true)
    }
    // A stuck node may poll until the limit, which hides what is pending. A shorter run shows it.
    var shorter = scenario
    shorter.duration = Ticks(record.virtualUs / 4)
    guard scenario.duration == written.duration, shorter.duration * 8 >= written.duration,
      let shorter = try? shorter.validated()
    else { return run }
    let early = simulate(shorter)
    if early.pending.isEmpty { return run }
    let later = continuing(shorter, after: early, addsPhase: endsFaults)
    (run.violations, run.pending, run.isCutShort) = (
      later.violations, later.pending, later.isCutShort
    )
    return run
  }

  /// - Parameter addsPhase: Whether a scenario without a liveness phase gets one.
  private func continuing(_ scenario: Scenario, after first: Run, addsPhase: Bool) -> Run {
    var run = first
    // Progress was due within the scenario's duration. That counts unless a longer run refutes it.
    var stalls = scenario.liveness != nil || strategy == .seeds ? first.stalls : []
    let scale = scenario.timeScale(countingFaults: !endsFaults, after: first.record)
    // If the hunt has added no fault, the scenario's own take their whole time.
    let endOfFaults = endsFaults ? scenario.duration : scale
    let healing = addsPhase && scenario.liveness == nil ? endOfFaults : nil
    var isBeforeDeadline = false
    /// False for a property whose own deadline, or that of the system, has not passed.
    func isDue(_ stall: HuntReport.Violation) -> Bool {
      !isBeforeDeadline
        && (stall.verdict != .presumablyViolated || !progress.timeBound.contains(stall.property))
    }
    for length in Self.lengths + Self.lengthsUntilDeadline {
      if !Self.lengths.contains(length), stalls.isEmpty || stalls.contains(where: isDue) { break }
      let extra = scale * length
      guard extra.microseconds < Sampler.maxDuration / 2,
        let (longer, deadline) = try? extending(scenario, by: extra, healingAt: healing)
      else {
        // No run can be long enough.
        if scale > scenario.duration, !addsPhase { isBeforeDeadline = true }
        break
      }
      var later = simulate(longer)
      run.isCutShort = later.record?.ending.limit != nil && later.violations.isEmpty
      if run.isCutShort {
        if length <= Self.shortestToReport { stalls = [] }
        if run.pending.isEmpty { run.pending = progress.awaitingHealing(in: first.record) }
        break
      }
      // A system that never rests always has some young obligation.
      later.pending.removeAll {
        $0.since > longer.duration.microseconds - extra.microseconds / 2
          && !progress.persistent.contains($0.violation.property)
      }
      later.isContinued = first.isContinued || !first.pending.isEmpty
      if later.pending.isEmpty, later.violations.isEmpty || later.record == nil { return later }
      if !later.violations.isEmpty, healing == nil || !mayBeLate(later, longer) { return later }
      // The deadline of an added phase may grow with the run, so a longer run may still meet it.
      guard length >= Self.shortestToReport else { continue }
      stalls = later.violations + later.stalls
      isBeforeDeadline = deadline.map { $0 >= extra } ?? false
    }
    if stalls.contains(where: isDue) {
      (run.violations, run.pending) = (stalls.filter(isDue), [])
    } else if !stalls.isEmpty {
      (run.pending, run.isCutShort) = (stalls.map { ($0, 0) }, true)
    }
    return run
  }

  /// Whether all violations of a run come when the deadline of its liveness phase has passed.
  private func mayBeLate(_ run: Run, _ scenario: Scenario) -> Bool {
    guard schema.implements.contains(.deadline), let phase = scenario.liveness else { return false }
    let deadline = ((phase.after ?? .zero) + phase.within).microseconds
    return run.violations.allSatisfy { violation in
      let result = run.record?.properties.first { $0.name == violation.property }?.result
      return result?.violation?.microseconds ?? 0 >= deadline
    }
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
    longer.limits.events = min(written.limits.events, scenario.limits.events * 10)
    let declared = (scenario.liveness == nil ? written : scenario).declaredDeadline(schema)
    guard let healing else { return (try longer.validated(), declared) }
    var phase = LivenessSettings()
    // A server that the scenario itself stops for good stays down, if a quorum is left.
    let stopped = (written.crashes + written.pauses).filter { $0.until == .never }
    phase.chosenCore = stopped.reduce(scenario.serverNodes) { $0.subtracting($1.nodes) }
    phase.after = healing
    longer.liveness = phase
    // The network becomes as good as the scenario describes it, neither better nor worse.
    // The queue of a slow link has no bound. Δ stops growing, so that a deadline can be reached.
    if scenario.gst == .never {
      let queueing = min(extra, scenario.duration * (Self.lengths.last ?? 1))
      longer.delta = max(written.linkDelay(at: .max), written.limitsBandwidth ? queueing : Ticks(1))
    }
    guard schema.implements.contains(.deadline) else { return (try longer.validated(), nil) }
    // The system's own deadline counts, but not with the other delays and timeouts of `calm`.
    let own = strategy == .calm ? nil : try? longer.validated()
    if let own, let deadline = own.liveness?.within, deadline < extra { return (own, deadline) }
    // A run that ends before the deadline only shows what is pending.
    longer.liveness?.chosenDeadline = extra
    return (try longer.validated(), own?.liveness?.within ?? declared)
  }

  /// A time that no continuation of a calm run reaches.
  static func unreachedTime(of scenario: Scenario, _ schema: SystemSchema) -> Ticks {
    let (scale, deadline) = (
      scenario.timeScale(countingFaults: false), scenario.declaredDeadline(schema)
    )
    let longest = (lengths.suffix(1) + lengthsUntilDeadline).map { scale * $0 }
    return (longest.first { $0 > deadline ?? .zero } ?? longest[longest.count - 1]) * 2
  }
}

/// The properties of a scenario that demand progress.
struct ProgressDemands: Sendable {
  /// The properties like `F G p`. A young obligation is no excuse for them: it may be flapping.
  let persistent: [String]
  /// The properties with a time bound of their own, such as `F[<=1s] p`.
  let timeBound: [String]
  /// The properties that `expect:` allows to stay pending.
  let excused: [String]
  private let liveness: [String]
  /// Whether a formula of the scenario or of a child process uses `healed`.
  private let namesHealing: Bool
  /// Whether the properties of a Swift system may use it.
  private let mayUseHealing: Bool

  init(_ scenario: Scenario, _ system: SystemEntry) {
    persistent = scenario.properties.filter { system.demand(scenario, $0).isPersistence }
    liveness = scenario.properties.filter { system.demand(scenario, $0).isLiveness }
    timeBound = scenario.properties.filter { system.demand(scenario, $0).hasOwnDeadline }
    excused = scenario.properties.filter { scenario.allows(.presumablyViolated, for: $0) }
    let formulas = scenario.settings.filter { $0.name.hasPrefix("formulas.") }.map(\.value)
    let hello = system.schema.hello
    namesHealing = (formulas + [String(decoding: hello, as: UTF8.self)]).contains {
      $0.contains("healed")
    }
    mayUseHealing = hello.isEmpty && system.schema.facts?.propositionIndex(of: "healed") != nil
  }

  /// The properties that need a liveness phase before anything is due. They are vacuous without
  /// one, and not pending.
  func awaitingHealing(in record: RunRecord?) -> [(violation: HuntReport.Violation, since: UInt64)]
  {
    let idle = (record?.properties ?? []).filter {
      liveness.contains($0.name) && $0.result.verdict == .vacuous
    }
    guard namesHealing || mayUseHealing && idle.count == liveness.count else { return [] }
    return idle.map {
      (.init(property: $0.name, verdict: .presumablyViolated, explanation: "", scenario: nil), 0)
    }
  }
}

extension Scenario {
  /// Adds time at the end, without more load from the open loops.
  mutating func lengthen(by extra: Ticks) {
    duration = duration + extra
    for (group, path) in zip(clientGroups, clientGroupPaths)
    where group.count > 0 && group.load.model == .open {
      self[keyPath: path].load.drainTime = (self[keyPath: path].load.drainTime ?? .zero) + extra
    }
  }

  /// The time that a correct system may need: the duration, or a longer delay, cost or fault.
  ///
  /// - Parameters:
  ///   - countingFaults: False if a liveness phase will end the faults.
  ///   - record: A run, whose messages show how long a slow link takes.
  func timeScale(countingFaults: Bool = true, after record: RunRecord? = nil) -> Ticks {
    let storeFaults = stores.flatMap(\.value.faults)
    // The longest delay of a heavy tail would be years.
    let rare = UInt64.max - .max / 1_000
    var times = [duration, gst, linkDelay(at: rare)] + links.compactMap(\.reorder?.by)
    times += stores.map { Ticks($0.value.delay.sampler.quantile(at: rare)) } + storeFaults.map(\.by)
    times += (costs + classes.flatMap(\.value.costs)).map { Ticks($0.value.nanoseconds / 1_000) }
    let rates = links.map(\.bytesPerSecond) + bandwidth.flatMap { [$0.incoming, $0.outgoing] }
    if let slowest = rates.compactMap(\.self).filter({ $0 > 0 }).min() {
      let sizes = record?.messages.byType.map { $0.bytes / max($0.sent, 1) } ?? []
      times += sizes.map { Ticks.seconds(1) * ($0 / slowest) }
    }
    if countingFaults, liveness == nil {
      let ends: [[Ticks]] = [
        partitions.map(\.until), crashes.map(\.until), pauses.map(\.until), links.map(\.until),
        byzantine.map(\.until), storeFaults.map(\.until), clocks.map(\.value.from),
      ]
      times += ends.joined()
      for trigger in triggers { times.append(duration + trigger.delay + trigger.duration) }
      for case .flapping(let closed, let open) in partitions.map(\.shape) {
        times.append(closed + open)
      }
    }
    return times.filter { $0 != .never }.max() ?? duration
  }

  /// The time within which the scenario or its system promises progress after the faults.
  fileprivate func declaredDeadline(_ schema: SystemSchema) -> Ticks? {
    schema.implements.contains(.deadline) ? liveness?.within ?? schema.progressBound(self) : nil
  }

  var limitsBandwidth: Bool {
    !bandwidth.isEmpty || links.contains { $0.bytesPerSecond ?? 0 > 0 }
  }

  /// A quantile of the slowest link's delay.
  fileprivate func linkDelay(at quantile: UInt64) -> Ticks {
    let parts = [\LinkRule.delay, \.jitter, \.relay].map { path in
      links.compactMap { $0[keyPath: path]?.sampler.quantile(at: quantile) }.max() ?? 0
    }
    return parts.reduce(.zero) { $0 + Ticks($1) }
  }
}
