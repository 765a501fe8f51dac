import NocturneDeterminism
import NocturneLinearizability
import NocturneOutcomes
import NocturneTemporalLogic

/// The page on which one steps through a failure. It is one file, and makes no request.
///
/// The verdict and a diagram of the last steps are plain HTML. `Sources/Viewer` has the script.
package struct FailurePage {
  /// The name of the violated property.
  package let property: String
  /// Whether another page of the same run can have more steps.
  package var isShort = false
  /// Whether the page shows a ``ServerLog`` in place of the steps.
  package var isLog = false
  /// Nil unless the steps are those of nodes.
  package private(set) var whiteboard: Whiteboard?
  private let subject: String
  private let verdict: String
  private let evidence: [Block]
  private let replay: String
  private let run: ExampleTrace
  /// The step on which the page opens, if that is not the violation.
  private var opening: UInt64?
  private var names: ShortNames?

  /// The number of steps in the diagram that needs no script.
  private static let staticSteps = 40

  package var html: String {
    let answer = Block.chapter("answer", "") {
      Block.title(subject)
      Block.paragraph(verdict.naming(whiteboard?.names), .unmet)
      evidence
      if !isLog { whiteboard?.pageBlocks ?? conflict }
      Block.line(replay)
    }
    let (end, script) =
      isLog ? (ServerLog(run.events).markup(violating: run.violatingSteps), "none") : viewer
    let policy =
      "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src '\(script)'"
    return [answer].html(title: "\(property): \(subject)", policy: policy, end: end)
  }

  /// The steps with their script, and the name of that script in a content security policy.
  private var viewer: (Markup, String) {
    let files = embeddedFiles()
    func text(_ suffix: String) -> String {
      files.filter { $0.path.hasSuffix(suffix) }.map(\.text).joined()
    }
    // A browser refuses every script but this one, should any text escape its quoting.
    let script = text(".js")
    let hash = SHA256.hash(script.utf8).base64
    let data = ViewerData(
      run, opening: opening, names: names ?? ShortNames(run.events), examples: Whiteboard.maxEvents
    ).scriptText
    var end: Markup = "<noscript><div class='scroll'>\(staticDiagram.markup)</div></noscript>"
    end += "<style>\(Markup(stringLiteral: text(".css")))</style>"
    end += "<script type='application/json' id='run'>\(Markup(stringLiteral: data))</script>"
    end += "<script>\(Markup(stringLiteral: script))</script>"
    return (end, "sha256-" + hash)
  }

  /// Adds the whiteboard, in at most `height` lines of a terminal.
  package mutating func drawWhiteboard(_ cast: Cast, stall: Stall? = nil, height: Int) {
    let names = ShortNames(run.events)
    whiteboard = Whiteboard(run, cast, stall: stall, names: names, height: height)
    self.names = names
  }

  /// The steps that emitted the facts that conflict.
  private var conflict: [Block] {
    let events = run.events.filter { run.violatingSteps.contains($0.step) }
    return Array(events.suffix(6)).preferringFacts(in: run.explanation ?? "")
      .replacingDigestsWithNames().map { event in
        let facts = event.facts.prefix(2).map { String($0.trimmingPrefix("+")) }
        let emitted = facts.isEmpty ? "" : " → " + facts.joined(separator: ", ")
        let text = Text.abbreviatingHashes("\(event.node): \(event.input(fitting: 140))\(emitted)")
        return .row("step \(event.step)", Text.truncated(text, to: 240))
      }
  }

  private var staticDiagram: SpaceTimeDiagram {
    guard run.steps.isEmpty, !run.events.isEmpty else { return SpaceTimeDiagram(run, caption: "") }
    let earlier = run.events.dropLast(Self.staticSteps).filter {
      run.violatingSteps.contains($0.step)
    }
    return SpaceTimeDiagram(
      earlier + run.events.suffix(Self.staticSteps), violating: run.violatingSteps,
      caption: "The last steps. With scripts, this page shows all.")
  }
}

