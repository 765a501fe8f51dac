import Determinism
public import Outcomes
import TemporalLogic

/// The one-screen summary that `run` prints: the result, the main metrics, and how to see more.
public struct RunSummary: Sendable {
  /// The maximum number of lines.
  public static let height = 40

  public var text: String { lines.joined(separator: "\n") + "\n" }

  private let report: RunReport
  private var lines: [String] = []

  /// Summarises `report`, which must have at least one case. `folder` holds the full results.
  public init(_ report: RunReport, folder: String?) {
    self.report = report
    appendOverallResult()
    lines.append("")
    let footer = footerLines(folder)
    // Ten lines are reserved for the metrics or the cases.
    let closing = paperLines(rows: Self.height - lines.count - footer.count - 10) + footer
    if report.cases.count == 1 {
      appendMetricLines(report.cases[0])
      lines = Array(lines.prefix(Self.height - closing.count))
    } else {
      appendCaseTable(rows: max(Self.height - lines.count - closing.count - 3, 1))
    }
    lines += closing
  }

  public static func progressLine(for item: CaseReport) -> String {
    Text.printable("\(item.name): \(item.isMet ? "met" : "NOT MET"); \(item.verdictCountsText)")
  }

  private mutating func appendOverallResult() {
    let name = report.cases.count == 1 ? report.cases[0].name : "default"
    let subject =
      [report.scenario] + (["", "default"].contains(name) ? [] : ["case \(name)"])
      + report.settings.filter { $0 != name }
      + [(report.seeds.count == 1 ? "seed " : "seeds ") + report.seeds.description]
    lines += [Text.printable(subject.joined(separator: ", ") + ": " + report.conclusion), ""]
    let sentences = report.headlines
    // Each signature is another bug, so they get more room.
    let shown = report.cases.flatMap(\.properties).contains { $0.failures.count > 1 } ? 6 : 3
    if sentences.isEmpty { lines.append(report.noViolationText) }
    for (index, item) in sentences.prefix(shown).enumerated() {
      lines += Self.wrappedLines(item.sentence, hanging: 2)
      if index == 0 || item.replay != sentences[index - 1].replay {
        lines.append("replay: " + Text.printable(item.replay))
      }
    }
    if sentences.count > shown {
      lines.append("… and \(NumberFormat.withCommas(sentences.count - shown)) more.")
    }
    let failedFirst = report.cases.filter { !$0.isMet } + report.cases
    lines += failedFirst.compactMap(drawingLines).first ?? []
    let mismatched = failedFirst.filter { $0.leadsWithMismatch || !$0.isMet }
    if let spec = mismatched.lazy.compactMap(\.specs.firstMismatched).first {
      lines += [""] + spec.mismatchLines(isBrief: true)
    }
    if let item = report.cases.first(where: { $0.loadWarning != nil }), let text = item.loadWarning
    {
      lines += Self.wrappedLines(
        (report.cases.count > 1 ? "Case \(item.name): " : "") + text, hanging: 2)
    }
    if report.hasFailedFast { lines.append("It ENDED EARLY, because \(report.earlyEndReason).") }
    if report.isInterrupted { lines.append("It was STOPPED before all runs were made.") }
  }

  /// The first drawing of a violation in the case, with a title.
  private func drawingLines(_ item: CaseReport) -> [String]? {
    for property in item.notable {
      guard let drawing = property.result.violation?.drawing, !drawing.isEmpty else { continue }
      let place = report.cases.count > 1 ? ", case \(item.name)" : ""
      let title = property.failures.isEmpty ? "The conflict in" : "More about"
      return ["", Text.printable("\(title) \(property.name)\(place):")]
        + drawing.map { "  " + $0 }
    }
    return nil
  }

  private mutating func appendMetricLines(_ item: CaseReport) {
    lines += Self.labelledRow("properties", item.verdictCountsText)
    if !item.traps.isEmpty {
      lines += Self.labelledRow("seeds", "\(item.runs) ran to the end, \(item.traps.count) trapped")
    }
    if let first = item.measured.clientLatency, !first.all.isEmpty {
      let others = (item.latencies + item.details).filter {
        $0.stage != first.stage && !$0.all.isEmpty
      }
      for latency in [first] + others.prefix(6) {
        lines += Self.labelledRow(
          latency.stage == first.stage ? "latency" : "", Self.describe(latency))
      }
      lines += Self.labelledRow(
        "throughput",
        NumberFormat.milliTo1Decimal(item.perSecondMilli) + " requests/s " + item.windowText)
    }
    if let limit = item.bottleneckText { lines += Self.labelledRow("limited by", limit) }
    if item.load.offered > 0 { lines += Self.labelledRow("requests", item.requestsText) }
    if item.rangeOverSeeds("availability")?.values.lowerBound != 1_000_000_000,
      let text = item.availabilityText
    {
      lines += Self.labelledRow("available", text)
    }
    if let text = item.modesText { lines += Self.labelledRow("modes", text) }
    let (counters, totals) = (item.counterTexts, item.counterTotalsText)
    if counters.count <= 2 {
      for text in counters { lines += Self.labelledRow("nodes", text) }
    } else if !totals.isEmpty {
      lines += Self.labelledRow("counters", totals)
    }
    for text in item.gaugeTexts.prefix(2) { lines += Self.labelledRow("gauge", text) }
    lines += Self.labelledRow("messages", item.messagesText)
    let faults = item.faults.map {
      "\($0.kind) \(NumberFormat.withCommas($0.effective)) of \(NumberFormat.withCommas($0.injected))"
    }
    lines += Self.labelledRow(
      "faults", faults.isEmpty ? "none" : faults.joined(separator: ", ") + " had an effect")
    if let gap = item.gapTexts.first { lines += Self.labelledRow("longest gap", gap) }
  }

