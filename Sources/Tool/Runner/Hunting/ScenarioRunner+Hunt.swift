import Diagnostics
import Host
import NocturneKit
import Outcomes
public import Reporting

/// The options of a hunt. They correspond to the options of `nocturne hunt`.
public struct HuntOptions: Sendable {
  /// The number of runs, in all shards together; nil to run until the time is over.
  public var runs: UInt64?
  /// The limit on wall-clock time; nil for none.
  public var maxMilliseconds: UInt64?
  /// Hunts with different seeds make different runs.
  public var seed: UInt64 = 1
  public var strategies = HuntStrategy.allCases
  /// The number of threads. The result of a given number of runs does not depend on it.
  public var jobs = processorCount
  /// The hunt stops after this many failing runs, if set.
  public var failFast: UInt64?
  /// This process makes only the runs `number`, `number + count` and so on, counted from 1.
  public var shard: (number: UInt64, count: UInt64) = (1, 1)
  /// Receives each distinct failure as soon as it is found.
  public var onViolation: (@Sendable (HuntReport.Violation) -> Void)?

  public init(runs: UInt64?) { self.runs = runs }
}

extension ScenarioRunner {
  /// Searches for violations with all strategies, as `nocturne hunt` does. It writes no file.
  ///
  /// - Returns: One unshrunk run for each property and signature, and the work that was done.
  /// - Throws: ``RunFailure`` if the scenario is invalid.
  /// - Precondition: `options` has a strategy, at least one job, and a shard from 1 to its count.
  public func hunt(
    _ scenario: String, case caseName: String? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: HuntOptions
  ) throws(RunFailure) -> HuntReport {
    let selection = try ScenarioSelection(
      scenario, caseName, nil, overrides, nil, checksSpecs: false)
    return try hunt(load(selection, command: "hunt"), options: options)
  }

  package func hunt(_ input: LoadedScenario, options: HuntOptions) throws(RunFailure) -> HuntReport
  {
    let (start, cpu) = (ProcessClock.elapsedMicroseconds, ProcessClock.cpuMicroseconds)
    var hunt = try Hunt(input, systems, options)
    // After a trap, the program starts again. It must then get as far as before, however slowly.
    let limit = Traps.knownLabels.isEmpty ? options.maxMilliseconds : nil
    let elapsed: @Sendable () -> UInt64 = { (ProcessClock.elapsedMicroseconds - start) / 1_000 }
    let host = input.host
    let isOver: @Sendable () -> Bool = {
      Interrupt.isRequested || elapsed() >= limit ?? .max || host?.failure != nil
    }
    while !isOver(), hunt.runNextBatch(shouldStop: isOver) {
      if let runs = options.runs {
        progress?(hunt.report.runs, runs / options.shard.count)
      } else {
        progress?(elapsed(), limit ?? 0)
      }
    }
    var report = hunt.report
    if report.strategies.contains(where: { $0.name == "walks" && $0.runs == 0 }) {
      report.skipped.append(("walks", "the hunt ended before their first turn"))
    }
    if options.runs == nil { report.cpuUs = ProcessClock.cpuMicroseconds - cpu }
    for index in report.violations.indices { confirm(&report.violations[index], of: input) }
    report.gaps = hunt.gaps + input.endChildren()
    report.isInterrupted = Interrupt.isRequested
    return report
  }

  /// Replays the file of a failure, and looks for the cause of a stall.
  private func confirm(_ violation: inout HuntReport.Violation, of input: LoadedScenario) {
    guard let text = violation.scenario, let seed = violation.seed else { return }
    do {
      let saved = try replay(text, seed: seed, of: input, showing: violation.property)
      violation.cause = saved.causeOfStall(violation.property, in: saved.cases[0], seed: seed)
      violation.panic = violation.property == "NoPanic" ? try? saved.panickingStep(seed: seed) : nil
    } catch {
      violation.replayFailure = error.reason
    }
  }
}

extension LoadedScenario {
  fileprivate func panickingStep(seed: UInt64) throws(RunFailure) -> TraceEntry? {
    var request = RunRequest(seed: seed, crypto: cases[0].scenario.crypto)
    (request.property, request.cutsKnownHangsShort) = ("NoPanic", true)
    let results = try run(cases[0], request).record.properties
    guard let step = results.compactMap(\.result.violation).first?.step else { return nil }
    (request.captured, request.keptEvents) = (1..<step + 1, [step])
    return try run(cases[0], request).captured.last
  }
}

/// The runs of a hunt so far. They are made in parallel, and counted in the order of their numbers.
private struct Hunt {
  private(set) var report: HuntReport
  /// Whether a run trapped in an earlier worker process. The hunt then ends with that run.
  private let hasTrapped: Bool
  private let cases: [HuntedCase]
  private let options: HuntOptions
  private let label: String
  private var next: UInt64
  private var last: UInt64
  /// By case: the simulated runs, and the faults that the scenario lists.
  private var listed: [String: (runs: UInt64, faults: [ListedFault])] = [:]
  private var standstill: String?
  /// The properties that were still pending when the event limit ended a continued run.
  private var undecided: [String] = []

