import NocturneDiagnostics
import NocturneOutcomes
import NocturneTemporalLogic

/// Prints a run: events for nodes, and changed variables for other models.
struct TracePrinter {
  private static let maxFacts = 4
  private static let maxChanges = 3

  private let run: ExampleTrace
  private let events: [TraceEntry]
  private let indent: Int
  /// The widths of the step number column, including its indentation, and of the time column.
  private let numberWidth, timeWidth: Int

  init(_ run: ExampleTrace, indent: Int) {
    self.run = run
    self.indent = indent
    events = run.events.replacingDigestsWithNames()
    numberWidth = indent + "#\(max(events.last?.step ?? 0, UInt64(run.steps.count)))".count
    let end = events.map(\.microseconds).max() ?? 0
    timeWidth = end > 0 ? 2 + NumberFormat.milliseconds(end).count : 0
  }

  /// The last steps that fit in `height` lines. Without a height: every step with its details, and
  /// the reasons why a loop is fair.
  func lines(fitting height: Int?) -> [String] {
    var steps = linesByStep(isBrief: height != nil)[...]
    guard let room = height else {
      return steps.joined() + fairnessReasons.flatMap { remark("fair: " + $0) }
    }
    var count = steps.joined().count
    let height = min(room, count) + (events.last { !$0.traceback.isEmpty }?.traceback.count ?? 0)
    if count <= height { return Array(steps.joined()) }
    while count >= height, steps.count > 1 { count -= steps.removeFirst().count }
    return remark("… --verbose shows the steps before #\(steps.startIndex)")
      + steps.joined().prefix(height - 1)
  }

  /// Returns the printed lines of each step. In a search, element 0 describes the initial state.
  private func linesByStep(isBrief: Bool) -> [[String]] {
    // A causal history has only events.
    if run.steps.isEmpty, let step = events.last?.step, step > 0 {
      return events.map { heading($0) + details($0, isShort: isBrief) }
    }
    var lines = run.stepsFromStart.enumerated().map { number, step in
      let text = step.actionText + (step.changes.isEmpty ? "" : ": " + step.changesText)
      let values = isBrief ? [] : step.state.map { "\($0.name) = \($0.value)" }
      return Text.wrapped(text, after: margin(number) + "  ", hanging: numberWidth + 4)
        + values.flatMap { Text.wrapped($0, indent: numberWidth + 6, hanging: numberWidth + 8) }
    }
    if !events.isEmpty { lines[0] = [] }
    for event in events {
      // Without an explanation, only the state changes show what went wrong.
      let details = isBrief && run.explanation != nil ? briefDetails(event) : details(event)
      if event.step > 0 {
        lines[Int(event.step)] = heading(event) + details
      } else if !details.isEmpty {
        lines[0] += heading(event) + details
      }
    }
    if run.prefixLength > 0 { lines[run.prefixLength] += remark("the prefix ends here") }
    if let stem = run.stem {
      lines[stem + 1].insert(contentsOf: remark("loop starts here"), at: 0)
      lines[run.steps.count] += remark("returns to step \(stem)")
    }
    return lines
  }

  private var fairnessReasons: [String] {
    guard let stem = run.stem else { return [] }
    if !events.isEmpty { return ["the loop leaves no input waiting for ever"] }
    if run.fairness.isEmpty { return ["no fairness is required"] }
    var reasons = [String]()
    var neverEnabled = [String]()
    for evidence in run.fairness {
      let name = evidence.condition.name
      switch evidence.reason {
      case .taken(let step):
        reasons.append("\(name): taken by step \(stem + step + 1) of each round")
      case .disabled(let step):
        reasons.append("\(name): disabled before step \(stem + step + 1), in each round")
      case .neverEnabled: neverEnabled.append(name)
      }
    }
    if neverEnabled.isEmpty { return reasons }
    if reasons.isEmpty {
      return ["none of the \(neverEnabled.count) fair actions is enabled in the loop"]
    }
    return reasons + ["never enabled in the loop: " + neverEnabled.joined(separator: ", ")]
  }

  private func remark(_ text: String) -> [String] {
    Text.wrapped(text, indent: indent, hanging: indent + 2)
  }

  private func margin(_ number: some BinaryInteger) -> String {
    Text.spaces(numberWidth - "#\(number)".count) + "#\(number)"
  }

