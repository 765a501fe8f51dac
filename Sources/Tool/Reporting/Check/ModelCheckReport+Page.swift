import Outcomes
import TemporalLogic

extension ModelCheckReport {
  /// `report.html`: the answer, a diagram of each counterexample, and all verdicts.
  func renderHTML(command: String) -> String {
    let verdicts = record.properties.map { property -> [Markup] in
      [
        "\(property.name)", "\(property.verdict.rawValue)", "\(property.expected?.rawValue ?? "")",
        "\(property.about)\(property.premise.map(HTMLReport.renderNote) ?? "")",
      ]
    }
    let table = HTMLReport.renderTable(
      ["", "result", "expected", "meaning"], verdicts, isText: true)
    let scope = summaryRows.map { row -> [Markup] in ["\(row.title)", "\(row.text)"] }
    let diagrams = violations.compactMap(counterexampleDiagram).map {
      "<div class='scroll'>\($0.markup)</div>" as Markup
    }
    let sentence = Text.abbreviatingHashes(
      notableResults.first?.sentence ?? noViolationSentences.joined(separator: " "))
    let style = record.outcome == .met ? "met" : "unmet"
    return HTMLReport.renderPage(
      record.model, answer: "<p class='lead \(style)'>\(headline). \(sentence)</p>",
      [
        (
          "diagram", "Counterexamples",
          diagrams.isEmpty ? HTMLReport.renderNote("None.") : "\(diagrams)"
        ),
        (
          "verdicts", "Verdicts",
          "\(table)\(record.specs.markup)"
        ),
        ("search", "Search", HTMLReport.renderTable(["", ""], scope, isText: true)),
        ("again", "Reproduce", "<pre>\(command)</pre>"),
      ])
  }

  /// Draws the last steps of a counterexample. A model without nodes gets a single lifeline.
  private func counterexampleDiagram(of property: ModelCheckResult.CheckedProperty)
    -> SpaceTimeDiagram?
  {
    guard let run = property.example else { return nil }
    let steps = [.init(action: "begins", changes: run.initial)] + run.steps
    var events = zip(UInt64(0)..., steps).map { number, step in
      var event = TraceEntry(
        step: number, microseconds: 0, action: step.actionText,
        node: run.cluster == nil ? "steps" : "network", from: nil, label: "", view: 0, slot: 0,
        length: 0, payload: 0)
      event.facts = [step.changesText]
      return event
    }
    if let trace = run.cluster {
      for event in trace.events { events[Int(event.step)] = event }
      events = run.steps.isEmpty ? trace.events : Array(events.dropFirst())
    }
    events = events.suffix(SpaceTimeDiagram.maxEvents)
    let lastStep = run.stem == nil ? [UInt64(run.steps.count)] : []
    var diagram = SpaceTimeDiagram(
      events, violating: run.cluster?.violatingSteps ?? lastStep, caption: property.verdictSentence)
    diagram.loop = run.stem.flatMap { stem in events.firstIndex { $0.step > stem } }
    return diagram
  }
}
