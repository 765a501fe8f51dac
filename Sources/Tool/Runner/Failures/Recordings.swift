import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneTraces

/// Explains the failing seeds of a scenario. It keeps what it has recorded, so that the causal
/// history, the page and the trace of a seed share their runs.
package final class Recordings {
  private struct Key: Hashable {
    let caseName: String
    let seed: UInt64
    var property: String = ""
  }

  /// The most steps of a long history, and of the page of `replay`.
  package static let maxSteps: Int = 10_000
  /// The most steps on the page of `run`. Tracing is slow, and a failing run must end soon.
  private static let maxQuickSteps: Int = 300
  /// The length of the trace that a failing seed gets without `--trace`.
  private static let tracedEvents: UInt64 = 1_000
  private static let maxKeptRecords: Int = 32

  /// Whether a page will be asked for, and whether short traces will.
  package var drawsPage: Bool = false
  package var savesTraces: Bool = false
  /// The most steps of a page; nil for a number that suits `run`.
  package var pageSteps: Int?
  /// Whether the run has been shrunk, even if it is no schedule.
  var isShrunk: Bool = false
  /// After it, nothing more is recorded.
  package var deadline: Deadline = Deadline()
  /// Called every few thousand events.
  package var onProgress: (@Sendable () -> Void)?

  private let input: LoadedScenario
  private var records: [Key: RunRecord] = [:]
  private var histories: [Key: CausalPast?] = [:]
  private var causes: [Key: String?] = [:]
  private var traces: [Key: [TraceEntry]] = [:]
  /// The recording for the page. The others are not kept, because their journals are large.
  private var paged: (key: Key, recording: Recording)?

  package init(of input: LoadedScenario) { self.input = input }

  func keep(_ record: RunRecord, of scenarioCase: ScenarioCase) {
    guard records.count < Self.maxKeptRecords else { return }
    records[Key(caseName: scenarioCase.name, seed: record.seed)] = record
  }

  /// The report of one seed by itself.
  package func report(of scenarioCase: ScenarioCase, seed: UInt64) throws(RunFailure) -> CaseReport
  {
    if let record = records[Key(caseName: scenarioCase.name, seed: seed)] {
      return input.report(of: record, in: scenarioCase)
    }
    return input.report(of: try input.run(scenarioCase, seed: seed).record, in: scenarioCase)
  }

  private func scenarioCase(of item: CaseReport) -> ScenarioCase? {
    input.cases.first { $0.name == item.name }
  }

  private func pageSteps(in scenarioCase: ScenarioCase) -> Int {
    pageSteps ?? (scenarioCase.scenario.schedule == nil ? Self.maxQuickSteps : Whiteboard.maxEvents)
  }

  private func record(_ property: PropertySummary, _ key: Key, in scenarioCase: ScenarioCase)
    throws(RunFailure) -> Recording
  {
    if let paged, paged.key == key { return paged.recording }
    var request: RunRequest = RunRequest(
      seed: key.seed, crypto: input.cryptoMode(of: scenarioCase.scenario))
    request.isStopped = { [deadline] in deadline.hasPassed }
    request.progress = { [onProgress] _ in onProgress?() }
    let window: Range<UInt64> = Self.window(ending: property.result.violation?.step ?? 0)
    let recording: Recording = try Recording(
      property, in: scenarioCase, of: input, request, window: savesTraces ? window : nil)
    traces[key] = recording.trace
    return recording
  }

  // MARK: Causal histories

  /// Adds a short causal history to each case's first unexpected violation, and a stall's cause.
  ///
  /// With `includesExpected`, an expected violation counts too. With `isLong`, each such violation
  /// gets its whole history.
  package func explain(_ report: inout RunReport, includesExpected: Bool, isLong: Bool = false)
    throws(RunFailure)
  {
    let shown: String? = drawsPage ? report.explainedCase?.name : nil
    for (index, item) in report.cases.enumerated() where !Interrupt.isRequested {
      guard let scenarioCase = scenarioCase(of: item) else { continue }
      if let failure = item.mainFailure, !failure.isExpected, let seed = failure.firstSeed {
        let key: Key = Key(caseName: item.name, seed: seed, property: failure.name)
        if causes[key] == nil {
          causes[key] = .some(input.causeOfStall(failure.name, in: scenarioCase, seed: seed))
        }
        report.cases[index].faultScope.causeOfStall = causes[key] ?? nil
      }
      for (place, property) in item.properties.enumerated()
      where property.verdict == .violated && (includesExpected || !property.isExpected)
        && (isLong || property.name == item.mainViolation?.name)
      {
        let hasPage: Bool = item.name == shown && property.name == item.mainFailure?.name
        report.cases[index].properties[place].past = try history(
          of: property, in: scenarioCase, isLong: isLong, hasPage: hasPage)
      }
    }
  }

  private func history(
    of property: PropertySummary, in scenarioCase: ScenarioCase, isLong: Bool = false,
    hasPage: Bool = false
  ) throws(RunFailure) -> CausalPast? {
    guard let seed = property.firstSeed else { return nil }
    let key: Key = Key(caseName: scenarioCase.name, seed: seed, property: property.name)
    if !isLong, let known = histories[key] { return known }
    var recording: Recording = try record(property, key, in: scenarioCase)
    let past: CausalPast? = try recording.history(
      isLong: isLong, pageSteps: hasPage ? pageSteps(in: scenarioCase) : nil)
    if !isLong { histories[key] = .some(past) }
    if hasPage { paged = (key, recording) }
    return past
  }

  // MARK: Pages and traces

  /// Returns the page of the failure that a summary of this report shows; nil if there is none.
  package func page(of report: RunReport) -> FailurePage? {
    guard report.childFailure == nil, !report.isInterrupted else { return nil }
    return report.explainedCase.flatMap(page)
  }

  /// Returns the page of the case's most important violation or stall; nil if there is none.
  package func page(of item: CaseReport) -> FailurePage? {
    guard let property = item.mainFailure, let seed = property.firstSeed,
      let scenarioCase = scenarioCase(of: item), !deadline.hasPassed
    else { return nil }
    let key: Key = Key(caseName: item.name, seed: seed, property: property.name)
    let recording: Recording? = try? record(property, key, in: scenarioCase)
    paged = nil
    return recording?.page(of: item, maxSteps: pageSteps(in: scenarioCase), isShrunk: isShrunk)
  }

  /// A short trace includes the failure.
  private static func window(ending step: UInt64) -> Range<UInt64> {
    let end: UInt64 = max(step, tracedEvents)
    return end - tracedEvents + 1..<end + 1
  }

  /// The events of a report's only seed: all of them, or some around its failure.
  package func trace(of item: CaseReport, seed: UInt64, isWhole: Bool, form: TraceFormat?)
    -> [TraceEntry]?
  {
    guard let scenarioCase = scenarioCase(of: item) else { return nil }
    // The trace of a run that trapped ends before the trap.
    let last: UInt64? = item.traps.first.map { max($0.event?.step ?? 0, 1) - 1 }
    let failure: UInt64 = last ?? item.mainViolation?.result.violation?.step ?? 0
    let window: Range<UInt64> = isWhole ? 1..<UInt64.max : Self.window(ending: failure)
    let key: Key = Key(caseName: item.name, seed: seed, property: item.mainFailure?.name ?? "")
    let end: UInt64 = min(window.upperBound - 1, item.events)
    if !isWhole, last == nil, let known = traces[key]?.filter({ $0.step <= end }),
      known.first?.step == window.lowerBound, known.last?.step == end
    {
      return known
    }
    return try? input.run(
      scenarioCase, seed: seed, captured: window, until: last ?? (item.events > end ? end : nil),
      form: form
    ).captured
  }

  /// Returns space-time diagrams for up to three violations. Without any, returns one overview.
  package func diagrams(of report: RunReport) -> [(name: String, diagram: SpaceTimeDiagram)] {
    let ordered = report.cases.filter { !$0.isMet } + report.cases.filter(\.isMet)
    let violated = ordered.filter { $0.mainViolation != nil }.prefix(3)
    return (violated.isEmpty ? ordered.prefix(1) : violated).compactMap { item in
      guard let scenarioCase = scenarioCase(of: item) else { return nil }
      guard var property = item.mainViolation, property.firstSeed != nil else {
        return overviewDiagram(scenarioCase, seed: report.seeds.first).map { (item.name, $0) }
      }
      property.past =
        property.past ?? (try? history(of: property, in: scenarioCase))
      // Skip the diagram if this build does not reproduce the recorded violation.
      guard property.past?.events == property.result.violation?.step else { return nil }
      return SpaceTimeDiagram(property).map { (item.name, $0) }
    }
  }

  /// Returns a diagram of 32 events, starting at the first fault, or else at the first request.
  private func overviewDiagram(_ scenarioCase: ScenarioCase, seed: UInt64) -> SpaceTimeDiagram? {
    guard
      let all = try? input.run(
        scenarioCase, seed: seed, captured: 1..<20_001,
        until: scenarioCase.scenario.faultWindows.allSatisfy(\.isConstant) ? 500 : 20_000
      ).captured
    else { return nil }
    let start =
      all.firstIndex { ["cut", "crash", "pause"].contains($0.action) } ?? all.firstIndex {
        $0.action == "client"
      } ?? 0
    let shown = Array(all[start...].prefix(32))
    return SpaceTimeDiagram(
      shown, caption: "A window of seed \(seed): steps \(start + 1) to \(start + shown.count).")
  }
}
