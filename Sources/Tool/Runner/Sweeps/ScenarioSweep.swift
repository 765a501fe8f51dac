import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting

/// Runs all cases, seeds and canaries of a scenario, for both the library and the command line.
package struct ScenarioSweep {
  private let input: LoadedScenario
  private let options: RunOptions
  private let retest: RetestResult?
  package let jobs: Int
  /// Receives increments of progress from any thread, in thousandths of a run.
  package var onProgress: (@Sendable (UInt64) -> Void)?
  /// Receives the record of each seed, in order.
  package var onRecord: (ScenarioCase, RunRecord) -> Void = { _, _ in }
  /// Keeps the records of failing seeds, so that they need not run again.
  package var recordings: Recordings?
  /// Receives the index and the report of each finished case.
  package var onCase: (Int, CaseReport) throws(RunFailure) -> Void = { _, _ in }
  /// Tests the finished runs for determinism, and records the result in the report.
  package var verify: ((inout RunReport) throws(RunFailure) -> Void)?
  /// Repeats some of the runs in another order, which also shows a global that links them.
  package var sample: RunSample?

  package init(_ input: LoadedScenario, _ options: RunOptions, retest: RetestResult? = nil) {
    self.retest = retest
    self.input = input
    self.options = options
    jobs = min(max(options.jobs ?? processorCount, 1), 1_024)
  }

  private var seeds: SeedRange { input.seeds }

  /// The number of seeds times the number of cases.
  package var runCount: UInt64 {
    UInt64(clamping: UInt128(seeds.count) * UInt128(input.cases.count))
  }

  /// Runs the scenario. If shards have already run its seeds, pass their totals, one per case.
  package func runAllCases(shardTotals: [CaseTotals]? = nil) throws(RunFailure) -> RunReport {
    var report = RunReport(input, seeds, [], retest: retest)
    for (index, scenarioCase) in input.cases.enumerated() {
      let sum =
        if let shardTotals { shardTotals[index] } else { try runSeeds(seeds, of: scenarioCase) }
      var item = self.makeCaseReport(of: scenarioCase, sum)
      item.position = input.caseNames.firstIndex(of: scenarioCase.name) ?? 0
      report.cases.append(item)
      if Interrupt.isRequested { break }
      report.addScalingPoints(of: item, input)
      try onCase(index, item)
      if shardTotals == nil, report.childFailure != nil { return markingIncompleteCases(report) }
    }
    if seeds.count > 1 {
      report.canaries = try CanaryCheck(input: input, jobs: jobs).runAllCanaries()
    }
    if !Interrupt.isRequested { try verify?(&report) }
    try sample?.repeatRuns(of: &report)
    report.isInterrupted = Interrupt.isRequested
    report.gaps = input.endChildren()
    if report.isMet { report.gaps += retest?.doubts ?? [] }
    return markingIncompleteCases(report)
  }

  /// Runs a range of seeds. If signatures are simulated by default, it also repeats the scenario's
  /// first seed with real signatures, and compares the verdicts.
  package func runSeeds(_ range: SeedRange, of scenarioCase: ScenarioCase) throws(RunFailure)
    -> CaseTotals
  {
    let sweep = SeedSweep(
      scenarioCase, of: input,
      seeds: range, jobs: jobs, failFast: options.failFast, progress: onProgress)
    var aggregator = CaseAggregator(
      scenarioCase, input.system(of: scenarioCase.scenario), keepsEverySeed: options.keepsEverySeed)
    var first: RunRecord?
    let traps = try sweep.runSeeds { record in
      if record.seed == seeds.first { first = record }
      onRecord(scenarioCase, record)
      sample?.add(record, of: scenarioCase)
      let hasFailed = aggregator.addRun(record)
      if hasFailed { recordings?.keep(record, of: scenarioCase) }
      return hasFailed
    }
    for trap in traps { aggregator.totals.add(trap, after: sweep.record(before: trap)) }
    if input.isIdealByDefault, let first, !Interrupt.isRequested {
      let real = try? input.run(scenarioCase, RunRequest(seed: first.seed, crypto: .memo)).record
      aggregator.totals.agreesWithRealSignatures =
        real?.properties.map(\.result.verdict) == first.properties.map(\.result.verdict)
    }
    return aggregator.totals
  }

  /// Compares the results of a case with its expectations.
  package func makeCaseReport(of scenarioCase: ScenarioCase, _ sum: CaseTotals) -> CaseReport {
    // The test of a saved failure has its own account, of all its seeds.
    let demands = retest == nil ? input.demands(on: sum.runs, of: scenarioCase.scenario) : .init()
    var aggregator = CaseAggregator(
      scenarioCase, input.system(of: scenarioCase.scenario), keepsEverySeed: options.keepsEverySeed,
      demands: demands, excusesAll: retest?.showsOnlyKnownBugs == true)
    aggregator.demandsOnAllSeeds = input.demandsOnAllSeeds(
      beyond: sum.runs, of: scenarioCase.scenario)
    aggregator.totals = sum
    return aggregator.makeReport { input.replayCommand(scenarioCase, seed: $0) }
  }

  /// Marks the cases that did not run or were not fully tested.
  package func markingIncompleteCases(_ report: RunReport) -> RunReport {
    var report = report
    report.missing = input.cases.dropFirst(report.cases.count).map(\.name)
    for (index, item) in report.cases.enumerated() {
      let isShort = item.runs + UInt64(item.traps.count) < seeds.count
      let caught = report.canaries.count { $0.caseName == item.name && $0.isCaught }
      let lacksCanary = seeds.count > 1 && caught < input.cases[index].canaries.count
      let isUnverified = verify != nil && report.isInterrupted || report.mismatches > 0
      report.cases[index].isUnconfirmed = isShort || lacksCanary || isUnverified
      if isShort, !report.isInterrupted { report.hasFailedFast = true }
      // No single seed shows these failures, so the replay line repeats the whole case.
      let missesFigure =
        seeds.count > 1 && item.figureChecks.contains { !$0.isMet && $0.seed == nil }
      let lacksCoverage = seeds.count > 1 && item.outcome == .inconclusive && !item.gaps.isEmpty
      if missesFigure || lacksCoverage || lacksCanary || isUnverified
        || item.agreesWithRealSignatures == false
      {
        report.cases[index].replay = sweepCommand(item.name)
      }
    }
    for (index, canary) in report.canaries.enumerated() where !canary.isCaught {
      report.canaries[index].replay = sweepCommand(canary.caseName)
    }
    return report
  }

  /// The command that runs all seeds of a case.
  private func sweepCommand(_ name: String) -> String {
    var source = input.source
    if !input.hasSingleCase { source.caseName = name }
    let flags = verify == nil && sample?.mismatch == nil ? [] : ["--verify"]
    return CommandLineText.shellLine(source.runArguments(seeds) + flags)
  }
}