extension FailurePage {
  /// The page of a simulated run.
  ///
  /// `omission` says which steps `events` lacks, if any. Give `violatingSteps` if the events are
  /// not the simulator's, but a ledger's.
  package init(
    _ summary: PropertySummary, of item: CaseReport, subject: String, events: [TraceEntry],
    omission: String, stall: Stall? = nil, violatingSteps: [UInt64]? = nil
  ) {
    let violation = summary.result.violation
    let mismatch = item.specs.first { $0.property == summary.name }?.mismatchRows(isBrief: false)
    let details = violation?.words == violation?.sentence ? nil : violation?.sentence
    var run = ExampleTrace(
      events: events,
      violatingSteps: violatingSteps ?? violation.map { $0.against.sorted() + [$0.step] } ?? [])
    run.explanation = violation?.explanation
    // Steps in the system's own terms show all that the drawing does.
    let drawing = violatingSteps == nil ? violation?.drawing ?? [] : []
    // The file of a hunt expects its violation, but the reader does not.
    let verdict = summary.verdictSentence(runs: 1).replacing(
      ", as expected", with: "", maxReplacements: 1)
    self.init(
      property: summary.name, subject: subject, verdict: verdict,
      evidence: [
        .meaning(summary.meaning, of: summary.name), .paragraph(stall?.sentence ?? ""),
        .note(Text.abbreviatingHashes(details ?? "")), .lines(drawing),
      ]
        + (mismatch ?? []) + [.note(omission)],
      replay: summary.replay ?? item.replay, run: run.markingNamedFacts(), opening: stall?.step)
  }

  /// The page of the most important counterexample of a search; nil if there is none.
  package init?(_ report: ModelCheckReport) {
    guard let found = report.violations.first(where: { $0.example != nil }),
      let run = found.example
    else { return nil }
    let mismatch = report.record.specs.first { $0.property == found.name }
    self.init(
      property: found.name, subject: report.subject, verdict: found.verdictSentence,
      evidence: [found.meaning, .note("This is \(report.describeLength(of: run)).")]
        + (mismatch?.mismatchRows(isBrief: false) ?? []),
      replay: report.replayCommand(for: found.name), run: run.markingNamedFacts())
    if run.stem == nil, run.drawing.isEmpty { drawWhiteboard(Cast(), height: 0) }
  }

  /// The page of a history that is not linearizable. Its steps are the lines of the file.
  package init(_ conflict: Conflict, path: String, command: String) {
    func event(_ row: Conflict.Row, line: UInt64, _ action: String, _ text: String) -> TraceEntry {
      var event = TraceEntry(
        step: line, microseconds: 0, action: action, node: "process \(row.client)")
      event.note = text
      event.causes = .init(previous: 0, origin: line == row.start ? 0 : row.start)
      return event
    }
    let events = conflict.rows.flatMap { row in
      let answer = row.end.map {
        event(row, line: $0, "return", "\(row.operation) -> \(row.result ?? "no answer")")
      }
      return [event(row, line: row.start, "invoke", row.operation)] + (answer.map { [$0] } ?? [])
    }
    self.init(
      property: "Linearizable", subject: path,
      verdict: "Linearizable is violated: \(conflict.headline(client: "process")).",
      evidence: [
        .lines(conflict.timeline(client: "process", unit: "line")),
        .note("Only the operations of the conflict are shown. A step's number is its line."),
      ], replay: command,
      run: ExampleTrace(
        events: events.sorted { $0.step < $1.step },
        violatingSteps: [conflict.culprit.end ?? conflict.culprit.start]))
  }
}

extension ExampleTrace {
  /// Adds the steps of the facts that the explanation names, because a monitor may keep none.
  fileprivate func markingNamedFacts() -> Self {
    func words(_ fact: some StringProtocol) -> [String] {
      fact.split { "+(,)".contains($0) }.map { String($0.drop { $0 == " " }) }
    }
    var run = self
    for clause in (explanation ?? "").split(whereSeparator: ";.".contains)
    where clause.hasSuffix(") holds") && stem == nil {
      let wanted = words(clause.dropLast(" holds".count))
      let step = events.last {
        $0.facts.contains { $0.first != "-" && Set(words($0)).isSuperset(of: wanted) }
      }?.step
      if let step { run.violatingSteps = (run.violatingSteps + [step]).sorted().withoutDuplicates }
    }
    run.violatingSteps = events.addingEmitters(to: run.violatingSteps)
    return run
  }
}
