import NocturneOutcomes
import NocturneTemporalLogic

/// The results of one or more hunts, in the formats of `report`.
package struct HuntDocument {
  private let hunts: [(report: HuntReport, command: String)]

  /// - Parameter hunts: Each report, with the command that repeats its hunt.
  package init(_ hunts: [(report: HuntReport, command: String)]) { self.hunts = hunts }

  var reports: [HuntReport] { hunts.map(\.report) }

  /// - Parameter isFirst: Whether no other report on the page has the same chapters.
  func blocks(isFirst: Bool) -> [Block] {
    hunts.enumerated().flatMap {
      HuntSummary($1.report, isVerbose: true).document(
        command: $1.command, id: isFirst && $0 == 0 ? "" : "\($0)")
    }
  }

  package var html: String {
    blocks(isFirst: true).html(
      title: "A hunt in " + hunts.map(\.report.scenario).withoutDuplicates.joined(separator: ", "))
  }

  /// A single hunt is at the top level, and several are in the array `hunts`.
  package var json: JSONObject {
    hunts.count == 1 ? hunts[0].report.json : ["hunts": hunts.map(\.report.json)]
  }
}

extension HuntReport {
  /// A test for each bug, and one for everything else. A known bug is skipped.
  func junitSuite(named name: String, command: String, exit: Int32) -> JUnitSuite {
    let bugs = BugTable(self).rows.map { row -> JUnitSuite.Test in
      let name = "\(row.title) with \(row.needsText)"
      guard let bug = row.bug else { return (name, .passed) }
      let message =
        "\(row.status.rawValue): \(bug.verdict.statement(about: bug.property)): "
        + "\(bug.explanation.firstLine). \(bug.replay ?? "")"
      return (name, row.status == .known ? .skipped(message) : .failed(message))
    }
    var doubts = unchecked.map(\.reason)
    if doubts.isEmpty, exit != 0, !bugs.contains(where: \.status.isFailed) {
      doubts = ["its exit code is \(exit)"]
    }
    let rest: JUnitSuite.Status = doubts.isEmpty ? .passed : .failed(doubts.joined(separator: "; "))
    return JUnitSuite(
      name: name, tests: bugs + [("the hunt is complete", rest)],
      note: "\(HuntSummary(self, isVerbose: true).gist). \(command)")
  }
}
