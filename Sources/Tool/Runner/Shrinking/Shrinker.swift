import NocturneKit
import Simulation
import Outcomes

/// Minimises a failing run while the same property stays violated.
///
/// It first removes nodes, faults and requests from the scenario. It then converts the run into a
/// schedule, keeps the violation's causal history, applies delta debugging, and simplifies the
/// times. These passes repeat until nothing changes.
struct Shrinker {
  private var runner: CandidateRunner
  /// The last accepted candidate, and finally the result.
  private(set) var best: FailingRun
  /// The original run.
  private let first: FailingRun
  /// The smallest run so far, which is the result if the budget is exhausted. Unlike `best`, it is
  /// never larger than the original.
  private var smallest: FailingRun

  var candidates: Int { runner.count }

  /// The scenario before it was converted into a schedule.
  private var timed: ScenarioDocument?

  private var maxSteps = UInt64.max

  /// Whether shrinking reached a fixed point.
  private(set) var isFinished = false
  /// Whether every attempt to convert the run into a schedule has failed.
  private(set) var hasTriedSchedule = false

  /// The first pass over the scenario may use a quarter of the budget.
  private static let firstPassBudgetDivisor = 4

  init(_ run: FailingRun, _ runner: CandidateRunner) {
    best = run
    first = run
    smallest = run
    self.runner = runner
  }

  /// Shrinks until a fixed point or the end of the budget. The result is in `best`.
  mutating func shrink() {
    runAllPasses()
    if isFinished, best.size.steps > first.size.steps {
      // The simpler scenario needs more steps to fail. Restart, and reject runs longer than the
      // original.
      (best, isFinished, maxSteps) = (first, false, first.size.steps)
      runAllPasses()
    }
    if !isFinished { best = smallest }
    if isFinished, best.faultCount > 0 { searchOtherSeeds() }
  }

  /// Switches to another seed if that violates the property with fewer faults.
  private mutating func searchOtherSeeds() {
    var other = runner
    let run = FewerFaultsSearch(of: timed ?? best.document, below: best.faultCount).findFailingRun(
      &other)
    runner.count = other.count
    guard let run else { return }
    var shrinker = Shrinker(run, other)
    shrinker.runAllPasses()
    runner.count = shrinker.candidates
    let simpler = shrinker.smallest
    guard simpler.faultCount < best.faultCount, simpler.size.isNoLarger(than: first.size) else {
      return
    }
    best = simpler
    isFinished = shrinker.isFinished
  }

  private mutating func runAllPasses() {
    shrinkScenario(until: runner.count + runner.budget / Self.firstPassBudgetDivisor)
    timed = best.document
    guard best.steps != nil || tryConvertToSchedule() else {
      hasTriedSchedule = runner.canContinue
      shrinkScenario(until: runner.budget)
      isFinished = runner.canContinue
      return
    }
    var before: [Schedule.Step]?
    var text: String?
    while runner.canContinue, before != best.steps || text != best.document.yaml {
      before = best.steps
      text = best.document.yaml
      _ = tryCandidate(best.causalHistory)
      removeUnneededSteps()
      simplifySteps()
      removeUnneededStepTimes()
      roundStepTimes()
      shrinkScenario(until: runner.budget)
    }
    isFinished = runner.canContinue
  }

  /// The trace of `best`, up to its violation.
  var events: [TraceEntry] { runner.captureTrace(of: best) }

  /// Runs a candidate, and accepts it if it still fails.
  private mutating func tryCandidate(_ document: ScenarioDocument, _ steps: [Schedule.Step]?)
    -> Bool
  {
    guard runner.canContinue, let run = runner.reproduceFailure(document, steps),
      run.size.steps <= maxSteps
    else {
      return false
    }
    acceptAsBest(run)
    return true
  }

  /// Runs another schedule for the current scenario, and accepts it if it still fails.
  private mutating func tryCandidate(_ steps: [Schedule.Step]) -> Bool {
    guard runner.canContinue, let run = runner.reproduceFailure(best.document, best.scenario, steps)
    else {
      return false
    }
    acceptAsBest(run)
    return true
  }

