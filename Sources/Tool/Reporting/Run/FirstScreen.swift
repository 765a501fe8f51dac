import NocturneDeterminism
import NocturneOutcomes

/// The top of the page of `run`, for a reader who sees nothing else.
struct FirstScreen {
  let report: RunReport

  /// The verdict, its causes, and the failures that the table of key figures does not show.
  @Blocks var verdict: [Block] {
    Block.note(report.about)
    Block.paragraph(verdictText, report.isMet ? .met : .unmet)
    causes.enumerated().map { Block.paragraph($1, $0 == 0 ? .strong : .none) }
    let headlines: [Headline] = withoutFigures.headlines(withAllFailures: true)
    if report.isMet, report.cases.count > 1 {
      headlines.prefix(1).map { Block.paragraph(Text.abbreviatingHashes($0.sentence)) }
    } else {
      headlines.blocks(atMost: 3, first: report.isMet ? .none : .bad)
    }
  }

  /// Many cases need the room for their table.
  private var causes: [String] {
    let count: Int = report.cases.count
    return report.cases.causes(atMost: count > KeyFigures.maxCaseColumns ? 1 : 3) {
      $0.causeSentence(isAlways: count == 1)
    }
  }

  /// What was simulated, and the key figures.
  @Blocks var figures: [Block] {
    let cases: [CaseReport] = report.cases
    let comparison = SystemComparison(cases)
    Block.paragraph(report.performanceSummary)
    if let comparison {
      Block.columns {
        Block.stack { comparison.blocks }
        Block.stack { setup + timetable + comparison.plots.prefix(1).map(Block.figure) }
      }
      Block.columns { for plot in comparison.plots.dropFirst() { plot } }
      keyFigures
    } else if cases.count == 1 {
      Block.columns {
        Block.stack { setup + timetable }
        Block.stack { keyFigures + (cases[0].waitPlot.map { [.figure($0)] } ?? []) }
      }
    } else {
      Block.columns {
        Block.stack { setup }
        Block.stack { timetable.isEmpty ? SweepPlot(cases)?.firstPlot ?? [] : timetable }
      }
      keyFigures
    }
  }

  @Blocks private var setup: [Block] {
    report.cases.setupBlocks()
    report.cases.premiseRows
  }

  private var timetable: [Block] {
    Timetable(report.cases).map { [.paragraph("When", .strong), .figure($0)] } ?? []
  }

  private var keyFigures: [Block] {
    let blocks: [Block] = KeyFigures(report.cases).blocks
    if case .table(let table)? = blocks.first, table.rows.isEmpty { return [] }
    return [.paragraph("Key figures", .strong)] + blocks
  }

  private var withoutFigures: RunReport {
    var plain: RunReport = report
    for index in plain.cases.indices { plain.cases[index].figures = [] }
    return plain
  }

  private var verdictText: String {
    let bounds: [MetricCheckResult] = report.cases.flatMap(\.figures)
    if report.isMet {
      let hasFailure: Bool = report.cases.contains { !$0.notable.isEmpty }
      let met: String =
        bounds.isEmpty
        ? ""
        : bounds.count == 1 ? " The bound is met." : " All \(commas: bounds.count) bounds are met."
      let properties: String = hasFailure ? "Each verdict is as expected." : report.noViolationText
      let varies: Bool = bounds.contains { one in
        bounds.contains { $0.name == one.name && $0.limit != one.limit }
      }
      return "\(report.word).\(met)\(varies ? " They differ by case." : "") \(properties)"
    }
    let missed: [(item: CaseReport, name: String)] = report.cases.flatMap { item in
      item.figures.filter { !$0.isMet && !$0.isUndecided }.map {
        (item, item.shortName(of: $0.name))
      }
    }
    let broken: [String] = report.cases.flatMap(\.properties).filter {
      $0.hasFailed && !$0.isExpected
    }
    .map(\.name).withoutDuplicates
    let start: String =
      report.outcomeText + "."
      + (broken.isEmpty ? "" : " It does not meet \(Text.list(broken, within: 60)).")
    if missed.isEmpty { return start }
    let titles: [String] = missed.map(\.name).withoutDuplicates.map(report.cases.title(ofFigure:))
    let names: [String] = missed.map(\.item.name).withoutDuplicates
    let place: String =
      report.cases.count == 1
      ? "" : ", in \(Text.cases(names, within: 50))"
    let undecided: Int = bounds.count(where: \.isUndecided)
    let open: String =
      undecided == 0
      ? "" : " \(NumberFormat.pluralised(undecided, "more is", "more are")) undecided."
    let isSafe: Bool = report.cases.allSatisfy { $0.notable.isEmpty && $0.traps.isEmpty }
    return
      "\(start) It misses \(missed.count) of \(bounds.count, of: "bound")\(place): "
      + "\(Text.list(titles, within: 90)).\(open)\(isSafe ? " " + report.noViolationText : "")"
  }
}
