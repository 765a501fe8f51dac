import Outcomes
import TemporalLogic

/// The output of `hunt`: each failure, or else what was tried and what was not.
package struct HuntSummary {
  private let report: HuntReport
  private let isVerbose: Bool
  private let next: String?
  /// The case and the overrides, for the first line.
  package var settings: [String] = []

  /// - Parameter next: The command to go on with if nothing was found.
  package init(_ report: HuntReport, isVerbose: Bool, next: String? = nil) {
    (self.report, self.isVerbose, self.next) = (report, isVerbose, next)
  }

  private var violations: [HuntReport.Violation] { report.violations }
  private var coverage: HuntReport.Coverage { report.coverage }

  package var text: String {
    var screen = Screen(
      outcome: report.outcome, subject: ([report.scenario] + settings).joined(separator: ", "),
      gist: gist)
    screen.evidence = violations.enumerated().flatMap {
      describe($1, isWhole: $0 == 0 || isVerbose)
    }
    (screen.scope, screen.ending, screen.hasMore) = (
      isVerbose ? fullScope : briefScope, ending, !isVerbose
    )
    return screen.text
  }

  private var gist: String {
    let time = report.cpuUs.map { " (\(NumberFormat.milliTo1Decimal($0 / 1_000)) CPU s)" }
    let work = "\(report.runs, of: "run")\(time ?? "")"
    return switch report.outcome {
    case .unmet:
      "\(violations.count { $0.verdict != .inconclusive }, of: "failure") found in \(work)"
    case .met: "no violation found in \(work); this is not a proof"
    case .inconclusive: "after \(work), \(report.unchecked.first?.reason ?? "")"
    }
  }

  @Blocks private func describe(_ violation: HuntReport.Violation, isWhole: Bool) -> [Block] {
    let statement = violation.verdict.statement(about: violation.property)
    Block.paragraph(Text.abbreviatingHashes("\(statement): \(violation.explanation.firstLine)."))
    Block.meaning(violation.meaning, of: violation.property)
    Block.indented {
      Block.lines(violation.explanation.laterLines + (violation.panic?.traceback ?? []))
    }
    if isWhole { Block.paragraph(history(of: violation)) }
    if violation.needs.count > (violation.cause == nil ? 0 : 1) {
      Block.paragraph("This run needs \(violation.needs.joined(separator: " and ")).")
    }
    Block.paragraph(violation.cause ?? "")
    if let reason = violation.replayFailure {
      Block.paragraph("THE SAVED FILE DOES NOT REPEAT IT; please report this: " + reason)
    }
    Block.gap
  }

  /// How the failure was found and shrunk.
  private func history(of violation: HuntReport.Violation) -> String {
    let place = coverage.all(.case).count > 1 ? ", in the case \(violation.caseName)" : ""
    let first =
      "First in run \(commas: violation.firstRun) (strategy \(violation.strategy)\(place)); "
      + NumberFormat.pluralised(violation.runs, "run fails", "runs fail") + " like this."
    guard let shrunk = violation.shrinking else { return first }
    let (before, after) = shrunk.events ?? (shrunk.before.steps, shrunk.after.steps)
    let size =
      after < before
      ? " Shrunk from \(before, of: shrunk.events == nil ? "step" : "event") to \(commas: after)."
      : ""
    return first + size + (shrunk.isIncomplete ? " 'shrink' can go on from the saved file." : "")
  }

  private var ending: [String] {
    if violations.isEmpty {
      return [report.verdict.line(for: "all")] + (next.map { ["next: " + $0] } ?? [])
    }
    let originals = violations.prefix(isVerbose ? .max : 1).compactMap(\.original)
    return violations.map { $0.verdict.line(for: $0.property) }
      + violations.compactMap(\.replay).map { "replay: " + $0 }
      + originals.map { "to test a fix, run the unshrunk file: " + $0 }
  }

  // MARK: What was tried

  private var checked: [String] {
    coverage.all(.property).filter { !coverage.unreached(.property).contains($0) }
  }

  private var unreachedKinds: [HuntReport.Coverage.Kind] {
    HuntReport.Coverage.Kind.allCases.filter { !coverage.unreached($0).isEmpty }
  }

  private var uncheckedReasons: [String] {
    report.unchecked.dropFirst(report.outcome == .unmet ? 0 : 1).map(\.reason)
  }

  @Blocks private var briefScope: [Block] {
    if violations.isEmpty {
      Block.list("checked", checked)
      Block.list("strategies", report.strategies.filter { $0.runs > $0.refused }.map(\.name))
      let gaps = gaps
      Block.rows(
        "not covered", gaps.isEmpty ? ["faults that no run has drawn"] : Array(gaps.prefix(6)))
      Block.indented(12) { Block.more(gaps.count - 6) }
      Block.list("limits", limits, separator: "; ")
      Block.row("progress", report.progress?.text ?? "")
      Block.row("held back", describeSpins(at: Array(report.spinPlaces)))
    } else {
      Block.row(
        "not covered", "rarer bugs, and those that this failure hides; hunt again after the fix")
    }
    Block.list("not checked", uncheckedReasons, separator: "; ")
    Block.row("ignored", report.ignoredFacts ?? "")
    report.faultScopes.rows(assumingIn: 2)
  }

  /// One line for each kind of thing that was left out, or that no run has reached.
  private var gaps: [String] {
    let (skipped, width) = (report.skipped.map(\.name), Text.width - 12)
    // A single word is the name of a strategy.
    var lists = [("", skipped.filter { $0.contains(" ") })]
    lists += unreachedKinds.map { ($0.title + ": ", coverage.unreached($0)) }
    lists.append(("strategies: ", skipped.filter { !$0.contains(" ") }))
    return lists.filter { !$1.isEmpty }.map { $0 + Text.list($1, within: width - $0.count) }
  }

  private var limits: [String] {
    let counts = [
      (report.strategies.reduce(0) { $0 + $1.reachedLimit }, "ended at a limit"),
      (report.strategies.reduce(0) { $0 + $1.refused }, "had faults that the system refuses"),
      (report.progress == nil ? 0 : report.reduced.runs, "checked only safety"),
      (report.taskPauseRuns, "paused a task, but only at some places"),
    ]
    return counts.filter { $0.0 > 0 }.map { "\($0, of: "run") \($1)" }
  }

  @Blocks private var fullScope: [Block] {
    Block.row("checked", checked.joined(separator: ", "))
    report.faultScopes.rows
    Block.row("progress", violations.isEmpty ? report.progress?.text ?? "" : "")
    Block.gap
    Table(
      report.strategies,
      [
        .left("strategy", \.name), .count("runs", \.runs), .count("failed", \.failed),
        .count("at a limit", \.reachedLimit), .count("refused", \.refused),
      ])
    report.skipped.map(\.reason).withoutDuplicates.map { reason in
      let names = report.skipped.filter { $0.reason == reason }.map(\.name).joined(separator: ", ")
      return Block.paragraph("not covered: \(names), because \(reason)")
    }
    if let refusal = report.firstRefusal { Block.paragraph("the first refusal: " + refusal) }
    uncheckedReasons.map { Block.paragraph("not checked: " + $0) }
    Block.paragraph(report.ignoredFacts ?? "")
    if violations.isEmpty { unreached }
    if report.outcome != .unmet { limitsOfPauses }
  }

  @Blocks private var limitsOfPauses: [Block] {
    if report.taskPauseRuns > 0 {
      Block.paragraph(
        "\(report.taskPauseRuns, of: "run") tried to pause a task, such as a goroutine. From a drawn time "
          + "on, the hunt chooses among the next 255 operations and 128 selects of a node. In a loop, "
          + "it can choose only the first 4 rounds of an operation, and the first of a select.")
    }
    Block.row("held back", describeSpins(at: Array(report.spinPlaces)))
  }

  /// One paragraph for each kind of thing that no run has reached.
  @Blocks private var unreached: [Block] {
    let kinds = unreachedKinds
    Block.gap
    kinds.map { Block.paragraph("\($0.title): \(coverage.unreached($0).joined(separator: ", "))") }
    if report.reduced.runs > 0 {
      let changes =
        report.reduced.changes.isEmpty
        ? "" : ", with " + report.reduced.changes.joined(separator: ", ")
      Block.paragraph("\(report.reduced.runs, of: "run") checked only safety\(changes).")
    }
    if report.auditedRuns > 0 {
      Block.paragraph("The files of \(report.auditedRuns, of: "run") passed the audit.")
    }
    if coverage.isMeasured, kinds.isEmpty {
      Block.paragraph("Every property, fact and type of message was reached.")
    }
  }
}
