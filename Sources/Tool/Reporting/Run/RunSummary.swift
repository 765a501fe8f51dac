import NocturneDiagnostics
import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

/// The one-screen summary that `run` prints: the result, the main metrics, and how to see more.
package struct RunSummary: Sendable {
  private let report: RunReport
  private let folder: String?
  private let next: String?
  private let whiteboard: Whiteboard?

  /// Summarises `report`, which must have at least one case.
  ///
  /// `folder` holds the full results. `next` is the command to go on with; nil for the one that
  /// replays a run. `whiteboard` shows the failure of `RunReport.explainedCase`.
  package init(
    _ report: RunReport, folder: String?, next: String? = nil, whiteboard: Whiteboard? = nil
  ) {
    self.whiteboard = whiteboard
    self.report = report
    self.folder = folder
    self.next = next
  }

  package var text: String {
    Screen(
      word: report.word, subject: report.subject, gist: gist, failures: failures,
      evidence: evidence, details: details, scope: scope, ending: ending, report: folder
    ).text
  }

  /// One line about a case, for a shard.
  package static func progressLine(for item: CaseReport) -> String {
    "\(item.name): \(item.outcome.word); \(item.verdictCountsText)".printable(.leftMargin)
  }

  private var gist: String {
    if report.mismatches > 0 { return report.conclusion }
    if !report.isMet { return report.outcome == .unmet ? "" : report.unchecked.first?.reason ?? "" }
    if report.cases.flatMap(\.specs).contains(where: \.isRefused) {
      return "but some runs are NOT checked against a module"
    }
    guard report.cases.contains(where: { $0.mainFailure != nil }) else {
      if report.cases.contains(where: { $0.measured.skippedSteps != nil }) {
        return "but steps were SKIPPED, so the bug may remain"
      }
      return String(report.noViolationText.withSmallInitial.dropLast())
    }
    if report.cases.count > 1 { return "each case ends as the scenario expects" }
    return report.showsKnownBug ? "the only failure is a bug that is marked as known" : ""
  }

  /// The words that name a case, unless it is the only one.
  private func naming(_ words: String) -> String { report.cases.count > 1 ? words : "" }

  /// Each signature is another bug, so they get more room.
  private var maxHeadlines: Int {
    report.cases.flatMap(\.properties).contains { $0.failures.count > 1 } ? 6 : 3
  }

  /// The cases whose failures are described. Among several, an expected failure gets one line.
  private var described: [CaseReport] {
    report.cases.filter { report.cases.count == 1 || !$0.isMet }
  }

  @Blocks private var failures: [Block] {
    report.headlines.briefBlocks(atMost: maxHeadlines, names: whiteboard?.names)
    report.missedExpectations.row(besides: report.headlines.prefix(maxHeadlines))
    meanings
    if let item = report.cases.first(where: { $0.loadWarning != nil && $0.mainViolation == nil }),
      let text = item.loadWarning
    {
      Block.paragraph(naming("Case \(item.name): ") + text).brief
    }
    // An outage says nothing about a violation, or about the case that a story is not about.
    let explained = report.explainedCase?.name
    report.cases.causes(atMost: 1) {
      $0.mainViolation == nil && $0.name == explained ?? $0.name ? $0.stallSentence : nil
    }.map { Block.paragraph($0).brief }
    if report.hasFailedFast {
      Block.line("The command ENDED EARLY, because \(report.earlyEndReason).")
    }
    if report.isInterrupted { Block.line("The command was STOPPED before all runs were made.") }
  }

  @Blocks private var evidence: [Block] {
    if let drawing = described.lazy.compactMap(firstDrawing).first { drawing }
    let mismatched = described.filter { $0.leadsWithMismatch || !$0.isMet }
    if let spec = mismatched.lazy.compactMap(\.specs.firstMismatched).first {
      Block.gap
      spec.mismatchRows(isBrief: true)
    } else if let log = described.lazy.compactMap(lastLines).first {
      log
    } else if let whiteboard, let item = report.explainedCase {
      if report.cases.count > 1 { [.gap, .line("In case \(item.name):")] }
      whiteboard.blocks.dropFirst(report.cases.count > 1 ? 1 : 0).map(\.self)
    }
  }

  private func details(height: Int) -> [Block] {
    let cases = report.cases
    let paper = paper(height: height / 2)
    let room = height - paper.height
    guard cases.count == 1 else {
      let planted = cases.filter { $0.isMet && $0.mainFailure != nil }
      let notes: [Block] = [.gap, .expectedFailures(planted.map { $0.notable.map(\.name) })]
      return caseTable + notes + cases.premiseRows + paper
    }
    // The speed of a run that is wrong would only distract.
    if cases[0].mainFailure != nil, !evidence.isEmpty {
      return cases[0].trapsRow + [cases[0].faultsRow] + paper
    }
    let holding = names(with: .presumablyHolds).map { $0 + " (presumably)" } + names(with: .holds)
    return
      ([.list("holds", holding, lines: 1)] + cases[0].figureRows + [
        .row("signatures", cases[0].crypto.signs > 0 ? report.signaturesText : "")
      ]).fitting(cases[0].mainViolation == nil ? max(room, 11) : room)
      + (cases[0].mainViolation == nil ? cases[0].partRows(aroundFaults: false) : []) + paper
  }

  /// The properties that have this verdict wherever they are checked. Expected ones come first.
  private func names(with verdict: Verdict) -> [String] {
    let all = report.cases.flatMap(\.properties).failedFirst { !$0.expectation.isExplicit }
    return all.map(\.name).withoutDuplicates.filter { name in
      all.allSatisfy { $0.name != name || $0.verdict == verdict }
    }
  }

  /// The meanings of the properties that the first headlines name.
  private var meanings: [Block] {
    let notable = report.cases.failedFirst(isMet: \.isMet).flatMap(\.notable)
    let words = report.headlines.prefix(3).flatMap { $0.sentence.split(separator: " ") }
    return words.withoutDuplicates.compactMap { word in
      notable.first { $0.name == word }.map { Block.meaning($0.meaning, of: $0.name).brief }
    }
  }

  /// The end of the servers' logs.
  private func lastLines(of item: CaseReport) -> [Block]? {
    guard let past = item.mainViolation?.past, let log = ServerLog(past) else { return nil }
    let title = "The last faults (!), facts (>) and log lines; 'replay --trace log' prints all:"
    return [.gap, .paragraph(title), .lines(log.summary(violating: past.violating).texts), .gap]
  }

  /// The first drawing of a violation in the case, with a title.
  private func firstDrawing(in item: CaseReport) -> Block? {
    for property in item.notable {
      let drawing = property.result.drawing
      guard let first = drawing.first else { continue }
      if first.hasSuffix(":"), property.failures.isEmpty {
        // It has a title of its own, and belongs to the first sentence unless it says otherwise.
        return .lines(
          (property.name == item.notable.first?.name ? [] : ["About \(property.name):"]) + drawing)
      }
      let title = property.failures.isEmpty ? "The conflict in" : "More about"
      return .section("\(title) \(property.name)\(naming(", case \(item.name)")):") {
        Block.indented { Block.lines(drawing) }
      }
    }
    return nil
  }

  /// A table of the cases. Of very many, failed ones are kept first, and expected failures last.
  @Blocks private var caseTable: [Block] {
    let cases = report.cases
    let ranked = Array(cases.indices).failedFirst { cases[$0].mainFailure != nil }.failedFirst {
      cases[$0].isMet
    }
    ranked.prefix(FullReport.maxCases).sorted().map { cases[$0] }.overview()
    let words = ranked.dropFirst(FullReport.maxCases).map { cases[$0].resultWord }
    let counts = words.withoutDuplicates.map { word in "\(words.count { $0 == word }) \(word)" }
    Block.indented { Block.more(words.count, " cases: " + counts.joined(separator: ", ")) }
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

  @Blocks private var scope: [Block] {
    let cases = report.cases
    let canaries = report.canaries
    SpecResult.totals(
      of: cases.filter { cases.count == 1 || !$0.isMet || $0.mainFailure == nil }.map(\.specs)
    ).briefRows
    if !canaries.isEmpty {
      Block.row("canaries", "\(canaries.count(where: \.isCaught)) of \(canaries.count) caught")
    }
    if report.verified > 0 {
      Block.row(
        "verified", "\(report.mismatches) of \(report.verified) repeated runs differ")
    }
    cases.map(\.faultScope).causeOfStall
    if let count = report.furtherSeeds, count > 0 {
      let further = "\(count, of: "further seed")"
      Block.row(
        "seeds tried",
        report.outcome == .unmet
          ? "the file's own seed passes; the failure came after \(further)"
          : "the file's own seed and \(further); the other rows describe the file's seed")
    }
    Block.row("skipped", cases.lazy.compactMap(\.measured.skippedSteps).first ?? "")
    Block.rows(
      "not covered",
      ["other seeds, and faults that the scenario does not list"]
        + describeLacks(cases.flatMap(\.measured.lacks))
        + describeUnmatched(cases.flatMap(\.unmatchedPatterns))
        + (report.outcome == .unmet ? [] : cases.map(\.faultScope).unseen)
        + cases.compactMap(\.measured.excusedPanic).prefix(1).map(describeExcusedPanic))
    if described.allSatisfy({ $0.mainFailure == nil }) {
      Block.list("vacuous", names(with: .vacuous), lines: 1)
      Block.row("progress", cases.progressText)
    }
    Block.row("ignored", cases.lazy.compactMap(\.measured.ignoredFactsText).first ?? "").brief
    Block.row("held back", describeSpins(at: cases.flatMap(\.measured.spinPlaces))).brief
    cases.map(\.faultScope).rows(assumingIn: 2)
  }

  private var ending: [String] {
    let cases = report.cases
    let verdicts =
      cases.count > 1 ? [] : cases[0].notable.prefix(4).map { $0.verdict.line(for: $0.name) }
    // The digest of several cases is the hash of their digests, one per line.
    let digest =
      cases.count == 1
      ? cases[0].digest : SHA256.hash(cases.map { $0.digest + "\n" }.joined().utf8).hex
    var replays = report.headlines.prefix(report.isMet ? 1 : maxHeadlines).map(\.replay)
      .withoutDuplicates
    if replays.isEmpty, next == nil { replays = [cases[0].replay] }
    return verdicts + (digest.isEmpty ? [] : ["digest: \(digest)"])
      + replays.map { "replay: " + $0 } + (next.map { ["next: " + $0] } ?? [])
  }
}

extension RunReport {
  /// The case whose failure a summary shows: the first unexpected one, or that of the only case.
  package var explainedCase: CaseReport? {
    cases.first { $0.mainFailure.map { !$0.isExpected || cases.count == 1 } ?? false }
  }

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
      for figure in item.figureChecks where !figure.isMet { Block.line("missed: \(figure.name)") }
      if let steps = item.measured.skippedSteps { Block.line("skipped: \(steps)") }
      Block.lines(["digest: \(item.digest)", "replay: \(item.replay)"])
    }
    if !isMet { Block.line("status: \(conclusion)") }
  }
}
