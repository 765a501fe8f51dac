import NocturneDiagnostics
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The runs of a hunt so far. They are made in parallel, and counted in the order of their numbers.
struct Hunt {
  var state: HuntState
  let cases: [HuntedCase]
  /// The run that has trapped in an earlier worker process. The hunt ends with it.
  let trappedRun: UInt64?
  /// Receives a bug at once, and again when its needs are known.
  var onBug: (HuntReport.Violation) -> Void = { _ in }
  /// The bugs of `--bugs` that the user has accepted.
  var known: [KnownBug] = []
  private let options: HuntOptions
  private let label: String
  private let shares: WorkShares
  private let smallestCase: Int
  private let singleAttackCount: UInt64
  /// By case and property, for those that have failed.
  private var reliances: [[String]: FaultReliance?] = [:]

  /// A run, with its case, and the arm that pays for it.
  private typealias Planned = (caseIndex: Int, order: RunOrder, arm: Int?)

  /// The number of runs from one audit to the next. It is prime, so that every shard gets some.
  private static let auditPeriod: UInt64 = 61
  /// Lets each shard begin with another type of message, and another field.
  private static let turnsBetweenShards: UInt64 = 1_009

  init(_ input: LoadedScenario, _ options: HuntOptions)
    throws(RunFailure)
  {
    let line = CommandLineText(["hunt", input.reference])
    func refusal(_ message: String, hint: String) -> RunFailure {
      .diagnostics([line.diagnostic(RunDiagnostic.cannotHunt, at: 1, message, hint: hint)])
    }
    if let scripted = input.cases.first(where: { $0.scenario.schedule != nil }) {
      throw refusal(
        "the case '\(scripted.name)' has a schedule, which fixes every step",
        hint: "leave it out with '--set schedule=off'")
    }
    if let bare = input.cases.first(where: {
      $0.scenario.properties.isEmpty
        && input.system(of: $0.scenario).checkedSpecs(for: $0.scenario).isEmpty
    }), !input.source.checksSpecs {
      throw refusal(
        "the case '\(bare.name)' checks no property",
        hint: "add one under 'formulas:' or 'properties:'")
    }
    var all = try input.cases.map { scenarioCase throws(RunFailure) in
      try HuntedCase(scenarioCase, of: input, strategies: options.strategies)
    }
    let usable = all.indices.filter { !all[$0].strategies.isEmpty }
    let sizes = usable.map { all[$0].scenarioCase.scenario.nodeCount }
    guard let smallest = sizes.indices.min(by: { sizes[$0] < sizes[$1] }) else {
      throw refusal(
        "none of the strategies can be used: \(all[0].skipped.first?.value ?? "none is given")",
        hint: "leave out '--strategy'")
    }
    all[usable[smallest]].makeSmallWorlds()
    cases = usable.map { all[$0] }
    smallestCase = smallest
    singleAttackCount = UInt64(cases[smallest].singleAttackCount)
    let label = "\(CommandLineText.program) hunt \(input.reference), run "
    let trapped = Traps.knownLabels.filter { $0.hasPrefix(label) }
      .compactMap { UInt64($0.dropFirst(label.count).prefix(while: \.isNumber)) }.min()
    self.options = options
    self.label = label
    shares = WorkShares(cases)
    trappedRun = cases.contains { $0.trappedRun != nil } ? 0 : trapped
    var report = HuntReport(scenario: input.cases[0].scenario.name)
    report.faultScopes = cases.map(\.scenarioCase.scenario.faultScope)
    report.settings =
      (input.source.caseName.map { ["case " + $0] } ?? []) + input.settings.map(\.argument)
    report.specTexts = input.specTexts
    report.bugFolder = options.bugs?.path
    state = HuntState(
      report, next: options.shard.number, work: shares.start, caseCount: cases.count)
    for hunted in all { state.listTargets(of: hunted, among: cases) }
    for hunted in cases {
      if let run = hunted.trappedRun { countResult(of: run, hunted) }
    }
  }

  /// The number of the last run, as far as it is known.
  private var last: UInt64 {
    if state.failedRuns >= options.failFast ?? .max || state.report.childFailure != nil { return 0 }
    if let fixed = trappedRun ?? options.runs { return fixed }
    guard options.endsSoonAfterBug, let latest = state.report.unaccepted.map(\.firstRun).max()
    else { return .max }
    return latest + max(latest, 256 * options.shard.count)
  }

  /// Makes some more runs. Returns false if the hunt is over.
  mutating func runNextBatch(shouldStop: @escaping @Sendable () -> Bool) -> Bool {
    guard state.next <= last else { return false }
    let cases = cases
    let options = options
    let label = label
    let first = state.next
    // The first batches are small, so that `failFast` does not wait for runs that will not count.
    let perJob = min(state.report.runs / UInt64(options.jobs) + 1, 16)
    // A case as written may end the hunt.
    let count = min(
      first <= cases.count ? 1 : UInt64(options.jobs) * perJob,
      (last - first) / options.shard.count + 1, state.work.runsUntilUpdate)
    let numbers = (0..<count).map { first + $0 * options.shard.count }
    let planned = plan(numbers)
    let runs = parallelMap(count: Int(count), jobs: options.jobs, shouldStop: shouldStop) { index in
      let number = numbers[index]
      let (caseIndex, order, arm) = planned[index]
      let executor = cases[caseIndex].executor(subject: label + "\(number)")
      var run = cases[caseIndex].run(order, executor)
      if number % Self.auditPeriod == 1, let auditor = options.auditor {
        run.audit(by: auditor, executor)
      }
      return (caseIndex, run, arm)
    }
    for result in runs where state.next <= last {
      if case (let index, var run, let arm)? = result {
        let before = state
        run.acceptOldPanic(among: known, cases[index].executor(subject: label + "\(state.next)"))
        options.sample?.add(run)
        shares.count(run.work, for: arm, in: &state.work)
        state.countCoverage(of: run, cases[index], at: index)
        countResult(of: run, cases[index])
        // The signal may reach this process a little later than the user's program.
        if run.record?.isSpoiledByInterrupt ?? (run.childFailure != nil && Interrupt.isRequested) {
          state = before
        }
      }
      state.next += options.shard.count
    }
    return true
  }

