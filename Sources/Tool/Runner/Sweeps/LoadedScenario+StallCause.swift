import Host
package import NocturneKit
package import Outcomes
import Reporting

extension LoadedScenario {
  /// A stuck node may poll for ever, so a repeated run needs a limit.
  private static let maxRepeatedEvents: UInt64 = 500_000

  /// Leaves a stall undecided if a longer run gets over it. The duration is then a
  /// limit like any other.
  ///
  /// - Parameter confirmed: The properties that stall in a longer run too. They are not tried
  ///   again, because the case has failed, and a stuck node may poll for ever.
  package func doubtStalls(
    in record: inout RunRecord, of scenarioCase: ScenarioCase, confirmed: inout Set<String>
  ) {
    let scenario = scenarioCase.scenario
    guard record.ending == .duration else { return }
    record.doubtLateSettling(in: scenario)
    // The scenario's own limits may have cut the simulator's extension short.
    let maxEvents = max(Self.maxRepeatedEvents, record.events * 5)
    for (index, property) in record.properties.enumerated()
    where property.result.verdict == .presumablyViolated && !confirmed.contains(property.name) {
      let longer = repeatLonger(property, of: record, scenarioCase, atMost: maxEvents)
      let (later, ending) = (longer.result, longer.ending)
      if let doubt = longer.doubt(about: property.name, in: record, of: scenario)
        ?? doubtAboutLoss(
          property.name, after: longer, scenarioCase, record.seed, atMost: maxEvents)
      {
        record.properties[index].result = MonitorResult(.inconclusive, obligation: doubt)
        continue
      }
      confirmed.insert(property.name)
      // The oldest obligation may only have been slow.
      if let stuck = later, let since = stuck.pendingSince, since <= record.virtualUs,
        since != property.result.pendingSince || stuck.hasMovedOn(from: property.result),
        stuck.verdict == .presumablyViolated
      {
        record.properties[index].result = stuck
      }
      if let later {
        // The repeat knows best which value flaps: that of the run itself may have settled.
        let hasSettled = property.result.unsettledBindings.map {
          later.obligation?.hasPrefix($0) == false
        }
        if later.verdict == .presumablyViolated,
          later.unsettledBindings != nil || hasSettled == true
        {
          record.properties[index].result.obligation = later.obligation
        }
        let own = record.properties[index].result
        let blamesAnother = later.hasMovedOn(from: own) || later.settledCount < own.settledCount
        let isOther = blamesAnother && later.obligation != own.obligation
        let detail = isOther ? ", where \(later.obligation ?? "")" : ""
        record.properties[index].result.obligation?.append(
          "; it also fails in a repeat of \(longer.length)" + detail)
      }
      if ending == .eventLimit {
        record.properties[index].result.obligation?.append(
          "; a longer run stopped at \(maxEvents) events, so raise 'duration' if the system "
            + "is only slow"
        )
      }
      record.properties[index].result.obligation?.append(longer.slowInput?.caveat ?? "")
    }
  }

  private func doubtAboutLoss(
    _ name: String, after longer: LongerRuns, _ scenarioCase: ScenarioCase, _ seed: UInt64,
    atMost maxEvents: UInt64
  ) -> String? {
    guard let stalled = longer.scenario, let test = RandomLossTest(longer.result, in: stalled)
    else { return nil }
    let run = repeatRun(scenarioCase, seed, name, "with an end to the loss", atMost: maxEvents) {
      $0 = test.scenario
    }
    return test.doubt(about: name, after: run)
  }

  /// The outcome of repeating a stalled run with longer durations.
  private struct LongerRuns {
    /// The result of the longest one that no limit has ended.
    var result: MonitorResult?
    /// The virtual time of that run.
    var length = Ticks.zero
    /// Its scenario; nil if it has come to rest, because nothing can help then.
    var scenario: Scenario?
    /// An input for which that run was too short.
    var slowInput: Horizon.PendingInput?
    /// Whether that run has met the oldest obligation of the one before it, or drains its backlog.
    var isMoving = false
    var ending: RunRecord.EndReason?
    /// The length of the first one that has made progress, in durations.
    var sufficientTimes: UInt64?
    /// Whether a time bound can replace the formula's eventuality.
    var allowsDeadline = true

