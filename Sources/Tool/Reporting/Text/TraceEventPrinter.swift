import Outcomes

/// Prints the events that lead to a violation, for both `run` and `check`.
struct TraceEventPrinter {
  private static let (maxFacts, maxChanges) = (4, 3)

  let events: [TraceEntry]
  private let violating: [UInt64]
  /// The widths of the step number column, including its indentation, and of the time column.
  private let numberWidth, timeWidth: Int

  init(_ events: [TraceEntry], violating: [UInt64], hasTimes: Bool, indent: Int) {
    (self.events, self.violating) = (events.replacingDigestsWithNames(), violating)
    numberWidth = indent + "#\(events.last?.step ?? 0)".count
    timeWidth = hasTimes ? 2 + NumberFormat.milliseconds(events.last?.microseconds ?? 0).count : 0
  }

  /// An event and its cause: `#15  replica 1: PREPARE view 0 slot 1 batch A from replica 2 (#14)`.
  func headingLine(_ event: TraceEntry) -> String {
    let origin = event.causes?.origin ?? 0
    var event = event
    // Under Twins, only the send event identifies which copy of the node was the sender.
    if event.from != nil, origin > 0 {
      event.from = events.first { $0.step == origin }?.node ?? event.from
    }
    let number = "#\(event.step)"
    let time = timeWidth == 0 ? "" : NumberFormat.milliseconds(event.microseconds)
    var line = Text.spaces(numberWidth - number.count) + number
    line += Text.spaces(timeWidth - time.count) + "\(time)  \(event.node): \(event.input)"
    if event.isFromByzantineNode || event.forged != nil { line += ", Byzantine" }
    if let behaviours = event.forged { line += ", forged by \(behaviours)" }
    let ending = (origin > 0 ? " (#\(origin))" : "") + (isViolating(event) ? "  ← here" : "")
    return Text.truncated(Text.printable(line), to: Text.width - ending.count) + ending
  }

  /// The event's log lines, facts and state changes.
  func detailLines(_ event: TraceEntry) -> [String] {
    var lines = event.logLines + event.facts.prefix(Self.maxFacts)
    if event.facts.count > Self.maxFacts {
      lines.append(
        "… and \(NumberFormat.pluralised(event.facts.count - Self.maxFacts, "fact")) more")
    }
    // Modified fields are more informative than new fields, so they come first.
    let changes =
      event.changes.filter { $0.before != nil } + event.changes.filter { $0.before == nil }
    var text = changes.prefix(Self.maxChanges).map(\.text).joined(separator: "; ")
    if changes.count > Self.maxChanges { text += "; … \(changes.count - Self.maxChanges) more" }
    return indented(lines) + Text.wrapped(text, indent: detailIndent, hanging: detailIndent + 2)
  }

  /// The event's log lines, and its first fact if it is part of the violation.
  func briefDetailLines(_ event: TraceEntry) -> [String] {
    indented(event.logLines + event.facts.prefix(isViolating(event) ? 1 : 0))
  }

  private var detailIndent: Int { numberWidth + timeWidth + 4 }

  private func isViolating(_ event: TraceEntry) -> Bool { violating.contains(event.step) }

  private func indented(_ lines: [String]) -> [String] {
    lines.map {
      Text.truncated(Text.spaces(detailIndent) + Text.abbreviatingHashes($0), to: Text.width)
    }
  }
}

extension StateChange {
  /// The field's path with its old and new value, such as `votes[1]: {0} → {0, 3}`.
  var text: String {
    let values = [before, after].compactMap {
      $0.map { Text.truncated(Text.abbreviatingHashes($0), to: 20) }
    }
    return Text.abbreviatingHashes(path) + ": "
      + (after == nil ? "gone" : values.joined(separator: " → "))
  }
}

extension TraceEntry {
  var logLines: [String] { log.map { "log: " + $0 } }
}

extension [TraceEntry] {
  /// Replaces hexadecimal digests in facts, logs and state changes with short names like `batch A`.
  func replacingDigestsWithNames() -> Self {
    let names = Dictionary(compactMap(\.namedDigest).map { ($0.hex, $0) }) { first, _ in first }
    if names.isEmpty { return self }
    func nameDigests(_ text: String) -> String {
      Text.replacingHashes(in: text) { hex, prefix in
        guard let name = names[hex] else { return hex }
        let hasNoun = prefix.hasSuffix(name.noun + ": ") || prefix.hasSuffix(name.noun + " ")
        return hasNoun ? name.symbol : "\(name.noun) \(name.symbol)"
      }
    }
    return map { event in
      var event = event
      (event.facts, event.log) = (event.facts.map(nameDigests), event.log.map(nameDigests))
      event.changes = event.changes.map {
        StateChange(
          nameDigests($0.path), before: $0.before.map(nameDigests), after: $0.after.map(nameDigests)
        )
      }
      return event
    }
  }
}
