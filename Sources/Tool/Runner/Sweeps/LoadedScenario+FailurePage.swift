import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

extension LoadedScenario {
  /// The most steps on the page of `run`. Tracing is slow, and a failing run must end soon.
  package static let maxQuickSteps = 300
  /// The number of each node's last inputs of each type that show what it keeps doing in a stall.
  private static let stepsOfHabit = 6
  /// The number of steps after the end of progress that still belong to a stall's story.
  private static let stepsAfterProgress: UInt64 = 40

  /// Returns the page of the failure that a summary of this report shows; nil if there is none.
  package func failurePage(of report: RunReport) -> FailurePage? {
    guard let item = report.explainedCase, report.childFailure == nil, !report.isInterrupted,
      let scenarioCase = cases.first(where: { $0.name == item.name })
    else { return nil }
    let isShrunk = scenarioCase.scenario.schedule != nil
    return failurePage(
      scenarioCase, item, maxSteps: isShrunk ? Whiteboard.maxEvents : Self.maxQuickSteps)
  }

  /// Returns the page of the case's most important violation or stall; nil if there is none, or if
  /// it comes too late or does not repeat.
  ///
  /// Of a run with more than `maxSteps` steps, it keeps the last steps of the violation's causal
  /// past, or those around the end of progress and at the end of the run.
  package func failurePage(_ scenarioCase: ScenarioCase, _ item: CaseReport, maxSteps: Int)
    -> FailurePage?
  {
    guard let property = item.mainFailure, let seed = property.firstSeed else { return nil }
    var request = makeTraceRequest(scenarioCase, seed: seed, property.name)
    request.cutsKnownHangsShort = true
    let violation = property.result.violation
    if violation != nil { request.goal = .knownViolation }
    var stall = Stall(property.result)
    request.findsLastNewFacts = stall != nil
    guard let first = try? runUpToTrap(scenarioCase, request).outcome, let journal = first.journal,
      first.record.properties.first?.result.violation?.step == violation?.step,
      let scenario = try? scenarioCase.samplingRandomFields(seed: seed).scenario
    else { return nil }
    let name = hasSingleCase ? "" : ", case \(scenarioCase.name)"
    let subject = "\(scenario.name)\(name), seed \(seed)"
    if let run = first.narration {
      let note =
        "The replicas agree, so each step is one event. '--trace text' prints their messages."
      return FailurePage(
        property, of: item, subject: subject, events: run.events, omission: note,
        violatingSteps: run.violatingSteps)
    }
    if request.keptEvents == nil {
      var page = FailurePage(
        property, of: item, subject: subject, events: first.captured, omission: "")
      page.isLog = true
      return page
    }
    let cast = Cast(scenario, system(of: scenario).variant(for: scenario).schema)
    stall?.advance(in: first, until: violation?.microseconds)
    stall?.divide(first, types: cast.messageTypes, stepsAfterProgress: Self.stepsAfterProgress)
    stall?.down = Set(journal.nodesDown(after: violation?.step ?? .max).map(scenario.name))
    var (kept, omission) = Self.keptEvents(of: journal, violation, stall, atMost: maxSteps)
    request.keptEvents = kept
    request.keepsValues = true
    guard let events = try? runUpToTrap(scenarioCase, request).outcome.captured else { return nil }
    if !omission.isEmpty {
      omission = "The run has more than \(commas: maxSteps) steps, so this page keeps \(omission)."
      if maxSteps < Self.maxTracedSteps { omission += " The page of 'replay' keeps more." }
    }
    var page = FailurePage(
      property, of: item, subject: subject, events: events, omission: omission, stall: stall)
    page.isShort = !omission.isEmpty && maxSteps < Self.maxTracedSteps
    // In a shrunk run every step matters. Of another, only the end is likely to.
    page.drawWhiteboard(cast, stall: stall, height: scenario.schedule == nil ? 20 : 34)
    return page
  }

