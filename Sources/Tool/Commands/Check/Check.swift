import NocturneKit
import Host
import ModelChecking
import Runner

extension Subcommand {
  static let check = Subcommand(
    summary: "Explore every run of a model or scenario within bounds, and check its properties",
    details: """
      MODEL is a name from 'nocturne list --models'. A scenario's cases are all checked, unless \
      --case names one; limits apply to each case. Its 'check:' section bounds \
      the search; --bounds overrides it, as in 'timers=1,crash=1'. Safety is checked in every \
      state, and liveness on every fair run. A model's search continues after a violation. Each \
      variant declares what it violates, and the exit code is 0 if exactly that is violated. With \
      --no-expect any violation gives 1. So does a model's deadlock (NoDeadlock), even if its runs \
      may end. The exit code is 2 if a limit or Ctrl-C came first. --checkpoint saves a \
      breadth-first search periodically, at its end, and on a limit, Ctrl-C or SIGTERM. --resume \
      continues it and gives the same report; limits and workers may differ. The graph for \
      temporal formulas is not saved, nor is a scenario's search with '--reduce por'. If a \
      checkpoint cannot be written, the exit code is 74 and the previous one is kept. A damaged \
      checkpoint, or one from another search, gives 65. --spill continues a breadth-first search \
      on disk when --memory is full, and gives the same report. Its files are removed at the end, \
      and --checkpoint does not save them. It does not apply to '--reduce por' or to temporal \
      formulas.
      """,
    operands: Operands("MODEL-OR-SCENARIO", count: 1...1, kind: .modelOrScenario)
  ) { call throws(RunFailure) in try call.check() }
}

extension Invocation {
  fileprivate func check() throws(RunFailure) -> ExitCode {
    let subject = arguments.operands[0]
    if subject.hasSuffix(".tla") || subject.hasSuffix(".cfg") {
      throw line.inputError(
        UsageDiagnostic.unknownWord, at: 1, "this file is not a scenario",
        hint: "'spec check' checks a TLA+ module")
    }
    // An interactive walk waits for input, so Ctrl-C simply ends it.
    if !arguments.has(.explore) { Interrupt.installHandlers() }
    let jobs = try ScenarioRunner(systems: program.systems, models: program.models).makeCheckJobs(
      subject, caseName: arguments.stringValue(.case), overrides: arguments.settings,
      CheckOptions(arguments),
      singleCaseOption: [Option.explore, .graph, .save].first(where: arguments.has)?.name)
    return try CheckCommand(
      jobs: jobs, arguments: arguments, console: console, systems: program.systems
    ).run()
  }
}

extension CheckOptions {
  init(_ arguments: ParsedArguments) {
    func commaSeparatedValues(_ option: Option) -> [String]? {
      arguments.stringValue(option)?.split(separator: ",", omittingEmptySubsequences: false).map(
        String.init)
    }
    self.init(
      properties: arguments.stringValues(.property), variant: arguments.stringValue(.variant))
    bounds = (commaSeparatedValues(.bounds) ?? []).map { text in
      let key = text.prefix { $0 != "=" }
      return Setting(key: String(key), value: String(text.dropFirst(key.count + 1)))
    }
    reductions = commaSeparatedValues(.reduce)?.compactMap(CheckSettings.Reduction.init)
    search = arguments.stringValue(.search).flatMap(ModelCheckRequest.Search.init) ?? search
    walks = RandomWalks(
      seed: arguments.uint64Value(.seed).flatMap { try? Seed($0) } ?? walks.seed,
      walks: arguments.intValue(.walks) ?? walks.walks,
      steps: arguments.intValue(.steps) ?? walks.steps)
    workers = arguments.intValue(.workers) ?? workers
    ignoresExpectations = arguments.has(.noExpect)
    (maxStates, maxDepth) = (arguments.intValue(.states), arguments.intValue(.depth))
    (maxBytes, maxMilliseconds) = (arguments.uint64Value(.memory), arguments.uint64Value(.time))
    checksSpecs = arguments.has(.spec)
    spillFolder = arguments.stringValue(.spill)
    checkpoint = (arguments.stringValue(.checkpoint) ?? arguments.stringValue(.resume)).map {
      CheckpointFolder($0, resumes: arguments.has(.resume))
    }
    if let interval = arguments.uint64Value(.checkpointEvery) {
      checkpoint?.intervalMilliseconds = interval
    }
  }
}
