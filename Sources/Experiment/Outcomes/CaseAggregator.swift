import NocturneCryptography
import NocturneDeterminism
import NocturneTemporalLogic

/// Aggregates the runs of one case into a ``CaseReport``.
///
/// The report does not depend on the order in which runs are added or merged. So workers and
/// machines can share a seed sweep.
package struct CaseAggregator: Sendable {
  /// The case's name; empty when the scenario has one case.
  package let name: String
  /// The parameters of the case, as written in the scenario file.
  package let parameters: [(name: String, value: String)]
  package let expectations: CaseExpectations
  /// `open` for open-loop load, `closed` for closed-loop load.
  package var loadModel = "open"
  package var faultScope = FaultScope()
  package var setup: CaseSetup?
  /// See ``CaseReport/defaults``.
  package var defaults: [ScenarioFieldValue] = []
  package var point = SweepPoint()
  /// Whether the report lists every seed, and not only those that fail.
  package var keepsEverySeed = false
  /// The order in which the report lists message types; others follow by name.
  package var messageTypes: [String] = []
  /// The order in which the report lists kinds of faults; others follow by name.
  package var faultKinds: [String] = []
  /// See ``CaseReport/leadsWithMismatch``.
  package var leadsWithMismatch = false
  /// Returns ``PropertySummary/meaning`` for a name.
  package var meaning: @Sendable (String) -> String? = { _ in nil }
  /// Returns whether the property with this name demands progress.
  package var demandsProgress: @Sendable (String) -> Bool = { _ in true }
  /// The demands on all seeds of the case, if only some of them are run.
  package var demandsOnAllSeeds: CaseDemands?
  package var totals = CaseTotals()

  package init(
    name: String, parameters: [(name: String, value: String)], expectations: CaseExpectations
  ) {
    self.name = name
    self.parameters = parameters
    self.expectations = expectations
  }

  package var runs: Int { totals.seeds.count }

  /// Adds one run.
  ///
  /// - Precondition: All runs are of the same system, and have different seeds.
  /// - Returns: Whether this run alone makes a seed sweep fail. A vacuous run does not: another
  ///   seed may exercise the property.
  @discardableResult
  package mutating func addRun(_ record: RunRecord) -> Bool {
    let unmet = record.properties.filter {
      !expectations.expectedVerdict($0.name).isMet(by: $0.result)
    }
    let missed = expectations.figures.compactMap { name, _, limit -> MissedCount? in
      guard let count = record.measured.total(of: name), !count.meets(limit) else { return nil }
      return MissedCount(name: name, seed: record.seed, value: count.value)
    }
    let isExcused =
      missed.isEmpty
      && unmet.allSatisfy { property in
        let verdicts = expectations.expectedVerdict(property.name).verdicts
        // An expected violation need not occur in every seed.
        if verdicts.contains(.violated), VerdictExpectation.implicit.isMet(by: property.result) {
          return true
        }
        return property.result.verdict == .vacuous
          && (verdicts.contains(.holds) || verdicts.contains(.presumablyHolds))
      }
    totals.addRun(record, meetsExpectations: unmet.isEmpty && missed.isEmpty)
    totals.add(missed)
    if !unmet.isEmpty, isExcused { totals.excusedSeeds.append(record.seed) }
    return !isExcused
  }

  /// Adds further runs of the same case.
  package mutating func merge(_ other: CaseAggregator) {
    precondition(name == other.name, "cannot merge the runs of different cases")
    totals.merge(other.totals)
  }

  /// Builds the report of the runs so far.
  ///
  /// - Parameter replay: Returns the command that replays a seed.
  package func makeReport(replay: (_ seed: UInt64) -> String) -> CaseReport {
    let seeds = sortedSeeds
    for (previous, next) in zip(seeds, seeds.dropFirst()) {
      precondition(previous.seed < next.seed, "seed \(previous.seed) was added twice")
    }
    var report = CaseReport(name: name, parameters: parameters)
    report.loadModel = loadModel
    report.faultScope = faultScope
    report.setup = setup
    report.point = point
    report.leadsWithMismatch = leadsWithMismatch
    report.runs = UInt64(seeds.count)
    copyMeasurementsToReport(&report)
    let unused = report.measured.memory.stores.filter { $0.value == 0 }.map {
      "stores.\($0.key).delay"
    }
    report.defaults = defaults.filter { !unused.contains($0.path) }
    report.properties = propertySummaries(first: seeds.first?.seed, replay)
    report.specs = totals.specs.sorted { $0.name < $1.name }
    report.figures = expectations.figures.map { name, unit, limit in
      var figure = MetricCheckResult(name: name, unit: unit, limit: limit, in: report)
      if seeds.count > 1, let missed = totals.missedCounts.first(where: { $0.name == name }) {
        figure.value = missed.value
        figure.seed = missed.seed
        figure.isMet = false
      }
      return figure
    }
    // The verdict of a property says already that it is vacuous.
    report.gaps = totals.account.gaps(against: expectations.demands).filter { gap in
      !report.properties.contains { $0.name == gap.subject }
    }
    report.gapsOfFewSeeds = demandsOnAllSeeds.map(totals.account.gaps)?.map(\.reason) ?? []
    report.unmatchedPatterns = totals.account.unmatchedPatterns
    // A bound on time or on completed requests demands progress too, as a monitor may.
    report.checksOnlySafety =
      totals.account.checksOnlySafety(demandsProgress: demandsProgress)
      && !report.properties.contains { $0.verdict == .presumablyHolds }
      && expectations.paper.isEmpty && !report.figures.contains(where: \.demandsProgress)
    report.paper = expectations.paper.map { .init(figure: $0, check: $0.check(in: report)) }
    if seeds.count == 1 { report.drawn = seeds[0].drawn }
    if let first = seeds.first, seeds.allSatisfy({ $0.computed == first.computed }) {
      report.computed = first.computed
    }
    report.listedSeeds = keepsEverySeed ? seeds : seeds.filter { !$0.isMet }
    report.samples = seeds.compactMap(\.sample)
    report.digest = Self.combinedTraceDigest(of: seeds)
    report.distinctDigests = Self.countDistinctDigests(seeds)
    report.agreesWithRealSignatures = totals.agreesWithRealSignatures
    report.traps = totals.traps.sorted { $0.seed < $1.seed }
    for index in totals.traps.indices {
      report.traps[index].replay = replay(report.traps[index].seed)
    }
    if let seed = report.traps.first?.seed ?? seedToReplay(report) ?? seeds.first?.seed {
      report.replay = replay(seed)
    }
    return report
  }

  /// The seeds, ascending. In a sweep, a vacuous seed or one without an expected violation passes.
  private var sortedSeeds: [SeedSummary] {
    var seeds = totals.seeds.sorted { $0.seed < $1.seed }
    guard seeds.count > 1 else { return seeds }
    let excused = totals.excusedSeeds.sorted()
    var next = 0
    for index in seeds.indices where next < excused.count && seeds[index].seed == excused[next] {
      seeds[index].isMet = true
      next += 1
    }
    return seeds
  }

  private func copyMeasurementsToReport(_ report: inout CaseReport) {
    report.endings = RunRecord.EndReason.allCases.map { ending in
      CaseReport.EndReasonCount(
        ending: ending, runs: UInt64(totals.seeds.count { $0.ending == ending }))
    }.filter { $0.runs > 0 }
    let measured = totals.measured
    report.measured = measured
    report.seedGroupPercentiles = totals.seedGroupLatencies.filter { !$0.isEmpty }.map { group in
      LatencyRecord.percentiles.compactMap { group.value(at: $0.percentile) }
    }
    report.faults = Self.sortedByName(measured.faults, by: faultKinds, \.kind)
    report.messages.byType = Self.sortedByName(measured.messages.byType, by: messageTypes, \.label)
  }

  /// Summarises each property. An expected property that no run checked is inconclusive.
  private func propertySummaries(
    first: UInt64?, _ replay: (_ seed: UInt64) -> String
  ) -> [PropertySummary] {
    let checked = totals.tallies.map { tally in
      var summary = PropertySummary(
        name: tally.name, tla: tally.tla, expectation: expectations.expectedVerdict(tally.name),
        result: tally.result)
      summary.violations = tally.violations
      summary.failures = tally.failures
      for (index, failure) in tally.failures.enumerated() {
        summary.failures[index].replay = replay(failure.firstSeed)
      }
      summary.meaning = meaning(tally.name) ?? ""
      summary.firstSeed = tally.result.verdict == .holds ? nil : tally.seed
      summary.replay = (summary.firstSeed ?? first).map(replay)
      return summary
    }
    let unchecked = expectations.properties.filter { expected in
      !totals.tallies.contains { $0.name == expected.name }
    }
    return checked
      + unchecked.map {
        PropertySummary(
          name: $0.name, tla: nil, expectation: $0.expectation,
          result: MonitorResult(.inconclusive))
      }
  }

  /// The lowest seed with an unexpected verdict or count, or else with a violated or undecided
  /// property.
  private func seedToReplay(_ report: CaseReport) -> UInt64? {
    let unexpected = report.properties.filter { !$0.isExpected }
    let broken = report.properties.filter {
      switch $0.verdict {
      case .violated, .presumablyViolated, .inconclusive, .notFound: true
      case .holds, .presumablyHolds, .vacuous: false
      }
    }
    return unexpected.compactMap(\.firstSeed).min() ?? report.figures.compactMap(\.seed).min()
      ?? broken.compactMap(\.firstSeed).min()
  }

  /// The trace digest of a single seed, or the SHA-256 of the trace digests of several.
  ///
  /// The hash input has one hexadecimal digest per line, so `sha256sum` can recompute it.
  private static func combinedTraceDigest(of seeds: [SeedSummary]) -> String {
    if seeds.count < 2 { return seeds.first?.traceDigest ?? "" }
    return SHA256.hash(seeds.map { $0.traceDigest + "\n" }.joined().utf8).hex
  }

  private static func countDistinctDigests(_ seeds: [SeedSummary]) -> UInt64 {
    let digests = seeds.map(\.traceDigest).sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    let repeats = zip(digests, digests.dropFirst()).count { $0 == $1 }
    return UInt64(digests.count - repeats)
  }

  /// Sorts `elements` in the order of `names`. Unlisted elements follow alphabetically.
  private static func sortedByName<Element>(
    _ elements: [Element], by names: [String], _ name: (Element) -> String
  ) -> [Element] {
    let listed = names.compactMap { listed in elements.first { name($0) == listed } }
    let others = elements.filter { !names.contains(name($0)) }
      .sorted { name($0).utf8.lexicographicallyPrecedes(name($1).utf8) }
    return listed + others
  }
}
