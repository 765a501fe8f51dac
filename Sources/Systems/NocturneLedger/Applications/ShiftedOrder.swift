import NocturneKit

/// An order of events, folded again at other times. It shows whether the times matter.
///
/// An application may copy a time, as into an ID. So the results are compared with each shifted
/// time replaced by the original.
struct ShiftedOrder {
  /// Added to the shifted times, so that they differ from the application's own numbers.
  private static let oddOffset = Ticks(7_919_113)

  private var next: Ticks
  private let gap: Ticks
  private var rows = ApplicationRows()
  private var monitors: EventMonitors
  /// Pairs of a shifted time and its original, in microseconds.
  private var originals = OrderedMap<UInt64, UInt64>()

  /// Orders that begin late, and have a microsecond, a whole run or a year between two events.
  /// A deadline or a rate limit gives another result in one of them. A short window may not.
  static func samples(for scenario: Scenario, _ monitors: EventMonitors) -> [Self] {
    // Numbers in facts are below 2^53.
    let limit = Ticks(1 << 52 / UInt64(scenario.events.count + 1))
    let run = min(scenario.duration * scenario.settle, limit) + oddOffset
    let year = min(.seconds(366 * 86_400), limit) + oddOffset
    return [(run, Ticks(1)), (run, run), (year, year)].map {
      Self(next: $0, gap: $1, monitors: monitors)
    }
  }

  /// Folds the next event. Returns whether it does the same as the original, with equal verdicts.
  mutating func follows(
    _ event: ClientEvent, _ original: FoldedEvent, verdicts: [Verdict],
    of application: ApplicationSetup
  ) -> Bool {
    guard let folded = application.fold(event, at: next, in: rows) else { return false }
    originals[next.microseconds] = original.event.time
    next = next + gap
    rows.apply(folded)
    monitors.observe(folded)
    return folded.effects { originals[$0] ?? $0 } == original.effects { $0 }
      && monitors.verdicts == verdicts
  }
}

extension ApplicationSetup {
  func fold(_ due: ClientEvent, at time: Ticks, in rows: ApplicationRows) -> FoldedEvent? {
    let event = ApplicationEvent(
      time: time.microseconds, client: due.client, session: due.session, type: due.type,
      payload: due.payload)
    return fold(event, value: { rows[$0] }, rows: { rows.sorted })
  }
}

extension FoldedEvent {
  /// The receipt, the facts and the writes as sorted texts, in which each number is mapped.
  fileprivate func effects(mapping: (UInt64) -> UInt64) -> [String] {
    ([receipt ?? ""] + factTexts + writes.map(\.text)).map { text in
      var mapped = ""
      var rest = text[...]
      while let first = rest.first {
        let part = rest.prefix { $0.isNumber == first.isNumber }
        mapped += UInt64(part).map { "\(mapping($0))" } ?? String(part)
        rest = rest[part.endIndex...]
      }
      return mapped
    }.sorted()
  }
}
