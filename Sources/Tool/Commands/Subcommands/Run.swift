import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let run = Subcommand(
    summary: "Run scenarios and check their expectations",
    details: """
      SCENARIO is the path of a scenario file, its name under scenarios/, or a folder of failures \
      that hunts have saved. Results go to results/<scenario>/<variant>/<case>/<seed>/.
      A saved failure runs with its own seed and then with further seeds, unless you pass --seed \
      or --seeds. Any violation of its properties fails the command, except for the bugs that are \
      marked as known in the same folder.
      """,
    operands: Operands("SCENARIO…", count: 1...Operands.many, kind: .scenario)
  ) { call in
    Interrupt.installHandlers()
    var work = RunCommand(call)
    if work.checkResultsWritable() {
      for (position, word) in call.arguments.operands.enumerated() {
        work.enqueueOperand(word, at: position)
      }
    }
    return work.runQueuedScenarios()
  }
}

/// Executes the scenarios of one `run` or `merge` command, and collects their results.
struct RunCommand {
  private let arguments: ParsedArguments
  private let console: any Console
  private let systems: Registry<SystemEntry>
  private let auditor: HuntOptions.Auditor?
  private let repeatsRuns: Bool
  private var runs: [ScenarioRun] = []
  private var reports: [RunReport] = []
  private var diagnostics: [Diagnostic] = []
  private var exit = ExitCode.met
  /// The path of each scenario, by name.
  private var files: [String: String] = [:]
  /// By the folder that an operand names, or that holds its file.
  private var knownBugs: [String: [KnownBug]] = [:]
  /// The number of scenarios that the operands name.
  private var plannedCount = 0
  /// Whether an operand is a folder. One summary then covers all scenarios.
  private var isSuite = false

  init(_ call: Invocation) {
    self.arguments = call.arguments
    self.console = call.console
    self.systems = call.program.systems
    self.auditor = call.program.audit?.auditor
    self.repeatsRuns = call.program.hasOwnProcess
  }

  /// Tests that the results folder is writable, before any run starts.
  mutating func checkResultsWritable() -> Bool {
    if arguments.has(.emit) { return true }
    do throws(FileError) {
      try AtomicFile.checkWritable(folder: arguments.resultPath(""))
      return true
    } catch {
      printAndRecordFailure(.file(error))
      return false
    }
  }

  /// Queues a scenario, or the saved failures of a folder.
  mutating func enqueueOperand(_ word: String, at position: Int) {
    let isFolder = ScenarioLocator.resolvePath(word) == nil && FileSystem.kind(of: word) == .folder
    do throws(RunFailure) {
      let paths =
        isFolder && arguments.exports.isEmpty ? try BugFolder.paths(in: word, systems) : []
      if paths.isEmpty { return loadAndEnqueueScenario(word, at: position, in: nil) }
      if arguments.has(.shard) {
        throw .optionError(
          .shard, arguments, OptionDiagnostic.conflicting,
          "a folder of saved failures has no shards", hint: "give each machine a subfolder")
      }
      isSuite = true
      for path in paths { loadAndEnqueueScenario(path, at: position, in: word) }
    } catch {
      printAndRecordFailure(error)
    }
  }

  /// Loads a scenario, saves its list of planned cases, and queues its run.
  private mutating func loadAndEnqueueScenario(_ word: String, at position: Int, in folder: String?)
  {
    plannedCount += 1
    do throws(RunFailure) {
      let input = try LoadedScenario(word, arguments, systems)
      if !arguments.has(.emit) { try rejectDuplicateName(of: input, called: word, at: position) }
      if folder != nil { try input.requireBug() }
      // The user repeats a failed audit by hand, with the files of this run.
      let isForAudit =
        input.bug?.symptom.property == HuntReport.auditProperty && !arguments.exports.isEmpty
      if isForAudit || [.seed, .seeds, .emit, .shard].contains(where: arguments.has) {
        return try enqueueScenario(input)
      }
      let jobs = max(arguments.intValue(.jobs) ?? processorCount, 1)
      let (chosen, retest) = input.retested(
        among: sharedKnownBugs(of: input, in: folder, jobs: jobs), jobs: jobs, auditor: auditor)
      try enqueueScenario(chosen, retest: retest)
    } catch {
      printAndRecordFailure(error)
    }
  }

  /// Runs the known bugs of each folder only once. Returns nil if no other file shares them.
  private mutating func sharedKnownBugs(of input: LoadedScenario, in folder: String?, jobs: Int)
    -> [KnownBug]?
  {
    guard folder != nil || input.bug != nil && BugFolder.isSeenByNeighbours(input.path) else {
      return nil
    }
    // A named folder includes the folders inside it, so the two kinds of key must differ.
    let key = folder.map { "in " + $0 } ?? "beside " + Path.parent(of: input.path)
    if knownBugs[key] == nil {
      knownBugs[key] = BugFolder(around: input, in: folder).knownBugs(jobs: jobs, auditor: auditor)
    }
    return knownBugs[key]
  }

  /// Writes a scenario's plan and queues its run. `merge` passes the shards' results as `sums`.
  mutating func enqueueScenario(
    _ input: LoadedScenario, retest: RetestResult? = nil, shardTotals: [CaseTotals]? = nil
  )
    throws(RunFailure)
  {
    console.writeError(input.warnings.rendered)
    diagnostics += input.warnings
    var run = ScenarioRun(input, retest, arguments, console)
    run.sums = shardTotals
    run.repeatsRuns = repeatsRuns
    for option in arguments.exports {
      run.exports.append(try ExportFolder(option, input, arguments))
    }
    if !arguments.has(.emit), !arguments.has(.shard) { try run.validateAndWritePlan() }
    runs.append(run)
  }

