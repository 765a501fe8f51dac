import Determinism
public import Outcomes
import TemporalLogic

/// The one-screen summary that `run` prints: the result, the main metrics, and how to see more.
public struct RunSummary: Sendable {
  /// The maximum number of lines, without a traceback.
  public static let height = 40

  private static let maxStepLines = 10

  private let report: RunReport
  private let folder: String?

  /// Summarises `report`, which must have at least one case. `folder` holds the full results.
  public init(_ report: RunReport, folder: String?) {
    (self.report, self.folder) = (report, folder)
  }

  public var text: String {
    let (answer, footer) = (answer, footer)
    // Ten lines are reserved for the metrics or the cases.
    let closing = paper(height: Self.height - answer.height - footer.height - 10) + footer
    // A traceback stays whole, even if the summary then needs more than one screen.
    let hasPanic = report.cases.flatMap(\.properties).contains { !$0.failures.isEmpty }
    let room = max(Self.height - closing.height, hasPanic ? answer.height + 8 : 0)
    guard report.cases.count == 1 else {
      return (answer + caseTable(rows: max(room - answer.height - 3, 1)) + closing).text
    }
    let metrics = metrics(of: report.cases[0]).map(\.brief)
    return ([.group(.clipped(room), answer + metrics)] + closing).text
  }

  public static func progressLine(for item: CaseReport) -> String {
    Text.printable("\(item.name): \(item.isMet ? "met" : "NOT MET"); \(item.verdictCountsText)")
  }

  /// The words that name a case, unless it is the only one.
  private func naming(_ words: String) -> String { report.cases.count > 1 ? words : "" }

  @Blocks private var answer: [Block] {
    Block.title("\(report.subject): \(report.conclusion)")
    Block.gap
    if report.headlines.isEmpty { Block.line(report.noViolationText) }
    // Each signature is another bug, so they get more room.
    let hasSignatures = report.cases.flatMap(\.properties).contains { $0.failures.count > 1 }
    report.headlines.briefBlocks(atMost: hasSignatures ? 6 : 3)
    let cases = report.cases.failedFirst(isMet: \.isMet)
    meanings
    if let drawing = cases.lazy.compactMap(firstDrawing).first { drawing }
    let mismatched = cases.filter { $0.leadsWithMismatch || !$0.isMet }
    if let spec = mismatched.lazy.compactMap(\.specs.firstMismatched).first {
      Block.gap
      spec.mismatchRows(isBrief: true)
    } else if let steps = cases.lazy.compactMap(lastSteps).first {
      steps
    }
    if let item = report.cases.first(where: { $0.loadWarning != nil }), let text = item.loadWarning
    {
      Block.paragraph(naming("Case \(item.name): ") + text).brief
    }
    if report.hasFailedFast { Block.line("It ENDED EARLY, because \(report.earlyEndReason).") }
    if report.isInterrupted { Block.line("It was STOPPED before all runs were made.") }
    Block.gap
  }

  /// The meanings of the properties that the first headlines name.
  private var meanings: [Block] {
    let notable = report.cases.failedFirst(isMet: \.isMet).flatMap(\.notable)
    let words = report.headlines.prefix(3).flatMap { $0.sentence.split(separator: " ") }
    return words.withoutDuplicates.compactMap { word in
      notable.first { $0.name == word }.map { Block.meaning($0.meaning, of: $0.name).brief }
    }
  }

  /// The steps that conflict, and as many of their last causes as fit in a few lines.
  private func lastSteps(of item: CaseReport) -> [Block]? {
    guard let property = item.mainViolation, let past = property.past,
      let violation = property.result.violation, violation.drawing.isEmpty
    else { return nil }
    func trace(last count: Int) -> [Block] {
      let earlier = past.steps.dropLast(count).filter { past.violating.contains($0.step) }
      // A fact that has waited for a write takes two steps.
      let hasWaited = earlier.flatMap(\.facts).contains { $0.hasSuffix(TraceEntry.heldSuffix) }
      let events = earlier.suffix(hasWaited ? 3 : 1) + past.steps.suffix(count)
      let run = ExampleTrace(
        events: Array(events).preferringFacts(in: violation.explanation),
        violatingSteps: past.violating)
      return [.indented { Block.trace(run, height: .max) }]
    }
    let height = Self.maxStepLines + (past.steps.last?.traceback.count ?? 0)
    let count = (2...6).last { trace(last: $0).height <= height } ?? 1
    let title = "The steps that violate \(property.name)\(naming(", case \(item.name)")):"
    // The last steps rarely show that a node has forgotten something.
    let loss = past.steps.compactMap(\.powerLossText).suffix(1).map { Block.paragraph($0).brief }
    return [.gap, .paragraph(title)] + trace(last: count) + loss + [.gap]
  }

  /// The first drawing of a violation in the case, with a title.
  private func firstDrawing(in item: CaseReport) -> Block? {
    for property in item.notable {
      guard let drawing = property.result.violation?.drawing, !drawing.isEmpty else { continue }
      let title = property.failures.isEmpty ? "The conflict in" : "More about"
      return .section("\(title) \(property.name)\(naming(", case \(item.name)")):") {
        Block.indented { Block.lines(drawing) }
      }
    }
    return nil
  }

