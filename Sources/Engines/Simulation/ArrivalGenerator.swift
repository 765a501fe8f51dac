import NocturneDeterminism
import NocturneOutcomes

/// Generates the arrival times of one client's open-loop requests.
struct ArrivalGenerator {
  var plan: LoadPlan
  var stream: RandomStream
  /// The number of requests scheduled so far.
  var scheduledCount: UInt64 = 0
  /// The rounding remainder of the last Poisson interval, carried into the next.
  var remainder: UInt64 = 0
  /// The amount of a curve between the first request and the latest.
  var amount: UInt128 = 0

  /// Returns the time between the last request and the next, in microseconds.
  ///
  /// - Precondition: The rate is not zero.
  mutating func nextInterarrivalTime() -> UInt64 {
    switch plan.arrivals {
    case .steady(let count, let span):
      return Self.dueTime(scheduledCount, count, span)
        - Self.dueTime(scheduledCount - 1, count, span)
    case .poisson(let count, let span):
      // Draw with mean `span` and then divide by `count`, so that rounding does not bias the rate.
      let mean = min(span.microseconds, Sampler.maxDuration)
      guard let sampler = try? Sampler.exponential(mean: mean) else {
        preconditionFailure("a capped mean is always valid")
      }
      let drawn = sampler.draw(from: &stream) + remainder
      remainder = drawn % count
      return drawn / count
    case .listed(let times):
      return (times[Int(scheduledCount)] - times[Int(scheduledCount) - 1]).microseconds
    case .curve(let curve, let first, let size, let isPoisson):
      guard scheduledCount % size == 0 else { return 0 }
      let latest = curve.time(exceeding: first + amount)
      amount += isPoisson ? LoadCurve.drawGap(from: &stream) : LoadCurve.request
      return (curve.time(exceeding: first + amount) - latest).microseconds
    case .bursts(let size, let count, let span):
      guard scheduledCount % size == 0 else { return 0 }
      return Self.dueTime(scheduledCount / size, count, span)
        - Self.dueTime(scheduledCount / size - 1, count, span)
    }
  }

  /// Returns `number * span / count` in microseconds: the due time of a request at a steady rate.
  private static func dueTime(_ number: UInt64, _ count: UInt64, _ span: Ticks) -> UInt64 {
    let (high, low) = (number % count).multipliedFullWidth(by: span.microseconds)
    let part = count.dividingFullWidth((high, low)).quotient
    return (span * (number / count) + Ticks(part)).microseconds
  }
}