  private mutating func runAndReport(_ run: ScenarioRun) throws(RunFailure) {
    if let emission = arguments.stringValue(.emit) {
      return exit = exit.combined(with: try run.emit(emission))
    }
    if let shard = arguments.stringValue(.shard) {
      return exit = exit.combined(with: try run.runAndSave(shard: shard))
    }
    var report = try run.runAllCases()
    exit = exit.combined(with: ExitCode(report))
    // Print first, so that the verdict survives a failed write.
    let page = try printOrCollect(&report, of: run)
    let warnings = report.cases.flatMap {
      run.input.warnings(about: $0.gaps + report.gaps, in: $0.name)
    }
    for warning in warnings where !diagnostics.contains(warning) {
      console.writeError([warning].rendered)
      diagnostics.append(warning)
    }
    if run.input.bug?.isKnown == true, report.isMet, report.cases[0].mainFailure == nil {
      console.writeErrorLine(
        "note: if you have fixed \(run.input.path), write 'known: false' there")
    } else if let bug = run.input.bug, bug.isKnown, report.outcome == .unmet,
      report.furtherSeeds != nil
    {
      let reason: String =
        bug.symptom.namesOneBug
        ? "this failure has another symptom or needs other faults; if it is the same bug, hunt "
          + "and save it again"
        : "its symptom names none of your code, so it would hide other bugs; fix it, or let the "
          + "program print a traceback"
      console.writeErrorLine("note: \(run.input.path) is marked as known, but " + reason)
    }
    if let failure = report.childFailure {
      diagnostics += RunFailure.trap(failure).writeDiagnostics(console).diagnostics
    }
    try run.writeResultFolders(report)
    for export in run.exports where !report.isInterrupted {
      try export.write()
      console.writeErrorLine("\(export.option.name): \(export.path)")
    }
    if !arguments.has(.quiet), !arguments.has(.json), report.isComplete, report.childFailure == nil
    {
      run.saveFailurePage(report, shown: page)
    }
    if arguments.has(.report) {
      console.writeErrorLine("report: \(try run.writeHTMLReport(report))")
    }
  }

  private mutating func printAndRecordFailure(_ error: RunFailure) {
    let failure = error.record(arguments, console)
    exit = exit.combined(with: failure.exit)
    diagnostics += failure.diagnostics
  }

  /// Rejects two files with the same scenario name, because their results would collide.
  private mutating func rejectDuplicateName(
    of input: LoadedScenario, called word: String, at position: Int
  ) throws(RunFailure) {
    let name = input.cases[0].scenario.name
    guard let other = files.updateValue(input.path, forKey: name), other != input.path else {
      return
    }
    throw CommandLineText(["run"] + arguments.operands).usageError(
      UsageDiagnostic.occupied, at: position + 1,
      "'\(word)' is called '\(name)' like '\(other)', and its results would take the place of those",
      hint: "change one 'name:', or run the two with an --out of their own")
  }

  /// - Returns: The page of the failure that the answer shows, if any.
  private mutating func printOrCollect(_ report: inout RunReport, of run: ScenarioRun)
    throws(RunFailure) -> FailurePage?
  {
    let isFull = [.verbose, .explain, .each].contains(where: arguments.has)
    let isCollected = arguments.has(.json) || isSuite && !isFull && !arguments.has(.quiet)
    func text(_ whiteboard: Whiteboard?) -> String {
      if arguments.has(.quiet) { return report.quietBlocks.text }
      if isFull { return FullReport(report).text }
      let folder = Path.join(arguments.resultsFolder, FileName.percentEncoded(report.scenario))
      let next = huntCommand(after: report, run.input)
      return RunSummary(report, folder: folder, next: next, whiteboard: whiteboard).text
    }
    var answer = AnswerPrinter(console)
    if !isCollected, report.explainedCase != nil { answer.begin(text(nil)) }
    let page = try run.explain(&report)
    if isCollected { reports.append(report) } else { answer.finish(text(page?.whiteboard)) }
    return page
  }

  /// After a pass, the command that tries more faults. It leaves out the cases that should fail.
  private func huntCommand(after report: RunReport, _ input: LoadedScenario) -> String? {
    let sound = zip(input.cases, report.cases).filter {
      $0.scenario.schedule == nil && $1.mainFailure == nil
    }.map(\.0)
    let hosted = sound.first { input.system(of: $0.scenario).host != nil }
    guard report.isMet, arguments.command == .run, let first = hosted ?? sound.first else {
      return nil
    }
    return arguments.sameScenario(
      for: .hunt, reference: input.reference,
      sound.count < input.cases.count ? ["--case", first.name] : [])
  }

  /// Executes the queued runs, and prints the JSON document under `--json`.
  mutating func runQueuedScenarios() -> ExitCode {
    let usesProgram = runs.contains { $0.input.host != nil }
    for var run in runs {
      run.input.sharesProgram = usesProgram
      if Interrupt.isRequested {
        console.writeErrorLine("interrupted: '\(run.input.reference)' was not run")
        exit = exit.combined(with: .inconclusive)
        continue
      }
      do throws(RunFailure) { try runAndReport(run) } catch { printAndRecordFailure(error) }
    }
    if arguments.has(.json) {
      let document = RunJSONDocument(reports, exit: Int(exit.rawValue), diagnostics: diagnostics)
      console.writeLine(document.json(command: "run"))
    } else if !reports.isEmpty {
      let folders = arguments.operands.joined(separator: " ")
      console.write(SuiteSummary(reports, in: folders, unusable: plannedCount - reports.count).text)
    }
    return exit
  }
}
