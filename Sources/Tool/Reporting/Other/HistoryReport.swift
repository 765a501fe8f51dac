import NocturneDiagnostics
import NocturneLinearizability
import NocturneOutcomes
import NocturneTemporalLogic

/// The result of `history check`, as JSON and as text.
package struct HistoryReport: HasRequirements {
  package var files: [(path: String, check: HistoryCheck)]

  package init(files: [(path: String, check: HistoryCheck)] = []) { self.files = files }

  package var requirements: [Requirement] {
    files.map { path, check in
      var requirement = Requirement(
        path, MonitorResult(check.verdict), expected: .exercised, reason: "")
      if requirement.result == .inconclusive { requirement.reason = Self.answer(of: check) }
      return requirement
    }
  }

  package var json: JSONObject {
    let histories = files.jsonObjects { path, check in
      let rows = (check.conflict?.rows ?? []).jsonObjects {
        [
          "process": $0.client, "operation": $0.operation, "result": $0.result,
          "fromLine": $0.start, "toLine": $0.end,
        ]
      }
      return [
        "file": path, "verdict": check.verdict.rawValue, "operations": check.operations,
        "skippedLines": check.skippedLines, "initial": check.initial, "steps": check.steps,
        "headline": check.conflict?.headline(client: "process"), "omitted": check.conflict?.omitted,
        "conflict": rows,
      ]
    }
    return ["histories": histories, "notChecked": unchecked]
  }

  private static func answer(of check: HistoryCheck) -> String {
    switch check.verdict {
    case .holds: "linearizable"
    case .violated: "NOT linearizable"
    case .vacuous where check.operations == 0: "nothing to check, because no client has an entry"
    case .vacuous: "nothing to check, because no operation has succeeded"
    default: "inconclusive after \(commas: check.steps) steps; raise --limit"
    }
  }

  /// Explains how Knossos differs. `verdict` is that of the history without its reads of nil.
  private static func knossosNote(_ verdict: Verdict) -> String {
    let consequence =
      switch verdict {
      case .holds, .vacuous: "Without such reads, this history is linearizable."
      case .violated: "This history is not linearizable without such reads either."
      default: "Without such reads, the search reaches its limit."
      }
    return "Knossos ignores a read of nil, but here nil means that the register was empty. "
      + "\(consequence) If a read got no value, record it as :fail."
  }

  /// The answer for one file, then the evidence.
  @Blocks package static func blocks(of check: HistoryCheck, path: String) -> [Block] {
    let notes = [
      NumberFormat.pluralised(check.operations, "operation"),
      check.initial.map { "initially " + $0 },
      check.skippedLines > 0 ? NumberFormat.pluralised(check.skippedLines, "skipped line") : nil,
    ]
    Block.title(
      "\(path): \(answer(of: check)) (\(notes.compactMap(\.self).joined(separator: ", ")))")
    if let conflict = check.conflict {
      Block.indented {
        Block.paragraph(conflict.headline(client: "process") + ":", .bad, hanging: 0)
      }
      Block.indented(4) { Block.lines(conflict.timeline(client: "process", unit: "line")) }
    }
    if let verdict = check.verdictWithoutNilReads {
      Block.indented { Block.paragraph(knossosNote(verdict), hanging: 0) }
    }
    Block.line(check.verdict.line(for: "Linearizable"))
  }
}
