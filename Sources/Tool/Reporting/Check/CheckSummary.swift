import Outcomes
import TemporalLogic

/// The default output of `check`: the answer, a counterexample, and the scope of the search.
///
/// It fits on one screen, unless that would hide a case that failed or did not finish.
public struct CheckSummary: Sendable {
  private static let (maxSentences, minTraceLines, maxVerdictLines) = (3, 12, 4)

  private let cases: [ModelCheckReport]
  private let pages: [String?]

  /// `pages` is the path of each case's `report.html`, if it was written.
  /// - Precondition: There is at least one case.
  public init(_ cases: [ModelCheckReport], pages: [String?]? = nil) {
    (self.cases, self.pages) = (cases, pages ?? cases.map { _ in nil })
  }

  public var text: String {
    let shown = worstFirst.first { cases[$0].violations.contains { $0.example != nil } }
    let footer =
      pages[shown ?? worstFirst[0]].map { [Block.line("More: --verbose, or \($0)")] } ?? []
    let height = RunSummary.height - answer.height - footer.height - 1
    let tableHeight = height - counterexample(height: Self.minTraceLines).height
    let table =
      cases.count == 1 ? searchSummary(height: tableHeight) : caseTable(height: tableHeight)
    let trace = counterexample(height: max(height - table.height, Self.minTraceLines))
    return (answer + trace + [.gap] + table + footer).text
  }

  /// The indices of the failed cases, then of the undecided cases, then of the others.
  private var worstFirst: [Int] {
    [OverallResult.unmet, .inconclusive, .met].flatMap { outcome in
      cases.indices.filter { cases[$0].record.outcome == outcome }
    }
  }

  private var headline: String {
    let worst = cases[worstFirst[0]]
    if cases.count == 1 { return worst.headline }
    let subject = [worst.record.model] + worst.record.settings + ["\(cases.count) cases"]
    return subject.joined(separator: ", ") + ": " + worst.record.outcomeText
  }

  @Blocks private var answer: [Block] {
    Block.title(headline)
    Block.gap
    let results =
      cases.count == 1 ? cases[0].notableResults : worstFirst.compactMap(headline(ofCase:))
    if results.isEmpty {
      let sentences = cases.map(\.noViolationSentences)
      let areSame = sentences.allSatisfy { $0 == sentences[0] }
      (areSame ? sentences[0] : ["No violation was found."]).map { Block.paragraph($0) }
      if !cases[0].record.isMet { Block.line("replay: " + cases[0].wholeCommand) }
    } else {
      results.briefBlocks(atMost: Self.maxSentences)
      meanings
      Block.lines(cases.compactMap(\.savedLine))
    }
    let mismatched = worstFirst.map { cases[$0] }.filter {
      $0.violations.first?.name.hasPrefix(SpecResult.propertyPrefix) == true
    }
    if let spec = mismatched.lazy.compactMap(\.record.specs.firstMismatched).first {
      Block.gap
      spec.mismatchRows(isBrief: true)
    }
  }

  /// The meanings of the properties that the answer names.
  private var meanings: [Block] {
    let named = worstFirst.flatMap {
      cases[$0].notableProperties.prefix(cases.count == 1 ? .max : 1)
    }
    return named.prefix(Self.maxSentences).map(\.name).withoutDuplicates.compactMap { name in
      named.first { $0.name == name }?.meaning.brief
    }
  }

  private func headline(ofCase index: Int) -> Headline? {
    let (document, name) = (cases[index], cases[index].record.caseName ?? "")
    if document.record.outcome == .inconclusive {
      let sentences = ["Case \(name) is \(document.record.outcomeText)."] + document.hints.prefix(1)
      return (sentences.joined(separator: " "), document.wholeCommand)
    }
    return document.notableResults.first.map { ("In case \(name), \($0.sentence)", $0.replay) }
  }

  /// The most important counterexample, if there is one.
  private func counterexample(height: Int) -> [Block] {
    for document in worstFirst.map({ cases[$0] }) {
      for property in document.violations {
        guard let run = property.example else { continue }
        let caseText = cases.count == 1 ? "" : " in case \(document.record.caseName ?? "")"
        let location =
          run.steps.isEmpty ? "in an initial state" : "on " + document.describeLength(of: run)
        let title = [Block.gap, .paragraph("\(property.name) fails\(caseText) \(location)")]
        return title + [.indented { Block.trace(run, height: height - title.height) }]
      }
    }
    return []
  }

