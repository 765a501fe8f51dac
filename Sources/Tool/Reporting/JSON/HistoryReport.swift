package import Diagnostics
package import Linearizability
package import Outcomes
import TemporalLogic

/// The result of `history check`, as JSON and as text.
package struct HistoryReport: HasRequirements {
  package var files: [(path: String, check: HistoryCheck)] = []

  package init() {}

  package var requirements: [Requirement] {
    files.map { path, check in
      var requirement = Requirement(
        path, MonitorResult(check.verdict), expected: .exercised, reason: "")
      if requirement.result == .inconclusive { requirement.reason = Self.answer(of: check) }
      return requirement
    }
  }

  package func json(exit: Int, diagnostics: [Diagnostic]) -> String {
    JSONWriter.renderCommandOutput(command: "history", exit: exit, diagnostics: diagnostics) {
      json in
      json.writeObjects("histories", files) { json, file in
        json.writeField("file", file.path)
        json.writeField("verdict", file.check.verdict.rawValue)
        json.writeField("operations", file.check.operations)
        json.writeField("skippedLines", file.check.skippedLines)
        json.writeField("initial", file.check.initial)
        json.writeField("steps", file.check.steps)
        json.writeField("headline", file.check.conflict?.headline(client: "process"))
        json.writeField("omitted", file.check.conflict?.omitted)
        json.writeObjects("conflict", file.check.conflict?.rows ?? []) { json, row in
          json.writeField("process", row.client)
          json.writeField("operation", row.operation)
          json.writeField("result", row.result)
          json.writeField("fromLine", row.start)
          json.writeField("toLine", row.end)
        }
      }
      json.writeUnchecked(of: self)
    }
  }

  private static func answer(of check: HistoryCheck) -> String {
    switch check.verdict {
    case .holds: "linearizable"
    case .violated: "NOT linearizable"
    case .vacuous where check.operations == 0: "nothing to check, because no client has an entry"
    case .vacuous: "nothing to check, because no operation has succeeded"
    default: "undecided after \(NumberFormat.withCommas(check.steps)) steps; raise --limit"
    }
  }

  /// The answer for one file, then the evidence.
  package static func text(of check: HistoryCheck, path: String) -> String {
    let answer = answer(of: check)
    let notes = [
      NumberFormat.pluralised(check.operations, "operation"),
      check.initial.map { "initially " + $0 },
      check.skippedLines > 0 ? NumberFormat.pluralised(check.skippedLines, "skipped line") : nil,
    ]
    var lines = ["\(path): \(answer) (\(notes.compactMap(\.self).joined(separator: ", ")))"]
    if let conflict = check.conflict {
      lines += Text.wrapped(conflict.headline(client: "process") + ":", indent: 2)
      lines += conflict.timeline(client: "process", unit: "line").map { "    " + $0 }
    }
    lines.append("verdict: Linearizable \(check.verdict.rawValue)")
    return lines.map { Text.printable($0) + "\n" }.joined()
  }
}