  /// Chooses the runs with these numbers. They are the next ones of this shard.
  private func plan(_ numbers: [UInt64]) -> [Planned] {
    var stream = RandomStream(seed: options.seed, name: "hunt.start", index: 0)
    let offset = options.seed == 1 ? 0 : stream.randomBelow(SeedRange.limit)
    let firstTurn = offset + (options.shard.number - 1) * Self.turnsBetweenShards
    var counts = state.work
    return numbers.map { number in
      let seed = (offset + number) % SeedRange.limit
      if let opening = openingRun(number, seed: seed) { return opening }
      let (index, turn) = counts.drawArm(for: seed)
      let arm = shares.arms[index]
      var order = RunOrder(recipe: arm.recipe, seed: seed, turn: firstTurn + turn)
      if arm.isSmall { order.world = Int(seed % UInt64(cases[arm.caseIndex].worlds.count)) }
      return (arm.caseIndex, order, index)
    }
  }

  /// The first runs are the cases as written, so that no case is left out. After those, every
  /// second run tries one behaviour by itself, until all have been tried.
  private func openingRun(_ number: UInt64, seed: UInt64) -> Planned? {
    if number <= cases.count {
      let hunted = cases[Int(number - 1)]
      let order = RunOrder(recipe: .asWritten, seed: hunted.scenarioCase.scenario.seeds.first)
      return hunted.strategies.contains(.seeds) ? (Int(number - 1), order, nil) : nil
    }
    let (turn, rest) = (number - UInt64(cases.count) - 1).quotientAndRemainder(dividingBy: 2)
    guard rest == 1, turn < singleAttackCount else { return nil }
    let world = cases[smallestCase].worlds.indices.first
    return (
      smallestCase, RunOrder(recipe: .singleAttack, world: world, seed: seed, turn: turn), nil
    )
  }

  private mutating func countResult(of run: HuntedRun, _ hunted: HuntedCase) {
    let executor = hunted.executor(subject: label + "\(state.next)")
    var run = run
    run.examineTrap(executor)
    guard let row = state.report.strategies.firstIndex(where: { $0.name == run.strategy.rawValue })
    else { return }
    state.report.strategies[row].runs += 1
    if run.refusal != nil { state.report.strategies[row].refused += 1 }
    if run.record?.ending.limit != nil { state.report.strategies[row].reachedLimit += 1 }
    if !run.failures.isEmpty { state.report.strategies[row].failed += 1 }
    state.report.firstRefusal = state.report.firstRefusal ?? run.refusal
    state.report.childFailure = run.childFailure
    var isAccepted = true
    for found in run.failures.flatMap({ classify($0, of: run, hunted, executor) }) {
      var failure = HuntReport.Violation(found, hasFile: isFurther(found))
      failure.firstRun = state.next
      failure.strategy = run.strategy.rawValue
      failure.isInSmallWorld = run.isSmall
      failure.caseName = hunted.scenarioCase.name
      failure.meaning = hunted.meaning(of: failure.property)
      let bug = state.report.add(failure)
      if let bug, bug.name == failure.name { onBug(bug) }
      if bug?.isKnown != true { isAccepted = false }
    }
    if !isAccepted { state.failedRuns += 1 }
  }

  /// Whether none of the bugs so far explains the failure.
  private func isFurther(_ failure: Failure) -> Bool {
    !state.report.violations.contains { $0.bug.explains(failure.bug) }
  }

  private mutating func reliance(
    of property: String, in hunted: HuntedCase, _ executor: Executor
  ) -> FaultReliance? {
    let key = [hunted.scenarioCase.name, property]
    if let known = reliances[key] { return known }
    let found = hunted.reliance(of: property, executor)
    reliances[key] = .some(found)
    return found
  }

  /// Returns the failure with its needs, and the trap that a milder run may have met.
  private mutating func classify(
    _ failure: Failure, of run: HuntedRun, _ hunted: HuntedCase, _ executor: Executor
  ) -> [Failure] {
    let bugs = state.report.violations.map(\.bug)
    let isFurther = isFurther(failure)
    let reliance = reliance(of: failure.property, in: hunted, executor)
    let own = reliance?.faults(among: run.ownFaults) ?? []
    let kept = own.filter { run.scenario?.has([$0]) == true }
    // The strategy has taken away a fault without which the property cannot hold.
    if kept != own, reliance?.failsWithoutFaults == true { return [] }
    guard
      var classifier = BugClassifier(
        failure, of: run, kept: kept, keepsPartition: hunted.scenarioCase.scenario.staysPartitioned,
        executor),
      !isFurther || state.report.hasRoom
    else { return [failure] }
    if isFurther { onBug(HuntReport.Violation(failure)) }
    classifier.classify(among: bugs, after: state.report.runs)
    guard var broken = classifier.brokenRun, !Interrupt.isRequested else {
      return [classifier.failure]
    }
    broken.examineTrap(executor.part("milder"))
    state.report.childFailure = broken.childFailure
    return [classifier.failure] + broken.failures
  }
}
