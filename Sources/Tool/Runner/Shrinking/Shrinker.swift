import NocturneKit
import NocturneSimulation
import NocturneOutcomes
import NocturneReporting

/// Minimises a failing run while it keeps its signature, and stays within its fault model.
///
/// It first removes nodes, faults and requests from the scenario. It then converts the run into a
/// schedule, keeps the violation's causal history, applies delta debugging, and simplifies the
/// times. These passes repeat until nothing changes.
struct Shrinker {
  private(set) var runner: CandidateRunner
  /// The last accepted candidate, and finally the result.
  var best: FailingRun
  /// The original run.
  private let first: FailingRun
  /// The smallest run so far, which is the result if shrinking stops early. Unlike `best`, it is
  /// never larger than the original.
  private var smallest: FailingRun
  /// Called with the size of each new smallest run.
  var onSmaller: (ShrinkReport.FailingRunSize) -> Void = { _ in }

  /// Whether the failure is a lack of progress: a pending property, or a missed deadline. Any
  /// protocol fails like that if its messages do not arrive.
  private let lacksProgress: Bool
  private let isProgram: Bool
  private let keepsTimeOfPhase: Bool

  /// The number of candidates so far.
  private(set) var candidates: Int {
    get { runner.rerunner.count }
    set { runner.rerunner.count = newValue }
  }
  private var budget: Int { runner.rerunner.maxRuns }
  var canContinue: Bool { runner.rerunner.canContinue }

  /// The scenario before it was converted into a schedule.
  private var timed: Scenario?

  /// See ``ReliableLinks/candidates(for:)``.
  private var networks: [ReliableLinks?]
  private var maxSteps = UInt64.max
  /// Whether a count parameter may be removed although its default is higher.
  private var raisesCounts = false
  /// Whether some run still failed after such a removal.
  private var couldRaiseCount = false

  /// Whether shrinking reached a fixed point.
  private(set) var isFinished = false
  /// Whether every attempt to convert the run into a schedule has failed.
  private(set) var hasTriedSchedule = false

  /// Whether the run of a program was too long for a schedule.
  private(set) var hasSkippedSchedule = false

  private var maxFaults = UInt64.max
  /// The scenarios of the timed runs that were `best`, oldest first.
  private var acceptedScenarios: [Scenario] = []

  /// The first pass over the scenario may use a quarter of the budget.
  private static let firstPassBudgetDivisor = 4