  init(_ input: LoadedScenario, _ systems: Registry<SystemEntry>, _ options: HuntOptions)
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
      try HuntedCase(scenarioCase, of: input, systems, strategies: options.strategies)
    }
    cases = all.filter { !$0.strategies.isEmpty }
    if cases.isEmpty {
      throw refusal(
        "none of the strategies can be used: \(all[0].skipped[0].value)",
        hint: "leave out '--strategy'")
    }
    let label = "\(CommandLineText.program) hunt \(input.reference), run "
    let trapped = Traps.knownLabels.filter { $0.hasPrefix(label) }
      .compactMap { UInt64($0.dropFirst(label.count)) }.min()
    (self.options, self.label, hasTrapped) = (options, label, trapped != nil)
    (next, last) = (options.shard.number, trapped ?? options.runs ?? .max)
    report = HuntReport(scenario: input.cases[0].scenario.name)
    report.continued.limit = RunEnd.certainStall
    report.faultScopes = cases.map(\.faultScope)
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
        vacuous.contains($0) && !isExcused($0) && !hunted.unreachable.contains($0)
      }
      return scenario.lackOfCorrectServers()
        + hunted.unreachable.map { Requirement($0, uncheckedBecause: "walks cannot check \($0)") }
        + unused.map { Requirement($0, uncheckedBecause: "\($0) was not exercised") }
        + faults.compactMap { $0.gap(after: runs) }.filter { !isExcused($0.subject) }
    }
    let loop = standstill.map { [Requirement("the run", uncheckedBecause: $0)] } ?? []
    let open = undecided.map {
      Requirement(
        $0,
        uncheckedBecause:
          "\($0) was still pending when a run reached a limit; raise 'limits.events', or "
          + "'duration' if the deadline is thousands of times as long")
    }
    return (loop + open + all).withoutDuplicates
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
  }

  /// Makes some more runs. Returns false if the hunt is over.
  mutating func runNextBatch(shouldStop: @escaping @Sendable () -> Bool) -> Bool {
    guard next <= last else { return false }
    let (cases, options, label, first) = (cases, options, label, next)
    var stream = RandomStream(seed: options.seed, name: "hunt.start", index: 0)
    let offset = options.seed == 1 ? 0 : stream.randomBelow(SeedRange.limit)
    // The first batches are small, so that `failFast` does not wait for runs that will not count.
    let perJob = min(report.runs / UInt64(options.jobs) + 1, 16)
    let count = min(UInt64(options.jobs) * perJob, (last - first) / options.shard.count + 1)
    let runs = parallelMap(count: Int(count), jobs: options.jobs, shouldStop: shouldStop) { index in
      let number = first + UInt64(index) * options.shard.count
      // The first runs are the cases as written, so that no case is left out.
      if number <= cases.count,
        let run = cases[Int(number - 1)].runAsWritten(label: label + "\(number)")
      {
        return (cases[Int(number - 1)], run)
      }
      let seed = (offset + number) % SeedRange.limit
      var random = RandomStream(seed: seed, name: "hunt.case", index: 0)
      var rest = random.randomBelow(cases.reduce(0) { $0 + $1.weight })
      var candidates = cases[...]
      while rest >= candidates[candidates.startIndex].weight {
        rest -= candidates.removeFirst().weight
      }
      let hunted = candidates[candidates.startIndex]
      return (hunted, hunted.run(number, seed: seed, label: label + "\(number)"))
    }
    for result in runs where next <= last {
      if let (hunted, run) = result {
        countCoverage(of: run, hunted)
        countResult(of: run, hunted)
      }
      next += options.shard.count
    }
    return true
  }

  private mutating func countCoverage(of run: HuntedCase.Run, _ hunted: HuntedCase) {
    if run.refusal == nil {
      report.coverage.add(.case, [hunted.scenarioCase.name], areReached: true)
    }
    report.coverage.add(.omitted, run.omitted, areReached: false)
    if run.isContinued { report.continued.runs += 1 }
    report.coverage.add(.property, run.undecided, areReached: true)
    undecided += run.undecided.filter { !undecided.contains($0) }
    report.coverage.add(.progress, run.pending.map(\.property), areReached: false)
    if let exercised = run.exercised {
      report.coverage.add(.property, exercised, areReached: true)
      report.coverage.hasWalks = true
    }
    guard let record = run.record else { return }
    var known = listed[hunted.scenarioCase.name] ?? (0, [])
    // If the hunt has added a behaviour of the same kind, the scenario's own has another name.
    let own = record.listedFaults.filter { hunted.listedFaults.contains($0.name) }
    ListedFault.merge(own, into: &known.faults)
    if own.count >= hunted.listedFaults.count { known.runs += 1 }
    listed[hunted.scenarioCase.name] = known
    standstill = standstill ?? record.standstill
    report.ignoredFacts = report.ignoredFacts ?? record.measured.ignoredFactsText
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
    for fault in record.faults {
      report.coverage.add(.fault, [fault.kind], areReached: fault.effective > 0)
    }
  }

  private mutating func countResult(of run: HuntedCase.Run, _ hunted: HuntedCase) {
    guard let row = report.strategies.firstIndex(where: { $0.name == run.strategy.rawValue })
    else { return }
    report.strategies[row].runs += 1
    if run.refusal != nil { report.strategies[row].refused += 1 }
    report.firstRefusal = report.firstRefusal ?? run.refusal
    if run.record?.ending.limit != nil { report.strategies[row].reachedLimit += 1 }
    if !run.violations.isEmpty { report.strategies[row].failed += 1 }
    for var violation in run.violations {
      if let known = report.violations.firstIndex(where: { $0.title == violation.title }) {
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
