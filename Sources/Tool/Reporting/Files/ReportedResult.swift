import NocturneOutcomes

/// One result in the output of `report`, whichever command made it.
package struct ReportedResult {
  enum Content {
    case run(RunReport)
    case hunt(HuntReport, command: String)
    /// The stored report of another command, as text; may be empty.
    case text(String)
  }

  /// The command and its subject, such as `hunt election`. It is the same for every seed.
  package let name: String
  let path: String
  package let exit: Int32
  /// Why it has not passed.
  let reason: String
  let content: Content

  package init(_ run: RunReport, at path: String, exit: Int32) {
    name = Self.name(of: run)
    self.path = path
    self.exit = exit
    let failures = run.headlines(withAllFailures: true).prefix(FullReport.maxListLength)
    reason = ([run.conclusion + "."] + failures.map { "\($0.sentence) \($0.replay)" })
      .joined(separator: " ")
    content = .run(run)
  }

  /// The result of a hunt that `command` repeats.
  package init(_ hunt: HuntReport, command: String, at path: String, exit: Int32) {
    let summary = HuntSummary(hunt, isVerbose: true)
    name = "hunt " + summary.subject
    self.path = path
    self.exit = exit
    reason = "\(Self.word(for: exit)): \(summary.gist)."
    content = .hunt(hunt, command: command)
  }

  /// The result of a command with this report, whose first two paragraphs are the answer.
  package init(name: String, text: String, at path: String, exit: Int32) {
    self.name = name
    self.path = path
    self.exit = exit
    let answer = text.split(separator: "\n\n").prefix(2).joined(separator: ". ")
    reason = answer.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    content = .text(text)
  }

  /// The name of a run, which its shards share.
  package static func name(of run: RunReport) -> String {
    "run " + ([run.scenario] + run.settings).joined(separator: ", ")
  }

  private static func word(for exit: Int32) -> String {
    (exit == 0 ? OverallResult.met : exit == 2 ? .inconclusive : .unmet).word
  }

  var isMet: Bool { exit == 0 }
  var word: String {
    if case .run(let report) = content, isMet, report.showsKnownBug { return "KNOWN" }
    return Self.word(for: exit)
  }
  /// Its answer and its name, such as `FAILED hunt election`.
  package var verdict: String { "\(word) \(name)" }

  var json: JSONObject {
    [
      "name": name, "path": path, "exit": Int(exit), "met": isMet,
      "reason": reason.only(if: !isMet),
    ]
  }

  /// Its tests. At least one of them fails unless the result has passed.
  var junitSuites: [JUnitSuite] {
    let status = JUnitSuite(name: name, tests: [("status", isMet ? .passed : .failed(reason))])
    return switch content {
    case .run(let report): report.junitSuites + [status]
    case .hunt(let report, let command):
      [report.junitSuite(named: name, command: command, exit: exit)]
    case .text: [status]
    }
  }
}
