import NocturneKit
import Outcomes
import Simulation

/// Formats a schedule as commented YAML.
struct ScheduleFormatter {
  let scenario: Scenario
  let system: SystemEntry
  /// The store names, by ID.
  let stores: [String]
  /// The events of the run, for comments.
  let events: [TraceEntry]

  private var schema: SystemSchema { system.variant(for: scenario).schema }

  /// Returns the `schedule:` field without its final `then:`.
  ///
  /// `until` is inserted into the header comment. `remarks` gives the comments above an event's
  /// step.
  func formatSchedule(
    _ entries: [RunJournal.Entry], until: String = "", remarks: (UInt64) -> [String] = { _ in [] }
  ) -> String {
    let words =
      "Each step performs one pending input; messages that no step delivers\(until) are lost."
    var text = ScenarioHeader.wrapToCommentWidth(words).map { "# \($0)\n" }.joined()
    text += "schedule:\n"
    var heading = ""
    let numbered = Dictionary(events.map { ($0.step, $0) }) { first, _ in first }
    for entry in entries {
      let event = numbered[entry.event]
      let next = entry.step.isFirstStart ? "" : event.map(Self.stepGroupHeading) ?? ""
      if !next.isEmpty, next != heading {
        text += "  # \(next)\n"
        heading = next
      }
      for remark in remarks(entry.event) { text += "  # \(remark)\n" }
      text += formatStep(entry.step, event)
    }
    return text
  }

  /// The comment above a group of similar steps.
  private static func stepGroupHeading(_ event: TraceEntry) -> String {
    let slot = event.slot == 0 ? "" : ", slot \(event.slot)"
    let place = event.view == 0 && event.slot == 0 ? "" : ": view \(event.view)" + slot
    return switch event.action {
    case "deliver": event.label + place
    case "timer": "Timers"
    case "client": "Requests"
    case "crash", "start": "Faults"
    case "heal core": "From now on the core's links, stores and clocks work"
    default: ""
    }
  }

  private func formatStep(_ step: Schedule.Step, _ event: TraceEntry?) -> String {
    var text = "  - " + formatAction(step)
    let forgery = event?.forged.map { "forged by \($0)" }
    // A step names a Twins node, but only one of its copies takes it.
    let copy = event.flatMap {
      $0.node.hasSuffix("′") ? "at twin \($0.node.filter(\.isNumber))" : nil
    }
    for words in [copy, forgery, event?.facts.first.map(Self.abbreviatingHashes)].compactMap({ $0 })
    {
      let comment = (text.contains("  # ") ? "; " : "  # ") + ScenarioHeader.printable(words)
      if text.count + comment.count <= ScenarioHeader.width { text += comment }
    }
    text += "\n"
    if !step.choices.isEmpty { text += "    choices: \(step.choices)\n" }
    if !step.survivingWrites.isEmpty { text += "    surviving: \(step.survivingWrites)\n" }
    if let time = step.at, !step.isFirstStart { text += "    at: \(Self.formatDuration(time))\n" }
    return text
  }

  private static func abbreviatingHashes(_ fact: String) -> String {
    fact.split(separator: " ", omittingEmptySubsequences: false).map { word -> String in
      let digits = word.prefix { $0.isHexDigit }
      return digits.count < 24
        ? String(word) : digits.prefix(12) + "…" + word.dropFirst(digits.count)
    }.joined(separator: " ")
  }

  private func formatAction(_ step: Schedule.Step) -> String {
    switch step.action {
    case .deliver(let label, let from, let to, let nth):
      var fields = [
        "type: \(schema.messages[Int(label)])", "from: \(nodeName(from))",
        "to: \(nodeName(to))",
      ]
      if nth > 1 { fields.append("nth: \(nth)") }
      if step.keepsCopy { fields.append("keep: true") }
      if let bit = step.flippedBit { fields.append("flip: \(bit)") }
      return "deliver: {\(fields.joined(separator: ", "))}"
    case .timer(let label, let node, let nth):
      let rest = nth > 1 ? ", nth: \(nth)" : ""
      return "timer: {node: \(nodeName(node)), name: \(schema.timers[Int(label)])\(rest)}"
    case .stored(let node, let store, let nth):
      let rest = (nth > 1 ? ", nth: \(nth)" : "") + (step.fails ? ", fails: true" : "")
      return
        "stored: {node: \(nodeName(node)), store: \(stores[Int(store.index)])\(rest)}"
    case .start(let node): return "start: \(nodeName(node))"
    case .client(let node): return "client: {node: \(nodeName(node))}"
    case .crash(let node): return "crash: \(nodeName(node))"
    case .restart(let node): return "restart: \(nodeName(node))"
    case .inject(let label, let sender, let receiver, let message):
      let type = schema.messages[Int(label)]
      let bytes = hexadecimalText(message)
      return
        "say: {type: \(type), from: \(nodeName(sender)), to: \(nodeName(receiver)), message: \"\(bytes)\"}"
    case .heal: return "heal: core"
    }
  }

  private func nodeName(_ node: NodeID) -> String {
    let copy = Int(node.index) - scenario.nodeCount
    return copy < 0 ? scenario.name(of: node) : "twin \(scenario.faultPlan.twins[copy].node.index)"
  }

  /// Formats a duration in the syntax of scenario files.
  static func formatDuration(_ time: Ticks) -> String {
    let count = time.microseconds
    if count % 1_000_000 == 0 { return "\(count / 1_000_000) s" }
    return count % 1_000 == 0 ? "\(count / 1_000) ms" : "\(count) us"
  }
}
