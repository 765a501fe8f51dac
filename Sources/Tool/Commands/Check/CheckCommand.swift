import NocturneKit
import NocturneOutcomes
import NocturneDiagnostics
import NocturneHost
import NocturneRegistration
import NocturneReporting
import NocturneRunner
import NocturneScenarios

/// Runs the searches of `nocturne check`, writes their results, and prints the report.
struct CheckCommand {
  let jobs: [CheckJob]
  let arguments: ParsedArguments
  let console: any Console
  let systems: Registry<SystemEntry>

  func run() throws(RunFailure) -> ExitCode {
    printWarnings()
    if arguments.has(.explore) {
      return try jobs[0].reportingTraps { () throws(RunFailure) in try exploreInteractively(jobs[0])
      }
    }
    if let path = arguments.stringValue(.graph) {
      return try jobs[0].reportingTraps { () throws(RunFailure) in
        try writeGraph(of: jobs[0], to: path)
      }
    }
    if let path = arguments.stringValue(.save) {
      guard scenarioWriter(for: jobs[0]) != nil else {
        throw .checkCommandError(
          arguments.operands + ["--save"], CheckDiagnostic.cannotSave,
          "a model's run cannot be saved as a scenario",
          hint: "check a scenario, or a model's counterexample with '--explore'")
      }
      try ChecksummedFile.checkReplaceable(path, of: .save, arguments)
    }
    return try searchAllCases()
  }

  private func printWarnings() {
    console.writeError(jobs.warnings.rendered)
    for reduction in jobs[0].options.reductions ?? []
    where !jobs[0].subject.reductions.contains(reduction) {
      console.writeErrorLine(
        "warning: '--reduce \(reduction)' is ignored, because it cannot be combined with the other reduction here"
      )
    }
  }

  private func searchAllCases() throws(RunFailure) -> ExitCode {
    let writers = jobs.map { CheckResultWriter(starting: $0, below: arguments.resultsFolder) }
    var documents = jobs.map(\.unfinishedDocument)
    var pages = [String?](repeating: nil, count: jobs.count)
    var failures: [RunFailure] = []
    for (index, job) in jobs.enumerated() where index == 0 || !Interrupt.isRequested {
      let counterexamples: [ScriptedCounterexample]
      do {
        (documents[index], counterexamples) = try job.reportingTraps { () throws(RunFailure) in
          try search(job)
        }
      } catch {
        if jobs.count == 1 {
          writers[0].removePlaceholder()
          throw error
        }
        failures.append(error)
        continue
      }
      documents[index].huntCommand = (job.subject as? ScenarioCheckTarget)?.huntCommand
      // The verdict is printed even if a file cannot be written.
      do { try save(counterexamples, of: job, &documents[index]) } catch { failures.append(error) }
      let writer = writers[index]
      do { pages[index] = try writer.writeFinalResult(documents[index]) } catch {
        failures += [.file(error)]
      }
    }
    return printReport(documents, pages, failures)
  }

  private func search(_ job: CheckJob) throws(RunFailure) -> (
    ModelCheckReport, [ScriptedCounterexample]
  ) {
    let progress = ProgressBar(on: console, total: 0, unit: "states")
    defer { progress.finish() }
    let name = job.unfinishedDocument.record.caseName
    let label = name.map { "  case \($0)" } ?? ""
    progress.setSuffix(label)
    return try job.search {
      progress.setProgress(UInt64($0))
    } onSpill: { bytes in
      progress.setSuffix(label + (bytes == 0 ? "" : "  \(commas: bytes) bytes on disk"))
    } onGrowth: { growth in
      progress.note(
        "working: \(name.map { "case \($0)" } ?? "this") is a large search. " + growth.diagnosis)
    }
  }

