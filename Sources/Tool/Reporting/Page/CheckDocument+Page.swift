import Outcomes
import TemporalLogic

extension CheckDocument {
  /// `report.html` of an exploration: verdicts, and each counterexample as a diagram.
  func html(command: String) -> String {
    let violated = record.properties.filter { $0.verdict == .violated }
    let sentence =
      violated.isEmpty
      ? "No violation was found" : "Violated: " + violated.map(\.name).joined(separator: ", ")
    let states =
      "\(Quantity.count(record.counts.distinct)) states were explored; the search is \(record.isComplete ? "" : "not ")complete."
    let rows = (violated + record.properties.filter { $0.verdict != .violated }).map {
      one -> [Markup] in
      [
        "\(one.name)", "\(one.verdict.rawValue)", "\(one.expected?.rawValue ?? "")",
        "\(one.about)\(one.premise.map(Page.note) ?? "")",
      ]
    }
    let diagrams = violated.compactMap(diagram).map {
      "<div class='scroll'>\($0.markup)</div>" as Markup
    }
    return Page.document(
      record.model,
      answer:
        "<p class='lead \(record.outcome == .met ? "met" : "unmet")'>\(sentence). \(states)</p>",
      [
        (
          "verdicts", "Verdicts",
          Page.table(["", "result", "expected", "meaning"], rows, isText: true)
        ),
        ("diagram", "Counterexamples", diagrams.isEmpty ? Page.note("None.") : "\(diagrams)"),
        ("again", "Get the same again", "<pre>\(command)</pre>"),
      ])
  }

  /// The last steps of a counterexample, on one line: a model need not have nodes.
  private func diagram(of property: CheckRecord.Property) -> SpaceTimeDiagram? {
    guard let example = property.example else { return nil }
    let steps = [.init(action: "start", changes: example.initial)] + example.steps
    let entries = steps.enumerated().suffix(SpaceTimeDiagram.maxEvents).map { number, step in
      var entry = TraceEntry(
        step: UInt64(number), microseconds: 0, action: step.action ?? "nothing happens",
        node: "steps", from: nil,
        label: "", view: 0, slot: 0, length: 0, payload: 0)
      entry.facts = [step.changes.map { "\($0.name) = \($0.value)" }.joined(separator: "; ")]
      return entry
    }
    var diagram = SpaceTimeDiagram(
      entries, violating: example.stem == nil ? [UInt64(example.steps.count)] : [],
      caption:
        "\(property.name) is violated in \(Quantity.of(example.steps.count, "step", "steps")).")
    diagram.loop = example.stem.map {
      min(max($0 + 1 - (steps.count - entries.count), 0), entries.count - 1)
    }
    return diagram
  }
}
