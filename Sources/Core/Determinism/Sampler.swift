/// A distribution of durations in microseconds, sampled with integer arithmetic only.
///
/// A draw consumes one random word. A constant consumes none, and the uniform and empirical
/// distributions rarely consume more. Results are rounded, and clamped to ``maxDuration``.
@frozen
public struct Sampler: Hashable, Sendable {
  /// A parametric distribution. It holds no references, so hot loops can copy it cheaply.
  @frozen
  public struct ParametricDistribution: Hashable, Sendable {
    @usableFromInline
    @frozen
    enum Kind: Hashable, Sendable { case constant, uniform, exponential, normal, lognormal, pareto }

    @usableFromInline let kind: Kind
    /// The main parameter. Depending on `kind`, it is the mean, the median or the minimum.
    @usableFromInline let location: UInt64
    /// The width or shape parameter. Each factory method of ``Sampler`` defines its unit.
    @usableFromInline let scale: UInt64
    /// For a normal distribution, the smallest random word that gives a non-negative sample.
    @usableFromInline let floor: UInt64
  }

  @usableFromInline let formula: ParametricDistribution
  /// The sorted samples of an empirical distribution; otherwise empty.
  @usableFromInline let samples: [UInt64]

  /// The distribution's kind and parameters; nil if it is given by a list of samples.
  @inlinable
  public var parametricDistribution: ParametricDistribution? { samples.isEmpty ? formula : nil }

  /// The lowest and the highest sample; nil if the distribution has no upper bound.
  public var bounds: ClosedRange<UInt64>? {
    if let first = samples.first, let last = samples.last { return first...last }
    return switch formula.kind {
    case .constant: formula.location...formula.location
    case .uniform: formula.location...formula.location + formula.scale - 1
    case .exponential, .normal, .lognormal, .pareto: nil
    }
  }

  /// The maximum of all samples and parameters: 2^53 − 1 µs, about 285 years.
  @inlinable
  public static var maxDuration: UInt64 { 1 << 53 - 1 }

  @usableFromInline
  init(
    _ kind: ParametricDistribution.Kind, _ location: UInt64, scale: UInt64 = 0, floor: UInt64 = 0,
    samples: [UInt64] = []
  ) throws(SamplerError) {
    guard location <= Self.maxDuration else { throw .tooLong(location) }
    formula = ParametricDistribution(kind: kind, location: location, scale: scale, floor: floor)
    self.samples = samples
  }

  /// A distribution that always gives `time`.
  ///
  /// - Throws: ``SamplerError/tooLong(_:)``.
  public static func constant(_ time: UInt64) throws(SamplerError) -> Sampler {
    try Sampler(.constant, time)
  }

  /// The uniform distribution on `low...high`.
  ///
  /// - Throws: ``SamplerError/boundsInverted(low:high:)``, ``SamplerError/tooLong(_:)``.
  public static func uniform(low: UInt64, high: UInt64) throws(SamplerError) -> Sampler {
    guard low <= high else { throw .boundsInverted(low: low, high: high) }
    guard high <= maxDuration else { throw .tooLong(high) }
    return try Sampler(.uniform, low, scale: high - low + 1)
  }

  /// The exponential distribution. Samples are at most about 44 times the mean.
  ///
  /// - Throws: ``SamplerError/tooLong(_:)``.
  public static func exponential(mean: UInt64) throws(SamplerError) -> Sampler {
    try Sampler(.exponential, mean)
  }

  /// The normal distribution, conditioned on non-negative values.
  ///
  /// The truncation raises the actual mean above `mean` if the standard deviation is large. Samples
  /// stay within 7.15 standard deviations.
  ///
  /// - Throws: ``SamplerError/tooLong(_:)``.
  public static func normal(
    mean: UInt64, standardDeviation: UInt64
  ) throws(SamplerError) -> Sampler {
    guard standardDeviation <= maxDuration else { throw .tooLong(standardDeviation) }
    let whole = try Sampler(.normal, mean, scale: standardDeviation)
    // Binary search for the smallest random word that gives a non-negative sample.
    var low = UInt64(0)
    var high = UInt64(1) << 63
    while low < high {
      let middle = low + (high - low) / 2
      let below = whole.formula.normalDistanceFromMean(tail: middle) > mean
      (low, high) = below ? (middle + 1, high) : (low, middle)
    }
    return try Sampler(.normal, mean, scale: standardDeviation, floor: low)
  }

  /// The log-normal distribution, a common model of network delay.
  ///
  /// - Parameters:
  ///   - median: The median in microseconds; the mean is median · exp(sigma² / 2).
  ///   - sigmaMillionths: The standard deviation of the natural logarithm, in millionths.
  /// - Throws: ``SamplerError/tooLong(_:)``, ``SamplerError/sigmaTooLarge(millionths:)``.
  public static func lognormal(
    median: UInt64, sigmaMillionths: UInt64
  ) throws(SamplerError) -> Sampler {
    guard sigmaMillionths <= 1_000_000_000 else {
      throw .sigmaTooLarge(millionths: sigmaMillionths)
    }
    guard median > 0 else { return try .constant(0) }
    // log2(e) with 62 fractional bits. The scale is sigma · log2(e), with 32 fractional bits.
    let logarithmOfE: UInt128 = 0x5C55_1D94_AE0B_F85E
    let scale = (UInt128(sigmaMillionths) * logarithmOfE / 1_000_000) >> 30
    return try Sampler(.lognormal, median, scale: UInt64(scale))
  }

  /// The heavy-tailed Pareto distribution: P(time > t) = (minimum / t)^alpha.
  ///
  /// - Parameters:
  ///   - minimum: The shortest time in microseconds.
  ///   - alphaMillionths: The exponent in millionths; the mean is finite above 1, the variance
  ///     above 2.
  /// - Throws: ``SamplerError/tooLong(_:)``, ``SamplerError/alphaOutOfRange(millionths:)``.
  public static func pareto(
    minimum: UInt64, alphaMillionths: UInt64
  ) throws(SamplerError) -> Sampler {
    guard (1...1_000_000_000_000).contains(alphaMillionths) else {
      throw .alphaOutOfRange(millionths: alphaMillionths)
    }
    guard minimum > 0 else { return try .constant(0) }
    // The scale is 1 / alpha, with 32 fractional bits.
    return try Sampler(.pareto, minimum, scale: (1_000_000 << 32) / alphaMillionths)
  }

  /// A uniform choice among `samples`. Their order does not affect the draws.
  ///
  /// - Throws: ``SamplerError/noSamples``, ``SamplerError/tooLong(_:)``.
  public static func empirical(_ samples: [UInt64]) throws(SamplerError) -> Sampler {
    let sorted = samples.sorted()
    guard let first = sorted.first, let last = sorted.last else { throw .noSamples }
    guard last <= maxDuration else { throw .tooLong(last) }
    return try Sampler(.constant, first, samples: sorted)
  }
}
