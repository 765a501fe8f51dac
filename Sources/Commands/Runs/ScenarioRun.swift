import Cryptography
import Determinism
import Diagnostics
import Outcomes
import Registration
import Reporting
import Scenarios
import TemporalLogic

/// One scenario of `run`: its seed sweeps, its verification and its files.
struct ScenarioRun {
  let input: RunInput
  let arguments: ParsedArguments
  let console: any Console
  private let jobs: Int
  /// What shards have run, for each case; nil if the seeds are run here.
  var sums: [CaseSum]?

  /// Seeds that failed whose traces are kept, at most.
  private static let keptSeeds = 3
  /// Events of a trace that is kept because a seed failed, at most.
  private static let keptEvents: UInt64 = 20_000

  /// A case that takes longer is kept as soon as it is finished, in case the process is killed; in microseconds.
  private static let worthKeeping: UInt64 = 2_000_000

  init(_ input: RunInput, _ arguments: ParsedArguments, _ console: any Console) {
    self.input = input
    self.arguments = arguments
    self.console = console
    jobs = arguments.count(.jobs) ?? processorCount
  }

  private var folder: String { arguments.resultsFolder }
  var seeds: SeedRange { arguments.seeds ?? input.cases[0].scenario.seeds }

  /// Runs everything and gives the report.
  func perform() throws(RunFailure) -> (report: RunReport, exit: ExitCode) {
    var digests: [String: [UInt64: String]] = [:]
    var reports: [CaseReport] = []
    let (runs, isHuge) = UInt64(seeds.count).multipliedReportingOverflow(
      by: UInt64(input.cases.count))
    let progress = ProgressBar(on: console, total: isHuge ? .max : runs, unit: "runs", parts: 1_000)
    var hasFailedFast = false
    let start = ProcessClock.elapsedMicroseconds
    for one in input.cases {
      let begun = ProcessClock.elapsedMicroseconds
      let (report, isShort) = try run(one, progress) { record in
        if arguments.has(.verify) {
          digests[one.name, default: [:]][record.seed] = Verification.digests(record)
        }
      }
      hasFailedFast = hasFailedFast || isShort
      reports.append(report)
      if Interrupt.isRequested || reports.count == input.cases.count { break }
      let now = ProcessClock.elapsedMicroseconds
      if now - begun > Self.worthKeeping {
        try writeFolder(reports.count - 1, of: RunReport(input, seeds, reports))
      }
      if now - start > Self.worthKeeping, console is TerminalConsole, !arguments.has(.quiet) {
        progress.finish()
        console.writeErrorLine(
          "case \(reports.count) of \(input.cases.count): \(Screen.line(of: report))")
      }
    }
    progress.finish()
    var report = RunReport(input, seeds, reports)
    report.hasFailedFast = hasFailedFast
    if seeds.count > 1 {
      report.canaries = try CanaryCheck(input: input, jobs: jobs).perform()
    }
    var exit = ExitCode(report.outcome)
    if arguments.has(.verify), !Interrupt.isRequested {
      let most = reports.map { $0.runs + UInt64($0.traps.count) }.max() ?? 1
      exit = exit.combined(with: try verify(digests, through: most, &report))
    }
    if Interrupt.isRequested {
      report.isCut = true
      exit = exit.combined(with: .inconclusive)
      console.writeErrorLine(
        "interrupted: \(report.runs) of \(seeds.count) seeds and \(reports.count) of "
          + "\(input.cases.count) cases were run; the figures are of those")
    }
    return (report, exit)
  }

  /// Runs the seeds of a case.
  ///
  /// - Returns: Also whether it ended early because enough seeds had failed.
  private func run(
    _ one: ScenarioCase, _ progress: ProgressBar, _ take: (RunRecord) -> Void
  ) throws(RunFailure) -> (CaseReport, Bool) {
    var fold = CaseFold(one, input.system, keepsEverySeed: arguments.has(.each))
    var isShort = false
    if let sums, let index = input.cases.firstIndex(where: { $0.name == one.name }) {
      fold.sum = sums[index]
    } else {
      (fold.sum, isShort) = try sum(one, seeds, progress, take)
    }
    var report = fold.report { input.replayLine(one, seed: $0) }
    report.position = input.caseNames.firstIndex(of: one.name) ?? 0
    try input.explain(
      one, &report, includesExpected: arguments.has(.explain) || arguments.text(.trace) == "svg")
    return (report, isShort)
  }

