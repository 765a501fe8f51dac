import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

/// Minimises a failing run while it keeps its symptom, and stays within its fault model.
///
/// Each pass depends only on the run that it gets. So a result that no pass can simplify stays as
/// it is if its file is shrunk again.
struct Shrinker {
  private typealias Pass = @Sendable (inout Shrinker) -> Void

  /// They run in a circle until none helps. A run becomes a schedule early, because a schedule
  /// cannot grow: no later edit can trade a fault for more steps.
  private static let passes: [Pass] = [
    { $0.removeBehaviours() },
    { $0.takeSmallerCluster() },
    { $0.takeEarliestSeed() },
    { $0.makeSchedule(ofAtMost: 1_000) },
    { $0.keepCausalPast() },
    { $0.removeGroupsOfSteps() },
    { $0.simplifyScenario() },
    { $0.removeFaultsWithOtherSeeds() },
    // A long run is cheaper to shrink once its scenario is simple.
    { $0.makeSchedule(ofAtMost: 20_000) },
    { $0.removeSteps() },
    { $0.removeFaultsOfSteps() },
    { $0.removeTimes() },
    { $0.roundTimes() },
  ]

  private(set) var runner: CandidateRunner
  /// The last accepted candidate, and finally the result.
  private(set) var best: FailingRun
  /// Whether no pass helps any more.
  private(set) var isFinished = false
  /// Called with the size of each accepted candidate.
  var onSmaller: (ShrinkReport.FailingRunSize) -> Void = { _ in }

  /// Whether the failure is a lack of progress: a pending property, or a missed deadline. Any
  /// protocol fails like that if its messages do not arrive.
  private let lacksProgress: Bool
  private let isProgram: Bool
  private let keepsTimeOfPhase: Bool
  private let maxSteps: UInt64

  /// The other seeds may take so many events in all, but they are at most `maxSeeds`.
  private static let eventsOfSeeds: UInt64 = 60_000
  private static let maxSeeds = 150
  /// The number of seeds with which a run without a schedule tries an edit of its scenario.
  private static let seedsForEdit = 24

  /// The number of candidates so far.
  var candidates: Int { runner.rerunner.count }
  var canContinue: Bool { runner.rerunner.canContinue }

  /// A step of a program is a timer or a piece of a stream, and later steps depend on nearly all
  /// earlier ones. A few faults then say more than a long schedule.
  var isTooLongForSchedule: Bool { isProgram && best.steps == nil && best.size.steps > 300 }

  init(_ run: FailingRun, _ rerunner: Rerunner) {
    runner = CandidateRunner(for: run, rerunner)
    best = run
    let system = rerunner.system.variant(for: run.scenario)
    let demand = system.demand(run.scenario, run.symptom.property)
    lacksProgress =
      run.verdict == .presumablyViolated
      || demand.isLiveness && (run.steps == nil || run.continuesAfterGST)
    keepsTimeOfPhase = demand.needsLivenessPhase
    isProgram = system.schema.implements.contains(.roles)
    // The faults explain these failures, and the steps do not. So their runs may get longer.
    maxSteps = isProgram || lacksProgress ? .max : run.size.steps
  }

  /// Shrinks a run. If a slow step has passed for its hang, starts again with the full timeout.
  static func shrink(
    _ run: FailingRun, _ rerunner: Rerunner, cutsKnownHangsShort: Bool = true,
    onSmaller: @escaping (ShrinkReport.FailingRunSize) -> Void
  ) -> Shrinker {
    var shrinker = Shrinker(run, rerunner)
    shrinker.runner.cutsKnownHangsShort = cutsKnownHangsShort
    shrinker.onSmaller = onSmaller
    onSmaller(run.size)
    shrinker.shrink()
    let best = shrinker.best
    guard cutsKnownHangsShort, !rerunner.isStopped(),
      best.violation.explanation.contains(ChildFailure.shortWait)
    else { return shrinker }
    var unhurried = CandidateRunner(for: best, rerunner)
    unhurried.cutsKnownHangsShort = false
    if unhurried.reproduceFailure(best.scenario, best.steps) != nil { return shrinker }
    return shrink(run, rerunner, cutsKnownHangsShort: false, onSmaller: onSmaller)
  }

  /// Shrinks until no pass helps, or the budget is used up. The result is in `best`.
  mutating func shrink() {
    var next = 0
    var idle = 0
    while idle < Self.passes.count, canContinue {
      let old = best
      Self.passes[next](&self)
      let isSame = (old.seed, old.steps, old.scenario) == (best.seed, best.steps, best.scenario)
      idle = isSame ? idle + 1 : 0
      next = (next + 1) % Self.passes.count
    }
    isFinished = canContinue
    best = runner.limitingLength(of: best)
  }

  /// The trace of `best`, for the comments of its schedule.
  var events: [TraceEntry] { best.steps == nil ? [] : runner.captureTrace(of: best) }

  /// Runs another schedule for the current scenario, and accepts it if it still fails.
  ///
  /// - Parameter isWanted: Gets the steps that the run could take.
  @discardableResult
  mutating func tryCandidate(
    _ steps: [Schedule.Step], where isWanted: ([Schedule.Step]) -> Bool = { _ in true }
  ) -> Bool {
    guard canContinue, steps != best.steps, let run = runner.reproduceFailure(best.scenario, steps)
    else { return false }
    return isWanted(run.steps ?? []) && accept(run)
  }

