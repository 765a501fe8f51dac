import NocturneDiagnostics
import NocturneFormatting
import NocturneOutcomes
import NocturneTemporalLogic

/// A run as an operator sees it: faults, client operations and log lines on one time line.
package struct ServerLog {
  private struct Line {
    enum Kind: String { case fault, forgery, fact, output }

    let event: TraceEntry
    let kind: Kind
    let text: String
  }

  /// The action of an event of which only its lines are left.
  private static let folded = "log"
  private static let routineActions = ["deliver", "timer", "stored", "client", "start", folded]
  /// An altered build forges so much that it would crowd out the other faults.
  private static let maxForgeries = 4

  private var lines: [Line]

  package init(_ events: [TraceEntry]) { lines = events.flatMap(Self.lines) }

  /// Returns nil unless ``past(_:of:isLong:)`` has made the history.
  package init?(_ past: CausalPast?) {
    guard let past, past.steps.contains(where: { $0.action == Self.folded }) else { return nil }
    self.init(past.steps)
  }

  /// Keeps the events with lines. A short history has only the last faults and the last events.
  package static func past(_ events: [TraceEntry], of violation: Violation, isLong: Bool)
    -> CausalPast
  {
    var past = CausalPast([], violation, older: 0)
    let all = events.filter { $0.step <= violation.step && !lines(of: $0).isEmpty }
    func last(_ count: Int, with kind: Line.Kind) -> [TraceEntry] {
      all.filter { lines(of: $0).contains { $0.kind == kind } }.suffix(count)
    }
    let shown = last(12, with: .fault) + last(maxForgeries, with: .forgery) + all.suffix(8)
    let kept = Set(shown.map(\.step) + past.violating)
    past.steps = all.filter { isLong || kept.contains($0.step) }.map { event in
      var event = isLong ? event : event.keepingLosses(3).withoutUsageText
      if routineActions.contains(event.action) { event.action = folded }
      return event
    }
    return past
  }

  private static func lines(of event: TraceEntry) -> [Line] {
    var lines: [(Line.Kind, String)] = []
    // A program says itself how it has crashed, and which task waits.
    if !routineActions.contains(event.action), event.log.isEmpty, !event.action.hasSuffix("task") {
      lines.append((.fault, event.input + event.values))
    }
    for text in event.log {
      if text.hasPrefix(TraceEntry.processPrefix) {
        let kind: Line.Kind = event.microseconds > 0 ? .fault : .output
        lines.append((kind, String(text.trimmingPrefix(TraceEntry.processPrefix))))
      } else if text.hasPrefix(TraceEntry.callPrefix) {
        lines.append((.output, String(text.trimmingPrefix(TraceEntry.callPrefix))))
      } else if ["lost: ", "paused: ", "resumed: "].contains(where: text.hasPrefix) {
        lines.append((.fault, text))
      } else if text.contains(TraceEntry.forgeryPrefix) {
        lines.append((.forgery, text))
      } else if !text.hasPrefix("files: ") {
        lines.append((.output, text.replacing("\t", with: "  ")))
      } else if text.contains(": EIO") || text.hasSuffix(": ENOSPC") {
        lines.append((.fault, text))
      }
    }
    lines += event.facts.map { (.fact, String($0.trimmingPrefix("+"))) }
    return lines.map { Line(event: event, kind: $0, text: $1) }
  }

  /// The last faults, the facts of the violation, and the last lines.
  package func summary(violating: [UInt64]) -> ServerLog {
    let faults =
      Array(lines.indices.filter { lines[$0].kind == .fault }.suffix(15))
      + lines.indices.filter { lines[$0].kind == .forgery }.suffix(Self.maxForgeries)
    let isPanic = lines.last?.event.traceback.isEmpty == false
    let last = lines.map { isPanic && $0.event.step == lines.last?.event.step ? $0.text : "" }
    let end = Self.startOfPanic(in: last) ?? lines.indices.suffix(6)
    var short = self
    short.lines = lines.indices.filter {
      faults.contains($0) || end.contains($0)
        || lines[$0].kind == .fact && violating.contains(lines[$0].event.step)
    }.map { lines[$0] }
    return short
  }

  /// In Go, the start of a panic says more than the end of its stack.
  package static func startOfPanic(in lines: [String]) -> Range<Int>? {
    lines.firstIndex { $0.contains(/^(log: )?(panic|fatal error):/) }
      .map { lines.indices[max($0 - 3, 0)...].prefix(11) }
  }

  /// One text for each line. `!` marks a fault, and `>` a fact.
  package var texts: [String] {
    lines.map { line in
      let step = "#\(line.event.step)"
      let time = NumberFormat.milliseconds(line.event.microseconds)
      let mark = line.kind == .output ? " " : line.kind == .fact ? ">" : "!"
      let gaps = [7 - step.count, 14 - time.count, 10 - line.event.node.count].map {
        Text.spaces(max($0, 1))
      }
      return "\(gaps[0])\(step)\(gaps[1])\(time)  \(line.event.node)\(gaps[2])\(mark) \(line.text)"
        .printable()
    }
  }

  /// A table with a switch for each node's output. It needs no script.
  package func markup(violating: [UInt64]) -> Markup {
    let nodes = Set(lines.filter { $0.kind == .output }.map(\.event.node)).sorted()
    let switches: [Markup] = nodes.enumerated().map { index, node in
      let id = "n\(index)"
      var html: Markup =
        "<input type='checkbox' id='\(id)' checked><label for='\(id)'>\(node)</label> "
      html += "<style>#\(id):not(:checked) ~ table .output.\(id) { display: none }</style>"
      return html
    }
    let rows: [Markup] = lines.map { line in
      let event = line.event
      let node = nodes.firstIndex(of: line.event.node) ?? -1
      let isViolating = line.kind == .fact && violating.contains(event.step)
      let kinds = "\(line.kind.rawValue) n\(node)" + (isViolating ? " violating" : "")
      let cells = [
        "#\(event.step)", NumberFormat.milliseconds(event.microseconds), event.node, line.text,
      ]
      return "<tr class='\(kinds)'>\(cells.map { "<td>\($0)</td>" as Markup })</tr>\n"
    }
    var html: Markup = "<style>\(Self.style)</style><div id='log'><a href='#end'>To the end.</a> "
    html += "Show the output of: \(switches)<table>\(rows)</table><p id='end'></p></div>"
    return html
  }

  private static let style: Markup = """
    body { max-width: none }
    #log table { font: 13px/1.4 ui-monospace, monospace; width: 100%; margin-top: 1em }
    #log td { border: 0; padding: 1px 6px; text-align: left; vertical-align: top; white-space: pre }
    #log td:last-child { width: 100%; white-space: pre-wrap; overflow-wrap: anywhere }
    #log .fault, #log .forgery { background: #f803 }
    #log .fact { background: #08f2 }
    #log .violating { background: #f004; font-weight: bold }
    """
}
