import NocturneDeterminism

/// A rate of requests that changes over time, in straight segments.
///
/// An *amount* is the integral of the rate. Each further ``request`` of it makes one request due.
package struct LoadCurve: Hashable, Sendable {
  /// A stretch over which the rate goes evenly from one value to another.
  package struct Segment: Hashable, Sendable {
    package let length: Ticks
    package let first: UInt64
    package let last: UInt64

    /// - Precondition: The length is positive, and both rates are at most ``maxRate``.
    package init(_ length: Ticks, from first: UInt64, to last: UInt64) {
      self.length = length
      self.first = first
      self.last = last
    }

    /// The amount of the segment's first microseconds.
    fileprivate func amount(within time: UInt64) -> UInt128 {
      let change = UInt128(max(first, last) - min(first, last))
      let gained = change * UInt128(time) / UInt128(length.microseconds)
      let twice = 2 * UInt128(first)
      return (last > first ? twice + gained : twice - gained) * UInt128(time) / 2
    }
  }

  /// Rates count the requests in this time, so that the usual ones are exact.
  package static let period = Ticks.seconds(86_400_000)
  package static let request = UInt128(period.microseconds)
  /// With these limits, no amount overflows.
  package static let maxRate: UInt64 = 100_000_000 * 86_400_000
  package static let maxSegments = 32

  package let segments: [Segment]

  package init(_ segments: [Segment]) { self.segments = segments }

  package var length: Ticks { segments.reduce(.zero) { $0 + $1.length } }

  /// The time from which the curve has more than this amount; its length if it never has.
  package func time(exceeding amount: UInt128) -> Ticks {
    var start = Ticks.zero
    var rest: UInt128 = amount
    for segment in segments {
      let whole: UInt128 = segment.amount(within: segment.length.microseconds)
      guard rest < whole else {
        rest -= whole
        start = start + segment.length
        continue
      }
      var low: UInt64 = 0
      var high: UInt64 = segment.length.microseconds
      while high - low > 1 {
        let middle: UInt64 = low + (high - low) / 2
        if segment.amount(within: middle) <= rest { low = middle } else { high = middle }
      }
      return start + Ticks(low)
    }
    return start
  }

  /// Draws the amount between two requests of a Poisson process.
  package static func drawGap(from stream: inout RandomStream) -> UInt128 {
    let steps: UInt64 = 1_000_000_000
    guard let sampler = try? Sampler.exponential(mean: steps) else {
      preconditionFailure("this mean is valid")
    }
    return UInt128(sampler.draw(from: &stream)) * (request / UInt128(steps))
  }
}
