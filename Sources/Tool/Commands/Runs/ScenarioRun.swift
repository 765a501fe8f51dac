import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// Runs one scenario for the `run` command, and writes its plan and result folders.
struct ScenarioRun {
  var input: LoadedScenario
  let arguments: ParsedArguments
  let choices: RunChoices
  let console: any Console
  let plan: RunPlan
  private let retest: RetestResult?
  let recordings: Recordings
  /// The merged results of shards, by case; nil if the seeds have yet to run.
  var sums: [CaseTotals]?
  /// The folders of the options that systems add.
  var exports: [ExportFolder] = []
  /// Whether a second process repeats a sample of the runs.
  var repeatsRuns = false

  /// The maximum number of failing seeds per case that get a folder with a trace.
  private static let maxSavedSeeds = 3
  /// The maximum number of signatures per property that get one too.
  private static let maxSavedSignatures = 20
  /// A case that runs longer than this is saved at once, in case the process is killed later.
  private static let saveAfterMicroseconds: UInt64 = 2_000_000

  init(
    _ input: LoadedScenario, _ retest: RetestResult?, _ arguments: ParsedArguments,
    _ console: any Console
  ) {
    self.input = input
    self.arguments = arguments
    self.console = console
    choices = RunChoices(arguments)
    self.retest = retest
    plan = RunPlan(input, retest: retest)
    recordings = Recordings(of: input)
    recordings.drawsPage = choices.drawsPage
    recordings.savesTraces = choices.trace == nil
  }

  var sweep: ScenarioSweep {
    var sweep = ScenarioSweep(input, choices.sweep, retest: retest)
    sweep.recordings = recordings
    return sweep
  }

  private var folder: String { arguments.resultsFolder }
  var seeds: SeedRange { input.seeds }

  /// Runs all cases, the canaries (known bugs that must be caught) and `--verify`.
  func runAllCases() throws(RunFailure) -> RunReport {
    var sweep = sweep
    let progress = ProgressBar(on: console, total: sweep.runCount, unit: "runs", parts: 1_000)
    sweep.onProgress = { progress.advance(by: $0) }
    var caseStart = ProcessClock.elapsedMicroseconds
    sweep.onCase = { index, item throws(RunFailure) in
      if index == input.cases.count - 1 { return progress.finish() }
      let now = ProcessClock.elapsedMicroseconds
      if now - caseStart > Self.saveAfterMicroseconds {
        var early = RunReport(input, seeds, [item], retest: retest)
        early.isInterrupted = true
        early.cases[0].isUnconfirmed = true
        _ = try writeCaseResult(input.cases[index], early)
      }
      progress.setSuffix("  case \(input.cases[index + 1].name)")
      caseStart = ProcessClock.elapsedMicroseconds
    }
    if choices.isVerified {
      var digests: [String: [UInt64: String]] = [:]
      sweep.onRecord = {
        digests[$0.name, default: [:]][$1.seed] = $1.identity
      }
      sweep.verify = { [jobs = sweep.jobs] report throws(RunFailure) in
        let count = report.cases.map { $0.runs + UInt64($0.traps.count) }.max() ?? 1
        let range = SeedRange(seeds.first, seeds.first + count - 1)
        try DeterminismCheck(input: input, seeds: range, jobs: jobs, console: console)
          .verify(digests, &report)
      }
    }
    if repeatsRuns { sweep.sample = RunSample(of: input, usesSecondProcess: true) }
    let report = try sweep.runAllCases(shardTotals: sums)
    progress.finish()
    _ = sweep.sample?.failure(arguments, console)?.writeDiagnostics(console)
    if report.isInterrupted {
      console.writeErrorLine(
        "interrupted: \(report.runs) of \(seeds.count) seeds and \(report.cases.count) of "
          + "\(input.cases.count) cases were run; the figures cover only these")
    }
    return report
  }

  /// Adds the causal histories to the report, and returns the page of the failure that it shows.
  func explain(_ report: inout RunReport) throws(RunFailure) -> FailurePage? {
    let progress = ProgressBar(on: console, total: 0, unit: ProgressBar.recordedEvents)
    defer { progress.finish() }
    recordings.onProgress = { progress.advance(by: 4) }
    defer { recordings.onProgress = nil }
    try recordings.explain(
      &report, includesExpected: choices.explainsExpected || choices.trace == .svg,
      isLong: choices.isVerbose)
    defer { recordings.drawsPage = false }
    return recordings.drawsPage ? recordings.page(of: report) : nil
  }

