package import Diagnostics
package import Linearizability
import TemporalLogic

/// The result of `history check`, as JSON and as text.
package struct HistoryReport {
  package var files: [(path: String, check: HistoryCheck)] = []

  package init() {}

  package func json(exit: Int, diagnostics: [Diagnostic]) -> String {
    JSONWriter.renderCommandOutput(command: "history", exit: exit, diagnostics: diagnostics) {
      $0.writeObjects("histories", files) { json, file in
        json.writeField("file", file.path)
        json.writeField("verdict", file.check.verdict.rawValue)
        json.writeField("operations", file.check.operations)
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
    }
  }

  /// The answer for one file, then the evidence.
  package static func text(of check: HistoryCheck, path: String) -> String {
    let answer =
      switch check.verdict {
      case .holds: "linearizable"
      case .violated: "NOT linearizable"
      case .vacuous: "nothing to check, because no operation has succeeded"
      default: "undecided after \(NumberFormat.withCommas(check.steps)) steps; raise --limit"
      }
    var lines = ["\(path): \(answer) (\(NumberFormat.pluralised(check.operations, "operation")))"]
    if let conflict = check.conflict {
      lines += Text.wrapped(conflict.headline(client: "process") + ":", indent: 2)
      lines += conflict.timeline(client: "process", unit: "line").map { "    " + $0 }
    }
    lines.append("verdict: Linearizable \(check.verdict.rawValue)")
    return lines.map { Text.printable($0) + "\n" }.joined()
  }
}
