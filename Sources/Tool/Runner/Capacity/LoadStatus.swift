import NocturneKit
import Outcomes
import Reporting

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
    if measured.hasGrowingBacklog(until: scenario.loadEnd ?? scenario.duration) { return .backlog }
    if properties.contains(where: { [.violated, .presumablyViolated].contains($0.verdict) }) {
      return .late
    }
    if latencyBounds.contains(where: isMissed) { return .slow }
    if samplePercent < 100 { return .fewSamples }
    var relevant = self
    (relevant.figures, relevant.paper) = (latencyBounds, [])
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

  private func samples(of bound: MetricCheckResult) -> (Histogram, Percentile?) {
    let name = LatencyRecord.split(figure: bound.name)
    return (
      (measured.latencies + measured.details).first { $0.stage == name?.stage }?.all ?? Histogram(),
      LatencyRecord.percentiles.first { $0.name == name?.statistic }?.percentile
    )
  }

  /// With few samples, their own percentile shows the search where to go.
  private func isMissed(_ bound: MetricCheckResult) -> Bool {
    let (samples, percentile) = samples(of: bound)
    return (bound.value ?? percentile.flatMap(samples.value)).map(bound.limit.isMet) == false
  }
}

extension Measurements {
  /// Whether the answers fall ever further behind, so that a longer run would miss any bound.
  ///
  /// If the load is 2 % too high, the latency rises by 2 % of the time that passes. That must show
  /// from each third of the load to the next, or else at its end and in the throughput.
  fileprivate func hasGrowingBacklog(until end: Ticks) -> Bool {
    let (width, isBehind) = (series.widthUs, throughput.keepsUp == false)
    let windows = series.windows.prefix(Int(clamping: end.microseconds / width))
      .dropFirst(Int(clamping: throughput.from.microseconds / width))
    let length = windows.count / 3
    let means = [3, 2, 1].compactMap { third -> UInt128? in
      let part = windows.suffix(third * length).prefix(length)
      let count = part.reduce(UInt128(0)) { $0 + UInt128($1.completed) }
      return count == 0 ? nil : part.reduce(UInt128(0)) { $0 + $1.latency.sum } / count
    }
    guard means.count == 3 else { return isBehind }
    let rise = UInt128(width) * UInt128(length) / 50
    return means[2] > means[1] + rise && (isBehind || means[1] > means[0] + rise)
  }
}