  private static func describe(_ latency: LatencyRecord) -> String {
    let figures = [
      ("mean", latency.mean), ("p50", latency.percentileIfEnoughSamples(.p50)),
      ("p99", latency.percentileIfEnoughSamples(.p99)),
      ("max", latency.all.max),
    ]
    let parts = figures.compactMap { name, value in
      value.map { "\(name) \(latency.lowerBoundPrefix)\(NumberFormat.milliseconds($0))" }
    }
    return "\(latency.stage): " + parts.joined(separator: ", ")
  }

  /// Adds a table of at most `rows` cases. Failed cases have priority.
  private mutating func appendCaseTable(rows: Int) {
    let cases = report.cases
    let order = cases.indices.filter { !cases[$0].isMet } + cases.indices.filter { cases[$0].isMet }
    let (title, table) = CaseOverviewTable.make(order.prefix(rows).sorted().map { cases[$0] })
    lines += [title] + table.fitted.renderLines()
    if cases.count > rows {
      lines.append("  … and \(NumberFormat.withCommas(cases.count - rows)) more cases")
    }
  }

  /// The marks of the paper's figures and the fits, in about `rows` lines.
  private func paperLines(rows: Int) -> [String] {
    let marks = report.cases.flatMap { item in
      item.paper.map { result in
        (report.cases.count > 1 ? "\(item.name): " : "") + result.comparisonText + "; "
          + (result.confirmedMark?.text ?? result.markText)
      }
    }
    let lists = [("paper", marks), ("scaling", report.scaling.map(\.sentence))]
      .filter { !$1.isEmpty }
    let lines = lists.flatMap { title, texts in
      if title == "scaling", texts.count > 3 { return scalingTableLines(rows: rows / lists.count) }
      var lines: [String] = []
      for (index, text) in texts.enumerated() {
        let next = Self.labelledRow(index == 0 ? title : "", text)
        if index > 0, lines.count + next.count >= rows / lists.count {
          return lines + Self.labelledRow("", "… and \(texts.count - index) more")
        }
        lines += next
      }
      return lines
    }
    return lines.isEmpty || report.cases.count == 1 ? lines : [""] + lines
  }

  /// The table of fits, which is shorter than many sentences.
  private func scalingTableLines(rows: Int) -> [String] {
    var table = report.scalingTable.fitted
    let hidden = max(table.rows.count - max(rows - 3, 1), 0)
    table.rows.removeLast(hidden)
    return [RunReport.scalingTitle] + table.renderLines()
      + (hidden > 0 ? ["  … and \(hidden) more"] : [])
  }

  private func footerLines(_ folder: String?) -> [String] {
    var lines = report.cases.count == 1 ? [] : [""]
    if let text = report.cases.lazy.compactMap(\.measured.ignoredFactsText).first {
      lines += Self.labelledRow("ignored", text)
    }
    lines += SpecResult.totals(of: report.cases.map(\.specs)).coverageLines
    lines += Self.labelledRow("signatures", report.signaturesText)
    if !report.canaries.isEmpty {
      lines += Self.labelledRow(
        "canaries", "\(report.canaries.count(where: \.isCaught)) of \(report.canaries.count) caught"
      )
    }
    if report.verified > 0 {
      lines += Self.labelledRow(
        "verified", "\(report.mismatches) of \(report.verified) runs differ in a second process")
    }
    lines.append("")
    if report.cases.count == 1 {
      lines += report.cases[0].notable.prefix(4).map {
        Text.printable("verdict: \($0.name) \($0.verdict.rawValue)")
      }
    }
    // The digest of several cases is the hash of their digests, one per line.
    let digests = report.cases.map(\.digest)
    let digest =
      digests.count == 1 ? digests[0] : SHA256.hash(digests.map { $0 + "\n" }.joined().utf8).hex
    if !digest.isEmpty { lines.append("digest: \(digest)") }
    if report.headlines.isEmpty {
      lines.append("replay: " + Text.printable(report.cases[0].replay))
    }
    guard let folder else { return lines }
    return lines + [Text.printable("More: --verbose, or report.txt under \(folder)")]
  }

  static func labelledRow(_ title: String, _ text: String) -> [String] {
    var lines = wrappedLines(text, indent: 12, hanging: 12)
    lines[0] = title + lines[0].dropFirst(title.count)
    return lines
  }

  /// Wraps `text`, and truncates it to three lines.
  static func wrappedLines(_ text: String, indent: Int = 0, hanging: Int) -> [String] {
    let lines = Text.wrapped(Text.abbreviatingHashes(text), indent: indent, hanging: hanging)
    return lines.count <= 3 ? lines : [lines[0], lines[1], lines[2].prefix(Text.width - 1) + "…"]
  }
}
