import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// Searches each case for the highest open load that meets its latency bounds.
package struct CapacitySearch {
  /// The range of the number of requests in one run.
  private static let requests: ClosedRange<UInt64> = 10...500_000
  /// The range of the number of seeds, unless the user has chosen them.
  private static let seedCounts: ClosedRange<UInt64> = 5...200
  /// Without a wish of the user, an interval beyond ± so many percent gets longer runs, once.
  private static let defaultPrecision = 25

  private let input: LoadedScenario
  private let jobs: Int?
  private let hasFixedSeeds: Bool
  /// Called after each load that was tried.
  package var onProbe: () -> Void = {}
  /// The runs get longer until the interval is within ± so many percent.
  package var precision: Int?

  package init(_ input: LoadedScenario, jobs: Int?, hasFixedSeeds: Bool) {
    self.input = input
    self.jobs = jobs
    self.hasFixedSeeds = hasFixedSeeds
  }

  package func run() throws(RunFailure) -> CapacityReport {
    var report = CapacityReport(of: RunReport(input, input.seeds, []))
    for subject in try VariableLoad.all(in: input) where !Interrupt.isRequested {
      let found = try narrow(subject)
      report.cases.append(found)
      if let precision, found.best != nil, found.precision ?? .infinity > Double(precision) {
        let reason =
          "the interval of case \(found.name) stays beyond ±\(precision) %; use more seeds"
        report.gaps.append(Requirement("the precision", uncheckedBecause: reason))
      }
    }
    report.gaps += input.endChildren()
    if Interrupt.isRequested {
      report.gaps.insert(
        Requirement("the search", uncheckedBecause: "it was interrupted"), at: 0)
    }
    return report
  }

  /// Searches a case, and again with four times the time while its interval is too wide.
  private func narrow(_ subject: VariableLoad) throws(RunFailure) -> CaseCapacity {
    var subject = subject
    var result = try search(&subject, from: subject.rate)
    while let best = result.best, let reached = result.precision,
      reached > Double(precision ?? Self.defaultPrecision)
        || precision == nil && best.hasThinGroups,
      precision != nil || subject.addedTime == .zero,
      best.rate * 8 <= subject.rate(for: Self.requests.upperBound)
    {
      subject.addedTime = subject.addedTime + subject.measuredTime * 3
      let longer = try search(&subject, from: best.rate)
      if Interrupt.isRequested { break }
      result = longer
    }
    return result
  }

  /// Searches a case, and again while only clients or samples are lacking.
  private func search(_ subject: inout VariableLoad, from rate: UInt64) throws(RunFailure)
    -> CaseCapacity
  {
    var count = max(UInt64(input.seeds.count), Self.seedCounts.lowerBound)
    var start = rate
    while true {
      let last = min(input.seeds.first + count, SeedRange.limit) - 1
      let seeds = hasFixedSeeds ? input.seeds : SeedRange(input.seeds.first, last)
      var result = try search(subject, from: start, seeds)
      if Interrupt.isRequested || result.failure != nil { return result }
      if let rate = try addClients(to: &subject, after: &result) {
        start = rate
        continue
      }
      if result.failure != nil { return result }
      if let sparse = result.highestTolerable, sparse.status == .fewSamples, !hasFixedSeeds,
        sparse.report.samplePercent > 0, count < Self.seedCounts.upperBound
      {
        count = min(count * 125 / sparse.report.samplePercent + 1, Self.seedCounts.upperBound)
        start = sparse.rate
        continue
      }
      // Clients also hold requests back if the servers are the limit. Only a test shows the cause.
      if result.best != nil, let excess = result.excess, subject.hasThrottle,
        excess.report.measured.saturation(of: Bottleneck.throttle) != nil
      {
        let free = try probe(subject.freeingClients(lanes: false), at: excess.rate, seeds)
        if free.status == .failed { result.probes.append(free) }
        result.isThrottled = free.status == .met
      }
      if result.highestTolerable == nil { try testClients(of: subject, &result) }
      return result
    }
  }

  /// If no load meets the bounds, finds out whether one would with clients that hold nothing back.
  private func testClients(of subject: VariableLoad, _ result: inout CaseCapacity)
    throws(RunFailure)
  {
    let limits = (subject.growingGroups.isEmpty ? ["lanes"] : []) + [Bottleneck.throttle]
    let limit = limits.first { resource in
      result.probes.contains { $0.report.measured.saturation(of: resource) != nil }
    }
    guard let limit, let highest = result.probes.last?.rate else { return }
    let free = subject.freeingClients(lanes: limit == "lanes")
    // A system may refuse so many lanes.
    guard (try? free.load(rate: highest, seeds: result.seeds, longerBy: .zero)) != nil else {
      return
    }
    let other = try search(free, from: highest, result.seeds, forAnyLoadUpTo: highest * 16)
    result.probes += other.probes.filter { $0.status == .failed }
    result.withFreeClients = other.highestTolerable.map {
      (limit, free.clientSettings.map(\.argument), $0)
    }
  }

  /// - Parameter ceiling: If set, the search ends at the first tolerable load.
  func search(
    _ subject: VariableLoad, from start: UInt64, _ seeds: SeedRange,
    forAnyLoadUpTo ceiling: UInt64? = nil
  ) throws(RunFailure) -> CaseCapacity {
    var result = CaseCapacity(name: subject.name, seeds: seeds)
    result.eventCounts = subject.eventCounts
    result.clients = subject.clientCount
    let lowest = subject.rate(for: Self.requests.lowerBound)
    let range =
      lowest...max(min(subject.rate(for: Self.requests.upperBound), ceiling ?? .max), lowest)
    var next: UInt64? = Self.rounded(min(max(start, range.lowerBound), range.upperBound))
    while let rate = next, !result.probes.contains(where: { $0.rate == rate }) {
      let position = result.probes.count { $0.rate < rate }
      result.probes.insert(try probe(subject, at: rate, seeds), at: position)
      result.isInterrupted = Interrupt.isRequested
      if result.failure != nil || result.isInterrupted { break }
      if ceiling != nil, result.highestTolerable != nil { break }
      next = Self.nextRate(after: result, in: range).map(Self.rounded)
    }
    return result
  }

  /// Doubles or halves the rate until the result changes, and then bisects to within 2 %.
  private static func nextRate(after result: CaseCapacity, in range: ClosedRange<UInt64>) -> UInt64?
  {
    guard let lowest = result.probes.first, let highest = result.probes.last else { return nil }
    let higher = highest.rate * 2 <= range.upperBound ? highest.rate * 2 : nil
    guard let low = result.highestTolerable?.rate else {
      // Few requests say little about a percentile, but an overload is no reason to give up.
      let isOverloaded = lowest.status == .backlog || lowest.report.measured.isSaturated
      if lowest.rate / 2 >= max(range.lowerBound / (isOverloaded ? 10 : 1), 1) {
        return lowest.rate / 2
      }
      // A system that waits for full batches gets faster with more load.
      return (highest.status == .slow ? higher : nil) ?? rateBetweenMisses(in: result)
    }
    guard let high = result.excessive.first?.rate else { return higher }
    if high * 100 > low * 102 { return (low + high) / 2 }
    // A miss can be chance, so look a little further. The other loads serve the interval.
    let untried = [104...108, 86...96, 65...85, 30...60].first { (percent: ClosedRange<UInt64>) in
      !result.probes.contains { percent.contains($0.rate * 100 / low) }
    }
    if let untried { return low * (untried.lowerBound + untried.upperBound) / 200 }
    return highest.isSurelyTooHigh ? nil : higher
  }

  /// Looks between loads that have all missed, because the good ones can be a narrow band. It
  /// bisects to within 3 % around the nearest miss, and then tries once in each wide gap.
  private static func rateBetweenMisses(in result: CaseCapacity) -> UInt64? {
    let nearest = result.nearestMiss?.rate
    let gaps = zip(result.probes, result.probes.dropFirst()).map { (low: $0.rate, high: $1.rate) }
    let gap =
      gaps.last { [$0.low, $0.high].contains(nearest) && $0.high * 100 > $0.low * 103 }
      ?? gaps.last { $0.high * 10 > $0.low * 16 }
    return gap.map { ($0.low + $0.high) / 2 }
  }

  /// Rounds to three significant digits.
  private static func rounded(_ rate: UInt64) -> UInt64 {
    var step: UInt64 = 1
    while rate / step >= 1_000 { step *= 10 }
    return max((rate + step / 2) / step * step, 1)
  }

  /// Tries a load. If it passes but may be building a backlog, longer runs decide.
  func probe(_ subject: VariableLoad, at rate: UInt64, _ seeds: SeedRange)
    throws(RunFailure) -> LoadProbe
  {
    defer { onProbe() }
    func hold(for extra: Ticks) throws(RunFailure) -> LoadProbe {
      let loaded = try subject.load(rate: rate, seeds: seeds, longerBy: extra)
      return try measure(loaded, at: rate, seeds)
    }
    let short = try hold(for: .zero)
    let measured = short.report.measured
    let time = subject.measuredTime
    // A backlog takes several round trips, and several bursts, to show.
    let needed = max(
      max(Ticks(measured.clientLatency?.all.min ?? 0), subject.burstInterval(at: rate)) * 4,
      LatencyTrend.shortestLoad(in: measured))
    // A slow start can hide a rising latency.
    guard short.status.isTolerable,
      needed > time || measured.isSaturated || short.held < time
        || LatencyTrend.both(of: measured, over: time).contains(where: \.endsHigher)
    else { return short }
    var longTime = max(time, needed) * 4
    var long = try hold(for: longTime - time)
    func keepsRising() -> Bool {
      let measured = long.report.measured
      // The windows are that wide only if the answers have taken many times as long as the load.
      return LatencyTrend.shortestLoad(in: measured) > longTime
        || LatencyTrend.both(of: measured, over: longTime).contains(where: \.keepsRising)
    }
    // A run of only a few batches may show no trend under overload, and a false one without.
    let slowest = Ticks(long.report.measured.clientLatency?.all.max ?? 0)
    if long.status.isTolerable, slowest * 8 > longTime,
      long.report.measured.isSaturated || keepsRising()
    {
      longTime = max(longTime * 4, slowest * 16)
      long = try hold(for: longTime - time)
    }
    long.isProlonged = true
    if ![.failed, .stopped].contains(long.status), keepsRising() { long.status = .backlog }
    return long
  }

  private func measure(_ loaded: LoadedScenario, at rate: UInt64, _ seeds: SeedRange)
    throws(RunFailure) -> LoadProbe
  {
    let only = loaded.cases[0]
    var sweep = ScenarioSweep(loaded, RunOptions(jobs: jobs))
    var groups = [Measurements](repeating: Measurements(), count: 10)
    sweep.onRecord = { _, record in
      var latencies = Measurements()
      latencies.latencies = record.measured.latencies + record.measured.details
      groups[Int(record.seed % 10)].merge(latencies)
    }
    let report = sweep.makeCaseReport(of: only, try sweep.runSeeds(seeds, of: only))
    if let failure = report.traps.first(where: { $0.child != nil }) { throw .trap(failure) }
    let system = loaded.system(of: only.scenario).variant(for: only.scenario)
    let status = report.loadStatus(only.scenario, system, seeds: seeds)
    // `run` tolerates lost requests unless a bound forbids them.
    let lost = status == .unfinished ? ["censored", "missed"] : status == .shed ? ["rejected"] : []
    let bounds = lost.flatMap { ["--set", "expect.\($0)=0"] }
    var probe = LoadProbe(
      rate: rate, status: status, report: report,
      command: CommandLineText.shellLine(loaded.source.runArguments(seeds) + bounds),
      held: only.scenario.fullLoadTime)
    probe.worstShare = report.worstShare
    probe.margin = report.margin(groups: groups.map(\.latencies))
    return probe
  }
}

extension Measurements {
  fileprivate var isSaturated: Bool {
    busy.contains { saturation(of: $0.name)?.percent ?? 0 >= 90 }
  }
}

extension LoadProbe {
  /// Whether the groups of seeds differ, but each has too few samples for a percentile of its own.
  /// Their spread can then be small by chance.
  fileprivate var hasThinGroups: Bool {
    margin?.lowerBound != margin?.upperBound && report.samplePercent < 100 * min(report.runs, 10)
  }
}
