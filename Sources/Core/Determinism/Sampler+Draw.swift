extension Sampler {
  /// Draws a time in microseconds.
  @inlinable
  public func draw(from stream: inout RandomStream) -> UInt64 {
    if samples.isEmpty { return formula.draw(from: &stream) }
    return samples[Int(stream.randomBelow(UInt64(samples.count)))]
  }

  /// The inverse distribution function at probability `word` / 2^64, in microseconds.
  @inlinable
  public func quantile(at word: UInt64) -> UInt64 {
    if samples.isEmpty { return formula.quantile(at: word) }
    return samples[Int(word.multipliedFullWidth(by: UInt64(samples.count)).high)]
  }
}

extension Sampler.ParametricDistribution {
  /// Draws a time in microseconds.
  @inlinable
  public func draw(from stream: inout RandomStream) -> UInt64 {
    switch kind {
    case .constant: location
    case .uniform: location + stream.randomBelow(scale)
    case .exponential, .normal, .lognormal, .pareto: quantile(at: stream.next())
    }
  }

  /// The inverse distribution function at probability `word` / 2^64, in microseconds.
  @inlinable
  func quantile(at word: UInt64) -> UInt64 {
    switch kind {
    case .constant:
      return location
    case .uniform:
      return location + word.multipliedFullWidth(by: scale).high
    case .exponential:
      // Multiply by ln(2), with 64 fractional bits, to get the natural logarithm.
      let logarithm = FixedPoint.negativeLogarithm(~word)
        .multipliedFullWidth(by: 0xB172_17F7_D1CF_79AC).high
      let product = location.multipliedFullWidth(by: logarithm)
      let time = product.high << 7 | product.low >> 57
      return Swift.min(time + (product.low >> 56) & 1, Sampler.maxDuration)
    case .normal:
      // Rescale the random number to `floor...`, the range that gives non-negative samples.
      let kept = word + (~word).multipliedFullWidth(by: floor).high
      // A sign mask, all ones above the median, avoids an unpredictable branch.
      let side = Int64(bitPattern: kept) >> 63
      let size = Int64(normalDistanceFromMean(tail: kept ^ UInt64(bitPattern: side)))
      let time = Int64(location) + size - 2 * (size & ~side)
      return Swift.min(UInt64(Swift.max(time, 0)), Sampler.maxDuration)
    case .lognormal:
      let side = Int64(bitPattern: word) >> 63
      let product = FixedPoint.normalQuantile(tail: word ^ UInt64(bitPattern: side))
        .multipliedFullWidth(by: scale)
      let size = Int64(truncatingIfNeeded: product.high << 36 | product.low >> 28)
      return FixedPoint.multiplyByPowerOfTwo(location, exponent: size - 2 * (size & ~side))
    case .pareto:
      let product = FixedPoint.negativeLogarithm(~word).multipliedFullWidth(by: scale)
      let exponent = Int64(truncatingIfNeeded: product.high << 7 | product.low >> 57)
      return FixedPoint.multiplyByPowerOfTwo(location, exponent: exponent)
    }
  }

  /// The rounded distance from the mean at which the normal tail probability is `tail` / 2^64.
  @inlinable
  func normalDistanceFromMean(tail: UInt64) -> UInt64 {
    let product = FixedPoint.normalQuantile(tail: tail).multipliedFullWidth(by: scale)
    return product.high << 36 + product.low >> 28 + (product.low >> 27) & 1
  }
}
