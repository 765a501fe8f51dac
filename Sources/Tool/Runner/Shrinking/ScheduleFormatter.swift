import NocturneKit
import NocturneOutcomes
import NocturneSimulation

/// Formats a schedule as commented YAML.
struct ScheduleFormatter {
  let scenario: Scenario
  /// The store names, by ID.
  let stores: [String]
  /// The events of the run, for comments.
  let events: [TraceEntry]

  /// Returns the `schedule:` field without its final `then:`.
  ///
  /// `until` is inserted into the header comment. `remarks` gives the comments above an event's
  /// step.
  func formatSchedule(
    _ entries: [RunJournal.Entry], until: String = "", remarks: (UInt64) -> [String] = { _ in [] }
  ) -> String {
    let words =
      "Each step performs one pending input; messages that no step delivers\(until) "
      + (scenario.faultModel.links == .reliable ? "stay in flight." : "are lost.")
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
      let loss = event?.powerLossText?.printable()
      for remark in (loss.map(ScenarioHeader.wrapToCommentWidth) ?? []) + remarks(entry.event) {
        text += "  # \(remark)\n"
      }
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
    case "crash", "start", "reset": "Faults"
    case "heal core": "From now on the core's nodes are up, and their links, stores and clocks work"
    default: ""
    }
  }

  private func formatStep(_ step: Schedule.Step, _ event: TraceEntry?) -> String {
    var step = step
    // The simulator numbers only the stores that the nodes have.
    if case .stored(let node, let store, let nth) = step.action {
      let index = scenario.stores.firstIndex { $0.name == stores[Int(store.index)] } ?? 0
      step.action = .stored(node: node, store: StoreID(UInt8(index)), nth: nth)
    }
    let fields = scenario.yamlLines(of: step)
    var text = "  - " + fields[0]
    let forgery = event?.forged.map { "forged by \($0)" }
    // A step names a Twins node, but only one of its copies takes it.
    let copy = event.flatMap {
      $0.node.hasSuffix("′") ? "at twin \($0.node.filter(\.isNumber))" : nil
    }
    for words in [copy, forgery, event?.facts.first.map(Self.abbreviatingHashes)].compactMap({ $0 })
    {
      let comment = (text.contains("  # ") ? "; " : "  # ") + words.printable()
      if text.count + comment.count <= ScenarioHeader.width { text += comment }
    }
    return text + "\n" + fields.dropFirst().map { "    \($0)\n" }.joined()
  }

  private static func abbreviatingHashes(_ fact: String) -> String {
    fact.split(separator: " ", omittingEmptySubsequences: false).map { word -> String in
      let digits = word.prefix { $0.isHexDigit }
      return digits.count < 24
        ? String(word) : digits.prefix(12) + "…" + word.dropFirst(digits.count)
    }.joined(separator: " ")
  }
}
