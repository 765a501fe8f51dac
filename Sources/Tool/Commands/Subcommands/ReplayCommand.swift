import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import Synchronization

extension Subcommand {
  static let replay = Subcommand(
    summary: "Run one seed of a scenario again, and look at what happened",
    details: """
      Name a scenario or a folder of results. A folder contains its scenario, so you can replay it \
      anywhere, and the new run is compared with the recorded one. If the folder holds a seed \
      sweep, the first failing seed is replayed. For a violation, you get a page on which you can \
      step through the run.
      --trace text prints every event, including the lines of 'context.log'. --trace jsonl prints \
      the events as JSON, and nothing else on standard output. --until STEP stops after that event \
      and shows the nodes' states; add --only NODE to choose the nodes. --verbose prints the whole \
      causal history of each violation.
      With --binary, --gdb starts gdb on the node that fails, at its failure. With --until STEP, \
      it stops the node that has run last, or that of --only, and 'continue' lets the run go on.
      """,
    operands: Operands("SCENARIO-OR-RESULT", count: 1...1, kind: .scenario)
  ) { call throws(RunFailure) in try ReplayCommand(call).replayAndPrint() }
}

/// Replays one seed, and prints its trace, node states and verdicts.
private struct ReplayCommand {
  let call: Invocation
  let input: LoadedScenario
  let arguments: ParsedArguments
  let console: any Console
  /// The stored result to compare with; nil when replaying a scenario file.
  let record: RecordedRun?

  init(_ call: Invocation) throws(RunFailure) {
    self.call = call
    arguments = call.arguments
    console = call.console
    record = try RecordedRun.loadIfResultFolder(arguments, call.program.systems)
    var input =
      if let record { record.input } else {
        try LoadedScenario(arguments.operands[0], arguments, call.program.systems)
      }
    // A run of all cases prints this command for each, with the same options.
    if arguments.hasPrograms, input.host == nil { input.sharesProgram = input.hasCaseWithProgram }
    self.input = input
    console.writeError(input.warnings.rendered)
  }

  func replayAndPrint() throws(RunFailure) -> ExitCode {
    let scenarioCase =
      if let record { record.scenarioCase } else { try input.requireSingleCase("replay") }
    let form = arguments.stringValue(.trace).flatMap(TraceFormat.init)
    let seed =
      arguments.uint64Value(.seed) ?? record?.chooseSeed(console)
      ?? scenarioCase.scenario.seeds.first
    if arguments.has(.files) { return try writeFiles(seed: seed) }
    let step = arguments.has(.gdb) ? nil : arguments.uint64Value(.until)
    let writer = Mutex(TraceWriter(form ?? .text))
    var request = try makeRequest(scenarioCase, seed: seed, until: step)
    if let form {
      request.trace(for: form) { [console] entries in
        console.write(writer.withLock { $0.renderNextEvents(entries) })
      }
    }
    let (whole, trap) = try input.runUpToTrap(scenarioCase, request)
    var outcome = whole
    if step != nil { outcome.states = try selectedNodeStates(outcome.states) }
    let item = try makeReport(of: outcome.record, trap: trap, scenarioCase)
    var report = RunReport(input, SeedRange(seed, seed), [item])
    // One seed has nothing to say about the growth over a sweep.
    report.scaling = []
    report.gaps = input.endChildren()
    // With `--until` the run is incomplete, so it fails only on a definite violation.
    var exit = step == nil || item.hasDefinitelyFailed ? ExitCode(report) : .met
    var diagnostics = input.warnings
    if step == nil,
      let objection = record?.discrepancy(with: report, isWhole: !arguments.has(.seed))
    {
      console.writeError([objection.diagnostic].rendered)
      diagnostics.append(objection.diagnostic)
      exit = exit.combined(with: objection.exit)
      report.gaps.append(Requirement(objection))
    }
    let hasPage = step == nil && form == nil && !arguments.has(.json)
    var answer = AnswerPrinter(console)
    if hasPage, item.mainFailure != nil { answer.begin(text(of: outcome, report, nil)) }
    let page = step == nil ? try explain(&report, hasPage: hasPage) : nil
    if step == nil, form == nil { exit = save(report, exit) }
    if arguments.has(.json) {
      var document = RunJSONDocument([report], exit: Int(exit.rawValue), diagnostics: diagnostics)
      if step != nil {
        document.stop = (outcome.record.events, outcome.states.map { ($0.node, $0.text) })
      }
      console.writeLine(document.json(command: "replay"))
    } else {
      if form != nil {
        console.write(
          writer.withLock { $0.renderFinalEvents(outcome.captured, of: report.cases[0]) })
      }
      let text = text(of: outcome, report, page?.whiteboard)
      // With a JSON trace, the report goes to standard error.
      if form ?? .text == .text { answer.finish(text) }
      if form == .jsonl { console.writeError(text) }
      input.save(page, of: scenarioCase, item, arguments, console)
    }
    return exit
  }