  /// Chooses the events of a page, and says which they are unless they are all.
  private static func keptEvents(
    of journal: RunJournal, _ violation: Violation?, _ stall: Stall?, atMost count: Int
  ) -> (events: [UInt64], omission: String) {
    let end = violation?.step ?? journal.history.count
    let limit = UInt64(count)
    if end <= limit { return (Array(1..<end + 1), "") }
    if let violation, stall == nil {
      let past = CausalPast.eventsToTrace(journal.history, violation, atMost: count)
      let part = past.older > 0 ? "the last \(commas: limit) steps of " : ""
      return (past.events, part + "the violation's causal past")
    }
    let last = min(max(min(stall?.endOfStory ?? end, end) + limit / 8, limit), end)
    let later = journal.steps.filter { $0.event > last && $0.event <= end }
    let habits = Dictionary(grouping: later) { [$0.step.nodeNumber, $0.step.typeNumber] }.values
      .flatMap { $0.suffix(stepsOfHabit) }.map(\.event).sorted()
    return (
      Array(last - limit + 1...last) + habits,
      "the steps \(commas: last - limit + 1) to \(commas: last), and the last ones of each node"
    )
  }
}

extension Cast {
  fileprivate init(_ scenario: Scenario, _ schema: SystemSchema) {
    self.init()
    servers = scenario.serverNodes.map(scenario.name)
    byzantine = scenario.faultPlan.byzantine.map(scenario.name)
    quorum = scenario.cluster.quorum
    messageTypes = schema.messages
    for fault in scenario.faults {
      guard case .clock(let skew, let drift) = fault.effect else { continue }
      let offset = "\(durationText(Ticks(skew.magnitude))) \(skew < 0 ? "behind" : "ahead")"
      let errors = (skew == 0 ? [] : [offset]) + (drift == 0 ? [] : [drift < 0 ? "slow" : "fast"])
      conditions += fault.nodes.map {
        (scenario.name(of: $0), "has a clock that is " + errors.joined(separator: " and "))
      }
    }
  }
}

extension RunJournal {
  fileprivate func nodesDown(after event: UInt64) -> NodeSet {
    steps.prefix { $0.event <= event }.reduce(NodeSet()) { down, entry in
      switch entry.step.action {
      case .crash(let node): down.union([node])
      case .restart(let node): down.subtracting([node])
      default: down
      }
    }
  }
}

extension Stall {
  /// - Parameter deadline: The time of the violation; nil if the wait lasts to the run's end.
  fileprivate mutating func advance(in run: RunOutcome, until deadline: UInt64?) {
    let steps = run.journal?.steps ?? []
    func time(_ entry: RunJournal.Entry?) -> UInt64 { entry?.step.at?.microseconds ?? 0 }
    let start = time(steps.last { $0.event <= step })
    let delivery = steps.last { if case .deliver = $0.step.action { true } else { false } }
    // If the whole run has led towards the goal, its progress counts until it falls quiet.
    let end = run.record.ending == .quiet && start == 0 ? .max : deadline ?? time(steps.last)
    advance(
      toLastOf: run.lastNewFacts, or: delivery.map { ($0.event, time($0)) }, wait: (start, end))
  }

  /// Divides the run into the story that leads to the stall, and a tail that shows how it goes on.
  fileprivate mutating func divide(
    _ run: RunOutcome, types labels: [String], stepsAfterProgress: UInt64
  ) {
    let steps = run.journal?.steps ?? []
    func time(_ entry: RunJournal.Entry?) -> UInt64 { entry?.step.at?.microseconds ?? 0 }
    let lastFault = steps.last { entry in
      switch entry.step.action {
      case .heal, .crash, .restart: true
      default: false
      }
    }
    isQuiet = run.record.ending == .quiet
    let last = max(step, lastFault?.event ?? 0)
    let isLong = run.journal?.history.count ?? 0 > last + 2 * stepsAfterProgress
    if isLong { endOfStory = last + stepsAfterProgress }
    let start = time(steps.last { $0.event <= (isLong ? endOfStory : last) })
    let end = time(steps.last)
    if isLong || !isQuiet && start < end { tailStart = end - (end - start) / 2 }
    var lastArrivals: [UInt8: UInt64] = [:]
    for entry in steps {
      if case .deliver(let label, _, _, _) = entry.step.action { lastArrivals[label] = time(entry) }
    }
    types = lastArrivals.keys.sorted().map { labels[Int($0)] }
    lateTypes = lastArrivals.filter { $1 >= tailStart }.keys.sorted().map { labels[Int($0)] }
  }
}
