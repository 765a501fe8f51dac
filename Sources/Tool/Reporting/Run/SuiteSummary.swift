import NocturneOutcomes

/// The output of `run FOLDER`: one row for each file, the failed ones first.
package struct SuiteSummary {
  private let folder: String
  private let reports: [RunReport]
  private let unusable: Int

  /// `unusable` counts the files that have no report, because of an error.
  package init(_ reports: [RunReport], in folder: String, unusable: Int) {
    self.folder = folder
    self.reports = reports.sorted { $0.outcome > $1.outcome }
    self.unusable = unusable
  }

  package var text: String {
    let outcome = max(reports.first?.outcome ?? .met, unusable > 0 ? .inconclusive : .met)
    let results = reports.map(Self.result) + repeatElement("not run", count: unusable)
    let counts = results.withoutDuplicates.map { result in
      "\(results.count { $0 == result }) \(result.lowercased())"
    }
    var screen = Screen(word: outcome.word, subject: folder, gist: counts.joined(separator: ", "))
    let failed = reports.filter { !$0.isMet }
    screen.failures = failed.compactMap(\.headlines.first).briefBlocks(atMost: 3)
    screen.details = { height in
      let shown = reports.prefix(max(height - 3, failed.count))
      let columns: [Table.Column<RunReport>] = [
        .left("file", \.reference), .left("result", Self.result),
        .right("seeds tried") { "\(commas: $0.runs + UInt64($0.furtherSeeds ?? 0))" },
      ]
      return [.table(Table(shown, columns)), .more(reports.count - shown.count), .gap]
    }
    screen.scope = [
      .row("not covered", "other bugs, other seeds, and faults that these files do not list")
    ]
    screen.ending = failed.map { "replay: " + ($0.headlines.first?.replay ?? $0.cases[0].replay) }
    return screen.text
  }

  private static func result(of report: RunReport) -> String {
    guard report.isMet else { return report.outcome.word }
    return report.showsKnownBug ? "known" : "passed"
  }
}