  /// An event and its cause: `#15  replica 1: PREPARE view 0 slot 1 batch A from replica 2 (#14)`.
  private func heading(_ event: TraceEntry) -> [String] {
    let origin = event.causes?.origin ?? 0
    var event = event
    // Under Twins, only the send event identifies which copy of the node was the sender.
    if event.from != nil, origin > 0 {
      event.from = events.first { $0.step == origin }?.node ?? event.from
    }
    let time = timeWidth == 0 ? "" : NumberFormat.milliseconds(event.microseconds)
    let line = margin(event.step) + Text.spaces(timeWidth - time.count) + "\(time)  \(event.node): "
    var ending = event.isFromByzantineNode || event.forged != nil ? ", Byzantine" : ""
    if let behaviours = event.forged { ending += ", forged by \(behaviours)" }
    ending += (origin > 0 ? " (#\(origin))" : "") + (isViolating(event) ? "  ← here" : "")
    let text = line + event.input(fitting: Text.width - line.count - ending.count) + ending
    return text.count <= Text.width
      ? [text.printable()]
      : Text.wrapped(
        String(text.dropFirst(line.count).replacing("← here", with: "←_here")), after: line,
        hanging: detailIndent
      ).map { $0.replacing("←_here", with: "← here") }
  }

  /// The event's log lines, facts and state changes.
  ///
  /// - Parameter isShort: Whether to give each of the three at most one line.
  private func details(_ event: TraceEntry, isShort: Bool = false) -> [String] {
    var lines = Array(event.facts.prefix(Self.maxFacts))
    if event.facts.count > Self.maxFacts {
      lines.append("… and \(event.facts.count - Self.maxFacts, of: "fact") more")
    }
    // Modified fields are more informative than new fields, so they come first.
    // A panic loses the whole state, which is no change that the node has made.
    let own = event.changes.filter { !$0.path.isEmpty || event.traceback.isEmpty }
    let changes = own.filter { $0.before != nil } + own.filter { $0.before == nil }
    var text = changes.prefix(Self.maxChanges).map(\.text).joined(separator: "; ")
    if changes.count > Self.maxChanges { text += "; … \(changes.count - Self.maxChanges) more" }
    if isShort {
      let parts = [event.facts.joined(separator: "; "), text]
      return log(of: event, isShort: true) + indented(parts.filter { !$0.isEmpty })
    }
    return log(of: event) + indented(lines)
      + Text.wrapped(text, indent: detailIndent, hanging: detailIndent + 2)
  }

  /// The event's log lines, and its first fact that is part of the violation.
  private func briefDetails(_ event: TraceEntry) -> [String] {
    // All starts are step 0, so only the explanation says which of them matter.
    let facts = event.facts.filter { fact in
      isViolating(event)
        || [" holds", " at "].contains {
          run.explanation?.contains("\(fact.trimmingPrefix("+"))\($0)") == true
        }
    }
    return log(of: event) + indented(Array(facts.prefix(1)))
  }

  /// The event's log lines. A traceback is neither joined nor cut.
  private func log(of event: TraceEntry, isShort: Bool = false) -> [String] {
    guard event.traceback.isEmpty else {
      return event.traceback.map { Text.spaces(detailIndent) + $0.printable() }
    }
    let lines = event.logLines
    return indented(isShort && lines.count > 1 ? [lines.joined(separator: "; ")] : lines)
  }

  private var detailIndent: Int { numberWidth + timeWidth + 4 }

  private func isViolating(_ event: TraceEntry) -> Bool { run.violatingSteps.contains(event.step) }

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
    // The end of a long path says more than its start.
    let field = path.isEmpty ? "state" : Text.abbreviatingHashes(path)
    return (field.count > 60 ? "…" + field.suffix(59) : field) + ": "
      + (after == nil ? "gone" : values.joined(separator: " → "))
  }
}

extension TraceEntry {
  /// The input with a shortened body. Its type and its sender stay, even if they do not fit.
  func input(fitting columns: Int) -> String {
    if input.count <= columns { return input }
    var short = self
    short.values = Text.truncated(
      Text.abbreviatingHashes(values), to: max(columns - input.count + values.count, 16))
    return short.input
  }
}

extension TraceEntry {
  /// How closely a violation's explanation names a fact.
  enum FactRank: Comparable { case quoted, named, unrelated }

  static func rank(ofFact fact: String, in explanation: String) -> FactRank {
    if explanation.contains(fact.trimmingPrefix("+")) { return .quoted }
    return explanation.words.contains(name(ofFact: fact)) ? .named : .unrelated
  }
}

extension [TraceEntry] {
  /// Lists first the facts that a violation's explanation names, because reports show only a few.
  func preferringFacts(in explanation: String) -> Self {
    map { event in
      var event = event
      event.facts = event.facts.map { (TraceEntry.rank(ofFact: $0, in: explanation), $0) }
        .sorted { $0.0 < $1.0 }.map(\.1)
      return event
    }
  }
}
