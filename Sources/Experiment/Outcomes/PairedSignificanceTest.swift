import NocturneDeterminism

/// A significance test for two series of paired measurements. All values are in millionths.
///
/// - Source: Efron and Tibshirani, *An Introduction to the Bootstrap* (1993), chapters 13 and 15.
package struct PairedSignificanceTest: Sendable {
  /// The sum of the first series divided by the sum of the second.
  package let ratio: UInt64
  /// The 95 % confidence interval of ``ratio``, by a percentile bootstrap over the pairs.
  package let interval: ClosedRange<UInt64>
  /// The two-sided p-value of a permutation test that swaps within pairs. It is exact up to 14
  /// pairs; beyond that, 16,384 permutations are drawn.
  package let p: UInt64

  /// Runs the test. Resampling uses a fixed seed, so the result is deterministic.
  @inline(never)
  package init(_ pairs: [(UInt64, UInt64)]) {
    func ratio(of pick: (Int) -> Int) -> UInt64 {
      var numerator: UInt128 = 0
      var denominator: UInt128 = 0
      for index in pairs.indices {
        let pair = pairs[pick(index)]
        numerator = numerator + UInt128(pair.0)
        denominator = denominator + UInt128(pair.1)
      }
      return UInt64(clamping: max(numerator, 1) * 1_000_000 / max(denominator, 1))
    }
    var stream = RandomStream(seed: 1, name: "comparison", index: 0)
    let ratios = (0..<2_000).map { _ in ratio { _ in Int(stream.randomBelow(UInt64(pairs.count))) }
    }
    .sorted()
    self.ratio = ratio { $0 }
    interval = ratios[50]...ratios[1_949]

    let differences = pairs.map { Int128($0) - Int128($1) }
    let observed = abs(differences.reduce(0, +))
    let patterns = 1 << min(pairs.count, 14)
    let extreme = (0..<patterns).count { pattern in
      var sum: Int128 = 0
      var signs: UInt64 = UInt64(pattern)
      for (index, difference) in differences.enumerated() {
        if pairs.count > 14, pattern > 0, index % 64 == 0 { signs = stream.next() }
        sum += signs & 1 == 0 ? difference : -difference
        signs >>= 1
      }
      return abs(sum) >= observed
    }
    p = UInt64(extreme * 1_000_000 / patterns)
  }
}