  @Blocks private func metrics(of item: CaseReport) -> [Block] {
    Block.row("properties", item.verdictCountsText)
    if !item.traps.isEmpty {
      Block.row("seeds", "\(item.runs) ran to the end, \(item.traps.count) trapped")
    }
    if let first = item.measured.clientLatency, !first.all.isEmpty {
      let others = (item.latencies + item.details).filter {
        $0.stage != first.stage && !$0.all.isEmpty
      }
      Block.rows("latency", ([first] + others.prefix(6)).map(Self.describe))
      let rate = NumberFormat.milliTo1Decimal(item.perSecondMilli)
      Block.row("throughput", "\(rate) requests/s \(item.windowText)")
    }
    Block.row("limited by", item.bottleneckText ?? "")
    if item.load.offered > 0 { Block.row("requests", item.requestsText) }
    if item.rangeOverSeeds("availability")?.values.lowerBound != 1_000_000_000 {
      Block.row("available", item.availabilityText ?? "")
    }
    Block.row("modes", item.modesText ?? "")
    if item.counterTexts.count <= 2 {
      item.counterTexts.map { Block.row("nodes", $0) }
    } else {
      Block.row("counters", item.counterTotalsText)
    }
    item.gaugeTexts.prefix(2).map { Block.row("gauge", $0) }
    Block.row("messages", item.messagesText)
    let faults = item.faults.map { "\($0.kind) \(commas: $0.effective) of \(commas: $0.injected)" }
    Block.row("faults", faults.isEmpty ? "none" : faults.joined(separator: ", ") + " had an effect")
    Block.row("longest gap", item.longestGapText ?? "")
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

  /// A table of at most `rows` cases. Failed cases have priority.
  @Blocks private func caseTable(rows: Int) -> [Block] {
    let cases = report.cases
    Array(cases.indices).failedFirst { cases[$0].isMet }.prefix(rows).sorted().map { cases[$0] }
      .overview()
    Block.indented { Block.more(cases.count - rows, " cases") }
  }

  /// The marks of the paper's figures and the fits, in about `height` lines.
  @Blocks private func paper(height: Int) -> [Block] {
    let marks = report.cases.flatMap { item in
      item.paper.map {
        naming("\(item.name): ") + "\($0.comparisonText); \($0.confirmedMark?.text ?? $0.markText)"
      }
    }
    let fits = report.scaling
    let height = marks.isEmpty || fits.isEmpty ? height : height / 2
    if report.cases.count > 1, marks.count + fits.count > 0 { Block.gap }
    Self.rows("paper", marks, height: height)
    if fits.count > 3 {
      // A table is shorter than many sentences.
      let count = max(height - 4, 1)
      Array(fits.prefix(count)).table
      Block.indented { Block.more(fits.count - count) }
    } else {
      Self.rows("scaling", fits.map(\.sentence), height: height)
    }
  }

  /// The first rows that fit in `height` lines, and at least one.
  private static func rows(_ label: String, _ texts: [String], height: Int) -> [Block] {
    var rows: [Block] = []
    for row in Block.rows(label, texts).map(\.brief) {
      if !rows.isEmpty, (rows + [row]).height >= height { break }
      rows.append(row)
    }
    return rows + [.indented(12) { Block.more(texts.count - rows.count) }]
  }

  @Blocks private var footer: [Block] {
    let (cases, canaries) = (report.cases, report.canaries)
    if cases.count > 1 { Block.gap }
    cases.map(\.faultScope).rows
    Block.row("progress", cases.progressText)
    Block.row("ignored", cases.lazy.compactMap(\.measured.ignoredFactsText).first ?? "").brief
    Block.row("held back", describeSpins(at: cases.flatMap(\.measured.spinPlaces))).brief
    SpecResult.totals(of: cases.map(\.specs)).coverageRows
    Block.row("signatures", report.signaturesText)
    if !canaries.isEmpty {
      Block.row("canaries", "\(canaries.count(where: \.isCaught)) of \(canaries.count) caught")
    }
    if report.verified > 0 {
      Block.row(
        "verified", "\(report.mismatches) of \(report.verified) runs differ in a second process")
    }
    Block.gap
    if cases.count == 1 {
      Block.lines(cases[0].notable.prefix(4).map { $0.verdict.line(for: $0.name) })
    }
    // The digest of several cases is the hash of their digests, one per line.
    let digest =
      cases.count == 1
      ? cases[0].digest : SHA256.hash(cases.map { $0.digest + "\n" }.joined().utf8).hex
    if !digest.isEmpty { Block.line("digest: \(digest)") }
    if report.headlines.isEmpty { Block.line("replay: " + cases[0].replay) }
    Block.line("More: --verbose" + (folder.map { ", or report.txt under \($0)" } ?? ""))
  }
}

extension RunReport {
  /// The output of `run --quiet`: only verdicts, digests and replay commands.
  @Blocks package var quietBlocks: [Block] {
    for item in cases {
      if cases.count > 1 { Block.line("case: \(item.name)") }
      Block.lines(
        item.traps.map { "trap: \($0)" } + item.properties.map { $0.verdict.line(for: $0.name) })
      for failure in item.properties.flatMap(\.failures) {
        let signature = failure.violation.signature ?? ""
        Block.line("failure: \(signature): \(failure.count) seeds, first \(failure.firstSeed)")
      }
      for spec in item.specs where spec.isRefused {
        Block.line("not checked: \(spec.property): \(spec.refusals.joined(separator: "; "))")
      }
      Block.lines(["digest: \(item.digest)", "replay: \(item.replay)"])
    }
    if !isMet { Block.line("status: \(conclusion)") }
  }
}
