import Outcomes
import Reporting

/// The forms in which `--trace` tells events.
enum TraceForm: String, CaseIterable {
  /// A line for each, for people.
  case text
  /// A JSON object for each, a line long.
  case jsonl
  /// A space-time diagram of the violation, or else of the last events.
  case svg
}

extension TraceForm {
  /// The events of a report's one run in this form.
  func text(_ entries: [TraceEntry], _ report: RunReport) -> String {
    switch self {
    case .text: return TraceText.plain(entries)
    case .jsonl: return TraceText.jsonLines(entries)
    case .svg:
      let last = Array(entries.suffix(SpaceTimeDiagram.mostEvents))
      let caption =
        "\(report.scenario), seed \(report.seeds): steps \(last.first?.step ?? 0) to \(last.last?.step ?? 0)"
      return (SpaceTimeDiagram(report.cases[0]) ?? SpaceTimeDiagram(last, caption: caption)).svg
    }
  }
}