  /// Saves the list of planned cases, and fails early if the results could not be written.
  func validateAndWritePlan() throws(RunFailure) {
    if choices.trace != nil, seeds.count > 1 {
      throw .optionError(
        .trace, arguments, OptionDiagnostic.idle,
        "'--trace' needs one seed, but '\(input.reference)' runs \(seeds)",
        hint: "choose one with '--seed \(seeds.first)'")
    }
    let pagePath: String
    do throws(FileError) {
      pagePath = try reportPath()
      for scenarioCase in input.cases {
        try StoredResult.checkReplaceable(arguments.resultPath(resultPath(of: scenarioCase)))
      }
    } catch {
      throw .file(error)
    }
    try writePlan(results: nil)
    // This run replaces earlier results of the same seeds, so remove their stale HTML report.
    let option = "\(seeds.count == 1 ? "--seed" : "--seeds") \(seeds) "
    if !ChecksummedFile.isUserCreatedOrEdited(pagePath, comment: "<!--"),
      let page = try? FileSystem.content(of: pagePath, limit: 1 << 26),
      String(decoding: page, as: UTF8.self).split(whereSeparator: "<\n".contains)
        .contains(where: { $0.hasSuffix(" --report") && $0.contains(option) })
    {
      try? FileSystem.remove(pagePath)
    }
  }

  /// The plan's path in the folder of results.
  var planName: String {
    "\(FileName.percentEncoded(plan.outline.scenario))/\(plan.name)\(RunPlan.suffix)"
  }

  func writePlan(results: [String]?) throws(RunFailure) {
    let record = ResultRecord(
      content: .plan(cases: input.cases.map(\.name), results: results), plan: plan)
    do { try AtomicFile.write(record.bytes, to: arguments.resultPath(planName)) } catch {
      throw .file(error)
    }
  }

  /// Writes the result folders, and then records their digests in the plan file.
  func writeResultFolders(_ report: RunReport) throws(RunFailure) {
    var results: [String] = []
    for (index, scenarioCase) in zip(report.cases.indices, input.cases) {
      let alone = Self.extractCase(report, index)
      results.append(try writeCaseResult(scenarioCase, alone))
      if !alone.isInterrupted,
        let early = try? arguments.resultPath(resultPath(of: scenarioCase) + ".interrupted"),
        (try? StoredResult.checkReplaceable(early)) != nil,
        FileSystem.kind(of: early) == .folder
      {
        try? FileSystem.remove(early)
      }
      if seeds.count == 1 { continue }
      for seed in Self.seedsToSave(of: report.cases[index]) {
        results.append(try writeFailingSeed(scenarioCase, seed: seed))
      }
    }
    try writePlan(results: results)
  }

  /// The first failing seeds, and an example of each other failure.
  private static func seedsToSave(of item: CaseReport) -> [UInt64] {
    let failing = item.listedSeeds.filter { !$0.isMet }.map(\.seed)
    let examples =
      item.properties.flatMap { $0.failures.prefix(maxSavedSignatures) }.map(\.firstSeed)
      + item.properties.compactMap(\.firstSeed)
    return failing.enumerated().filter { $0 < maxSavedSeeds || examples.contains($1) }.map(\.1)
  }

  /// Writes the page of the first unexpected failure. With `--explain`, an expected one counts too.
  ///
  /// - Parameter shown: The page of the failure that the summary has shown, if any.
  func saveFailurePage(_ report: RunReport, shown: FailurePage?) {
    let failed = zip(input.cases, report.cases).filter { $1.mainFailure != nil }
    let first = failed.first { $1.mainFailure?.isExpected == false }
    guard let (scenarioCase, item) = first ?? (choices.explainsExpected ? failed.first : nil) else {
      return
    }
    input.save(shown ?? recordings.page(of: item), of: scenarioCase, item, arguments, console)
  }

  private func makeHTMLReport(_ report: RunReport) -> FullReport {
    FullReport(
      report, commands: [ShellQuoting.commandLine(plan.command + ["--report"])],
      diagrams: recordings.diagrams(of: report))
  }

