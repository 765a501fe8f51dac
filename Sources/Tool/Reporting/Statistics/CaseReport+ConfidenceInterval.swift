import NocturneDeterminism
import NocturneOutcomes

/// Estimates the error of a figure from its values in independent groups of seeds.
///
/// Requests within a run are correlated, so their own spread would give too small an error.
///
/// - Source: Sectioning; Asmussen and Glynn, *Stochastic Simulation* (2007), III.5a.
package enum Sectioning {
  /// Student's t at 97.5 %, for 1 to 9 degrees of freedom.
  private static let studentT = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262]

  /// Returns half the width of the 95 % interval; nil unless there are 2 to 10 groups.
  package static func error(of whole: UInt64, groups: [UInt64]) -> Double? {
    guard (2...10).contains(groups.count) else { return nil }
    let count = Double(groups.count)
    let squares = groups.map { Double($0) - Double(whole) }.reduce(0) { $0 + $1 * $1 }
    return studentT[groups.count - 2] * (squares / (count - 1) / count).squareRoot()
  }
}

extension CaseReport {
  /// The 95 % confidence interval of a client latency percentile, in microseconds; nil for a single
  /// seed.
  ///
  /// - Parameter index: An index into `LatencyRecord.percentiles`.
  func confidenceInterval(ofPercentile index: Int) -> ClosedRange<UInt64>? {
    guard seedGroupPercentiles.allSatisfy({ index < $0.count }),
      let whole = measured.clientLatency?.percentileIfEnoughSamples(
        LatencyRecord.percentiles[index].percentile),
      let error = Sectioning.error(of: whole, groups: seedGroupPercentiles.map { $0[index] })
    else { return nil }
    let half = UInt64(min(error, 9e18).rounded(.up))
    // No percentile is below the fastest request.
    let fastest = min(measured.clientLatency?.all.min ?? 0, whole)
    return max(whole - min(half, whole), fastest)...(whole + min(half, .max - whole))
  }
}
