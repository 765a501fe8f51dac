import NocturneDeterminism

/// The time that a run had for its progress, and how much of it the run needed.
///
/// No finite run decides "eventually", so this bound is a part of the verdict.
@Canonical
package struct ProgressBound: Canonical {
  /// The default of the scenario's field `settle`. Correct protocols have needed up to 7.
  package static let defaultSettle: UInt64 = 32

  package var settle: UInt64
  package var duration: Ticks
  /// The duration, or the end of the last fault if that is later.
  package var base: Ticks
  /// The time by which all had come that was awaited at ``duration``; zero if nothing was.
  package var needed = Ticks.zero
  /// Whether every property about progress has passed.
  package var isMet = true
  /// The formulas like `G F p` and `F G p` that were checked on the second half. Sorted.
  package var steadyProperties: [String] = []

  package init(settle: UInt64, duration: Ticks, endOfFaults: Ticks) {
    self.settle = settle
    self.duration = duration
    base = max(duration, endOfFaults)
  }

  /// The latest end of the run.
  package var end: Ticks { base * settle }
  /// The bound with its origin, such as `32 s (settle 32 × 1 s)`.
  package var endText: String { "\(durationText(end)) (settle \(settle) × \(durationText(base)))" }
  /// Such as `from 16 s to 32 s (settle 32 × 1 s)`.
  package var secondHalfText: String {
    "from \(durationText(Ticks(end.microseconds / 2))) to \(endText)"
  }

  /// Combines runs in any order. The times are those of the run that came closest to its bound.
  package static func merging(_ runs: [Self?]) -> Self? {
    let runs = runs.compactMap(\.self)
    var closest = runs.min { $0.slack < $1.slack }
    closest?.isMet = runs.allSatisfy(\.isMet)
    closest?.steadyProperties = runs.flatMap(\.steadyProperties).sorted().reduce(into: []) {
      if $0.last != $1 { $0.append($1) }
    }
    return closest
  }

  /// The unused share of the bound, and then the fields that break a tie.
  private var slack: (UInt128, Ticks, UInt64, Ticks) {
    let unused = UInt128((end - needed).microseconds) << 64 / UInt128(max(end.microseconds, 1))
    return (unused, base, settle, duration)
  }
}
