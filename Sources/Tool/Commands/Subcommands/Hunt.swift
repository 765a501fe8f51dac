import Host
import NocturneKit
import Outcomes
import Reporting
import Runner

extension Subcommand {
  static let hunt = Subcommand(
    summary: "Search for violations with every kind of fault, and shrink what is found",
    details: """
      Adds faults to a scenario, within its fault model: long-tailed delays, Twins, forgeries, \
      small changes to messages, crashes aimed by events, nodes that never return, \
      and random mixes of all other faults. For each distinct failure \
      it saves a shrunk scenario that 'run' repeats. The exit code is 1 after any violation, \
      whatever 'expect:' says. A hunt that finds nothing proves nothing. It lasts 60 s by default. \
      After a violation it soon ends.
      """,
    operands: Operands("SCENARIO", count: 1...1, kind: .scenario)
  ) { call throws(RunFailure) in try call.hunt() }
}

extension Invocation {
  /// The default number of shrink candidates for each property. `shrink` can continue from there.
  private static let huntBudget = 1_500

  /// Runs a hunt, then saves and shrinks one run for each distinct failure.
  fileprivate func hunt() throws(RunFailure) -> ExitCode {
    Interrupt.installHandlers()
    let input = try LoadedScenario(arguments.operands[0], arguments, program.systems)
    console.writeError(input.warnings.rendered)
    var options = try huntOptions()
    let name = FileName.percentEncoded(input.cases[0].scenario.name)
    let folder = Path.join(arguments.resultsFolder, name + "/hunt")
    // A failure is saved at once, so that even a killed hunt keeps it. An error is reported below.
    options.onViolation = { violation in
      var violation = violation
      try? violation.saveOriginal(in: folder)
    }
    let total = options.runs.map { $0 / options.shard.count } ?? options.maxMilliseconds ?? 0
    let progress =
      options.runs == nil
      ? ProgressBar(on: console, total: total / 1_000, unit: "s", parts: 1_000)
      : ProgressBar(on: console, total: total, unit: "runs")
    var runner = ScenarioRunner(systems: program.systems)
    runner.progress = { done, _ in progress.setProgress(done) }
    let start = ProcessClock.elapsedMicroseconds
    var report = try runner.hunt(input, options: options)
    progress.finish()
    if arguments.has(.node) { report.cpuUs? += ProcessClock.childrenMicroseconds }
    var exit = ExitCode(report.outcome)
    var diagnostics = input.warnings
    for index in report.violations.indices {
      do throws(FileError) { try saveAndShrink(&report.violations[index], in: folder) } catch {
        // The run must not be lost, so it is printed instead.
        exit = exit.combined(with: Command.printFileError(error, console))
        diagnostics.append(error.diagnostic)
        console.writeError(report.violations[index].scenario ?? "")
      }
    }
    if report.violations.contains(where: { $0.replayFailure != nil }) { exit = .internalFault }
    let inShrinking = input.host?.failure
    if let failure = report.childFailure
      ?? inShrinking.flatMap({ $0.isHangOrNondeterminism ? $0 : nil })
    {
      let printed = RunFailure.trap(failure).writeDiagnostics(console)
      (exit, diagnostics) = (exit.combined(with: printed.exit), diagnostics + printed.diagnostics)
    }
    if arguments.has(.json) {
      console.writeLine(report.json(exit: Int(exit.rawValue), diagnostics: diagnostics))
    } else {
      let minutes = max((ProcessClock.elapsedMicroseconds - start) / 60_000_000, 1) * 10
      let longer = arguments.sameScenario(
        for: .hunt,
        ["--time", "\(min(minutes, 480)) min", "--seed", "\((options.seed + 1) % SeedRange.limit)"])
      var summary = HuntSummary(report, isVerbose: arguments.has(.verbose), next: longer)
      summary.settings =
        arguments.stringValues(.case).map { "case " + $0 } + input.settings.map(\.argument)
      console.write(summary.text)
      for violation in report.violations where violation.seed != nil {
        guard let file = violation.saved, !Interrupt.isRequested else { continue }
        FailurePage.save(beside: file, program.systems, arguments, console)
      }
    }
    return exit
  }

  private func huntOptions() throws(RunFailure) -> HuntOptions {
    var options = HuntOptions(runs: arguments.uint64Value(.runs))
    if options.runs == nil { options.maxMilliseconds = arguments.uint64Value(.time) ?? 60_000 }
    options.seed = arguments.uint64Value(.seed) ?? options.seed
    options.jobs = arguments.intValue(.jobs) ?? options.jobs
    options.auditor = program.audit?.auditor
    options.failFast = arguments.uint64Value(.failFast)
    if let names = arguments.stringValue(.strategy)?.split(separator: ",") {
      options.strategies = HuntStrategy.allCases.filter { names.contains($0.rawValue[...]) }
    }
    if let text = arguments.stringValue(.shard) {
      let shard = try Shard(parsing: text, arguments)
      options.shard = (UInt64(shard.number), UInt64(shard.count))
    }
    return options
  }

  /// Saves the run as it was found, so that nothing is lost, and then its shrunk form.
  private func saveAndShrink(_ violation: inout HuntReport.Violation, in folder: String)
    throws(FileError)
  {
    try violation.saveOriginal(in: folder)
    guard let original = violation.saved, !Interrupt.isRequested else { return }
    let budget = arguments.intValue(.budget) ?? Self.huntBudget
    guard violation.seed != nil, budget > 1 else { return }
    let progress = ProgressBar(
      on: console, total: UInt64(budget), unit: "candidates for \(violation.property)")
    var runner = ScenarioRunner(systems: program.systems)
    (runner.progress, runner.onWarnings) = ({ done, _ in progress.setProgress(done) }, { _ in })
    let shrunk = try? runner.shrink(
      original, options: ShrinkOptions(property: violation.property, budget: budget))
    progress.finish()
    guard let shrunk, shrunk.summary.replayFailure == nil else { return }
    try violation.save(shrunk.scenario, suffix: ".yaml", in: folder)
    (violation.shrinking, violation.explanation) = (shrunk.summary, shrunk.summary.explanation)
  }
}

extension HuntReport.Violation {
  fileprivate mutating func saveOriginal(in folder: String) throws(FileError) {
    guard let scenario else { return }
    try save(scenario, suffix: ".original.yaml", in: folder)
    original = saved
  }

  fileprivate mutating func save(_ text: String, suffix: String, in folder: String)
    throws(FileError)
  {
    let (name, path) = try ChecksummedFile.saveFailure(
      text, of: property, original: scenario, suffix: suffix, in: folder)
    (saved, replay) = (path, CommandLineText.shellLine(["run", path]))
    guard property == HuntReport.auditProperty else { return }
    replay = [["run", path, "--ledger", name], ["audit", name]].map {
      CommandLineText.shellLine($0)
    }.joined(separator: " && ")
  }
}
