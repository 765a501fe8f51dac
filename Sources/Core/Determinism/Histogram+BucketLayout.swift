extension Histogram {
  /// The precision of a histogram, in significant decimal digits.
  public enum SignificantDigits: UInt8, CaseIterable, Hashable, Canonical {
    /// Values below 32 are exact, others to 10 %.
    case one = 1
    /// Values below 256 are exact, others to 1 %.
    case two
    /// Values below 2,048 are exact, others to 0.1 %.
    case three
    /// Values below 32,768 are exact, others to 0.01 %.
    case four
    /// Values below 262,144 are exact, others to 0.001 %.
    case five

    /// The precision in bits. Values below 2^magnitude are recorded exactly.
    @inlinable
    var magnitude: Int {
      switch self {
      case .one: 5
      case .two: 8
      case .three: 11
      case .four: 15
      case .five: 18
      }
    }
  }

  /// Maps values to buckets.
  ///
  /// With magnitude m, each value below 2^m has its own bucket. Each higher power of two is divided
  /// into 2^(m − 1) buckets.
  @frozen
  @usableFromInline
  struct BucketLayout: Hashable, Sendable {
    @usableFromInline let magnitude: Int

    @inlinable
    init(_ digits: SignificantDigits) {
      magnitude = digits.magnitude
    }

    @inlinable
    func bucketIndex(of value: UInt64) -> Int {
      let width = log2BucketWidth(of: value)
      return width << (magnitude - 1) + Int(value >> UInt64(width))
    }

    /// The base-2 logarithm of the width of the value's bucket.
    @inlinable
    func log2BucketWidth(of value: UInt64) -> Int {
      64 - magnitude - (value | (1 << UInt64(magnitude) - 1)).leadingZeroBitCount
    }

    @inlinable
    func lowerBound(at index: Int) -> UInt64 {
      let half = 1 << (magnitude - 1)
      if index < 2 * half { return UInt64(index) }
      return UInt64(index & (half - 1) + half) << UInt64(index >> (magnitude - 1) - 1)
    }

    /// The highest value in the same bucket as `value`.
    @inlinable
    func highestValueInSameBucket(_ value: UInt64) -> UInt64 {
      value | (1 << UInt64(log2BucketWidth(of: value)) - 1)
    }
  }
}
