import NocturneKit
import NocturneOutcomes
import NocturneReporting

extension CaseReport {
  /// Decides whether the scenario's load is within the capacity.
  func loadStatus(_ scenario: Scenario, _ system: SystemEntry, seeds: SeedRange) -> LoadProbe.Status
  {
    let isUnsafe = properties.contains { property in
      guard property.verdict == .violated else { return false }
      let demand = system.demand(scenario, property.name)
      return !demand.isLiveness && !demand.hasOwnDeadline && !demand.awaitsHealing
    }
    if isUnsafe || !traps.isEmpty || specs.contains(where: \.hasError) { return .failed }
    if limit != nil || measured.standstill != nil || runs < seeds.count { return .stopped }
    if measured.load.unfinished + measured.load.missed > 0 { return .unfinished }
    if measured.load.rejected > 0 { return .shed }
    if properties.contains(where: { [.violated, .presumablyViolated].contains($0.verdict) }) {
      return .late
    }
    if latencyBounds.contains(where: isMissed) { return .slow }
    if samplePercent < 100 { return .fewSamples }
    var relevant = self
    // A low load need not come to the end of a file of events.
    relevant.gaps.removeAll { $0.subject == "events" }
    relevant.figures = latencyBounds
    relevant.paper = []
    return relevant.isMet ? .met : relevant.outcome == .unmet ? .failed : .unchecked
  }

  /// The samples of the bound that has the fewest, in percent of those that it needs.
  var samplePercent: UInt64 {
    latencyBounds.map { bound in
      let (samples, percentile) = samples(of: bound)
      let above = 1_000_000 - (percentile?.rank(among: 1_000_000) ?? 0)
      return samples.count * 100 / max(LatencyRecord.samplesNeeded * 1_000_000 / above, 100)
    }.min() ?? 0
  }

  /// The share of the requests that can be delayed without much effect on any bound.
  var negligibleShare: Double {
    latencyBounds.map { bound in
      let below = samples(of: bound).1?.rank(among: 1_000_000) ?? 0
      return bound.name.hasSuffix(".max") ? 0 : min(Double(1_000_000 - below) / 5e6, 0.01)
    }.min() ?? 0
  }

  private func samples(of bound: MetricCheckResult) -> (Histogram, Percentile?) {
    let name = LatencyRecord.split(figure: bound.name)
    return (
      measured.latency(named: name?.stage ?? "")?.all ?? Histogram(),
      LatencyRecord.percentiles.first { $0.name == name?.statistic }?.percentile
    )
  }

  /// Returns ``LoadProbe/margin``, given the latencies of each group of seeds.
  func margin(groups: [[LatencyRecord]]) -> ClosedRange<Double>? {
    let margins = latencyBounds.compactMap { bound -> ClosedRange<Double>? in
      let (all, percentile) = samples(of: bound)
      func figure(_ samples: Histogram) -> UInt64? {
        if let percentile { return samples.value(at: percentile) }
        // A maximum grows with the run, so it has no true value to enclose.
        return bound.name.hasSuffix(".max")
          ? nil : LatencyRecord(stage: "", histogram: samples).mean
      }
      let own = groups.joined().filter { bound.name.hasPrefix($0.stage + ".") }.compactMap {
        figure($0.all)
      }
      guard let whole = figure(all), let error = Sectioning.error(of: whole, groups: own) else {
        return nil
      }
      // A few runs tend to miss the rare long queue, and so look both fast and steady. With a
      // symmetric interval, the capacity of an M/M/1 queue is below it in one case of ten.
      let limit = Double(max(bound.limit.expected, 1))
      return ((Double(whole) - error) / limit - 1)...((Double(whole) + 2 * error) / limit - 1)
    }
    guard margins.count == latencyBounds.count, let low = margins.map(\.lowerBound).max(),
      let high = margins.map(\.upperBound).max()
    else { return nil }
    return low...high
  }

  /// Returns ``LoadProbe/worstShare``.
  var worstShare: Double {
    latencyBounds.map { bound in
      estimate(of: bound).map { Double($0) / Double(max(bound.limit.expected, 1)) } ?? .infinity
    }.max() ?? .infinity
  }

  private func isMissed(_ bound: MetricCheckResult) -> Bool {
    estimate(of: bound).map(bound.limit.isMet) == false
  }

  /// With few samples, their own percentile shows the search where to go.
  private func estimate(of bound: MetricCheckResult) -> UInt64? {
    let (samples, percentile) = samples(of: bound)
    return bound.value ?? percentile.flatMap(samples.value)
  }
}