    /// The reason why these runs leave the stall undecided; nil if they confirm it.
    func doubt(about name: String, in record: RunRecord, of scenario: Scenario) -> String? {
      let deadline = allowsDeadline ? ", or state a deadline, as in 'F[<=1s]'" : ""
      if let sufficientTimes {
        let isLimited =
          scenario.limits.events < max(maxRepeatedEvents, record.events * 5)
          || scenario.limits.virtualTime != .never
        let fields = isLimited ? "'limits' and " : ""
        return "the run is too short: \(name) makes progress in a repeat of \(sufficientTimes) "
          + "times the duration; raise \(fields)'duration'\(deadline)"
      }
      if isMoving {
        return "the run is too short: a longer one meets old obligations of "
          + "\(name), but not yet all; raise 'duration'\(deadline)"
      }
      if Interrupt.isRequested { return "an interrupt ends the longer run that would decide" }
      if result == nil, ending == .memoryLimit {
        return "'limits.memory' ends the longer run that would decide"
      }
      let scale = scenario.timeScale(after: record)
      guard ending?.limit != nil, scale > max(length, scenario.duration * 2) else { return nil }
      return "the run is too short: a fault or a delay takes \(scale), and a limit ends the "
        + "repeats before that; raise 'duration'"
    }
  }

  private func repeatLonger(
    _ stall: PropertyRunResult, of record: RunRecord, _ scenarioCase: ScenarioCase,
    atMost maxEvents: UInt64
  ) -> LongerRuns {
    let scenario = scenarioCase.scenario
    // A fault or a delay that is longer than the run must get its time too.
    var scale = scenario.timeScale(after: record)
    let demand = system(of: scenario).variant(for: scenario).demand(scenario, stall.name)
    var (found, canRunLongest) = (LongerRuns(allowsDeadline: !demand.isEndless), false)
    found.slowInput = record.slowInput
    // Two cheap repeats count in durations, and the others in time scales.
    var repeats = [2, RunEnd.shortestStall].map { (length: $0, isScaled: false) }
    repeats += [2, RunEnd.shortestStall, RunEnd.certainStall].map { (length: $0, isScaled: true) }
    var lastTimes: UInt64 = 0
    while let next = repeats.first, next.length < RunEnd.certainStall || canRunLongest {
      repeats.removeFirst()
      let (duration, before) = (max(record.virtualUs, 1), found.result ?? stall.result)
      let scaled = next.isScaled ? (scale * next.length).microseconds / duration : 0
      if max(scaled, next.length) <= lastTimes { continue }
      let times = max(scaled, next.length, before.startOfStall / duration + 1)
      lastTimes = times
      let form = "\(times) times as long"
      var longer = scenario
      let run = repeatRun(scenarioCase, record.seed, stall.name, form, atMost: maxEvents) {
        $0 = $0.lasting(until: $0.duration * times)
        ($0.limits.events, $0.limits.virtualTime) = (maxEvents, .never)
        longer = $0
      }
      found.ending = run?.ending
      let later = run?.properties.first { $0.name == stall.name }
      // A repeat stops at a violation, and reports that as the event limit.
      if let violation = later?.result.violation {
        return LongerRuns(result: later?.result, length: Ticks(violation.microseconds))
      }
      guard let run, run.ending.limit == nil else { break }
      if !next.isScaled {
        scale = max(scale, run.timeScale)
      } else if repeats.isEmpty, let slower = run.timeScale(beyond: scale) {
        (scale, repeats) = (slower, [next])
      }
      let now = run.ending == .duration ? later?.result : nil
      let hasMovedOn = now?.hasMovedOn(from: before) == true
      found.isMoving = now?.isMoving(since: before, runLength: record.virtualUs) == true
      canRunLongest = found.isMoving || run.ending == .duration && run.events * 4 <= maxEvents
      (found.result, found.slowInput) = (later?.result, run.slowInput)
      found.length = Ticks(record.virtualUs) * times
      found.scenario = run.ending == .duration ? longer : nil
      // A system that never rests has new obligations by then. See `ProgressDemand.decide`.
      let awaitsOnlyNew = hasMovedOn && found.result?.pendingSince ?? 0 > record.virtualUs
      if awaitsOnlyNew && !demand.isEndless || run.hasMadeProgress(later) {
        found.sufficientTimes = times
        break
      }
    }
    return found
  }

