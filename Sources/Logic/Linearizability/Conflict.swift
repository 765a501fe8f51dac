/// A few operations of a history that no order explains, whatever the other operations did.
package struct Conflict: Equatable, Sendable {
  /// One operation of a conflict.
  package struct Row: Equatable, Sendable {
    /// The node or process that sent the request.
    package var client: Int
    package var operation: String
    /// The result, or `failed`; nil if there is no answer.
    package var result: String?
    /// The step or line of the request.
    package var start: UInt64
    /// The step or line of the answer.
    package var end: UInt64?
    /// The indices of both events in the history. Steps cannot order them, as two can be equal.
    var first: Int
    var last: Int?
  }

  /// The operations in the order of their starts. They include the writes that the reads saw.
  package var rows: [Row]
  /// The operation whose result completes the conflict.
  package var culprit: Row
  /// The number of further operations in the conflict, if it could not be reduced to a few.
  package var omitted: Int

  /// One sentence without a full stop. `client` is the word for a client, such as `process`.
  package func headline(client: String) -> String {
    "\(culprit.operation) by \(client) \(culprit.client) returned \(culprit.result ?? ""), "
      + "which no order of the operations explains"
  }

  /// One line for each operation, with a bar from its request to its answer.
  ///
  /// The bars show the order of events, not durations. `unit` is `step` or `line`.
  package func timeline(client: String, unit: String) -> [String] {
    let ranks = rows.flatMap { [$0.first, $0.last] }.compactMap(\.self).sorted()
    let scale = ranks.count > 12 ? 2 : 3
    func column(_ rank: Int?) -> Int { scale * ranks.count { $0 < rank ?? .max } }
    let width = column(rows.contains { $0.last == nil } ? nil : ranks.last)
    let lines = rows.map { row in
      let left = column(row.first)
      let right = column(row.last)
      let bar =
        String(repeating: " ", count: left) + "|"
        + String(repeating: row.last == nil ? "." : "-", count: right - left - 1)
        + (row.last == nil ? ">" : "|") + String(repeating: " ", count: width - right)
      let span = row.end.map { "\(unit)s \(row.start)..\($0)" } ?? "from \(unit) \(row.start)"
      return "\(bar)  \(client) \(row.client): \(row.operation) -> \(row.result ?? "no answer")"
        + "  (\(span))" + (row == culprit ? "  <- impossible" : "")
    }
    return (omitted > 0 ? ["(\(omitted) more operations of the conflict are not shown)"] : [])
      + lines
  }
}

/// Reduces a history that is not linearizable to a ``Conflict``.
///
/// Deleting a write could make a correct read look wrong. So a call that leaves the conflict is
/// only weakened: it may have any result, or no effect. The calls that end before the conflict
/// starts are replaced by all the states that they can produce.
struct ConflictReducer<Model: SequentialModel> {
  private static var maxRows: Int { 12 }
  /// The step limit of one trial. The whole reduction may take ten times as many.
  private static var trialLimit: Int { 1_000_000 }

  private let history: KeyHistory<Model>
  private let search: Search
  /// The last event that a linearization would have to cover.
  private let horizon: Int
  private var limit: Int

  /// - Precondition: The key's search has failed to get past the first `goal` returns.
  static func conflict(in history: KeyHistory<Model>, goal: Int) -> Conflict {
    let last = history.search.returns[goal - 1]
    var reducer = Self(
      history: history, search: history.search, horizon: history.records[last].last ?? 0,
      limit: history.search.cache.steps + 10 * trialLimit)
    let calls = reducer.minimised(reducer.recentCalls(endingWith: last))
    return reducer.describe(calls)
  }

  private var hasBudget: Bool { search.cache.steps < limit }

  private func end(_ call: Int) -> Int { history.records[call].last ?? .max }

  /// The answered calls of a short suffix of the history that conflicts.
  private func recentCalls(endingWith last: Int) -> [Int] {
    let answered = search.calls.indices.filter {
      search.calls[$0].result != nil && history.records[$0].first < horizon
    }
    var reach = 0
    while reach < search.calls[last].start, hasBudget {
      let recent = answered.filter { search.calls[$0].start >= search.calls[last].start - reach }
      if conflicts(recent) { return recent }
      reach = 2 * reach + 1
    }
    return answered
  }

