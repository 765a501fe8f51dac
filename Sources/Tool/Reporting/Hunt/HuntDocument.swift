package import Outcomes
import TemporalLogic

/// The results of one or more hunts, in the formats of `report`.
package struct HuntDocument: HasRequirements {
  private let hunts: [(report: HuntReport, command: String)]

  /// - Parameter hunts: Each report, with the command that repeats its hunt.
  package init(_ hunts: [(report: HuntReport, command: String)]) { self.hunts = hunts }

  package var requirements: [Requirement] { hunts.flatMap(\.report.requirements) }

  private var blocks: [Block] {
    hunts.enumerated().flatMap {
      HuntSummary($1.report, isVerbose: true).document(
        command: $1.command, id: $0 == 0 ? "" : "\($0)")
    }
  }

  package var markdown: String { blocks.markdown }

  package var html: String {
    blocks.html(
      title: "A hunt in " + hunts.map(\.report.scenario).withoutDuplicates.joined(separator: ", "))
  }

  /// A single hunt is at the top level, and several are in the array `hunts`.
  package var json: JSONObject {
    hunts.count == 1 ? hunts[0].report.json : ["hunts": hunts.map(\.report.json)]
  }

  /// A test for each bug. It keeps its name from night to night, and a known bug is skipped.
  package var junit: String {
    hunts.map { report, command in
      let (summary, rows) = (HuntSummary(report, isVerbose: true), BugTable(report).rows)
      func test(_ row: BugTable.Row) -> (String, String?) {
        let failure = row.bug.map {
          "\(row.status.rawValue): \($0.verdict.statement(about: $0.property)): "
            + "\($0.explanation.firstLine). \($0.replay ?? "")"
        }
        return ("\(row.title) with \(row.needsText)", failure)
      }
      let gaps = report.unchecked.map(\.reason).joined(separator: "; ")
      let tests =
        rows.filter { $0.status != .known }.map(test) + [
          ("the hunt is complete", gaps.isEmpty ? nil : gaps)
        ]
      var suite = JUnitSuite("hunt " + summary.subject, tests, note: "\(summary.gist). \(command)")
      suite.skipped = rows.filter { $0.status == .known }.map(test).map { ($0, $1 ?? "") }
      return suite
    }.xml
  }
}
