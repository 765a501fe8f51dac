import Outcomes
import TemporalLogic

/// The default output of `check`: the answer, a counterexample, and the scope of the search.
///
/// It fits on one screen, unless that would hide a case that failed or did not finish.
public struct CheckSummary: Sendable {
  private static let (maxSentences, minTraceLines) = (3, 12)

  private let cases: [ModelCheckReport]
  private let pages: [String?]

  /// `pages` is the path of each case's `report.html`, if it was written.
  /// - Precondition: There is at least one case.
  public init(_ cases: [ModelCheckReport], pages: [String?]? = nil) {
    (self.cases, self.pages) = (cases, pages ?? cases.map { _ in nil })
  }

  public var text: String {
    let head = [headline, ""] + answerLines + mismatchLines
    let shown = worstFirst.first { cases[$0].violations.contains { $0.example != nil } }
    let footer = pages[shown ?? worstFirst[0]].map { ["More: --verbose, or \($0)"] } ?? []
    let height = RunSummary.height - head.count - footer.count - 1
    let tableHeight = height - counterexampleLines(height: Self.minTraceLines).count
    let table =
      cases.count == 1
      ? searchSummaryLines(height: tableHeight) : caseTableLines(height: tableHeight)
    let trace = counterexampleLines(height: max(height - table.count, Self.minTraceLines))
    return [head, trace, [""], table, footer].joined().map { Text.printable($0) + "\n" }.joined()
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
    return subject.joined(separator: ", ") + ": " + worst.conclusion
  }

  /// The details of the most important mismatch with a specification, if there is one.
  private var mismatchLines: [String] {
    let spec = worstFirst.lazy.compactMap { index in
      let leadsWithMismatch = cases[index].violations.first?.name.hasPrefix(
        SpecResult.propertyPrefix)
      return leadsWithMismatch == true ? cases[index].record.specs.firstMismatched : nil
    }.first
    return spec.map { [""] + $0.mismatchLines(isBrief: true) } ?? []
  }

  private var answerLines: [String] {
    let results =
      cases.count == 1 ? cases[0].notableResults : worstFirst.compactMap(headlineAndReplayCommand)
    if results.isEmpty {
      let sentences = cases.map(\.noViolationSentences)
      let common =
        sentences.allSatisfy { $0 == sentences[0] } ? sentences[0] : ["No violation was found."]
      return common.flatMap { Text.wrapped($0, hanging: 2) }
        + (cases[0].record.outcome == .met ? [] : ["replay: " + cases[0].wholeCommand])
    }
    var lines = results.prefix(Self.maxSentences).flatMap {
      RunSummary.wrappedLines($0.sentence, hanging: 2) + ["replay: " + $0.replay]
    }
    if results.count > Self.maxSentences {
      lines.append("… and \(results.count - Self.maxSentences) more.")
    }
    return lines + cases.compactMap(\.savedLine)
  }

  private func headlineAndReplayCommand(ofCase index: Int) -> (sentence: String, replay: String)? {
    let (document, name) = (cases[index], cases[index].record.caseName ?? "")
    if document.record.outcome == .inconclusive {
      let sentences = ["Case \(name) is \(document.conclusion)."] + document.hints.prefix(1)
      return (sentences.joined(separator: " "), document.wholeCommand)
    }
    return document.notableResults.first.map { ("In case \(name), \($0.sentence)", $0.replay) }
  }

  /// The most important counterexample, if there is one.
  private func counterexampleLines(height: Int) -> [String] {
    for document in worstFirst.map({ cases[$0] }) {
      for property in document.violations {
        guard let run = property.example else { continue }
        let text = CounterexampleText(run, of: document.record, indent: 2)
        let caseText = cases.count == 1 ? "" : " in case \(document.record.caseName ?? "")"
        let location = run.steps.isEmpty ? "in an initial state" : "on " + text.title
        let title = Text.wrapped("\(property.name) fails\(caseText) \(location)", hanging: 2)
        return [""] + title + text.linesOfLastSteps(fitting: height - title.count - 1)
      }
    }
    return []
  }

