import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// The last steps of `hunt` and of `merge`: shrinking the bugs, saving the result and printing it.
struct HuntEnding {
  private let call: Invocation
  private var hunts: [StoredHunt] = []
  private var diagnostics: [Diagnostic] = []
  private var exit = ExitCode.met

  init(_ call: Invocation) { self.call = call }

  private var arguments: ParsedArguments { call.arguments }
  private var console: any Console { call.console }

  /// - Parameter next: The command to go on with.
  mutating func finish(_ found: StoredHunt, of input: LoadedScenario, next: String?) {
    var hunt = found
    var report = found.record.state.report
    let folder = StoredHunt.failuresFolder(hunt.plan, hunt.record.settings, hunt.record.part)
    diagnostics += input.warnings
    for index in report.violations.indices {
      report.violations[index].saved = nil
      guard let text = report.violations[index].scenario else { continue }
      save(text, of: &report.violations[index], in: folder, isOriginal: true)
    }
    var summary: HuntSummary { HuntSummary(report, isVerbose: arguments.has(.verbose), next: next) }
    var answer = AnswerPrinter(console)
    var outcomes: [String: Triage.Outcome] = [:]
    // Other shards have probably found the same bug, so `merge` shrinks it.
    if hunt.record.part == nil, !report.unaccepted.isEmpty {
      if !arguments.has(.json) { answer.begin(summary.text) }
      outcomes = shrinkAndDraw(&report, of: input, budget: hunt.record.settings.budget, in: folder)
    }
    let inShrinking = input.host?.failure.flatMap { $0.isHangOrNondeterminism ? $0 : nil }
    if let failure = report.childFailure ?? inShrinking { record(.trap(failure)) }
    hunt.record.state.report = report
    exit = exit.combined(with: ExitCode(report))
    hunts.append(hunt)
    do throws(FileError) {
      let page = try hunt.write(below: arguments.resultsFolder) + ".html"
      if arguments.has(.report) {
        try ChecksummedFile.writeHTML(page: HuntDocument([hunt]).html, at: page)
        console.writeErrorLine("report: " + page)
      }
    } catch { record(.file(error)) }
    if arguments.has(.json) { return }
    var whole = summary
    whole.add(outcomes)
    answer.finish(whole.text)
    for outcome in report.violations.compactMap({ outcomes[$0.name] }) {
      if let path = outcome.path { outcome.page?.save(beside: path, console) }
    }
  }

  private mutating func shrinkAndDraw(
    _ report: inout HuntReport, of input: LoadedScenario, budget: Int, in folder: String
  ) -> [String: Triage.Outcome] {
    let progress = ProgressBar(on: console, total: 0, unit: "candidates")
    defer { progress.finish() }
    var triage = Triage(of: input)
    triage.budget = budget
    triage.searchMilliseconds = arguments.uint64Value(.time)
    triage.drawsPages = !arguments.has(.json)
    triage.checksSpecs = arguments.has(.spec)
    triage.onProgress = { bug, candidates in
      let work = candidates == nil ? "drawing" : "shrinking"
      progress.setSuffix("  \(work) \(bug.original ?? bug.property)")
      if let candidates { progress.setProgress(candidates) } else { progress.advance(by: 0) }
    }
    var ending = self
    triage.save = { bug, text in ending.save(text, of: &bug, in: folder, isOriginal: false) }
    let outcomes = triage.finish(&report)
    self = ending
    return outcomes
  }

  private mutating func save(
    _ text: String, of bug: inout HuntReport.Violation, in folder: String, isOriginal: Bool
  ) {
    do throws(FileError) {
      try bug.save(text, isOriginal: isOriginal, in: arguments.resultPath(folder))
    } catch {
      // The run must not be lost, so it is printed instead.
      record(.file(error))
      console.writeError(text)
    }
  }

  /// Prints the JSON document, if it is wanted.
  func close() -> ExitCode {
    if arguments.has(.json) {
      console.writeLine(
        HuntDocument(hunts).json.output(of: "hunt", exit: exit.rawValue, diagnostics: diagnostics))
    }
    return exit
  }

  mutating func record(_ failure: RunFailure) {
    let printed = failure.record(arguments, console)
    exit = exit.combined(with: printed.exit)
    diagnostics += printed.diagnostics
  }
}

extension HuntDocument {
  init(_ hunts: [StoredHunt]) {
    self.init(hunts.map { ($0.record.state.report, ShellQuoting.commandLine($0.record.command)) })
  }
}

extension HuntReport.Violation {
  /// Writes a file of the bug: its run before shrinking, or after.
  mutating func save(_ text: String, isOriginal: Bool, in folder: String) throws(FileError) {
    let suffix = isOriginal ? BugFolder.originalSuffix : ScenarioLocator.suffix
    let path = try ChecksummedFile.saveFailure(text, named: name, suffix: suffix, in: folder)
    if isOriginal { original = path }
    saved = path
    replay = CommandLineText.shellLine(["run", path])
    guard property == HuntReport.auditProperty else { return }
    replay = [["run", path, "--ledger", name], ["audit", name]].map {
      CommandLineText.shellLine($0)
    }.joined(separator: " && ")
  }
}