  private func printReport(
    _ documents: [ModelCheckReport], _ pages: [String?], _ failures: [RunFailure]
  ) -> ExitCode {
    let errors = failures.map { $0.record(arguments, console) }
    let exits = documents.map { ExitCode($0.record.outcome) } + errors.map(\.exit)
    let exit = exits.reduce(ExitCode.met) { $0.combined(with: $1) }
    if arguments.has(.json) {
      let cases = exit == .usage || exit == .badInput ? [] : documents
      console.writeLine(
        ModelCheckReport.json(
          cases, exit: Int(exit.rawValue), diagnostics: errors.flatMap(\.diagnostics)))
    } else if arguments.has(.verbose) {
      let overview = documents.count > 1 ? [CheckSummary(documents).text] : []
      console.write((overview + documents.map(\.text)).joined(separator: "\n"))
      if console.isTerminal { documents.filter { $0.cpuUs > 0 }.forEach(printResourceUse) }
    } else {
      console.write(CheckSummary(documents, pages: pages).text)
    }
    let failed = documents.filter { !$0.record.isMet || documents.count == 1 }
    if !arguments.has(.json), let shown = failed.first(where: { FailurePage($0) != nil }) {
      let record = shown.record
      let details =
        [
          arguments.has(.spec) ? "check,spec" : "check", record.variant,
          record.caseName ?? "default",
        ]
        + record.settings.filter { !$0.hasPrefix("variant ") }
        + [Option.bounds, .search, .seed, .reduce].flatMap { arguments.words(of: $0).dropFirst() }
      FailurePage(shown)?.save(subject: record.model, details: details, arguments, console)
    }
    if Interrupt.isRequested { console.writeErrorLine("interrupted before the end") }
    return exit
  }

  private func printResourceUse(_ document: ModelCheckReport) {
    let counts = document.record.counts
    let figures = [
      (counts.distinct * 1_000_000 / Int(document.cpuUs), "distinct states per CPU second"),
      (counts.tableBytes + counts.frontierBytes, "bytes of tables"),
      (Int(document.peakBytes), "bytes of peak memory"), (counts.spilledBytes, "bytes on disk"),
    ]
    console.writeErrorLine(figures.map { "\(commas: $0) \($1)" }.joined(separator: ", "))
  }

  // MARK: Options for a single case

  /// Converts paths to scenario files; nil for a compiled model.
  private func scenarioWriter(for job: CheckJob) -> CounterexampleExporter? {
    (job.subject as? ScenarioCheckTarget).map {
      CounterexampleExporter(input: $0.input, systems: systems)
    }
  }

  /// Saves the first counterexample for `--save`. An order of events is always saved.
  private func save(
    _ counterexamples: [ScriptedCounterexample], of job: CheckJob,
    _ document: inout ModelCheckReport
  ) throws(RunFailure) {
    let isOrder = document.record.engine == .orders
    guard arguments.has(.save) || isOrder && !counterexamples.isEmpty,
      let writer = scenarioWriter(for: job)
    else { return }
    let refuted = isOrder ? document.record.properties.first(where: \.isRefuted)?.name : nil
    guard
      let found = counterexamples.first(where: { $0.property == refuted }) ?? counterexamples.first
    else {
      return console.writeErrorLine("nothing was saved: no property is violated")
    }
    let text = try writer.scenarioYAML(
      found, command: document.replayCommand(for: found.property),
      isShortest: document.record.hasShortestTraces)
    let path: String
    do throws(FileError) {
      if let chosen = arguments.stringValue(.save) {
        try ChecksummedFile.write(text, to: chosen)
        path = chosen
      } else {
        let folder = try arguments.resultPath(
          FileName.percentEncoded(document.record.model) + "/orders")
        // The digest keeps different failures apart.
        let name = "\(found.property)-\(Hashing.blake2b(Array(text.utf8)).hex.prefix(8))"
        path = try ChecksummedFile.saveFailure(text, named: name, in: folder)
      }
    } catch { throw .file(error) }
    document.saved = (found.property, path)
    if isOrder { document.ledgerReplay = CommandLineText.shellLine(["run", path]) }
  }

  private func exploreInteractively(_ job: CheckJob) throws(RunFailure) -> ExitCode {
    let command = CommandLineText.shellLine(["check"] + job.subject.arguments + ["--explore"])
    let walk = try job.startWalk()
    var explorer = InteractiveExplorer(
      walk: walk, exporter: scenarioWriter(for: job), command: command, console: console)
    return explorer.run()
  }

  private func writeGraph(of job: CheckJob, to path: String) throws(RunFailure) -> ExitCode {
    try ChecksummedFile.checkReplaceable(path, of: .graph, arguments, comment: "//")
    let walk = try job.startWalk()
    var graph = StateGraphWriter(walk, limit: job.options.maxStates ?? 1_000)
    let text = graph.renderDOT(name: arguments.operands[0])
    do { try ChecksummedFile.write(text, to: path, comment: "//") } catch { throw .file(error) }
    console.writeLine(
      "written: \(path), \(graph.stateCount) states"
        + (graph.isComplete ? "" : ", and more are left out; '--states' sets the limit"))
    return graph.isComplete ? .met : .inconclusive
  }
}
