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
    let root = arguments.resultsFolder
    let settings = hunt.record.settings
    let part = hunt.record.part
    let failures = StoredHunt.failuresFolder(hunt.plan, settings, part)
    diagnostics += input.warnings
    for index in report.violations.indices {
      // Other shards have probably found the same bug, so `merge` shrinks it.
      let shrinks = part == nil && report.status(of: report.violations[index]) != .known
      do throws(FileError) {
        let folder = try arguments.resultPath(failures)
        try report.violations[index].saveOriginal(in: folder)
        if input.host == nil { confirmInNewProcess(&report.violations[index]) }
        if shrinks { try shrink(&report.violations[index], budget: settings.budget, in: folder) }
      } catch {
        // The run must not be lost, so it is printed instead.
        record(.file(error))
        console.writeError(report.violations[index].scenario ?? "")
      }
    }
    let inShrinking = input.host?.failure.flatMap { $0.isHangOrNondeterminism ? $0 : nil }
    if let failure = report.childFailure ?? inShrinking { record(.trap(failure)) }
    hunt.record.state.report = report
    exit = exit.combined(with: ExitCode(report))
    hunts.append(hunt)
    do throws(FileError) {
      let page = try hunt.write(below: root) + ".html"
      if arguments.has(.report) {
        try ChecksummedFile.writeHTML(page: HuntDocument([hunt]).html, at: page)
        console.writeErrorLine("report: " + page)
      }
    } catch { record(.file(error)) }
    if arguments.has(.json) { return }
    var summary = HuntSummary(report, isVerbose: arguments.has(.verbose), next: next)
    var pages: [(page: FailurePage, file: String)] = []
    for bug in report.unaccepted where bug.isRepeatable && part == nil {
      guard let file = bug.saved,
        let page = FailurePage.page(ofFile: file, call.program.systems, arguments)
      else { continue }
      summary.whiteboards[bug.name] = page.whiteboard
      pages.append((page, file))
    }
    console.write(summary.text)
    for (page, file) in pages { page.save(beside: file, console) }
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

  /// Swift nodes have made all runs in this process, where a global variable may link them.
  private func confirmInNewProcess(_ bug: inout HuntReport.Violation) {
    guard WorkerProcess.isWorker, bug.isRepeatable, let file = bug.saved, !Interrupt.isRequested
    else { return }
    do throws(RunFailure) {
      let saved = try LoadedScenario(
        ScenarioSelection(file), call.program.systems, command: "replay")
      let ours = try saved.run(saved.cases[0], seed: saved.seeds.first).record
      let theirs = try DeterminismCheck(input: saved, seeds: saved.seeds, jobs: 1, console: console)
        .runSecondProcess(of: nil, saved.seeds, emit: "digests")
      if theirs.contains(ours.identity) || Interrupt.isRequested { return }
      bug.replayFailure = "its run has another digest there"
    } catch {
      bug.replayFailure = "\(error)"
    }
  }

  private func shrink(_ bug: inout HuntReport.Violation, budget: Int, in folder: String)
    throws(FileError)
  {
    guard let original = bug.saved, bug.isRepeatable, budget > 1, !Interrupt.isRequested else {
      return
    }
    let progress = ProgressBar(
      on: console, total: UInt64(budget), unit: "candidates for \(bug.property)")
    var runner = ScenarioRunner(systems: call.program.systems)
    runner.progress = { done, _ in progress.setProgress(done) }
    runner.onWarnings = { _ in }
    let shrunk = try? runner.shrink(
      original, options: ShrinkOptions(property: bug.property, budget: budget))
    progress.finish()
    guard let shrunk, shrunk.summary.replayFailure == nil else { return }
    try bug.save(shrunk.scenario, suffix: ScenarioLocator.suffix, in: folder)
    bug.record(shrunk.summary)
  }
}

extension HuntDocument {
  init(_ hunts: [StoredHunt]) {
    self.init(hunts.map { ($0.record.state.report, ShellQuoting.commandLine($0.record.command)) })
  }
}

extension HuntReport.Violation {
  /// Whether its file shows it. The text of any other may be a stranger's, and name any path.
  fileprivate var isRepeatable: Bool { seed != nil && replayFailure == nil }

  /// Saves the run before shrinking, unless it comes from a file.
  mutating func saveOriginal(in folder: String) throws(FileError) {
    // This path is opened later, so it must not come from a shard.
    saved = nil
    guard let scenario else { return }
    try save(scenario, suffix: BugFolder.originalSuffix, in: folder)
    original = saved
  }

  fileprivate mutating func save(_ text: String, suffix: String, in folder: String)
    throws(FileError)
  {
    let path = try ChecksummedFile.saveFailure(text, named: name, suffix: suffix, in: folder)
    saved = path
    replay = CommandLineText.shellLine(["run", path])
    guard property == HuntReport.auditProperty else { return }
    replay = [["run", path, "--ledger", name], ["audit", name]].map {
      CommandLineText.shellLine($0)
    }.joined(separator: " && ")
  }
}