  /// Runs some of the seeds of a case.
  func sum(
    _ one: ScenarioCase, _ part: SeedRange, _ progress: ProgressBar, _ take: (RunRecord) -> Void
  ) throws(RunFailure) -> (CaseSum, isShort: Bool) {
    let campaign = Campaign(
      run: input.seeded(one), crypto: input.mode(of: one.scenario), seeds: part, jobs: jobs,
      failFast: arguments.number(.failFast), progress: progress)
    var fold = CaseFold(one, input.system, keepsEverySeed: arguments.has(.each))
    var first: RunRecord?
    let outcome: Campaign.Outcome
    do throws(SeedFailure) {
      outcome = try campaign.perform { record in
        if record.seed == seeds.first { first = record }
        take(record)
        return fold.add(record)
      }
    } catch {
      throw .seed(one, path: input.path, error)
    }
    fold.sum.traps = outcome.traps
    if input.isIdealByDefault, let first, !Interrupt.isRequested {
      let real = try? input.run(one, RunRequest(seed: first.seed, crypto: .memo)).record
      fold.sum.agreesWithRealSignatures =
        real?.properties.map(\.judgement.verdict) == first.properties.map(\.judgement.verdict)
    }
    return (fold.sum, outcome.hasFailedFast)
  }

  private func verify(
    _ digests: [String: [UInt64: String]], through count: UInt64, _ report: inout RunReport
  ) throws(RunFailure) -> ExitCode {
    let range = SeedRange(seeds.first, seeds.first + count - 1)
    let verification = Verification(input: input, seeds: range, jobs: jobs)
    let result = try verification.compare(digests)
    report.verified = result.verified
    report.mismatches = UInt64(result.mismatches.count)
    guard let (one, seed) = result.mismatches.first else { return .met }
    console.writeErrorLine(
      "error: \(result.mismatches.count) of \(result.verified) runs came out differently in a second "
        + "process [\(RunFinding.notDeterministic.rawValue)]")
    for line in try verification.explain(one, seed: seed) { console.writeErrorLine(line) }
    return .internalFault
  }

  /// Writes the folders of results.
  func writeFolders(_ report: RunReport) throws(RunFailure) {
    // A page of the results that are replaced now would be stale.
    if input.cases.count > 1, !OwnFile.isForeign(pagePath) { try? FileSystem.remove(pagePath) }
    for index in report.cases.indices {
      try writeFolder(index, of: report)
      if seeds.count == 1 { continue }
      for summary in report.cases[index].each.filter({ !$0.isMet }).prefix(Self.keptSeeds) {
        try writeFailed(input.cases[index], seed: summary.seed)
      }
    }
  }

  /// The command that runs the same, without the options that change no result.
  var command: [String] {
    var words = [
      "nocturne", "run", input.reference, seeds.count == 1 ? "--seed" : "--seeds",
      seeds.description,
    ]
    for option in [Option.case, .crypto] {
      words += arguments.text(option).map { ["--\(option.name)", $0] } ?? []
    }
    words += [Option.each, .explain].filter(arguments.has).map { "--\($0.name)" }
    return words + input.settings.flatMap { ["--set", $0.words] }
  }

  private func page(_ report: RunReport) -> Page {
    Page(
      report, commands: [ShellWord.line(command + ["--report"])],
      diagrams: input.diagrams(of: report))
  }

  /// Writes the page of several cases beside their folders; that of one case is in its folder already.
  ///
  /// - Returns: The page's path.
  func writePage(_ report: RunReport) throws(RunFailure) -> String {
    if input.cases.count == 1 {
      return Path.join(
        path(of: input.cases[0])
          + ResultFolder.suffix(of: Self.alone(report, 0, of: UInt64(seeds.count))),
        "report.html")
    }
    let path = pagePath
    do throws(FileError) { try OwnFile.replace(page: page(report).html, at: path) } catch {
      throw .file(error)
    }
    return path
  }

  private var pagePath: String {
    let name = FileName.of((["report"] + input.changes).joined(separator: ","))
    return Path.join(folder, "\(FileName.of(input.cases[0].scenario.name))/\(name).html")
  }