  /// Writes the HTML report and returns its path. A single case already has it in its folder.
  func writeHTMLReport(_ report: RunReport) throws(RunFailure) -> String {
    if input.cases.count == 1 {
      let place =
        resultPath(of: input.cases[0])
        + ResultFolder.incompleteRunSuffix(of: Self.extractCase(report, 0))
      return Path.join(folder, place + "/report.html")
    }
    do throws(FileError) {
      let path = try reportPath()
      try ChecksummedFile.writeHTML(page: makeHTMLReport(report).html, at: path)
      return path
    } catch {
      throw .file(error)
    }
  }

  private func reportPath() throws(FileError) -> String {
    let name = FileName.percentEncoded((["report"] + input.changes).joined(separator: ","))
    return try arguments.resultPath(
      "\(FileName.percentEncoded(input.cases[0].scenario.name))/\(name).html")
  }

  private func resultPath(of scenarioCase: ScenarioCase) -> String {
    ResultFolder.path(
      scenario: scenarioCase.scenario.name, variant: scenarioCase.scenario.variant.text,
      caseName: scenarioCase.name, changes: input.changes, from: seeds.first, to: seeds.last)
  }

  /// Writes the report of one case.
  ///
  /// - Returns: The digest of its record.
  private func writeCaseResult(_ scenarioCase: ScenarioCase, _ report: RunReport) throws(RunFailure)
    -> String
  {
    var report = report
    report.variant = scenarioCase.scenario.variant.text
    report.crypto = input.cryptoMode(of: scenarioCase.scenario).rawValue
    let outcome = report.cases[0]
    let seeds = report.seeds
    let failed = outcome.listedSeeds.first { !$0.isMet }?.seed
    let isTraced = choices.trace != nil
    var trace: [TraceEntry]?
    if isTraced || (seeds.count == 1 && failed != nil) {
      trace = recordings.trace(
        of: outcome, seed: seeds.first, isWhole: isTraced, form: choices.trace)
    }
    let record = ResultRecord(content: .result(report), plan: plan).bytes
    let hasPage = choices.writesReport && input.cases.count == 1 && seeds == input.seeds
    try write(
      ResultFolder(
        report, case: 0, exit: Int(ExitCode(report).rawValue), changes: input.changes,
        settings: try effectiveSettings(scenarioCase, seeds), record: record, trace: trace,
        form: choices.trace,
        page: hasPage ? makeHTMLReport(report) : nil))
    return Hashing.blake2b(record).hex
  }

  /// Extracts the report of one case. It counts as complete if that case is complete.
  static func extractCase(_ report: RunReport, _ index: Int) -> RunReport {
    var alone = report
    let item = report.cases[index]
    alone.cases = [item]
    alone.missing = []
    alone.canaries = report.canaries.filter { $0.caseName == item.name }
    alone.scaling = report.scaling.filter { $0.points.contains { $0.caseName == item.name } }
    let isShort = item.runs + UInt64(item.traps.count) < report.seeds.count
    alone.hasFailedFast = report.hasFailedFast && isShort
    alone.isInterrupted = report.isInterrupted && (isShort || item.isUnconfirmed)
    return alone
  }

  /// Writes the folder of a failing seed. Returns the digest of its record.
  private func writeFailingSeed(_ scenarioCase: ScenarioCase, seed: UInt64) throws(RunFailure)
    -> String
  {
    var report = RunReport(
      input, SeedRange(seed, seed), [try recordings.report(of: scenarioCase, seed: seed)])
    try recordings.explain(&report, includesExpected: choices.explainsExpected)
    return try writeCaseResult(scenarioCase, report)
  }

  /// Returns the content of `run.txt`: the command and the scenario's effective settings.
  private func effectiveSettings(
    _ scenarioCase: ScenarioCase, _ seeds: SeedRange
  ) throws(RunFailure) -> RunSettings {
    var source = input.source
    let crypto = input.cryptoMode(of: scenarioCase.scenario).rawValue
    source.caseName = input.hasSingleCase ? nil : scenarioCase.name
    source.crypto = crypto
    let words = CommandLineText.recordedCommand(source.runArguments(seeds))
    var settings = scenarioCase.settings
    if seeds.count == 1 {
      do throws(RandomSamplingError) {
        settings = try scenarioCase.samplingRandomFields(seed: seeds.first).scenario.settings
      } catch {
        throw .diagnostics(error.diagnostics)
      }
    }
    return RunSettings(
      command: words, settings: settings.map { ($0.name, $0.name == "crypto" ? crypto : $0.value) })
  }

  func write(_ files: ResultFolder) throws(RunFailure) {
    do { try files.write(below: folder) } catch { throw .file(error) }
  }
}
