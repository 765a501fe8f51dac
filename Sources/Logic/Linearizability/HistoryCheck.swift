import NocturneTemporalLogic

/// The result of checking a complete history for linearizability.
package struct HistoryCheck: Sendable {
  /// An event with its client, and its line or step.
  package typealias Entry<Operation, Result> = (
    event: HistoryEvent<Operation, Result>, client: Int, position: UInt64
  )

  /// The default limit on the steps of the search: a few seconds, and under a gigabyte.
  package static let defaultLimit = 200_000_000
  /// The steps that the search of one key may take before that of the next continues.
  package static let defaultTurn: Int = 100_000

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

  /// Checks the events against their models.
  ///
  /// - Parameter parts: Sequences of events that share no key. A part that is decided in its first
  ///   turn is freed before the next is read.
  /// - Precondition: Each request has one `invoke` event, and then at most one other event.
  package init<Model: SequentialModel>(
    parts: some Sequence<
      (model: Model, events: some Sequence<Entry<Model.Operation, Model.Result>>)
    >,
    operations: Int, turn: Int = defaultTurn, limit: Int = defaultLimit
  ) {
    self.operations = operations
    var open: [KeyHistory<Model>] = []
    var hasResults: Bool = false
    for (model, events) in parts {
      var history = PartitionedHistory(model)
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
      hasResults = hasResults || history.hasResults
      open += giveTurns(to: history.keys, of: turn, limit: limit)
    }
    while !open.isEmpty, conflict == nil, steps < limit {
      open = giveTurns(to: open, of: turn, limit: limit)
    }
    if open.isEmpty, conflict == nil { verdict = hasResults ? .holds : .vacuous }
  }

  /// Continues the search of each key for a while, so that a hard key cannot hide a violation in
  /// another. Returns the keys that are still undecided.
  private mutating func giveTurns<Model>(to keys: [KeyHistory<Model>], of turn: Int, limit: Int)
    -> [KeyHistory<Model>]
  {
    var unfinished: [KeyHistory<Model>] = []
    for key in keys where conflict == nil {
      let before = key.search.cache.steps
      let isLinearizable = key.search.run(
        goal: key.search.returns.count, limit: before + min(turn, limit - steps))
      steps += key.search.cache.steps - before
      if isLinearizable == false {
        verdict = .violated
        let goal = min(key.search.furthest + 1, key.search.returns.count)
        conflict = ConflictReducer.conflict(in: key, goal: goal)
      }
      if isLinearizable == nil { unfinished.append(key) }
    }
    return unfinished
  }
}
