import NocturneTemporalLogic

/// The bugs of a hunt and of its folder, one in each row, the most urgent first.
struct BugTable {
  struct Row {
    let status: HuntReport.Status
    let identity: HuntReport.Bug
    /// Nil if it is no longer found.
    var bug: HuntReport.Violation?

    var property: String { identity.symptom.property }
    var title: String { identity.symptom.title }
    var needsText: String { identity.needs.phrase }
  }

  let rows: [Row]
  private let report: HuntReport

  init(_ report: HuntReport) {
    let found = report.violations.filter { $0.verdict != .inconclusive }.map {
      Row(status: report.status(of: $0), identity: $0.bug, bug: $0)
    }
    let gone = report.noLongerFound.map { Row(status: .noLongerFound, identity: $0.bug) }
    rows = HuntReport.Status.allCases.flatMap { status in
      (found + gone).filter { $0.status == status }
    }
    self.report = report
  }

  /// - Parameter isWhole: Whether to list all fixed bugs, of which a folder may have hundreds.
  @Blocks func blocks(isWhole: Bool) -> [Block] {
    let shown = rows.prefix(isWhole ? .max : rows.count { $0.bug != nil } + 3)
    let columns: [Table.Column<Row>] = [
      .left("status", \.status.rawValue),
      .left("bug") { isWhole ? $0.title : Text.truncated($0.title, to: 40) },
      .left("needs", \.needsText),
      .count("failing runs") { $0.bug?.runs ?? 0 },
      .right("first in run") {
        $0.bug.flatMap { $0.firstRun > 0 ? "\(commas: $0.firstRun)" : nil }
      },
    ]
    if !rows.isEmpty { Table(shown, columns).whenTooWide(isWhole ? .keep : .dropColumns) }
    Block.indented { Block.more(rows.count - shown.count, " that are no longer found") }
    Block.gap
    for file in report.noLongerFound where file.isKnown {
      Block.paragraph(
        file.hasFailed
          ? "\(file.path) now fails in another way. If that is the same bug, save it again."
          : "If you have fixed \(file.path), write 'known: false' there. The hunt will then fail if the bug comes back."
      )
    }
  }
}

extension HuntReport.Violation {
  /// Empty if the hunt could not find out the needs.
  func needsSentence(afterShrinking shrunk: [String]?) -> String {
    seed == nil ? "" : "This run needs \((shrunk ?? needs).phrase)."
  }
}

extension [String] {
  fileprivate var phrase: String { isEmpty ? "no fault" : joined(separator: " and ") }
}
