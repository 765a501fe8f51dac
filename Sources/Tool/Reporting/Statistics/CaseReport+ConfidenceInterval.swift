import Determinism
import Outcomes

extension CaseReport {
  /// Student's t at 97.5 %, for 1 to 9 degrees of freedom.
  private static let studentT = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262]

  /// The 95 % confidence interval of a client latency percentile, in microseconds; nil for a single
  /// seed.
  ///
  /// Requests within a run are correlated, so the variance is estimated between groups of seeds.
  ///
  /// - Parameter index: An index into `LatencyRecord.percentiles`.
  /// - Source: Sectioning; Asmussen and Glynn, *Stochastic Simulation* (2007), III.5a.
  func confidenceInterval(ofPercentile index: Int) -> ClosedRange<UInt64>? {
    guard (2...10).contains(seedGroupPercentiles.count),
      seedGroupPercentiles.allSatisfy({ index < $0.count }),
      let whole = measured.clientLatency?.percentileIfEnoughSamples(
        LatencyRecord.percentiles[index].percentile)
    else { return nil }
    let count = Double(seedGroupPercentiles.count)
    let squares = seedGroupPercentiles.map { Double($0[index]) - Double(whole) }.map { $0 * $0 }
      .reduce(0, +)
    let error = (squares / (count - 1) / count).squareRoot()
    let half = UInt64(min(Self.studentT[seedGroupPercentiles.count - 2] * error, 9e18).rounded(.up))
    return (whole - min(half, whole))...(whole + min(half, .max - whole))
  }
}
