import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let hunt = Subcommand(
    summary: "Search for violations with every kind of fault, and shrink the failing runs",
    details: """
      A hunt adds faults to a scenario, within its fault model: long delays, twins, forged or \
      slightly changed messages, crashes right after chosen events, permanent crashes, and random \
      mixes of all other faults. For each bug, it saves a regression test and a shrunk scenario.
      Without --time or --runs, a hunt lasts 60 s, and ends soon after it finds a bug. To resume a \
      hunt that was stopped, run the same command again.
      The exit code is 1 if the hunt finds a bug that you have not marked as known, even if \
      'expect:' predicts the violation. A hunt that finds nothing is not a proof.
      """,
    operands: Operands("SCENARIO", count: 1...1, kind: .scenario)
  ) { call throws(RunFailure) in try call.hunt() }
}

extension Invocation {
  fileprivate func hunt() throws(RunFailure) -> ExitCode {
    Interrupt.installHandlers()
    let input = try LoadedScenario(arguments.operands[0], arguments, program.systems)
    console.writeError(input.warnings.rendered)
    let part = try arguments.stringValue(.shard).map { text throws(RunFailure) in
      try Shard.Part(parsing: text, arguments)
    }
    let options = try huntOptions(input, part)
    let time =
      arguments.uint64Value(.time).map { ["--time", durationText(.milliseconds(1) * $0)] } ?? []
    let settings = HuntRecord.Settings(
      seed: options.seed,
      words: time + [.runs, .strategy, .failFast, .bugs].flatMap(arguments.words),
      strategies: options.strategies.map(\.rawValue),
      budget: options.budget, bugs: options.bugs?.digest)
    let journal = try HuntJournal(input, settings, part, self)
    let earlier = try journal.begin()
    let total = options.runs.map { $0 / options.shard.count } ?? options.maxMilliseconds ?? 0
    let progress =
      options.runs == nil
      ? ProgressBar(on: console, total: total / 1_000, unit: "seconds", parts: 1_000)
      : ProgressBar(on: console, total: total, unit: "runs")
    var runner = ScenarioRunner(systems: program.systems)
    runner.progress = { done, _ in progress.setProgress(done) }
    let start = ProcessClock.elapsedMicroseconds
    var state = try runner.hunt(
      input, options: options, from: earlier, onBug: journal.save, onBatch: journal.update)
    progress.finish()
    if arguments.hasPrograms { state.report.cpuUs? += ProcessClock.childrenMicroseconds }
    let result = try journal.result(state)
    var ending = HuntEnding(self)
    if let failure = options.sample?.failure(arguments, console) { ending.record(failure) }
    ending.finish(
      result, of: input,
      next: command(after: result.record, microseconds: ProcessClock.elapsedMicroseconds - start))
    return ending.close()
  }

  /// The command that resumes the hunt, merges its shards, or hunts ten times as long.
  private func command(after hunt: HuntRecord, microseconds: UInt64) -> String? {
    if hunt.resumePoint != nil {
      return ShellQuoting.commandLine(hunt.command + arguments.words(of: .out))
    }
    if hunt.part != nil {
      return CommandLineText.shellLine(
        ["merge", arguments.resultsFolder] + arguments.words(of: .out))
    }
    guard hunt.state.report.unaccepted.isEmpty else { return nil }
    let minutes = min(max(microseconds / 60_000_000, 1) * 10, 480)
    let seed = (hunt.settings.seed + 1) % SeedRange.limit
    return arguments.sameScenario(
      for: .hunt, arguments.words(of: .bugs) + ["--time", "\(minutes) min", "--seed", "\(seed)"])
  }

  private func huntOptions(_ input: LoadedScenario, _ part: Shard.Part?) throws(RunFailure)
    -> HuntOptions
  {
    var options = HuntOptions(runs: arguments.uint64Value(.runs))
    if options.runs == nil { options.maxMilliseconds = arguments.uint64Value(.time) ?? 60_000 }
    options.endsSoonAfterBug = !arguments.has(.time)
    options.seed = arguments.uint64Value(.seed) ?? options.seed
    options.jobs = arguments.intValue(.jobs) ?? options.jobs
    options.budget = arguments.intValue(.budget) ?? options.budget
    options.auditor = program.audit?.auditor
    if program.hasOwnProcess { options.sample = RunSample(of: input, usesSecondProcess: true) }
    options.failFast = arguments.uint64Value(.failFast)
    if let names = arguments.stringValue(.strategy)?.split(separator: ",") {
      options.strategies = HuntStrategy.allCases.filter { names.contains($0.rawValue[...]) }
    }
    if let part { options.shard = (UInt64(part.number), UInt64(part.count)) }
    if let folder = arguments.stringValue(.bugs) {
      options.bugs = try BugFolder(folder, for: input)
    }
    return options
  }
}