  private mutating func acceptAsBest(_ run: FailingRun) {
    best = run
    let size = run.size
    if size.isNoLarger(than: first.size), size.total <= smallest.size.total { smallest = run }
  }

  // MARK: The scenario

  private mutating func shrinkScenario(until limit: Int) {
    while runner.count < limit {
      let edits = ScenarioSimplifications(
        best.document, best.scenario.scenario, isOpen: runner.verdict == .presumablyViolated)
      let hasShrunk = edits.all.contains {
        runner.count < limit && runner.canContinue && trySimplerScenario($0)
      }
      if !hasShrunk { return }
    }
  }

  /// Tries a simpler scenario, with the schedule mapped to its nodes.
  private mutating func trySimplerScenario(_ document: ScenarioDocument) -> Bool {
    guard let steps = best.steps else { return tryCandidate(document, nil) }
    guard let read = CandidateRunner.parseScenario(document, runner.systems) else { return false }
    let map = NodeRenumbering(old: best.scenario.scenario.groups, new: read.scenario.groups)
    return tryCandidate(document, map.remap(steps))
  }

  /// Converts the run into a schedule over fault-free links. Returns false if the failure is lost.
  mutating func tryConvertToSchedule() -> Bool {
    if runner.verdict == .presumablyViolated { return tryScheduleUntilGST() }
    let all = best.entries.map(\.step).filter { $0.action != .heal }
    // A schedule costs O(steps × pending messages), so try the causal history of a long run first.
    let candidates =
      (all.count > Self.longRun ? [best.causalHistory.filter { $0.action != .heal }, all] : [all])
      .filter { $0.count <= Self.maxScheduleLength }
    let isMade = [false, true].contains { keepsStoreFaults in
      let document = scenarioForSchedule(keepsStoreFaults: keepsStoreFaults)
      return candidates.contains { tryCandidate(document, $0) }
    }
    return isMade || tryScheduleUntilGST()
  }

  /// Converts the run up to GST into a schedule. Prefers instant links for the rest of the run.
  private mutating func tryScheduleUntilGST() -> Bool {
    let entries = best.entries
    guard let end = entries.lastIndex(where: { $0.step.action == .heal }) else { return false }
    let steps = entries[...end].map(\.step)
    guard steps.count <= Self.maxScheduleLength else { return false }
    let bare = scenarioForSchedule(keepsStoreFaults: false, isHealed: true)
    let documents = [
      bare, scenarioForSchedule(keepsStoreFaults: true, isHealed: true),
      scenarioWithoutLinkFaults(keepsPartitions: false),
      scenarioWithoutLinkFaults(keepsPartitions: true),
    ]
    return documents.contains { tryCandidate($0, steps) }
  }

  /// Adds a schedule with only the `crash` and `heal` steps, so that the scenario parser accepts
  /// the document. The real steps are passed to each run separately.
  private func addPlaceholderSchedule(of document: inout ScenarioDocument, isHealed: Bool) {
    let steps = crashingClients.map { "{crash: \($0)}" } + (isHealed ? ["{heal: core}"] : [])
    if !steps.isEmpty { document.setField("schedule", "[\(steps.joined(separator: ", "))]") }
    if isHealed { document.removeField("liveness.after") }
  }

  /// The names of the crashing nodes that are not replicas.
  private var crashingClients: [String] {
    let scenario = best.scenario.scenario
    let replicas = scenario.serverNodes
    var nodes = NodeSet()
    for entry in best.entries {
      if case .crash(let node) = entry.step.action, !replicas.contains(node) { nodes.insert(node) }
    }
    return nodes.filter { Int($0.index) < scenario.nodeCount }.map(scenario.name)
  }

