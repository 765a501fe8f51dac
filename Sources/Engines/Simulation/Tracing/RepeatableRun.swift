/// The periodic digests of a run, used to locate where two runs diverge.
package struct RunDigests: Equatable, Sendable {
  /// The number of events between two digests.
  package static var interval: UInt64 { TraceRecorder.snapshotInterval }

  /// The running trace digest after every ``interval`` events.
  package var digests: [UInt64]
  /// The total number of events in the run.
  package var events: UInt64

  package init(digests: [UInt64], events: UInt64) {
    self.digests = digests
    self.events = events
  }
}

/// A run that can be repeated on demand, for example in a new process each time.
package struct RepeatableRun<Entry: Equatable & Sendable, Failure: Error> {
  /// Repeats the run and returns its periodic digests.
  package var digests: () throws(Failure) -> RunDigests
  /// Repeats the run and returns the entries for a range of event numbers, counted from 1.
  package var entries: (Range<UInt64>) throws(Failure) -> [Entry]

  package init(
    digests: @escaping () throws(Failure) -> RunDigests,
    entries: @escaping (Range<UInt64>) throws(Failure) -> [Entry]
  ) {
    self.digests = digests
    self.entries = entries
  }
}