  /// Repeats a seed with a change. Returns nil if that fails.
  private func repeatRun(
    _ scenarioCase: ScenarioCase, _ seed: UInt64, _ property: String, _ form: String,
    atMost maxEvents: UInt64 = maxRepeatedEvents, _ edit: (inout Scenario) -> Void
  ) -> RunRecord? {
    guard var changed = try? scenarioCase.samplingRandomFields(seed: seed).scenario else {
      return nil
    }
    edit(&changed)
    changed.check = nil
    var request = RunRequest(seed: seed, crypto: cryptoMode(of: changed))
    (request.property, request.maxEvents) = (property, maxEvents)
    guard !Interrupt.isRequested, let changed = try? changed.validated() else { return nil }
    let outcome = Traps.runUnlessKnownToTrap(
      "\(replayCommand(scenarioCase, seed: seed))  # \(form)"
    ) {
      try? system(of: changed).run(changed, request)
    }
    return outcome??.record
  }

  /// Names the assumption that a stall may lack, and the line that states it.
  ///
  /// It repeats the run on reliable links, and then without its dead nodes.
  ///
  /// - Returns: Nil if the property is not about progress, or fails in those runs too.
  func causeOfStall(_ property: String, in scenarioCase: ScenarioCase, seed: UInt64) -> String? {
    guard let scenario = try? scenarioCase.samplingRandomFields(seed: seed).scenario,
      scenario.schedule == nil
    else { return nil }
    let demand = system(of: scenario).variant(for: scenario).demand(scenario, property)
    guard demand.isLiveness else { return nil }
    func passingRun(_ form: String, _ edit: (inout Scenario) -> Void) -> RunRecord? {
      let run = repeatRun(scenarioCase, seed, property, form, edit)
      return run?.hasMadeProgress(run?.properties.first) == true ? run : nil
    }
    // A byte stream resends by itself, so reliable links would only change its timing.
    if scenario.faultModel.links == .fairLossy, scenario.canLoseMessages,
      let run = passingRun("reliable", { $0.makeLinksReliable() }),
      !run.messages.byType.contains(where: { $0.label == "TCP_DATA" })
    {
      return "On reliable links this run makes progress, so the stall needs a lost message. "
        + FaultScope.reliableLinksHint
    }
    let dead = NodeSet(scenario.crashes.filter { $0.until == .never }.flatMap(\.nodes))
    guard let group = scenario.groups.first(where: { dead.contains(where: $0.nodes.contains) }),
      passingRun("alive", { $0.removeDeaths() }) != nil
    else { return nil }
    let names = dead.prefix(4).map(scenario.name).joined(separator: " and ")
    let excuse = group.role == .clients ? "abandoned(request: r)" : "crashed(node: r)"
    let hasExcuse = group.role == .clients ? demand.namesAbandoned : demand.namesCrashed
    let field =
      switch group.role {
      case .replicas: "replicas: {dead: 0}"
      case .clients: "clients: {dead: 0}"
      default: "others: {\(group.plural): {dead: 0}}"
      }
    let hint = "If the stall is no bug, a formula can excuse it by '\(excuse)'. "
    return "This run makes progress without the death of \(names). "
      + (hasExcuse ? "" : hint)
      + "If no \(group.singular) may die, write 'assumes: {\(field)}'."
  }
}

extension RunRecord {
  /// Leaves `F G p` undecided where a hunt would continue: a slow timer may break p once more.
  fileprivate mutating func doubtLateSettling(in scenario: Scenario) {
    guard let input = measured.horizons.firstPendingInput else { return }
    let time = settlingTime(of: scenario)
    for (index, property) in properties.enumerated()
    where [.holds, .presumablyHolds].contains(property.result.verdict)
      && property.result.lastOutage > time
    {
      let reason =
        "the run is too short: \(property.name) is unmet for a while as late as "
        + "\(Ticks(property.result.lastOutage)), and may be so again; raise 'duration'"
      properties[index].result = MonitorResult(.inconclusive, obligation: reason + input.caveat)
    }
  }

  /// After the whole duration, `inconclusive` means that a limit has cut only the extension.
  func hasMadeProgress(_ property: PropertyRunResult?) -> Bool {
    let verdict = property?.result.verdict
    return [.holds, .presumablyHolds].contains(verdict)
      || verdict == .inconclusive && ending == .duration
  }
}

extension FaultScope {
  static let reliableLinksHint =
    "If the protocol need not resend, write 'assumes: {links: reliable}'."
}

extension Scenario {
  fileprivate var canLoseMessages: Bool {
    hasLossyLinks || !partitions.isEmpty || !faultPlan.rounds.isEmpty
      || triggers.contains { $0.fault == .isolate }
  }

  fileprivate mutating func makeLinksReliable() {
    // The other faults stay, even those that reliable links forbid.
    (faultModel.links, cluster.isUnsafe) = (.reliable, true)
    for index in linkRules.indices { linkRules[index].value.loss = nil }
  }
}
