import NocturneOutcomes
import NocturneDeterminism

// The confidence interval of a capacity: the loads that neither surely meet nor surely miss.
extension CaseCapacity {
  /// The search bisects to this share of the load, and notices no smaller overload.
  private static let resolution = 0.02

  /// The 95 % interval in requests per second; nil without a capacity, or with a single seed.
  package var interval: ClosedRange<Double>? {
    guard requirement.result == .met, let best, let margin = best.margin, let edge = excessive.first
    else { return nil }
    // Near saturation, the backlog of N random requests is a random walk with a spread of √(2N).
    let isBacklogRandom =
      (edge.status != .slow || best.isProlonged) && margin.upperBound > margin.lowerBound
    let noise = isBacklogRandom ? 3 / Double(max(best.report.load.offered, 10)).squareRoot() : 0
    let low = Self.endOfCertainty(probes) {
      $0.status.isTolerable || $0.status == .slow ? $0.margin?.upperBound : nil
    }
    let high = Self.endOfCertainty(probes.reversed()) {
      $0.isSurelyTooHigh && $0.status != .slow ? -1 : $0.margin.map { -$0.lowerBound }
    }
    return min(
      low ?? 0, best.load * (1 - Self.resolution - noise))...max(
        high ?? .infinity, edge.load * (1 + noise))
  }

  /// Half the width of the interval, in percent of the capacity.
  package var precision: Double? {
    guard let interval, let best else { return nil }
    return 50 * (interval.upperBound - interval.lowerBound) / best.load
  }

  /// Goes from the first load that leaves no doubt to where the doubt rises above 0.
  private static func endOfCertainty(_ probes: [LoadProbe], doubt: (LoadProbe) -> Double?)
    -> Double?
  {
    let rest = probes.drop { doubt($0) ?? 1 > 0 }
    let certain = rest.prefix { doubt($0) ?? 1 <= 0 }
    guard let last = certain.last else { return nil }
    // Only latencies can be interpolated. A backlog or a refusal comes all at once.
    guard last.status.isTolerable || last.status == .slow,
      let next = rest.dropFirst(certain.count).first,
      let before = doubt(last), let after = doubt(next)
    else { return last.load }
    return last.load + (next.load - last.load) * before / (before - after)
  }
}

extension LoadProbe {
  /// Whether the load misses by more than chance explains.
  package var isSurelyTooHigh: Bool {
    !status.isTolerable && (status != .slow || margin?.lowerBound ?? 0 >= 0)
  }
}