  private func path(of one: ScenarioCase) -> String {
    let path = ResultFolder.path(
      scenario: one.scenario.name, variant: one.scenario.variant.text, caseName: one.name,
      changes: input.changes, from: seeds.first, to: seeds.last)
    return Path.join(folder, path)
  }

  private func writeFolder(_ index: Int, of report: RunReport) throws(RunFailure) {
    let one = input.cases[index]
    let outcome = report.cases[index]
    let report = Self.alone(report, index, of: UInt64(seeds.count))
    let failed = outcome.each.first { !$0.isMet }?.seed
    let isTraced = seeds.count == 1 && arguments.has(.trace) && outcome.traps.isEmpty
    var trace: [TraceEntry]?
    if isTraced || (seeds.count == 1 && failed != nil) {
      let events = isTraced ? UInt64.max : Self.keptEvents + 1
      trace = try input.run(one, seed: seeds.first, captured: 1..<events).captured
    }
    try write(
      ResultFolder(
        report, case: 0, exit: Int(ExitCode(report.outcome).rawValue), changes: input.changes,
        settings: try settings(one, seeds), trace: trace,
        form: arguments.text(.trace).flatMap(TraceForm.init),
        page: arguments.has(.report) && input.cases.count == 1 ? page(report) : nil))
  }

  /// The report of one case, as it stands in its folder: how many runs were made of it does not hang on
  /// the other cases. What was interrupted is undecided.
  static func alone(_ report: RunReport, _ index: Int, of seeds: UInt64) -> RunReport {
    var alone = report
    alone.cases = [report.cases[index]]
    alone.canaries = report.canaries.filter { $0.caseName == report.cases[index].name }
    let isWhole = alone.runs + UInt64(alone.cases[0].traps.count) == seeds
    (alone.hasFailedFast, alone.isCut) = (
      report.hasFailedFast && !isWhole, report.isCut && !isWhole
    )
    return alone
  }

  /// Keeps a failing seed of a seed sweep with its trace.
  private func writeFailed(
    _ one: ScenarioCase, seed: UInt64
  ) throws(RunFailure) {
    let outcome = try input.run(one, seed: seed, captured: 1..<Self.keptEvents + 1)
    var fold = CaseFold(one, input.system, keepsEverySeed: true)
    fold.add(outcome.record)
    let range = SeedRange(seed, seed)
    var item = fold.report { input.replayLine(one, seed: $0) }
    try input.explain(one, &item, includesExpected: arguments.has(.explain))
    let report = RunReport(input, range, [item])
    try write(
      ResultFolder(
        report, case: 0, exit: Int(ExitCode(report.cases[0]).rawValue), changes: input.changes,
        settings: try settings(one, range), trace: outcome.captured))
  }

  /// The command of a case, and every field; of one seed with what it has drawn.
  private func settings(
    _ one: ScenarioCase, _ seeds: SeedRange
  ) throws(RunFailure) -> RunSettings {
    var words = ["nocturne", "run", input.reference]
    words +=
      seeds.count == 1
      ? ["--seed", "\(seeds.first)"] : ["--seeds", "\(seeds.first)..\(seeds.last)"]
    if !input.isSingle { words += ["--case", one.name] }
    let crypto = input.mode(of: one.scenario).rawValue
    words += ["--crypto", crypto]
    for setting in input.settings { words += ["--set", "\(setting.key)=\(setting.value)"] }
    var settings = one.settings
    if seeds.count == 1 {
      do throws(DrawError) {
        settings = try one.drawn(by: seeds.first, listsSettings: true).settings
      } catch {
        throw .findings(error.findings)
      }
    }
    return RunSettings(
      command: words, settings: settings.map { ($0.name, $0.name == "crypto" ? crypto : $0.value) })
  }

  /// Refuses before the runs what could not be written after them.
  func checkFolders() throws(RunFailure) {
    for one in input.cases {
      do throws(FileError) {
        try StandingResult.refuseForeign(path(of: one))
      } catch {
        throw .file(error)
      }
    }
  }

  func write(_ files: ResultFolder) throws(RunFailure) {
    do throws(FileError) {
      try files.write(below: folder)
    } catch {
      throw .file(error)
    }
  }
}
