import NocturneHost
import Synchronization

/// The end of the time for some work. Ctrl-C brings it forward.
package final class Deadline: Sendable {
  /// On the clock of `ProcessClock.elapsedMicroseconds`.
  private let end: Atomic<UInt64>
  private let grace: UInt64

  /// - Parameters:
  ///   - microseconds: The time from now; nil for no limit.
  ///   - grace: The microseconds that are left once it has noticed Ctrl-C.
  package init(after microseconds: UInt64? = nil, grace: UInt64 = 0) {
    end = Atomic(microseconds.map { ProcessClock.elapsedMicroseconds + $0 } ?? .max)
    self.grace = grace
  }

  package var hasPassed: Bool {
    let now: UInt64 = ProcessClock.elapsedMicroseconds
    if Interrupt.isRequested { end.min(now + grace, ordering: .relaxed) }
    return now >= end.load(ordering: .relaxed)
  }
}
