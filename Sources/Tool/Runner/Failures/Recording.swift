import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

/// A failing seed, recorded for its causal history, its page and its trace.
///
/// The seed runs twice. The first run notes the causes of all events, and keeps a short trace.
/// Those causes decide which steps the second run describes.
struct Recording {
  /// Violations after this step are not recorded, because that takes too much memory.
  private static let maxStep: UInt64 = 500_000
  /// The number of steps after the end of progress that still belong to a stall's story.
  private static let stepsAfterProgress: UInt64 = 40

  /// The events of the window that was asked for, as far as the first run has got.
  let trace: [TraceEntry]
  private let input: LoadedScenario
  private let scenarioCase: ScenarioCase
  private let scenario: Scenario
  private let property: PropertySummary
  /// The settings that both runs share.
  private let request: RunRequest
  private let first: RunOutcome
  /// The result of the second run, if that has had the steps of a page.
  private var described: (maxSteps: Int, events: [TraceEntry])?

  /// Makes the first run.
  ///
  /// - Parameter base: Has the seed, and the means to stop a run.
  init(
    _ property: PropertySummary, in scenarioCase: ScenarioCase, of input: LoadedScenario,
    _ base: RunRequest, window: Range<UInt64>?
  ) throws(RunFailure) {
    var request: RunRequest = base
    request.captured = 1..<Self.maxStep
    request.maxEvents = Self.maxStep - 1
    request.property = property.name
    request.isJournalled = true
    request.cutsKnownHangsShort = true
    if property.result.violation != nil { request.goal = .knownViolation }
    self.request = request
    self.input = input
    self.scenarioCase = scenarioCase
    self.property = property
    scenario =
      (try? scenarioCase.samplingRandomFields(seed: base.seed).scenario) ?? scenarioCase.scenario
    request.findsLastNewFacts = Stall(property.result) != nil
    request.listsWaitingTasks = request.findsLastNewFacts
    // The logs of whole servers say more than their packets, and need every event.
    request.keptEvents = scenario.roles.isEmpty ? Array(window ?? 0..<0) : nil
    request.comparesStates = false
    // A trace has the actions of all modules, and may go on after the violation.
    let isWhole: Bool = window != nil && scenario.roles.isEmpty && !request.findsLastNewFacts
    var whole: RunRequest = request
    if let window, isWhole {
      whole.property = nil
      whole.goal = base.goal
      whole.maxEvents = min(request.maxEvents, window.upperBound - 1)
    }
    let outcome: RunOutcome = try input.runUpToTrap(scenarioCase, whole).outcome
    let lacksModules: Bool =
      !isWhole && !input.system(of: scenario).checkedSpecs(for: scenario).isEmpty
    trace = lacksModules ? [] : outcome.captured.filter { window?.contains($0.step) == true }
    // A narration is about all facts and properties of its run.
    let isTooLong: Bool = isWhole && outcome.narration != nil
    first = isTooLong ? try input.runUpToTrap(scenarioCase, request).outcome : outcome
  }

  private var isStopped: Bool { request.isStopped?() == true }
  private var violation: Violation? { first.record.result(of: property.name)?.violation }

  /// Makes the second run; nil if it is stopped.
  private func capture(_ events: [UInt64], keepsValues: Bool) throws(RunFailure) -> [TraceEntry]? {
    var request: RunRequest = request
    request.keptEvents = events
    request.keepsValues = keepsValues
    request.maxEvents = isStopped ? 1 : request.maxEvents
    let captured: [TraceEntry] = try input.runUpToTrap(scenarioCase, request).outcome.captured
    return isStopped ? nil : captured
  }