  /// Removes ever smaller blocks of calls, the oldest first.
  private func minimised(_ calls: [Int]) -> [Int] {
    var calls = calls
    var size = calls.count
    while size > 1 {
      size = (size + 1) / 2
      var index = 0
      while index < calls.count, hasBudget {
        let rest = Array(calls[..<index] + calls.dropFirst(index + size))
        if conflicts(rest) { calls = rest } else { index += size }
      }
    }
    return calls
  }

  /// The states that paths have entered before the first `count` returns were all linearized.
  private func states(before count: Int) -> [Int32] {
    search.firstEntered.indices.filter { search.firstEntered[$0] < count }.map(Int32.init)
  }

  /// Whether the calls `kept`, in ascending order, conflict when all other calls are weakened.
  private func conflicts(_ kept: [Int]) -> Bool {
    guard let start = kept.first.map({ search.calls[$0].start }) else { return false }
    let cut = start == 0 ? -1 : end(search.returns[start - 1])
    var trial = Search(search.cache, roots: states(before: start))
    var numbers = [Int?](repeating: nil, count: search.calls.count)
    var isKept = numbers.map { _ in false }
    for call in kept { isKept[call] = true }
    var goal = 0
    for (index, (number, _)) in history.events.enumerated() where end(number) > cut {
      let call = search.calls[number]
      let record = history.records[number]
      if index == record.first {
        if index > horizon || record.hasFailed || call.isReadOnly && !isKept[number] { continue }
        numbers[number] = trial.invoke(call.operation, isReadOnly: call.isReadOnly)
      } else if let copy = numbers[number], isKept[number] || index < horizon {
        trial.complete(
          copy, result: isKept[number] ? call.result : nil, isReadOnly: call.isReadOnly)
        if isKept[number], index <= horizon { goal = trial.returns.count }
      }
    }
    search.cache.steps += history.events.count + search.firstEntered.count
    return trial.run(goal: goal, limit: search.cache.steps + Self.trialLimit) == false
  }

  /// The latest call that can produce a state in which `reader` gets its result. A failed
  /// call counts only if there is no other.
  private func source(of reader: Int) -> Int? {
    func fits(_ state: Int32) -> Bool {
      search.cache.apply(search.calls[reader].operation, to: state).result
        == search.calls[reader].result
    }
    let others = states(before: .max).prefix(10_000).filter { !fits($0) }
    func produces(_ number: Int) -> Bool {
      let call = search.calls[number]
      guard number != reader, !call.isReadOnly, hasBudget,
        history.records[number].first < min(end(reader), horizon)
      else { return false }
      return others.contains {
        let next = search.cache.apply(call.operation, to: $0)
        return call.result ?? next.result == next.result && fits(next.state)
      }
    }
    return search.calls.indices.last { !history.records[$0].hasFailed && produces($0) }
      ?? search.calls.indices.last { history.records[$0].hasFailed && produces($0) }
  }

  private mutating func describe(_ calls: [Int]) -> Conflict {
    let culprit = calls.filter { end($0) <= horizon }.max { end($0) < end($1) } ?? calls[0]
    var shown = calls.filter { $0 != culprit }.suffix(Self.maxRows - 1) + [culprit]
    let omitted = calls.count - shown.count
    limit = search.cache.steps + Self.trialLimit
    for reader in shown.reversed() where reader == culprit || search.calls[reader].isReadOnly {
      guard shown.count < Self.maxRows, let call = source(of: reader) else { continue }
      if !shown.contains(call) { shown.append(call) }
    }
    return Conflict(rows: shown.sorted().map(row), culprit: row(culprit), omitted: omitted)
  }

  private func row(_ call: Int) -> Conflict.Row {
    let record = history.records[call]
    let model = history.model
    let result = search.calls[call].result.map { model.describe(result: history.results[$0]) }
    return Conflict.Row(
      client: record.client,
      operation: Self.shortened(model.describe(operation: history.operation(of: call))),
      result: record.hasFailed ? "failed" : result.map { Self.shortened($0) },
      start: history.events[record.first].position,
      end: record.last.map { history.events[$0].position }, first: record.first, last: record.last)
  }

  /// Fits a text into a row. Long values often differ at their ends, so the middle is left out.
  private static func shortened(_ text: String) -> String {
    let line = String(text.map { $0.isNewline ? " " : $0 })
    return line.count <= 60 ? line : "\(line.prefix(20))…\(line.suffix(39))"
  }
}