  /// The summary rows, premises and verdicts of a single case.
  private func searchSummaryLines(height: Int) -> [String] {
    let document = cases[0]
    var rows = document.summaryRows
    var others = document.record.properties.filter { !$0.isRefuted && $0.verdict != .violated }
    let decided = document.record.properties.filter { $0.verdict != .vacuous }
    for premise in Set(decided.compactMap(\.premise)).sorted() {
      let names = decided.filter { $0.premise == premise }.map(\.name).joined(separator: ", ")
      rows.append(("premise", "\(names): \(premise)"))
    }
    let undecided = others.filter { $0.verdict == .inconclusive }
    if !document.violations.isEmpty, !undecided.isEmpty {
      rows.append(("undecided", undecided.map(\.name).joined(separator: ", ")))
      others.removeAll { $0.verdict == .inconclusive }
    }
    let lines =
      rows.flatMap(RunSummary.labelledRow) + document.record.specs.coverageLines + [""]
      + document.notableProperties.map(\.verdictLine)
    if lines.count + others.count > height { others.removeAll { !$0.isUndecided } }
    return lines + others.map(\.verdictLine)
  }

  /// Renders a table with one row per case. If it exceeds `height`, passed cases are omitted.
  private func caseTableLines(height: Int) -> [String] {
    var unchecked: [String] = []
    for name in cases.flatMap(\.record.unexplored) where !unchecked.contains(name) {
      unchecked.append(name)
    }
    var notes = Text.wrapped(
      unchecked.isEmpty
        ? "" : "NOT checked in some or all cases: " + unchecked.joined(separator: ", "), hanging: 2)
    notes += Text.wrapped(largestBounds, hanging: 2)
    let byzantine = Set(cases.flatMap(\.record.byzantine)).sorted().joined(separator: ", ")
    let fields = Set(cases.flatMap(\.record.withheld).map(\.field)).sorted().map {
      $0.split(separator: ".").last ?? ""
    }
    let scope = [
      byzantine.isEmpty ? nil : "Byzantine in some case: " + byzantine,
      fields.isEmpty ? nil : "Limits that withheld steps: " + fields.joined(separator: ", "),
    ]
    notes += Text.wrapped(scope.compactMap(\.self).joined(separator: ". "), hanging: 2)
    let decided = cases.flatMap(\.record.properties).filter { $0.verdict != .vacuous }
    let premises = Set(decided.filter { $0.verdict != .violated }.map(\.premise))
    if premises.count == 1, let premise = premises.first ?? nil {
      notes += Text.wrapped("Premise: " + premise, hanging: 2)
    } else if decided.contains(where: { $0.premise != nil }) {
      notes += ["Premises apply; see --verbose"]
    }
    notes += SpecResult.totals(of: cases.map(\.record.specs)).coverageLines
    let rowCount = max(height - notes.count - 4, cases.count { $0.record.outcome != .met })
    var table = TextTable([
      .left("case"), .left("met"), .right("states"), .left("search"), .left("properties"),
    ])
    table.rows = worstFirst.prefix(rowCount).sorted().map { Self.caseTableRow(of: cases[$0]) }
    let omitted = cases.count - table.rows.count
    let rest = omitted == 0 ? [] : ["  … and \(omitted) more, whose expectations are met"]
    return ["Cases"] + table.renderLines() + rest + [""] + notes
  }

  /// The largest value that any case gives each bound, and the number of cases with a prefix.
  private var largestBounds: String {
    var largest: [(name: String, value: Int)] = []
    for (name, value) in cases.flatMap(\.record.bounds) where value > 0 {
      if let index = largest.firstIndex(where: { $0.name == name }) {
        largest[index].value = max(largest[index].value, value)
      } else {
        largest.append((name, value))
      }
    }
    if largest.isEmpty { return "" }
    let scripted = cases.count { $0.record.prefix != nil }
    return "Bounds, at most: " + largest.map { "\($0.name)=\($0.value)" }.joined(separator: ", ")
      + (scripted > 0 ? "; \(scripted) of the cases start after a scripted prefix" : "")
  }

  private static func caseTableRow(of document: ModelCheckReport) -> [String] {
    let record = document.record
    let coverage = record.isComplete ? "complete" : "partial"
    return [
      record.caseName ?? "",
      record.outcome == .met ? "yes" : record.outcome == .unmet ? "NO" : "UNDECIDED",
      NumberFormat.withCommas(record.counts.distinct),
      record.isSkipped ? "not searched" : record.limit.map { "stopped: \($0)" } ?? coverage,
      document.verdictCounts,
    ]
  }
}
