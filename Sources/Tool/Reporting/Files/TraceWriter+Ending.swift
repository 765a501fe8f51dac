import NocturneOutcomes

extension TraceWriter {
  /// Renders the final events and the format's footer. `item` is the report of the traced run.
  package mutating func renderFinalEvents(_ entries: [TraceEntry], of item: CaseReport) -> String {
    let text = renderNextEvents(entries) + frame.tail
    guard form == .svg else { return text }
    let caption = "Steps \(last.first?.step ?? 0) to \(last.last?.step ?? 0) of: \(item.replay)"
    return (SpaceTimeDiagram(item) ?? SpaceTimeDiagram(last, caption: caption)).svg
  }
}