  init(_ run: FailingRun, _ rerunner: Rerunner) {
    runner = CandidateRunner(for: run, rerunner)
    best = run
    first = run
    smallest = run
    let scenario = run.scenario
    let system = rerunner.system.variant(for: scenario)
    let demand = system.demand(scenario, run.symptom.property)
    lacksProgress =
      run.verdict == .presumablyViolated || scenario.schedule == nil && demand.isLiveness
    keepsTimeOfPhase = demand.needsLivenessPhase
    isProgram = system.schema.implements.contains(.roles)
    networks = ReliableLinks.candidates(for: scenario)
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

  /// Shrinks until a fixed point or the end of the budget. The result is in `best`.
  mutating func shrink() {
    shrinkToFixedPoint()
    // A low count, such as a short interval between checkpoints, can show a bug early or add steps.
    // Only the final schedule shows which, so both are tried.
    if couldRaiseCount, canContinue {
      var other = self
      other.best = first
      other.maxSteps = .max
      other.maxFaults = .max
      other.raisesCounts = true
      other.shrinkToFixedPoint()
      candidates = other.candidates
      if other.isFinished, !isFinished || other.best.entries.count < best.entries.count {
        self = other
      }
    }
    let isStillLong = best.size.steps > max(100, first.size.steps / 4)
    if isFinished, isStillLong, !lacksProgress, first.steps == nil { tryScheduleFirst() }
    if isFinished, isTooLongForSchedule {
      best = runner.removingFaults(from: best, furtherSeeds: FewerFaultsSearch.seeds)
      isFinished = canContinue
    } else if isFinished, best.faultCount > 0 {
      searchOtherSeeds()
    }
    best = runner.limitingLength(of: best)
  }

  private mutating func shrinkToFixedPoint() {
    runAllPasses()
    // The faults explain a program's failure, and its steps do not. So its run may get longer.
    if isTooLongForSchedule { return }
    if isFinished, best.size.steps > first.size.steps {
      // The simpler scenario needs more steps to fail. Restart, and reject runs longer than the
      // original.
      best = first
      isFinished = false
      maxSteps = first.size.steps
      runAllPasses()
    }
    if isFinished, best.size.faults > first.size.faults {
      // The same for faults: each message that a silent node withholds after GST counts as one.
      best = first
      isFinished = false
      maxFaults = first.size.faults
      runAllPasses()
    }
    if !best.size.isNoLarger(than: first.size) { isFinished = false }
    if !isFinished { best = smallest }
  }

  /// Switches to another seed if that violates the property with fewer faults.
  private mutating func searchOtherSeeds() {
    var other = runner
    let original = first.scenario
    let addsLoss = original.hasLossyLinks && (!lacksProgress || !original.promisesProgressByTiming)
    let run = FewerFaultsSearch(
      of: timed ?? best.scenario, below: best.faultCount, addsLoss: addsLoss
    ).findFailingRun(&other)
    candidates = other.rerunner.count
    guard let run else { return }
    var shrinker = Shrinker(run, other.rerunner)
    shrinker.runner.cutsKnownHangsShort = runner.cutsKnownHangsShort
    shrinker.runner.maxEvents = runner.maxEvents
    shrinker.networks = networks
    shrinker.runAllPasses()
    candidates = shrinker.candidates
    // Only a schedule counts the faults of its links, so a timed run would just seem simpler.
    let simpler = shrinker.isFinished ? shrinker.best : shrinker.smallest
    guard simpler.steps != nil || best.steps == nil, simpler.faultCount < best.faultCount,
      simpler.size.isNoLarger(than: first.size)
    else { return }
    best = simpler
    runner.links = shrinker.runner.links
    isFinished = shrinker.isFinished
  }

  private mutating func runAllPasses() {
    acceptedScenarios = []
    shrinkScenario(until: candidates + budget / Self.firstPassBudgetDivisor)
    timed = best.scenario
    guard best.steps != nil || tryConvertToSchedule() || tryConvertEarlierRun() else {
      hasTriedSchedule = canContinue
      hasSkippedSchedule = isTooLongForSchedule
      shrinkScenario(until: budget)
      isFinished = canContinue
      return
    }
    shrinkSchedule()
  }

  /// Starts again with the schedule of the original run. In a simpler scenario the violation may
  /// have moved to a later slot, and then it needs the steps of all earlier slots.
  private mutating func tryScheduleFirst() {
    var other = self
    other.best = first
    other.isFinished = false
    if other.tryConvertToSchedule() { other.shrinkSchedule() }
    candidates = other.candidates
    if other.isFinished, other.best.size.isNoLarger(than: best.size) { self = other }
  }

  private mutating func shrinkSchedule() {
    let ofSteps: [Pass] = [
      { _ = $0.tryCandidate($0.best.causalHistory) }, { $0.removeUnneededSteps() },
      { $0.simplifySteps() },
    ]
    let ofTimes: [Pass] = [{ $0.removeUnneededStepTimes() }, { $0.roundStepTimes() }]
    let ofScenario: [Pass] = [{ $0.shrinkScenario(until: $0.budget) }]
    // The times show whether a message is overdue, so they must stay while steps are removed.
    if runner.links?.promisesMessages != true {
      repeatToFixedPoint(ofSteps + ofTimes + ofScenario)
    } else {
      repeatToFixedPoint(ofSteps + ofScenario)
      repeatToFixedPoint(ofTimes)
    }
    isFinished = canContinue
  }

  private typealias Pass = (inout Shrinker) -> Void

  private mutating func repeatToFixedPoint(_ passes: [Pass]) {
    // The number of passes in a row that have nothing left to do.
    var next = 0
    var settled = 0
    while settled < passes.count, canContinue {
      let steps = best.steps
      let scenario = best.scenario
      passes[next](&self)
      settled = steps == best.steps && scenario == best.scenario ? settled + 1 : 1
      next = (next + 1) % passes.count
    }
  }

  /// The trace of `best`, for the comments of its schedule.
  var events: [TraceEntry] { best.steps == nil ? [] : runner.captureTrace(of: best) }

  /// Runs a candidate, and accepts it if it still fails.
  private mutating func tryCandidate(_ edited: Scenario, _ steps: [Schedule.Step]?) -> Bool {
    canContinue && accept(runner.reproduceFailure(edited: edited, steps))
  }

  /// Runs another schedule for the current scenario, and accepts it if it still fails.
  mutating func tryCandidate(_ steps: [Schedule.Step]) -> Bool {
    canContinue && accept(runner.reproduceFailure(best.scenario, steps))
  }

  private mutating func accept(_ run: FailingRun?) -> Bool {
    guard let run, case let size = run.size, size.steps <= maxSteps, size.faults <= maxFaults else {
      return false
    }
    best = run
    if size.isNoLarger(than: first.size), size.total <= smallest.size.total {
      smallest = run
      onSmaller(size)
    }
    return true
  }

  // MARK: The scenario

  /// Tries the simplifications in a cycle, until all are rejected in a row. A success does not
  /// restart the cycle, because the earlier ones would nearly always be rejected again.
  private mutating func shrinkScenario(until limit: Int) {
    var edits = simplifications
    var next = 0
    var failures = 0
    while failures < edits.count, candidates < limit, canContinue {
      next %= edits.count
      if trySimplerScenario(edits[next]) {
        edits = simplifications
        failures = 0
        if best.steps == nil { acceptedScenarios.append(best.scenario) }
      } else {
        next += 1
        failures += 1
      }
    }
  }

  private var simplifications: [ScenarioSimplifications.Edit] {
    ScenarioSimplifications(best.scenario, property: runner.property, lacksProgress: lacksProgress)
      .all
  }

  /// Tries an edit of the scenario, with the schedule mapped to its nodes.
  private mutating func trySimplerScenario(_ edit: ScenarioSimplifications.Edit) -> Bool {
    var edited = best.scenario
    edit(&edited)
    let old = best.scenario
    // A default can undo an edit, as the number of clients does if there are events.
    guard let new = try? edited.reloaded(), new != old,
      !new.isLarger(than: old), !new.hasWorseLinks(than: old)
    else { return false }
    // The times of the run show which message is overdue. So the delays stay, for now.
    if best.steps == nil, !lacksProgress, networks[0]?.promisesMessages == true,
      new.links.compactMap(\.delay) != old.links.compactMap(\.delay)
    {
      return false
    }
    // A higher default can lengthen the run (more rounds) or shorten it (fewer checkpoints).
    // So compare whole runs.
    let isHigher = new.hasHigherCount(than: old)
    if isHigher, best.steps != nil { return false }
    let steps = best.steps.map(NodeRenumbering(old: old.groups, new: new.groups).remap)
    guard let run = runner.reproduceFailure(new, steps) else { return false }
    if lacksProgress, new.cluster.replicas < old.cluster.replicas, runner.needsNoFault(run) {
      return false
    }
    if isHigher, !raisesCounts {
      couldRaiseCount = true
      return false
    }
    return (!isHigher || runner.isNoLonger(run, than: best)) && accept(run)
  }

  /// A step of a program is a timer or a piece of a stream, and later steps depend on nearly all
  /// earlier ones. A few faults then say more than a long schedule.
  private var isTooLongForSchedule: Bool { isProgram && best.steps == nil && best.size.steps > 300 }

  /// Converts the run into a schedule over fault-free links. Returns false if the failure is lost.
  mutating func tryConvertToSchedule() -> Bool {
    // An application's events say more than the replicas' steps.
    if best.outcome.narration != nil { return false }
    // A schedule cannot keep to a link rule with times, to synchrony, or to the time of `healed`.
    if isTooLongForSchedule || best.scenario.faultModel.timing == .synchronous
      || best.scenario.links.contains(where: \.isTimed) || keepsTimeOfPhase
    {
      return false
    }
    return networks.contains { links in
      runner.links = links
      return trySchedules()
    }
  }

  /// If the simplest timed run gives no schedule that fails within the limits, an earlier one may.
  private mutating func tryConvertEarlierRun() -> Bool {
    guard lacksProgress, best.scenario.liveness != nil, !isTooLongForSchedule, !keepsTimeOfPhase
    else { return false }
    let simplest = best
    let links = runner.links
    for scenario in ([first.scenario] + acceptedScenarios).dropLast().suffix(32).reversed() {
      runner.links = nil
      if tryCandidate(scenario, nil), tryConvertToSchedule() { return true }
    }
    best = simplest
    runner.links = links
    return false
  }

  private mutating func trySchedules() -> Bool {
    if lacksProgress { return tryScheduleUntilGST() }
    let all = best.entries.map(\.step).filter { $0.action != .heal }
    // A schedule costs O(steps × pending messages), so try the causal history of a long run first.
    let schedules =
      (all.count > Self.longRun ? [best.causalHistory.filter { $0.action != .heal }, all] : [all])
      .filter { $0.count <= Self.maxScheduleLength }
    let isMade = [false, true].contains { keepsStoreFaults in
      let edited = best.scenarioForSchedule(keepsStoreFaults: keepsStoreFaults)
      return schedules.contains { tryCandidate(edited, $0) }
    }
    return isMade || tryScheduleUntilGST()
  }

  /// Converts the run up to GST into a schedule. Prefers instant links for the rest of the run.
  private mutating func tryScheduleUntilGST() -> Bool {
    let entries = best.entries
    guard let end = entries.lastIndex(where: { $0.step.action == .heal }) else { return false }
    let steps = entries[...end].map(\.step)
    guard steps.count <= Self.maxScheduleLength else { return false }
    let bare = best.scenarioForSchedule(keepsStoreFaults: false, isHealed: true)
    let scenarios = [
      bare, best.scenarioForSchedule(keepsStoreFaults: true, isHealed: true),
      best.scenarioWithoutLinkFaults(keepsPartitions: false),
      best.scenarioWithoutLinkFaults(keepsPartitions: true),
    ]
    return scenarios.contains { tryCandidate($0, steps) }
  }

  /// Above this number of steps, the causal history is tried before the whole run.
  private static let longRun = 2_000
  /// Longer schedules are not tried.
  private static let maxScheduleLength = 20_000
}
