import NocturneDeterminism

/// The first difference between two runs that should be identical.
///
/// `Entry` represents an event, for example as a trace entry or a line of text.
package struct Divergence<Entry: Equatable & Sendable>: Equatable, Sendable {
  /// The number of the first differing event, from 1. One run may have ended before this event.
  package var event: UInt64
  /// The first run's events around the difference.
  package var first: [Entry]
  /// The second run's events around the difference.
  package var second: [Entry]

  /// The result of comparing two runs.
  package enum Comparison: Equatable, Sendable {
    /// The runs are identical.
    case none
    /// The first event that differs.
    case event(Divergence)
    /// The digests or event counts differ in this range, but reruns gave equal trace entries. The
    /// difference is intermittent, or is not visible in the entries.
    case window(Range<UInt64>)
  }
}

extension Divergence {
  /// Finds the first event in which two runs differ.
  ///
  /// Running digests never agree again once they differ. So a binary search finds the first
  /// differing digest, and only the events of that interval are compared.
  ///
  /// `context` is the number of events to include before and after the difference.
  package static func find<Failure: Error>(
    _ first: RepeatableRun<Entry, Failure>, _ second: RepeatableRun<Entry, Failure>,
    context: UInt64 = 8
  ) throws(Failure) -> Comparison {
    let left = try first.digests()
    let right = try second.digests()
    let window = firstDifferingRange(left, right)
    // If all digests agree, the window holds the events after the last digest.
    if window.isEmpty { return .none }
    let shown =
      window.lowerBound - min(context, window.lowerBound - 1)..<window.upperBound + context
    let firstEntries = try first.entries(shown)
    let other = try second.entries(shown)
    let common = zip(firstEntries, other).prefix { $0 == $1 }.count
    if common == firstEntries.count, common == other.count {
      return left == right ? .none : .window(window)
    }
    let event = shown.lowerBound + UInt64(common)
    let around = max(0, common - Int(context))..<common + 1 + Int(context)
    return .event(
      Divergence(
        event: event, first: Array(firstEntries[around.clamped(to: firstEntries.indices)]),
        second: Array(other[around.clamped(to: other.indices)])))
  }

  /// Returns the range of events that must contain the first difference, if there is any.
  private static func firstDifferingRange(_ left: RunDigests, _ right: RunDigests) -> Range<UInt64>
  {
    let common = Array(zip(left.digests, right.digests))
    let low = common.prefixCount { one, other in one == other }
    let start = UInt64(low) * RunDigests.interval + 1
    let end = low < common.count ? start + RunDigests.interval : max(left.events, right.events) + 1
    return start..<max(start, end)
  }
}