  @discardableResult
  private mutating func accept(_ run: FailingRun?) -> Bool {
    guard let run, case let size = run.size, size.steps <= maxSteps else { return false }
    best = run
    runner.seed = run.seed
    onSmaller(size)
    return true
  }

  // MARK: The passes over a run without a schedule

  private var otherSeeds: [UInt64] {
    let affordable = Int(Self.eventsOfSeeds / max(best.outcome.record.totalEvents, 1))
    let count = min(affordable, Self.maxSeeds, runner.rerunner.maxRuns / 10)
    return (0..<UInt64(count)).map { $0 + 1 }
  }

  /// The behaviours of a node share its random choices, so a schedule would need them all.
  private mutating func removeBehaviours() {
    guard best.steps == nil, best.scenario.schedule == nil else { return }
    for fault in best.scenario.faults.indices where best.scenario.faults[fault].field == "byzantine"
    {
      for index in best.scenario.faults[fault].behaviours.indices.reversed() where canContinue {
        var edited = best.scenario
        guard edited.faults[fault].behaviours.count > 1 else { break }
        edited.faults[fault].behaviours.remove(at: index)
        if let valid = try? edited.validated() { tryWithSomeSeeds(valid) }
      }
    }
  }

  /// A schedule rarely fits a smaller cluster, because its quorums and its leaders are others.
  private mutating func takeSmallerCluster() {
    guard best.steps == nil, best.scenario.schedule == nil else { return }
    for edit in simplifications.smallerClusters {
      var edited = best.scenario
      edit(&edited)
      if let valid = try? edited.reloaded(), tryWithSomeSeeds(valid) { return }
    }
  }

  @discardableResult
  private mutating func tryWithSomeSeeds(_ scenario: Scenario) -> Bool {
    ([best.seed] + otherSeeds.prefix(Self.seedsForEdit)).contains {
      canContinue && accept(runner.reproduceFailure(scenario, nil, seeds: [$0]))
    }
  }

  /// Removing steps cannot remove a round, because later steps name their views. Another seed can.
  private mutating func takeEarliestSeed() {
    guard best.steps == nil, best.scenario.schedule == nil else { return }
    let limit = runner.maxEvents
    defer { runner.maxEvents = limit }
    for seed in otherSeeds where canContinue && seed != best.seed {
      if !lacksProgress { runner.maxEvents = best.outcome.record.totalEvents }
      guard let run = runner.reproduceFailure(best.scenario, nil, seeds: [seed]) else { continue }
      if stepsToScript(in: run).count < stepsToScript(in: best).count { accept(run) }
    }
  }

  /// Removing a fault changes a seed's whole run, so one seed cannot show that the fault is needed.
  private mutating func removeFaultsWithOtherSeeds() {
    guard best.steps == nil, best.scenario.schedule == nil else { return }
    accept(runner.removingFaults(from: best, furtherSeeds: Self.seedsForEdit))
  }

  /// After GST, a run that lacks progress goes on by itself.
  private func stepsToScript(in run: FailingRun) -> [Schedule.Step] {
    let steps = run.entries.map(\.step)
    guard lacksProgress, let end = steps.lastIndex(where: { $0.action == .heal }) else {
      return steps
    }
    return Array(steps[...end])
  }

  /// Converts the run into a schedule over links without faults, if that still fails.
  mutating func makeSchedule(ofAtMost limit: Int) {
    // An application's events say more than the replicas' steps. A schedule cannot keep to
    // synchrony, or to the time of `healed`.
    guard best.steps == nil, best.outcome.narration == nil, !isTooLongForSchedule,
      best.scenario.faultModel.timing != .synchronous, !keepsTimeOfPhase
    else { return }
    let all = best.entries.map(\.step)
    var forms: [(scenario: Scenario, steps: [Schedule.Step])] = []
    if !lacksProgress {
      let schedules = [best.causalHistory, all].map { $0.filter { $0.action != .heal } }
      forms = best.scenariosForSchedule.flatMap { scenario in schedules.map { (scenario, $0) } }
    }
    if let end = all.lastIndex(where: { $0.action == .heal }) {
      forms += best.scenariosForScheduleUntilGST.map { ($0, Array(all[...end])) }
    }
    for (scenario, steps) in forms where steps.count <= limit && canContinue {
      if accept(runner.reproduceFailure(edited: scenario, steps)) { return }
    }
  }

  // MARK: The scenario

  /// Tries each simplification. A success does not start again from the first, because the earlier
  /// ones would nearly always be rejected again.
  private mutating func simplifyScenario() {
    var edits = simplifications.all
    var next = 0
    while next < edits.count, canContinue {
      if trySimplerScenario(edits[next]) { edits = simplifications.all } else { next += 1 }
    }
  }

  private var simplifications: ScenarioSimplifications {
    ScenarioSimplifications(best.scenario, property: runner.property, lacksProgress: lacksProgress)
  }

  /// Tries an edit of the scenario, with the schedule mapped to its nodes.
  private mutating func trySimplerScenario(_ edit: ScenarioSimplifications.Edit) -> Bool {
    let old = best.scenario
    var edited = old
    edit(&edited)
    // A default can undo an edit, as the number of clients does if there are events.
    guard let new = try? edited.reloaded(), new != old, !new.isLarger(than: old),
      !new.hasWorseLinks(than: old)
    else { return false }
    let steps = best.steps.map(NodeRenumbering(old: old.groups, new: new.groups).remap)
    return accept(runner.reproduceFailure(new, steps))
  }
}