  /// Returns the causal history of the violation; nil if there is none, or if it comes too late.
  ///
  /// - Parameter pageSteps: The size of a page that will be asked for, so that one run serves both.
  mutating func history(isLong: Bool, pageSteps: Int?) throws(RunFailure) -> CausalPast? {
    guard let violation, let journal = first.journal, first.narration == nil, !isStopped else {
      return nil
    }
    guard scenario.roles.isEmpty else {
      return ServerLog.past(first.captured, of: violation, isLong: isLong)
    }
    // Some of the traced events had no effect, and are not shown.
    let count: Int = isLong ? Recordings.maxSteps : 3 * CausalPast.maxSteps
    let wanted = CausalPast.eventsToTrace(journal.history, violation, atMost: count)
    var entries: [TraceEntry]?
    if let pageSteps, !isLong {
      let own: Set<UInt64> = Set(wanted.events)
      let shown = Self.keptEvents(of: journal, violation, stall, atMost: pageSteps).events
      let all: [TraceEntry]? = try capture(own.union(shown).sorted(), keepsValues: true)
      described = all.map { (pageSteps, $0) }
      entries = all?.filter { own.contains($0.step) }.map(\.withoutValues)
    } else {
      entries = try capture(wanted.events, keepsValues: false)
    }
    return entries.map {
      CausalPast($0, violation, older: wanted.older, maxSteps: isLong ? count : CausalPast.maxSteps)
    }
  }

  private var cast: Cast {
    Cast(scenario, input.system(of: scenario).variant(for: scenario).schema)
  }

  private var stall: Stall? {
    guard var stall = Stall(property.result), let journal = first.journal else { return nil }
    stall.advance(in: first, until: violation?.microseconds)
    stall.divide(first, types: cast.messageTypes, stepsAfterProgress: Self.stepsAfterProgress)
    stall.down = Set(journal.nodesDown(after: violation?.step ?? .max).map(scenario.name))
    stall.waitingTasks = first.waitingTasks.map { (scenario.name(of: $0.node), $0.places) }
    return stall
  }

  /// Returns nil if the failure comes too late, or does not repeat.
  ///
  /// Of a run with more than `maxSteps` steps, the page keeps the last steps of the violation's
  /// causal past, or those around the end of progress and at the end of the run.
  func page(of item: CaseReport, maxSteps: Int, isShrunk: Bool) -> FailurePage? {
    guard let journal = first.journal, let summary = item.mainFailure, !isStopped,
      violation?.step == property.result.violation?.step
    else { return nil }
    let name: String = input.hasSingleCase ? "" : ", case \(scenarioCase.name)"
    let subject: String = "\(scenario.name)\(name), seed \(request.seed)"
    if let run = first.narration {
      let note: String =
        "The replicas agree, so each step is one event. '--trace text' prints their messages."
      return FailurePage(
        summary, of: item, subject: subject, events: run.events, omission: note,
        violatingSteps: run.violatingSteps)
    }
    guard scenario.roles.isEmpty else {
      var page: FailurePage = FailurePage(
        summary, of: item, subject: subject, events: first.captured, omission: "")
      page.isLog = true
      return page
    }
    let stall: Stall? = stall
    var (kept, omission) = Self.keptEvents(of: journal, violation, stall, atMost: maxSteps)
    let known: [TraceEntry]? = described?.maxSteps == maxSteps ? described?.events : nil
    guard let events = known ?? (try? capture(kept, keepsValues: true)) else { return nil }
    let isShort: Bool = !omission.isEmpty && maxSteps < Recordings.maxSteps
    if !omission.isEmpty {
      omission = "The run has more than \(commas: maxSteps) steps, so this page keeps \(omission)."
      if isShort { omission += " The page of 'replay' keeps more." }
    }
    var page: FailurePage = FailurePage(
      summary, of: item, subject: subject, events: events, omission: omission, stall: stall)
    page.isShort = isShort
    // In a shrunk run every step matters. Of another, only the end is likely to.
    let isWhole: Bool = isShrunk || scenario.schedule != nil
    let height: Int = isWhole ? Whiteboard.heightOfShrunkRun : Whiteboard.heightOfOutline
    page.drawWhiteboard(cast, stall: stall, height: height)
    return page
  }
}

extension TraceEntry {
  fileprivate var withoutValues: TraceEntry {
    var entry: TraceEntry = self
    entry.state = []
    entry.message = []
    entry.sends = []
    entry.writes = []
    entry.timers = []
    entry.cancelledTimers = []
    return entry
  }
}
