import NocturneTemporalLogic

/// The result of checking a complete history for linearizability.
package struct HistoryCheck: Sendable {
  /// The default limit on the steps of the search: a few seconds, and under a gigabyte.
  package static let defaultLimit = 200_000_000

  /// `holds`, `violated` or `inconclusive`; `vacuous` if no operation has a result.
  package private(set) var verdict = Verdict.inconclusive
  /// The reason for `violated`.
  package private(set) var conflict: Conflict?
  /// The number of requests.
  package private(set) var operations = 0
  /// The work of the search. It is the same on every machine.
  package private(set) var steps = 0
  /// The lines of a file that belong to the nemesis, or to a log's other messages.
  package internal(set) var skippedLines = 0
  /// The value with which the registers of a file start, unless that is nil.
  package internal(set) var initial: String?
  /// The verdict if reads of nil are ignored, as in Knossos; nil unless the conflict has one.
  package internal(set) var verdictWithoutNilReads: Verdict?

  /// Checks the events, each with its client and its line or step.
  ///
  /// - Precondition: Each request has one `invoke` event, and then at most one other event.
  package init<Model: SequentialModel>(
    _ events: [(event: HistoryEvent<Model.Operation, Model.Result>, client: Int, position: UInt64)],
    model: Model, limit: Int = defaultLimit
  ) {
    var history = PartitionedHistory(model)
    operations = events.count { if case .invoke = $0.event { true } else { false } }
    for (event, client, position) in events {
      switch history.add(event, client: client, at: position) {
      case .none: break
      case .malformed(let problem): preconditionFailure(problem)
      case .ended(let key):
        steps += key.search.cache.steps
        key.search.cache.steps = 0
        if steps > limit { return }
      }
    }
    // The keys take turns, so that a hard key cannot hide a violation in another.
    var open = history.keys
    while !open.isEmpty {
      var unfinished: [KeyHistory<Model>] = []
      for key in open {
        let before = key.search.cache.steps
        let isLinearizable = key.search.run(
          goal: key.search.returns.count, limit: before + min(100_000, limit - steps))
        steps += key.search.cache.steps - before
        if isLinearizable == false {
          verdict = .violated
          let goal = min(key.search.furthest + 1, key.search.returns.count)
          conflict = ConflictReducer.conflict(in: key, goal: goal)
          return
        }
        if isLinearizable == nil { unfinished.append(key) }
      }
      open = unfinished
      if steps >= limit, !open.isEmpty { return }
    }
    verdict = history.hasResults ? .holds : .vacuous
  }
}
