import NocturneOutcomes

/// An SVG diagram with a vertical line for each node and an arrow for each message.
///
/// Time runs down. Each event has its own row, so labels cannot overlap.
///
/// - Source: Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978),
///   figure 1.
package struct SpaceTimeDiagram: Figure {
  /// The maximum number of events in a diagram of the end of a trace.
  package static let maxEvents = TraceWriter.maxDrawnEvents

  private let entries: [TraceEntry]
  private let violating: [UInt64]
  private let caption: [String]
  private let nodes: [String]
  /// Pixels between two nodes.
  private let nodeSpacing: Int

  /// The row at which the loop of a lasso starts.
  private var loop: Int?

  private static let rowHeight = 22
  private static let left = 92
  private static let labelWidth = 500

  /// The kind of a message arrow. Each kind has its own colour and dash pattern.
  private enum ArrowKind: String, CaseIterable {
    case delivered, byzantine = "Byzantine", late, duplicated, corrupted, dropped
  }

  /// Creates a diagram of `entries`, which must be in order and include their causes. The steps in
  /// `violating` are highlighted.
  package init(_ entries: [TraceEntry], violating: [UInt64] = [], caption: String) {
    // Hide a node's first start, unless it sends a message that the diagram shows.
    let entries = entries.replacingDigestsWithNames().filter { one in
      one.action != "start" || one.causes?.previous != 0 || violating.contains(one.step)
        || entries.contains { $0.from != nil && $0.causes?.origin == one.step }
    }
    self.entries = entries
    self.violating = violating
    self.caption = Array(Text.wrapped(Text.abbreviatingHashes(caption)).prefix(3))
    let names = Set(entries.flatMap { [$0.node] + $0.dropped.map(\.to) }).subtracting(["network"])
    let senders = entries.filter { entry in !entries.contains { $0.step == entry.causes?.origin } }
    func sortKey(_ name: String) -> (Substring, Int, String) {
      (name.prefix { $0 != " " }, Int(name.filter(\.isNumber)) ?? 0, name)
    }
    nodes = names.union(senders.compactMap(\.from)).sorted { sortKey($0) < sortKey($1) }
    nodeSpacing = max(nodes.count <= 5 ? 92 : 76, 8 * (nodes.map(\.count).max() ?? 0) + 4)
  }

  /// Draws the causal history of a violation; nil if it was not computed.
  package init?(_ property: PropertySummary) {
    guard let past = property.past, ServerLog(past) == nil else { return nil }
    self.init(past.steps, violating: past.violating, caption: property.verdictSentence(runs: 1))
  }

  /// Draws the causal history of the case's most important violation; nil if there is none.
  package init?(_ item: CaseReport) {
    guard let property = item.notable.first(where: { $0.past != nil }) else { return nil }
    self.init(property)
  }

  /// Draws the last steps of a counterexample. A model without nodes gets a single lifeline.
  init(_ run: ExampleTrace, caption: String) {
    var events = zip(UInt64(0)..., run.stepsFromStart).map { number, step in
      var event = TraceEntry(
        step: number, microseconds: 0, action: step.actionText,
        node: run.events.isEmpty ? "steps" : "network")
      event.facts = [step.changesText]
      return event
    }
    var violating = run.stem == nil ? [UInt64(run.steps.count)] : []
    if !run.events.isEmpty {
      for event in run.events { events[Int(event.step)] = event }
      events = run.steps.isEmpty ? run.events : Array(events.dropFirst())
      violating = run.violatingSteps
    }
    events = events.suffix(Self.maxEvents)
    self.init(events, violating: violating, caption: caption)
    loop = run.stem.flatMap { stem in events.firstIndex { $0.step > stem } }
  }

  /// A complete SVG document, which can also be embedded in HTML.
  package var svg: String { markup.text }

  private var top: Int { 58 + 18 * caption.count }
  private var right: Int { Self.left + nodeSpacing * nodes.count }
  private var width: Int { max(right + Self.labelWidth, 860) }

  private func xOfNode(_ node: String) -> Int {
    Self.left + nodeSpacing * (nodes.firstIndex(of: node) ?? 0) + nodeSpacing / 2
  }

  private func yOfRow(_ row: Int) -> Int { top + Self.rowHeight * row + Self.rowHeight / 2 }

  package var markup: Markup {
    let bottom = yOfRow(entries.count)
    let height = yOfRow(entries.count) + 40
    var svg: Markup = ""
    svg +=
      "<svg xmlns='http://www.w3.org/2000/svg' class='st' role='img' width='\(width)' height='\(height)' viewBox='0 0 \(width) \(height)'>"
    svg += "<title>\(caption.joined(separator: " "))</title><style>\(Self.style)</style>"
    svg += "<rect class='paper' width='\(width)' height='\(height)' rx='6'/>"
    for (index, line) in caption.enumerated() {
      svg += "<text class='strong' x='14' y='\(24 + 18 * index)'>\(line)</text>"
    }
    svg += bands
    if let loop {
      svg +=
        "<g class='late'><path d='M\(Self.left + 20) \(bottom - 14)H\(Self.left - 10)V\(yOfRow(loop))'/></g>"
      svg += Self.renderArrow(
        from: (Self.left - 10, yOfRow(loop)), to: (Self.left + 24, yOfRow(loop)), .late)
      svg += "<text class='dim end' x='\(Self.left - 16)' y='\(yOfRow(loop) + 4)'>for ever</text>"
    }
    for node in nodes {
      svg += "<text class='strong mid' x='\(xOfNode(node))' y='\(top - 22)'>\(node)</text>"
      if entries.contains(where: { $0.isFromByzantineNode && $0.from == node.filter { $0 != "′" } })
      {
        svg += "<text class='bad mid' x='\(xOfNode(node))' y='\(top - 6)'>Byzantine</text>"
      }
      svg += "<path class='life' d='M\(xOfNode(node)) \(top)V\(bottom)'/>"
    }
    for row in entries.indices { svg += renderMessageArrows(row) }
    for row in entries.indices { svg += renderEvent(row) }
    let kinds =
      entries.indices.compactMap(arrowKind) + entries.flatMap(\.dropped).map { _ in .dropped }
    for (index, kind) in ArrowKind.allCases.filter(kinds.contains).enumerated() {
      let start = 14 + 135 * index
      svg += Self.renderArrow(from: (start, bottom + 20), to: (start + 42, bottom + 20), kind)
      svg += "<text class='dim' x='\(start + 48)' y='\(bottom + 24)'>\(kind.rawValue)</text>"
    }
    svg += "</svg>"
    return svg
  }

  /// The background shading of the rows during a partition, and of the violating rows.
  private var bands: Markup {
    var svg: Markup = ""
    for (row, entry) in entries.enumerated()
    where entry.isPartitioned || violating.contains(entry.step) {
      let (kind, end) =
        violating.contains(entry.step) ? ("violation", width) : ("partition", right - 10)
      svg +=
        "<rect class='\(kind)' x='0' y='\(yOfRow(row) - Self.rowHeight / 2)' width='\(end)' height='\(Self.rowHeight)'><title>\(kind)</title></rect>"
    }
    return svg
  }

  private func arrowKind(_ row: Int) -> ArrowKind? {
    let entry = entries[row]
    guard entry.from != nil else { return nil }
    if entry.action == "drop" { return .dropped }
    if entry.isCorrupted { return .corrupted }
    if entry.isFromByzantineNode || entry.forged != nil { return .byzantine }
    let origin = entry.causes?.origin ?? 0
    let earlier = entries[..<row].filter { $0.from == entry.from && $0.node == entry.node }
    if earlier.contains(where: { $0.causes?.origin == origin && $0.payload == entry.payload }) {
      return .duplicated
    }
    // A message is late if a later message on the same link has overtaken it.
    return earlier.contains { $0.causes?.origin ?? 0 > origin } ? .late : .delivered
  }

  private func renderMessageArrows(_ row: Int) -> Markup {
    let entry = entries[row]
    let here = (xOfNode(entry.node), yOfRow(row))
    var arrows = entry.dropped.map { lost in
      let side = (xOfNode(lost.to) - here.0).signum()
      return Self.renderArrow(
        from: here, to: (xOfNode(lost.to) - side * nodeSpacing / 3, here.1 + 11), .dropped)
    }
    if let sender = entry.from, let kind = arrowKind(row) {
      let origin = entry.causes?.origin ?? 0
      // A message sent before the first row starts at the top. An injected message has no send
      // event, and starts just above its delivery.
      let start =
        entries.firstIndex { $0.step == origin }.map { (xOfNode(entries[$0].node), yOfRow($0)) }
        ?? (xOfNode(sender), origin == 0 ? here.1 - 8 : top)
      if start.0 != here.0 { arrows.append(Self.renderArrow(from: start, to: here, kind)) }
    }
    return "\(arrows)"
  }

  private static func renderArrow(from: (Int, Int), to: (Int, Int), _ kind: ArrowKind) -> Markup {
    let across = Double(to.0 - from.0)
    let down = Double(to.1 - from.1)
    let length = max((across * across + down * down).squareRoot(), 1)
    func pointNearTip(back: Double, aside: Double) -> String {
      let x = Double(to.0) - (across * back + down * aside) / length
      let y = Double(to.1) - (down * back - across * aside) / length
      return "\((x * 10).rounded() / 10) \((y * 10).rounded() / 10)"
    }
    let head =
      kind == .dropped
      ? "M\(to.0 - 3) \(to.1 - 3)l6 6m0 -6l-6 6"
      : "M\(pointNearTip(back: 5, aside: 0))L\(pointNearTip(back: 12, aside: 2.5))L\(pointNearTip(back: 12, aside: -2.5))Z"
    return
      "<g class='\(kind.rawValue)'><path d='M\(from.0) \(from.1)L\(pointNearTip(back: 5, aside: 0))'/><path class='head' d='\(head)'/></g>"
  }

  private func renderEvent(_ row: Int) -> Markup {
    var entry = entries[row]
    let y = yOfRow(row)
    // Under Twins, only the send event identifies which copy of the node was the sender.
    if entry.from != nil, let origin = entries.first(where: { $0.step == entry.causes?.origin }) {
      entry.from = origin.node
    }
    let isViolation = violating.contains(entry.step)
    let facts = entry.facts.map { Text.abbreviatingHashes(String($0.trimmingPrefix("+"))) }
    let drops = entry.dropped.map { "\($0.label) to \($0.to) dropped by \($0.reason)" }
    let details =
      facts + entry.logLines.map(Text.abbreviatingHashes) + drops + entry.changes.map(\.text)
    var svg: Markup =
      "<g><title>\((["step \(entry.step)"] + details.prefix(12)).joined(separator: "; "))</title>"
    if entries.last?.microseconds != 0,
      row == 0 || entries[row - 1].microseconds != entry.microseconds
    {
      svg +=
        "<text class='dim end' x='\(Self.left - 6)' y='\(y + 4)'>\(NumberFormat.milliTo1Decimal(entry.microseconds)) ms</text>"
    }
    if entry.action == "crash" {
      svg += "<path class='crash' d='M\(xOfNode(entry.node) - 5) \(y - 5)l10 10m0 -10l-10 10'/>"
    } else if nodes.contains(entry.node) {
      svg +=
        "<circle class='\(isViolation ? "bad" : "dot")' cx='\(xOfNode(entry.node))' cy='\(y)' r='\(isViolation ? 6 : facts.isEmpty ? 3 : 4)'/>"
    }
    let input = Text.truncated(entry.input, to: 50)
    let more = Text.truncated(details.first ?? "", to: 72 - input.count)
    svg +=
      "<text x='\(right)' y='\(y + 4)'>\(input)<tspan class='\(isViolation ? "bad" : "dim")' dx='10'>\(more)</tspan></text></g>"
    return svg
  }

  /// Uses the colour-blind-safe Okabe–Ito palette.
  private static let style: Markup = """
    .st{--paper:#fff;--ink:#1b1f24;--dim:#5c6570;--bad:#c24a00;--blue:#0072b2;font:12px system-ui,sans-serif}
    @media screen and (prefers-color-scheme:dark){.st{--paper:#14171c;--ink:#e6e9ed;--dim:#9aa4b0;--bad:#ff8f4d;--blue:#56b4e9}}
    .st .paper{fill:var(--paper)}.st text,.st .dot{fill:var(--ink)}.st .dim{fill:var(--dim)}.st .bad{fill:var(--bad)}
    .st .strong{font-weight:600}.st .mid{text-anchor:middle}.st .end{text-anchor:end}
    .st path{stroke:currentColor;fill:none;stroke-width:1.2}.st .head{fill:currentColor;stroke-dasharray:none}
    .st .life{stroke:var(--dim);opacity:.45}.st .crash{stroke:var(--bad);stroke-width:2.5}
    .st .violation{fill:var(--bad);opacity:.13}.st .partition{fill:#e69f00;opacity:.16}
    .st .delivered{color:var(--blue)}.st .Byzantine{color:var(--bad);stroke-dasharray:6 3}
    .st .late{color:#009e73;stroke-dasharray:12 3}.st .duplicated{color:#cc79a7;stroke-dasharray:8 3 2 3}
    .st .corrupted{color:#e69f00;stroke-dasharray:3 3}.st .dropped{color:var(--dim);stroke-dasharray:1 3}
    """
}
