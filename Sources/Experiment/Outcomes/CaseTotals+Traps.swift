extension CaseTotals {
  /// Adds a seed that has ended in a runtime error.
  ///
  /// - Parameter record: Its run until then, with only the violated properties. Those and its
  ///   messages count, but it is none of the ``runs``, whose figures it would distort.
  package mutating func add(_ trap: RuntimeFailure, after record: RunRecord?) {
    traps.append(trap)
    guard let record else { return }
    var partial = CaseTotals()
    partial.tallies = record.properties.map { VerdictAccumulator($0, seed: record.seed) }
    partial.measured.messages = record.measured.messages
    merge(partial)
  }
}
