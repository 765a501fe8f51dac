import NocturneOutcomes
import NocturneTemporalLogic

/// The output of `hunt`: each failure, or else what was tried and what was not.
package struct HuntSummary {
  private let report: HuntReport
  private let isVerbose: Bool
  private let next: String?
  /// The whiteboards of the shrunk runs, by `HuntReport.Violation.name`.
  package var whiteboards: [String: Whiteboard] = [:]
  /// The needs of those runs. They can be fewer than those of the runs before shrinking.
  package var needs: [String: [String]] = [:]

  /// `next` is the command to go on with.
  package init(_ report: HuntReport, isVerbose: Bool, next: String? = nil) {
    self.report = report
    self.isVerbose = isVerbose
    self.next = next
  }

  private var violations: [HuntReport.Violation] { report.unaccepted }
  private var coverage: HuntReport.Coverage { report.coverage }
  var subject: String { ([report.scenario] + report.settings).joined(separator: ", ") }

  package var text: String {
    var screen = Screen(word: report.outcome.word, subject: subject, gist: gist)
    if report.bugFolder != nil { screen.failures = BugTable(report).blocks(isWhole: isVerbose) }
    screen.evidence = violations.enumerated().flatMap {
      describe($1, isWhole: $0 == 0 || isVerbose)
    }
    screen.scope = isVerbose ? fullScope : briefScope
    screen.ending = ending
    screen.hasMore = !isVerbose
    return screen.text
  }

  /// The whole report, for a page or for Markdown. `command` repeats the hunt.
  @Blocks func document(command: String, id: String) -> [Block] {
    Block.chapter("answer" + id, "") {
      Block.title("A hunt in " + subject)
      Block.paragraph("\(report.outcome.word): \(gist).", report.isMet ? .met : .unmet)
      BugTable(report).blocks(isWhole: true)
      Block.line(command)
    }
    if !report.violations.isEmpty {
      Block.chapter("bugs" + id, "Bugs") {
        for bug in report.violations.failedFirst(isMet: { report.status(of: $0) == .known }) {
          let status = report.status(of: bug)
          Block.section("\(bug.title) (\(status.rawValue))", isOpen: status != .known) {
            describe(bug, isWhole: true)
            Block.lines(
              [bug.replay.map { "replay: " + $0 }, bug.original.map { "regression test: " + $0 }]
                .compactMap(\.self))
          }
        }
      }
    }
    Block.chapter("scope" + id, "What was tried, and what was never reached") { fullScope }
  }

  var gist: String {
    let time = report.cpuUs.map { " (\(NumberFormat.milliTo1Decimal($0 / 1_000)) CPU s)" }
    let work = "\(report.runs, of: "run")\(time ?? "")"
    let count = violations.count { $0.verdict != .inconclusive }
    let known = report.violations.count - violations.count
    let unsaved =
      "; a hunt saves no more bugs than that, so it left out \(report.unsavedFailures, of: "failure")"
    let excused = report.excusedFaults.joined(separator: " or ")
    let scope =
      Text.onlySafety(in: report.casesOfOnlySafety, of: coverage.all(.case).count)
      + (excused.isEmpty ? "" : "; progress with \(excused) was not checked")
    return switch report.outcome {
    case .unmet:
      "\(count, of: "bug") found in \(work)" + (known > 0 ? ", besides \(known) known" : "")
        + (report.unsavedFailures > 0 ? unsaved : "")
    case .met where known > 0: "no new bug in \(work), only \(known, of: "known bug")" + scope
    case .met: "no violation found in \(work)\(scope); this is not a proof"
    case .inconclusive: "after \(work), \(report.unchecked.first?.reason ?? "")"
    }
  }

  @Blocks private func describe(_ violation: HuntReport.Violation, isWhole: Bool) -> [Block] {
    let statement = violation.verdict.statement(about: violation.property)
    let board = isWhole ? whiteboards[violation.name] : nil
    let sentence = violation.explanation.firstLine
    let words = ViolationWords.text(of: sentence)
    Block.paragraph("\(statement): \(words).".naming(board?.names))
    if isVerbose, words != sentence, sentence.contains(" = ") {
      Block.paragraph("In the formula's terms: \(sentence).".naming(board?.names))
    }
    if isWhole || violations.first(where: { $0.property == violation.property }) == violation {
      Block.meaning(violation.meaning, of: violation.property)
    }
    Block.indented {
      let stack = violation.panic?.traceback ?? []
      let shown = isVerbose ? nil : ServerLog.startOfPanic(in: stack)
      Block.lines(violation.explanation.laterLines + stack[shown ?? stack.indices])
    }
    Block.paragraph(violation.needsSentence(afterShrinking: needs[violation.name]))
    if violation.keepsOwnFaults {
      Block.paragraph(HuntReport.Violation.keptFaultsSentence(for: violation.property))
    }
    if isWhole { Block.paragraph(history(of: violation)) }
    Block.paragraph(violation.cause ?? "")
    if let reason = violation.replayFailure {
      Block.paragraph(
        "IT DOES NOT REPEAT in a new process: \(reason). Look for state that outlives a run, such "
          + "as a global variable. If there is none, please report this.")
    }
    if let board { (violation.panic == nil ? board : board.withoutEnding).blocks }
    Block.gap
  }

  /// How the failure was found and shrunk.
  private func history(of violation: HuntReport.Violation) -> String {
    if violation.firstRun == 0 { return "Only a saved file shows it." }
    let hasCases = coverage.all(.case).count > 1
    let place =
      violation.isInSmallWorld
      ? ", in a smaller " + (hasCases ? "form of the case \(violation.caseName)" : "scenario")
      : hasCases ? ", in the case \(violation.caseName)" : ""
    return "First in run \(commas: violation.firstRun) (strategy \(violation.strategy)\(place)); "
      + NumberFormat.pluralised(violation.runs, "run fails", "runs fail") + " like this."
      + violation.shrinking
  }

  private var ending: [String] {
    let shown = violations.map { $0.verdict.line(for: $0.property) }
    let all = report.violations.map { $0.verdict.line(for: $0.property) }.withoutDuplicates
    let verdicts = shown + all.filter { !shown.contains($0) }
    let originals = violations.filter { $0.file == nil }.compactMap(\.original)
    let advice =
      report.bugFolder.map { "to keep the bug as a test, copy this file to \($0): " }
      ?? "to test a fix, run the unshrunk file: "
    var lines = verdicts.isEmpty ? [report.verdict.line(for: "all")] : verdicts
    lines += violations.compactMap(\.replay).map { "replay: " + $0 }
    lines += originals.prefix(isVerbose || report.bugFolder != nil ? .max : 1).map { advice + $0 }
    return lines + (next.map { ["next: " + $0] } ?? [])
  }

  // MARK: What was tried

  private static let hiddenBugs =
    "a bug can hide other bugs that violate the same property, so hunt again after the fix"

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
      let gaps =
        (report.violations.isEmpty ? [] : [Self.hiddenBugs]) + describeLacks(report.lacks) + gaps
      let shown = gaps.isEmpty ? ["faults that no run happened to try"] : Array(gaps.prefix(6))
      Block.rows("not covered", shown + report.faultScopes.unseen)
      Block.indented(12) { Block.more(gaps.count - 6) }
      shortRuns
      Block.list("limits", limits, separator: "; ")
      Block.row("progress", report.progress?.text ?? "")
      Block.row("held back", describeSpins(at: report.spinPlaces))
    } else {
      Block.rows("not covered", [Self.hiddenBugs] + describeLacks(report.lacks))
    }
    Block.list("not checked", uncheckedReasons.map { "because " + $0 }, separator: "; ")
    Block.row("ignored", report.ignoredFacts ?? "")
    replaced
    Block.texts(report.specTexts)
    report.faultScopes.rows(assumingIn: 2)
  }

  /// One line for each kind of thing that was left out, or that no run has reached.
  private var gaps: [String] {
    let skipped = report.skipped.map(\.name)
    let width = Text.width - 12
    // A single word is the name of a strategy.
    var lists = [("", skipped.filter { $0.contains(" ") })]
    lists += unreachedKinds.map { ($0.title + ": ", coverage.unreached($0)) }
    lists.append(("strategies that do not apply: ", skipped.filter { !$0.contains(" ") }))
    return lists.filter { !$1.isEmpty }.map { $0 + Text.list($1, within: width - $0.count) }
  }

  private var limits: [String] {
    let counts = [
      (
        report.strategies.reduce(0) { $0 + $1.reachedLimit },
        "stopped early, at one of the scenario's 'limits'"
      ),
      (
        report.strategies.reduce(0) { $0 + $1.refused },
        "could not start, because the system refused the faults"
      ),
      (report.taskPauseRuns, "paused a task, but not every possible pause was tried"),
      (report.knownPanicRuns, "ended at a known panic"),
    ]
    return counts.filter { $0.0 > 0 }.map { "\($0, of: "run") \($1)" }
  }

  /// The two ways in which a hunt makes its runs cheaper.
  private var shortRuns: Block {
    let size = report.replicasOfSmallRuns.map { ", with \($0) replicas" } ?? ""
    let counts = [
      (report.smallRuns, "used a smaller scenario" + size),
      (report.progress == nil ? 0 : report.safetyRuns, "did not check progress"),
    ]
    return .list(
      "short runs", counts.filter { $0.0 > 0 }.map { "\(commas: $0) \($1)" }, separator: "; ")
  }

  private var replaced: Block {
    let processes = NumberFormat.pluralised(UInt64(report.lostProcesses), "process", "processes")
    return .row(
      "replaced", report.lostProcesses > 0 ? processes + " that the machine killed or froze" : "")
  }

  @Blocks private var fullScope: [Block] {
    Block.row("checked", checked.joined(separator: ", "))
    Block.texts(report.specTexts)
    report.faultScopes.rows
    Block.row("progress", violations.isEmpty ? report.progress?.text ?? "" : "")
    replaced
    Block.gap
    Table(
      report.strategies,
      [
        .left("strategy", \.name), .count("runs", \.runs), .count("failed", \.failed),
        .count("at a limit", \.reachedLimit), .count("refused", \.refused),
      ])
    report.skipped.map(\.reason).withoutDuplicates.map { reason in
      let names = report.skipped.filter { $0.reason == reason }.map(\.name).joined(separator: ", ")
      return Block.paragraph("not covered: \(names), because \(reason.reworded)")
    }
    if let refusal = report.firstRefusal { Block.paragraph("the first refused run: " + refusal) }
    uncheckedReasons.map { Block.paragraph("not checked: " + $0) }
    Block.paragraph(report.ignoredFacts ?? "")
    describeLacks(report.lacks).map { Block.paragraph("not covered: " + $0) }
    report.faultScopes.unseen.map { Block.paragraph("not covered: " + $0) }
    if !report.violations.isEmpty { Block.paragraph("not covered: " + Self.hiddenBugs) }
    unreached
    if report.outcome != .unmet { limitsOfPauses }
  }

  @Blocks private var limitsOfPauses: [Block] {
    if report.taskPauseRuns > 0 {
      Block.paragraph(
        "\(report.taskPauseRuns, of: "run") tried to pause a task, such as a goroutine. The hunt picks a "
          + "random time, and then one of the node's next 255 operations or 128 selects. Inside a loop, "
          + "it can pick an operation only in the first 4 iterations, and a select only in the first."
      )
    }
    Block.row("held back", describeSpins(at: report.spinPlaces))
  }

  /// One paragraph for each kind of thing that no run has reached.
  @Blocks private var unreached: [Block] {
    let kinds = unreachedKinds
    Block.gap
    kinds.map { Block.paragraph("\($0.title): \(coverage.unreached($0).joined(separator: ", "))") }
    shortRuns
    if report.knownPanicRuns > 0 {
      Block.paragraph("\(report.knownPanicRuns, of: "run") ended at a known panic.")
    }
    if report.auditedRuns > 0 {
      Block.paragraph("The files of \(report.auditedRuns, of: "run") passed the audit.")
    }
    if coverage.isMeasured, kinds.isEmpty {
      Block.paragraph("Every property, fact and type of message was reached.")
    }
  }
}
