import NocturneKit
import NocturneOutcomes

/// The events that have led to a failure of an application, for the terminal and the page.
struct EventStory {
  /// The terminal shows at most so many events, keys of the state, and columns.
  private static let maxEvents = 8
  private static let maxKeys = 5
  private static let width = 94
  /// A page begins with the state before the last so many events.
  private static let maxPageEvents = 1_000

  private let events: ArraySlice<FoldedEvent>
  /// The indices of the events that the property has seen in conflict. The last one has failed, or
  /// has begun the wait.
  private let culprits: [Int]
  private let mark: String
  private let hasSessions: Bool
  /// Whether the terminal shows the time of each event.
  var showsTimes = false
  /// A sentence, and perhaps a traceback.
  private let explanation: [String]

  /// - Parameter failure: A violation or a stall, from ``EventMonitors`` of these events.
  init(_ all: [FoldedEvent], failure: MonitorResult) {
    explanation = (failure.violation?.explanation ?? failure.obligation ?? "").split(
      separator: "\n"
    ).map(String.init)
    hasSessions = all.contains { $0.event.session != all[0].event.session }
    if let violation = failure.violation {
      events = all.prefix(Int(violation.step))
      mark = "← fails here"
      culprits = (violation.against + [violation.step]).map { Int($0) - 1 }.filter { $0 >= 0 }
    } else {
      events = all[...]
      mark = "← the wait begins"
      culprits = all.indices.filter { all[$0].event.time == failure.pendingSince }
    }
  }

  var trace: ExampleTrace {
    var trace = ExampleTrace(violatingSteps: culprits.map { UInt64($0 + 1) })
    let shown = events.indices.suffix(Self.maxPageEvents)
    var rows = ApplicationRows(after: events[..<shown.lowerBound])
    for index in shown {
      let folded = events[index]
      var entry = TraceEntry(
        step: UInt64(index + 1), microseconds: folded.event.time,
        action: heading(of: folded.event).joined(separator: " "), node: "ledger",
        label: folded.event.type)
      entry.facts = folded.factTexts
      entry.note = folded.receipt ?? ""
      entry.log = folded.effect.panic?.text.split(separator: "\n").map(String.init) ?? []
      entry.changes = folded.writes.map { row in
        var change = StateChange(row.key, before: rows[row.key]?.text, after: row.value?.text)
        change.keys = [row.key]
        change.value = row.parts(depth: 0)
        return change
      }
      if index == shown.lowerBound {
        entry.state =
          [ValuePart(depth: 0, key: "", shape: .record, text: "{")]
          + rows.sorted.flatMap { $0.parts(depth: 1) }
      }
      rows.apply(folded)
      trace.events.append(entry)
    }
    trace.explanation = explanation.first
    // A stranger's payload may be in any of these lines, so it must not begin one.
    let traceback = explanation.dropFirst().filter { !$0.hasPrefix("event: ") }.map { "  " + $0 }
    trace.drawing = (eventLines + stateLines(rows) + traceback).map { $0.printable() }
    return trace
  }

  /// Whether one of the last culprits has read or written this key.
  private func isInvolved(_ key: String) -> Bool {
    culprits.isEmpty
      || culprits.suffix(Self.maxEvents).contains {
        events[$0].reads?.contains(key) != false || events[$0].writes.contains { $0.key == key }
      }
  }

  /// All events of a short run. Of a long one, the last culprits and the writers of their keys.
  private var shownIndices: [Int] {
    if events.count <= Self.maxEvents { return Array(events.indices) }
    let named = culprits.suffix(Self.maxEvents / 2)
    let others = events.indices.filter {
      !named.contains($0) && events[$0].writes.map(\.key).contains(where: isInvolved)
    }
    return (named + others.suffix(Self.maxEvents - named.count)).sorted()
  }

  private var eventLines: [String] {
    let shown = shownIndices
    let rows = shown.map { index in
      let event = events[index].event
      return ["\(index + 1)"] + (showsTimes ? ["\(event.time / 1_000) ms"] : [])
        + heading(of: event)
    }
    let starts = rows.map { row in
      row.indices.map { column in
        row[column]
          + String(
            repeating: " ", count: rows.map { $0[column].count }.reduce(0, max) - row[column].count)
      }.joined(separator: "  ")
    }
    let marks = shown.map { $0 == culprits.last ? "  " + mark : "" }
    let outcomes = shown.map { events[$0].outcomeText }
    var lines = shown.indices.map { "\(starts[$0])  \(outcomes[$0])\(marks[$0])" }
    if lines.contains(where: { $0.count > Self.width }) {
      lines = shown.indices.flatMap {
        [
          rows[$0].joined(separator: "  ").cut(to: Self.width - marks[$0].count) + marks[$0],
          ("     " + outcomes[$0]).cut(to: Self.width),
        ]
      }
    }
    let hidden = events.count - shown.count
    return
      (lines + (hidden > 0 ? ["… and \(hidden) more, which are older or write other keys"] : []))
      .map { "  " + $0 }
  }

  private func stateLines(_ state: ApplicationRows) -> [String] {
    let all = state.sorted
    let rows = all.filter { isInvolved($0.key) } + all.filter { !isInvolved($0.key) }
    let shown = rows.count > Self.maxKeys ? Self.maxKeys - 1 : rows.count
    let more = rows.count > shown ? ["… and \(rows.count - shown) more"] : []
    return [rows.isEmpty ? "The state is then empty." : "The state is then:"]
      + (rows.prefix(shown).map(\.text) + more).map { "  " + $0.cut(to: Self.width) }
  }

  /// The session is left out if all events have the same.
  private func heading(of event: ApplicationEvent) -> [String] {
    [event.client] + (hasSessions ? [event.session] : []) + [event.type, event.payload.text]
  }
}

/// The state of an application, outside the ledger.
@Canonical
struct ApplicationRows: Canonical {
  private var rows = RowTree()

  init(after events: ArraySlice<FoldedEvent> = []) { for event in events { apply(event) } }

  subscript(key: String) -> JSON? { rows[key] }

  var sorted: [ApplicationRow] { rows.rows.sorted { $0.key < $1.key } }

  mutating func apply(_ event: FoldedEvent) {
    for row in event.writes { rows[row.key] = row.value }
  }
}

extension FoldedEvent {
  var receipt: String? {
    if case .discarded(let reason) = effect.result { "receipt: " + reason } else { nil }
  }

  var factTexts: [String] {
    effect.facts.map {
      "+" + $0.name
        + ($0.values.isEmpty ? "" : "(\($0.values.map(\.description).joined(separator: ", ")))")
    }
  }

  /// The receipt, or else the facts, or else the writes.
  fileprivate var outcomeText: String {
    let parts = effect.facts.isEmpty ? writes.sorted { $0.key < $1.key }.map(\.text) : factTexts
    return (receipt ?? (parts.isEmpty ? "no change" : parts.joined(separator: ", "))).cut(to: .max)
  }
}

extension ApplicationRow {
  var text: String { value.map { "\(key) = \($0.text)" } ?? "\(key) removed" }

  fileprivate func parts(depth: UInt8) -> [ValuePart] {
    value.map {
      [ValuePart(depth: depth, key: depth == 0 ? "" : key, shape: .scalar, text: $0.text)]
    } ?? []
  }
}

extension String {
  /// The text on one line of at most so many characters.
  fileprivate func cut(to columns: Int) -> String {
    let line = replacing("\n", with: " ")
    return line.count <= columns ? line : line.prefix(columns - 1) + "…"
  }
}