  /// The scenario with its link delays, but without crashes and link faults.
  ///
  /// - Parameter keepsPartitions: Whether to keep partitions and pauses.
  private func scenarioWithoutLinkFaults(keepsPartitions: Bool) -> ScenarioDocument {
    var document = best.document
    for field in ["crashes", "gst", "mode", "bandwidth"]
      + document.mappingKeys("classes").map({ "classes.\($0).bandwidth" })
      + (keepsPartitions ? [] : ["partitions", "pauses"])
    {
      document.removeField(field)
    }
    addPlaceholderSchedule(of: &document, isHealed: true)
    for rule in document.mappingKeys("links") {
      for field in document.mappingKeys("links.\(rule)")
      where !["from", "to", "delay", "relay"].contains(field) {
        document.removeField("links.\(rule).\(field)")
      }
    }
    return document
  }

  /// The scenario without the fields that a schedule replaces. Steps cannot express store faults,
  /// so those may be kept.
  private func scenarioForSchedule(keepsStoreFaults: Bool, isHealed: Bool = false)
    -> ScenarioDocument
  {
    var document = best.document
    for field in Self.fieldsReplacedBySchedule
    where !isHealed || !Self.fieldsAfterGST.contains(field) {
      document.removeField(field)
    }
    addPlaceholderSchedule(of: &document, isHealed: isHealed)
    document.setField("links", "{}")
    for store in best.outcome.stores {
      if !keepsStoreFaults { document.removeField("stores.\(store)") }
      document.setField("stores.\(store).delay", "0 ms")
    }
    return document
  }

  /// Above this number of steps, the causal history is tried before the whole run.
  private static let longRun = 2_000
  /// Longer schedules are not tried.
  private static let maxScheduleLength = 20_000

  private static let fieldsReplacedBySchedule = [
    "links", "bandwidth", "classes", "costs", "cores", "partitions", "crashes", "pauses", "gst",
    "delta",
    "warmup", "duration", "mode", "liveness", "schedule",
  ]

  /// The fields that a run needs to continue after GST.
  private static let fieldsAfterGST = ["liveness", "duration", "delta"]

  // MARK: The steps

  private mutating func removeUnneededSteps() {
    _ = DeltaDebugging.minimise(best.steps ?? [], canContinue: { runner.canContinue }) { steps in
      tryCandidate(steps) ? best.steps : nil
    }
  }

  /// Tries to remove duplication and corruption from each delivery.
  private mutating func simplifySteps() {
    for position in (best.steps ?? []).indices {
      guard var steps = best.steps, steps.indices.contains(position) else { return }
      guard steps[position].keepsCopy || steps[position].flippedBit != nil else { continue }
      steps[position].keepsCopy = false
      if tryCandidate(steps) { continue }
      steps[position].flippedBit = nil
      _ = tryCandidate(steps)
    }
  }

  /// Removes as many explicit `at:` times as possible.
  private mutating func removeUnneededStepTimes() {
    let untimed = (best.steps ?? []).map { $0.with { $0.at = nil } }
    if untimed == best.steps || tryCandidate(untimed) { return }
    let timed = (best.steps ?? []).indices.filter { best.steps?[$0].at != nil }
    _ = DeltaDebugging.minimise(timed, canContinue: { runner.canContinue }) { kept in
      guard var steps = best.steps else { return nil }
      let count = steps.count
      for position in steps.indices where !kept.contains(position) { steps[position].at = nil }
      let known = best
      guard tryCandidate(steps) else { return nil }
      // Reject a run with fewer steps, because the indices in `timed` would be wrong.
      if best.steps?.count != count { best = known }
      return best.steps?.count == count && best.steps == steps ? kept : nil
    }
  }

  /// Rounds the remaining `at:` times up to round numbers.
  private mutating func roundStepTimes() {
    for position in (best.steps ?? []).indices {
      guard let steps = best.steps, steps.indices.contains(position),
        let time = steps[position].at?.microseconds
      else { continue }
      for unit in [1_000_000, 100_000, 10_000, 1_000] as [UInt64] {
        let (units, rest) = time.quotientAndRemainder(dividingBy: unit)
        if rest == 0 { break }
        var rounded = steps
        rounded[position].at = Ticks((units + 1) * unit)
        let known = best
        guard tryCandidate(rounded) else { continue }
        if best.steps?.count == rounded.count, best.steps?[position].at == rounded[position].at {
          break
        }
        best = known
      }
    }
  }
}
