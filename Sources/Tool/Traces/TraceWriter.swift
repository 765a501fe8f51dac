import NocturneFormatting
import NocturneOutcomes

/// The output formats of `replay --trace`.
package enum TraceFormat: String, CaseIterable, Sendable {
  /// One human-readable line per event.
  case text
  /// Only faults, facts and log lines.
  case log
  /// The same, with the system calls of Linux programs, as strace shows them.
  case calls
  /// One line of JSON per event.
  case jsonl
  /// A space-time diagram of the violation, or else of the last events.
  case svg
  /// Chrome's trace events, for Perfetto: a track for each node, a flow for each message.
  case perfetto
  /// A log with vector clocks, for ShiViz.
  case shiviz
  /// The Informal Trace Format of Apalache and Quint: a state for each event.
  case itf
  /// The happens-before graph, for Graphviz.
  case dot

  /// The name of the trace file in a result folder.
  package var fileName: String {
    "trace." + (self == .text ? "txt" : rawValue)
      + (self == .perfetto || self == .itf ? ".json" : "")
  }
}

/// Renders a trace incrementally, while the run is in progress.
package struct TraceWriter: Sendable {
  package let form: TraceFormat
  private var nodes: [String] = []
  /// The node, time and vector clock of every event so far, to link deliveries to their sends.
  private var past: [(node: Int, nanoseconds: UInt64, clock: [UInt32])] = []
  /// The earliest time for the next slice on each node's track, in nanoseconds.
  private var trackEnds: [UInt64] = []
  private var clocks: [[UInt32]] = []
  /// The events that a diagram shows.
  package private(set) var last: [TraceEntry] = []
  private var hasBegun = false

  /// The most events in a space-time diagram.
  package static let maxDrawnEvents: Int = 120

  package init(_ form: TraceFormat) { self.form = form }

  /// Renders the next events. All events of the run must be passed, in order, with their causes.
  package mutating func renderNextEvents(_ entries: [TraceEntry]) -> String {
    defer { hasBegun = true }
    let head = hasBegun ? "" : frame.head
    switch form {
    case .text: return TraceFormatter.plainText(entries)
    case .log, .calls: return ServerLog(entries).texts.map { $0 + "\n" }.joined()
    case .jsonl: return TraceFormatter.jsonLines(entries)
    case .svg:
      last = (last + entries).suffix(Self.maxDrawnEvents)
      return ""
    case .perfetto: return head + entries.map { renderPerfetto($0) }.joined()
    case .shiviz: return head + entries.map { renderShiViz($0) }.joined()
    case .itf: return head + entries.map(Self.renderITF).joined()
    case .dot: return head + entries.map(Self.renderDot).joined()
    }
  }

  package var frame: (head: String, tail: String) {
    switch form {
    case .text, .log, .calls, .jsonl, .svg: ("", "")
    case .perfetto:
      (
        #"{"traceEvents":[{"ph":"M","pid":1,"name":"process_name","args":{"name":"cluster"}}"#,
        "\n]}\n"
      )
    // ShiViz's header: a regular expression for events, then an empty execution delimiter.
    case .shiviz: (#"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)"# + "\n\n", "")
    case .itf:
      (
        ##"{"#meta":{"format":"ITF"},"vars":["timeUs","node","input","facts"],"states":["##,
        "\n]}\n"
      )
    case .dot: ("digraph trace {\n  node [shape=box];\n", "}\n")
    }
  }

  /// Records an event.
  ///
  /// - Returns: The index of its node and, for a delivery, the index in `past` of the send event.
  private mutating func recordEventAndFindSend(_ entry: TraceEntry) -> (node: Int, origin: Int?) {
    let node = nodes.firstIndex(of: entry.node) ?? nodes.count
    if node == nodes.count {
      nodes.append(entry.node)
      clocks.append([])
      trackEnds.append(0)
    }
    past.append((node, 0, []))
    let origin = Int(entry.causes?.origin ?? 0) - 1
    return (node, entry.from != nil && origin >= 0 ? origin : nil)
  }

  /// Perfetto binds an arrow to the slice at its time. So steps at one instant get slices a few
  /// nanoseconds apart, and a delivery comes after its send.
  private mutating func renderPerfetto(_ entry: TraceEntry) -> String {
    func event(_ phase: String, _ node: Int, _ time: UInt64, _ name: String, _ more: JSONObject)
      -> String
    {
      let json: JSONObject = [
        "ph": phase, "pid": 1, "tid": node + 2, "ts": PerfettoTime(nanoseconds: time),
        "cat": "step", "name": name,
      ]
      return ",\n" + (json + more).jsonText()
    }
    let known = nodes.count
    let (node, origin) = recordEventAndFindSend(entry)
    let sent = origin.map { past[$0] }
    let spacing: UInt64 = 10
    let time = max(
      min(entry.microseconds, 1 << 53) * 1_000, trackEnds[node],
      sent.map { $0.nanoseconds + spacing } ?? 0)
    past[past.count - 1].nanoseconds = time
    trackEnds[node] = time + spacing
    let name: JSONObject = ["name": entry.node]
    let details: JSONObject = [
      "step": entry.step, "facts": (entry.logLines + entry.facts).joined(separator: "; "),
      "timeUs": entry.microseconds,
    ]
    let slice: JSONObject = ["dur": PerfettoTime(nanoseconds: spacing / 2), "args": details]
    let text =
      (node < known ? "" : event("M", node, 0, "thread_name", ["args": name]))
      + event("X", node, time, entry.input, slice)
    guard let sent else { return text }
    return text + event("s", sent.node, sent.nanoseconds, entry.label, ["id": entry.step])
      + event("f", node, time, entry.label, ["id": entry.step, "bp": "e"])
  }

  private mutating func renderShiViz(_ entry: TraceEntry) -> String {
    func hostName(_ name: String) -> String { String(name.map { $0 == " " ? "-" : $0 }) }
    let (node, origin) = recordEventAndFindSend(entry)
    var clock = clocks[node] + repeatElement(0, count: nodes.count - clocks[node].count)
    let sent: [UInt32] = origin.map { past[$0].clock } ?? []
    for (other, time) in sent.enumerated() { clock[other] = max(clock[other], time) }
    clock[node] += 1
    clocks[node] = clock
    past[past.count - 1].clock = clock
    let times = JSONObject(zip(nodes, clock).filter { $1 > 0 }) { (hostName($0), $1) }
    return "\(hostName(entry.node)) \(times.jsonText())\n"
      + Text.abbreviatingHashes(
        ([entry.input] + entry.logLines + entry.facts).joined(separator: "; ")) + "\n"
  }

  private static func renderITF(_ entry: TraceEntry) -> String {
    let json: JSONObject = [
      "#meta": ["index": entry.step - 1] as JSONObject,
      "timeUs": ["#bigint": String(entry.microseconds)] as JSONObject, "node": entry.node,
      "input": entry.input, "facts": entry.facts,
    ]
    return (entry.step == 1 ? "\n" : ",\n") + json.jsonText()
  }

  private static func renderDot(_ entry: TraceEntry) -> String {
    var text =
      "  e\(entry.step) [label=\("\(entry.node): \(entry.input)".jsonText()), group=\(entry.node.jsonText())];\n"
    guard let causes = entry.causes else { return text }
    if causes.previous > 0 { text += "  e\(causes.previous) -> e\(entry.step) [color=gray];\n" }
    if causes.origin > 0, entry.from != nil { text += "  e\(causes.origin) -> e\(entry.step);\n" }
    return text
  }
}

/// A time in Chrome's trace events: microseconds, with up to three decimals.
private struct PerfettoTime: JSONEncodable {
  let nanoseconds: UInt64

  func appendJSON(to text: inout String, depth: Int?) { text += decimalText(nanoseconds, scale: 3) }
}