  /// The summary rows, premises and verdicts of a single case.
  private func searchSummary(height: Int) -> [Block] {
    let document = cases[0]
    var rows = document.summaryRows
    var others = document.otherProperties
    let decided = document.record.properties.filter { $0.verdict != .vacuous }
    for premise in Set(decided.compactMap(\.premise)).sorted() {
      let names = decided.filter { $0.premise == premise }.map(\.name).joined(separator: ", ")
      rows.append(.row("premise", "\(names): \(premise)"))
    }
    func list(_ verdict: Verdict, as label: String) {
      let names = others.filter { $0.verdict == verdict }.map(\.name)
      rows.append(.row(label, names.joined(separator: ", ")))
      others.removeAll { $0.verdict == verdict }
    }
    let areMany = others.count > Self.maxVerdictLines && document.chosenProperties.isEmpty
    if areMany || !document.violations.isEmpty { list(.inconclusive, as: "undecided") }
    if areMany, document.violations.isEmpty {
      list(.holds, as: "proved")
      list(.vacuous, as: "unexercised")
    }
    let blocks =
      rows.map(\.brief) + document.record.specs.coverageRows
      + [.gap, .lines(document.notableProperties.map(\.verdictLine))]
    if areMany || blocks.height + others.count > height { others.removeAll { !$0.isUndecided } }
    return blocks + [.lines(others.map(\.verdictLine))]
  }

  /// A table with one row per case. If it exceeds `height`, passed cases are omitted.
  @Blocks private func caseTable(height: Int) -> [Block] {
    let count = max(height - notes.height - 4, cases.count { !$0.record.isMet })
    Block.line("Cases")
    Table(
      worstFirst.prefix(count).sorted().map { cases[$0] },
      [
        .left("case") { $0.record.caseName ?? "" },
        .left("met") { $0.record.isMet ? "yes" : $0.record.outcome == .unmet ? "NO" : "UNDECIDED" },
        .count("states", \.record.counts.distinct),
        .left("search") { Self.coverage(of: $0.record) },
        .left("properties", \.verdictCounts),
      ])
    Block.indented { Block.more(cases.count - count, ", whose expectations are met") }
    Block.gap
    notes
  }

  /// The scope of the searches of all cases.
  @Blocks private var notes: [Block] {
    let unchecked = cases.flatMap(\.record.unexplored).withoutDuplicates.joined(separator: ", ")
    if !unchecked.isEmpty { Block.paragraph("NOT checked in some or all cases: " + unchecked) }
    Block.paragraph(largestBounds)
    let byzantine = Set(cases.flatMap(\.record.byzantine)).sorted().joined(separator: ", ")
    let fields = Set(cases.flatMap(\.record.withheld).map(\.field)).sorted().map {
      $0.split(separator: ".").last ?? ""
    }
    let scope = [
      byzantine.isEmpty ? nil : "Byzantine in some case: " + byzantine,
      fields.isEmpty ? nil : "Limits that withheld steps: " + fields.joined(separator: ", "),
    ]
    Block.paragraph(scope.compactMap(\.self).joined(separator: ". "))
    let decided = cases.flatMap(\.record.properties).filter { $0.verdict != .vacuous }
    let premises = Set(decided.filter { $0.verdict != .violated }.map(\.premise))
    if premises.count == 1, let premise = premises.first ?? nil {
      Block.paragraph("Premise: " + premise)
    } else if decided.contains(where: { $0.premise != nil }) {
      Block.paragraph("Premises apply; see --verbose")
    }
    cases.map(\.record.faultScope).rows
    SpecResult.totals(of: cases.map(\.record.specs)).coverageRows
  }

  /// The largest value that any case gives each bound, and the number of cases with a prefix.
  private var largestBounds: String {
    let bounds = cases.flatMap(\.record.bounds).filter { $0.value > 0 }
    if bounds.isEmpty { return "" }
    let largest = bounds.map(\.name).withoutDuplicates.map { name in
      "\(name)=\(bounds.filter { $0.name == name }.map(\.value).max() ?? 0)"
    }
    let scripted = cases.count { $0.record.prefix != nil }
    return "Bounds, at most: " + largest.joined(separator: ", ")
      + (scripted > 0 ? "; \(scripted) of the cases start after a scripted prefix" : "")
  }

  private static func coverage(of record: ModelCheckResult) -> String {
    if record.isSkipped { return "not searched" }
    return record.limit.map { "stopped: \($0)" } ?? (record.isComplete ? "complete" : "partial")
  }
}
