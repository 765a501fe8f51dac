import NocturneDeterminism
import NocturneOutcomes

/// Finds the longest ``Outage`` of a run.
struct OutageTracker {
  /// The end of the warm-up, and that of the run once it is known.
  var from = Ticks.zero
  var end = Ticks.never
  private var longest: Outage?
  /// When the wait began that has brought nothing but refusals so far.
  private var refusedSince: Ticks?

  /// Records a reply, for which some client has waited since an earlier time.
  mutating func recordReply(waitedSince since: Ticks, at now: Ticks, isRefusal: Bool) {
    if isRefusal { refusedSince = refusedSince ?? since }
    let start: Ticks = isRefusal ? refusedSince ?? since : since
    if start <= end { longest = max(longest, from: start, until: now, isOpen: false) }
    if !isRefusal { refusedSince = nil }
  }

  /// Writes the outage, also as a figure. It may be called again after further replies.
  ///
  /// - Parameter waitingSince: Nil if no request is open.
  func write(to measured: inout Measurements, waitingSince: Ticks?) {
    let open: Ticks? = waitingSince.flatMap { $0 <= end ? refusedSince ?? $0 : nil }
    measured.endsInOutage = open != nil
    measured.outage = open.map { max(longest, from: $0, until: end, isOpen: true) } ?? longest
    measured.ranges.removeAll { $0.name == Outage.figure }
    guard let outage = measured.outage else { return }
    measured.ranges.append(FigureRange(Outage.figure, outage.length.microseconds))
  }

  private func max(_ known: Outage?, from start: Ticks, until: Ticks, isOpen: Bool) -> Outage? {
    guard until >= from else { return known }
    let new = Outage(from: Swift.max(start, from), until: until, isOpen: isOpen)
    return Swift.max(known ?? new, new)
  }
}