  private func makeRequest(_ scenarioCase: ScenarioCase, seed: UInt64, until step: UInt64?)
    throws(RunFailure) -> RunRequest
  {
    var request = RunRequest(seed: seed, crypto: input.cryptoMode(of: scenarioCase.scenario))
    request.until = step
    if arguments.has(.gdb) {
      request.debugStop = try input.debugStop(in: scenarioCase, request, call)
    }
    return request
  }

  /// Adds the causal histories to the report, and returns its page.
  private func explain(_ report: inout RunReport, hasPage: Bool) throws(RunFailure) -> FailurePage?
  {
    let progress = ProgressBar(on: console, total: 0, unit: ProgressBar.recordedEvents)
    defer { progress.finish() }
    let recordings = Recordings(of: input)
    recordings.drawsPage = hasPage
    recordings.pageSteps = Recordings.maxSteps
    recordings.onProgress = { progress.advance(by: 4) }
    try recordings.explain(&report, includesExpected: true, isLong: arguments.has(.verbose))
    return hasPage ? recordings.page(of: report.cases[0]) : nil
  }

  /// Writes the verdict to the results, and returns the exit code.
  private func save(_ report: RunReport, _ exit: ExitCode) -> ExitCode {
    let words = [arguments.operands[0], "--seed", "\(report.seeds.first)"]
    let files = words.prefix(1).filter { FileSystem.kind(of: $0) != nil }
    return VerdictWriter(call, words + input.source.selectingArguments, files: files)
      .finish(exit, json: [:], text: FullReport(report).text)
  }

  private func writeFiles(seed: UInt64) throws(RunFailure) -> ExitCode {
    let folder = try ExportFolder(.files, input, arguments)
    try folder.write(seed: seed)
    console.writeLine("made \(folder.path), with one folder for each node")
    return .met
  }

  private func makeReport(of run: RunRecord, trap: RuntimeFailure?, _ scenarioCase: ScenarioCase)
    throws(RunFailure)
    -> CaseReport
  {
    var aggregator = CaseAggregator(
      scenarioCase, input.system(of: scenarioCase.scenario), keepsEverySeed: true,
      demands: input.demands(on: 1, of: scenarioCase.scenario))
    aggregator.demandsOnAllSeeds = input.demandsOnAllSeeds(beyond: 1, of: scenarioCase.scenario)
    if let trap { aggregator.totals.add(trap, after: run) } else { aggregator.addRun(run) }
    return aggregator.makeReport { seed in
      record.map { CommandLineText.shellLine(["replay", $0.folder, "--seed", "\(seed)"]) }
        ?? input.replayCommand(scenarioCase, seed: seed)
    }
  }

  /// Returns the states of the nodes that `--only` names, or of all nodes without it.
  private func selectedNodeStates(_ states: [(node: String, text: String)]) throws(RunFailure) -> [(
    node: String, text: String
  )] {
    let chosen = arguments.stringValues(.only)
    let known = states.map(\.node)
    for name in chosen { try input.requireNode(name, among: known) }
    return states.filter { chosen.isEmpty || chosen.contains($0.node) }
  }

  /// The answer, or the states at `--until`.
  private func text(of outcome: RunOutcome, _ report: RunReport, _ whiteboard: Whiteboard?)
    -> String
  {
    var text = ""
    if arguments.has(.until), !arguments.has(.gdb) {
      text += "after event \(outcome.record.events), at \(Ticks(outcome.record.virtualUs)):\n"
      for state in outcome.states { text += "\n\(state.node)\n\(state.text)" }
      if report.cases[0].hasDefinitelyFailed, let name = report.cases[0].mainViolation?.name {
        text += "\nverdict: \(name) violated\n"
      }
    } else if !arguments.has(.verbose) {
      let canShrink =
        record == nil && report.cases[0].mainFailure != nil
        && input.cases[0].scenario.schedule == nil
      let shrink = arguments.sameScenario(
        for: .shrink, ["--seed", "\(report.seeds.first)", "--out", "shrunk.yaml"])
      text =
        RunSummary(report, folder: nil, next: canShrink ? shrink : nil, whiteboard: whiteboard).text
    } else {
      text = FullReport(report).text
    }
    return text
  }
}

extension RunRequest {
  /// Passes all events to `stream`, with the details that the format shows.
  fileprivate mutating func trace(
    for form: TraceFormat, to stream: @escaping @Sendable ([TraceEntry]) -> Void
  ) {
    captured = 1..<UInt64.max
    isJournalled = true
    keepDetails(for: form)
    self.stream = stream
  }
}

extension Requirement {
  /// The demand that a replay agrees with its record.
  fileprivate init(_ objection: (exit: ExitCode, diagnostic: Diagnostic)) {
    self.init("the result", uncheckedBecause: objection.diagnostic.message)
    if objection.exit == .unmet { result = .unmet }
  }
}
