import Diagnostics
import Host
import NocturneKit
import Outcomes
import Reporting

/// The runs of a hunt so far. They are made in parallel, and counted in the order of their numbers.
struct Hunt {
  private(set) var report: HuntReport
  /// Whether a run trapped in an earlier worker process. The hunt then ends with that run.
  private let hasTrapped: Bool
  private let cases: [HuntedCase]
  private let options: HuntOptions
  private let label: String
  private var shares: WorkShares
  private var next: UInt64
  private var last: UInt64
  /// By case: the simulated runs, and the faults that the scenario lists.
  private var listed: [String: (runs: UInt64, faults: [ListedFault])] = [:]
  private var standstill: String?
  /// The first panic of an attacker that has left more unchecked than an added attack.
  private var cutAttack: Requirement?
  /// The first pause that has left a busy loop undecided.
  private var cutLoop: Requirement?
  /// The first failure that may show no bug.
  private var doubtfulFailure: Requirement?
  /// The properties that were still pending when the scenario's `limits` ended a run.
  private var undecided: [String] = []
  /// Whether a run that demands progress has come to its end.
  private var hasEndedWholeRun = false

  /// The number of runs from one audit to the next. It is prime, so that every shard gets some.
  private static let auditPeriod: UInt64 = 61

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
    let all = try input.cases.map { scenarioCase throws(RunFailure) in
      try HuntedCase(scenarioCase, of: input, strategies: options.strategies)
    }
    cases = all.filter { !$0.strategies.isEmpty }
    if cases.isEmpty {
      throw refusal(
        "none of the strategies can be used: \(all[0].skipped[0].value)",
        hint: "leave out '--strategy'")
    }
    let label = "\(CommandLineText.program) hunt \(input.reference), run "
    let trapped = Traps.knownLabels.filter { $0.hasPrefix(label) }
      .compactMap { UInt64($0.dropFirst(label.count).prefix(while: \.isNumber)) }.min()
    (self.options, self.label, hasTrapped) = (options, label, trapped != nil)
    (next, last) = (options.shard.number, trapped ?? options.runs ?? .max)
    shares = WorkShares(cases)
    report = HuntReport(scenario: input.cases[0].scenario.name)
    report.faultScopes = cases.map(\.scenarioCase.scenario.faultScope)
    for hunted in all { listTargets(of: hunted) }
    for hunted in cases {
      guard let run = hunted.trappedRun else { continue }
      countResult(of: run, hunted)
      last = 0
    }
  }

  /// The things that the scenario asks for, and that no run has checked.
  var gaps: [Requirement] {
    let vacuous = report.coverage.unreached(.property)
    let all = cases.flatMap { hunted -> [Requirement] in
      let scenario = hunted.scenarioCase.scenario
      let (runs, faults) = listed[hunted.scenarioCase.name] ?? (0, [])
      func isExcused(_ subject: String) -> Bool {
        scenario.expectations.contains {
          $0.verdicts?.contains(.vacuous) != false && ($0.subject + ".").hasPrefix(subject + ".")
        }
      }
      // `--spec` takes every module of a system, and a scenario need not reach them all.
      let idleSpecs = hunted.specs.allSatisfy(vacuous.contains) ? hunted.specs : []
      let unused = (scenario.namedProperties + idleSpecs).filter {
        vacuous.contains($0) && !isExcused($0)
      }
      return scenario.lackOfCorrectServers()
        + unused.map { Requirement($0, uncheckedBecause: "\($0) is vacuous") }
        + faults.compactMap { $0.gap(after: runs) }.filter { !isExcused($0.subject) }
    }
    let loop = standstill.map { [Requirement("the run", uncheckedBecause: $0)] } ?? []
    let open = undecided.map {
      Requirement(
        $0,
        uncheckedBecause:
          Interrupt.isRequested
          ? "\($0) was still pending at the interrupt"
          : "\($0) was still pending when a run reached a limit; raise 'limits', or lower 'settle'")
    }
    let lacksProgress =
      !hasEndedWholeRun && report.reduced.runs > 0
      && cases.contains(where: \.checks.progress)
    let progress = Requirement(
      "progress", uncheckedBecause: "no run that demands progress came to its end")
    let cut = [cutAttack, cutLoop, doubtfulFailure].compactMap(\.self)
    return (loop + cut + open + all + (lacksProgress ? [progress] : [])).withoutDuplicates
  }

  /// Lists the strategies, and everything that the runs should reach.
  private mutating func listTargets(of hunted: HuntedCase) {
    for strategy in hunted.strategies
    where !report.strategies.contains(where: { $0.name == strategy.rawValue }) {
      report.strategies.append(.init(name: strategy.rawValue))
    }
    for skipped in hunted.skipped
    where !cases.contains(where: { $0.strategies.contains { $0.rawValue == skipped.name } })
      && !report.skipped.contains(where: { $0.name == skipped.name })
    {
      report.skipped.append((skipped.name, skipped.value))
    }
    let (scenario, schema) = (hunted.scenarioCase.scenario, hunted.schema)
    report.coverage.add(.case, [hunted.scenarioCase.name], areReached: false)
    report.coverage.add(
      .checked, schema.properties.filter { !schema.publishedProperties.contains($0) },
      areReached: false)
    report.coverage.add(.checked, scenario.properties, areReached: true)
    report.coverage.add(.property, hunted.specs, areReached: false)
    report.coverage.add(.leftOut, hunted.leftOut, areReached: false)
    report.coverage.add(
      .property, scenario.properties.filter { !hunted.leftOut.contains($0) }, areReached: false)
    report.coverage.add(.fact, schema.emittedFacts.flatMap(schema.formulaNames), areReached: false)
    report.coverage.add(.message, hunted.schema.messages, areReached: false)
    report.coverage.add(.fault, hunted.allowedFaults.map(\.name), areReached: false)
    if scenario.faultModel.isByzantine {
      report.coverage.add(
        .behaviour, schema.behaviours.filter(\.isAvailable).map(\.name), areReached: false)
    }
    report.reduced.changes =
      (report.reduced.changes + (hunted.reduced?.changes ?? [])).withoutDuplicates
  }

  /// Makes some more runs. Returns false if the hunt is over.
  mutating func runNextBatch(shouldStop: @escaping @Sendable () -> Bool) -> Bool {
    guard next <= last else { return false }
    let (cases, options, label, first, shares) = (cases, options, label, next, shares)
    var stream = RandomStream(seed: options.seed, name: "hunt.start", index: 0)
    let offset = options.seed == 1 ? 0 : stream.randomBelow(SeedRange.limit)
    // The first batches are small, so that `failFast` does not wait for runs that will not count.
    let perJob = min(report.runs / UInt64(options.jobs) + 1, 16)
    let count = min(
      UInt64(options.jobs) * perJob, (last - first) / options.shard.count + 1,
      shares.runsUntilUpdate)
    let runs = parallelMap(count: Int(count), jobs: options.jobs, shouldStop: shouldStop) {
      index -> (HuntedCase, HuntedRun, arm: Int?) in
      let number = first + UInt64(index) * options.shard.count
      let (seed, label) = ((offset + number) % SeedRange.limit, label + "\(number)")
      let arm = shares.arm(for: seed)
      // The first runs are the cases as written, so that no case is left out.
      let written = number <= cases.count ? cases[Int(number - 1)].runAsWritten(label: label) : nil
      let hunted = cases[written == nil ? shares.arms[arm].caseIndex : Int(number - 1)]
      let (recipe, isReduced) = (shares.arms[arm].recipe, shares.arms[arm].isReduced)
      var run = written ?? hunted.run(recipe, isReduced: isReduced, seed: seed, label: label)
      if number % Self.auditPeriod == 1, let auditor = options.auditor,
        let failures = hunted.simulator(label: label + ", audit").audit(run, by: auditor)
      {
        (run.isAudited, run.violations) = (true, failures)
      }
      return (hunted, run, written == nil ? arm : nil)
    }
    for result in runs where next <= last {
      if let (hunted, run, arm) = result {
        self.shares.count(run.work, for: arm)
        countCoverage(of: run, hunted)
        countResult(of: run, hunted)
      }
      next += options.shard.count
    }
    return true
  }

  private mutating func countCoverage(of run: HuntedRun, _ hunted: HuntedCase) {
    if run.refusal == nil {
      report.coverage.add(.case, [hunted.scenarioCase.name], areReached: true)
    }
    report.coverage.add(.omitted, run.omitted, areReached: false)
    if let panic = run.byzantinePanic { report.coverage.add(.attack, [panic], areReached: false) }
    cutAttack = cutAttack ?? run.gapAfterByzantinePanic
    doubtfulFailure = doubtfulFailure ?? run.doubt
    cutLoop = cutLoop ?? run.gapAfterPause
    if cutLoop != nil { report.coverage.add(.property, ["NoPanic"], areReached: true) }
    if run.scenario?.taskPauses.count ?? 0 > hunted.scenarioCase.scenario.taskPauses.count {
      report.taskPauseRuns += 1
    }
    if run.isReduced { report.reduced.runs += 1 }
    if run.isAudited { report.auditedRuns += 1 }
    for refusal in run.untried where !report.skipped.contains(where: { $0.name == refusal.name }) {
      report.skipped.append((refusal.name, refusal.value))
    }
    report.coverage.add(.property, run.undecided, areReached: true)
    undecided += run.undecided.filter { !undecided.contains($0) }
    report.coverage.add(.progress, run.undemanded, areReached: false)
    guard let record = run.record else { return }
    if !run.isReduced, record.ending.limit == nil { hasEndedWholeRun = true }
    var known = listed[hunted.scenarioCase.name] ?? (0, [])
    // If the hunt has added a behaviour of the same kind, the scenario's own has another name.
    let own = record.listedFaults.filter { hunted.listedFaults.contains($0.name) }
    ListedFault.merge(own, into: &known.faults)
    if own.count >= hunted.listedFaults.count { known.runs += 1 }
    listed[hunted.scenarioCase.name] = known
    standstill = standstill ?? record.standstill
    report.ignoredFacts = report.ignoredFacts ?? record.measured.ignoredFactsText
    report.spinPlaces.formUnion(record.spinPlaces)
    if record.progress?.needed ?? .zero > .zero { report.continuedRuns += 1 }
    report.progress = ProgressBound.merging([report.progress, record.progress])
    report.coverage.isMeasured = true
    let decided = record.properties.filter {
      ![.vacuous, .inconclusive].contains($0.result.verdict)
    }
    // Other parameters can make further properties apply.
    report.coverage.add(.checked, decided.map(\.name), areReached: true)
    report.coverage.add(.property, decided.map(\.name), areReached: true)
    let facts = zip(hunted.schema.emittedFacts, record.factCounts).filter { $1 > 0 }
    for names in facts.map({ hunted.schema.formulaNames(of: $0.0) }) {
      report.coverage.add(.fact, names, areReached: true)
      if names.count > 1 { report.coverage.add(.uncounted, names, areReached: false) }
    }
    report.coverage.add(.message, record.messages.byType.map(\.label), areReached: true)
    let behaviours = run.scenario?.byzantine.flatMap(\.behaviours) ?? []
    report.coverage.add(.behaviour, behaviours.map(\.kind), areReached: true)
    for fault in record.faults {
      report.coverage.add(.fault, [fault.kind], areReached: fault.effective > 0)
    }
  }

  private mutating func countResult(of run: HuntedRun, _ hunted: HuntedCase) {
    guard let row = report.strategies.firstIndex(where: { $0.name == run.strategy.rawValue })
    else { return }
    report.strategies[row].runs += 1
    if run.refusal != nil { report.strategies[row].refused += 1 }
    report.firstRefusal = report.firstRefusal ?? run.refusal
    if run.record?.ending.limit != nil { report.strategies[row].reachedLimit += 1 }
    if !run.violations.isEmpty { report.strategies[row].failed += 1 }
    let simulator = hunted.simulator(label: label + "\(next), causes")
    let violations = run.violations.flatMap { violation in
      // A hunt that stops at its first failure has nothing to keep apart.
      guard hunted.demands[violation.property]?.isLiveness == true, options.failFast != 1,
        let scenario = run.scenario
      else { return [violation] }
      return simulator.classify(violation, in: scenario, known: report.violations)
    }
    for var violation in violations {
      if let known = report.violations.firstIndex(where: { $0.explains(violation) }) {
        report.violations[known].runs += 1
        continue
      }
      (violation.firstRun, violation.strategy) = (next, run.strategy.rawValue)
      violation.caseName = hunted.scenarioCase.name
      violation.meaning = hunted.meaning(of: violation.property)
      report.violations.append(violation)
      options.onViolation?(violation)
      // The user is waiting, so a timed hunt ends early. After each new failure it
      // makes as many runs again, and at least 256.
      if options.runs == nil, !hasTrapped { last = next + max(next, 256 * options.shard.count) }
    }
    report.childFailure = run.childFailure
    let failed = report.strategies.reduce(0) { $0 + $1.failed }
    if failed >= options.failFast ?? .max || run.childFailure != nil { last = next }
  }
}
