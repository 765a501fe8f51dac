import NocturneKit
import NocturneHost
import NocturneModelChecking
import NocturneRunner

extension Subcommand {
  static let check = Subcommand(
    summary: "Explore every run of a model or scenario within bounds, and check its properties",
    details: """
      MODEL is a name from 'nocturne list --models'. For a scenario, the 'check:' section sets the \
      bounds of the search, and limits such as --states apply to each case separately. Safety is \
      checked in every state, and liveness on every fair run. For an application of the ledger, \
      the search tries every order of the events.
      If links may duplicate messages, a search tries one duplicate unless its budget says \
      otherwise. The first line of a proof names the allowed faults that were not tried.
      The exit code is 0 if exactly the expected properties are violated, and 2 if a limit or \
      Ctrl-C stopped the search. For a long search, use --checkpoint to save its progress, or \
      --spill to continue on disk when the memory is full.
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
    maxStates = arguments.intValue(.states)
    maxDepth = arguments.intValue(.depth)
    maxBytes = arguments.uint64Value(.memory)
    maxMilliseconds = arguments.uint64Value(.time)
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
