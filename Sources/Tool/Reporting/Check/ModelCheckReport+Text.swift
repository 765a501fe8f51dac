import Outcomes
import TemporalLogic

extension ModelCheckReport {
  /// The full report, for `--verbose` and `report.txt`. It has no timings, so it is repeatable.
  public var text: String {
    let others = record.properties.filter { !$0.isRefuted && $0.verdict != .violated }
    let sentences = notableResults.isEmpty ? noViolationSentences : notableResults.map(\.sentence)
    var sections = [
      [headline], sentences.flatMap { Text.wrapped(Text.abbreviatingHashes($0), hanging: 2) },
    ]
    sections += [summaryLines, record.specs.detailedLines]
    sections += (notableProperties + others).map(verdictLines) + [figureLines, actionLines]
    return sections.filter { !$0.isEmpty }.joined(separator: [""]).map { $0 + "\n" }.joined()
  }

  private var summaryLines: [String] {
    var rows = summaryRows
    if record.search != "random" {
      // A state without successors is called a deadlock only if `NoDeadlock` is checked.
      let count = record.counts.deadlocks
      rows.append(
        record.properties.contains { $0.name == "NoDeadlock" }
          ? ("deadlocks", NumberFormat.withCommas(count))
          : ("terminal", NumberFormat.pluralised(count, "state") + " without a next step")
      )
      rows.append(("collision", "probability at most \(record.collisionProbability)"))
    }
    return rows.flatMap(RunSummary.labelledRow)
  }

  /// The coverage table: how often each action was taken, and how many new states it found.
  private var actionLines: [String] {
    var table = TextTable([.left("action"), .right("taken"), .right("new states")])
    table.rows = record.counts.actions.filter { $0.taken > 0 }.map {
      [
        Text.printable($0.name), NumberFormat.withCommas($0.taken),
        NumberFormat.withCommas($0.distinct),
      ]
    }
    // Partial-order reduction merges a node's steps, and counts only the last of them.
    let mergesSteps = record.engine == .cluster && record.reductions.contains("por")
    let unused = record.counts.actions.filter { $0.taken == 0 }.map(\.name).joined(separator: ", ")
    let note = mergesSteps || unused.isEmpty ? "" : "never taken: " + unused
    return ["Actions"] + table.renderLines() + Text.wrapped(note, indent: 2, hanging: 4)
  }

  private var figureLines: [String] {
    if record.figures.isEmpty { return [] }
    var table = TextTable([.left("figure"), .right("value"), .right("expected"), .left("met")])
    table.rows = record.figures.map { figure in
      let value = figure.value.map { NumberFormat.withCommas($0) }
      return [
        Text.printable(figure.name), value ?? "not known", TextReport.formatExpectedRange(figure),
        value == nil ? "-" : figure.isMet ? "yes" : "NO",
      ]
    }
    return ["Expected figures"] + table.renderLines()
  }

  private func verdictLines(_ property: ModelCheckResult.CheckedProperty) -> [String] {
    var notes: [String] = []
    if let expected = property.expected, let isMet = property.isMet {
      let result = isMet ? "met" : property.isUndecided ? "not known" : "NOT MET"
      notes.append("expected \(expected.rawValue): \(result)")
    }
    if let tla = property.tla { notes.append("TLA+ \(tla)") }
    var lines = [property.verdictLine]
    for text in [property.about, notes.joined(separator: " · "), property.premise ?? ""] {
      lines += Text.wrapped(text, indent: 4, hanging: 6)
    }
    lines += verdictEvidenceLines(property)
    if property.verdict != .holds {
      lines.append("    replay: " + replayCommand(for: property.name))
    }
    if let savedLine, saved?.property == property.name { lines.append("    " + savedLine) }
    return lines
  }

  var savedLine: String? {
    saved.map { "saved: \($0.path), for 'nocturne run' and 'nocturne replay'" }
  }

  private func verdictEvidenceLines(_ property: ModelCheckResult.CheckedProperty) -> [String] {
    switch (property.verdict, property.example) {
    case (.violated, let run?):
      let first = violations.first {
        $0.example?.steps == run.steps && $0.example?.initial == run.initial
      }
      if let first, first.name != property.name, run.stem == first.example?.stem {
        return ["    the run that violates \(Text.printable(first.name))"]
      }
      let text = CounterexampleText(run, of: record, indent: 6)
      return ["    \(text.title):"] + text.allLines
    case (_, let witness?):
      return ["    seen after " + NumberFormat.pluralised(witness.steps.count, "step")]
    case (.violated, nil) where property.isAboutRuns: return ["    not reachable"]
    case (.vacuous, nil): return ["    none of its events happens within these bounds"]
    default: return []
    }
  }
}
